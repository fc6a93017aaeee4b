/** The command by which a node reports its clocks and its progress to all others. */
import { checked, list, record, u53, type ByteReader, type Bytes, type NodeId, text } from '@synod/codec'
import type { Slot } from '@synod/log'
import { kindWriter } from '../machine/command-kinds.ts'

const nodeBytesMax = 64
/**
 * The maximum number of voters that a tick can list. Every tick lists all voters, so this limit bounds the size of a
 * tick. No cluster has this many voters.
 */
const tickVotersMax = 64
/**
 * The largest clock value that a tick may contain: almost 9,000 years. The limit ensures that sums of clock values
 * remain safe integers.
 */
const clockMsMax = 2 ** 48

export interface Tick {
  readonly node: NodeId
  /** Distinguishes one process of the node from the next. */
  readonly nonce: number
  /** The monotonic clock of the node's process, in milliseconds since an arbitrary starting point. */
  readonly clock: number
  /** The latest retention time that the node had applied when it read the clock. */
  readonly time: number
  /** The last position that the node had applied when it read the clock. */
  readonly position: number
  /**
   * The node's wall clock, in milliseconds since 1970. It is only used to measure periods in which no majority was
   * running (missed-time.ts).
   */
  readonly wall: number
  /** The node has flushed everything up to this slot. */
  readonly flushed: Slot
  /** The voters that the node knows of, including itself, in ascending order. */
  readonly voters: readonly NodeId[]
}

const node = text(nodeBytesMax)
const tickShape = checked(
  record<Tick>({ node, nonce: u53, clock: u53, time: u53, position: u53, wall: u53, flushed: u53, voters: list(node, 4) }),
  (tick) => {
    if (Math.max(tick.clock, tick.time, tick.wall) > clockMsMax) return `clocks at ${tick.clock}, ${tick.time} and ${tick.wall} ms`
    if (tick.voters.length > tickVotersMax) return `${tick.voters.length} voters`
    if (tick.voters.some((voter, at) => voter <= (tick.voters[at - 1] ?? ''))) return 'voters that are not sorted'
    return tick.voters.includes(tick.node) ? undefined : `a tick of ${JSON.stringify(tick.node)}, which is not a voter`
  },
)

/** Encodes a tick, including its kind. */
export function encodeTick(tick: Tick): Bytes {
  const writer = kindWriter('tick', 256)
  tickShape.write(writer, tick)
  return writer.finish()
}

/**
 * Decodes a tick. The reader must be positioned after the command's kind, and is read to its end. Throws a
 * MalformedError if the bytes are invalid. All nodes reject exactly the same bytes.
 */
export function readTick(reader: ByteReader): Tick {
  const tick = tickShape.read(reader)
  reader.end()
  return tick
}

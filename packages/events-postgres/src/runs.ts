/**
 * The rows that are used to find a stream's events. Each row contains a run: at most `runEventsMax` successive events
 * of one stream that were flushed together. So the events of a busy stream share the cost of a row and its index entry.
 *
 *   places = version u8 (1) · [position varint · slot varint · offset varint · length varint]…
 *
 * Position and slot are stored as differences from those of the previous event in the row.
 */
import { VarintReader, varintBytesMax, writeVarint } from '@synod/codec'
import type { EventRow, Flush, ReadSideError } from '@synod/events'
import { CopyBuffer } from './copy-buffer.ts'
import { damaged } from './row.ts'

const version = 1
/**
 * The maximum number of events in a run. An event takes about 8 bytes, so a row fits into one Postgres page. The limit
 * also keeps reads small when only a single event is needed.
 */
const runEventsMax = 512
/** The maximum number of bytes that one event takes in a row's `places`. */
const placeBytesMax = 4 * varintBytesMax
const rowBytes = 34

/** Returns the runs of a flush, sorted by stream and revision to match the order of the index. */
export function runRows(flush: Flush): CopyBuffer {
  const buffer = new CopyBuffer(runBytes(flush))
  const { events, next, firstOf } = byStream(flush)
  const places = new Uint8Array(1 + runEventsMax * placeBytesMax)
  places[0] = version
  for (const stream of Uint32Array.from(firstOf.keys()).sort()) {
    for (let event = firstOf.get(stream) ?? -1; event >= 0;) {
      const revision = events.revisions[event]!
      let [at, count, position, slot] = [1, 0, 0, 0]
      for (; event >= 0 && count < runEventsMax; event = next[event]!, count++) {
        const here = flush.from.position + 1 + event
        at = writeVarint(places, at, here - position)
        at = writeVarint(places, at, events.slots[event]! - slot)
        at = writeVarint(places, at, events.offsets[event]!)
        at = writeVarint(places, at, events.lengths[event]!)
        position = here
        slot = events.slots[event]!
      }
      buffer.row(4)
      buffer.integer(stream)
      buffer.integer(count)
      buffer.bigint(revision)
      buffer.bytes(places.subarray(0, at))
    }
  }
  return buffer
}

/** Returns roughly how many bytes the runs take. */
function runBytes({ from, to, slots }: Flush): number {
  const events = to.position - from.position
  return events * 12 + Math.min(events, 64 * slots.length) * rowBytes
}

/** Decodes the events in a run's row. Throws a ReadSideError `damaged` if the row cannot be decoded. */
export function eventsOfRun(stream: number, revision: number, count: number, places: Uint8Array): EventRow[] {
  if (places[0] !== version) throw doesNotDecode(stream, revision)
  const events: EventRow[] = []
  const reader = new VarintReader(places, 1)
  for (let [position, slot] = [0, 0]; events.length < count;) {
    position += reader.next()
    slot += reader.next()
    const offset = reader.next()
    const length = reader.next()
    if (Number.isNaN(length)) throw doesNotDecode(stream, revision)
    events.push({ revision: revision + events.length, position, slot, offset, length })
  }
  if (reader.at !== places.length) throw doesNotDecode(stream, revision)
  return events
}

interface Columns {
  readonly revisions: Float64Array
  readonly slots: Float64Array
  readonly offsets: Uint32Array
  readonly lengths: Uint32Array
}

/**
 * Returns the events of a flush in columns. For each event, `next` contains the index of the next event of the same
 * stream, or -1 if there is none.
 */
function byStream({ slots, from, to }: Flush): { events: Columns; next: Int32Array; firstOf: ReadonlyMap<number, number> } {
  const count = to.position - from.position
  const events = {
    revisions: new Float64Array(count),
    slots: new Float64Array(count),
    offsets: new Uint32Array(count),
    lengths: new Uint32Array(count),
  }
  const next = new Int32Array(count).fill(-1)
  const firstOf = new Map<number, number>()
  const lastOf = new Map<number, number>()
  let at = 0
  for (const { slot, count: inSlot, streamNumbers, revisions, offsets, lengths } of slots) {
    events.revisions.set(revisions, at)
    events.slots.fill(slot, at, at + inSlot)
    events.offsets.set(offsets, at)
    events.lengths.set(lengths, at)
    for (const stream of streamNumbers) {
      const last = lastOf.get(stream)
      if (last === undefined) firstOf.set(stream, at)
      else next[last] = at
      lastOf.set(stream, at++)
    }
  }
  return { events, next, firstOf }
}

function doesNotDecode(stream: number, revision: number): ReadSideError {
  return damaged(`the row of stream ${stream} from revision ${revision} cannot be decoded`)
}

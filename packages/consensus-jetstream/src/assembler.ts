/**
 * Reassembles entries that were published in parts. The parts of one publisher are in order, but parts of several
 * publishers may be interleaved. The result depends only on the messages in the stream. So all nodes agree on which
 * message completes which entry, as long as a node that resumes reading starts at `readFrom`.
 */
import { plainBytes, type Bytes, type NodeId } from '@synod/codec'
import type { StreamMessage } from './stream-message.ts'

interface Incomplete {
  readonly head: StreamMessage
  readonly parts: Bytes[]
  bytes: number
  /** The sequence numbers of the first part and of the newest part. */
  readonly first: number
  newest: number
}

/** An unfinished entry is dropped once this many messages have arrived since its newest part. */
const partGapMax = 16_384
/**
 * The maximum size of a reassembled entry. It is several times the size of the largest entry that the log ever submits.
 */
const entryBytesMax = 64 * 1024 * 1024

export class Assembler {
  /** At most one unfinished entry for each publisher. */
  readonly #incomplete = new Map<NodeId, Incomplete>()

  /** Returns the entry that this message completes, if any. */
  take(sequence: number, message: StreamMessage): Bytes | undefined {
    const { from, part, parts, bytes } = message
    if (parts <= 1) return parts === 1 ? bytes : undefined
    if (part === 0) {
      this.#incomplete.set(from, { head: message, parts: [bytes], bytes: bytes.length, first: sequence, newest: sequence })
      return undefined
    }
    const entry = this.#incomplete.get(from)
    if (entry === undefined || part !== entry.parts.length || !isSameEntry(entry.head, message)) return undefined
    if (sequence - entry.newest > partGapMax || entry.bytes + bytes.length > entryBytesMax) {
      this.#incomplete.delete(from)
      return undefined
    }
    entry.parts.push(bytes)
    entry.bytes += bytes.length
    entry.newest = sequence
    if (entry.parts.length < parts) return undefined
    this.#incomplete.delete(from)
    return plainBytes(Buffer.concat(entry.parts))
  }

  /**
   * Returns the sequence number at which a new reader has to start. After reading from there through message
   * `sequence`, the new reader has the same unfinished entries as this one.
   */
  readFrom(sequence: number): number {
    let from = sequence
    for (const { first, newest } of this.#incomplete.values())
      if (sequence - newest < partGapMax) from = Math.min(from, /* @fault stream-parts-forgotten-at-a-restart */ first)
    return from
  }

  clear(): void {
    this.#incomplete.clear()
  }
}

function isSameEntry(left: StreamMessage, right: StreamMessage): boolean {
  return left.number === right.number && left.boot === right.boot && left.nonce === right.nonce && left.parts === right.parts
}

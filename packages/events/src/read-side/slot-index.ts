/**
 * The content of a slot's row in the read side. For each event, it holds the stream, the revision, the location in the
 * slot's entry, the id, and the short hashes of the event's type and tags. A short hash is the first 32 bits of the
 * hash of a type or tag (condition-window.ts). When a node starts, it loads ids and short hashes from these rows. Reads
 * across all streams use the rows to locate events. A row takes about 25 bytes per event, and 4 more for each tag.
 *
 *   index  = version u8 (1) · run… · hashes of each event, in order · crc32 u32
 *   run    = stream varint · first revision varint · events varint · event…
 *   event  = distance from the end of the previous event varint · length varint · id 16 bytes
 *   hashes = count varint · short hash u32…
 *
 * A run is a sequence of consecutive events of the same stream.
 */
import { crc32 } from 'node:zlib'
import { putU32, VarintReader, writeVarint, type Bytes, u32At } from '@synod/codec'
import { recordIdOffset } from '@synod/event-record'
import type { SlotEvents } from '../machine/slot-builder.ts'
import { rebuildHint, ReadSideError, type SlotRow } from './read-side.ts'
import type { ConditionWindow } from '../append/condition-window.ts'

const version = 1
/** The size of the largest buffer that is reused for the next slot. It is enough for about 10,000 events. */
const keptBytesMax = 256 * 1024

/** The decoded index of a slot. The arrays have one element per event, as in SlotEvents. */
export interface SlotIndex {
  readonly streamNumbers: Uint32Array
  readonly revisions: Float64Array
  readonly offsets: Uint32Array
  readonly lengths: Uint32Array
  /** The offset of each id in `bytes`. */
  readonly ids: Uint32Array
  readonly bytes: Bytes
  /** The short hashes of all events, encoded. `loadShortHashes` reads them. */
  readonly shortHashes: Bytes
}

/** Writes the indexes of slots, one after another. */
export class SlotIndexWriter {
  readonly #body = new IndexBuffer(4096)
  readonly #shortHashes = new IndexBuffer(1024)

  /** Adds the short hashes of the slot's next event. That event must be the newest one in the condition window. */
  shortHashesOfNewest(window: ConditionWindow): void {
    const count = window.newestShortHashes
    this.#shortHashes.room(9 + count * 4)
    this.#shortHashes.varint(count)
    for (let at = 0; at < count; at++) this.#shortHashes.u32(window.newestShortHash(at))
  }

  /**
   * Finishes the current slot and returns its encoded SlotIndex as a new array. The index includes the short hashes
   * that were added for the slot. The writer is then ready for the next slot.
   */
  finish({ entry, streams, revisions, offsets, lengths }: SlotEvents): Bytes {
    const body = this.#body
    body.raw(version)
    let end = 0
    for (let event = 0; event < streams.length;) {
      const stream = streams[event]!
      const first = revisions[event]!
      let next = event + 1
      while (streams[next] === stream && revisions[next] === first + next - event) next++
      body.room(24)
      body.varint(stream.number)
      body.varint(first)
      body.varint(next - event)
      for (; event < next; event++) {
        const offset = offsets[event]!
        const length = lengths[event]!
        body.room(32)
        body.varint(offset - end)
        body.varint(length)
        body.bytes(entry, offset + recordIdOffset, 16)
        end = offset + length
      }
    }
    const index = withChecksum(body.written(), this.#shortHashes.written())
    body.clear()
    this.#shortHashes.clear()
    return index
  }
}

/** Decodes the index in a slot's row. If the row is damaged, throws a ReadSideError `damaged` that names the slot. */
export function decodeSlotIndex(row: SlotRow): SlotIndex {
  const { index: bytes, slot, count } = row
  const damaged = (why: string): ReadSideError =>
    new ReadSideError('damaged', `the read side's row of slot ${slot} is damaged (${why}): ${rebuildHint}`)
  const body = bytes.subarray(0, Math.max(0, bytes.length - 4))
  const sum = crc32(body)
  if (bytes.length < 6 || sum !== u32At(bytes, body.length)) throw damaged('its checksum is wrong')
  if (body[0] !== version)
    throw new ReadSideError(
      'unknown_version',
      `the read side's row of slot ${slot} has version ${body[0]}, but this build only knows version ${version}`,
    )
  const index = {
    streamNumbers: new Uint32Array(count),
    revisions: new Float64Array(count),
    offsets: new Uint32Array(count),
    lengths: new Uint32Array(count),
    ids: new Uint32Array(count),
    bytes: body,
    shortHashes: body,
  }
  const reader = new VarintReader(body, 1)
  let [event, end] = [0, 0]
  while (event < count) {
    const stream = reader.next()
    const first = reader.next()
    const events = reader.next()
    if (events === 0 || event + events > count) throw damaged(`it does not have ${count} events`)
    for (let at = 0; at < events; at++, event++) {
      const offset = end + reader.next()
      const length = reader.next()
      index.streamNumbers[event] = stream
      index.revisions[event] = first + at
      index.offsets[event] = offset
      index.lengths[event] = length
      index.ids[event] = reader.at
      reader.at += 16
      end = offset + length
    }
  }
  index.shortHashes = body.subarray(reader.at)
  return index
}

/** Adds the short hashes of the slot's events to the window, starting with the event at index `first`. */
export function loadShortHashes({ shortHashes, revisions: { length } }: SlotIndex, first: number, window: ConditionWindow): void {
  const reader = new VarintReader(shortHashes, 0)
  for (let event = 0; event < length; event++) {
    for (let left = reader.next(); left > 0; left--, reader.at += 4) if (event >= first) window.add(u32At(shortHashes, reader.at))
    if (event >= first) window.endEvent()
  }
}

/** Returns a new array that contains `events`, `shortHashes`, and a checksum of both. */
function withChecksum(events: Bytes, shortHashes: Bytes): Bytes {
  const bytes = new Uint8Array(events.length + shortHashes.length + 4)
  bytes.set(events)
  bytes.set(shortHashes, events.length)
  const end = bytes.length - 4
  putU32(bytes, end, crc32(bytes.subarray(0, end)))
  return bytes
}

/**
 * A reusable buffer. Callers must call `room` before they write, because the methods that write do not check the size.
 */
class IndexBuffer {
  #bytes: Uint8Array
  #at = 0

  constructor(initialBytes: number) {
    this.#bytes = new Uint8Array(initialBytes)
  }

  room(bytes: number): void {
    if (this.#at + bytes <= this.#bytes.length) return
    const larger = new Uint8Array(Math.max(this.#at + bytes, this.#bytes.length * 2))
    larger.set(this.written())
    this.#bytes = larger
  }

  raw(byte: number): void {
    this.#bytes[this.#at++] = byte
  }

  varint(value: number): void {
    this.#at = writeVarint(this.#bytes, this.#at, value)
  }

  u32(value: number): void {
    putU32(this.#bytes, this.#at, value)
    this.#at += 4
  }

  bytes(from: Bytes, offset: number, length: number): void {
    const bytes = this.#bytes
    let to = this.#at
    for (let at = offset; at < offset + length; at++) bytes[to++] = from[at]!
    this.#at = to
  }

  /** Returns the bytes written so far, as a view of the buffer. */
  written(): Bytes {
    return this.#bytes.subarray(0, this.#at)
  }

  clear(): void {
    // If a large slot has made the buffer grow, release that memory instead of keeping it forever.
    if (this.#bytes.length > keptBytesMax) this.#bytes = new Uint8Array(4096)
    this.#at = 0
  }
}

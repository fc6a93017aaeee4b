/**
 * Keeps the newest applied events in memory: all unflushed events, and as many flushed ones as fit into `bytesMax`.
 * Readers at the head of the log need nothing else. Every event before the tail's first position is flushed, and can be
 * found in the read side.
 */
import { firstWhere, type Bytes } from '@synod/codec'
import type { EventPlace } from '@synod/event-record'
import type { Slot } from '@synod/log'
import type { SlotRecord } from './slot-builder.ts'
import type { StreamTable } from './stream-table.ts'

const eventBytes = 40

interface RecentEvent extends EventPlace {
  readonly slot: Slot
  readonly offset: number
  readonly length: number
  /** The event's record, as a view into the slot's entry. */
  readonly record: Bytes
}

export class Tail {
  readonly #streams: StreamTable
  readonly #bytesMax: number
  /**
   * The slots in the tail, in ascending order. Slots without events are left out. The slots begin at the array index
   * `#start`. Earlier elements are cleared, so that evicted slots do not stay in memory.
   */
  #records: (SlotRecord | undefined)[] = []
  #start = 0
  #bytes = 0
  #flushedPosition = 0
  #head = 0

  constructor(streams: StreamTable, bytesMax: number) {
    this.#streams = streams
    this.#bytesMax = bytesMax
  }

  /** The last position applied. */
  get head(): number {
    return this.#head
  }

  /** The first position in memory; head + 1 if there is none. */
  get first(): number {
    return this.#records[this.#start]?.firstPosition ?? this.#head + 1
  }

  get bytes(): number {
    return this.#bytes
  }

  restart(head: number): void {
    this.#head = head
    this.#flushedPosition = head
  }

  push(record: SlotRecord): void {
    record.streams.forEach((state, at) => {
      this.#streams.markHot(state)
      state.pushRecent(record.firstPosition + at)
    })
    this.#records.push(record)
    this.#head = record.firstPosition + record.offsets.length - 1
    this.#bytes += recordBytes(record)
    this.#evict()
  }

  flushed(position: number): void {
    this.#flushedPosition = position
    this.#evict()
  }

  /** Returns the slot that holds a position. The position must be in memory. */
  holding(position: number): SlotRecord {
    const above = firstWhere(this.#start + 1, this.#records.length, (at) => this.#records[at]!.firstPosition > position)
    const record = this.#records[above - 1]
    if (record === undefined || position < record.firstPosition || position > this.#head)
      throw new RangeError(`position ${position} is not in the tail, which begins at ${this.first} and ends at ${this.#head}`)
    return record
  }

  /** Returns the event at a position, with its record. The position must be in memory. */
  event(position: number): RecentEvent {
    const record = this.holding(position)
    return eventOf(record, position - record.firstPosition)
  }

  /** Returns the slots in memory, ascending. The caller may use them even after they have left the tail. */
  slots(): readonly SlotRecord[] {
    return this.#records.slice(this.#start).filter((record) => record !== undefined)
  }

  #evict(): void {
    while (this.#bytes > this.#bytesMax) {
      const record = this.#records[this.#start]
      if (
        record === undefined ||
        /* @fault tail-drops-what-is-not-flushed */ record.firstPosition + record.offsets.length - 1 > this.#flushedPosition
      )
        break
      for (const state of record.streams) {
        state.dropRecent()
        if (state.recentCount === 0) this.#streams.markCold(state)
      }
      this.#bytes -= recordBytes(record)
      this.#records[this.#start++] = undefined
    }
    if (this.#start < 256 || this.#start * 2 < this.#records.length) return
    this.#records = this.#records.slice(this.#start)
    this.#start = 0
  }
}

/** Returns an event of the slot. `event` is its index among the events of the slot. */
export function eventOf({ slot, firstPosition, entry, streams, revisions, offsets, lengths }: SlotRecord, event: number): RecentEvent {
  const [offset = 0, length = 0] = [offsets[event], lengths[event]]
  const record = entry.subarray(offset, offset + length)
  return {
    stream: streams[event]?.name ?? '',
    revision: revisions[event] ?? 0,
    position: firstPosition + event,
    slot,
    offset,
    length,
    record,
  }
}

export function recordBytes(record: SlotRecord): number {
  return record.entry.length + record.offsets.length * eventBytes
}

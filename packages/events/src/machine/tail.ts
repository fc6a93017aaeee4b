/**
 * Keeps the newest applied events in memory: all unflushed events, and as many flushed ones as fit into `bytesMax`.
 * Readers at the head of the log need nothing else. Every event before the tail's first position is flushed, and can be
 * found in the read side.
 */
import { firstWhere } from '@synod/codec'
import type { StoredRecord } from '@synod/event-record'
import type { EventRow } from '../read-side/read-side.ts'
import type { SlotEvents } from './slot-builder.ts'
import type { StreamTable } from './stream-table.ts'

const eventBytes = 40

/** An event in memory. Its record is a view into the slot's entry. */
type RecentEvent = EventRow & StoredRecord

export class Tail {
  readonly #streams: StreamTable
  readonly #bytesMax: number
  /**
   * The slots in the tail, in ascending order. Slots without events are left out. The slots begin at the array index
   * `#start`. Earlier elements are cleared, so that evicted slots do not stay in memory.
   */
  #slots: (SlotEvents | undefined)[] = []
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
    return this.#slots[this.#start]?.firstPosition ?? this.#head + 1
  }

  get bytes(): number {
    return this.#bytes
  }

  restart(head: number): void {
    this.#head = head
    this.#flushedPosition = head
  }

  push(events: SlotEvents): void {
    events.streams.forEach((state, at) => {
      this.#streams.markHot(state)
      state.pushRecent(events.firstPosition + at)
    })
    this.#slots.push(events)
    this.#head = events.firstPosition + events.offsets.length - 1
    this.#bytes += slotBytes(events)
    this.#evict()
  }

  flushed(position: number): void {
    this.#flushedPosition = position
    this.#evict()
  }

  /** Returns the slot that holds a position. The position must be in memory. */
  holding(position: number): SlotEvents {
    const above = firstWhere(this.#start + 1, this.#slots.length, (at) => this.#slots[at]!.firstPosition > position)
    const events = this.#slots[above - 1]
    if (events === undefined || position < events.firstPosition || position > this.#head)
      throw new RangeError(`position ${position} is not in the tail, which begins at ${this.first} and ends at ${this.#head}`)
    return events
  }

  /** Returns the event at a position, with its record. The position must be in memory. */
  event(position: number): RecentEvent {
    const events = this.holding(position)
    return eventOf(events, position - events.firstPosition)
  }

  /** Returns the slots in memory, ascending. The caller may use them even after they have left the tail. */
  slots(): readonly SlotEvents[] {
    return this.#slots.slice(this.#start).filter((events) => events !== undefined)
  }

  #evict(): void {
    while (this.#bytes > this.#bytesMax) {
      const events = this.#slots[this.#start]
      if (
        events === undefined ||
        /* @fault tail-drops-what-is-not-flushed */ events.firstPosition + events.offsets.length - 1 > this.#flushedPosition
      )
        break
      for (const state of events.streams) {
        state.dropRecent()
        if (state.recentCount === 0) this.#streams.markCold(state)
      }
      this.#bytes -= slotBytes(events)
      this.#slots[this.#start++] = undefined
    }
    if (this.#start < 256 || this.#start * 2 < this.#slots.length) return
    this.#slots = this.#slots.slice(this.#start)
    this.#start = 0
  }
}

/** Returns an event of the slot. `event` is its index among the events of the slot. */
export function eventOf({ slot, firstPosition, entry, streams, revisions, offsets, lengths }: SlotEvents, event: number): RecentEvent {
  const offset = offsets[event] ?? 0
  const length = lengths[event] ?? 0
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

export function slotBytes(events: SlotEvents): number {
  return events.entry.length + events.offsets.length * eventBytes
}

/** The events of a list, limited in number and in total size. The newest event has index 0. */
import type { StoredEvent } from '../store.ts'

const eventsMax = 10_000
export const charactersMax = 32 * 1024 * 1024
/** The estimated size of an event without its names, data and metadata, in characters. */
const overhead = 256

export class EventWindow {
  /** The oldest event comes first, so this array is in the opposite order to the indexes of the list. */
  #events: StoredEvent[] = []
  #characters = 0
  /**
   * The lowest revision or position that the backward search has reached. If undefined, the search continues from the
   * oldest event in the list.
   */
  searchedDownTo: bigint | undefined
  /** Whether the list has reached the beginning, so that there are no older events to load. */
  isComplete = false
  /** Whether the list has reached its limits, so that it has no room for older events. */
  isFull = false

  get length(): number {
    return this.#events.length
  }

  /** Returns the event at this index. The newest event has index 0. */
  at(index: number): StoredEvent | undefined {
    return this.#events[this.length - 1 - index]
  }

  get oldest(): StoredEvent | undefined {
    return this.#events[0]
  }

  /** Adds a new event, and forgets the oldest ones if there are too many. */
  addNewest(event: StoredEvent): void {
    this.#events.push(event)
    this.#characters += sizeOf(event)
    while (this.length > 1 && (this.length > eventsMax || this.#characters > charactersMax)) {
      const oldest = this.#events.shift()
      if (oldest !== undefined) this.#characters -= sizeOf(oldest)
      this.searchedDownTo = undefined
      this.isComplete = false
    }
  }

  /** Adds events that are older than all events in the list. `events` is ordered newest first. */
  addOlder(events: readonly StoredEvent[]): void {
    const taken: StoredEvent[] = []
    for (const event of events) {
      if (this.length + taken.length >= eventsMax || this.#characters >= charactersMax) break
      this.#characters += sizeOf(event)
      taken.push(event)
    }
    this.#events = [...taken.toReversed(), ...this.#events]
    this.isFull = taken.length < events.length || this.#characters >= charactersMax
  }

  copy(): EventWindow {
    const copy = new EventWindow()
    copy.#events = [...this.#events]
    copy.#characters = this.#characters
    copy.searchedDownTo = this.searchedDownTo
    copy.isComplete = this.isComplete
    copy.isFull = this.isFull
    return copy
  }

  indexOf(position: bigint): number {
    for (let index = 0; index < this.length; index++) if (this.at(index)?.position === position) return index
    return -1
  }
}

export function sizeOf({ stream, type, tags, data, metadata }: StoredEvent): number {
  return [stream, type, ...tags, data, metadata].reduce<number>((sum, part) => sum + lengthOf(part), overhead)
}

function lengthOf(payload: unknown): number {
  return typeof payload === 'string' || payload instanceof Uint8Array ? payload.length : 0
}

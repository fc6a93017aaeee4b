/**
 * If a cluster loses its last events, new events take their positions. A subscriber that had saved one of those
 * positions would then skip new events. So a checkpoint also contains the fingerprint of the event at its position, and
 * a subscription resumes only if that event is still there (docs/decisions/0084).
 */
import { fingerprintOf } from '@synod/event-record'
import { replacedEvent } from '../event-store-error.ts'
import type { RecordedEvent } from '../event-store.ts'
import type { EventReader } from '../read/event-reader.ts'

/**
 * Finds the fingerprints for one subscription, in ascending order of positions. It remembers the last one, because a
 * notice usually has the same position as the message before it.
 */
export class Fingerprints {
  readonly #reader: EventReader
  #position = 0
  #fingerprint: string | undefined

  constructor(reader: EventReader) {
    this.#reader = reader
  }

  onDelivered({ position, record }: RecordedEvent): void {
    this.#position = position
    this.#fingerprint = fingerprintOf(record)
  }

  /** Returns undefined for position 0, and if the node no longer has the event. */
  async at(position: number): Promise<string | undefined> {
    // @fault fingerprint-of-an-earlier-event
    if (position !== this.#position) this.#fingerprint = await this.#reader.fingerprint(position)
    this.#position = position
    return this.#fingerprint
  }

  /** Rejects with an EventStoreError `unknown_position` if the event at this position has a different fingerprint. */
  async require(position: number, saved: string): Promise<void> {
    const found = await this.at(position)
    // @fault fingerprint-ignored
    if (found !== undefined && found !== saved) throw replacedEvent(position)
  }
}

import type { GroupDelivery } from './consumer-groups.ts'
import type { RecordedEvent } from './event-types.ts'

/**
 * Returns a delivery for each event that a stored event was upcast to. To the group, these deliveries are a single
 * event. That event is acknowledged when all of these deliveries are acknowledged, and rejected when one of them is
 * rejected.
 */
export function deliveryParts(whole: GroupDelivery, events: readonly RecordedEvent[]): readonly GroupDelivery[] {
  const { partition, attempt, generation } = whole
  const open = new Set(events)
  let isRejected = false
  return events.map((event) => ({
    event,
    partition,
    attempt,
    generation,
    get isCurrent() {
      return whole.isCurrent && !isRejected
    },
    ack() {
      open.delete(event)
      return open.size === 0 ? whole.ack() : Promise.resolve(false)
    },
    nack(rejection, reason) {
      whole.nack(rejection, reason)
      isRejected = true
    },
  }))
}

import type { GroupDelivery } from './consumer-groups.ts'
import type { RecordedEvent } from './event-types.ts'

/**
 * Splits the delivery of a stored event into one delivery for each event that it was upcast to. The group still sees a
 * single event. That event is acknowledged when all of the parts are acknowledged, and rejected when any part is
 * rejected.
 */
export function deliveryParts(whole: GroupDelivery, events: readonly RecordedEvent[]): readonly GroupDelivery[] {
  const open = new Set(events)
  let isRejected = false
  return events.map((event) => ({
    ...whole,
    event,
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

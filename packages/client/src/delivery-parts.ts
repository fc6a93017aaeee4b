import type { GroupDelivery, Rejection } from './consumer-groups.ts'
import type { RecordedEvent } from './event-types.ts'

export interface DeliveryPart extends GroupDelivery {
  /** The rejection that was passed to `nack` of any part. */
  readonly rejection: Rejection | undefined
}

/**
 * Splits the delivery of a stored event into one delivery for each event that it was upcast to. The group still sees a
 * single event. That event is acknowledged when all of the parts are acknowledged, and rejected when any part is
 * rejected.
 */
export function deliveryParts(whole: GroupDelivery, events: readonly RecordedEvent[]): readonly DeliveryPart[] {
  const open = new Set(events)
  let rejected: Rejection | undefined
  return events.map((event) => ({
    ...whole,
    event,
    get isCurrent() {
      return whole.isCurrent && !rejected
    },
    get rejection() {
      return rejected
    },
    ack() {
      open.delete(event)
      return open.size === 0 ? whole.ack() : Promise.resolve(false)
    },
    nack(rejection, reason) {
      whole.nack(rejection, reason)
      rejected = rejection
    },
  }))
}

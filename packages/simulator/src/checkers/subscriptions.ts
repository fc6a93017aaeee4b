/**
 * Checks that a subscription delivered the matching events of the log in order, beginning at its starting point. No
 * event may arrive twice on one connection. The subscription may skip an event only if that event was hidden at some
 * point in the run. It must skip any event that the node had hidden before the subscription began. The subscription's
 * progress reports (caught up, checkpoint) must be true.
 */
import { checkSeen } from './exactly-once.ts'
import type { SeenEvent } from './history.ts'
import type { EventFilter } from '@synod/event-record'
import { matchesFilter } from './matching.ts'
import type { Violation } from './violation.ts'
import type { Witness } from './witness.ts'

/** The history of one connection. When a subscriber resumes, a new history begins. */
export interface SubscriptionHistory {
  readonly subscriber: string
  /** Undefined for a subscription to all streams. */
  readonly stream?: string
  /** The event filter. It applies only to a subscription to all streams. */
  readonly filter?: EventFilter
  /** Where the subscription starts: a revision, or a position if no stream is named. */
  readonly from: number
  /** Events up to and including this position are skipped, even if `from` is earlier. */
  readonly afterPosition?: number
  /** The node's last position when the subscription began. Absent if it is unknown. */
  readonly reached?: number
  readonly messages: readonly SeenMessage[]
}

export type SeenMessage =
  | { readonly kind: 'event'; readonly event: SeenEvent }
  /** Every matching event up to the position was delivered before this message. */
  | { readonly kind: 'caughtUp' | 'checkpoint'; readonly position: number }
  | { readonly kind: 'fellBehind'; readonly position: number; readonly lag: number }

export function checkSubscription(subscription: SubscriptionHistory, witness: Witness): Violation[] {
  const { subscriber, stream, filter = {}, from, afterPosition = 0, reached = 0 } = subscription
  const wanted = witness.events
    .map((event, at) => ({ ...event, position: at + 1 }))
    .filter((event) =>
      stream === undefined
        ? event.position >= from && event.position > afterPosition && matchesFilter(event, filter)
        : event.stream === stream && event.revision >= from && event.position > afterPosition,
    )
  let next = 0
  let reported = 0
  const addViolation = (message: string): Violation[] => [
    { kind: 'subscription', message: `${subscriber}${stream === undefined ? '' : ` to ${stream}`}: ${message}` },
  ]
  for (const message of subscription.messages) {
    if (message.kind === 'event') {
      const { event } = message
      while ((wanted[next]?.position ?? Infinity) < event.position && wanted[next]?.hiddenAfter !== undefined) next++
      const expected = wanted[next]
      if (expected === undefined) return addViolation(`event at position ${event.position}, after the end of the log`)
      if (expected.position !== event.position)
        return addViolation(
          `position ${event.position} (${event.identity} in ${event.stream}) was delivered, but position ${expected.position} (${expected.identity} in ${expected.stream}) was next`,
        )
      if (witness.isHiddenAt(event.position, reached))
        return addViolation(`position ${event.position} was delivered, but it is hidden at ${reached}, and the node was already that far`)
      const [wrong] = checkSeen('it', [event], witness)
      if (wrong !== undefined) return addViolation(wrong.message)
      next++
      continue
    }
    if (message.position < reported)
      return addViolation(`${message.kind} at ${message.position}, after position ${reported} had been reported`)
    reported = message.position
    // If the position were beyond the end of the log, a subscriber that resumes there would miss events.
    if (reported > witness.events.length)
      return addViolation(`${message.kind} at ${reported}, but the log ends at ${witness.events.length}`)
    if (message.kind === 'fellBehind') continue
    while ((wanted[next]?.position ?? Infinity) <= reported && wanted[next]?.hiddenAfter !== undefined) next++
    const skipped = wanted[next]
    if (skipped !== undefined && skipped.position <= message.position)
      return addViolation(`${message.kind} at ${message.position}, but position ${skipped.position} was not delivered`)
  }
  return []
}

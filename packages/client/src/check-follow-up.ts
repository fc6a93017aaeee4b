import { whyDotSegment, whySystemName } from '@synod/event-record'
import { toStream } from './arguments.ts'
import { InvalidArgumentError } from './client-error.ts'
import { EventCodec } from './event-codec.ts'
import type { NewEvent } from './event-types.ts'
import { toJson } from './json.ts'

/** When to append a follow-up: `at` a point in time, or `after` a delay in ms from the handled event's `recordedAt`. */
export type FollowUpOptions = ({ readonly at: Date } | { readonly after: number }) & {
  /**
   * Distinguishes this follow-up from the others that the handler schedules for the same event. Only the first one with
   * a given name is scheduled. Use names if the order of the calls can differ between attempts.
   */
  readonly name?: string
}

/**
 * Checks a reactor's follow-up before it is scheduled. A malformed one would otherwise fail forever once it is due.
 * `@synod/projections` and `@synod/testing` share this check, so that a test refuses what a real reactor refuses.
 * @throws InvalidArgumentError, or a RangeError if the time is invalid
 */
export function checkFollowUp(stream: string, event: NewEvent, due: Date): void {
  // Reject binary data, because the follow-up is stored as JSON, which would silently turn a Buffer into a plain
  // object.
  if (ArrayBuffer.isView(event.data) || ArrayBuffer.isView(event.metadata))
    throw new InvalidArgumentError('the data and metadata of a follow-up must be JSON, not bytes')
  toStream(stream)
  void new EventCodec().encode([event])
  // For an ordinary append, these rules are left to the node.
  const why =
    whySystemName('stream', stream) ??
    whySystemName('type', event.type) ??
    whyDotSegment('stream', stream) ??
    whyDotSegment('subject', event.subject)
  if (why !== undefined) throw new InvalidArgumentError(why)
  if (event.tags?.includes('')) throw new InvalidArgumentError('a tag of a follow-up must not be empty')
  // The whole event is stored as JSON, including the keys that an append ignores, such as `position`.
  toJson(event, 'the follow-up')
  due.toISOString() // throws if the time is invalid
}

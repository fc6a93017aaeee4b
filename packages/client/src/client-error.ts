/**
 * The errors of this package, one class for each failure that a caller can act on. `code` is stable, and the message
 * says what to do next. Aborting is not a ClientError: the operation rejects with the signal's own reason.
 *
 * Fields that a constructor sets are marked `declare`, so that they add no code to a browser bundle.
 */
import type { StandardSchemaV1 } from '@standard-schema/spec'
import { describeConflict, type RefusalCode } from '@synod/event-record'
import type { AppendViolation, EventPlace, Expected } from './vocabulary.ts'

export type ClientErrorCode =
  | Exclude<RefusalCode, 'idempotency_key_reused'>
  | 'too_many_conflicts'
  | 'schema_mismatch'
  | 'client_closed'
  | 'protocol_violation'

/** The base class of all errors of this package. */
export abstract class ClientError extends Error {
  abstract readonly code: ClientErrorCode
  constructor(message: string, options?: ErrorOptions) {
    super(message, options)
    this.name = new.target.name
  }
}

/** A stream was not at the expected revision. Nothing was written. */
export class WrongExpectedRevisionError extends ClientError {
  readonly code = 'wrong_expected_revision'
  /** The first stream that was not at its expected revision. */
  declare readonly stream: string
  declare readonly expected: Expected
  /** The stream's last revision, or `noStream`. */
  declare readonly actual: bigint | 'noStream'
  /** All requirements of the append that were not met. If the append's condition failed too, it is listed last. */
  declare readonly violations: readonly AppendViolation[]
  constructor(stream: string, expected: Expected, actual: bigint | 'noStream', violations?: readonly AppendViolation[]) {
    const others = (violations?.length ?? 1) - 1
    const more = others === 0 ? '' : ` (and ${others} more checks failed: see violations)`
    super(`${describeConflict(stream, expected, actual)}${more}: read it again and make a new decision`)
    this.stream = stream
    this.expected = expected
    this.actual = actual
    this.violations = violations ?? [{ kind: 'revision', stream, expected, actual }]
  }
}

/** An event matches the query of the append's condition. Nothing was written. */
export class ConditionFailedError extends ClientError {
  readonly code = 'condition_failed'
  /** The position of the matching event. */
  declare readonly position: bigint
  declare readonly violations: readonly AppendViolation[]
  constructor(position: bigint) {
    super(`the event at position ${position} matches the append's condition: run the query again and make a new decision`)
    this.position = position
    this.violations = [{ kind: 'condition', position }]
  }
}

/**
 * Checking the condition would mean looking at too many events. Nothing was written. Make the query narrower, or raise
 * `after`.
 */
export class ConditionTooBroadError extends ClientError {
  readonly code = 'condition_too_broad'
}

/**
 * The log has not reached this position or revision, or the checkpoint names a different log or event. You probably
 * saved the value before the cluster was re-created, was restored from a backup, or lost its last events. Nothing was
 * read or written. Start again from the beginning and rebuild whatever you derived from the events.
 */
export class UnknownPositionError extends ClientError {
  readonly code = 'unknown_position'
}

/**
 * An event that the caller had read was hidden in the meantime, by a deletion or by retention. Nothing was written.
 * Read again and make a new decision.
 */
export class EventHiddenError extends ClientError {
  readonly code = 'event_hidden'
}

/**
 * Every attempt of `decide` failed, because somebody else changed the data between the read and the append. Nothing was
 * written. `cause` is the last conflict.
 */
export class TooManyConflictsError extends ClientError {
  readonly code = 'too_many_conflicts'
  declare readonly attempts: number
  constructor(attempts: number, cause: WrongExpectedRevisionError | ConditionFailedError | EventHiddenError) {
    super(
      `all ${attempts} attempts ran into a conflict, and nothing was written: decide again a little later, or base the decision on fewer events (last conflict: ${cause.message})`,
      { cause },
    )
    this.attempts = attempts
  }
}

/** The stream was deleted for good and can never be read or appended to again. Use another name. */
export class StreamTombstonedError extends ClientError {
  readonly code = 'stream_tombstoned'
}

/** The consumer group does not exist. Create it with `groups.put`. */
export class GroupNotFoundError extends ClientError {
  readonly code = 'group_not_found'
  declare readonly group: string
  constructor(group: string) {
    super(`consumer group ${JSON.stringify(group)} does not exist: create it with groups.put`)
    this.group = group
  }
}

/**
 * The group exists, but its fixed settings differ from those given to `groups.put`. Call `put` with the group's own
 * settings, use another name, or delete the group.
 */
export class GroupExistsError extends ClientError {
  readonly code = 'group_exists'
}

/**
 * The stream does not exist: nothing was ever appended to it, or it was deleted. A stream still exists if retention has
 * hidden all its events.
 */
export class StreamNotFoundError extends ClientError {
  readonly code = 'stream_not_found'
  declare readonly stream: string
  constructor(stream: string) {
    super(`stream ${JSON.stringify(stream)} does not exist: append an event to create it`)
    this.stream = stream
  }
}

/** The caller made a mistake. Nothing was written. */
export class InvalidArgumentError extends ClientError {
  readonly code = 'invalid_argument'
}

/**
 * The request is larger than a node accepts. Nothing was written. The message names the limit, and docs/limits.md
 * explains it.
 */
export class TooLargeError extends ClientError {
  readonly code = 'too_large'
}

/** A different append has already written some of the event ids to the stream. Nothing was written. */
export class EventIdConflictError extends ClientError {
  readonly code = 'event_id_conflict'
}

/** The nodes require a token, and this client's token is missing or was rejected. Pass a valid token to `connect`. */
export class UnauthenticatedError extends ClientError {
  readonly code = 'unauthenticated'
}

/**
 * The client's token is valid, but the client lacks a right that the request needs. Nothing was written. The message
 * says which right, and docs/security.md explains how to grant it.
 */
export class ForbiddenError extends ClientError {
  readonly code = 'forbidden'
}

/**
 * No node answered before the timeout, or the outcome of an attempt is unknown and a retry cannot resolve it. For
 * example, the answer to a deletion was lost.
 */
export class UnavailableError extends ClientError {
  readonly code = 'unavailable'
  /**
   * True if the request may have been carried out, or may be carried out later. False if it will certainly never be
   * carried out. Always false for reads.
   */
  declare readonly outcomeUnknown: boolean
  /**
   * The event ids of the failed request, if it was an append. To retry, append the same events with these ids. The
   * events are then stored only once. Retry soon, because the cluster only recognises the ids of its newest events.
   */
  declare readonly eventIds: readonly string[]
  constructor(
    message: string,
    details: { readonly outcomeUnknown?: boolean; readonly eventIds?: readonly string[] } = {},
    options?: ErrorOptions,
  ) {
    super(message, options)
    this.outcomeUnknown = details.outcomeUnknown ?? false
    this.eventIds = details.eventIds ?? []
  }
}

/**
 * Too many requests are in progress, in this client or at the nodes. Nothing was written. Try again a little later,
 * with fewer requests at a time. An append also fails with this error if checking its condition against upcast events
 * takes longer than `appendTimeout`.
 */
export class BusyError extends ClientError {
  readonly code = 'busy'
}

/** An event does not match the schema declared for its type, its type was not declared, or it could not be upcast. */
export class SchemaError extends ClientError {
  readonly code = 'schema_mismatch'
  declare readonly type: string
  declare readonly issues: readonly StandardSchemaV1.Issue[]
  /**
   * If the error occurred during a read, this is the event's stream, revision and position. You can resume reading
   * after that event. If the error occurred during an append, this is undefined, and nothing was written.
   */
  declare readonly at: EventPlace | undefined
  constructor(message: string, type: string, issues: readonly StandardSchemaV1.Issue[], at?: SchemaError['at'], options?: ErrorOptions) {
    super(message, options)
    this.type = type
    this.issues = issues
    this.at = at
  }
}

/** The client was closed. A change that was already sent, such as a deletion, may still be carried out. */
export class ClientClosedError extends ClientError {
  readonly code = 'client_closed'
  constructor() {
    super('this client is closed: call connect() for a new one')
  }
}

/**
 * A node violated the protocol: it sent events out of order, or bytes that cannot be decoded as an event. Please report
 * this error. The request may succeed at another node.
 */
export class ProtocolViolationError extends ClientError {
  readonly code = 'protocol_violation'
}

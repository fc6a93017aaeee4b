import { describeConflict, describePlace, type AppendViolation, type Expected, type RefusalCode } from '@synod/event-record'
import { StoreError } from '@synod/log'
import { ReadSideError } from './read-side/read-side.ts'

/** Why an operation failed. `code` is stable; the message is for people and says what to do. */
export class EventStoreError extends Error {
  readonly code: RefusalCode | 'aborted'
  constructor(code: EventStoreError['code'], message: string, options?: ErrorOptions) {
    super(message, options)
    this.name = 'EventStoreError'
    this.code = code
  }
}

/** Nothing was written, because a stream was not at its expected revision. */
export class WrongExpectedRevisionError extends EventStoreError {
  readonly stream: string
  readonly expected: Expected
  /** The stream's last revision, or `noStream`. */
  readonly actual: number | 'noStream'
  /**
   * All violations in the append, in this order: its writes, its checks, and its condition. The fields above describe
   * the first violation.
   */
  readonly violations: readonly AppendViolation[]
  constructor(
    stream: string,
    expected: Expected,
    actual: number | 'noStream',
    violations: readonly AppendViolation[] = [{ kind: 'revision', stream, expected, actual }],
  ) {
    super('wrong_expected_revision', `${describeConflict(stream, expected, actual)}: read it again and decide again`)
    this.name = 'WrongExpectedRevisionError'
    this.stream = stream
    this.expected = expected
    this.actual = actual
    this.violations = violations
  }
}

/** Nothing was written, because an event matches the condition. Every stream was at its expected revision. */
export class ConditionFailedError extends EventStoreError {
  /** The position of the newest event that was found to match. */
  readonly position: number
  readonly violations: readonly AppendViolation[]
  constructor(position: number) {
    super(
      'condition_failed',
      `the event at position ${position} matches the condition: nothing was written; read again, decide again and, if the append still makes sense, use an \`after\` of at least ${position}`,
    )
    this.name = 'ConditionFailedError'
    this.position = position
    this.violations = [{ kind: 'condition', position }]
  }
}

/** A read of all streams was aborted before it found an event. It can be continued where it stopped. */
export class UnfinishedReadError extends EventStoreError {
  /** The last position that was searched, in the direction of the read. */
  readonly considered: number
  constructor(considered: number, isBackward: boolean) {
    const [side, from] = isBackward ? ['down', considered - 1] : ['up', considered + 1]
    super('aborted', `the read found no event ${side} to position ${considered}, and ran out of time: continue with from=${from}`)
    this.name = 'UnfinishedReadError'
    this.considered = considered
  }
}

export function invalid(message: string): EventStoreError {
  return new EventStoreError('invalid_argument', message)
}

export function tooLarge(what: string, actual: number, max: number): EventStoreError {
  return new EventStoreError('too_large', `${what}: ${actual}, at most ${max} are allowed`)
}

export function shuttingDown(): EventStoreError {
  return new EventStoreError('unavailable', 'this node is shutting down: ask another one')
}

/** Rethrows the error of a failed read. An error of the storage is translated into an error for callers. */
export function failRead(error: unknown): never {
  if (error instanceof ReadSideError || error instanceof StoreError)
    throw new EventStoreError('unavailable', `this node cannot read: ${error.message}`, { cause: error })
  throw error
}

const elsewhere =
  'it was saved from another log, perhaps before this cluster was re-created or restored from a backup: start again from the beginning, and rebuild whatever was built from the events'

/** The error for a position that this log has not reached. `head` is the last position of the log. */
export function unknownPosition(position: number, head: number): EventStoreError {
  return new EventStoreError(
    'unknown_position',
    `position ${position} does not exist, because this log ends at position ${head}: ${elsewhere}`,
  )
}

/**
 * The error for a revision that the stream has not reached. `last` is the stream's last revision, or -1 if there is no
 * such stream.
 */
export function unknownRevision(stream: string, revision: number, last: number): EventStoreError {
  const why = last < 0 ? 'the stream has no events' : `the stream ends at revision ${last}`
  return new EventStoreError('unknown_position', `${describePlace({ stream, revision })} does not exist, because ${why}: ${elsewhere}`)
}

/** The error for an attempt to read or change a stream that was permanently deleted. */
export function tombstoned(stream: string): EventStoreError {
  return new EventStoreError('stream_tombstoned', `stream ${JSON.stringify(stream)} was permanently deleted: use another name`)
}

export function groupNotFound(group: string): EventStoreError {
  return new EventStoreError('group_not_found', `there is no group ${JSON.stringify(group)}: create it first`)
}

/** Throws an EventStoreError `aborted` if a read has been aborted. */
export function checkAborted(signal: AbortSignal | undefined): void {
  if (signal?.aborted === true) throw new EventStoreError('aborted', 'the read was aborted')
}

export function abortedInQueue(): EventStoreError {
  return new EventStoreError('aborted', 'the request was aborted while it waited behind other requests: try again')
}

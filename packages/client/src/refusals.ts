/**
 * Converts a node's `refused` message to an error of this package. The codes and details are those of the HTTP API
 * (docs/http.md).
 */
import type { NodeMessage } from '@synod/client-protocol'
import { expectedWords, type RefusalCode } from '@synod/event-record'
import {
  ConditionFailedError,
  ConditionTooBroadError,
  EventHiddenError,
  EventIdConflictError,
  ForbiddenError,
  GroupExistsError,
  GroupNotFoundError,
  InvalidArgumentError,
  ProtocolViolationError,
  StreamNotFoundError,
  StreamTombstonedError,
  TooLargeError,
  UnauthenticatedError,
  UnknownPositionError,
  WrongExpectedRevisionError,
  type ClientError,
} from './client-error.ts'
import type { AppendViolation } from './vocabulary.ts'

export type RefusedMessage = Extract<NodeMessage, { readonly kind: 'refused' }>

/** The names in a request that error messages mention. */
export interface RequestNames {
  readonly stream?: string | undefined
  readonly group?: string | undefined
}

/** The refusals whose errors need more than the node's message. */
type DetailedCode = 'condition_failed' | 'group_not_found' | 'stream_not_found' | 'wrong_expected_revision'
/**
 * The refusal codes that have no error class here. The client retries after `busy` and `unavailable`. It never gets
 * `idempotency_key_reused`, because it sends no idempotency keys.
 */
type CodeWithoutError = 'busy' | 'unavailable' | 'idempotency_key_reused'

/** The error classes that can be constructed from the node's message alone. */
const errors = {
  condition_too_broad: ConditionTooBroadError,
  event_hidden: EventHiddenError,
  event_id_conflict: EventIdConflictError,
  forbidden: ForbiddenError,
  group_exists: GroupExistsError,
  invalid_argument: InvalidArgumentError,
  stream_tombstoned: StreamTombstonedError,
  too_large: TooLargeError,
  unauthenticated: UnauthenticatedError,
  unknown_position: UnknownPositionError,
} satisfies Record<Exclude<RefusalCode, CodeWithoutError | DetailedCode>, unknown>

/**
 * Converts a refusal to an error. Returns undefined if another attempt, elsewhere or later, may succeed. An unknown
 * code also gives undefined: the client treats it as a fault of the node that sent it, and retries.
 */
export function toClientError({ code, message, details }: RefusedMessage, { stream, group }: RequestNames): ClientError | undefined {
  if (Object.hasOwn(errors, code)) return new errors[code as keyof typeof errors](message)
  let error: ClientError | undefined
  if (code === 'stream_not_found') error = stream === undefined ? undefined : new StreamNotFoundError(stream)
  else if (code === 'group_not_found') error = group === undefined ? undefined : new GroupNotFoundError(group)
  else if (code === 'wrong_expected_revision' || code === 'condition_failed') error = toConflict(details)
  else return undefined
  return error ?? new ProtocolViolationError(`a node answered with ${code}, which does not match the request: ${message}`)
}

/**
 * Converts the details of a conflict to an error. Returns undefined if they are incomplete, in which case the caller
 * reports a protocol violation.
 */
function toConflict(details: string): ClientError | undefined {
  let violations: readonly (AppendViolation | undefined)[]
  try {
    violations = (JSON.parse(details) as { readonly violations: readonly Readonly<Record<string, unknown>>[] }).violations.map(toViolation)
  } catch {
    return undefined // the details are not JSON, or have no list of objects
  }
  if (!violations.every((violation) => violation !== undefined)) return undefined
  const revision = violations.find((violation) => violation.kind === 'revision')
  if (revision !== undefined) return new WrongExpectedRevisionError(revision.stream, revision.expected, revision.actual, violations)
  const condition = violations.find((violation) => violation.kind === 'condition')
  return condition && new ConditionFailedError(condition.position)
}

function toViolation({ kind, stream, expected, actual, position }: Readonly<Record<string, unknown>>): AppendViolation | undefined {
  if (kind === 'condition' && Number.isSafeInteger(position)) return { kind, position: BigInt(position as number) }
  const found = Number.isSafeInteger(actual) ? BigInt(actual as number) : actual === 'noStream' ? actual : undefined
  const wanted = Number.isSafeInteger(expected) ? BigInt(expected as number) : expectedWords.find((word) => word === expected)
  if (kind !== 'revision' || typeof stream !== 'string' || found === undefined || wanted === undefined) return undefined
  return { kind, stream, expected: wanted, actual: found }
}

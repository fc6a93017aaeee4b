/** Converts the error of a failed command to an exit code and, for `--json`, to an object with the error's fields. */
import { ClientError, ConditionFailedError, GroupNotFoundError, UnavailableError, WrongExpectedRevisionError } from '@synod/client'
import { exitCodes } from '../exit-codes.ts'
import { CommandError } from './command-errors.ts'
import { withTlsProblem } from './tls-problem.ts'

export function exitCodeOf(error: unknown): number {
  if (error instanceof CommandError) return error.exitCode
  if (!(error instanceof ClientError)) return exitCodes.failure
  switch (error.code) {
    case 'wrong_expected_revision':
    case 'event_id_conflict':
    case 'condition_failed':
    case 'event_hidden':
    case 'unknown_position':
    case 'stream_tombstoned':
    case 'group_exists':
      return exitCodes.conflict
    case 'stream_not_found':
    case 'group_not_found':
      return exitCodes.notFound
    case 'unavailable':
    case 'busy':
      return exitCodes.unavailable
    case 'unauthenticated':
    case 'forbidden':
      return exitCodes.noPermission
    case 'invalid_argument':
      return exitCodes.usage
    default:
      return exitCodes.failure
  }
}

/**
 * Returns the message of an error. Advice to call a method of the client is replaced with the equivalent command. The
 * client's guess about why a node cannot be reached is replaced with the real reason, if that is known.
 */
export function messageFor(error: Error): string {
  return error instanceof GroupNotFoundError
    ? error.message.replace(/groups\.put$/, '"synod groups create"')
    : withTlsProblem(error.message)
}

/** Describes an error as `{code, message, …}` for `--json`. The caller formats the result with `toJsonText`. */
export function describeError(error: unknown): Readonly<Record<string, unknown>> {
  const message = messageFor(error as Error)
  const code = (error as { readonly code?: unknown }).code
  const described = { code: typeof code === 'string' && /^[a-z_]+$/.test(code) ? code : 'failure', message }
  if (error instanceof WrongExpectedRevisionError) {
    const { stream, expected, actual, violations } = error
    return { ...described, stream, expected, actual, violations }
  }
  if (error instanceof ConditionFailedError) return { ...described, violations: error.violations }
  if (error instanceof UnavailableError) {
    return { ...described, outcomeUnknown: error.outcomeUnknown, ...(error.eventIds.length > 0 && { eventIds: error.eventIds }) }
  }
  return described
}

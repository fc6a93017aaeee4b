import { ConditionFailedError, EventStoreError, UnfinishedReadError, WrongExpectedRevisionError } from '@synod/events'
import { StoreError } from '@synod/log'
import { HttpError, invalidArgument, unavailable } from './http-error.ts'

const statusOf: Readonly<Record<EventStoreError['code'], number>> = {
  wrong_expected_revision: 409,
  stream_not_found: 404,
  invalid_argument: 400,
  too_large: 413,
  event_id_conflict: 409,
  idempotency_key_reused: 409,
  unavailable: 503,
  busy: 503,
  aborted: 503,
  condition_failed: 409,
  condition_too_broad: 400,
  unknown_position: 409,
  event_hidden: 409,
  stream_tombstoned: 410,
  group_not_found: 404,
  group_exists: 409,
  unauthenticated: 401,
  forbidden: 403,
}

/**
 * Converts an error to an HTTP answer. Returns undefined for an unexpected error, which becomes a 500 and should be
 * logged.
 */
export function toHttpError(error: unknown): HttpError | undefined {
  if (error instanceof HttpError) return error
  if (error instanceof EventStoreError) {
    // An operation is aborted if the client is gone or the deadline has passed. In both cases, this node has no answer.
    const code = error.code === 'aborted' ? 'unavailable' : error.code
    return new HttpError(statusOf[error.code], code, error.message, detailsOf(error))
  }
  if (error instanceof StoreError)
    return unavailable(
      error.code === 'closed'
        ? 'this node is stopping or restarting: ask another node'
        : `the store of this node has failed: ${error.message}`,
    )
  return fromFramework(error)
}

function detailsOf(error: EventStoreError): HttpError['details'] {
  if (error instanceof WrongExpectedRevisionError || error instanceof ConditionFailedError) return { violations: error.violations }
  return error instanceof UnfinishedReadError ? { considered: error.considered } : {}
}

/**
 * Converts the errors of fastify to the form of this API. Fastify neither reads bodies nor times out handlers here, so
 * it only refuses malformed requests.
 */
function fromFramework(error: unknown): HttpError | undefined {
  const { statusCode, code, message } = error as { statusCode?: unknown; code?: unknown; message?: string }
  if (typeof statusCode !== 'number') return undefined
  if (code === 'FST_ERR_CTP_INVALID_MEDIA_TYPE') {
    return invalidArgument('content-type is not a media type: send application/json, or leave the header out (a body is JSON in any case)')
  }
  if (statusCode >= 400 && statusCode < 500) return invalidArgument(message ?? 'the request is invalid')
  return undefined
}

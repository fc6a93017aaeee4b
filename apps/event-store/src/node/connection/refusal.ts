import type { NodeMessage, RequestNumber } from '@synod/client-protocol'
import { busy, HttpError } from '../http/http-error.ts'
import { toHttpError } from '../http/to-http-error.ts'

export interface Refusal {
  readonly message: Extract<NodeMessage, { kind: 'refused' }>
  /** Whether the error is unexpected and should therefore be logged. */
  readonly isUnforeseen: boolean
}

/** Converts any error to a refusal, using the same error code and message as the HTTP API. */
export function refusalOf(request: RequestNumber, error: unknown): Refusal {
  const known = toHttpError(error)
  const { code, message, details } = known ?? new HttpError(500, 'internal', 'this node failed to answer: see its log')
  return {
    message: { kind: 'refused', request, code, message: message.toWellFormed(), details: JSON.stringify(details) },
    isUnforeseen: known === undefined,
  }
}

export function tooManyRequests(max: number): HttpError {
  return busy(`${max} requests are open on this connection: await some of them first`)
}

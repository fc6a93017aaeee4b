import { refusalCodes } from '@synod/event-record'
import type { NodeStatus } from '../node-view.ts'

export const httpErrorCodes = [
  ...refusalCodes,
  'change_refused',
  'host_not_allowed',
  'internal',
  'method_not_allowed',
  'not_found',
  'operated_elsewhere',
  'origin_not_allowed',
] as const
type HttpErrorCode = (typeof httpErrorCodes)[number]

/** An error answer: a status and the body `{code, message, …}`. `code` is stable, and the message says what to do. */
export class HttpError extends Error {
  readonly status: number
  readonly code: HttpErrorCode
  /** Additional keys of the body. */
  readonly details: Readonly<Record<string, unknown>>
  constructor(status: number, code: HttpErrorCode, message: string, details: Readonly<Record<string, unknown>> = {}) {
    super(message)
    this.name = 'HttpError'
    this.status = status
    this.code = code
    this.details = details
  }

  /** The JSON text of the answer. */
  get body(): string {
    return JSON.stringify({ code: this.code, message: this.message, ...this.details })
  }
}

export function invalidArgument(message: string, details: Readonly<Record<string, unknown>> = {}): HttpError {
  return new HttpError(400, 'invalid_argument', message, details)
}

export function tooLarge(message: string): HttpError {
  return new HttpError(413, 'too_large', message)
}

export function unauthenticated(message: string): HttpError {
  return new HttpError(401, 'unauthenticated', message)
}

export function unavailable(message: string): HttpError {
  return new HttpError(503, 'unavailable', message)
}

export function busy(message: string): HttpError {
  return new HttpError(503, 'busy', message)
}

/** The answer to a new request while the node is stopping. */
export function nodeStopping(): HttpError {
  return unavailable('this node is stopping: ask another node')
}

/** The answer to a request that the node cannot serve in its current state. */
export function notServing(id: string, { state, why }: Pick<NodeStatus, 'state' | 'why'>): HttpError {
  return unavailable(`${id} is ${state}${why === undefined ? '' : `: ${why}`}`)
}

/** The answer after an unexpected error. It gives no details, because they belong in the node's log. */
export function internalError(): HttpError {
  return new HttpError(500, 'internal', 'this node failed to answer: see its log')
}

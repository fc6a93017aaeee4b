import { refusalCodes } from '@synod/event-record'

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

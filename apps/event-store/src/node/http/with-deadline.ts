import type { ServerResponse } from 'node:http'
import { unavailable } from './http-error.ts'

/** How long an operation may continue after its signal fires, so that it can fail with its own explanation. */
export const graceMilliseconds = 150

export interface DeadlineOptions {
  /** The error message if there is no answer in time. */
  readonly message?: string
  readonly graceMilliseconds?: number
  /** If this signal fires, the deadline expires immediately. */
  readonly ending?: AbortSignal
  /** Called when the time is up. If it returns true, the timer restarts. */
  readonly extendsDeadline?: () => boolean
}

const lateRead = 'no answer in time: try again, or ask another node'
const unknownOutcome =
  'no answer in time, so the outcome is unknown: an append is safe to repeat with the same Idempotency-Key or the same event ids'

/**
 * Runs an operation with a signal that fires at the deadline or when the client disconnects. Even if the operation
 * ignores the signal, the returned promise settles soon after the deadline.
 * @throws HttpError 503 `unavailable`
 */
export async function withDeadline<T>(
  response: ServerResponse,
  milliseconds: number,
  run: (signal: AbortSignal) => Promise<T>,
  { message, graceMilliseconds: grace = graceMilliseconds, ending, extendsDeadline }: DeadlineOptions = {},
): Promise<T> {
  const controller = new AbortController()
  const onClose = (): void => controller.abort(unavailable('the client has gone'))
  const answer = Promise.withResolvers<T>()
  let timer = setTimeout(() => (extendsDeadline?.() === true ? timer.refresh() : onDeadline()), milliseconds)
  const onDeadline = (): void => {
    const late = unavailable(message ?? (response.req.method === 'GET' ? lateRead : unknownOutcome))
    ending?.removeEventListener('abort', onDeadline)
    clearTimeout(timer)
    timer = setTimeout(answer.reject, grace, late)
    controller.abort(late)
  }
  ending?.addEventListener('abort', onDeadline)
  if (ending?.aborted === true) onDeadline()
  response.on('close', onClose)
  try {
    run(controller.signal).then(answer.resolve, answer.reject)
    return await answer.promise
  } finally {
    clearTimeout(timer)
    ending?.removeEventListener('abort', onDeadline)
    response.off('close', onClose)
  }
}

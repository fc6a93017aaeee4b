import type { ServerResponse } from 'node:http'
import { unavailable } from '../http-error.ts'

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
  const tooLate = Promise.withResolvers<never>()
  const timers: NodeJS.Timeout[] = []
  const onDeadline = (): void => {
    const late = unavailable(message ?? (response.req.method === 'GET' ? lateRead : unknownOutcome))
    controller.abort(late)
    timers.push(setTimeout(() => tooLate.reject(late), grace))
  }
  const wait = (): void => void timers.push(setTimeout(() => (extendsDeadline?.() === true ? wait() : onDeadline()), milliseconds))
  wait()
  ending?.addEventListener('abort', onDeadline)
  if (ending?.aborted === true) onDeadline()
  response.once('close', onClose)
  try {
    return await Promise.race([run(controller.signal), tooLate.promise])
  } finally {
    timers.forEach(clearTimeout)
    ending?.removeEventListener('abort', onDeadline)
    response.off('close', onClose)
  }
}

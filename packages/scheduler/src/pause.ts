import type { Scheduler } from './scheduler.ts'

/**
 * Resolves after this many milliseconds, or as soon as the signal aborts. It does not reject, so the caller has to
 * check the signal.
 */
export function pause(scheduler: Scheduler, ms: number, signal?: AbortSignal): Promise<void> {
  if (signal?.aborted) return Promise.resolve()
  return new Promise((resolve) => {
    const cancel = scheduler.at(scheduler.now() + ms, () => end())
    const end = (): void => {
      cancel()
      signal?.removeEventListener('abort', end)
      resolve()
    }
    signal?.addEventListener('abort', end)
  })
}

/** Resolves after the event loop has had a chance to run other work. See `Scheduler.defer`. */
export function nextTurn(scheduler: Scheduler): Promise<void> {
  return new Promise((resolve) => scheduler.defer(resolve))
}

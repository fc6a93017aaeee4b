import { setTimeout as sleep } from 'node:timers/promises'

interface RetryOptions {
  /** How long to keep trying, counted from the first failure. The first attempt may take longer than that to fail. */
  readonly forMs: number
  readonly mayRetry: (error: unknown) => boolean
  readonly onRetry?: () => void
}

/**
 * Calls `attempt` until it succeeds, with growing pauses. Rejects with the error of the last attempt if `mayRetry`
 * returns false or the time is up.
 */
export async function retry<T>(attempt: () => Promise<T>, { forMs, mayRetry, onRetry }: RetryOptions): Promise<T> {
  let deadline: number | undefined
  for (let pauseMs = 10; ; pauseMs = Math.min(pauseMs * 2, 500)) {
    try {
      return await attempt()
    } catch (error) {
      deadline ??= performance.now() + forMs
      if (!mayRetry(error) || performance.now() + pauseMs > deadline) throw error
    }
    onRetry?.()
    await sleep(pauseMs)
  }
}

import type { Scheduler } from './scheduler.ts'

/**
 * Calls `run` repeatedly. Each call resolves with the number of milliseconds to wait before the next call, or with
 * undefined to stop. The returned function also stops the calls.
 */
export function repeat(scheduler: Scheduler, firstPauseMs: number, run: () => Promise<number | undefined>): () => void {
  let hasEnded = false
  let cancel = (): void => {}
  const runAfter = (pauseMs: number): void => {
    cancel = scheduler.at(scheduler.now() + pauseMs, () => {
      void run().then((nextPauseMs) => {
        if (nextPauseMs !== undefined && !hasEnded) runAfter(nextPauseMs)
      })
    })
  }
  runAfter(firstPauseMs)
  return () => {
    hasEnded = true
    cancel()
  }
}

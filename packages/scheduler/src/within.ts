import type { Scheduler } from './scheduler.ts'

/** Calls `run` with a signal that is aborted after this many milliseconds. */
export async function within<T>(scheduler: Scheduler, forMs: number, run: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const giveUp = new AbortController()
  const cancel = scheduler.at(scheduler.now() + forMs, () => giveUp.abort())
  try {
    return await run(giveUp.signal)
  } finally {
    cancel()
  }
}

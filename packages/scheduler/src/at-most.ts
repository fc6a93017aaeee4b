import type { Scheduler } from './scheduler.ts'

/**
 * Waits for `work`, but at most for this many milliseconds. Resolves with undefined if the time runs out first. The
 * work is not cancelled then.
 */
export async function atMost<T>(scheduler: Scheduler, ms: number, work: Promise<T>): Promise<T | undefined> {
  const late = Promise.withResolvers<undefined>()
  const cancel = scheduler.at(scheduler.now() + ms, () => late.resolve(undefined))
  try {
    return await Promise.race([work, late.promise])
  } finally {
    cancel()
  }
}

import type { Scheduler } from './scheduler.ts'

/** The longest delay that a timer supports. A timer with a longer delay fires immediately. */
export const timerMsMax = 2 ** 31 - 1

/** The real clock and the real event loop. */
export const systemScheduler: Scheduler = {
  now: () => performance.now(),
  at(time, run) {
    const timer = setTimeout(run, Math.max(0, time - performance.now()))
    return () => clearTimeout(timer)
  },
  defer(run) {
    setImmediate(run)
  },
}

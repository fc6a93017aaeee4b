import type { Scheduler } from './scheduler.ts'

/** The longest delay that `setTimeout` supports. A timer with a longer delay fires immediately. */
export const timerMsMax = 2 ** 31 - 1

/** The real clock and the real event loop. */
export const systemScheduler: Scheduler = {
  now: () => performance.now(),
  at(time, run) {
    const start = (): ReturnType<typeof setTimeout> => {
      const ms = Math.max(0, time - performance.now())
      return ms > timerMsMax ? setTimeout(() => (timer = start()), timerMsMax) : setTimeout(run, ms)
    }
    let timer = start()
    return () => clearTimeout(timer)
  },
  defer(run) {
    setImmediate(run)
  },
}

/**
 * Provides the clock, timers and deferred calls. The code that runs in the simulator goes through this interface, so
 * that the simulator can control time.
 */
export interface Scheduler {
  /** The time in milliseconds on a monotonic clock, which starts at an arbitrary value. */
  now(): number
  /**
   * Calls `run` once, when `time` has come. `time` is a value of `now()`. The returned function cancels the timer, and
   * does nothing if the timer has already fired. A real timer can be a millisecond or two early, so `run` must not
   * assume that `now()` has reached `time`.
   */
  at(time: number, run: () => void): () => void
  /** Calls `run` once, after everything that is already scheduled in this turn of the event loop. */
  defer(run: () => void): void
}

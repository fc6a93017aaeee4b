/**
 * The pause before restarting a process that has exited. The pause grows if the process keeps exiting soon after it
 * starts.
 */
import { pause, systemScheduler } from '@synod/scheduler'

const millisecondsMax = 10_000

export class RestartPause {
  readonly #millisecondsMin: number
  readonly #signal: AbortSignal
  #milliseconds = 0

  /** The signal ends a pause early. */
  constructor(millisecondsMin: number, signal: AbortSignal) {
    this.#millisecondsMin = millisecondsMin
    this.#signal = signal
  }

  /** Sets the length of the next pause, and returns it in milliseconds. Call this once before each `wait`. */
  next(hasFailedSoon: boolean): number {
    const doubled = Math.min(this.#milliseconds * 2, millisecondsMax)
    this.#milliseconds = Math.max(hasFailedSoon ? doubled : 0, this.#millisecondsMin)
    return this.#milliseconds
  }

  wait(): Promise<void> {
    return pause(systemScheduler, this.#milliseconds, this.#signal)
  }
}

/**
 * The pause before restarting a process that has exited. The pause grows if the process keeps exiting soon after it
 * starts.
 */
import { pause } from '../pause.ts'

export interface RestartPauseOptions {
  readonly millisecondsMin: number
  readonly millisecondsMax: number
  /** Ends the pause early. */
  readonly signal: AbortSignal
}

export class RestartPause {
  readonly #options: RestartPauseOptions
  #milliseconds = 0

  constructor(options: RestartPauseOptions) {
    this.#options = options
  }

  /** Sets the length of the next pause, and returns it in milliseconds. Call this once before each `wait`. */
  next(hasFailedSoon: boolean): number {
    const { millisecondsMin, millisecondsMax } = this.#options
    this.#milliseconds = hasFailedSoon ? Math.min(Math.max(this.#milliseconds * 2, millisecondsMin), millisecondsMax) : millisecondsMin
    return this.#milliseconds
  }

  wait(): Promise<void> {
    return pause(this.#milliseconds, this.#options.signal)
  }
}

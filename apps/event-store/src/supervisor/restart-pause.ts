/**
 * The pause before a process that ended is started again. It grows while the process keeps ending soon after its start.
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

  /** Returns how long the next pause will be. */
  next(hasFailedSoon: boolean): number {
    const { millisecondsMin, millisecondsMax } = this.#options
    this.#milliseconds = hasFailedSoon ? Math.min(Math.max(this.#milliseconds * 2, millisecondsMin), millisecondsMax) : millisecondsMin
    return this.#milliseconds
  }

  wait(): Promise<void> {
    return pause(this.#milliseconds, this.#options.signal)
  }
}

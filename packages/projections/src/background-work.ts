/**
 * Work that continues until it is stopped or its client is closed. If it fails, it starts again after a pause, which
 * grows with each failure.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { ClientClosedError } from '@synod/client'
import { backOff, messageOf } from '@synod/client/internal'

/**
 * The signal aborts when the work is stopped. It also aborts when the function returns or throws, so that any
 * subscriptions that the function opened are closed.
 */
export type Work = (signal: AbortSignal, succeeded: () => void) => Promise<void>

const restartMsMin = 100
const restartMsMax = 30_000

/**
 * Returns a function that passes an error to the caller's `onError`. If `onError` throws or rejects, both errors go to
 * the console. Otherwise, a broken logger would end the work, and its unhandled rejection would end the process.
 */
export function toReporter(onError: (error: Error) => unknown = console.error): (error: Error) => void {
  return (error) => {
    new Promise((resolve) => resolve(onError(error))).catch((failure: unknown) => console.error(error, 'onError failed too:', failure))
  }
}

export class BackgroundWork {
  readonly #what: string
  readonly #work: Work
  readonly #onError: (error: Error) => void
  #lastRun: { readonly controller: AbortController; readonly ended: Promise<void> } | undefined
  /** How many times the work has failed since this object was created. */
  failures = 0

  /**
   * `what` names the work in error messages. `work` must call its `succeeded` argument whenever it has made progress.
   */
  constructor(what: string, work: Work, onError?: (error: Error) => void) {
    this.#what = what
    this.#work = work
    this.#onError = toReporter(onError)
  }

  /**
   * Starts the work. Has no effect if the work is already running. If the previous run is still stopping, the new run
   * begins after it has ended.
   */
  start(): void {
    if (this.#lastRun?.controller.signal.aborted === false) return
    const controller = new AbortController()
    this.#lastRun = { controller, ended: Promise.allSettled([this.#lastRun?.ended]).then(() => this.#run(controller.signal)) }
  }

  /** Resolves when the work has ended. */
  async stop(): Promise<void> {
    this.#lastRun?.controller.abort()
    await this.#lastRun?.ended
  }

  /** Never rejects. */
  async #run(signal: AbortSignal): Promise<void> {
    let inARow = 0
    while (!signal.aborted) {
      const attempt = new AbortController()
      signal.addEventListener('abort', () => attempt.abort(), { signal: attempt.signal })
      try {
        await this.#work(attempt.signal, () => (inARow = 0)).finally(() => attempt.abort())
      } catch (error) {
        if (signal.aborted) return
        this.failures++
        const isOver = error instanceof ClientClosedError
        const pause = Math.round(backOff(++inARow, restartMsMin, restartMsMax))
        const next = isOver ? 'has ended' : `starts again in ${pause} ms`
        const reason = messageOf(error)
        this.#onError(new Error(`${this.#what} failed and ${next}: ${reason}`, { cause: error }))
        if (isOver) return
        await sleep(pause, undefined, { signal }).catch(() => undefined)
      }
    }
  }
}

import { setTimeout as sleep } from 'node:timers/promises'
import { BusyError, UnavailableError } from '@synod/client'

/** How long an append is retried after the load has ended. */
const lateMilliseconds = 60_000

/** Makes a client pause between its operations, until the load ends. */
export class Pace {
  readonly #milliseconds: number
  readonly #over: AbortSignal

  constructor(milliseconds: number, over: AbortSignal) {
    this.#milliseconds = milliseconds
    this.#over = over
  }

  /** Waits for a moment. Returns false when the load has ended. */
  async next(): Promise<boolean> {
    await sleep(this.#milliseconds, undefined, { signal: this.#over }).catch(() => undefined)
    return !this.#over.aborted
  }

  /**
   * Retries an append, with the same event ids, until the outcome is known. The client itself gives up after its
   * timeout, and a fault may last longer than that. Returns undefined if there is still no answer a minute after the
   * load has ended.
   * @throws any error of `append` other than UnavailableError and BusyError
   */
  async untilKnown<T>(append: () => Promise<T>): Promise<T | undefined> {
    for (let end = Infinity; performance.now() < end; await sleep(100)) {
      try {
        return await append()
      } catch (error) {
        if (!(error instanceof UnavailableError || error instanceof BusyError)) throw error
      }
      if (this.#over.aborted) end = Math.min(end, performance.now() + lateMilliseconds)
    }
    return undefined
  }
}

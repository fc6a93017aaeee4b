import { backOff } from './back-off.ts'

/**
 * The clock for the timeouts of requests and connections, which are counted in ticks. If the process was busy or
 * suspended, all the ticks that it missed count as a single tick. This gives the client a chance to read the messages
 * that arrived in the meantime, before it gives up on a node.
 */
export const tickMilliseconds = 250

export class Ticker {
  readonly #onTick: () => void
  #timer: ReturnType<typeof setInterval> | undefined
  #now = 0

  constructor(onTick: () => void) {
    this.#onTick = onTick
  }

  /** The number of ticks so far. It does not advance while the ticker is stopped. */
  get now(): number {
    return this.#now
  }

  /** Returns the first tick by which at least `milliseconds` will have passed. */
  after(milliseconds: number): number {
    return this.#now + 1 + Math.ceil(milliseconds / tickMilliseconds)
  }

  start(): void {
    this.#timer ??= setInterval(() => {
      this.#now++
      this.#onTick()
    }, tickMilliseconds)
  }

  stop(): void {
    clearInterval(this.#timer)
    this.#timer = undefined
  }
}

/**
 * The longest pause, in ticks, before the client redials a failed address or retries a refused subscription or group
 * membership.
 */
export const backoffTicksMax = 2000 / tickMilliseconds

/** Returns how many ticks to wait after this many consecutive failures. The result is at least 1. */
export function backoffTicks(failures: number): number {
  return Math.ceil(backOff(failures, 1, backoffTicksMax))
}

/**
 * The client's only clock. Timeouts are counted in ticks. A process that was busy or suspended sees a single tick where
 * many were due. So it first reads the messages that have arrived in the meantime, and only then gives up on a node.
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

  /** The first tick at which at least this many milliseconds will have passed. */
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

/** The longest pause, in ticks, before an address that failed is dialled again, or a refused request is tried again. */
export const restTicksMax = 2000 / tickMilliseconds

/**
 * How many ticks to wait after this many failures in a row. The wait doubles from 1 to `restTicksMax`. Up to half of it
 * is random, so that clients do not retry in step.
 */
export function restTicks(failures: number): number {
  return Math.ceil(Math.min(2 ** Math.max(0, failures - 1), restTicksMax) * (0.5 + Math.random() / 2))
}

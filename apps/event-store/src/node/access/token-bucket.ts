/**
 * The maximum debt that `borrow` can cause, measured in the seconds that it takes to pay the debt back. A subscription
 * is not throttled, so a long replay could otherwise lock its client out for hours.
 */
const owedSecondsMax = 10

/** A rate limit, implemented as a token bucket. It refills at a fixed rate and holds at most one second's worth. */
export class TokenBucket {
  readonly perSecond: number
  #left: number
  #at = performance.now()

  constructor(perSecond: number) {
    this.perSecond = perSecond
    this.#left = perSecond
  }

  get isLimited(): boolean {
    return this.perSecond !== Infinity
  }

  isEmpty(): boolean {
    if (!this.isLimited) return false
    this.#refill()
    return this.#left <= 0
  }

  /**
   * Takes `amount` from the bucket. The full amount is taken even if fewer tokens are left. The balance is then
   * negative, and the bucket counts as empty until it is positive again.
   */
  take(amount: number): void {
    if (!this.isLimited) return
    this.#refill()
    this.#left -= amount
  }

  /** Takes `amount` from the bucket even if it is empty. The debt is limited by `owedSecondsMax`. */
  borrow(amount: number): void {
    if (!this.isLimited) return
    this.#refill()
    // `take` may already have left a larger debt, which is not forgiven.
    const floor = Math.min(this.#left, -owedSecondsMax * this.perSecond)
    this.#left = Math.max(this.#left - amount, floor)
  }

  #refill(): void {
    const now = performance.now()
    this.#left = Math.min(this.perSecond, this.#left + ((now - this.#at) / 1000) * this.perSecond)
    this.#at = now
  }
}

/** A rate limit, implemented as a token bucket. It refills at a fixed rate and holds at most one second's worth. */
export class Allowance {
  readonly #perSecond: number
  #left: number
  #at = performance.now()

  constructor(perSecond: number) {
    this.#perSecond = perSecond
    this.#left = perSecond
  }

  get isLimited(): boolean {
    return this.#perSecond !== Infinity
  }

  /**
   * Takes `amount` from the allowance, or returns false if nothing is left. If some allowance is left but not enough,
   * the full amount is still taken. The balance is then negative, and later calls return false until it is positive
   * again.
   */
  take(amount: number): boolean {
    if (!this.isLimited) return true
    this.#refill()
    if (this.#left <= 0) return false
    this.#left -= amount
    return true
  }

  /** Takes `amount` from the allowance, even if nothing is left. */
  owe(amount: number): void {
    if (!this.isLimited) return
    this.#refill()
    this.#left -= amount
  }

  #refill(): void {
    const now = performance.now()
    this.#left = Math.min(this.#perSecond, this.#left + ((now - this.#at) / 1000) * this.#perSecond)
    this.#at = now
  }
}

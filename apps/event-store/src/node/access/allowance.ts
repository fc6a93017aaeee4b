/** An amount per second, of which up to one second's worth can be saved up (a token bucket). */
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
   * Returns false if nothing is left. If the amount is larger than what is left, it is still taken, and later requests
   * have to wait.
   */
  take(amount: number): boolean {
    if (!this.isLimited) return true
    const now = performance.now()
    this.#left = Math.min(this.#perSecond, this.#left + ((now - this.#at) / 1000) * this.#perSecond)
    this.#at = now
    if (this.#left <= 0) return false
    this.#left -= amount
    return true
  }

  /** Takes the amount even if nothing is left. */
  owe(amount: number): void {
    if (this.isLimited) this.#left -= amount
  }
}

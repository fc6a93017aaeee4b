/**
 * A clock that counts only the milliseconds during which this process was able to serve its connections. While the
 * process is suspended or too busy, it does not read what its clients send, so that time must not count as client
 * silence. The clock only advances when the connections are checked, so frequent checks make it more precise.
 */
export class AwakeClock {
  readonly #stepMillisecondsMax: number
  #checkedAt = performance.now()
  #now = 0

  constructor(stepMillisecondsMax: number) {
    this.#stepMillisecondsMax = stepMillisecondsMax
  }

  get now(): number {
    return this.#now
  }

  check(): void {
    const now = performance.now()
    this.#now += Math.min(now - this.#checkedAt, this.#stepMillisecondsMax)
    this.#checkedAt = now
  }
}

/**
 * Counts the milliseconds during which this process attended to its connections. A process that was suspended, or too
 * busy to check them, has not read what its clients sent. So that time does not count as client silence. The clock only
 * advances when the connections are checked, so frequent checks make it more precise.
 */
export class AwakeClock {
  readonly #stepMillisecondsMax: number
  #lookedAt = performance.now()
  #now = 0

  constructor(stepMillisecondsMax: number) {
    this.#stepMillisecondsMax = stepMillisecondsMax
  }

  get now(): number {
    return this.#now
  }

  check(): void {
    const now = performance.now()
    this.#now += Math.min(now - this.#lookedAt, this.#stepMillisecondsMax)
    this.#lookedAt = now
  }
}

/**
 * A gap between two checks counts as a pause if it is longer than this. A client gives up on a node after 3 s of
 * silence, but the first second of that silence may be idle time before the client's ping.
 */
const pauseMillisecondsMin = 1500
/** How long the node may need after a pause to read what its clients have sent in the meantime. */
const resumeMilliseconds = 1000

/**
 * A clock that counts only the milliseconds during which this process was able to serve its connections. While the
 * process is suspended or too busy, it does not read what its clients send, so that time must not count as client
 * silence. The clock only advances when the connections are checked, so frequent checks make it more precise.
 */
export class AwakeClock {
  readonly #stepMillisecondsMax: number
  #checkedAt = performance.now()
  #now = 0
  /** The value of `now` at the end of the last pause. */
  #resumedAt = -Infinity

  constructor(stepMillisecondsMax: number) {
    this.#stepMillisecondsMax = stepMillisecondsMax
  }

  get now(): number {
    return this.#now
  }

  /** True if the process has just resumed after a pause, during which its clients may have given up on it. */
  get hasJustResumed(): boolean {
    // The process may read from its connections before the first check after the pause.
    return performance.now() - this.#checkedAt > pauseMillisecondsMin || this.#now - this.#resumedAt < resumeMilliseconds
  }

  check(): void {
    const now = performance.now()
    this.#now += Math.min(now - this.#checkedAt, this.#stepMillisecondsMax)
    if (now - this.#checkedAt > pauseMillisecondsMin) this.#resumedAt = this.#now
    this.#checkedAt = now
  }
}

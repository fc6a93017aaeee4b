const reasonsMax = 100

/**
 * Rate-limits warnings, so that connections from unknown senders cannot flood the log output. In each period of
 * `quietMs` (by default a minute), passes on one message for each reason, and at most a hundred messages in total.
 */
export class WarningThrottle {
  readonly #warn: (message: string) => void
  readonly #quietMs: number
  readonly #reasons = new Map<string, { warnedAt: number; suppressed: number }>()

  constructor(warn: (message: string) => void = () => {}, quietMs = 60_000) {
    this.#warn = warn
    this.#quietMs = quietMs
  }

  /** Passes on a message, unless it has to be suppressed. `message` defaults to `reason`. */
  warn(reason: string, message = reason): void {
    if (this.tryEmit(reason) !== undefined) this.#warn(message)
  }

  /**
   * For callers that write the message themselves. Returns undefined if this message must be suppressed. Otherwise,
   * returns how many messages with this reason were suppressed since the last one that was written.
   */
  tryEmit(reason: string): number | undefined {
    const now = performance.now()
    const isQuiet = (warnedAt: number): boolean => now - warnedAt < this.#quietMs
    const known = this.#reasons.get(reason)
    if (known !== undefined && isQuiet(known.warnedAt)) {
      known.suppressed++
      return undefined
    }
    if (this.#reasons.size >= reasonsMax)
      for (const [other, { warnedAt }] of this.#reasons) if (!isQuiet(warnedAt)) this.#reasons.delete(other)
    if (this.#reasons.size >= reasonsMax) return undefined
    this.#reasons.set(reason, { warnedAt: now, suppressed: 0 })
    return known?.suppressed ?? 0
  }
}

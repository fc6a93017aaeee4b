export interface Deadline {
  cancel(): void
}

/**
 * Timeouts that all have the same length. They expire in the order in which they began, so one timer serves all of
 * them, and beginning or cancelling one is cheap.
 */
export class Deadlines {
  readonly #milliseconds: number
  /** The running timeouts, in the order in which they expire. */
  readonly #open = new Map<Deadline, { readonly at: number; readonly onEnd: () => void }>()
  #timer: NodeJS.Timeout | undefined

  constructor(milliseconds: number) {
    this.#milliseconds = milliseconds
  }

  begin(onEnd: () => void): Deadline {
    const deadline: Deadline = { cancel: () => void this.#open.delete(deadline) }
    this.#open.set(deadline, { at: performance.now() + this.#milliseconds, onEnd })
    this.#timer ??= setTimeout(() => this.#onTimer(), this.#milliseconds)
    return deadline
  }

  /** Cancels all timeouts. */
  close(): void {
    this.#open.clear()
    clearTimeout(this.#timer)
  }

  #onTimer(): void {
    const now = performance.now()
    for (const [deadline, { at, onEnd }] of this.#open) {
      if (at > now) {
        this.#timer = setTimeout(() => this.#onTimer(), at - now)
        return
      }
      this.#open.delete(deadline)
      onEnd()
    }
    // Reset `#timer` only after the loop. Otherwise, an `onEnd` that begins another timeout would start a second timer.
    this.#timer = undefined
  }
}

/** Finds the events whose handlers have started but have not answered before the deadline. */
import type { Scheduler } from '@synod/scheduler'
import type { LocalConsumer } from './local-consumer.ts'

interface DeliveryDeadlinesOptions {
  readonly scheduler: Scheduler
  readonly consumers: Iterable<LocalConsumer>
  readonly deadlineMs: () => number
  /**
   * Called for each event that has missed its deadline. `now` is the same for all events that are found in one check.
   */
  readonly onLate: (consumer: LocalConsumer, position: number, now: number) => void
}

export class DeliveryDeadlines {
  readonly #options: DeliveryDeadlinesOptions
  #cancelTimer: (() => void) | undefined
  /** The value of `deadlineMs()` when the timer was set. */
  #deadlineMs = 0

  constructor(options: DeliveryDeadlinesOptions) {
    this.#options = options
  }

  /** Must be called when a handler has begun, and when the deadline may have changed. */
  update(): void {
    const { scheduler, consumers, deadlineMs } = this.#options
    // The event for which the timer was set may have been answered since. This does no harm: when the timer fires, it
    // is set again for the oldest event that is left.
    if (this.#cancelTimer !== undefined && this.#deadlineMs === deadlineMs()) return
    this.stop()
    let oldest = Infinity
    for (const { inFlight } of consumers) for (const { begunAt = Infinity } of inFlight.values()) oldest = Math.min(oldest, begunAt)
    if (oldest === Infinity) return
    this.#deadlineMs = deadlineMs()
    this.#cancelTimer = scheduler.at(oldest + this.#deadlineMs, () => {
      this.#cancelTimer = undefined
      this.#expire()
      this.update()
    })
  }

  stop(): void {
    this.#cancelTimer?.()
    this.#cancelTimer = undefined
  }

  #expire(): void {
    const { scheduler, consumers, deadlineMs, onLate } = this.#options
    const now = scheduler.now()
    for (const consumer of consumers) {
      for (const [position, { begunAt = Infinity }] of consumer.inFlight) if (begunAt + deadlineMs() <= now) onLate(consumer, position, now)
    }
  }
}

/**
 * Tells subscriptions when a checkpoint is due. One timer serves all of them: it fires 32 times per interval and checks
 * which subscriptions are due. This takes a comparison or two per subscription, so even ten thousand idle subscriptions
 * cost next to nothing. The first checkpoints are spread over an interval. Otherwise, subscriptions that began together
 * would always send their checkpoints in the same turn of the event loop.
 */
import type { Scheduler } from '@synod/scheduler'
import type { EventLimits } from '../limits/event-limits.ts'
import type { Subscription } from './subscription.ts'

const roundsPerInterval = 32
/**
 * The clock asks for a checkpoint early if many events have been appended since the last one. It does so at most this
 * many times per interval. A subscription that is busy reading also sends checkpoints without being asked.
 */
const countedPerInterval = 8

interface Timer {
  readonly subscription: Subscription
  dueAt: number
  countedAt: number
}

export class CheckpointClock {
  readonly #scheduler: Scheduler
  readonly #head: () => number
  readonly #intervalMs: number
  readonly #eventsMax: number
  readonly #timers = new Set<Timer>()
  #entered = 0
  #cancel: (() => void) | undefined

  constructor(scheduler: Scheduler, head: () => number, limits: EventLimits) {
    this.#scheduler = scheduler
    this.#head = head
    this.#intervalMs = limits.checkpointIntervalMs
    this.#eventsMax = limits.checkpointEventsMax
  }

  /** Asks this subscription for checkpoints until the returned function is called. */
  enter(subscription: Subscription): () => void {
    const now = this.#scheduler.now()
    const share = ((this.#entered++ % roundsPerInterval) + 1) / roundsPerInterval
    const timer: Timer = {
      subscription,
      dueAt: now + this.#intervalMs * share,
      countedAt: now + (this.#intervalMs * share) / countedPerInterval,
    }
    this.#timers.add(timer)
    if (this.#cancel === undefined) this.#arm()
    return () => {
      this.#timers.delete(timer)
      if (this.#timers.size > 0) return
      this.#cancel?.()
      this.#cancel = undefined
    }
  }

  #arm(): void {
    const next = this.#scheduler.now() + this.#intervalMs / roundsPerInterval
    this.#cancel = this.#scheduler.at(next, () => {
      this.#arm()
      this.#checkAll()
    })
  }

  #checkAll(): void {
    const now = this.#scheduler.now()
    const counted = this.#head() - this.#eventsMax
    for (const timer of this.#timers) {
      if (now < timer.dueAt && (now < timer.countedAt || timer.subscription.checkpointed > counted)) continue
      timer.dueAt = now + this.#intervalMs
      timer.countedAt = now + this.#intervalMs / countedPerInterval
      timer.subscription.checkpointDue()
    }
  }
}

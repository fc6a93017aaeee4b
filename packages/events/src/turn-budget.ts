import type { StoredRecord } from '@synod/event-record'
import type { Scheduler } from '@synod/scheduler'
import { abortedInQueue } from './event-store-error.ts'

/**
 * How much work all subscriptions together may do in one turn of the event loop. The unit is the cost of one small
 * event. Consumer groups have a separate budget of the same size.
 */
export const deliveriesPerTurn = 16_384
/** The fixed cost of a page, measured in small events. */
export const pageCost = 32

/** Returns the extra cost of large events. Each full KiB of a record counts as one small event. */
export function sizeCost(events: readonly StoredRecord[]): number {
  return events.reduce((sum, { record }) => sum + (record.length >> 10), 0)
}

/**
 * Spreads the work of many callers over turns of the event loop, so that the node still sends its heartbeats in time.
 * Callers continue in the order in which they arrive. The budget is renewed only after it has been used up, so it needs
 * no timer. The queue has at most one entry per append, read, subscription, group or consumer.
 */
export class TurnBudget {
  readonly #scheduler: Scheduler
  readonly #perTurn: number
  readonly #waiting: (() => void)[] = []
  #left: number

  constructor(scheduler: Scheduler, perTurn: number) {
    this.#scheduler = scheduler
    this.#perTurn = perTurn
    this.#left = perTurn
  }

  /**
   * Returns undefined if the work may begin now, and otherwise a promise that resolves when it may. If the signal
   * aborts during the wait, nothing is spent, and the promise rejects with an EventStoreError `aborted`. A signal that
   * was already aborted before the call is ignored, so that a search that has run out of time can still return what it
   * has found.
   */
  spend(cost: number, signal?: AbortSignal): Promise<void> | undefined {
    if (this.#left > 0 || cost === 0) {
      this.#left -= cost
      return undefined
    }
    if (this.#waiting.length === 0) this.#scheduler.defer(() => this.#renew())
    const wasAborted = signal?.aborted === true
    return new Promise((resolve, reject) =>
      this.#waiting.push(() => {
        if (signal?.aborted === true && !wasAborted) return reject(abortedInQueue())
        this.#left -= cost
        resolve()
      }),
    )
  }

  #renew(): void {
    this.#left = this.#perTurn
    while (this.#left > 0 && this.#waiting.length > 0) this.#waiting.shift()!()
    if (this.#waiting.length > 0) this.#scheduler.defer(() => this.#renew())
  }
}

import { EventStoreError } from '@synod/events'
import { busy, unavailable } from './http-error.ts'

/** The reason to pass to `abort`. Without a reason, `abort` creates a new error with a stack trace, which is slow. */
export const subscriptionEnded = new Error('the subscription has ended')

/** The error messages with which subscriptions and consumers end when this node stops. */
export const stopMessages = {
  subscribe: 'this node is stopping: subscribe at another one, after the last event received',
  consume: 'this node is stopping: consume at another one; events that are not settled are delivered again',
}

/** The open subscriptions of this node, over HTTP and on client connections. They share one limit. */
export class OpenSubscriptions {
  readonly #max: number
  readonly #open = new Set<AbortController>()
  #stopping = false

  constructor(max: number) {
    this.#max = max
  }

  get size(): number {
    return this.#open.size
  }

  /**
   * Opens a subscription. The caller must close it, even if its signal was aborted.
   * @throws HttpError 503 `unavailable`, `busy`
   */
  open(): AbortController {
    if (this.#stopping) throw unavailable('this node is stopping: subscribe at another one')
    if (this.#open.size >= this.#max) throw busy(`${this.#max} subscriptions are open at this node: try again, here or at another node`)
    const controller = new AbortController()
    this.#open.add(controller)
    return controller
  }

  close(controller: AbortController): void {
    this.#open.delete(controller)
    controller.abort(subscriptionEnded)
  }

  /** Ends all subscriptions and accepts no more, because the node is stopping. */
  endAll(): void {
    this.#stopping = true
    // A subscription may belong to a consumer in a group. An EventStoreError tells the group that the node ended the
    // consumer. With any other abort reason, the consumer's running handlers would count as failed attempts.
    const reason = new EventStoreError('unavailable', stopMessages.consume)
    for (const controller of this.#open) controller.abort(reason)
  }
}

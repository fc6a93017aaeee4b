import type { PendingRequest } from './pending-request.ts'

/**
 * A first-in, first-out queue from which any request can be removed in constant time. A request is in at most one
 * queue.
 */
export class RequestQueue {
  first: PendingRequest<unknown> | undefined
  size = 0
  bytes = 0
  #last: PendingRequest<unknown> | undefined

  push(request: PendingRequest<unknown>): void {
    request.queue = this
    request.previous = this.#last
    request.next = undefined
    if (this.#last === undefined) this.first = request
    else this.#last.next = request
    this.#last = request
    this.size++
    this.bytes += request.bytes
  }

  remove(request: PendingRequest<unknown>): void {
    const { previous, next } = request
    if (previous === undefined) this.first = next
    else previous.next = next
    if (next === undefined) this.#last = previous
    else next.previous = previous
    request.queue = request.previous = request.next = undefined
    this.size--
    this.bytes -= request.bytes
  }

  /** Moves all requests to the end of another queue. */
  moveTo(other: RequestQueue): void {
    for (let request = this.first; request !== undefined; request = this.first) {
      this.remove(request)
      other.push(request)
    }
  }
}

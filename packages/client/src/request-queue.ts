import type { PendingRequest } from './pending-request.ts'

/**
 * A queue from which any request can be removed in constant time. Adding a request removes it from any other queue.
 */
export class RequestQueue {
  first: PendingRequest<unknown> | undefined
  size = 0
  bytes = 0
  #last: PendingRequest<unknown> | undefined

  push(request: PendingRequest<unknown>): void {
    this.#insertAfter(this.#last, request)
  }

  /** Adds a request to a queue that is sorted by age, oldest first. */
  insertByAge(request: PendingRequest<unknown>): void {
    let previous = this.#last
    while (previous !== undefined && previous.sequence > request.sequence) previous = previous.previous
    this.#insertAfter(previous, request)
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
    while (this.first !== undefined) other.push(this.first)
  }

  #insertAfter(previous: PendingRequest<unknown> | undefined, request: PendingRequest<unknown>): void {
    request.queue?.remove(request)
    const next = previous === undefined ? this.first : previous.next
    request.queue = this
    request.previous = previous
    request.next = next
    if (previous === undefined) this.first = request
    else previous.next = request
    if (next === undefined) this.#last = request
    else next.previous = request
    this.size++
    this.bytes += request.bytes
  }
}

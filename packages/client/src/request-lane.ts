/**
 * Sends requests of one kind. Both the number of requests in flight and the number of queued requests are limited. If a
 * node is temporarily unable to serve requests, the refused requests wait for one shared pause and are then sent again.
 * Requests whose connection was lost are sent again in their original order, before those that have not been sent yet.
 * Request timeouts are measured by the client's `Ticker`.
 *
 * Two more rules apply to requests that were refused as `busy` (docs/decisions/0094):
 *
 * - They still count towards the limits on requests in flight. Otherwise, the lane would send its whole queue to the
 *   busy node after every pause.
 * - Whenever a request is answered, the oldest refused request is sent again at once. Otherwise, a new request would
 *   take the room that has just become free at the node.
 */
import { backOff } from './back-off.ts'
import { BusyError } from './client-error.ts'
import type { Dispatcher } from './dispatcher.ts'
import { isRenewalDue } from './is-renewal-due.ts'
import type { NodeConnection } from './node-connection.ts'
import type { PendingRequest } from './pending-request.ts'
import { RequestQueue } from './request-queue.ts'

interface LaneLimits {
  readonly timeoutMs: number
  readonly inFlightMax: number
  readonly bytesInFlightMax: number
  readonly waitingMax: number
  readonly bytesWaitingMax: number
}

const backoffMillisecondsMin = 25
const backoffMillisecondsMax = 1000
/**
 * After `busy`, the pause is this much longer for each request in flight. All of them may be refused and sent again, and
 * every refusal costs the node time.
 */
const busyMillisecondsPerRequest = 0.1
/**
 * A busy node is avoided after this many pauses in which no request was answered. Together, these pauses take one to
 * two seconds.
 */
const busyBackoffsMax = 6

export class RequestLane {
  /**
   * All requests that are not settled, oldest first. They all have the same timeout, so they also expire in this
   * order.
   */
  open = new Set<PendingRequest<unknown>>()
  inFlight = 0
  bytesInFlight = 0
  readonly #dispatcher: Dispatcher
  readonly #limits: LaneLimits
  /** Returns the connection to use now, or undefined while there is none. `pump` is called when that changes. */
  readonly #target: () => NodeConnection | undefined
  #submitted = 0
  /** Requests that have never been sent. */
  readonly #waiting = new RequestQueue()
  /** Requests that are pausing after `busy`, oldest first. */
  readonly #busy = new RequestQueue()
  /** Requests that are pausing after any other refusal. */
  readonly #backingOff = new RequestQueue()
  /** Requests to be sent again as soon as there is room. */
  readonly #returned = new RequestQueue()
  #backoffTimer: ReturnType<typeof setTimeout> | undefined
  #backoffs = 0
  /** The value of `#submitted` at the last `busy`, or 0 if a request has had another kind of problem since then. */
  #submittedAtBusy = 0
  #onEmpty: (() => void) | undefined

  constructor(dispatcher: Dispatcher, limits: LaneLimits, target: () => NodeConnection | undefined) {
    this.#dispatcher = dispatcher
    this.#limits = limits
    this.#target = target
  }

  /** Adds a request to the queue, or fails it with a BusyError if too many are waiting to be sent or retried. */
  submit(request: PendingRequest<unknown>): void {
    const limits = this.#limits
    const size = this.open.size - this.inFlight
    const bytes = this.#waiting.bytes + this.#busy.bytes + this.#backingOff.bytes + this.#returned.bytes
    if (size >= limits.waitingMax || (size > 0 && bytes + request.bytes > limits.bytesWaitingMax)) {
      request.fail(
        new BusyError(
          `${size} requests with ${bytes} bytes are already waiting: await some of them first${this.#dispatcher.connections.why}`,
        ),
      )
      return
    }
    request.lane = this
    request.sequence = ++this.#submitted
    request.dueTick = this.#dispatcher.ticker.after(limits.timeoutMs)
    if (isRenewalDue(this.#submitted, this.open.size)) this.open = new Set(this.open)
    this.open.add(request)
    this.#waiting.push(request)
    this.pump()
  }

  /** Sends as many requests as the limits allow. */
  pump(): void {
    for (;;) {
      const next = this.#returned.first ?? this.#waiting.first
      if (next === undefined || !this.#hasRoom(next.bytes)) return
      const connection = this.#target()
      if (connection === undefined) return
      next.queue?.remove(next)
      this.#send(next, connection)
    }
  }

  /** Sends the refused requests again, without waiting for their pause to end. */
  wake(): void {
    clearTimeout(this.#backoffTimer)
    this.#backoffTimer = undefined
    this.#busy.moveTo(this.#returned)
    this.#backingOff.moveTo(this.#returned)
    this.pump()
  }

  tick(): void {
    for (const request of this.open) {
      if (request.dueTick > this.#dispatcher.ticker.now) return
      if (request.queue === this.#waiting) request.wasBusy = request.sequence <= this.#submittedAtBusy
      request.fail(request.timeoutError(`within ${this.#limits.timeoutMs} ms${this.#dispatcher.connections.why}`))
    }
  }

  /** Resolves when no request is open. */
  async drain(): Promise<void> {
    if (this.open.size > 0) await new Promise<void>((resolve) => (this.#onEmpty = resolve))
  }

  onSettled(request: PendingRequest<unknown>): void {
    this.open.delete(request)
    request.queue?.remove(request)
    const { connection } = request
    if (connection !== undefined) {
      this.#leave(request, connection)
      if (request.isAnswered) this.#backoffs = 0
      else connection.send({ kind: 'cancel', request: request.number })
    }
    // Send more requests only if this request was answered. After an abort or a timeout, the queued requests may be
    // about to fail for the same reason, so leave them until the next answer or tick.
    if (request.isAnswered) {
      this.#busy.moveTo(this.#returned, 1)
      this.pump()
    }
    if (this.open.size > 0) return
    clearTimeout(this.#backoffTimer)
    this.#backoffTimer = undefined
    this.#backoffs = 0
    this.#onEmpty?.()
  }

  /**
   * Called for a request whose connection was lost. Does not call `pump`: the connection's owner does that after
   * notifying all the requests on that connection.
   */
  onLost(request: PendingRequest<unknown>): void {
    if (request.connection !== undefined) this.#leave(request, request.connection)
    this.#returned.push(request)
    this.#submittedAtBusy = 0
    this.#dispatcher.counters.retries++
  }

  /**
   * Sends the request again after a pause, and prefers other nodes for a while. Being busy is not a fault, so a busy
   * node is avoided only if it stays busy.
   */
  onRefused(request: PendingRequest<unknown>, problem: string): void {
    const { connection, wasBusy } = request
    request.isAnswered = false
    if (wasBusy) this.#busy.insertByAge(request)
    else this.#backingOff.push(request)
    this.#submittedAtBusy = wasBusy ? this.#submitted : 0
    if (this.#backoffTimer === undefined) {
      // The pauses grow until some request is answered.
      const pause = backOff(++this.#backoffs, backoffMillisecondsMin, backoffMillisecondsMax)
      this.#backoffTimer = setTimeout(() => this.wake(), pause + (wasBusy ? this.inFlight * busyMillisecondsPerRequest : 0))
    }
    this.#dispatcher.counters.retries++
    if (connection === undefined) return
    this.#leave(request, connection)
    if (!wasBusy || this.#backoffs > busyBackoffsMax) this.#dispatcher.connections.suspect(connection, problem)
  }

  #hasRoom(bytes: number): boolean {
    const { inFlightMax, bytesInFlightMax } = this.#limits
    const count = this.inFlight + this.#busy.size
    return count === 0 || (count < inFlightMax && this.bytesInFlight + this.#busy.bytes + bytes <= bytesInFlightMax)
  }

  #send(request: PendingRequest<unknown>, connection: NodeConnection): void {
    this.inFlight++
    this.bytesInFlight += request.bytes
    request.connection = connection
    request.number = connection.open(request)
    connection.send(request.message(request.number))
  }

  #leave(request: PendingRequest<unknown>, connection: NodeConnection): void {
    connection.release(request.number)
    request.connection = undefined
    this.inFlight--
    this.bytesInFlight -= request.bytes
  }
}

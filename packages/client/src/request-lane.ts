/**
 * Sends requests of one kind. Both the number of requests in flight and the number of queued requests are limited. If a
 * node is temporarily unable to serve requests, the refused requests wait for one shared pause and are then sent again.
 * Requests whose connection was lost are sent again in their original order, before those that have not been sent yet.
 * Request timeouts are measured by the client's `Ticker`.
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
 * A busy node is avoided after this many pauses in which no request was answered. Together, these pauses take about a
 * second.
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
  readonly #waiting = new RequestQueue()
  readonly #backingOff = new RequestQueue()
  /** Requests to be sent again as soon as there is room. */
  readonly #returned = new RequestQueue()
  #backoffTimer: ReturnType<typeof setTimeout> | undefined
  #backoffs = 0
  #onEmpty: (() => void) | undefined

  constructor(dispatcher: Dispatcher, limits: LaneLimits, target: () => NodeConnection | undefined) {
    this.#dispatcher = dispatcher
    this.#limits = limits
    this.#target = target
  }

  /** Adds a request to the queue, or fails it with a BusyError if too many are waiting. */
  submit(request: PendingRequest<unknown>): void {
    const limits = this.#limits
    const { size, bytes } = this.#waiting
    if (size >= limits.waitingMax || (size > 0 && bytes + request.bytes > limits.bytesWaitingMax)) {
      request.fail(
        new BusyError(
          `${size} requests with ${bytes} bytes are already waiting: await some of them first${this.#dispatcher.connections.why}`,
        ),
      )
      return
    }
    request.lane = this
    request.dueTick = this.#dispatcher.ticker.after(limits.timeoutMs)
    if (isRenewalDue(++this.#submitted, this.open.size)) this.open = new Set(this.open)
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
    this.#backingOff.moveTo(this.#returned)
    this.pump()
  }

  tick(): void {
    for (const request of this.open) {
      if (request.dueTick > this.#dispatcher.ticker.now) return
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
    if (request.isAnswered) this.pump()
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
    this.#dispatcher.counters.retries++
  }

  /**
   * Sends the request again after a pause, and prefers other nodes for a while. Being busy is not a fault, so a busy
   * node is avoided only if it stays busy.
   */
  onRefused(request: PendingRequest<unknown>, problem: string, isBusy: boolean): void {
    const { connection } = request
    request.isAnswered = false
    this.#backingOff.push(request)
    // The pauses grow until some request is answered.
    this.#backoffTimer ??= setTimeout(() => this.wake(), backOff(++this.#backoffs, backoffMillisecondsMin, backoffMillisecondsMax))
    this.#dispatcher.counters.retries++
    if (connection === undefined) return
    this.#leave(request, connection)
    if (!isBusy || this.#backoffs > busyBackoffsMax) this.#dispatcher.connections.suspect(connection, problem)
  }

  #hasRoom(bytes: number): boolean {
    const { inFlightMax, bytesInFlightMax } = this.#limits
    return this.inFlight === 0 || (this.inFlight < inFlightMax && this.bytesInFlight + bytes <= bytesInFlightMax)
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

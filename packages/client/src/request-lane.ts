/**
 * Sends requests of one kind. Both the number of requests in flight and the number of queued requests are limited. If a
 * node is temporarily unable to serve requests, the refused requests wait for one shared pause and are then sent again.
 * Requests whose connection was lost are sent again in their original order, before those that have not been sent yet.
 * Request timeouts are measured by the client's `Ticker`.
 *
 * Three more rules apply to requests that were refused as `busy` (docs/decisions/0094):
 *
 * - They still count towards the limits on requests in flight. Otherwise, the lane would send its whole queue to the
 *   busy node after every pause.
 * - Whenever a request is answered, the oldest refused request is sent again at once. Otherwise, a new request would
 *   take the room that has just become free at the node.
 * - They fail shortly before their deadline, as do the requests that wait behind them. Otherwise, under sustained
 *   overload, the node would work only on requests that time out before it can answer.
 */
import { backOff } from './back-off.ts'
import { BusyError } from './client-error.ts'
import type { Dispatcher } from './dispatcher.ts'
import { isRenewalDue } from './is-renewal-due.ts'
import type { NodeConnection } from './node-connection.ts'
import type { PendingRequest } from './pending-request.ts'
import { RequestQueue } from './request-queue.ts'
import { tickMilliseconds } from './ticker.ts'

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
 * Each request in flight adds this much to the pause after `busy`. All of these requests may be refused and sent again,
 * and every refusal takes up some of the node's time.
 */
const busyMillisecondsPerRequest = 0.1
/**
 * A busy node is avoided after this many pauses in which no request was answered. Together, these pauses take one to
 * two seconds.
 */
const busyBackoffsMax = 6
/** A node counts as busy for this long after its last `busy`. */
const busyMilliseconds = 1.5 * backoffMillisecondsMax
/** While the node is busy, a waiting request fails when only this share of its timeout is left. */
const busyTimeoutShare = 0.1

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
  /** Requests that are pausing after `busy` but still count as in flight (`keepsPlace`), oldest first. */
  readonly #busy = new RequestQueue()
  /** All other requests that are pausing after a refusal. */
  readonly #backingOff = new RequestQueue()
  /** Requests to be sent again as soon as there is room. */
  readonly #returned = new RequestQueue()
  #backoffTimer: ReturnType<typeof setTimeout> | undefined
  #backoffs = 0
  #busyUntilTick = 0
  /** The `sequence` of the last request that was resent early during the current pause. */
  #resentThrough = 0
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
    const { ticker, connections } = this.#dispatcher
    const { timeoutMs } = this.#limits
    const isBusy = ticker.now < this.#busyUntilTick && this.#target() !== undefined
    // A timeout of a single tick is not shortened.
    const earlyTicks = isBusy ? Math.ceil((timeoutMs / tickMilliseconds - 1) * busyTimeoutShare) : 0
    for (const request of this.open) {
      if (request.dueTick > ticker.now + earlyTicks) return
      if (request.queue === this.#waiting) request.wasBusy = isBusy
      if (request.dueTick <= ticker.now || (request.wasBusy && request.connection === undefined))
        request.fail(request.timeoutError(`within ${timeoutMs} ms${connections.why}`))
    }
  }

  /** Resolves when no request is open. */
  async drain(): Promise<void> {
    if (this.open.size > 0) await new Promise<void>((resolve) => (this.#onEmpty = resolve))
  }

  onSettled(request: PendingRequest<unknown>): void {
    this.open.delete(request)
    request.queue?.remove(request)
    if (!request.isAnswered) request.connection?.send({ kind: 'cancel', request: request.number })
    this.#leave(request)
    // Send more requests only if this request was answered. After an abort or a timeout, the queued requests may be
    // about to fail for the same reason, so leave them until the next answer or tick.
    if (request.isAnswered) {
      this.#backoffs = 0
      this.#resendOldest()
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
    this.#leave(request)
    this.#returned.push(request)
    this.#dispatcher.counters.retries++
  }

  /**
   * Sends the request again after a pause, and prefers other nodes for a while. Being busy is not a fault, so a busy
   * node is avoided only if it stays busy.
   */
  onRefused(request: PendingRequest<unknown>, problem: string): void {
    const { wasBusy } = request
    // Answers arrive only while the request is on a connection.
    const connection = request.connection!
    request.isAnswered = false
    if (wasBusy && request.keepsPlace) this.#busy.insertByAge(request)
    else this.#backingOff.push(request)
    if (wasBusy) this.#busyUntilTick = this.#dispatcher.ticker.after(busyMilliseconds)
    if (this.#backoffTimer === undefined) {
      this.#resentThrough = 0
      // The pauses grow until some request is answered.
      const pause = backOff(++this.#backoffs, backoffMillisecondsMin, backoffMillisecondsMax)
      this.#backoffTimer = setTimeout(() => this.wake(), pause + (wasBusy ? this.inFlight * busyMillisecondsPerRequest : 0))
    }
    this.#dispatcher.counters.retries++
    this.#leave(request)
    if (!wasBusy || this.#backoffs > busyBackoffsMax) this.#dispatcher.connections.suspect(connection, problem)
  }

  /** Ends the pause of the oldest refused request. Each request gets this chance only once per pause. */
  #resendOldest(): void {
    let request = this.#busy.first
    while (request !== undefined && request.sequence <= this.#resentThrough) request = request.next
    if (request === undefined) return
    this.#resentThrough = request.sequence
    this.#returned.push(request)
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

  #leave(request: PendingRequest<unknown>): void {
    if (request.connection === undefined) return
    request.connection.release(request.number)
    request.connection = undefined
    this.inFlight--
    this.bytesInFlight -= request.bytes
  }
}

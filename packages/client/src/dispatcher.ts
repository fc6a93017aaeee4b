/**
 * Gets a client's requests to the cluster. It sends them through three queues, called lanes (request-lane.ts): one for
 * appends, one for linearizable reads and one for local reads. Remote method calls (call-request.ts) also go through
 * the two read lanes. The dispatcher also keeps the long-lived requests (subscriptions and group memberships), the
 * connections that all requests share, and a ticker that runs while anything is open or connected.
 */
import type { PageParameters } from '@synod/client-protocol'
import { CallRequest, type Call } from './call-request.ts'
import { BusyError, ClientClosedError, UnauthenticatedError } from './client-error.ts'
import { zeroCounters, type ClientStatus } from './client-status.ts'
import { ClusterConnections } from './cluster-connections.ts'
import type { LongRequest } from './long-request.ts'
import type { NodeConnection } from './node-connection.ts'
import type { ClientSettings } from './options.ts'
import { PageRequest } from './page-request.ts'
import { PendingAppend, type AppendMessage } from './pending-append.ts'
import type { PendingRequest, RequestOptions } from './pending-request.ts'
import { RequestLane } from './request-lane.ts'
import { Ticker, tickMilliseconds } from './ticker.ts'
import type { Appended } from './vocabulary.ts'

/** The maximum number of open subscriptions and memberships in consumer groups. */
const subscriptionsMax = 1024
/**
 * The maximum number of page requests and remote method calls in flight, counted separately for linearizable and for
 * local reads. A page is at most 8 MiB long, and the result of a call at most 12 MiB.
 */
const pagesInFlightMax = 64
const pagesWaitingMax = 16_384
/** How long after an append the client keeps trying to stay connected to the leader. */
const leaderTicks = 10_000 / tickMilliseconds

export class Dispatcher {
  readonly settings: ClientSettings
  readonly counters = zeroCounters()
  readonly ticker = new Ticker(() => this.#tick())
  readonly connections: ClusterConnections
  readonly #appendLane: RequestLane
  readonly #linearizableReads: RequestLane
  readonly #localReads: RequestLane
  readonly #lanes: readonly RequestLane[]
  readonly #longRequests = new Set<LongRequest<unknown>>()
  #wantsLeaderUntil = 0
  #closing: Promise<void> | undefined

  constructor(settings: ClientSettings) {
    this.settings = settings
    this.connections = new ClusterConnections(this)
    const serving = (): NodeConnection | undefined => this.connections.serving()
    const appends = {
      timeoutMs: settings.appendTimeout,
      inFlightMax: settings.appendsInFlightMax,
      bytesInFlightMax: settings.appendBytesInFlightMax,
      waitingMax: settings.appendsWaitingMax,
      bytesWaitingMax: settings.appendBytesWaitingMax,
    }
    const reads = {
      timeoutMs: settings.readTimeout,
      inFlightMax: pagesInFlightMax,
      bytesInFlightMax: Infinity,
      waitingMax: pagesWaitingMax,
      bytesWaitingMax: Infinity,
    }
    this.#appendLane = new RequestLane(this, appends, serving)
    this.#linearizableReads = new RequestLane(this, reads, serving)
    this.#localReads = new RequestLane(this, reads, () => this.connections.any())
    this.#lanes = [this.#appendLane, this.#linearizableReads, this.#localReads]
  }

  get isClosed(): boolean {
    return this.#closing !== undefined
  }

  /** Whether any request needs a node. */
  get hasRequests(): boolean {
    return this.#longRequests.size > 0 || this.#lanes.some((lane) => lane.open.size > 0)
  }

  /**
   * Whether the client wants a connection to the leader. True if the client has appended recently, because appends are
   * fastest at the leader.
   */
  get wantsLeader(): boolean {
    return this.ticker.now < this.#wantsLeaderUntil
  }

  append(message: AppendMessage, options: RequestOptions): Promise<Appended> {
    this.#wantsLeaderUntil = this.ticker.now + leaderTicks
    return this.#submit(new PendingAppend(message, options, this.counters), this.#appendLane).promise
  }

  /** Requests one page of events. */
  read(parameters: PageParameters, signal: AbortSignal | undefined): PageRequest {
    return this.#submit(new PageRequest(parameters, signal, this.counters), this.#readLane(parameters.consistency))
  }

  /** Sends a call to the cluster and returns the answer as JSON text. */
  call(call: Call, signal: AbortSignal | undefined): Promise<string> {
    return this.#submit(new CallRequest(call, signal), this.#readLane(call.argument['consistency'])).promise
  }

  /**
   * Registers a long request until `remove` is called.
   * @throws ClientClosedError, BusyError
   */
  add(request: LongRequest<unknown>): void {
    if (this.isClosed) throw new ClientClosedError()
    if (this.#longRequests.size >= subscriptionsMax)
      throw new BusyError(`at most ${subscriptionsMax} subscriptions can be open: end some of them first`)
    this.#longRequests.add(request)
    this.ticker.start()
  }

  remove(request: LongRequest<unknown>): void {
    this.#longRequests.delete(request)
  }

  /** Sends the requests that are waiting for a connection. */
  pump(): void {
    for (const lane of this.#lanes) lane.pump()
    for (const request of this.#longRequests) request.place()
  }

  /** Like `pump`, but also sends the refused requests again, without waiting for their pause to end. */
  wake(): void {
    for (const lane of this.#lanes) lane.wake()
    for (const request of this.#longRequests) request.wake()
  }

  /** Fails all requests because no node accepts the client's token. The message says what to do. */
  deny(message: string): void {
    for (const lane of this.#lanes) for (const request of lane.open) request.deny(new UnauthenticatedError(message))
    for (const request of this.#longRequests) request.fail(new UnauthenticatedError(message))
  }

  status(): ClientStatus {
    return {
      isClosed: this.isClosed,
      ...this.connections.status(),
      appendsInFlight: this.#appendLane.inFlight,
      appendBytesInFlight: this.#appendLane.bytesInFlight,
      appendsWaiting: this.#appendLane.open.size - this.#appendLane.inFlight,
      subscriptions: this.#longRequests.size,
      counters: { ...this.counters },
    }
  }

  close(): Promise<void> {
    this.#closing ??= this.#close()
    return this.#closing
  }

  async #close(): Promise<void> {
    for (const request of [...this.#longRequests, ...this.#linearizableReads.open, ...this.#localReads.open])
      request.fail(new ClientClosedError())
    await this.#appendLane.drain()
    this.connections.close()
    this.ticker.stop()
  }

  #readLane(consistency: unknown): RequestLane {
    return consistency === 'local' ? this.#localReads : this.#linearizableReads
  }

  #submit<R extends PendingRequest<unknown>>(request: R, lane: RequestLane): R {
    if (request.signal?.aborted) request.fail(request.signal.reason)
    else if (this.isClosed) request.fail(new ClientClosedError())
    else {
      this.ticker.start()
      lane.submit(request)
    }
    return request
  }

  #tick(): void {
    this.connections.tick()
    for (const lane of this.#lanes) lane.tick()
    for (const request of this.#longRequests) request.tick()
    this.pump()
    if (!this.hasRequests && this.connections.isEmpty) this.ticker.stop()
  }
}

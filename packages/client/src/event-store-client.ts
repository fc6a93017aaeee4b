/**
 * The client behind `connect`. It sends requests through three queues, called lanes (request-lane.ts): one for appends,
 * one for linearizable reads and one for local reads. Remote method calls (call-request.ts) also go through the two
 * read lanes. The client also keeps the long-lived requests (subscriptions and group memberships), the connections that
 * all requests share, and a ticker that runs while anything is open or connected.
 */
import type { PageParameters } from '@synod/client-protocol'
import { abortable } from './abortable.ts'
import { toFilter, toOptions, toStart, toStream } from './arguments.ts'
import { CallRequest, type Call } from './call-request.ts'
import type {
  AppendOptions,
  AppendRequest,
  Client,
  QueryOptions,
  QueryResult,
  ReadAllOptions,
  ReadOptions,
  SubscribeOptions,
  SubscriptionMessage,
} from './client.ts'
import { ClientAppends } from './client-appends.ts'
import { BusyError, ClientClosedError, InvalidArgumentError, UnauthenticatedError } from './client-error.ts'
import { ClientReads } from './client-reads.ts'
import { zeroCounters, type ClientStatus } from './client-status.ts'
import { ClusterConnections, type ClusterConnectionsOptions } from './cluster-connections.ts'
import type { ConsumerGroups } from './consumer-groups.ts'
import { runDecision, type Decided, type DecideOptions, type QueryDecider, type StreamDecider } from './decision.ts'
import type { EventCodec } from './event-codec.ts'
import { EventSubscription } from './event-subscription.ts'
import type { NewEvent, RecordedEvent } from './event-types.ts'
import { GroupClient } from './group-client.ts'
import { GroupMembership } from './group-membership.ts'
import type { ActiveRequest, LongRequestContext } from './long-request.ts'
import type { ClientLimits } from './options.ts'
import type { NodeConnection } from './node-connection.ts'
import { PageRequest } from './page-request.ts'
import type { PendingRequest } from './pending-request.ts'
import { RequestLane } from './request-lane.ts'
import type { SignalOption } from './signal-option.ts'
import { StreamCalls } from './stream-calls.ts'
import { Ticker, tickMilliseconds } from './ticker.ts'
import type { Appended, EventFilter, EventQuery } from './vocabulary.ts'
import { withCorrelation } from './with-metadata.ts'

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

export class EventStoreClient extends StreamCalls implements Client {
  readonly groups: ConsumerGroups
  readonly #limits: ClientLimits
  readonly #counters = zeroCounters()
  readonly #ticker = new Ticker(() => this.#tick())
  readonly #connections: ClusterConnections
  readonly #appendLane: RequestLane
  readonly #linearizableReads: RequestLane
  readonly #localReads: RequestLane
  readonly #lanes: readonly RequestLane[]
  readonly #context: LongRequestContext
  readonly #active = new Set<ActiveRequest>()
  readonly #appends: ClientAppends
  readonly #reads: ClientReads
  #wantsLeaderUntil = 0
  #closing: Promise<void> | undefined

  constructor(options: Pick<ClusterConnectionsOptions, 'nodes' | 'token' | 'warn'>, limits: ClientLimits, codec: EventCodec) {
    super(codec)
    this.#limits = limits
    this.#connections = new ClusterConnections({
      ...options,
      ticker: this.#ticker,
      counters: this.#counters,
      needs: () => ({ any: this.#isBusy, leader: this.#ticker.now < this.#wantsLeaderUntil }),
      onChange: (servesAgain) => (servesAgain ? this.#wake() : this.#pump()),
      onDenied: (message) => this.#deny(message),
    })
    const shared = { ticker: this.#ticker, connections: this.#connections, counters: this.#counters }
    const serving = (): NodeConnection | undefined => this.#connections.serving()
    const appends = {
      timeoutMs: limits.appendTimeout,
      inFlightMax: limits.appendsInFlightMax,
      bytesInFlightMax: limits.appendBytesInFlightMax,
      waitingMax: limits.appendsWaitingMax,
      bytesWaitingMax: limits.appendBytesWaitingMax,
    }
    const reads = {
      timeoutMs: limits.readTimeout,
      inFlightMax: pagesInFlightMax,
      bytesInFlightMax: Infinity,
      waitingMax: pagesWaitingMax,
      bytesWaitingMax: Infinity,
    }
    this.#appendLane = new RequestLane({ ...shared, limits: appends, target: serving })
    this.#linearizableReads = new RequestLane({ ...shared, limits: reads, target: serving })
    this.#localReads = new RequestLane({ ...shared, limits: reads, target: () => this.#connections.any() })
    this.#lanes = [this.#appendLane, this.#linearizableReads, this.#localReads]
    this.#context = {
      ...shared,
      enter: (request) => this.#enter(request),
      leave: (request) => this.#active.delete(request),
    }
    const askPage = (parameters: PageParameters, signal: AbortSignal | undefined): PageRequest => {
      const lane = parameters.consistency === 'local' ? this.#localReads : this.#linearizableReads
      return this.#submit(new PageRequest(parameters, signal, this.#counters), lane, signal)
    }
    this.#reads = new ClientReads(codec, askPage)
    this.#appends = new ClientAppends(codec, {
      counters: this.#counters,
      // Use the unchecked codec, because a condition applies to all events, including those for which this client has
      // no schema.
      reads: new ClientReads(codec.unchecked, askPage),
      isClosed: () => this.#closing !== undefined,
      submit: (request, signal) => {
        this.#wantsLeaderUntil = this.#ticker.now + leaderTicks
        this.#submit(request, this.#appendLane, signal)
      },
    })
    this.groups = new GroupClient(codec, this.ask.bind(this), (group, filter, { consumer, signal }) => {
      const membership = {
        group,
        consumer,
        filter,
        signal,
        bytesMax: limits.subscriptionBytesMax,
        timeout: limits.readTimeout,
      }
      return new GroupMembership(membership, codec, this.#context)
    })
  }

  append(stream: string, events: NewEvent | readonly NewEvent[], options?: AppendOptions): Promise<Appended>
  append(request: AppendRequest, options?: SignalOption): Promise<Appended>
  append(target: string | AppendRequest, second: unknown, options: AppendOptions = {}): Promise<Appended> {
    // The casts are safe, because the overloads allow only matching combinations of arguments.
    return typeof target === 'object'
      ? this.#appends.append(target, second as SignalOption | undefined)
      : this.#appends.toStream(target, second as NewEvent | readonly NewEvent[], options)
  }

  async decide<S>(
    source: string | EventQuery,
    decider: StreamDecider<S> | QueryDecider<S>,
    options: DecideOptions = {},
  ): Promise<Decided<S>> {
    const { signal } = toOptions(options, 'id', 'attemptsMax')
    const store = {
      timeoutMs: this.#limits.appendTimeout,
      append: this.#appends.appendAndRead.bind(this.#appends),
      streamInfo: this.streamInfo.bind(this),
      read: this.#reads.read.bind(this.#reads),
    }
    return withCorrelation(() => abortable(runDecision(store, source, decider, options), signal))
  }

  readStream(stream: string, options: ReadOptions = {}): AsyncIterable<RecordedEvent> {
    return this.#reads.events(toStream(stream), options)
  }

  readAll(options: ReadAllOptions = {}): AsyncIterable<RecordedEvent> {
    return this.#reads.events(undefined, options)
  }

  query(filter: EventFilter, options: QueryOptions = {}): Promise<QueryResult> {
    return this.#reads.query(filter, options)
  }

  /** `codec` is not part of the public API. Reactors pass one to read their follow-ups (follow-ups.ts). */
  subscribe(options: SubscribeOptions = {}, codec = this.codec): AsyncIterable<SubscriptionMessage> {
    const { stream, from, after, signal } = toOptions(options, 'stream', 'filter', 'from', 'after')
    if (stream !== undefined) toStream(stream)
    const filter = toFilter(options.filter)
    if (stream !== undefined && filter !== undefined) {
      throw new InvalidArgumentError('stream and filter cannot be combined: give only one of them')
    }
    const { subscriptionBytesMax, readTimeout } = this.#limits
    const range = { stream, filter, ...toStart(from, after), bytesMax: subscriptionBytesMax, timeout: readTimeout, signal }
    return codec.iterable(() => new EventSubscription(range, codec, this.#context))
  }

  status(): ClientStatus {
    return {
      isClosed: this.#closing !== undefined,
      ...this.#connections.status(),
      appendsInFlight: this.#appendLane.inFlight,
      appendBytesInFlight: this.#appendLane.bytesInFlight,
      appendsWaiting: this.#appendLane.open - this.#appendLane.inFlight,
      subscriptions: this.#active.size,
      counters: { ...this.#counters },
    }
  }

  close(): Promise<void> {
    this.#closing ??= this.#close()
    return this.#closing
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  protected ask(call: Call, signal: AbortSignal | undefined): Promise<string> {
    return this.#submit(new CallRequest(call, signal), call.isLocal ? this.#localReads : this.#linearizableReads, signal).promise
  }

  async #close(): Promise<void> {
    const closed = (): Error => new ClientClosedError()
    for (const request of this.#active) request.fail(closed())
    this.#linearizableReads.failAll(closed)
    this.#localReads.failAll(closed)
    await this.#appendLane.drain()
    this.#connections.close()
    this.#ticker.stop()
  }

  #submit<R extends PendingRequest<unknown>>(request: R, lane: RequestLane, signal: AbortSignal | undefined): R {
    if (signal?.aborted) request.fail(signal.reason)
    else if (this.#closing !== undefined) request.fail(new ClientClosedError())
    else {
      this.#ticker.start()
      lane.submit(request)
    }
    return request
  }

  #enter(request: ActiveRequest): Error | undefined {
    if (this.#closing !== undefined) return new ClientClosedError()
    if (this.#active.size >= subscriptionsMax)
      return new BusyError(`at most ${subscriptionsMax} subscriptions can be open: end some of them first`)
    this.#active.add(request)
    this.#ticker.start()
    return undefined
  }

  get #isBusy(): boolean {
    return this.#active.size > 0 || this.#lanes.some((lane) => lane.open > 0)
  }

  #wake(): void {
    for (const lane of this.#lanes) lane.wake()
    for (const request of this.#active) request.wake()
  }

  #pump(): void {
    for (const lane of this.#lanes) lane.pump()
    for (const request of this.#active) request.place()
  }

  #deny(message: string): void {
    for (const lane of this.#lanes) lane.denyAll(message)
    for (const request of this.#active) request.fail(new UnauthenticatedError(message))
  }

  #tick(): void {
    this.#connections.tick()
    for (const lane of this.#lanes) lane.tick()
    for (const request of this.#active) request.tick()
    this.#pump()
    if (!this.#isBusy && this.#connections.isEmpty) this.#ticker.stop()
  }
}

/** The client behind `connect`. All its requests reach the cluster through one dispatcher (dispatcher.ts). */
import { abortable } from './abortable.ts'
import { toFilter, toOptions, toQuery, toStart, toStream } from './arguments.ts'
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
import { InvalidArgumentError } from './client-error.ts'
import { ClientReads } from './client-reads.ts'
import type { ClientStatus } from './client-status.ts'
import type { ConsumerGroups } from './consumer-groups.ts'
import { runDecision, type Decided, type DecideOptions, type QueryDecider, type StreamDecider } from './decision.ts'
import type { Dispatcher } from './dispatcher.ts'
import type { EventCodec } from './event-codec.ts'
import { EventSubscription } from './event-subscription.ts'
import type { NewEvent, RecordedEvent } from './event-types.ts'
import { GroupClient } from './group-client.ts'
import type { SignalOption } from './signal-option.ts'
import { StreamCalls } from './stream-calls.ts'
import type { Appended, EventFilter, EventQuery } from './vocabulary.ts'
import { withCorrelation } from './with-metadata.ts'

export class EventStoreClient extends StreamCalls implements Client {
  readonly groups: ConsumerGroups
  readonly #dispatcher: Dispatcher
  readonly #appends: ClientAppends
  readonly #reads: ClientReads

  constructor(codec: EventCodec, dispatcher: Dispatcher) {
    super(codec, dispatcher)
    this.#dispatcher = dispatcher
    this.#appends = new ClientAppends(codec, dispatcher)
    this.#reads = new ClientReads(codec, dispatcher)
    this.groups = new GroupClient(codec, dispatcher)
  }

  append(stream: string, events: NewEvent | readonly NewEvent[], options?: AppendOptions): Promise<Appended>
  append(request: AppendRequest, options?: SignalOption): Promise<Appended>
  append(target: string | AppendRequest, second: unknown, options: AppendOptions = {}): Promise<Appended> {
    // The casts are safe, because the overloads allow only matching combinations of arguments.
    return typeof target === 'object'
      ? this.#appends.append(target, second as SignalOption | undefined)
      : this.#appends.appendToStream(target, second as NewEvent | readonly NewEvent[], options)
  }

  async decide<S>(
    source: string | EventQuery,
    decider: StreamDecider<S> | QueryDecider<S>,
    options: DecideOptions = {},
  ): Promise<Decided<S>> {
    const { signal } = toOptions(options, 'id', 'attemptsMax')
    const timeoutMs = this.#dispatcher.settings.appendTimeout
    const store = { timeoutMs, appends: this.#appends, reads: this.#reads, streams: this, upcasting: this.codec.upcasting }
    // `toQuery` makes a copy. The caller may reuse its query while this decision still needs it for the condition.
    const checked = typeof source === 'string' ? toStream(source) : toQuery(source)
    return withCorrelation(() => abortable(runDecision(store, checked, decider, options), signal))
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
    const range = { stream, filter, ...toStart(from, after), signal }
    return codec.iterable(() => new EventSubscription(range, codec, this.#dispatcher))
  }

  status(): ClientStatus {
    return this.#dispatcher.status()
  }

  close(): Promise<void> {
    return this.#dispatcher.close()
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }
}

/** The interface of a client. `connect` creates one. */
// A project without Node's types may have no declaration of `AsyncDisposable`.
/// <reference lib="esnext.disposable" preserve="true" />
import type { Append, ReadParameters, SubscriptionNotice } from '@synod/event-record'
import type { ClientStatus } from './client-status.ts'
import type { ConsumerGroups } from './consumer-groups.ts'
import type { Decided, DecideOptions, QueryDecider, StreamDecider } from './decision.ts'
import type { EventType, NewEvent, OnlyTypes, RecordedEvent, Selected } from './event-types.ts'
import type { SignalOption } from './signal-option.ts'
import type {
  DeleteStreamOptions,
  ForgottenSubject,
  ListStreamsOptions,
  MetadataOptions,
  StreamInfo,
  StreamInfoOptions,
  StreamMetadata,
  StreamMetadataState,
  StreamPage,
} from './stream-facts.ts'
import type { Appended, EventFilter, EventQuery, Expected } from './vocabulary.ts'

export interface AppendOptions {
  /** Defaults to `any`. */
  readonly expected?: Expected
  /**
   * Aborting rejects the promise with the signal's reason. An append that was already sent may still be carried out.
   */
  readonly signal?: AbortSignal | undefined
}

/** Events that an append writes to one stream. */
export interface StreamWrite<E extends EventType = EventType> {
  readonly stream: string
  /** One event or several. */
  readonly events: NewEvent<E> | readonly NewEvent<E>[]
  /**
   * The state that the stream must be in before the append begins. This applies even if an earlier write in the same
   * append goes to the same stream. Defaults to `any`.
   */
  readonly expected?: Expected
}

export type AppendRequest<E extends EventType = EventType> = Append<StreamWrite<E>, bigint>

export interface ReadOptions extends ReadParameters<bigint>, SignalOption {
  /**
   * The maximum number of events to read. A stored event counts as one, even if it is upcast to several. Defaults to no
   * limit.
   */
  readonly limit?: number
}

export interface ReadAllOptions<F extends EventFilter = EventFilter> extends ReadOptions {
  /** Defaults to all events. `limit` counts only the events that pass the filter. */
  readonly filter?: F
}

export interface QueryOptions extends Omit<ReadOptions, 'direction'> {
  /** The maximum number of events to return, up to 65,536. Defaults to 4,096. */
  readonly limit?: number
}

export interface QueryResult<E extends EventType = EventType> {
  readonly events: readonly RecordedEvent<E>[]
  /**
   * The query has searched all events up to this position. Pass it as `after` in an append's condition. The append then
   * fails if a newer event matches.
   */
  readonly position: bigint
  /** False if the query stopped at its limit before the end. In that case, continue from `position + 1n`. */
  readonly isEnd: boolean
}

export interface SubscribeOptions<F extends EventFilter = EventFilter> extends SignalOption {
  /** Defaults to all streams. */
  readonly stream?: string
  /** Only allowed when no stream is named. Defaults to all events. */
  readonly filter?: F
  /** Where to start, inclusive: a revision if a stream is named, otherwise a position. Defaults to the beginning. */
  readonly from?: bigint
  /**
   * Resumes after a message. Use this instead of `from`, and pass the message's `checkpoint`. You can also pass a bare
   * *position* (never a revision, even if a stream is named). A checkpoint is safer, because it also identifies the log
   * and the event. If the cluster is re-created or loses its last events, new events reuse the old positions. With a
   * bare position, you could then skip those new events without noticing.
   */
  readonly after?: string | bigint | undefined
}

export type SubscriptionMessage<E extends EventType = EventType> = {
  /** Save this together with what you build from the events. Pass it as `after` to resume after this message. */
  readonly checkpoint: string
  /**
   * All events up to this position have been delivered. If a stored event is upcast to several events, each gets its
   * own message, and only the last message has the stored event's position. The earlier messages have that position
   * minus one.
   */
  readonly position: bigint
} & ({ readonly kind: 'event'; readonly event: RecordedEvent<E> } | SubscriptionNotice<bigint>)

/**
 * Appends, reads and subscribes. `In` is the type of the events that may be appended, `Out` the type of those that are
 * read. All errors are ClientErrors, but an operation whose signal aborts rejects with the signal's reason.
 */
export interface Client<In extends EventType = EventType, Out extends EventType = In> extends AsyncDisposable {
  /**
   * Appends one event or several, all or nothing. Resolves when they are durable on a quorum of the nodes. The client
   * retries with the same event ids until `appendTimeout` has passed, and switches to another node if necessary.
   * Concurrent appends may be stored in any order. If the order matters, await each append before you start the next.
   * @throws WrongExpectedRevisionError, StreamTombstonedError, EventIdConflictError, InvalidArgumentError,
   * TooLargeError, SchemaError: nothing was written
   * @throws BusyError, ClientClosedError: nothing was written
   * @throws UnavailableError: its `outcomeUnknown` says whether the events may have been written
   */
  append(stream: string, events: NewEvent<In> | readonly NewEvent<In>[], options?: AppendOptions): Promise<Appended>
  /**
   * Writes to several streams in one atomic append. The request can also require that streams are in certain states,
   * and that no event matches a query. The error lists all requirements that were not met.
   * @throws WrongExpectedRevisionError, ConditionFailedError, ConditionTooBroadError, EventHiddenError,
   * UnknownPositionError, and everything else that an append to one stream throws
   */
  append(request: AppendRequest<In>, options?: SignalOption): Promise<Appended>
  /**
   * Reads a stream, folds its events into a state, decides, and appends the decision. If somebody else has appended in
   * the meantime, `decide` starts again (see decision.ts).
   * @throws whatever the decider's `decide` function throws, TooManyConflictsError, and everything that reads and
   * appends throw
   */
  decide<S>(stream: string, decider: StreamDecider<S, In, Out>, options?: DecideOptions): Promise<Decided<S, Out>>
  /**
   * Makes a decision based on the events that match a query, instead of the events of one stream. The query is also the
   * condition of the append, so it forms a consistency boundary across streams.
   */
  decide<S, const Q extends EventQuery = EventQuery>(
    query: Q & OnlyTypes<Q, Out['type']>,
    decider: QueryDecider<S, In, Selected<Out, Q>>,
    options?: DecideOptions,
  ): Promise<Decided<S, Out>>
  /**
   * Reads a stream. Reading begins when you iterate, and again each time you iterate; pages are fetched as needed.
   * @throws StreamNotFoundError, StreamTombstonedError, UnknownPositionError, InvalidArgumentError, SchemaError,
   * UnavailableError, BusyError, ProtocolViolationError, ClientClosedError
   */
  readStream(stream: string, options?: ReadOptions): AsyncIterable<RecordedEvent<Out>>
  /** Reads all events in their total order. Reading an empty store gives no events and no error. */
  readAll<const F extends EventFilter>(
    options?: ReadAllOptions<F & OnlyTypes<F, Out['type']>>,
  ): AsyncIterable<RecordedEvent<Selected<Out, F>>>
  /** Returns a list of the events that pass the filter, and the position up to which all events were searched. */
  query<const F extends EventFilter>(filter: F & OnlyTypes<F, Out['type']>, options?: QueryOptions): Promise<QueryResult<Selected<Out, F>>>
  /**
   * A cheap way to find out whether a stream exists, how long it is and what its last event is.
   * @throws StreamNotFoundError, or any other error of a read
   */
  streamInfo(stream: string, options?: StreamInfoOptions): Promise<StreamInfo<Out>>
  /**
   * Returns a page of the list of streams that have visible events: the most recently changed streams, or those whose
   * names begin with a prefix. To get the next page, pass the page's `cursor` with the same prefix and order. With the
   * order `lastChange`, all pages describe the streams as they were when the first page was read.
   */
  listStreams(options?: ListStreamsOptions): Promise<StreamPage>
  /**
   * Returns the stream's metadata. Never throws a StreamNotFoundError: the state is `absent` if nothing was ever
   * appended to the stream, and `deleted` or `tombstoned` if the stream was deleted.
   */
  streamMetadata(stream: string, options?: MetadataOptions): Promise<StreamMetadataState>
  /**
   * Replaces the stream's metadata as a whole. The stream need not exist yet. Events that are already hidden stay
   * hidden.
   * @throws StreamTombstonedError; UnavailableError under the same conditions as `deleteStream`
   */
  setStreamMetadata(stream: string, metadata: StreamMetadata, options?: SignalOption): Promise<StreamMetadataState>
  /**
   * Hides all events of a stream. The name can be used again, and its revisions continue where they left off. With
   * `isHard`, the name can never be used again.
   * @throws StreamNotFoundError, WrongExpectedRevisionError, StreamTombstonedError
   * @throws UnavailableError if the answer was lost. The client does not send the deletion again, because somebody may
   * have used the stream in the meantime. Check the stream, and delete it again if necessary
   */
  deleteStream(stream: string, options?: DeleteStreamOptions): Promise<StreamMetadataState>
  /**
   * Destroys the key that encrypts the data of a subject's events. From now on, reads return these events with
   * `forgotten: true` and without data (docs/personal-data.md lists the exceptions, such as local reads). This cannot
   * be undone. The subject's later events get a new key. If the subject has no events, the call still succeeds and
   * records the subject as forgotten.
   * @throws UnavailableError, BusyError: try again, because the key may not have been destroyed
   */
  forgetSubject(subject: string, options?: SignalOption): Promise<ForgottenSubject>
  /** Consumer groups: several consumers share one subscription. */
  readonly groups: ConsumerGroups<Out>
  /**
   * Delivers all existing events and then new ones, without a gap between the two. The subscription ends when you leave
   * the loop or the signal aborts. If its node goes away, it resumes at another node after the last event received:
   * nothing is missed and nothing is delivered twice.
   * @throws InvalidArgumentError, SchemaError, ProtocolViolationError, UnknownPositionError, StreamTombstonedError,
   * ClientClosedError; UnavailableError if no node could be reached at the start
   */
  subscribe<const F extends EventFilter>(
    options?: SubscribeOptions<F & OnlyTypes<F, Out['type']>>,
  ): AsyncIterable<SubscriptionMessage<Selected<Out, F>>>
  /** Returns the client's state and counters without asking a node. */
  status(): ClientStatus
  /**
   * Closes the client: it accepts nothing new, ends reads and subscriptions, waits for the appends in progress (each
   * for at most `appendTimeout`), and disconnects.
   */
  close(): Promise<void>
}

/**
 * The API of a node: append, read, subscribe, and more. The events of a
 * stream are numbered by revision from 0, all events by position from 1, both without gaps.
 */
import type { Bytes } from '@synod/codec'
import type {
  AppendCondition,
  Appended,
  Consistency,
  Direction,
  EventFilter,
  EventPlace,
  Expected,
  StreamCheck,
  StreamInfo as StreamInfoOf,
  StreamOrder,
  StreamPage as StreamPageOf,
  SubscriptionNotice,
} from '@synod/event-record'
import type { ConsumerGroups } from './groups/consumer-groups.ts'
import type { ClusterLimitsControl } from './limits/cluster-limits.ts'
import type { StreamRetention } from './retention/stream-retention.ts'
import type { Subjects } from './subjects/store-subjects.ts'

export type {
  AppendCondition,
  Appended,
  AppendViolation,
  Consistency,
  EventFilter,
  EventPlace,
  Expected,
  QueryItem,
  StreamCheck,
} from '@synod/event-record'

/**
 * An event and its place in the log. Its content is in the record, which is passed on as it is; `decodeRecord` of
 * @synod/event-record reads it.
 */
export interface RecordedEvent extends EventPlace {
  readonly record: Bytes
}

/** Events for one stream. */
export interface StreamWrite {
  readonly stream: string
  /**
   * At least one record, as @synod/event-record encodes them. The node writes the time into them and, where an id is
   * all zeros, a random id. The store keeps the records until the append has ended, so the caller must not change them
   * before that.
   */
  readonly records: readonly Bytes[]
  /**
   * Refers to the stream's state before the append, even if an earlier write in the same append goes to this stream.
   * Defaults to `any`.
   */
  readonly expected?: Expected
}

/**
 * Either everything is appended or nothing. A second request with the same event ids appends nothing and gets the same
 * answer.
 */
export interface AppendRequest {
  /**
   * At least one. The events get their positions in the order of the writes. Several writes may go to the same stream,
   * so the events of different streams can be interleaved in any order.
   */
  readonly writes: readonly StreamWrite[]
  readonly checks?: readonly StreamCheck[]
  readonly condition?: AppendCondition
  /**
   * Events that were read and must still be visible. Retention and deletion hide the oldest events of a stream first,
   * so it is enough to give the first event that was read from each stream.
   */
  readonly visible?: readonly EventPlace[]
  /**
   * A second request with the same key gets the answer to the first one, even if the node has generated the event ids.
   * The second request is refused if it differs from the first one.
   */
  readonly idempotencyKey?: string
  readonly principal?: string
}

export interface ReadOptions {
  /** Inclusive. Defaults to the beginning or, for a backward read, to the end. */
  readonly from?: number
  readonly direction?: Direction
  /**
   * The maximum number of events to return. A page may hold fewer, because its size is limited too (`pageBytesMax`). So
   * a short page does not mean that the end was reached.
   */
  readonly limit: number
  readonly consistency: Consistency
  /**
   * The read waits until this node has applied this position. So it sees the event at this position even with
   * consistency `local`, whichever node took the append.
   */
  readonly atLeast?: number
  readonly signal?: AbortSignal
}

export interface QueryOptions extends ReadOptions {
  readonly filter: EventFilter
}

export interface QueryPage {
  readonly events: readonly RecordedEvent[]
  /**
   * Forward: every event up to this position was considered, so the next page begins one above it, and a condition
   * can use it as `after`. Backward: every event from this position on was considered.
   */
  readonly considered: number
  /** True if there was nothing more in this direction at the time of the read. */
  readonly isEnd: boolean
}

export type StreamInfo = StreamInfoOf<RecordedEvent>

export interface StreamInfoOptions {
  readonly consistency: Consistency
  readonly atLeast?: number
  readonly signal?: AbortSignal
}

/** Times are milliseconds since 1970. */
export type StreamPage = StreamPageOf<number>

export interface ListStreamsOptions extends StreamInfoOptions {
  /** Lists only the streams whose names begin with one of these. By default all are listed. */
  readonly prefixes?: readonly string[]
  /** Defaults to `name` if there are prefixes, and otherwise to `lastChange`. */
  readonly order?: StreamOrder
  /** The `cursor` of the previous page, which must have had the same prefixes and order. */
  readonly cursor?: string
  /** The maximum number of streams to return. */
  readonly limit: number
}

/** An `events` message has at least one event. */
export type SubscriptionMessage = { readonly kind: 'events'; readonly events: readonly RecordedEvent[] } | SubscriptionNotice

export interface SubscribeOptions {
  /** Defaults to all streams. */
  readonly stream?: string
  /** Only for a subscription to all streams. */
  readonly filter?: EventFilter
  /** Inclusive: a revision if a stream is given, otherwise a position. Defaults to the beginning. */
  readonly from?: number
  /**
   * Instead of `from`: resume after this *position*, for a single stream too. Nothing is delivered, not even
   * `caughtUp`, until this node has reached it.
   */
  readonly afterPosition?: number
  /**
   * Returns how many bytes of records the reader accepts in the next message. The store calls this function before each
   * message and waits for its answer. Events are added to the message until it reaches this size, or until no more are
   * available. Defaults to one event per message.
   */
  readonly room?: () => number | Promise<number>
  readonly signal?: AbortSignal
}

/** Every method rejects with an EventStoreError. */
export interface EventStore {
  append(request: AppendRequest, options?: { readonly signal?: AbortSignal }): Promise<Appended>
  readStream(stream: string, options: ReadOptions): Promise<readonly RecordedEvent[]>
  readAll(options: ReadOptions): Promise<readonly RecordedEvent[]>
  /**
   * Reads the events of all streams that pass the filter; `limit` counts only these. A page may be empty although there
   * are more events, because the work for one page is limited (`scanEventsMax`).
   */
  query(options: QueryOptions): Promise<QueryPage>
  /**
   * Returns the length and the last event of a stream, which is cheaper than reading it. Rejects with
   * `stream_not_found` if there is no such stream.
   */
  streamInfo(stream: string, options: StreamInfoOptions): Promise<StreamInfo>
  /**
   * Lists the streams that have visible events. In the order `lastChange`, all pages describe the streams as they were
   * when the first page was read. So none is missed or listed twice, even if streams change in the meantime.
   */
  listStreams(options: ListStreamsOptions): Promise<StreamPage>
  /** Reads and changes the metadata of streams, which says how long events are kept. Also deletes streams. */
  readonly retention: StreamRetention
  readonly groups: ConsumerGroups
  /** The limits on events, requests and names, which are the same on every node. */
  readonly limits: ClusterLimitsControl
  /** Forgets the data of events about a person. */
  readonly subjects: Subjects
  /**
   * Delivers past events and then new ones, in order and without a gap. Ends when the signal aborts or the store
   * closes, and with `stream_tombstoned` if the stream is or becomes a tombstone. A slow reader costs a bounded amount
   * of memory.
   */
  subscribe(options: SubscribeOptions): AsyncIterable<SubscriptionMessage>
  /** The last position applied on this node. */
  position(): number
  close(): Promise<void>
}

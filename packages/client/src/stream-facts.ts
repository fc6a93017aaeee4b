/** Types for listing streams, and for a stream's properties and metadata. */
import type * as shared from '@synod/event-record'
import type { EventType, RecordedEvent } from './event-types.ts'
import type { SignalOption } from './signal-option.ts'
import type { Consistency, Expected, StreamOrder } from './vocabulary.ts'

/**
 * Information about a stream. `lastEvent` is undefined if no event is visible. It is also undefined if the last event
 * is left out by `upcast`, or is skipped because its type is not declared (`undeclared: 'skip'`).
 */
export type StreamInfo<E extends EventType = EventType> = shared.StreamInfo<RecordedEvent<E>, bigint>

export interface MetadataOptions extends SignalOption {
  /** Defaults to `linearizable`. */
  readonly consistency?: Consistency
}

export interface StreamInfoOptions extends MetadataOptions {
  /** The node does not answer until it has applied the log up to this position. */
  readonly atLeast?: bigint
}

/** A stream, with the revision, the position and the time of its last event. */
export type ListedStream = shared.ListedStream<Date, bigint>
export type StreamPage = shared.StreamPage<Date, bigint>

export interface ListStreamsOptions extends StreamInfoOptions {
  /** Lists only the streams whose names begin with this string. */
  readonly prefix?: string
  /**
   * `lastChange` sorts the streams by their last event, newest first; `name` sorts them by name. Defaults to `name` if
   * there is a prefix, and otherwise to `lastChange`.
   */
  readonly order?: StreamOrder
  /** The `cursor` of the previous page. The prefix and the order must be the same as for that page. */
  readonly cursor?: string
  /** The maximum number of streams to return, up to 1,024. Defaults to 256. */
  readonly limit?: number
}

export type StreamMetadata = shared.StreamMetadata<bigint>
export type StreamMetadataState = shared.StreamMetadataState<bigint>
export type ForgottenSubject = shared.ForgottenSubject<bigint>

export interface DeleteStreamOptions extends SignalOption {
  /** Leaves a tombstone: the stream can never be appended to again. */
  readonly isHard?: boolean
  /** Defaults to `any`. */
  readonly expected?: Expected
}

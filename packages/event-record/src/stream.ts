/** The types that describe streams. `N` is the type of revisions and positions, as in vocabulary.ts. */
import type { EventPlace } from './vocabulary.ts'

/**
 * One entry in a list of streams. The revision, position and time are those of the stream's last event. `T` is the type
 * of timestamps.
 */
export interface ListedStream<T, N extends number | bigint = number> extends EventPlace<N> {
  readonly recordedAt: T
}

/** A page of a list of streams. Streams without visible events are not listed. */
export interface StreamPage<T, N extends number | bigint = number> {
  readonly streams: readonly ListedStream<T, N>[]
  /**
   * Where the next page begins. Absent only at the end of the list. A page can be short or even empty before the list
   * ends, because the node limits how much work it does for one page.
   */
  readonly cursor?: string
}

/** A summary of a stream. `E` is the type of `lastEvent`. */
export interface StreamInfo<E, N extends number | bigint = number> {
  readonly stream: string
  /**
   * The first and the last revision that a read returns. If all events are hidden, the first is one more than the last.
   */
  readonly firstRevision: N
  readonly lastRevision: N
  /** The number of visible events. */
  readonly length: number
  /** Undefined if no event is visible. */
  readonly lastEvent?: E | undefined
}

/** The retention settings of a stream. An absent field sets no limit. */
export interface StreamMetadata<N extends number | bigint = number> {
  /** Keep only this many of the newest events. */
  readonly maxCount?: number
  /**
   * Hide events older than this many seconds. Ages are measured by the cluster's retention time, so a wrong clock on
   * one node hides nothing.
   */
  readonly maxAgeSeconds?: number
  /** Hide events below this revision. Existing events stay hidden even if this setting is removed later. */
  readonly truncateBefore?: N
  /** Any JSON object that the caller wants to keep with the stream. */
  readonly custom?: Readonly<Record<string, unknown>>
}

export interface StreamMetadataState<N extends number | bigint = number> {
  readonly stream: string
  readonly metadata: StreamMetadata<N>
  /** How many times the metadata was changed or the stream was deleted. 0 if neither has ever happened. */
  readonly version: number
  /**
   * `deleted` means that the stream's name can be used again, and its revisions continue where they left off.
   * `tombstoned` means that the name can never be used again.
   */
  readonly state: 'absent' | 'open' | 'deleted' | 'tombstoned'
}

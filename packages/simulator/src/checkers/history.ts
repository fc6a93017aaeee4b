/**
 * The checkers have two inputs: the clients' operations with their results, and the final log, which is called the
 * witness. Both can come from a simulation or from real processes. Times are only used for ordering, so they can be a
 * counter or milliseconds of one monotonic clock. Equal times count as concurrent.
 */
import type { Consistency, Direction, Expected } from '@synod/event-record'

/** An event as a client saw it. */
export interface SeenEvent {
  readonly position: number
  readonly stream: string
  readonly revision: number
  /**
   * Identifies the append that wrote this event. It can be any string that stays the same when the append is retried,
   * for example the id of the append's first event.
   */
  readonly identity: string
  /** The index of the event in its append. */
  readonly ordinal: number
  /** The type and tags. Absent if the history has no filters. */
  readonly type?: string
  readonly tags?: readonly string[]
  /** A checksum of the type, tags, data and metadata. Absent if the history does not compare them. */
  readonly content?: number
  /** The id, the time and the principal, as text. Absent if the history does not compare them. */
  readonly origin?: string
}

/**
 * The arguments of a read. `from` is inclusive. If it is absent, a forward read starts at the beginning, and a backward
 * read at the end.
 */
export interface PageArguments {
  readonly consistency: Consistency
  readonly direction: Direction
  readonly from?: number
  readonly limit: number
}

interface Operation {
  readonly client: string
  readonly call: number
  /** Infinity if the client never got an answer. */
  readonly returned: number
  /**
   * Identifies the process that answered, for example `n1/3` for the third process of n1. A session ends with the
   * process.
   */
  readonly session?: string
}

/** An append. All of its attempts count as one operation, which lasts from the first call to the last return. */
export interface AppendOperation extends Operation {
  readonly kind: 'append'
  readonly identity: string
  readonly stream: string
  readonly expected: Expected
  /** The number of events. */
  readonly count: number
  /** The `content` of each event, as the client sent it. */
  readonly contents?: readonly number[] | undefined
  readonly outcome:
    | { readonly kind: 'appended'; readonly revision: number; readonly position: number }
    /**
     * The append was refused because of its expected revision. `actual` is the stream's last revision, or -1 if there
     * was no stream.
     */
    | { readonly kind: 'rejected'; readonly actual: number }
    | { readonly kind: 'unknown' }
  /**
   * True if one attempt of the append may be refused while another takes effect. This can happen if the cluster does
   * not remember the refusal: either the append has no idempotency key, or the cluster has dropped the key.
   */
  readonly mayFollowRefusal?: boolean
}

/** A read of all events, and what it revealed about the end of the log. */
export interface AllRead extends Operation {
  readonly kind: 'readAll'
  readonly consistency: Consistency
  /** The last position (0 if there were no events), or bounds on it if the exact value is not known. */
  readonly head: { readonly is: number } | { readonly atLeast: number; readonly below?: number } | { readonly below: number }
  readonly events?: readonly SeenEvent[]
  /**
   * The arguments of the read. Present if events may be hidden. In that case, `head` is computed from the returned page
   * and from the events that are hidden at the end of the run (`revealed-ends.ts`).
   */
  readonly page?: PageArguments
}

/** A read of one stream, and what it revealed about the last revision. -1 means that there was no stream. */
export interface StreamRead extends Operation {
  readonly kind: 'readStream'
  readonly consistency: Consistency
  readonly stream: string
  /**
   * The last revision, or bounds on it. `atLeast` is an inclusive lower bound, and `below` is an exclusive upper bound.
   */
  readonly revision: { readonly is: number } | { readonly atLeast: number; readonly below?: number }
  readonly events?: readonly SeenEvent[]
  /**
   * The arguments of the read. Present if events may be hidden. In that case, `revision` is computed like the `head` of
   * an `AllRead`.
   */
  readonly page?: PageArguments
}

export type HistoryOperation = AppendOperation | AllRead | StreamRead

/** An append that was acknowledged. `position` is the position of its last event. */
export interface Acknowledged extends Pick<Operation, 'call' | 'returned'> {
  readonly position: number
}

/** An event of the final log. */
export interface WitnessEvent extends Omit<SeenEvent, 'position'> {
  /**
   * The log's last position at the moment the event was hidden. Absent if the event was never hidden. Readers that have
   * seen a later position must not see the event. The hidden events of a stream are always its oldest ones.
   */
  readonly hiddenAfter?: number
  /** The time at which the first node hid the event. -Infinity if this is unknown. */
  readonly hiddenSince?: number
  /**
   * True if this is the first event appended to its stream after the stream was deleted. For that append, the expected
   * revision `noStream` is valid.
   */
  readonly isFirstAfterDelete?: boolean
  /** True if the event's stream is tombstoned at the end of the run. */
  readonly isTombstoned?: boolean
}

/** All events, including hidden ones. The position of an event is its index plus one. */
export type WitnessEvents = readonly WitnessEvent[]

/**
 * Whether a stream whose last revision is `revision` satisfies `expected`. A deleted stream satisfies both `noStream`
 * and the revision that it had when it was deleted.
 */
export function isAsExpected(expected: Expected, revision: number, isDeleted = false): boolean {
  if (expected === 'any') return true
  if (expected === 'noStream') return revision < 0 || isDeleted
  if (expected === 'streamExists') return revision >= 0 && !isDeleted
  return expected === revision
}

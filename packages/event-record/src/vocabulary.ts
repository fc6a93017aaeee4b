/**
 * The types of the API, shared by the store, the client, and the messages between client and node. `N` is the type of
 * revisions and positions: a number in nodes and messages, a bigint in the client.
 *
 * Messages encode a direction or a consistency as its index in the list of words, so add new words only at the end.
 */
import type { Bytes } from '@synod/codec'
import type { Expected } from './expected.ts'

export const directions = ['forward', 'backward'] as const
export type Direction = (typeof directions)[number]

export const consistencies = ['linearizable', 'local'] as const
/**
 * A `linearizable` read sees everything that any node acknowledged before the read began. A `local` read sees only what
 * the node that serves it has applied.
 */
export type Consistency = (typeof consistencies)[number]

export const streamOrders = ['lastChange', 'name'] as const
/**
 * The sort order of a list of streams. `lastChange` puts the streams with the newest events first. `name` sorts by the
 * UTF-8 bytes of the names.
 */
export type StreamOrder = (typeof streamOrders)[number]

/** Returns the order in which streams with these prefixes are listed if the caller has not chosen one. */
export function defaultStreamOrder(prefixes: readonly string[]): StreamOrder {
  return prefixes.every((prefix) => prefix === '') ? 'lastChange' : 'name'
}

/**
 * An event matches an item if it has one of the types and all of the tags. If `types` or `tags` is absent or empty,
 * that field matches every event.
 */
export interface QueryItem {
  readonly types?: readonly string[] | undefined
  readonly tags?: readonly string[] | undefined
}

/** A query item or a filter in which each absent field has been replaced by an empty list. */
export type AllLists<T> = { readonly [K in keyof T]-?: NonNullable<T[K]> }

/** An event matches a query if it matches at least one of the items. A query needs at least one item. */
export interface EventQuery {
  readonly items: readonly QueryItem[]
}

/**
 * An event passes a filter if it satisfies all of the fields below. An absent or empty field matches every event. The
 * node uses its indexes to evaluate the filter.
 */
export interface EventFilter {
  /** The event matches at least one of these items. */
  readonly items?: readonly QueryItem[] | undefined
  /** The name of the event's stream begins with one of these prefixes. */
  readonly prefixes?: readonly string[] | undefined
  /**
   * The stream's category is one of these. A category is the part of the stream's name before the first `-`, or the
   * whole name if it has none.
   */
  readonly categories?: readonly string[] | undefined
}

/**
 * A dynamic consistency boundary, as defined at dcb.events: nothing is appended if an existing event matches the
 * condition.
 */
export interface AppendCondition<N extends number | bigint = number> {
  readonly failIfEventsMatch: EventQuery
  /**
   * Events up to this position are ignored. This is usually the last position that an earlier query covered. By default
   * all events count.
   */
  readonly after?: N | undefined
}

/** The encoded events that an append writes to one stream. */
export interface StreamWrite {
  readonly stream: string
  /** At least one record. The event ids in the records identify the append, so a retry sends the same records. */
  readonly records: readonly Bytes[]
  /**
   * The state that the stream must be in before the append begins. This applies even if an earlier write in the same
   * append goes to the same stream. Defaults to `any`.
   */
  readonly expected?: Expected
}

/** A requirement on the state of a stream before the append, whether or not the append writes to it. */
export interface StreamCheck<N extends number | bigint = number> {
  readonly stream: string
  readonly expected: Expected<N>
}

/**
 * The place of an event: its revision in its stream, counted from 0, and its position among all events, counted from 1.
 */
export interface EventPlace<N extends number | bigint = number> {
  readonly stream: string
  readonly revision: N
  readonly position: N
}

/** Says where an event is, for an error message. */
export function describePlace({ stream, revision }: Omit<EventPlace<number | bigint>, 'position'>): string {
  return `revision ${revision} of stream ${JSON.stringify(stream)}`
}

/** An event and its place in the log. The store and the messages pass on `record` as bytes; `decodeRecord` reads it. */
export interface StoredRecord extends EventPlace {
  readonly record: Bytes
}

/** An append, which is atomic: either all of its events are appended, or none are. */
export interface Append<Write = StreamWrite, N extends number | bigint = number> {
  /**
   * At least one write. The events are stored in the order of the writes. Several writes may go to the same stream, so
   * you can interleave the events of several streams.
   */
  readonly writes: readonly Write[]
  readonly checks?: readonly StreamCheck<N>[]
  readonly condition?: AppendCondition<N>
  /**
   * Events that the caller has read and that must still be visible. If a deletion or retention has hidden any of them,
   * nothing is written. A stream's oldest events are hidden first, so it is enough to list the first event read from
   * each stream.
   */
  readonly visible?: readonly EventPlace<N>[]
}

export interface Appended<N extends number | bigint = number> {
  /** The position and the revision of the append's last event. */
  readonly position: N
  readonly revision: N
  /** The revision of each write's last event, in the order of the writes. */
  readonly revisions: readonly N[]
}

/** A requirement that an append did not meet. A single error lists all of the append's violations. */
export type AppendViolation<N extends number | bigint = number> =
  /** A stream was not at the expected revision. `actual` is its last revision, or `noStream`. */
  | { readonly kind: 'revision'; readonly stream: string; readonly expected: Expected<N>; readonly actual: N | 'noStream' }
  /** The event at this position matches the append's condition. It is the newest matching event that was found. */
  | { readonly kind: 'condition'; readonly position: N }

/** Where a read starts, which way it goes, and how up to date it must be. */
export interface ReadParameters<N extends number | bigint = number> {
  /**
   * Where to start reading, inclusive: a revision if a stream is read, otherwise a position. Defaults to the beginning,
   * or to the end when reading backward.
   */
  readonly from?: N | undefined
  /** Defaults to `forward`. */
  readonly direction?: Direction
  /**
   * `linearizable` (the default) returns every event that any node acknowledged before the page was requested. `local`
   * returns the events that the answering node has applied.
   */
  readonly consistency?: Consistency
  /** The node waits until it has applied this position. Use it to see your own append in a local read at any node. */
  readonly atLeast?: N | undefined
}

/** Messages to a subscriber that do not carry events. */
export type SubscriptionNotice<N extends number | bigint = number> =
  /**
   * The subscription has reached the end: all events up to this position have been delivered. If the subscription is
   * resumed, this notice is sent again.
   */
  | { readonly kind: 'caughtUp'; readonly position: N }
  /**
   * The subscription has fallen behind the end by `lag` positions, or by `lag` revisions if it is for a single stream.
   */
  | { readonly kind: 'fellBehind'; readonly position: N; readonly lag: N }
  /** All events up to this position have been considered, so a subscriber can resume after it. */
  | { readonly kind: 'checkpoint'; readonly position: N }

/** The part of a checkpoint that identifies the event at its position. */
export interface Fingerprinted {
  /**
   * The fingerprint of the event at `position` (`fingerprintOf`). Absent if the position is 0, or if the node no longer
   * has the event.
   */
  readonly fingerprint?: string | undefined
}

export interface ForgottenSubject<N extends number | bigint = number> {
  readonly subject: string
  /** The data of the subject's events up to this position is gone. */
  readonly position: N
}

/** Why a node refuses an operation, in HTTP answers, messages and errors. These codes do not change. */
export const refusalCodes = [
  'busy',
  'condition_failed',
  'condition_too_broad',
  'event_hidden',
  'event_id_conflict',
  'forbidden',
  'group_exists',
  'group_not_found',
  'idempotency_key_reused',
  'invalid_argument',
  'stream_not_found',
  'stream_tombstoned',
  'too_large',
  'unauthenticated',
  'unavailable',
  'unknown_position',
  'wrong_expected_revision',
] as const
export type RefusalCode = (typeof refusalCodes)[number]

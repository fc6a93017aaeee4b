/**
 * Consumer groups let several consumers share one subscription. The assignment of partitions, the progress of each
 * partition and the parked events are replicated, so nothing is rewound or skipped when a node dies. Events with the
 * same key (their stream, or a tag) are delivered in order.
 */
import type * as shared from '@synod/event-record'
import type { EventType, RecordedEvent } from './event-types.ts'

export type GroupDefinition = shared.GroupDefinition<bigint>
export type GroupSummary = shared.GroupSummary<bigint>
export type GroupStatus = shared.GroupStatus<bigint>
export type PartitionStatus = shared.PartitionStatus<bigint>
export type Rejection = shared.Rejection

/** The event as it is stored: neither upcast nor checked. */
export type ParkedEvent = shared.ParkedEvent<RecordedEvent>

export interface ParkedOptions {
  /** Return only events after this position. */
  readonly after?: bigint
  /** The maximum number of events to return. Defaults to all. */
  readonly limit?: number
  readonly signal?: AbortSignal
}

/** An event delivered to this consumer. */
export interface GroupDelivery<E extends EventType = EventType> {
  readonly event: RecordedEvent<E>
  readonly partition: number
  /** The number of this attempt, counted from 1. */
  readonly attempt: number
  readonly generation: number
  /**
   * Becomes false when the partitions are reassigned or the connection is lost. The event is then delivered again, here
   * or elsewhere.
   */
  readonly isCurrent: boolean
  /**
   * Acknowledges the event. The promise never rejects. It resolves to true when the acknowledgement is replicated and
   * the event will not be delivered again. It resolves to false if the acknowledgement had no effect or its outcome is
   * unknown. The event may then be delivered again. You need not await the promise. If a stored event was upcast to
   * several events, it is acknowledged once you have acknowledged all of them. Each call before the last one resolves
   * to false at once.
   */
  ack(): Promise<boolean>
  /** Rejects the event. `reason` is stored with it if it is parked. */
  nack(rejection: Rejection, reason?: string): void
}

export interface ConsumeOptions {
  /** The consumer's name in the group's status. By default the node chooses one. */
  readonly consumer?: string
  /**
   * Decides what happens to an event that cannot be handled, because its data does not match the schema, its type is
   * not declared or, with `handle`, the handler threw an error. This is also the place to log the failure:
   * `delivery.event` has the data as stored. By default the event is retried, with the error's message as the reason.
   */
  readonly onFailure?: (error: unknown, delivery: GroupDelivery) => Rejection
  readonly signal?: AbortSignal
}

/**
 * A consumer's membership in a group. Iterate over it to take events. The attempt to handle an event, and its deadline,
 * begin when you take the event.
 */
export interface GroupConsumption<E extends EventType = EventType> extends AsyncIterable<GroupDelivery<E>> {
  [Symbol.asyncIterator](): AsyncIterator<GroupDelivery<E>, undefined, undefined>
}

export interface HandleOptions extends ConsumeOptions {
  /**
   * How many events are handled at a time. They always belong to different partitions; events of one partition are
   * handled one after another. Defaults to 1, at most 1,024.
   */
  readonly concurrencyMax?: number
  /**
   * Returns how many milliseconds an event waits in this process before its next attempt. Later events with the same
   * key wait too, while events with other keys continue. Defaults to no delay.
   */
  readonly retryDelay?: (failedAttempts: number) => number
}

/**
 * Manages consumer groups and consumes from them. All errors are ClientErrors, but an operation whose signal aborts
 * rejects with the signal's reason.
 */
export interface ConsumerGroups<E extends EventType = EventType> {
  /**
   * Creates a group, or replaces the settings that may change: `ackDeadlineMs`, `attemptsMax` and `parkedMax`. Call
   * `put` in every process that consumes, so that the process knows the group's filter. When a stored event is upcast
   * to several events, the process needs the filter to leave out those that the filter does not name.
   * @throws GroupExistsError if any other setting differs
   */
  put(group: string, definition?: GroupDefinition, options?: { readonly signal?: AbortSignal }): Promise<GroupStatus>
  /** @throws GroupNotFoundError, like all methods below that name a group */
  get(group: string, options?: { readonly signal?: AbortSignal }): Promise<GroupStatus>
  list(options?: { readonly signal?: AbortSignal }): Promise<readonly GroupSummary[]>
  /** @throws UnavailableError if the outcome is unknown: look at the groups, and delete it again if necessary */
  delete(group: string, options?: { readonly signal?: AbortSignal }): Promise<void>
  /** Lists the parked events by position. Reading begins when you iterate; pages are fetched as needed. */
  parked(group: string, options?: ParkedOptions): AsyncIterable<ParkedEvent>
  /**
   * Delivers parked events again, in order and before the other events with their keys. Defaults to all parked events.
   * @throws UnavailableError under the same conditions as `delete`
   */
  replay(
    group: string,
    options?: { readonly positions?: readonly bigint[]; readonly signal?: AbortSignal },
  ): Promise<{ readonly replayed: number }>
  /**
   * Joins the group when you iterate and leaves it when you leave the loop. If its node goes away, the consumer joins
   * again at another node, and events that were not settled are delivered again.
   * @throws GroupNotFoundError, even if the group is deleted later; ProtocolViolationError, ClientClosedError;
   * UnavailableError if no node could be reached at the start
   */
  consume(group: string, options?: ConsumeOptions): GroupConsumption<E>
  /**
   * Consumes with a handler. An event is acknowledged when the handler returns, and rejected when it throws or returns
   * a rejection. If an event is delivered again while its handler is running, the handler is not called a second time.
   * Events whose data was forgotten are acknowledged without calling the handler. When the signal aborts, `handle`
   * waits for the running handlers and then rejects with the signal's reason.
   */
  handle(
    group: string,
    handler: (event: RecordedEvent<E>, delivery: GroupDelivery<E>) => Promise<Rejection | void> | Rejection | void,
    options?: HandleOptions,
  ): Promise<void>
}

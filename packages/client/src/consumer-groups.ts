/**
 * Consumer groups let several consumers share one subscription. The assignment of partitions, the progress of each
 * partition and the parked events are replicated. So if a node dies, the group continues from its recorded progress,
 * and no event is missed. Events with the same key (their stream, or a tag) are delivered in order.
 */
import type * as shared from '@synod/event-record'
import type { EventType, RecordedEvent } from './event-types.ts'
import type { SignalOption } from './signal-option.ts'

export type GroupDefinition = shared.GroupDefinition<bigint>
export type GroupSummary = shared.GroupSummary<bigint>
export type GroupStatus = shared.GroupStatus<bigint>
export type PartitionStatus = shared.PartitionStatus<bigint>
export type Rejection = shared.Rejection

/** A parked event, as it is stored: it is neither upcast nor checked against a schema. */
export type ParkedEvent = shared.ParkedEvent<RecordedEvent>

export interface ParkedOptions extends SignalOption {
  /** Return only events after this position. */
  readonly after?: bigint
  /** The maximum number of events to return. Defaults to all. */
  readonly limit?: number
}

/** An event delivered to this consumer. */
export interface GroupDelivery<E extends EventType = EventType> {
  readonly event: RecordedEvent<E>
  readonly partition: number
  /** The number of this attempt, counted from 1. */
  readonly attempt: number
  readonly generation: number
  /**
   * Becomes false when you call `nack`, when the connection is lost, or when a new generation begins (because
   * partitions are reassigned or parked events are replayed). If the event is not settled by then (acknowledged, parked
   * or skipped), it is delivered again, to this consumer or another one.
   */
  readonly isCurrent: boolean
  /**
   * Acknowledges the event. The promise never rejects. You need not await it.
   *
   * The promise resolves to true once the acknowledgement is replicated. After that, only a node that is cut off from
   * the cluster can deliver the event again. The promise resolves to false if the acknowledgement had no effect or its
   * outcome is unknown. The event may then be delivered again.
   *
   * If a stored event was upcast to several events, the stored event is acknowledged once you have called `ack` for all
   * of them. All calls except the last resolve to false immediately.
   */
  ack(): Promise<boolean>
  /**
   * Rejects the event. `reason` is stored with it if it is parked. If you consume with `handle`, the rejection takes
   * effect when the handler has finished.
   */
  nack(rejection: Rejection, reason?: string): void
}

export interface ConsumeOptions extends SignalOption {
  /** The consumer's name in the group's status. By default the node chooses one. */
  readonly consumer?: string
  /**
   * Decides what happens to an event that cannot be handled. This function is called if the event's data does not match
   * the schema, if the event's type is not declared, or if upcasting fails. In these cases, `delivery.event` has the
   * data as stored. If you consume with `handle`, this function is also called if the handler throws. It is the place
   * to log the failure. By default the event is retried, with the error's message as the reason.
   */
  readonly onFailure?: (error: unknown, delivery: GroupDelivery) => Rejection
}

/**
 * A consumer's membership in a group. Iterate over it to take events. Taking an event begins an attempt to handle it,
 * and starts the deadline for that attempt.
 */
export interface GroupConsumption<E extends EventType = EventType> extends AsyncIterable<GroupDelivery<E>> {
  [Symbol.asyncIterator](): AsyncIterator<GroupDelivery<E>, undefined, undefined>
}

export interface HandleOptions extends ConsumeOptions {
  /**
   * The maximum number of events that are handled concurrently. Concurrent events always belong to different
   * partitions; events of one partition are handled one after another. Defaults to 1, at most 1,024.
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
   * `put` in every process that consumes, so that the process knows the group's filter. A stored event may be upcast to
   * several events, of which only some match the filter. The process needs the filter to skip the others.
   * @throws GroupExistsError if any other setting differs
   */
  put(group: string, definition?: GroupDefinition, options?: SignalOption): Promise<GroupStatus>
  /** @throws GroupNotFoundError, as do all methods below that take a group name */
  get(group: string, options?: SignalOption): Promise<GroupStatus>
  list(options?: SignalOption): Promise<readonly GroupSummary[]>
  /**
   * @throws UnavailableError if the outcome is unknown: check whether the group still exists, and delete it again if
   * necessary
   */
  delete(group: string, options?: SignalOption): Promise<void>
  /** Lists the parked events by position. Reading begins when you iterate; pages are fetched as needed. */
  parked(group: string, options?: ParkedOptions): AsyncIterable<ParkedEvent>
  /**
   * Delivers parked events again, in order and ahead of other events with the same key. Without `positions`, all parked
   * events are replayed.
   * @throws UnavailableError under the same conditions as `delete`
   */
  replay(group: string, options?: SignalOption & { readonly positions?: readonly bigint[] }): Promise<{ readonly replayed: number }>
  /**
   * Joins the group when you iterate and leaves it when you leave the loop. If its node goes away, the consumer joins
   * again at another node, and events that were not settled are delivered again.
   * @throws GroupNotFoundError if the group does not exist or is deleted while you consume; GroupExistsError if this
   * client upcasts events and gave `put` a filter, but the group has a different one when the consumer joins;
   * ProtocolViolationError, ClientClosedError; UnavailableError if no node could be reached at the start
   */
  consume(group: string, options?: ConsumeOptions): GroupConsumption<E>
  /**
   * Consumes with a handler. An event is acknowledged when the handler returns, and rejected when it throws or returns
   * a rejection. If an event is delivered again while its handler is running, the handler is called again only if the
   * running call fails. Events whose data was forgotten are acknowledged without calling the handler. When the signal
   * aborts, `handle` waits for the running handlers and then rejects with the signal's reason.
   */
  handle(
    group: string,
    handler: (event: RecordedEvent<E>, delivery: GroupDelivery<E>) => Promise<Rejection | void> | Rejection | void,
    options?: HandleOptions,
  ): Promise<void>
}

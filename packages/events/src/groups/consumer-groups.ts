/**
 * The consumers of a group share one subscription. Each event has a key: its stream, or one of its tags. Events with
 * the same key are delivered in order. The keys are spread over partitions, and each partition is assigned to one
 * consumer. This assignment, the progress of each partition and the parked events are replicated.
 */
import type {
  Consistency,
  EventFilter,
  GroupDefinition,
  GroupNotice,
  GroupRecord,
  GroupStatus,
  ParkedEvent as ParkedEventOf,
  Rejection,
  StoredRecord,
} from '@synod/event-record'
import type { ChangeOptions, SubscribeOptions } from '../event-store.ts'

export type ParkedEvent = ParkedEventOf<StoredRecord>

export type GroupMessage = GroupNotice | { readonly kind: 'events'; readonly generation: number; readonly events: readonly GroupRecord[] }

export interface ConsumeOptions extends Pick<SubscribeOptions, 'room' | 'releaseRoom'> {
  /** The consumer's name, as shown in the group's status. If omitted, a name is generated. */
  readonly consumer?: string
  /**
   * The filter that the caller expects the group to have. If the group has another one, the consumer ends with
   * `group_exists` before it gets any event.
   */
  readonly filter?: EventFilter
  /**
   * Aborting this signal ends the consumer. Any unanswered event whose handler has begun then counts as failed. The
   * exception is an abort with an EventStoreError as its reason, which is how the node itself ends a consumer. In that
   * case, no event counts as failed, and the iteration throws the error.
   */
  readonly signal?: AbortSignal
}

export interface GroupConsumer {
  /**
   * Returns the consumer's messages. May only be called once. The iteration ends when the signal aborts. It throws an
   * EventStoreError if the store closes or this node can no longer serve the group (`unavailable`), if the group does
   * not exist or is deleted (`group_not_found`), if it does not have the expected filter (`group_exists`), or if the
   * group or this node has too many consumers (`busy`).
   */
  messages(): AsyncIterable<GroupMessage>
  /**
   * Reports that the handlers of these events have begun. This starts the clock on their deadlines. If the consumer
   * goes away without answering, the attempt counts as failed. An event whose handler has not begun has no deadline,
   * and no attempt is counted for it.
   */
  begin(generation: number, positions: readonly number[]): void
  /**
   * Acknowledges events. The result arrives as a `settled` or a `stale` message. Events can be acknowledged in any
   * order, and even after their deadline, as long as their generation is still the current one.
   */
  acknowledge(generation: number, positions: readonly number[]): void
  reject(generation: number, position: number, rejection: Rejection, reason?: string): void
}

/** When a method fails, it rejects with an EventStoreError. */
export interface ConsumerGroups {
  /**
   * Creates the group, or changes its `ackDeadlineMs`, `attemptsMax` and `parkedMax`. Rejects with `group_exists` if
   * anything else differs.
   */
  put(group: string, definition: GroupDefinition, options?: Pick<ChangeOptions, 'principal'>): Promise<GroupStatus>
  /** Rejects with `group_not_found` if there is no such group, as do `get`, `parked` and `replay`. */
  delete(group: string, options?: Pick<ChangeOptions, 'principal'>): Promise<void>
  get(group: string): Promise<GroupStatus>
  /**
   * Lists all groups. With `consistency: 'local'`, returns this node's state without asking the other nodes. The
   * default is `linearizable`.
   */
  list(options?: { readonly consistency?: Consistency }): Promise<readonly GroupStatus[]>
  parked(group: string, options: { readonly after?: number; readonly limit: number }): Promise<readonly ParkedEvent[]>
  /**
   * Delivers parked events again, in order. Each one is delivered ahead of the other events with the same key. Without
   * `positions`, all parked events are replayed.
   */
  replay(
    group: string,
    options: { readonly positions?: readonly number[] } & Pick<ChangeOptions, 'principal'>,
  ): Promise<{ readonly replayed: number }>
  consume(group: string, options: ConsumeOptions): GroupConsumer
}

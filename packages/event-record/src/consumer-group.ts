/** The definition and the status of a consumer group. `N` is the type of positions, as in vocabulary.ts. */
import type { EventFilter, StoredRecord } from './vocabulary.ts'

/** Upper limits for the settings of a group. Changing these limits requires a new command version. */
export const groupDefinitionMax = { partitions: 1024, attemptsMax: 1_000_000, parkedMax: 10_000 } as const

export interface GroupDefinition<N extends number | bigint = number> {
  /** Selects the events that the group receives. Defaults to all events. */
  readonly filter?: EventFilter
  /**
   * The first position to deliver, inclusive. `end` delivers only events appended after the group was created. Defaults
   * to the beginning.
   */
  readonly from?: N | 'end'
  /**
   * Events with the same key stay in order. The key is the event's stream (`stream`, the default), or its first tag
   * that begins with `tagPrefix`. If the event has no such tag, the key is its stream.
   */
  readonly partitionBy?: 'stream' | { readonly tagPrefix: string }
  /**
   * The number of partitions that the keys are spread over, at most 1,024. It cannot be changed later. A consumer is
   * assigned whole partitions. Defaults to 64.
   */
  readonly partitions?: number
  /**
   * How long a handler may take. If the consumer does not answer within this time after the handler starts, the attempt
   * has failed and the event is delivered again. Defaults to 30,000.
   */
  readonly ackDeadlineMs?: number
  /**
   * An event is parked after this many failed attempts. An attempt begins when the event's handler starts. Defaults to
   * 10.
   */
  readonly attemptsMax?: number
  /**
   * The maximum number of parked events. Once this limit is reached, a partition stops instead of parking another
   * event, and the status says why. Defaults to 1,000.
   */
  readonly parkedMax?: number
}

export interface PartitionStatus<N extends number | bigint = number> {
  readonly partition: number
  /** All events of the partition up to this position are settled: acknowledged, parked, skipped or hidden. */
  readonly settled: N
  readonly consumer?: string
  /**
   * The number of events that a consumer has received and not yet answered. Only the node that the consumer is
   * connected to knows this number. Other nodes omit it.
   */
  readonly inFlight?: number
  readonly parked: number
  /** The oldest event that is not settled, if the responding node knows of one. */
  readonly oldest?: { readonly position: N; readonly attempts: number }
  /**
   * Says in plain words what the partition is waiting for. A healthy partition can have a `why` too, for example while
   * a handler runs. Absent if the partition has nothing to do, or if the responding node knows of no reason.
   */
  readonly why?: string
}

/** A group as it appears in the list of all groups. */
export interface GroupSummary<N extends number | bigint = number> {
  readonly group: string
  readonly definition: Required<GroupDefinition<N>>
  /** Increases each time partitions are assigned to consumers or events are replayed. */
  readonly generation: number
  readonly consumers: readonly { readonly consumer: string; readonly node: string; readonly partitions: number }[]
  /** All events up to this position are settled, in every partition. */
  readonly settled: N
  /**
   * The number of positions between `settled` and the end of the log, whether or not their events match the group's
   * filter.
   */
  readonly lag: N
  readonly parked: number
  readonly why?: string
}

export interface GroupStatus<N extends number | bigint = number> extends GroupSummary<N> {
  readonly partitions: readonly PartitionStatus<N>[]
}

/** An event that the group has parked (set aside). `E` is the type of `event`. */
export interface ParkedEvent<E> {
  readonly event: E
  readonly partition: number
  readonly attempts: number
  /**
   * Why the event was parked, for example the reason given with the rejection. `follows` means that an earlier event
   * with the same key was parked.
   */
  readonly reason: string
}

/** An event as a consumer group delivers it. */
export interface GroupRecord extends StoredRecord {
  readonly partition: number
  /** The number of this attempt, counted from 1. */
  readonly attempt: number
}

/** Messages encode a rejection as its index in this list, so add new words only at the end. */
export const rejections = ['retry', 'park', 'skip'] as const
/**
 * How a consumer rejects an event that it cannot handle. `retry` delivers the event again, and parks it after the last
 * attempt. `park` sets aside the event and all later ones with its key. `skip` settles the event, so that it is not
 * delivered again.
 */
export type Rejection = (typeof rejections)[number]

/** Messages to a consumer that do not carry events. */
export type GroupNotice =
  /**
   * The consumer now has exactly these partitions. Events that were delivered in an earlier generation and not
   * acknowledged are delivered again, to this consumer or to another one.
   */
  | { readonly kind: 'assigned'; readonly generation: number; readonly partitions: readonly number[] }
  /**
   * The acknowledgements for these positions have been replicated, so the events are settled. Only a node that is cut
   * off and has missed the acknowledgements can deliver the events again.
   */
  | { readonly kind: 'settled'; readonly generation: number; readonly positions: readonly number[] }
  /**
   * These acknowledgements or rejections were not confirmed, so the events may be delivered again. They belong to an
   * earlier generation, or to events that are not assigned to this consumer.
   */
  | { readonly kind: 'stale'; readonly generation: number; readonly positions: readonly number[] }

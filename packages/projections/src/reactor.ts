/**
 * A reactor causes effects outside of the database, such as emails and payments. It is a consumer group: the events
 * are shared among all instances, and events with the same partition key are handled in order. That key is the event's
 * stream, unless `partitionBy` selects a tag. An event whose handler fails is delivered again, so an effect may be
 * attempted more than once. An idempotency key lets the receiver recognise repeated attempts.
 */
import type { Client, EventFilter, EventType, FilterOf, GroupDefinition, NewEvent, OnlyTypes, RecordedEvent, Selected } from '@synod/client'
import type { FollowUpOptions } from '@synod/client/internal'

export type { FollowUpOptions }

export interface Reaction<In extends EventType = EventType> {
  /**
   * An idempotency key: a UUID that is the same for every attempt to handle this event, on every instance. Pass it to
   * the service that carries out the effect. If one event causes several effects, add a suffix for each. You can also
   * use the key as the `id` of an event that you append, or as the `id` of a call to `decide`.
   */
  readonly key: string
  /** The number of this attempt, counted from 1. */
  readonly attempt: number
  /**
   * Schedules an event to be appended to a stream later. The schedule is itself stored as an event, so it survives
   * process restarts. If the handler is called again for the same event, its follow-ups are not scheduled twice. They
   * are recognised by their `name`, or else by the order of the calls.
   */
  readonly followUp: (stream: string, event: NewEvent<In>, options: FollowUpOptions) => Promise<void>
}

/**
 * Describes a reactor. Like a ProjectionDefinition, it can be declared on its own, and then spread into the options of
 * `react`.
 */
export interface ReactorDefinition<In extends EventType, Out extends EventType = In, F extends EventFilter = FilterOf<Out>> extends Pick<
  GroupDefinition,
  'from' | 'partitionBy' | 'ackDeadlineMs' | 'parkedMax'
> {
  /** The name of the consumer group. */
  readonly name: string
  /** Defaults to all events. */
  readonly filter?: F & OnlyTypes<F, Out['type']>
  /** An event is parked after this many failed attempts. Defaults to 20, which take about 45 minutes. */
  readonly attemptsMax?: number
  /**
   * Performs the side effects for an event. If the handler throws, the event is delivered again after a pause. After
   * `attemptsMax` attempts, the event is parked.
   */
  readonly handle: (event: RecordedEvent<Selected<Out, F>>, reaction: Reaction<In>) => unknown
}

export interface ReactorOptions<In extends EventType, Out extends EventType, F extends EventFilter = EventFilter> extends ReactorDefinition<
  In,
  Out,
  F
> {
  readonly client: Client<In, Out>
  /**
   * How many events this instance handles at a time. Defaults to 1. The instance never handles two events with the same
   * partition key (see `partitionBy`; by default, the stream) at the same time.
   */
  readonly concurrencyMax?: number
  /** Called with every error. Defaults to `console.error`. */
  readonly onError?: (error: Error) => void
}

/** Numbers for metrics. */
export interface ReactorProgress {
  /**
   * The number of event positions that the group has not settled yet. This count includes events that the filter
   * excludes.
   */
  readonly lag: number
  /**
   * The number of events that were set aside, because they failed too often or follow a parked event with the same
   * partition key.
   */
  readonly parked: number
}

export interface Reactor extends AsyncDisposable {
  /** Joins the consumer group. The events are distributed among all running instances. */
  start(): void
  /** Waits for the running handlers, and leaves the group. */
  stop(): Promise<void>
  /** @throws GroupNotFoundError if no instance was ever started */
  progress(): Promise<ReactorProgress>
}

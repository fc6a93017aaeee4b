/**
 * A projection builds a read model: rows in a database that are derived from events. One transaction saves both the
 * event's position and the rows that the handler writes, so each event changes the rows exactly once, no matter what
 * crashes.
 */
import type { Client, EventFilter, EventType, FilterOf, OnlyTypes, RecordedEvent, Selected } from '@synod/client'
import type { ProjectionStore } from './projection-store.ts'

export interface ProjectionTarget<Db> {
  /**
   * The handle to write with. It belongs to the transaction that also saves the position. For `pg`, this is a
   * connection.
   */
  readonly db: Db
  /** The name of this version's table, such as `seats_v1`. If you need several tables, use it as their prefix. */
  readonly table: string
}

/**
 * Describes a projection. To test it, declare the definition separately (`satisfies ProjectionDefinition<…>`), and
 * spread it into the options of `project`.
 */
export interface ProjectionDefinition<Out extends EventType, Db, F extends EventFilter = FilterOf<Out>> {
  /** A letter or `_`, followed by up to 40 letters, digits or underscores. */
  readonly name: string
  /**
   * Defaults to 1. To rebuild the read model, increase the version. The new version begins with the first event, and
   * readers use the old one until the new one has caught up.
   */
  readonly version?: number
  /** Defaults to all events. */
  readonly filter?: F & OnlyTypes<F, Out['type']>
  /** Creates the tables of a version. It is called once, before the version's first event. */
  readonly create?: (target: ProjectionTarget<Db>) => unknown
  /**
   * Writes the changes that result from the event. Events are delivered one after another, in order. If the handler
   * throws, nothing is saved, and the event is delivered again after a pause. An event is skipped only if its data has
   * been forgotten (docs/personal-data.md).
   */
  readonly handle: (event: RecordedEvent<Selected<Out, F>>, target: ProjectionTarget<Db>) => unknown
}

export interface ProjectionOptions<
  In extends EventType,
  Out extends EventType,
  Db,
  F extends EventFilter = EventFilter,
> extends ProjectionDefinition<Out, Db, F> {
  readonly client: Client<In, Out>
  readonly store: ProjectionStore<Db>
  /**
   * How long other instances wait before they take over from an unresponsive instance, in milliseconds. Defaults to
   * 5,000.
   */
  readonly leaseMs?: number
  /** Called with the error after the projection has failed and before it restarts. Defaults to `console.error`. */
  readonly onError?: (error: Error) => void
}

/** Numbers for metrics. */
export interface ProjectionProgress {
  /** This version has processed every event up to this position. */
  readonly position: number
  /** The number of events after `position`, including those that do not pass the filter. */
  readonly lag: number
  /** 1 if this instance is the one that writes, otherwise 0. */
  readonly active: number
  /** 1 if readers use this version. 0 while it is being built, and after a newer version has replaced it. */
  readonly live: number
  /** How many times this instance has failed and restarted. */
  readonly failures: number
}

export interface Projection extends AsyncDisposable {
  /**
   * Starts this instance, which then handles events or waits for its turn. Only one instance of each version is active.
   * When the active instance stops or dies, another one takes over.
   */
  start(): void
  /**
   * Waits for the current transaction to end, and releases the lease so that another instance can take over
   * immediately. Rejects with a TimeoutError after 30 s, for example if the database hangs. The instance then still
   * stops when its transaction ends, and you can call `stop` again to wait for that.
   */
  stop(): Promise<void>
  /**
   * Resolves when readers of the read model see the effects of all events up to and including this position. You can
   * call it in any process, whichever instance is active. Without a `signal`, rejects after 30 s with a TimeoutError.
   */
  waitFor(position: bigint, options?: { readonly signal?: AbortSignal }): Promise<void>
  /**
   * Returns the name of the table that readers should use now. This is the table of the newest version that has caught
   * up, or of the first version if none has.
   */
  table(): Promise<string>
  progress(): Promise<ProjectionProgress>
}

/**
 * Reads, folds, decides and appends, and starts again if somebody else appended first. This is the Decider of
 * functional event sourcing (initialState, evolve, decide), run against a stream or against the events that match a
 * query.
 *
 * Nothing is locked. Instead, the append succeeds only if nothing has changed since the read. For a stream, the last
 * revision must still be the same. For a query, no new event may match (the dynamic consistency boundary of
 * dcb.events). In addition, all events that were read must still be visible. Otherwise, if a stream were deleted and
 * re-created during the read, the decision could be based on a state that never existed.
 *
 * After a conflict the decision waits for a random time that grows with each attempt, and starts again.
 */
import { contentMatches } from '@synod/event-record'
import { toCount } from './arguments.ts'
import type { AppendRequest, Client, StreamWrite } from './client.ts'
import {
  ConditionFailedError,
  EventHiddenError,
  InvalidArgumentError,
  StreamNotFoundError,
  TooManyConflictsError,
  WrongExpectedRevisionError,
} from './client-error.ts'
import { DecisionIds } from './decision-ids.ts'
import type { EventType, NewEvent, RecordedEvent } from './event-types.ts'
import type { SignalOption } from './signal-option.ts'
import type { Appended, EventPlace, EventQuery } from './vocabulary.ts'

/** The rules for building a state. They know nothing about the store and may be called several times. */
export interface Fold<S, Out extends EventType = EventType> {
  /** Returns the state before the first event. */
  readonly initialState: () => S
  /** Returns the state after one more event. Not called for events whose data was forgotten. */
  readonly evolve: (state: S, event: RecordedEvent<Out>) => S
}

type OneOrMany<T> = T | readonly T[] | undefined

export interface StreamDecider<S, In extends EventType = EventType, Out extends EventType = In> extends Fold<S, Out> {
  /**
   * Returns the new events for the stream, or undefined or an empty list if there is nothing to do. If it throws, the
   * decision ends and nothing is written.
   */
  readonly decide: (state: S) => OneOrMany<NewEvent<In>> | Promise<OneOrMany<NewEvent<In>>>
}

export interface QueryDecider<S, In extends EventType = EventType, Out extends EventType = In> extends Fold<S, Out> {
  /** Returns the events to write and their streams, or undefined or an empty list if there is nothing to do. */
  readonly decide: (state: S) => OneOrMany<StreamWrite<In>> | Promise<OneOrMany<StreamWrite<In>>>
}

export interface DecideOptions extends SignalOption {
  /**
   * A UUID that identifies the decision, such as the id of the request that led to the decision. If the decision was
   * already made, its events are returned and the decider's `decide` function is not called. If all of the decision's
   * events have been hidden, the decision is made again. Events that this client skips when reading (because of
   * `upcast` or `undeclared`) are not returned, so `events` can be empty although `appended` is set.
   *
   * For a decision on a query, a repeated call finds the earlier events through that query. So at least one of the
   * decision's events has to match the query, and a repeated call returns only the matching events.
   */
  readonly id?: string
  /**
   * The maximum number of attempts to read and append. Defaults to no limit. In any case, a conflict is not retried
   * once the decision has been running for `appendTimeout`.
   */
  readonly attemptsMax?: number
}

export interface Decided<S, E extends EventType = EventType> {
  /**
   * The state after the decision's new events have been applied. If the decision was based on a query, only the events
   * that match the query are applied.
   */
  readonly state: S
  /**
   * The decision's events, in the same form as a read returns them, except that `recordedAt` comes from this client's
   * clock and `principal` is absent.
   */
  readonly events: readonly RecordedEvent<E>[]
  /** Undefined if there was nothing to append. */
  readonly appended: Appended | undefined
  /** The number of attempts that were made: 1 if there was no conflict. */
  readonly attempts: number
}

export interface AppendedEvents {
  readonly appended: Appended
  readonly events: readonly RecordedEvent[]
}

export interface EventSink {
  readonly take: (event: RecordedEvent) => void
  /** Gets the stored events that the client leaves out, because of `upcast` or because their type is not declared. */
  readonly onLeftOut: ((event: RecordedEvent) => void) | undefined
}

/**
 * The parts of a client that a decision uses. Their classes are not imported here, because every service's compiler
 * would then load the types of the client's internals.
 */
export interface DecisionStore {
  /** A conflict is not retried once the decision has been running for this long. */
  readonly timeoutMs: number
  readonly appends: {
    appendAndRead(request: AppendRequest, ids: DecisionIds | undefined, signal: AbortSignal | undefined): Promise<AppendedEvents>
  }
  readonly reads: { read(source: string | EventQuery, sink: EventSink, signal: AbortSignal | undefined): Promise<bigint | undefined> }
  readonly streams: Pick<Client, 'streamInfo'>
  readonly upcasting: { widen(query: EventQuery): EventQuery }
}

const backoffMillisecondsMin = 10
const backoffMillisecondsMax = 1000

/**
 * Makes a decision based on the events of `source`, which is either a stream name or a query. `decider` must be of the
 * matching kind. If the signal aborts during a pause or while the decider is running, the decision ends at its next
 * read or append.
 */
export async function runDecision<S>(
  store: DecisionStore,
  source: string | EventQuery,
  decider: StreamDecider<S> | QueryDecider<S>,
  { id, attemptsMax, signal }: DecideOptions,
): Promise<Decided<S>> {
  checkDecider(decider)
  if (attemptsMax !== undefined) toCount(attemptsMax, 'attemptsMax')
  const ids = id === undefined ? undefined : new DecisionIds(id)
  const isStream = typeof source === 'string'
  const end = performance.now() + store.timeoutMs
  for (let attempts = 1; ; attempts++) {
    const folding = new StateFolder(decider, ids)
    // This is the last revision of the stream, or the last position that the query has considered.
    const last = await (isStream ? readStream(store, source, folding, signal) : store.reads.read(source, folding, signal))
    if (folding.earlier.length > 0) return { ...folding.earlierResult(), attempts }
    // A decider for a stream returns events. A decider for a query returns `StreamWrite` objects.
    const decided = toList<object>(await decider.decide(folding.state)) as readonly (NewEvent & StreamWrite)[]
    if (decided.length === 0) return { state: folding.state, events: [], appended: undefined, attempts }
    const request = isStream
      ? { writes: [{ stream: source, events: ids?.assign(decided) ?? decided, expected: last ?? ('noStream' as const) }] }
      : {
          writes: ids === undefined ? decided : withIds(decided, ids, store.upcasting.widen(source)),
          condition: { failIfEventsMatch: source, after: last! },
        }
    // Catch conflicts around this append only. The caller's own functions may throw a conflict error too, and that must
    // end the decision instead of causing a retry.
    const result = await store.appends.appendAndRead({ ...request, visible: folding.visible }, ids, signal).catch((error: unknown) => {
      if (!isConflict(error)) throw error
      if (attempts === attemptsMax || performance.now() > end) throw new TooManyConflictsError(attempts, error)
    })
    if (result !== undefined) {
      for (const event of result.events) if (isStream || contentMatches(source, event)) folding.take(event)
      return { state: folding.state, ...result, attempts }
    }
    await new Promise((resolve) =>
      setTimeout(resolve, Math.random() * Math.min(backoffMillisecondsMin * 2 ** attempts, backoffMillisecondsMax)),
    )
  }
}

/**
 * Refuses a decider that contains a key of `DecideOptions`. An `id` would have no effect in the decider, so a repeated
 * call would append its events again. Other keys are allowed, because a decider is often built by spreading a module
 * that has other exports too.
 */
export function checkDecider(decider: object): void {
  for (const key of ['id', 'attemptsMax', 'signal'] as const) {
    if ((decider as DecideOptions)[key] !== undefined) throw new InvalidArgumentError(`${key} belongs in the options, not the decider`)
  }
}

/** `query` has to name the stored types, because the new events have not been upcast. */
function withIds(writes: readonly StreamWrite[], ids: DecisionIds, query: EventQuery): readonly StreamWrite[] {
  const identified = writes.map((write) => ({ ...write, events: ids.assign(toList(write.events)) }))
  const isFound = identified.some(({ events }) =>
    events.some(({ type, tags = [], subject }) => contentMatches(query, { type, tags: subject === undefined ? tags : [subject, ...tags] })),
  )
  if (isFound) return identified
  throw new InvalidArgumentError(
    'no event of the decision matches its query, so another call with the same id would decide again: give an event a tag that the query names',
  )
}

function isConflict(error: unknown): error is WrongExpectedRevisionError | ConditionFailedError | EventHiddenError {
  return error instanceof WrongExpectedRevisionError || error instanceof ConditionFailedError || error instanceof EventHiddenError
}

/** Folds events into a state, and remembers which events must still be visible for that state to be valid. */
class StateFolder<S> {
  readonly #fold: Fold<S>
  /** The first event read from each stream. */
  readonly #first = new Map<string, EventPlace>()
  readonly #ids: DecisionIds | undefined
  /** The events of an earlier decision with the same id, including those that the client leaves out. */
  readonly earlier: RecordedEvent[] = []
  /** The events in `earlier` that the client does not leave out. A repeated call returns these. */
  readonly #returned: RecordedEvent[] = []
  readonly onLeftOut: EventSink['onLeftOut']
  state: S

  constructor(fold: Fold<S>, ids: DecisionIds | undefined) {
    this.#fold = fold
    this.#ids = ids
    // An event that is left out does not change the state, but it still shows that its decision was made. If the
    // decision has no id, `onLeftOut` stays undefined, which saves decoding such events a second time.
    this.onLeftOut =
      ids &&
      ((event) => {
        if (ids.includes(event.id)) this.earlier.push(event)
      })
    this.state = fold.initialState()
  }

  readonly take = (event: RecordedEvent): void => {
    const { stream, revision, position } = event
    if (!this.#first.has(stream)) this.#first.set(stream, { stream, revision, position })
    if (this.#ids?.includes(event.id)) {
      this.earlier.push(event)
      this.#returned.push(event)
    }
    if (!event.forgotten) this.state = this.#fold.evolve(this.state, event)
  }

  /**
   * The events that must still be visible when the decision is appended. The first event of each stream is enough,
   * because a stream's oldest events are hidden first.
   */
  get visible(): readonly EventPlace[] {
    return [...this.#first.values()]
  }

  /** Returns the result of the earlier decision with the same id, together with the current state. */
  earlierResult(): Omit<Decided<S>, 'attempts'> {
    const { position, revision } = this.earlier.at(-1)!
    const revisions = new Map(this.earlier.map((event) => [event.stream, event.revision]))
    return { state: this.state, events: this.#returned, appended: { position, revision, revisions: [...revisions.values()] } }
  }

  /** Starts again from the initial state, because the stream no longer exists. */
  restart(): void {
    this.#first.clear()
    this.earlier.length = this.#returned.length = 0
    this.state = this.#fold.initialState()
  }
}

/**
 * Folds all visible events of the stream. Returns the revision that the append must expect, or undefined if the stream
 * does not exist.
 */
async function readStream<S>(
  store: DecisionStore,
  stream: string,
  folding: StateFolder<S>,
  signal: AbortSignal | undefined,
): Promise<bigint | undefined> {
  const read = (): Promise<bigint | undefined> => store.reads.read(stream, folding, signal)
  try {
    const revision = await read()
    if (revision !== undefined) return revision
    // The stream exists, but all of its events are hidden. Look up its last revision. Then read again, because that
    // revision may belong to an event that was appended after the first read.
    const { lastRevision } = await store.streams.streamInfo(stream, { signal })
    return (await read()) ?? lastRevision
  } catch (error) {
    if (!(error instanceof StreamNotFoundError)) throw error
    folding.restart()
    return undefined
  }
}

function toList<T extends object>(given: OneOrMany<T>): readonly T[] {
  if (given === undefined) return []
  return Array.isArray(given) ? (given as readonly T[]) : [given as T]
}

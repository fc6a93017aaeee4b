/**
 * Tests deciders, projections and reactors without a store, in the style "given these events, when this decision is
 * made, then these events follow". The events pass through the client's own encoding. So the functions under test get
 * the events exactly as a read would return them, and events that the client would refuse are refused here too.
 */
import { deepStrictEqual, fail, throws } from 'node:assert/strict'
import { inspect } from 'node:util'
import type { EventType, Fold, NewEvent, RecordedEvent, StreamWrite } from '@synod/client'
import { checkDecider, EventCodec, toUnencodedAppend } from '@synod/client/internal'
import {
  projectEvents,
  reactToEvents,
  type FollowUp,
  type ProjectedTo,
  type TestedProjection,
  type TestedReactor,
} from './given-handlers.ts'

/**
 * An event that has already happened. You only need to name its stream if the functions under test, or their filter,
 * use the stream name.
 */
export type GivenEvent<E extends EventType = EventType> = NewEvent<E> & { readonly stream?: string }

/** The result of a decision: events for a decision on a stream, or writes for a decision on a query. */
export type Decision<E extends EventType = EventType> = NewEvent<E> | StreamWrite<E>

/**
 * A decider, as passed to `client.decide`. The test fails if `decide` returns a promise. To test an asynchronous
 * decider, use `memoryClient` instead.
 */
export interface TestedDecider<S, E extends EventType = EventType> extends Fold<S, E> {
  readonly decide: (state: S) => Decision<E> | readonly Decision<E>[] | undefined | Promise<unknown>
}

export interface Given<E extends EventType = EventType> {
  when<S>(decider: TestedDecider<S, E>): Outcome<E>
  /**
   * Creates a projection's tables and handles the events that pass its filter. The test can then query the database in
   * the same way as the projection's readers would. No transaction or checkpoint is involved, so `db` can be any
   * database that the handlers accept.
   */
  project<Db>(projection: TestedProjection<E, Db>, db: Db): Promise<ProjectedTo<Db>>
  /**
   * Calls a reactor with the events that pass its filter, and returns the follow-ups that it has scheduled. To check
   * its other effects, record them in the functions that you pass to the reactor. The `key` that the reactor receives
   * is the event's id.
   */
  react(reactor: TestedReactor<E>): Promise<readonly FollowUp<E>[]>
}

/**
 * Assertions about a decision. Each method throws an AssertionError if the outcome is different, and every test runner
 * can show the difference.
 */
export interface Outcome<E extends EventType = EventType> {
  /** The decision leads to these events or writes, and to no others. Ids are not compared. */
  thenAppends(...expected: readonly Decision<E>[]): void
  /** The decision leads to no events. */
  thenNothing(): void
  /** `decide` throws an error of this class, with this message, or with these properties. */
  thenThrows(expected: string | RegExp | object | (new (...parameters: never[]) => Error)): void
}

const codec = new EventCodec()

/** Begins a test with the events that have happened, in their order. */
export function given<E extends EventType = EventType>(...events: readonly GivenEvent<E>[]): Given<E> {
  return {
    when<S>(decider: TestedDecider<S, E>) {
      checkDecider(decider)
      const fold = (): S =>
        (recorded(events) as readonly RecordedEvent<E>[]).reduce((state, event) => decider.evolve(state, event), decider.initialState())
      const make = (): readonly Decision<E>[] => toList(decider.decide(fold()))
      return {
        thenAppends: (...expected) => deepStrictEqual(make().map(comparable), expected.map(comparable)),
        thenNothing: () => deepStrictEqual(make(), []),
        thenThrows(expected) {
          // Only an error thrown by `decide` counts. Any other error makes the test fail.
          const state = fold()
          let decided: ReturnType<typeof decider.decide>
          try {
            throws(() => (decided = decider.decide(state)), toErrorCheck(expected))
          } finally {
            toList(decided)
          }
        },
      }
    },
    project: (projection, db) => projectEvents(recorded(events) as readonly RecordedEvent<E>[], projection, db),
    react: (reactor) => reactToEvents(recorded(events) as readonly RecordedEvent<E>[], reactor),
  }
}

/**
 * Turns an error class into a function that checks an error. Node's `throws` only recognises error classes from its own
 * realm. It would mistake any other class, such as one in a Jest test, for a check function, and call it without `new`.
 */
function toErrorCheck(expected: string | object | undefined): object {
  // Given undefined, `throws` would accept every error. In CommonJS, which Jest uses, a wrong import is undefined.
  if (expected === undefined) throw new TypeError('thenThrows needs an error class, a message or properties, but got undefined')
  // `throws` would take a string as the message of its own failure, and accept every error.
  if (typeof expected === 'string') return { message: expected }
  // Every error class inherits `captureStackTrace`, in any realm.
  if (typeof expected !== 'function' || !('captureStackTrace' in expected)) return expected
  return (error: unknown) => error instanceof expected || fail(`decide should throw ${expected.name}, but threw ${inspect(error)}`)
}

/** Returns the result of `decide` as a list. Throws if it is a promise. */
function toList<E extends EventType>(decided: ReturnType<TestedDecider<unknown, E>['decide']>): readonly Decision<E>[] {
  if (decided instanceof Promise) throw new TypeError('decide is asynchronous: test it with memoryClient')
  return decided === undefined ? [] : ([decided].flat() as readonly Decision<E>[])
}

/** Returns the events as the client reads them. */
function recorded(events: readonly GivenEvent[]): readonly RecordedEvent[] {
  const lengths = new Map<string, number>()
  return events.map(({ stream = 'stream', ...event }, index) => {
    const revision = lengths.get(stream) ?? 0
    lengths.set(stream, revision + 1)
    // Without a schema, `encode` returns synchronously.
    const [record] = codec.encode([event]) as readonly Uint8Array[]
    return codec.decodeAsStored({ stream, revision, position: index + 1, record: record! })
  })
}

/** Returns what would be stored, without the events' positions, revisions and ids. */
function comparable(decision: Decision): object {
  if ('events' in decision) {
    const { events } = toUnencodedAppend({ writes: [decision] }).writes[0]!
    return { ...decision, events: Array.from(events, comparable) }
  }
  const [event] = recorded([decision])
  const { type, data, metadata, tags, subject, contentType, metadataContentType } = event!
  const given = { metadata, tags: tags.length === 0 ? undefined : tags, subject, contentType, metadataContentType }
  return { type, data, ...Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined)) }
}

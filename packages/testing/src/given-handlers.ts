/** Runs the handlers of projections and reactors with given events, without a store. */
import type { EventFilter, EventType, NewEvent, RecordedEvent } from '@synod/client'
import { checkFollowUp, projectionKeys, reactorKeys, toFilter, toStrictObject, type FollowUpOptions } from '@synod/client/internal'
import { contentMatches, streamMatches } from '@synod/event-record'

/** Where a projection writes: the database, and the name of the projection's table. */
export interface ProjectedTo<Db> {
  readonly db: Db
  readonly table: string
}

/** The options of `project` in `@synod/projections`, except that the client and the store are not needed. */
export interface TestedProjection<E extends EventType, Db> {
  readonly name: string
  readonly version?: number
  readonly filter?: EventFilter
  create?(this: void, target: ProjectedTo<Db>): unknown
  handle(this: void, event: RecordedEvent<E>, target: ProjectedTo<Db>): unknown
}

/** An event that a reactor has scheduled for later. */
export type FollowUp<E extends EventType = EventType> = { readonly stream: string; readonly event: NewEvent<E> } & FollowUpOptions

interface TestedReaction<E extends EventType> {
  readonly key: string
  readonly attempt: number
  readonly followUp: (stream: string, event: NewEvent<E>, options: FollowUpOptions) => Promise<void>
}

/** The options of `react` in `@synod/projections`, except that the client is not needed. */
export interface TestedReactor<E extends EventType> {
  readonly filter?: EventFilter
  handle(this: void, event: RecordedEvent<E>, reaction: TestedReaction<E>): unknown
}

export async function projectEvents<E extends EventType, Db>(
  events: readonly RecordedEvent<E>[],
  projection: TestedProjection<E, Db>,
  db: Db,
): Promise<ProjectedTo<Db>> {
  toStrictObject(projection, 'the projection', projectionKeys)
  const { name, version = 1, filter, create, handle } = projection
  const target = { db, table: `${name}_v${version}` }
  await create?.(target)
  for (const event of matching(events, filter)) await handle(event, target)
  return target
}

export async function reactToEvents<E extends EventType>(
  events: readonly RecordedEvent<E>[],
  reactor: TestedReactor<E>,
): Promise<readonly FollowUp<E>[]> {
  toStrictObject(reactor, 'the reactor', reactorKeys)
  const { filter, handle } = reactor
  const followUps: FollowUp<E>[] = []
  for (const event of matching(events, filter)) {
    const names = new Set<string>()
    const followUp: TestedReaction<E>['followUp'] = async (stream, next, options) => {
      checkFollowUp(stream, next, 'at' in options ? options.at : new Date(options.after))
      if (options.name !== undefined) {
        if (names.has(options.name)) return
        names.add(options.name)
      }
      // A real reactor stores the follow-up as JSON at once, so later changes to the event have no effect.
      followUps.push({ stream, event: JSON.parse(JSON.stringify(next)) as NewEvent<E>, ...structuredClone(options) })
    }
    await handle(event, { key: event.id, attempt: 1, followUp })
  }
  return followUps
}

function matching<E extends EventType>(events: readonly RecordedEvent<E>[], given: EventFilter | undefined): readonly RecordedEvent<E>[] {
  const filter = toFilter(given) ?? {}
  return events.filter((event) => streamMatches(filter, event.stream) && contentMatches(filter, event))
}

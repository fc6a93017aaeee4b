/**
 * Checks filtered pages. A page must contain all matching events from the query's starting point to the position
 * `considered`, in order. It may omit only hidden events. It must not contain more events than the limit. If a
 * linearizable page says that it reached the end, it must cover everything that was acknowledged before the query was
 * called.
 */
import type { Consistency, Direction, EventFilter } from '@synod/event-record'
import { checkSeen } from './exactly-once.ts'
import { matchesFilter } from './matching.ts'
import type { Acknowledged, SeenEvent, WitnessEvent } from './history.ts'
import type { Violation } from './violation.ts'
import type { Witness } from './witness.ts'

export interface QueryOperation {
  readonly client: string
  readonly call: number
  /** The time at which the query returned. Default: Infinity. */
  readonly returned?: number
  /** Identifies the process that answered. */
  readonly session?: string
  readonly consistency: Consistency
  readonly direction: Direction
  readonly filter: EventFilter
  readonly from?: number
  readonly atLeast?: number
  readonly limit: number
  readonly events: readonly SeenEvent[]
  readonly considered: number
  readonly isEnd: boolean
}

/** Checks the page that each query returned. */
export function checkQueries(queries: readonly QueryOperation[], acknowledged: readonly Acknowledged[], witness: Witness): Violation[] {
  const all = witness.events.map((event, at) => ({ ...event, position: at + 1 }))
  return queries.flatMap((query) => {
    const why = problemOf(query, all, acknowledged, witness)
    return why === undefined ? [] : [{ kind: 'query', message: `query of ${query.client} at ${query.call}: ${why}` }]
  })
}

function problemOf(
  query: QueryOperation,
  all: readonly (WitnessEvent & { readonly position: number })[],
  acknowledged: readonly Acknowledged[],
  witness: Witness,
): string | undefined {
  const { call, returned = Infinity, consistency, direction, filter, from, atLeast = 0, limit, events, considered, isEnd } = query
  if (events.length > limit) return `${events.length} events, but the limit was ${limit}`
  const isForward = direction === 'forward'
  // The node must have reached at least this position, because a linearizable query sees everything that was
  // acknowledged before the query was called.
  const before =
    consistency === 'local'
      ? 0
      : acknowledged.reduce((most, { returned, position }) => (returned < call ? Math.max(most, position) : most), 0)
  const reached = Math.max(atLeast, before)
  const [first] = events
  const shown = new Set(events.map(({ position }) => position))
  const wanted = isForward
    ? all.filter((event) => event.position >= (from ?? 1) && event.position <= considered && matchesFilter(event, filter))
    : all
        .filter((event) => event.position >= considered && event.position <= (from ?? Infinity) && matchesFilter(event, filter))
        .toReversed()
        // Leave out events that may have been appended after the read. The only positions known to have existed at the
        // time of the read are those up to `reached`, and those up to the page's first event.
        .filter(({ position }) => position <= Math.max(first?.position ?? 0, reached))
  const seen = events.map(({ position }) => position).join(' ')
  const should = wanted
    .filter(({ position }) => shown.has(position) || !witness.isHidden(position, returned))
    .map(({ position }) => position)
    .join(' ')
  if (seen !== should)
    return `${direction} from ${from ?? 'its end'}, considered ${considered}: it has [${seen}], but should have [${should}]`
  const [misplaced] = checkSeen('it', events, witness)
  if (misplaced !== undefined) return misplaced.message
  // A page shows the log at a single moment, so the node had also reached the newest event of the page.
  const moment = Math.max(reached, ...shown)
  const comesBack = events.find(({ position }) => witness.isHiddenAt(position, moment))
  if (comesBack !== undefined)
    return `it shows position ${comesBack.position}, which is hidden at ${moment}, and its node must have been that far`
  if (!isForward) return isEnd && considered > 1 ? `it ended at ${considered}, but the log begins at 1` : undefined
  if (considered > all.length) return `it considered ${considered}, but the log ends at ${all.length}`
  const mayEnd = !isEnd || considered >= reached || (from ?? 1) > reached
  return mayEnd ? undefined : `it ended at ${considered}, but its node must have been at ${reached}`
}

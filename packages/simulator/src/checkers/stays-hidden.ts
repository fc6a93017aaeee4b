/**
 * Checks that hidden events stay hidden: if a read omitted an event, no later read served by the same node process may
 * show it. The hidden events of a stream are always its first ones, so it is enough to track the highest omitted
 * revision.
 */
import type { AllRead, HistoryOperation, SeenEvent, StreamRead } from './history.ts'
import { matchesFilter } from './matching.ts'
import type { QueryOperation } from './queries.ts'
import type { Violation } from './violation.ts'
import type { Witness } from './witness.ts'

type Read = AllRead | StreamRead | QueryOperation
type Place = Pick<SeenEvent, 'stream' | 'revision'>

/** An observation records which revisions of one stream a read omitted or showed. */
interface Observation {
  readonly client: string
  readonly call: number
  readonly returned: number
  /** The highest revision that the read omitted, or -1. */
  leftOut: number
  /** The lowest revision that the read showed. */
  shown: number
}

export function checkStaysHidden(operations: readonly (HistoryOperation | QueryOperation)[], witness: Witness): Violation[] {
  if (!witness.hasHiddenEvents) return []
  const observations = new Map<string, Observation[]>()
  for (const operation of operations) {
    if (('kind' in operation && operation.kind === 'append') || operation.session === undefined) continue
    for (const [stream, observation] of observationsOf(operation, witness))
      observations.getOrInsertComputed(`${stream} at ${operation.session}`, () => []).push(observation)
  }
  return [...observations].flatMap(([key, ofKey]) => checkObservations(key, ofKey))
}

function checkObservations(key: string, observations: readonly Observation[]): Violation[] {
  const returned = observations.toSorted((left, right) => left.returned - right.returned)
  let [next, leftOut] = [0, -1]
  for (const { client, call, shown } of observations.toSorted((left, right) => left.call - right.call)) {
    for (let before = returned[next]; before !== undefined && before.returned < call; before = returned[++next])
      leftOut = Math.max(leftOut, before.leftOut)
    if (shown > leftOut) continue
    const message = `the read by ${client} at ${call} saw revision ${shown} of ${key}, although ${leftOut} was already hidden`
    return [{ kind: 'comeback', message }]
  }
  return []
}

function observationsOf(read: Read, witness: Witness): Map<string, Observation> {
  const { client, call, returned = Infinity, events = [] } = read
  const observations = new Map<string, Observation>()
  const of = (stream: string): Observation => observations.getOrInsert(stream, { client, call, returned, leftOut: -1, shown: Infinity })
  for (const { stream, revision } of events) of(stream).shown = Math.min(of(stream).shown, revision)
  for (const { stream, revision } of omittedBy(read, witness)) of(stream).leftOut = Math.max(of(stream).leftOut, revision)
  return observations
}

/** Returns events that the node had when it served the read, but that are missing from the page. */
function omittedBy(read: Read, witness: Witness): readonly Place[] {
  const { events = [] } = read
  const positions = events.map(({ position }) => position)
  const missing = (low: number, high: number) => {
    const start = Math.max(1, low)
    return witness.events.slice(start - 1, high).filter((_, at) => !positions.includes(start + at))
  }
  if (!('kind' in read)) {
    const { direction, from = 1, considered, filter } = read
    const passed = direction === 'forward' ? missing(from, considered) : missing(considered, positions[0] ?? 0)
    return passed.filter((event) => matchesFilter(event, filter))
  }
  const [first] = events
  if (first === undefined || read.page === undefined) return []
  const { direction, from = 0 } = read.page
  if (read.kind === 'readAll') return missing(direction === 'forward' ? from : Math.min(...positions), Math.max(...positions))
  return direction === 'forward' && first.revision > from ? [{ stream: read.stream, revision: first.revision - 1 }] : []
}

/**
 * Checks that hidden events stay hidden: if a read omitted an event, no later read served by the same node process may
 * show it. The hidden events of a stream are always its first ones, so it is enough to track the highest omitted
 * revision.
 */
import type { AllRead, HistoryOperation, StreamRead } from './history.ts'
import type { Violation } from './violation.ts'
import type { Witness } from './witness.ts'

interface Observation {
  readonly read: AllRead | StreamRead
  /** The highest revision that the read omitted, or -1. */
  readonly leftOut: number
  /** The lowest revision that the read showed. */
  readonly shown: number
}

export function checkStaysHidden(operations: readonly HistoryOperation[], witness: Witness): Violation[] {
  if (!witness.hasHiddenEvents) return []
  const observations = new Map<string, Observation[]>()
  for (const operation of operations) {
    if (operation.kind === 'append' || operation.page === undefined || operation.session === undefined) continue
    for (const [stream, observation] of observationsOf(operation, witness)) {
      const key = `${stream} at ${operation.session}`
      const ofKey = observations.getOrInsertComputed(key, () => [])
      ofKey.push(observation)
    }
  }
  return [...observations].flatMap(([key, ofKey]) => checkObservations(key, ofKey))
}

function checkObservations(key: string, observations: readonly Observation[]): Violation[] {
  const returned = observations.toSorted((left, right) => left.read.returned - right.read.returned)
  let [next, leftOut] = [0, -1]
  for (const { read, shown } of observations.toSorted((left, right) => left.read.call - right.read.call)) {
    for (let before = returned[next]; before !== undefined && before.read.returned < read.call; before = returned[++next])
      leftOut = Math.max(leftOut, before.leftOut)
    if (shown <= leftOut) {
      const { kind, client, call } = read
      return [
        {
          kind: 'comeback',
          message: `${kind} of ${client} at ${call} saw revision ${shown} of ${key}, although ${leftOut} was already hidden`,
        },
      ]
    }
  }
  return []
}

/** For each stream, returns the highest revision that the read omitted and the lowest that it showed. */
function observationsOf({ events = [], page, ...read }: AllRead | StreamRead, witness: Witness): Map<string, Observation> {
  const observations = new Map<string, Observation>()
  const add = (stream: string, leftOut: number, shown: number): void => {
    const known = observations.get(stream)
    const observation = { leftOut: Math.max(leftOut, known?.leftOut ?? -1), shown: Math.min(shown, known?.shown ?? Infinity) }
    observations.set(stream, { read, ...observation })
  }
  for (const { stream, revision } of events) add(stream, -1, revision)
  const ascending = page?.direction === 'backward' ? events.toReversed() : events
  if (read.kind === 'readStream') {
    const [first] = ascending
    if (first !== undefined && page?.direction === 'forward' && first.revision > (page.from ?? 0))
      add(read.stream, first.revision - 1, Infinity)
    return observations
  }
  ascending.forEach(({ position }, at) => {
    const before = ascending[at - 1]?.position ?? (page?.direction === 'forward' ? Math.max(0, (page.from ?? 1) - 1) : position)
    for (let between = before + 1; between < position; between++) {
      const left = witness.events[between - 1]
      if (left !== undefined) add(left.stream, left.revision, Infinity)
    }
  })
  return observations
}

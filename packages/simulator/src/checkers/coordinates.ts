/**
 * A coordinate is the place of an operation in the order of the log. The appends are numbered from 0, and append p has
 * the coordinate 2p+1. The even coordinates are the gaps: 0 is before the first append, and 2p+2 is just after append
 * p. A read gets an interval of coordinates, because its result does not show exactly when it took place.
 */
import type { AllRead, StreamRead } from './history.ts'
import type { Witness } from './witness.ts'

/** `low` is inclusive, `high` is exclusive. */
export interface Interval {
  readonly low: number
  readonly high: number
}

export function coordinateOfAppend(appendIndex: number): number {
  return 2 * appendIndex + 1
}

/**
 * Returns the interval during which the log was in the state that the read observed. If the interval is empty (low ≥
 * high), the log was never in that state.
 */
export function intervalOf(read: AllRead | StreamRead, witness: Witness): Interval {
  const { low, high } = read.kind === 'readAll' ? ofHead(read.head, witness) : ofRevision(read.stream, read.revision, witness)
  return { low, high: Math.min(high, beforeHidden(read, witness)) }
}

/**
 * Returns an exclusive upper bound for the read's coordinate: the read must have happened while all the events that it
 * returned were still visible.
 */
function beforeHidden({ events }: AllRead | StreamRead, witness: Witness): number {
  if (events === undefined || !witness.hasHiddenEvents) return Infinity
  let after = Infinity
  for (const { position } of events) after = Math.min(after, witness.events[position - 1]?.hiddenAfter ?? Infinity)
  return untilPosition(after + 1, witness)
}

/** Returns the interval in which `revision` is the last revision of the stream. -1 means that there is no stream. */
export function whileRevisionIs(stream: string, revision: number, witness: Witness): Interval {
  return { low: fromRevision(stream, revision, witness), high: untilRevision(stream, revision + 1, witness) }
}

function ofHead(head: AllRead['head'], witness: Witness): Interval {
  if ('atLeast' in head) return { low: fromPosition(head.atLeast, witness), high: untilPosition(head.below ?? Infinity, witness) }
  if ('below' in head) return { low: 0, high: untilPosition(head.below, witness) }
  return { low: fromPosition(head.is, witness), high: untilPosition(head.is + 1, witness) }
}

function ofRevision(stream: string, revision: StreamRead['revision'], witness: Witness): Interval {
  if ('is' in revision) return whileRevisionIs(stream, revision.is, witness)
  const high = revision.below === undefined ? Infinity : untilRevision(stream, revision.below, witness)
  return { low: fromRevision(stream, revision.atLeast, witness), high }
}

function fromPosition(position: number, witness: Witness): number {
  if (position <= 0) return 0
  return position > witness.events.length ? Infinity : 2 * witness.appendIndexAt(position) + 2
}

function untilPosition(position: number, witness: Witness): number {
  return position > witness.events.length ? Infinity : coordinateOfAppend(witness.appendIndexAt(Math.max(1, position)))
}

function fromRevision(stream: string, revision: number, witness: Witness): number {
  if (revision < 0) return 0
  const appendIndex = witness.appendIndexOfRevision(stream, revision)
  return appendIndex === undefined ? Infinity : 2 * appendIndex + 2
}

function untilRevision(stream: string, revision: number, witness: Witness): number {
  const appendIndex = witness.appendIndexOfRevision(stream, revision)
  return appendIndex === undefined ? Infinity : coordinateOfAppend(appendIndex)
}

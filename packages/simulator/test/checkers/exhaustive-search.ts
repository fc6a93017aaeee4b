/**
 * Wing and Gong's linearizability search, with Lowe's cache of visited states, for small histories. It looks for an
 * order of the operations that meets three conditions: it respects real time, a sequential store could have produced
 * it, and its appends are in the same order as in the witness (the log). Unlike `linearizability.ts`, the search does
 * not compute where operations are in the log, so a test can use it as an independent check. It takes exponential time,
 * and is limited to 24 operations.
 */
import { isAsExpected, type HistoryOperation, type Witness } from '@synod/simulator/checkers'

const operationsMax = 24

/** Throws a RangeError if the history is too large. */
export function hasLinearization(history: readonly HistoryOperation[], witness: Witness): boolean {
  const operations = history.filter((operation) => takesPart(operation, witness))
  if (operations.length > operationsMax)
    throw new RangeError(`the history has ${operations.length} operations, but at most ${operationsMax} can be searched`)
  const needed = operations.reduce((mask, operation, at) => (operation.returned < Infinity ? mask | (1 << at) : mask), 0)
  const visited = new Set<string>()
  const search = (done: number, appended: number): boolean => {
    if ((done & needed) === needed && appended === witness.appends.length) return true
    const key = `${done} ${appended}`
    if (visited.has(key)) return false
    visited.add(key)
    const deadline = Math.min(...operations.map(({ returned }, at) => ((done & (1 << at)) === 0 ? returned : Infinity)))
    return operations.some((operation, at) => {
      if ((done & (1 << at)) !== 0 || operation.call > deadline) return false
      const after = step(operation, appended, witness)
      return after !== undefined && search(done | (1 << at), after)
    })
  }
  return search(0, 0)
}

/**
 * Returns how many of the witness's appends have taken effect after this operation. Returns undefined if the operation
 * is impossible at this point.
 */
function step(operation: HistoryOperation, appended: number, witness: Witness): number | undefined {
  const head = witness.appends[appended - 1]?.position ?? 0
  const revisionOf = (stream: string): number =>
    witness.appends.slice(0, appended).findLast((append) => append.stream === stream)?.revision ?? -1
  if (operation.kind === 'append') {
    const { outcome, identity, stream, expected } = operation
    if (outcome.kind === 'rejected' && witness.appendIndexOf(identity) < 0) {
      return !isAsExpected(expected, outcome.actual) && revisionOf(stream) === outcome.actual ? appended : undefined
    }
    return witness.appends[appended]?.identity === identity ? appended + 1 : undefined
  }
  if (operation.kind === 'readAll') {
    const seen = operation.head
    const fits = 'is' in seen ? head === seen.is : 'atLeast' in seen ? head >= seen.atLeast : head < seen.below
    return fits ? appended : undefined
  }
  const revision = revisionOf(operation.stream)
  const seen = operation.revision
  const fits = 'is' in seen ? revision === seen.is : revision >= seen.atLeast && revision < (seen.below ?? Infinity)
  return fits ? appended : undefined
}

function takesPart(operation: HistoryOperation, witness: Witness): boolean {
  if (operation.kind !== 'append') return operation.consistency === 'linearizable'
  return witness.appendIndexOf(operation.identity) >= 0 || operation.outcome.kind === 'rejected'
}

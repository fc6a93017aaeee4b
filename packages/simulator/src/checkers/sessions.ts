/**
 * Checks that a client never goes back to an earlier state within a session. As long as a client uses the same process
 * of a node, it sees everything that it has written or seen there, even in local reads. There is no such guarantee
 * after the node has restarted.
 */
import { coordinateOfAppend, intervalOf, whileRevisionIs, type Interval } from './coordinates.ts'
import type { HistoryOperation } from './history.ts'
import type { Violation } from './violation.ts'
import type { Witness } from './witness.ts'

export function checkSessions(history: readonly HistoryOperation[], witness: Witness): Violation[] {
  const violations: Violation[] = []
  const bounds = new Map<string, { coordinate: number; returned: number }>()
  for (const operation of history.toSorted((left, right) => left.call - right.call)) {
    if (operation.session === undefined || operation.returned === Infinity) continue
    const interval = intervalIn(operation, witness)
    if (interval === undefined) continue
    const key = `${operation.client} at ${operation.session}`
    const before = bounds.get(key)
    // The earlier operations set a lower bound only if all of them returned before this one was called. Concurrent
    // operations have no defined order.
    const bound = before === undefined || before.returned > operation.call ? 0 : before.coordinate
    const coordinate = Math.max(interval.low, bound)
    if (coordinate >= interval.high)
      violations.push({
        kind: 'session',
        message: `${key}: ${operation.kind} called at ${operation.call} saw [${interval.low}, ${interval.high}), but the session had seen ${bound} before`,
      })
    bounds.set(key, {
      coordinate: Math.max(coordinate, before?.coordinate ?? 0),
      returned: Math.max(operation.returned, before?.returned ?? 0),
    })
  }
  return violations
}

/**
 * Returns the interval of states that an operation may have seen. For an append, the interval has no upper bound: a
 * retry can get the answer to an earlier attempt, and the session may have seen newer states since then. So an append
 * only raises the session's lower bound for later reads. linearizability.ts checks the order of the appends.
 */
function intervalIn(operation: HistoryOperation, witness: Witness): Interval | undefined {
  if (operation.kind !== 'append') return intervalOf(operation, witness)
  const { outcome, identity, stream } = operation
  if (outcome.kind === 'unknown') return undefined
  if (outcome.kind === 'rejected')
    return operation.mayFollowRefusal === true ? undefined : { low: whileRevisionIs(stream, outcome.actual, witness).low, high: Infinity }
  const appendIndex = witness.appendIndexOf(identity)
  return appendIndex < 0 ? undefined : { low: coordinateOfAppend(appendIndex), high: Infinity }
}

import type { NodeView } from '../node-view.ts'
import type { BytesInFlight } from './bytes-in-flight.ts'

/**
 * How long a node may take to apply its next slot while an append waits, in periods of `answerMillisecondsMax`. A node
 * that takes longer counts as stuck, even if it is serving. So does a node that has applied no slot since the append
 * arrived. With the default period, the limit is long enough to write the largest slot at 1 MB/s, and still leaves a
 * client time to try another node.
 */
const idlePeriodsMax = 4

/**
 * Decides how long an append that has just arrived may take, over HTTP and on client connections. Returns a function to
 * call each time `answerMillisecondsMax` has passed. That function returns true if the append may wait for another
 * period.
 *
 * A large append needs more time on a slow disk or link, and so does an append that waits behind many others. If the
 * node gave up on the append, the client would send a copy, which all nodes would have to write too. An append gets
 * extra time for the appends ahead of it only while the node is making progress, because the clients of a stuck node
 * should try another node.
 */
export function appendDeadlineExtender(
  node: Pick<NodeView, 'status'>,
  inFlight: Pick<BytesInFlight, 'bytes'>,
  ownBytes: number,
): () => boolean {
  const ownPeriods = periodsFor(ownBytes)
  const allPeriods = periodsFor(inFlight.bytes)
  let applied = allPeriods > ownPeriods ? node.status().appliedSlot : Infinity
  let periods = 0
  let stuckAt = 0
  return () => {
    periods++
    const { state, appliedSlot } = node.status()
    if (appliedSlot > applied) [applied, stuckAt] = [appliedSlot, periods + idlePeriodsMax]
    return periods < ownPeriods || (periods < Math.min(allPeriods, stuckAt) && state === 'serving')
  }
}

function periodsFor(bytes: number): number {
  return 1 + Math.floor(bytes / (2 * 1024 * 1024))
}

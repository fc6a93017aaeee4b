import type { NodeView } from '../../node-view.ts'
import type { BytesInFlight } from '../bytes-in-flight.ts'

/**
 * A node that has applied no slot for this many periods counts as stuck, even if it is serving. By default, that is
 * enough to write the largest slot at 1 MB/s, and leaves a client time to try another node.
 */
const idleTimesMax = 4

/**
 * Decides how long an append that has just arrived may take, over HTTP and on client connections. Returns a function to
 * call each time `answerMillisecondsMax` has passed. Its result says whether to wait that long again.
 *
 * A large append needs more time on a slow disk or link, and so does an append that waits behind many others. If it
 * were refused, the client would send a copy, which all nodes would have to write too. The appends ahead of it count
 * only while the node is working through them, because the clients of a stuck node should try another one.
 */
export function appendPatience(node: Pick<NodeView, 'status'>, inFlight: Pick<BytesInFlight, 'bytes'>, ownBytes: number): () => boolean {
  const ownTimes = timesFor(ownBytes)
  const allTimes = timesFor(inFlight.bytes)
  let applied = allTimes > ownTimes ? node.status().appliedSlot : Infinity
  let times = 0
  let stuckAt = 0
  return () => {
    times++
    const { state, appliedSlot } = node.status()
    if (appliedSlot > applied) [applied, stuckAt] = [appliedSlot, times + idleTimesMax]
    return times < ownTimes || (times < Math.min(allTimes, stuckAt) && state === 'serving')
  }
}

function timesFor(bytes: number): number {
  return 1 + Math.floor(bytes / (2 * 1024 * 1024))
}

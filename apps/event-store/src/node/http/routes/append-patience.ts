import type { NodeView } from '../../node-view.ts'
import type { BytesInFlight } from '../bytes-in-flight.ts'

/**
 * Decides how long an append that has just arrived may take, over HTTP and on client connections. Returns a function
 * that is called each time that `answerMillisecondsMax` has passed, and tells whether to wait that long again.
 *
 * A large append needs more time on a slow disk or link, and so does an append that waits behind many others. If it
 * were refused, the client would send a copy, which all nodes would have to write too. The others count only while the
 * node is working through them, because the clients of a node that is stuck should try another one.
 */
export function appendPatience(node: Pick<NodeView, 'status'>, inFlight: Pick<BytesInFlight, 'bytes'>, ownBytes: number): () => boolean {
  const ownTimes = timesFor(ownBytes)
  const allTimes = timesFor(inFlight.bytes)
  const appliedBefore = allTimes > ownTimes ? node.status().appliedSlot : Infinity
  let times = 0
  return () => {
    if (++times < ownTimes) return true
    const { state, appliedSlot } = node.status()
    return times < allTimes && state === 'serving' && appliedSlot > appliedBefore
  }
}

function timesFor(bytes: number): number {
  return 1 + Math.floor(bytes / (2 * 1024 * 1024))
}

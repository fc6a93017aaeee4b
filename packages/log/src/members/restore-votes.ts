import type { NodeId } from '@synod/codec'
import { repeat, within } from '@synod/scheduler'
import type { LogParts } from '../log-parts.ts'
import { LogError } from '../ordered-log.ts'

const askPauseMs = 1000
/**
 * The time limit for a member to restore another node's vote. After this time, the member abandons the attempt, and the
 * node may ask again.
 */
const replaceMs = 5000

/**
 * Gives nodes their vote back after their store was set back. Such a node has begun a new incarnation, which has
 * promised nothing and has no vote. The node learns what was decided, and then asks a serving member to replace its old
 * incarnation with the new one. The replacement happens through a seal, which a quorum of the other nodes decides. In
 * the next epoch, no node relies on the old incarnation's lost promises.
 *
 * Returns a function that stops this node from asking to get its own vote back.
 */
export function restoreVotes(parts: LogParts): () => void {
  const { self, incarnation, setBack, epochs, exchange, scheduler, refusal, reconfigure, warn } = parts
  /** The nodes whose votes this node is currently restoring. */
  const returning = new Set<NodeId>()
  exchange.answer('vote', async (from) => {
    if (refusal() !== undefined || returning.has(from)) return undefined
    returning.add(from)
    try {
      await within(scheduler, replaceMs, (signal) => reconfigure({ kind: 'replace', node: from }, signal))
    } catch (error) {
      // Only a refusal is worth reporting. After any other error, the node just asks again.
      if (error instanceof LogError && error.code === 'refused') throw error
    } finally {
      returning.delete(from)
    }
    return new Uint8Array(0)
  })
  if (setBack === undefined) return () => {}
  let turn = 0
  /** The last refusal of each peer. */
  const refusals = new Map<NodeId, string>()
  const report = (peer: NodeId, error: unknown): void => {
    if (!(error instanceof LogError) || error.code !== 'refused') return
    if (!refusals.values().some((message) => message === error.message)) warn?.(`${self} cannot get its vote back: ${error.message}`)
    refusals.set(peer, error.message)
  }
  // Keep asking until this node has its vote back. Ask the members in turn, because any one of them may be down or not
  // serving.
  return repeat(scheduler, askPauseMs, async () => {
    const { voters } = epochs.running.record.configuration
    const own = voters.find(({ node }) => node === self)
    if (own?.incarnation === incarnation) return undefined
    const others = voters.filter(({ node }) => node !== self)
    const peer = others[turn++ % others.length]
    if (own !== undefined && peer !== undefined)
      await exchange.ask(peer.node, 'vote', new Uint8Array(0), replaceMs).catch((error: unknown) => report(peer.node, error))
    return askPauseMs
  })
}

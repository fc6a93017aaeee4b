import type { NodeId } from '@synod/codec'

/**
 * The maximum number of instances (`instance` in message.ts) to remember for each peer. The oldest one is forgotten
 * first.
 */
const instancesMax = 4

/**
 * Recognises messages that a peer sent before its latest connection to a server. Such messages can arrive late: when a
 * suspended server resumes, it may deliver messages from several of the peer's connections, in any order.
 */
export class LatestConnections {
  /** For each peer and each of its instances, the highest `connection` (message.ts) seen so far. */
  readonly #peers = new Map<NodeId, Map<number, number>>()

  /**
   * Returns false for a message from an earlier connection. Call this only for known peers, because the method keeps
   * state for every sender that it sees.
   */
  isFresh(from: NodeId, instance: number, connection: number): boolean {
    const instances = this.#peers.getOrInsertComputed(from, () => new Map())
    const latest = instances.get(instance)
    if (latest !== undefined && connection < latest) return false
    if (latest === undefined && instances.size >= instancesMax) {
      const [oldest] = instances.keys()
      instances.delete(oldest!)
    }
    instances.set(instance, connection)
    return true
  }
}

import type { NodeId } from '@synod/codec'

/**
 * The maximum number of instances (`life` in message.ts) to remember for each peer. The oldest one is forgotten first.
 */
const livesMax = 4

/**
 * Recognises messages that a peer sent before its latest connection to a server. Such messages can arrive late: when a
 * suspended server resumes, it may deliver messages from several of the peer's connections, in any order.
 */
export class FreshLinks {
  readonly #links = new Map<NodeId, Map<number, number>>()

  /**
   * Returns false for a message from an earlier connection. Call this only for known peers, because the method keeps
   * state for every sender that it sees.
   */
  isFresh(from: NodeId, life: number, link: number): boolean {
    let lives = this.#links.get(from)
    if (lives === undefined) this.#links.set(from, (lives = new Map()))
    const latest = lives.get(life)
    if (latest !== undefined && link < latest) return false
    if (latest === undefined && lives.size >= livesMax) {
      const [oldest] = lives.keys()
      lives.delete(oldest!)
    }
    lives.set(life, link)
    return true
  }
}

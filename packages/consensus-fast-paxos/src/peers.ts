/**
 * Tracks which members answer quickly. A fast round needs nearly all members. So a member that has missed the deadline
 * of a fast round counts as slow for a while. That period doubles with each miss. Fast rounds are only tried if the
 * members that are not slow form a fast quorum. This way, a dead or slow member causes only an occasional timeout,
 * rather than one for each slot.
 */
import type { NodeId } from '@synod/codec'
import type { Core } from './core.ts'

export interface PeerState {
  /**
   * When each peer last answered a status message of this node. An answer is ignored if it replies to a message from an
   * earlier boot of this node.
   */
  heardAt: Map<NodeId, number>
  slow: Map<NodeId, { until: number; pauseMs: number }>
}

const pauseMsMax = 15_000

export class Peers {
  readonly #core: Core
  readonly #state: PeerState

  constructor(core: Core, state: PeerState) {
    this.#core = core
    this.#state = state
  }

  onHeard(node: NodeId): void {
    this.#state.heardAt.set(node, this.#core.clock.now)
  }

  onResponsive(node: NodeId): void {
    this.#state.slow.delete(node)
  }

  onSilent(node: NodeId): void {
    const { clock, settings } = this.#core
    const before = this.#state.slow.get(node)
    if (before !== undefined && before.until > clock.now) return
    const pauseMs = Math.min(before === undefined ? settings.electionTimeoutMs : before.pauseMs * 2, pauseMsMax)
    this.#state.slow.set(node, { until: clock.now + pauseMs, pauseMs })
  }

  get live(): ReadonlySet<NodeId> {
    const { clock, options, settings } = this.#core
    const isLive = (node: NodeId): boolean =>
      node === options.self || clock.now - (this.#state.heardAt.get(node) ?? Number.NEGATIVE_INFINITY) <= settings.electionTimeoutMs
    return new Set(options.members.filter(isLive))
  }

  /** The members that are alive and not known to be slow, in the order in which the configuration lists them. */
  get responsive(): ReadonlySet<NodeId> {
    return new Set([...this.live].filter((node) => (this.#state.slow.get(node)?.until ?? 0) <= this.#core.clock.now))
  }
}

/**
 * Assigns a slot to every offer (an entry that this node has been asked to propose). Normally, the node that receives
 * an offer takes the next slot that it believes to be free. If two nodes take the same slot, their proposals collide.
 * After a collision, a single member assigns the slots for all nodes. That job goes to the first member in the
 * configuration that responds quickly. A node goes back to choosing its own slots when the other nodes have not
 * proposed anything for a while. Asking for a slot costs two more message delays, but avoids collisions. Safety does
 * not depend on how slots are assigned, because a classic round resolves every collision.
 */
import { type Bytes, bytesEqual, type NodeId } from '@synod/codec'
import { largeEntryDelayMs } from '@synod/consensus/core-parts'
import type { Index, OfferOutcome } from '@synod/log'
import type { Core, Offer } from './core.ts'
import type { MessageOf } from './messages.ts'
import type { Peers } from './peers.ts'
import type { SlotRounds } from './slot-rounds.ts'

type Grant = MessageOf<'grant'>

export interface OffersState {
  /** The offers that have no slot yet. All other offers belong to a round. */
  queue: Offer[]
  /** The total number of open offers. */
  count: number
  bytes: number
  /** The highest index that is in use, as far as this node knows. */
  highestUsed: Index
  contendedUntil: number
  sequence: number
  asked: { node: NodeId; at: number; waitMs: number } | undefined
  /**
   * The last grant of slots that this node has sent to each node. It is kept so that a duplicate request gets the same
   * answer.
   */
  granted: Map<NodeId, Grant>
}

export function startOffers(highestUsed: Index): OffersState {
  return { queue: [], count: 0, bytes: 0, highestUsed, contendedUntil: 0, sequence: 0, asked: undefined, granted: new Map() }
}

const grantMax = 64

export class Offers {
  readonly #core: Core
  readonly #state: OffersState
  readonly #peers: Peers
  readonly #rounds: SlotRounds

  constructor(core: Core, state: OffersState, peers: Peers, rounds: SlotRounds) {
    this.#core = core
    this.#state = state
    this.#peers = peers
    this.#rounds = rounds
    rounds.onCollision = () => (state.contendedUntil = core.clock.now + core.settings.electionTimeoutMs)
  }

  offer(id: number, entry: Bytes): void {
    const { clock, outbox, quorums, settings } = this.#core
    const state = this.#state
    const held = state.bytes + this.#rounds.bytesWithoutOffer
    const fits = held === 0 || (state.count < settings.waitingMax && held + entry.length <= settings.windowBytesMax)
    if (!fits || !quorums.phase2(this.#peers.live)) return outbox.settle(id, 'refused')
    state.queue.push({ id, entry, until: clock.now + settings.offerTimeoutMs + largeEntryDelayMs(entry.length), isProposed: false })
    state.count++
    state.bytes += entry.length
  }

  onLearned(index: Index, entry: Bytes): void {
    const offer = this.#rounds.end(index)
    if (offer === undefined) return
    // @fault winner-offered-again
    if (bytesEqual(offer.entry, entry)) return this.#settle(offer, 'offered')
    offer.isProposed = false
    this.#state.queue.unshift(offer)
  }

  /** Records that a node uses this slot. */
  onUsed(from: NodeId, index: Index): void {
    const { clock, options, settings } = this.#core
    const state = this.#state
    state.highestUsed = Math.max(state.highestUsed, index)
    if (from !== options.self && clock.now < state.contendedUntil) state.contendedUntil = clock.now + settings.electionTimeoutMs
  }

  onTick(): void {
    const { clock, learner, settings, window } = this.#core
    const state = this.#state
    // If every slot in the window has been assigned, take back the trailing slots that do not seem to be in use. The
    // node to which they were assigned may never fill them.
    if (state.highestUsed >= this.#lastWithRoom) state.highestUsed = Math.max(learner.knownThrough, window.acceptedHigh)
    const late = state.queue.filter(({ until }) => until <= clock.now)
    state.queue = state.queue.filter(({ until }) => until > clock.now)
    // An offer is settled as `refused` if it can never be decided: either it was never sent in an accept message, or
    // every slot for which it was sent has been decided with another entry.
    for (const offer of [...late, ...this.#rounds.expire(clock.now)]) this.#settle(offer, offer.isProposed ? 'abandoned' : 'refused')
    if (state.asked === undefined || clock.now - state.asked.at < state.asked.waitMs) return
    if (state.asked.waitMs * 2 < settings.retransmitMs) return this.#ask(state.asked.node, state.asked.waitMs * 2)
    this.#peers.onSilent(state.asked.node)
    state.asked = undefined
  }

  /** Assigns slots to the waiting offers, as far as possible. */
  place(): void {
    const { clock, options, settings } = this.#core
    const state = this.#state
    if (state.queue.length === 0 || state.asked !== undefined) return
    const [assigner = options.self] = this.#peers.responsive
    if (clock.now < state.contendedUntil && assigner !== options.self) {
      state.sequence++
      return this.#ask(assigner, settings.fastTimeoutMs)
    }
    while (state.queue.length > 0) {
      const index = this.#nextFree()
      if (index === undefined) return
      this.#rounds.start(index, state.queue.shift())
    }
  }

  onAsk(from: NodeId, { boot, sequence, count }: MessageOf<'ask'>): void {
    const { granted } = this.#state
    const last = granted.get(from)
    if (last !== undefined && (boot < last.boot || (boot === last.boot && sequence < last.sequence))) return
    if (last?.boot !== boot || last.sequence !== sequence) {
      const index = this.#nextFree()
      if (index === undefined) return
      const grant: Grant = { kind: 'grant', boot, sequence, count: Math.min(count, grantMax, this.#lastWithRoom - index + 1), index }
      this.#state.highestUsed = index + grant.count - 1
      granted.set(from, grant)
    }
    this.#core.outbox.send([from], granted.get(from)!)
  }

  onGrant({ boot, sequence, index, count }: Grant): void {
    const state = this.#state
    if (state.asked === undefined || boot !== this.#core.options.boot || sequence !== state.sequence) return
    state.asked = undefined
    for (let slot = index; slot < index + Math.min(count, grantMax); slot++) {
      state.highestUsed = Math.max(state.highestUsed, slot)
      // If no offer is left, fill the slot with a no-op, because an empty slot would hold up all later slots.
      if (!this.#core.window.isDecided(slot) && !this.#rounds.has(slot)) this.#rounds.start(slot, state.queue.shift())
    }
  }

  /**
   * Takes the next free slot. Skips slots that other nodes know to be decided, even if this node has not learned those
   * decisions yet. Returns undefined if the window has no room, because other nodes might ignore a proposal for a slot
   * beyond the window.
   */
  #nextFree(): Index | undefined {
    const { learner, window } = this.#core
    let index = Math.max(this.#state.highestUsed, learner.knownThrough) + 1
    while (window.isDecided(index) || this.#rounds.has(index)) index++
    if (index > this.#lastWithRoom) return undefined
    this.#state.highestUsed = index
    return index
  }

  get #lastWithRoom(): Index {
    return this.#core.learner.knownThrough + this.#core.settings.windowMax
  }

  #ask(node: NodeId, waitMs: number): void {
    const { clock, options, outbox } = this.#core
    const { queue, sequence } = this.#state
    this.#state.asked = { node, at: clock.now, waitMs }
    outbox.send([node], { kind: 'ask', boot: options.boot, sequence, count: Math.max(1, queue.length) })
  }

  #settle(offer: Offer, outcome: OfferOutcome): void {
    this.#state.count--
    this.#state.bytes -= offer.entry.length
    this.#core.outbox.settle(offer.id, outcome)
  }
}

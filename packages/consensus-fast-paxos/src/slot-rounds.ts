/**
 * The rounds that this node drives, one for each slot. An offer begins with the fast round if enough members answer
 * quickly, and otherwise with phase 1 of a classic round. If proposals collide, or if there are too few answers for a
 * fast quorum, a classic round for the same slot follows. This node keeps working on a slot until it knows that the
 * slot is decided. Only then can the offer move to another slot, so an offer is never in two undecided slots.
 */
import type { Bytes, NodeId } from '@synod/codec'
import { duelMs, duelMsMin, endBackOff, noBallot, sameBallot, largeEntryDelayMs, type Ballot } from '@synod/consensus/core-parts'
import type { Index } from '@synod/log'
import type { Core, Offer } from './core.ts'
import { fastRound, forcedVote, type Vote } from './forced-vote.ts'
import type { MessageOf } from './messages.ts'
import type { Peers } from './peers.ts'
import type { Settings } from './settings.ts'

interface Round {
  phase: 'Fast' | 'Preparing' | 'Accepting'
  ballot: Ballot
  /** The entry that is proposed under this ballot. */
  entry: Bytes
  /** The offer to propose. Its entry is used unless an earlier vote requires a different entry. */
  offer: Offer | undefined
  /** The nodes that promised or accepted under this ballot, with the votes that they reported. */
  yes: Map<NodeId, Vote>
  no: Set<NodeId>
  /** The time at which the request was last sent (or first sent, in a fast round). */
  sentAt: number
  waitMs: number
  /**
   * `lost` counts how many times this node has lost to another node in this slot. `retryAt` is the time of the next
   * attempt, or 0 if none is scheduled.
   */
  lost: number
  retryAt: number
}

export interface RoundsState {
  highestRound: number
  rounds: Map<Index, Round>
}

function waitMsMax(settings: Settings, entry: Bytes): number {
  return settings.retransmitMs * 8 + largeEntryDelayMs(entry.length)
}

export class SlotRounds {
  /** Called when another node has proposed an entry for the same slot. */
  onCollision: () => void = () => {}
  readonly #core: Core
  readonly #state: RoundsState
  readonly #peers: Peers

  constructor(core: Core, state: RoundsState, peers: Peers) {
    this.#core = core
    this.#state = state
    this.#peers = peers
  }

  get size(): number {
    return this.#state.rounds.size
  }

  /**
   * The total size of the proposed entries that do not belong to an open offer. Most of these entries come from
   * abandoned offers whose slots are still undecided.
   */
  get bytesWithoutOffer(): number {
    let bytes = 0
    for (const { offer, entry } of this.#state.rounds.values()) if (offer === undefined) bytes += entry.length
    return bytes
  }

  has(index: Index): boolean {
    return this.#state.rounds.has(index)
  }

  /**
   * Starts a round for an undecided slot that does not have one yet. Without an offer, the round proposes an entry that
   * an acceptor reports or, if there is none, a no-op.
   */
  start(index: Index, offer?: Offer): void {
    const { options, quorums } = this.#core
    const common = { yes: new Map<NodeId, Vote>(), no: new Set<NodeId>(), sentAt: 0, waitMs: 0, lost: 0, retryAt: 0 }
    const round: Round = { phase: 'Preparing', ballot: noBallot, entry: options.noop, offer, ...common }
    this.#state.rounds.set(index, round)
    if (offer === undefined || !quorums.fast(this.#peers.responsive)) return this.#prepare(index, round)
    this.#propose(
      index,
      round,
      { round: fastRound, node: options.self, boot: /* @fault fast-ballot-without-boot */ options.boot },
      offer.entry,
    )
  }

  /** Ends the round of a slot that is now decided. Returns the offer that this node tried to place in that slot. */
  end(index: Index): Offer | undefined {
    const offer = this.#state.rounds.get(index)?.offer
    this.#state.rounds.delete(index)
    const next = this.#state.rounds.get(this.#core.window.decidedThrough + 1)
    if (next !== undefined && next.phase !== 'Fast') endBackOff(this.#core, next, largeEntryDelayMs(next.entry.length))
    return offer
  }

  /** Removes and returns the offers that have timed out. Their rounds continue. */
  expire(now: number): Offer[] {
    const expired: Offer[] = []
    for (const round of this.#state.rounds.values()) {
      if (round.offer === undefined || round.offer.until > now) continue
      expired.push(round.offer)
      round.offer = undefined
    }
    return expired
  }

  noteRound(ballot: Ballot): void {
    this.#state.highestRound = Math.max(this.#state.highestRound, ballot.round)
  }

  onPromise(from: NodeId, { ballot, index, accepted, entry }: MessageOf<'promise'>): void {
    const round = this.#current(index, ballot)
    if (round?.phase !== 'Preparing') return
    round.yes.set(from, { ballot: accepted, entry })
    const { options, quorums } = this.#core
    if (!quorums.phase1(new Set(round.yes.keys()))) return
    // An earlier vote may force the value. Otherwise, propose this node's own offer. If there is no offer either,
    // propose an entry that an acceptor has reported.
    const reported = [...round.yes.values()].find((vote) => vote.ballot.round > 0)
    const chosen = forcedVote(quorums, round.yes) ?? round.offer ?? reported
    this.#propose(index, round, ballot, chosen?.entry ?? options.noop)
  }

  onAccepted(from: NodeId, { ballot, index }: MessageOf<'accepted'>): void {
    const round = this.#current(index, ballot)
    if (round === undefined || round.phase === 'Preparing') return
    const { clock, learner, outbox, quorums, settings } = this.#core
    round.yes.set(from, { ballot, entry: round.entry })
    const yes = new Set(round.yes.keys())
    if (round.phase === 'Fast') this.#peers.onResponsive(from)
    // @fault fast-round-decided-by-a-majority
    if (round.phase === 'Fast' ? quorums.fast(yes) : quorums.phase2(yes)) {
      learner.learn(index, round.entry, { mustHold: true, chosenAt: ballot })
      outbox.send(outbox.others, { kind: 'chosen', ballot, index })
    } else if (round.phase === 'Fast') {
      // Give the remaining nodes several times as long as the first nodes took to answer. That way, no node is marked
      // as slow just because the whole cluster is slow.
      if (quorums.phase2(yes))
        round.waitMs = Math.min(Math.max(settings.fastTimeoutMs, (clock.now - round.sentAt) * 4), waitMsMax(settings, round.entry))
      this.#recoverCollision(index, round)
    }
  }

  onNack(from: NodeId, { ballot, index, promised }: MessageOf<'nack'>): void {
    this.noteRound(promised)
    const round = this.#current(index, ballot)
    if (round === undefined) return
    round.no.add(from)
    if (round.phase === 'Fast') return this.#recoverCollision(index, round)
    const { clock, quorums, random, settings } = this.#core
    if (round.no.size === 1) round.lost++
    // If the remaining nodes could still form a quorum, give them a little longer to answer. They may be down, though,
    // so schedule a retry either way.
    const left = this.#withoutRefusals(round)
    const mayWin = round.phase === 'Preparing' ? quorums.phase1(left) : quorums.phase2(left)
    round.retryAt = clock.now + duelMs(random, round.lost) + (mayWin ? settings.heartbeatMs : 0)
  }

  /** Resends messages that have gone unanswered for too long, and restarts refused rounds after a pause. */
  onTick(): void {
    const { clock, learner } = this.#core
    for (const [index, round] of this.#state.rounds) {
      // If the slot is known to be decided, just wait for its entry to arrive from a peer. But if the last fetch
      // returned nothing, keep the round going.
      if (index <= learner.knownThrough && !learner.wasFetchEmpty) continue
      if (round.retryAt > 0 && clock.now >= round.retryAt) this.#prepare(index, round)
      else if (clock.now - round.sentAt >= round.waitMs) this.#onTimeout(index, round)
    }
  }

  #onTimeout(index: Index, round: Round): void {
    const { clock, options, outbox, quorums, settings } = this.#core
    const silent = options.members.filter((node) => !round.yes.has(node) && !round.no.has(node))
    const longestMs = waitMsMax(settings, round.entry)
    if (round.phase === 'Fast') {
      // Keep the fast round open until a classic quorum has answered, because a classic round would need that many
      // answers too. After `longestMs`, end it regardless. This timeout is for the explorer, which may drop every
      // refusal that the acceptors send. Without the timeout, the classic round would then never start.
      if (quorums.phase1(new Set([...round.yes.keys(), ...round.no])) || clock.now - round.sentAt >= longestMs) {
        if (quorums.phase2(new Set(round.yes.keys()))) for (const node of silent) this.#peers.onSilent(node)
        return this.#prepare(index, round)
      }
    } else round.sentAt = clock.now
    round.waitMs = Math.min(round.waitMs * 2, longestMs)
    const { ballot, entry } = round
    outbox.send(silent, round.phase === 'Preparing' ? { kind: 'prepare', ballot, index } : { kind: 'accept', ballot, index, entry })
  }

  /**
   * Starts a classic round if the fast one can no longer succeed. If a majority has voted for this node's entry, the
   * classic round starts immediately. Otherwise, it starts after a pause.
   */
  #recoverCollision(index: Index, round: Round): void {
    const { clock, outbox, quorums, random } = this.#core
    if (quorums.fast(this.#withoutRefusals(round))) return
    if (round.retryAt === 0) {
      outbox.trace('collision', { index })
      round.lost++
      round.retryAt = clock.now + duelMsMin + duelMs(random, round.lost)
      this.onCollision()
    }
    if (quorums.phase1(new Set(round.yes.keys()))) this.#prepare(index, round)
  }

  #prepare(index: Index, round: Round): void {
    const { options, outbox } = this.#core
    const ballot = { round: ++this.#state.highestRound, node: options.self, boot: options.boot }
    this.#begin(round, 'Preparing', ballot)
    outbox.trace('classicRound', { index })
    outbox.send(options.members, { kind: 'prepare', ballot, index })
  }

  #propose(index: Index, round: Round, ballot: Ballot, entry: Bytes): void {
    const { options, outbox } = this.#core
    round.entry = entry
    this.#begin(round, ballot.round === fastRound ? 'Fast' : 'Accepting', ballot)
    if (round.offer?.entry === entry) round.offer.isProposed = true
    outbox.send(options.members, { kind: 'accept', ballot, index, entry })
  }

  #begin(round: Round, phase: Round['phase'], ballot: Ballot): void {
    const { clock, settings } = this.#core
    round.phase = phase
    round.ballot = ballot
    round.yes.clear()
    round.no.clear()
    round.sentAt = clock.now
    round.waitMs = settings.retransmitMs + largeEntryDelayMs(round.entry.length)
    round.retryAt = 0
  }

  #current(index: Index, ballot: Ballot): Round | undefined {
    const round = this.#state.rounds.get(index)
    return round !== undefined && sameBallot(round.ballot, ballot) ? round : undefined
  }

  #withoutRefusals(round: Round): ReadonlySet<NodeId> {
    return new Set(this.#core.options.members.filter((node) => !round.no.has(node)))
  }
}

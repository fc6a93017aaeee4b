/**
 * Paxos without a leader: any node proposes, and each slot needs a full round. An offer (an entry that this node wants
 * to add to the log) is proposed for the first slot that is not known to be decided. The offer moves on to another slot
 * only once a different entry is *known* to be decided in its current slot. If it moved sooner, it could be chosen
 * twice, because another node might still complete the round for the slot that it left. If phase 1 reports an accepted
 * entry, the round proposes that entry. Otherwise, it proposes the offer, or a no-op if there is no offer. A round ends
 * early if a peer knows the decision.
 */
import { type Bytes, bytesEqual, drawRandom, type NodeId } from '@synod/codec'
import { type Ballot, ballotText, compareBallots, duelMs, endBackOff, noBallot, type Role, sameBallot } from '@synod/consensus/core-parts'
import type { Index } from '@synod/log'
import type { Core, Mode } from './core.ts'
import type { MessageOf, PaxosMessage } from './messages.ts'

interface Round {
  phase: 'Preparing' | 'Accepting' | 'BackingOff'
  /** The ballot of the current attempt. Each attempt uses a new ballot. */
  ballot: Ballot
  /** The nodes that promised this ballot or, in phase 2, that accepted the entry. */
  yes: Set<NodeId>
  /** The nodes that refused. */
  no: Set<NodeId>
  /** The reported entry with the highest ballot. In phase 2, this is the proposed entry. */
  best: { ballot: Ballot; entry: Bytes } | undefined
  sentAt: number
  waitMs: number
  /** `lost` counts the attempts in which another node outbid this one. `retryAt` is the time of the next attempt. */
  lost: number
  retryAt: number
}

interface QueuedOffer {
  readonly id: number
  readonly entry: Bytes
  readonly until: number
  /** Whether the entry was sent in an accept message and may still be decided. */
  isProposed: boolean
}

export interface BasicState {
  highestRound: number
  rounds: Map<Index, Round>
  /** The waiting offers. They are proposed one at a time and in order. */
  offers: QueuedOffer[]
  offerBytes: number
  /** The slot in which the first entry of `offers` is being proposed. */
  offerIndex: Index | undefined
  /** When each peer last answered this node. Answers to messages from an earlier boot of this node are ignored. */
  heardAt: Map<NodeId, number>
  statusAt: number
  /** Every slot up to this index has to be decided, for example because a read needs it. */
  wantTo: Index
  /** The time at which this node starts rounds for the undecided slots up to `wantTo`. */
  repairAt: number
  /** The slot that was the first undecided one when `#repair` last ran. */
  nextIndex: Index
  /**
   * The deadline for the slot `nextIndex` to be decided. After the deadline, the slot's proposer may be dead, so this
   * node runs its own rounds to finish the slots that have accepted entries.
   */
  closeAt: number
}

export function startBasic(highestRound: number): BasicState {
  return {
    highestRound,
    rounds: new Map(),
    offers: [],
    offerBytes: 0,
    offerIndex: undefined,
    heardAt: new Map(),
    statusAt: 0,
    wantTo: 0,
    repairAt: 0,
    nextIndex: 0,
    closeAt: 0,
  }
}

export class BasicPaxos implements Mode {
  readonly #core: Core
  readonly #state: BasicState

  constructor(core: Core, state: BasicState) {
    this.#core = core
    this.#state = state
  }

  onFirstTick(): void {
    this.#sendHeartbeat()
  }

  onTick(): void {
    const { clock, reads, settings, outbox } = this.#core
    for (const { id } of reads.expire(clock.now)) outbox.settleRead(id)
    if (clock.now - this.#state.statusAt >= settings.heartbeatMs) this.#sendHeartbeat()
    this.#expireOffers()
    for (const [index, round] of this.#state.rounds) this.#retry(index, round)
    this.#repair()
  }

  onMessage(from: NodeId, message: PaxosMessage): void {
    if ('ballot' in message) this.#noteRound(message.ballot)
    switch (message.kind) {
      case 'prepare':
        if (message.scope === 'slot' && from === message.ballot.node) this.#core.acceptor.onPrepareSlot(from, message)
        return
      case 'promise':
        return this.#onPromise(from, message)
      case 'accept':
        if (from === message.ballot.node) this.#core.acceptor.onAcceptSlot(from, message)
        return
      case 'accepted':
        return this.#onAccepted(from, message)
      case 'nack':
        return this.#onNack(from, message)
      case 'chosen':
        return this.#onChosen(from, message)
      case 'decision':
        return this.#core.learner.learn(message.index, message.entry)
      case 'ahead':
        this.#core.learner.catchUpTo(message.decidedThrough, from)
        return this.#core.learner.fetch(message.decidedThrough, from)
      case 'status':
        return this.#onStatus(from, message)
      case 'statusAck':
        return this.#onStatusAck(from, message)
      default:
        return this.#core.outbox.trace('unexpected', { kind: message.kind, from })
    }
  }

  onOffer(id: number, entry: Bytes): void {
    const { outbox, clock, settings } = this.#core
    const state = this.#state
    const fits =
      state.offers.length === 0 || (state.offers.length < settings.waitingMax && state.offerBytes + entry.length <= settings.windowBytesMax)
    if (!fits || !this.#isAvailable()) return outbox.settle(id, 'refused')
    state.offers.push({ id, entry, until: clock.now + settings.offerTimeoutMs, isProposed: false })
    state.offerBytes += entry.length
  }

  onBarrier(id: number): void {
    const { options, outbox, clock, reads, settings } = this.#core
    const origin = { node: options.self, boot: options.boot, id }
    if (!reads.arrive(origin, clock.now + settings.readTimeoutMs)) outbox.settleRead(id)
  }

  onStepDown(): void {}

  onLearned(index: Index, entry: Bytes): void {
    const state = this.#state
    if (state.rounds.delete(index)) this.#core.outbox.trace('roundEnds', { index })
    endBackOff(this.#core, state.rounds.get(this.#core.window.decidedThrough + 1))
    const [offer] = state.offers
    if (index !== state.offerIndex || offer === undefined) return
    state.offerIndex = undefined
    if (!bytesEqual(offer.entry, entry)) {
      offer.isProposed = false
      return
    }
    this.#dropFirstOffer()
    this.#core.outbox.settle(offer.id, 'offered')
  }

  afterInput(): void {
    this.#placeOffer()
    const { options, outbox, reads, window } = this.#core
    // When a read round ends, the next one begins at once for the reads that have arrived in the meantime.
    for (;;) {
      const sequence = reads.begin(options.self, window.acceptedHigh)
      if (sequence !== undefined) this.#sendStatus(sequence)
      const confirmed = reads.confirmed((nodes) => options.quorums.phase1(nodes))
      if (confirmed === undefined) return
      // Every acknowledged entry was accepted by a phase-2 quorum, and that quorum overlaps the phase-1 quorum that has
      // answered. So no acknowledged entry is above `confirmed.high`.
      this.#want(confirmed.high)
      for (const { id } of confirmed.origins) outbox.settleRead(id, confirmed.high)
    }
  }

  role(): Role {
    return { role: 'replica', available: this.#isAvailable() }
  }

  #isAvailable(): boolean {
    const { options, clock, settings } = this.#core
    const heard = new Set([options.self])
    for (const [node, at] of this.#state.heardAt) if (clock.now - at <= settings.electionTimeoutMs) heard.add(node)
    return options.quorums.phase2(heard)
  }

  #noteRound(ballot: Ballot): void {
    this.#state.highestRound = Math.max(this.#state.highestRound, ballot.round)
  }

  /**
   * Chooses a slot for the first queued offer. Skips slots that other nodes know to be decided, even if this node does
   * not have those decisions yet.
   */
  #placeOffer(): void {
    const { learner, window } = this.#core
    const state = this.#state
    if (state.offerIndex !== undefined || state.offers.length === 0) return
    let index = learner.knownThrough + 1
    while (window.isDecided(index)) index++
    state.offerIndex = index
    if (!state.rounds.has(index)) this.#startRound(index, 0)
  }

  #startRound(index: Index, lost: number): void {
    const { options, clock, settings, outbox } = this.#core
    const ballot = { round: ++this.#state.highestRound, node: options.self, boot: /* @fault ballot-without-boot-basic */ options.boot }
    const round: Round = {
      phase: 'Preparing',
      ballot,
      yes: new Set(),
      no: new Set(),
      best: undefined,
      sentAt: clock.now,
      waitMs: settings.retransmitMs,
      lost,
      retryAt: 0,
    }
    this.#state.rounds.set(index, round)
    outbox.trace('round', { index, ballot: ballotText(ballot) })
    outbox.send(options.members, { kind: 'prepare', ballot, scope: 'slot', index })
  }

  /** Implements `Propose` in Paxos.tla. */
  #onPromise(from: NodeId, { ballot, index, decidedThrough, slots }: MessageOf<'promise'>): void {
    if (from !== this.#core.options.self) this.#core.learner.catchUpTo(decidedThrough, from)
    const round = this.#state.rounds.get(index)
    if (round?.phase !== 'Preparing' || !sameBallot(round.ballot, ballot)) return
    round.yes.add(from)
    const reported = slots.find((slot) => slot.index === index)
    if (reported !== undefined && /* @fault lowest-ballot-wins-basic */ compareBallots(reported.ballot, round.best?.ballot ?? noBallot) > 0)
      round.best = reported
    if (this.#core.options.quorums.phase1(round.yes)) this.#propose(index, round)
  }

  #propose(index: Index, round: Round): void {
    const { options, clock, outbox } = this.#core
    const [offer] = index === this.#state.offerIndex ? this.#state.offers : []
    // @fault own-value-over-an-accepted-one
    const entry = round.best?.entry ?? offer?.entry ?? options.noop
    if (round.best === undefined && offer !== undefined) offer.isProposed = true
    round.phase = 'Accepting'
    round.best = { ballot: round.ballot, entry }
    round.yes = new Set()
    round.no = new Set()
    round.sentAt = clock.now
    outbox.send(options.members, { kind: 'accept', ballot: round.ballot, commit: 0, slots: [{ index, entry }] })
  }

  #onAccepted(from: NodeId, { ballot, indexes }: MessageOf<'accepted'>): void {
    for (const index of indexes) {
      const round = this.#state.rounds.get(index)
      if (
        round?.phase !== 'Accepting' ||
        /* @fault votes-counted-by-index-only-basic */ !sameBallot(round.ballot, ballot) ||
        round.best === undefined
      )
        continue
      round.yes.add(from)
      // @fault acknowledge-on-the-own-copy-basic
      if (!this.#core.options.quorums.phase2(round.yes)) continue
      this.#core.learner.learn(index, round.best.entry, { mustHold: true, chosenAt: ballot })
      this.#core.outbox.send(this.#core.outbox.others, { kind: 'chosen', ballot, index })
    }
  }

  /**
   * Handles a refusal. Even a single refusal schedules the next attempt, after a random pause that grows with each
   * refused attempt. The current attempt continues in the meantime, unless the remaining nodes cannot form a quorum.
   */
  #onNack(from: NodeId, { ballot, index, promised }: MessageOf<'nack'>): void {
    this.#noteRound(promised)
    const round = this.#state.rounds.get(index)
    if (round === undefined || round.phase === 'BackingOff' || !sameBallot(round.ballot, ballot)) return
    const { clock, options, random, settings } = this.#core
    if (round.no.size === 0) round.lost++
    round.no.add(from)
    // @fault duel-without-end
    const backOff = duelMs(random, round.lost)
    const left = new Set(options.members.filter((node) => !round.no.has(node)))
    const mayWin = round.phase === 'Preparing' ? options.quorums.phase1(left) : options.quorums.phase2(left)
    if (!mayWin) round.phase = 'BackingOff'
    // If the nodes that have not refused could still form a quorum, give them a little longer to answer. They may be
    // down, though, so schedule a retry either way.
    round.retryAt = clock.now + backOff + (mayWin ? settings.heartbeatMs : 0)
  }

  #onChosen(from: NodeId, { ballot, index }: MessageOf<'chosen'>): void {
    const { learner, window } = this.#core
    const held = window.get(index)
    if (held !== undefined && /* @fault accepted-taken-for-learned-basic */ sameBallot(held.accepted, ballot))
      learner.learn(index, held.entry, { chosenAt: ballot })
    else if (index === window.decidedThrough + 1) learner.catchUpTo(index, from)
    else this.#want(index)
  }

  /** Resends messages that have gone unanswered for too long, and restarts a refused round after a pause. */
  #retry(index: Index, round: Round): void {
    const { clock, learner, settings, outbox, window, options } = this.#core
    const { now } = clock
    // Nothing to do if the decision is already on its way from a peer.
    if (index <= learner.knownThrough && !learner.wasFetchEmpty) return
    if (round.no.size > 0 && now >= round.retryAt) return this.#startRound(index, round.lost)
    if (round.phase === 'BackingOff') return
    if (now - round.sentAt < round.waitMs) return
    round.sentAt = now
    round.waitMs = Math.min(round.waitMs * 2, settings.retransmitMs * 8)
    // The request is also resent to this node's own acceptor, which may have ignored it because its window was full.
    // Skip the acceptor if it has already handled the request and its answer is just waiting for the disk.
    const own = round.phase === 'Preparing' ? window.promisedAt(index) : window.get(index)?.accepted
    const isUnderWay = own !== undefined && sameBallot(own, round.ballot)
    const silent = options.members.filter((node) => !round.yes.has(node) && (node !== options.self || !isUnderWay))
    if (round.phase === 'Preparing') outbox.send(silent, { kind: 'prepare', ballot: round.ballot, scope: 'slot', index })
    else if (round.best !== undefined)
      outbox.send(silent, { kind: 'accept', ballot: round.ballot, commit: 0, slots: [{ index, entry: round.best.entry }] })
  }

  #want(to: Index): void {
    const { clock, random, settings, window } = this.#core
    if (this.#state.wantTo <= window.decidedThrough) this.#state.repairAt = clock.now + settings.heartbeatMs * (0.5 + drawRandom(random))
    this.#state.wantTo = Math.max(this.#state.wantTo, to)
  }

  /**
   * Starts rounds for the slots whose decisions this node needs but does not have. It waits briefly first, because most
   * decisions arrive without a repair.
   * Implements `Repair` in LogRepair.tla.
   */
  #repair(): void {
    const { clock, learner, random, settings, window } = this.#core
    const state = this.#state
    const from = window.decidedThrough + 1
    if (state.nextIndex !== from || clock.now >= state.closeAt) {
      // The slot is still undecided after the timeout. Its proposer may have died before sending the decision.
      if (state.nextIndex === from) this.#want(window.acceptedHigh)
      state.nextIndex = from
      state.closeAt = clock.now + settings.electionTimeoutMs * (1 + drawRandom(random))
    }
    const to = Math.max(state.wantTo, window.decidedHigh)
    const isFetched = learner.knownThrough >= from && !learner.wasFetchEmpty
    if (clock.now < state.repairAt || isFetched) return
    for (let index = from; index <= to && state.rounds.size < settings.repairsMax; index++) {
      if (!window.isDecided(index) && !state.rounds.has(index)) this.#startRound(index, 0)
    }
  }

  /**
   * Gives up on the offers that have waited too long. The outcome is `abandoned` if the entry may still be decided. It
   * is `refused` if the entry was never sent in an accept message, or was sent only for slots that other entries have
   * won.
   */
  #expireOffers(): void {
    const { clock, outbox } = this.#core
    for (let [offer] = this.#state.offers; offer !== undefined && offer.until <= clock.now; [offer] = this.#state.offers) {
      this.#dropFirstOffer()
      this.#state.offerIndex = undefined
      outbox.settle(offer.id, offer.isProposed ? 'abandoned' : 'refused')
    }
  }

  #dropFirstOffer(): void {
    const offer = this.#state.offers.shift()
    if (offer !== undefined) this.#state.offerBytes -= offer.entry.length
  }

  /** Sends the periodic status message. If reads are waiting for a round, the message also starts that round. */
  #sendHeartbeat(): void {
    const { options, reads, window } = this.#core
    this.#sendStatus(reads.begin(options.self, window.acceptedHigh) ?? reads.next())
  }

  #sendStatus(sequence: number): void {
    const { clock, options, outbox, window } = this.#core
    this.#state.statusAt = clock.now
    outbox.send(outbox.others, { kind: 'status', boot: options.boot, sequence, decidedThrough: window.decidedThrough })
  }

  #onStatus(from: NodeId, { boot, sequence, decidedThrough }: MessageOf<'status'>): void {
    const { outbox, window, learner } = this.#core
    learner.catchUpTo(decidedThrough, from)
    outbox.send([from], { kind: 'statusAck', boot, sequence, decidedThrough: window.decidedThrough, high: window.acceptedHigh })
  }

  #onStatusAck(from: NodeId, { boot, sequence, decidedThrough, high }: MessageOf<'statusAck'>): void {
    const { options, clock, learner, reads } = this.#core
    learner.catchUpTo(decidedThrough, from)
    if (boot !== options.boot) return
    this.#state.heardAt.set(from, clock.now)
    reads.onAck(from, sequence, high)
  }
}

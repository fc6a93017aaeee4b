/**
 * The core of Fast Paxos. It passes each input on to its components, finishes slots that other nodes have left
 * undecided, and answers reads with the highest index that a quorum reports.
 */
import { drawRandom, type NodeId, type RandomState } from '@synod/codec'
import type { Effect, Input, Protocol, ProtocolOptions } from '@synod/consensus'
import {
  copyOf,
  digestOf,
  Learner,
  Outbox,
  ReadRounds,
  recoverWindow,
  sameBallot,
  SlotWindow,
  largeEntryDelayMs,
  startLearner,
  startOutbox,
  startReads,
  type Clock,
  type LearnerState,
  type OutboxState,
  type ReadState,
  type Role,
  type WindowState,
} from '@synod/consensus/core-parts'
import type { FastQuorums } from '@synod/consensus/quorums'
import type { Index } from '@synod/log'
import { Acceptor } from './acceptor.ts'
import type { Core } from './core.ts'
import { fastRound } from './forced-vote.ts'
import { messageCodec } from './message-codec.ts'
import type { FastPaxosMessage } from './messages.ts'
import { Offers, startOffers, type OffersState } from './offers.ts'
import { Peers, type PeerState } from './peers.ts'
import type { Settings } from './settings.ts'
import { SlotRounds, type RoundsState } from './slot-rounds.ts'

/** The whole state of a core, as plain data (core-parts/plain-data.ts). */
interface FastPaxosState {
  clock: Clock
  random: RandomState
  outbox: OutboxState<FastPaxosMessage>
  window: WindowState
  learner: LearnerState
  reads: ReadState
  peers: PeerState
  rounds: RoundsState
  offers: OffersState
  /** When this node last sent a status message. Undefined if it has not sent one yet. */
  statusAt: number | undefined
  /** Every slot up to this index has to be decided, because a read or the runtime needs it. */
  wantTo: Index
  /** Undecided slots for which this node has no round yet, and when it will start a round for each. */
  missing: Map<Index, number>
}

export class FastPaxos implements Protocol<FastPaxosMessage> {
  readonly codec: Protocol<FastPaxosMessage>['codec']
  readonly #core: Core
  readonly #state: FastPaxosState
  readonly #acceptor: Acceptor
  readonly #reads: ReadRounds
  readonly #peers: Peers
  readonly #rounds: SlotRounds
  readonly #offers: Offers

  private constructor(
    options: ProtocolOptions,
    quorums: FastQuorums,
    settings: Settings,
    state: FastPaxosState,
    codec = messageCodec(options.members),
  ) {
    const { clock, random } = state
    const outbox = new Outbox(options, state.outbox, clock)
    const window = new SlotWindow(options, settings, state.window, outbox)
    const learner = new Learner(state.learner, settings, window, outbox, clock)
    this.codec = codec
    this.#core = { options, quorums, settings, clock, random, outbox, window, learner }
    this.#state = state
    this.#acceptor = new Acceptor(window, outbox)
    this.#reads = new ReadRounds(state.reads, settings.waitingMax)
    this.#peers = new Peers(this.#core, state.peers)
    this.#rounds = new SlotRounds(this.#core, state.rounds, this.#peers)
    this.#offers = new Offers(this.#core, state.offers, this.#peers, this.#rounds)
    learner.onLearned = (index, entry) => this.#offers.onLearned(index, entry)
  }

  /** Resumes from the state in the store. Throws a MalformedError if that state was written by a different protocol. */
  static open(options: ProtocolOptions, quorums: FastQuorums, settings: Settings): FastPaxos {
    const window = recoverWindow(options)
    const { decidedThrough, slots } = window
    const core = new FastPaxos(options, quorums, settings, {
      clock: { now: 0 },
      random: { state: options.seed | 0 },
      outbox: startOutbox(options),
      window,
      learner: startLearner(decidedThrough),
      reads: startReads(),
      peers: { heardAt: new Map(), slow: new Map() },
      rounds: { highestRound: Math.max(fastRound, ...[...slots.values()].map(({ promised }) => promised.round)), rounds: new Map() },
      offers: startOffers(Math.max(decidedThrough, ...slots.keys())),
      statusAt: undefined,
      wantTo: 0,
      missing: new Map(),
    })
    core.#core.window.reportRecovered()
    return core
  }

  step(input: Input<FastPaxosMessage>): readonly Effect<FastPaxosMessage>[] {
    const { options, outbox, settings } = this.#core
    this.#onInput(input)
    this.#afterInput()
    for (let message = outbox.local.shift(); message !== undefined; message = outbox.local.shift()) {
      this.#onMessage(options.self, message)
      this.#afterInput()
    }
    return outbox.take(this.#role(), settings.electionTimeoutMs * 2)
  }

  fork(): Protocol<FastPaxosMessage> {
    const { options, quorums, settings } = this.#core
    return new FastPaxos(options, quorums, settings, copyOf(this.#state), this.codec)
  }

  digest(rename?: (node: NodeId) => NodeId): string {
    return digestOf(this.#state, this.#core.options.members, rename)
  }

  get decidedHigh(): Index {
    return Math.max(this.#core.window.decidedHigh, this.#core.learner.knownThrough)
  }

  #onInput(input: Input<FastPaxosMessage>): void {
    const { clock, learner, options, outbox, settings } = this.#core
    switch (input.kind) {
      case 'tick':
        return this.#onTick(input.now)
      case 'message':
        if (outbox.others.includes(input.from)) this.#onMessage(input.from, input.message)
        return
      case 'offer':
        return this.#offers.offer(input.id, input.entry)
      case 'barrier': {
        const origin = { node: options.self, boot: options.boot, id: input.id }
        const isWaiting = this.#reads.arrive(origin, clock.now + settings.readTimeoutMs)
        if (!isWaiting) outbox.settleRead(input.id)
        return
      }
      case 'durable':
        return outbox.onDurable(input.token)
      case 'learn':
        return learner.onFetched(input.index, input.entry)
      case 'stepDown':
        // Nothing to do, because Fast Paxos has no leader.
        return
    }
  }

  #onMessage(from: NodeId, message: FastPaxosMessage): void {
    const { learner, options, outbox, window } = this.#core
    if ('ballot' in message) this.#rounds.noteRound(message.ballot)
    if ('decidedThrough' in message) learner.catchUpTo(message.decidedThrough, from)
    switch (message.kind) {
      case 'prepare':
      case 'accept':
        if (from !== message.ballot.node) return
        this.#offers.onUsed(from, message.index)
        return message.kind === 'prepare' ? this.#acceptor.onPrepare(from, message) : this.#acceptor.onAccept(from, message)
      case 'promise':
        return this.#rounds.onPromise(from, message)
      case 'accepted':
        return this.#rounds.onAccepted(from, message)
      case 'nack':
        return this.#rounds.onNack(from, message)
      case 'chosen': {
        const held = window.get(message.index)
        if (held !== undefined && /* @fault another-vote-taken-for-the-chosen-one */ sameBallot(held.accepted, message.ballot))
          learner.learn(message.index, held.entry, { chosenAt: message.ballot })
        else this.#state.wantTo = Math.max(this.#state.wantTo, message.index)
        return
      }
      case 'decision':
        return learner.learn(message.index, message.entry)
      case 'ahead':
        return learner.fetch(message.decidedThrough, from)
      case 'status': {
        const { boot, sequence } = message
        return outbox.send([from], { kind: 'statusAck', boot, sequence, decidedThrough: window.decidedThrough, high: window.acceptedHigh })
      }
      case 'statusAck':
        if (message.boot !== options.boot) return
        this.#peers.onHeard(from)
        return this.#reads.onAck(from, message.sequence, message.high)
      case 'ask':
        return this.#offers.onAsk(from, message)
      case 'grant':
        return this.#offers.onGrant(message)
    }
  }

  #onTick(now: number): void {
    const { clock, learner, outbox, settings, window } = this.#core
    const { statusAt } = this.#state
    clock.now = Math.max(clock.now, now)
    learner.onTick()
    for (const { id } of this.#reads.expire(clock.now)) outbox.settleRead(id)
    if (statusAt === undefined || clock.now - statusAt >= settings.heartbeatMs) this.#sendStatus(this.#reads.next())
    this.#offers.onTick()
    this.#rounds.onTick()
    this.#recoverMissing()
    outbox.onTick(window.decidedThrough)
  }

  #afterInput(): void {
    this.#offers.place()
    const { options, outbox, quorums, window } = this.#core
    // When a read round ends, the next one begins at once for the reads that have arrived in the meantime.
    for (;;) {
      const sequence = this.#reads.begin(options.self, window.acceptedHigh)
      if (sequence !== undefined) this.#sendStatus(sequence)
      const confirmed = this.#reads.confirmed((nodes) => /* @fault barrier-without-a-quorum */ quorums.phase1(nodes))
      if (confirmed === undefined) return
      // Every acknowledged entry was accepted by a fast or a classic quorum, which overlaps the quorum that has just
      // answered. So no acknowledged entry is above `confirmed.high`.
      this.#state.wantTo = Math.max(this.#state.wantTo, confirmed.high)
      for (const { id } of confirmed.origins) outbox.settleRead(id, confirmed.high)
    }
  }

  #sendStatus(sequence: number): void {
    const { clock, options, outbox, window } = this.#core
    this.#state.statusAt = clock.now
    outbox.send(outbox.others, { kind: 'status', boot: options.boot, sequence, decidedThrough: window.decidedThrough })
  }

  /**
   * Starts rounds for undecided slots whose proposer may be dead. Waits a while before each round, because the proposer
   * is usually still alive.
   */
  #recoverMissing(): void {
    const { clock, learner, random, settings, window } = this.#core
    const { missing, rounds, wantTo } = this.#state
    for (const index of missing.keys()) if (window.isDecided(index) || this.#rounds.has(index)) missing.delete(index)
    const from = window.decidedThrough + 1
    if (learner.knownThrough >= from && !learner.wasFetchEmpty) return
    // Also repair the slots below this node's own rounds. An acceptor whose window is full may ignore a round until all
    // earlier slots are decided, so a gap could block the round.
    const to = Math.min(Math.max(wantTo, window.acceptedHigh, ...rounds.rounds.keys()), from + settings.windowMax)
    for (let index = from; index <= to; index++) {
      // Start no more repairs once `repairsMax` rounds are running, including the rounds for this node's own offers.
      // The first undecided slot is exempt: every node has room for that slot, and later slots may have to wait for it.
      if (index > from && this.#rounds.size >= settings.repairsMax) return
      if (window.isDecided(index) || this.#rounds.has(index)) continue
      const due =
        missing.get(index) ??
        clock.now + settings.heartbeatMs * (2 + 2 * drawRandom(random)) + largeEntryDelayMs(window.get(index)?.entry.length ?? 0)
      missing.set(index, due)
      if (clock.now >= due) this.#rounds.start(index)
    }
  }

  #role(): Role {
    return { role: 'replica', available: this.#core.quorums.phase2(this.#peers.live) }
  }
}

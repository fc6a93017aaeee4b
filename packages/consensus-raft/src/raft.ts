/**
 * The Raft core. It passes each input to its parts, and tells them when the term changes. Messages from the node to
 * itself are handled within the same step. The exceptions are votes and acknowledgements, which wait until the state
 * that they report is durable.
 */
import { type Bytes, type NodeId, type RandomState, unlessMalformed } from '@synod/codec'
import type { Effect, Input, Protocol, ProtocolOptions } from '@synod/consensus'
import {
  copyOf,
  digestOf,
  Outbox,
  ReadRounds,
  Requests,
  startOutbox,
  startReads,
  type Clock,
  type Origin,
  type OutboxState,
  type ReadState,
  type RequestState,
  type Role,
} from '@synod/consensus/core-parts'
import type { Index } from '@synod/log'
import type { Core } from './core.ts'
import { Election, startElection, type ElectionState } from './election.ts'
import { Follower, startFollower, type FollowerState } from './follower.ts'
import { Leader, type LeaderState } from './leader.ts'
import { messageCodec } from './message-codec.ts'
import type { RaftMessage } from './messages.ts'
import { decodeTerms, RaftLog, recoverLog, type LogState } from './raft-log.ts'
import type { Settings } from './settings.ts'

/** The whole state of a core, as plain data (core-parts/plain-data.ts). */
interface RaftState {
  clock: Clock & { isRunning: boolean }
  random: RandomState
  outbox: OutboxState<RaftMessage>
  log: LogState
  reads: ReadState
  election: ElectionState
  follower: FollowerState
  requests: RequestState
  leading: LeaderState | undefined
}

export class Raft implements Protocol<RaftMessage> {
  readonly codec = messageCodec
  readonly #state: RaftState
  readonly #core: Core
  readonly #election: Election
  readonly #follower: Follower
  readonly #leader: Leader
  readonly #requests: Requests<RaftMessage>

  private constructor(options: ProtocolOptions, settings: Settings, state: RaftState) {
    const { clock, random } = state
    const outbox = new Outbox<RaftMessage>(options, state.outbox, clock)
    const log = new RaftLog(options, settings, state.log, outbox)
    const reads = new ReadRounds(state.reads, settings.waitingMax)
    this.#state = state
    this.#core = { options, settings, clock, random, outbox, log, reads }
    this.#follower = new Follower(this.#core, state.follower)
    this.#requests = new Requests(this.#core, state.requests)
    this.#leader = new Leader(this.#core, state, (why) => this.#stopLeading(why))
    this.#election = new Election(this.#core, state.election, {
      preVote: () => this.#forgetLeader(),
      becomeCandidate: () => this.#enter(log.term + 1, options.self),
      won: () => this.#leader.begin(),
    })
  }

  /** Continues from the state in the store. Throws a MalformedError if that state cannot be decoded. */
  static open(options: ProtocolOptions, settings: Settings): Raft {
    const { members, recovered, seed, self } = options
    return new Raft(options, settings, {
      clock: { now: 0, isRunning: false },
      // Each member needs its own random sequence. With identical election timeouts, every election would end in a
      // split vote.
      random: { state: (seed + members.indexOf(self)) | 0 },
      outbox: startOutbox(options),
      log: recoverLog(options),
      reads: startReads(),
      election: startElection(),
      follower: startFollower(recovered.decidedThrough),
      requests: new Map(),
      leading: undefined,
    })
  }

  step(input: Input<RaftMessage>): readonly Effect<RaftMessage>[] {
    const { options, outbox, settings } = this.#core
    this.#handle(input)
    this.#leader.afterInput()
    for (let message = outbox.local.shift(); message !== undefined; message = outbox.local.shift()) {
      this.#onMessage(options.self, message)
      this.#leader.afterInput()
    }
    return outbox.take(this.#role(), settings.electionTimeoutMs * 2)
  }

  fork(): Protocol<RaftMessage> {
    return new Raft(this.#core.options, this.#core.settings, copyOf(this.#state))
  }

  digest(rename?: (node: NodeId) => NodeId): string {
    return digestOf(this.#state, this.#core.options.members, rename)
  }

  get decidedHigh(): Index {
    return this.#follower.knownThrough
  }

  #handle(input: Input<RaftMessage>): void {
    const { outbox } = this.#core
    switch (input.kind) {
      case 'tick':
        return this.#onTick(input.now)
      case 'message':
        if (outbox.others.includes(input.from)) this.#onMessage(input.from, input.message)
        return
      case 'offer':
      case 'barrier':
        return this.#ask(input.id, input.kind === 'offer' ? input.entry : undefined)
      case 'durable':
        return outbox.onDurable(input.token)
      case 'learn':
        return this.#onLearn(input)
      case 'stepDown':
        return this.#leader.onStepDown()
    }
  }

  #onTick(now: number): void {
    const { clock } = this.#state
    const { log, options, outbox } = this.#core
    clock.now = Math.max(clock.now, now)
    if (!clock.isRunning) {
      clock.isRunning = true
      const isFirst = options.firstLeader === options.self && log.term === 0
      // Shorten the first election timeout, because a new cluster has no leader yet. This is harmless if the cluster is
      // already running, because the pre-vote prevents a needless election.
      this.#election.resetTimer(isFirst || options.quorums.phase1(new Set([options.self])) ? 0 : 0.5)
    }
    this.#requests.expire(clock.now)
    this.#follower.onTick()
    if (this.#state.leading === undefined) this.#election.onTick()
    else this.#leader.onTick()
    outbox.onTick(log.decidedThrough)
  }

  #onMessage(from: NodeId, message: RaftMessage): void {
    const { log, outbox, settings } = this.#core
    const isPreVote = message.kind === 'requestVote' && message.isPreVote
    if ('term' in message && message.term > log.term && !isPreVote) this.#enter(message.term, undefined)
    switch (message.kind) {
      case 'requestVote':
        return this.#election.onRequestVote(from, message, this.#hearsLeader(settings.electionTimeoutMs))
      case 'vote':
        this.#follower.catchUpTo(message.decidedThrough, from)
        return this.#election.onVote(from, message)
      case 'append':
      case 'heartbeat':
      case 'commit':
      case 'takeOver':
        if (message.term < log.term) return outbox.send([from], { kind: 'outdated', term: log.term })
        return this.#onLeaderMessage(from, message)
      case 'appended':
      case 'conflict':
      case 'heartbeatAck':
        return this.#leader.onFollower(from, message)
      case 'request': {
        const { boot, id, entry } = message
        const origin = { node: from, boot, id }
        if (!this.#lead(origin, entry)) this.#leader.answer(origin, entry === undefined, undefined)
        return
      }
      case 'answer':
        this.#requests.onAnswer(message.boot, message.id, message.index)
        if (message.term === log.term && from === this.#follower.leader) this.#follower.onCommit(message.index ?? 0, from)
        return
      case 'outdated':
    }
  }

  #onLeaderMessage(from: NodeId, message: Extract<RaftMessage, { kind: 'append' | 'heartbeat' | 'commit' | 'takeOver' }>): void {
    const { outbox, settings } = this.#core
    if (message.kind === 'takeOver') {
      if (from !== this.#follower.leader || outbox.isStalled(settings.electionTimeoutMs)) return
      outbox.trace('takesOver', { from })
      return this.#election.becomeCandidate()
    }
    if (this.#follower.onHeard(from, message.sequence)) this.#election.onLeaderHeard()
    if (message.kind === 'append') return this.#follower.onAppend(from, message)
    this.#follower.onCommit(message.commit, from)
    if (message.kind === 'heartbeat') outbox.send([from], { kind: 'heartbeatAck', term: message.term, sequence: message.sequence })
  }

  /** Passes a request to the leader: an offer, or a barrier if `entry` is undefined. */
  #ask(id: number, entry?: Bytes): void {
    const { boot, self } = this.#core.options
    if (this.#lead({ node: self, boot, id }, entry)) return
    const request = { kind: 'request', boot, id, ...(entry !== undefined && { entry }) } as const
    this.#requests.forward(this.#heardLeader(), id, request, entry?.length)
  }

  /**
   * Handles an offer or a read as the leader. Returns false if this node does not lead or no longer accepts requests.
   */
  #lead(origin: Origin, entry: Bytes | undefined): boolean {
    return entry === undefined ? this.#leader.read(origin) : this.#leader.offer(entry, origin)
  }

  /**
   * Handles a decided entry that was fetched from a peer. If it differs from the entry in this node's log, another node
   * must be leading in a higher term, so this node steps down.
   */
  #onLearn({ index, header, entry }: Extract<Input<RaftMessage>, { kind: 'learn' }>): void {
    const { log, outbox } = this.#core
    const term = readTerm(header)
    if (term === undefined) return outbox.trace('malformed', { index })
    if (term > log.term) this.#enter(term, undefined)
    if (index === log.decidedThrough + 1 && log.termAt(index) !== term) this.#stopLeading('another entry was decided')
    this.#follower.learn(index, term, entry)
  }

  #enter(term: number, votedFor: NodeId | undefined): void {
    this.#core.log.enter(term, votedFor)
    this.#stopLeading('a higher term was seen')
    this.#forgetLeader()
    this.#follower.onNewTerm()
    this.#election.resetTimer()
  }

  #stopLeading(why: string): void {
    if (this.#state.leading === undefined) return
    this.#core.outbox.trace('stopsLeading', { why })
    this.#leader.end()
    this.#election.resetTimer(2)
  }

  #forgetLeader(): void {
    this.#follower.forgetLeader()
    this.#requests.expire(Number.POSITIVE_INFINITY)
  }

  #hearsLeader(withinMs: number): boolean {
    return this.#state.leading !== undefined || this.#follower.hearsLeader(withinMs)
  }

  #heardLeader(): NodeId | undefined {
    return this.#follower.hearsLeader(this.#core.settings.electionTimeoutMs * 2) ? this.#follower.leader : undefined
  }

  #role(): Role {
    const { leading } = this.#state
    if (leading !== undefined) return { role: 'leader', leader: this.#core.options.self, available: leading.handOverAt === undefined }
    const { leader } = this.#follower
    const role = this.#election.isCandidate ? 'candidate' : 'follower'
    return { role, available: this.#heardLeader() !== undefined, ...(leader !== undefined && { leader }) }
  }
}

/** Reads the term from a header that a peer has sent. Returns undefined if the header is malformed. */
function readTerm(header: Bytes): number | undefined {
  return unlessMalformed(() => decodeTerms(header).term)
}

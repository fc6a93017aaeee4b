/**
 * Multi-Paxos: the ballot of the leader covers all undecided slots. This file contains the follower, and the
 * transitions between follower and leader. election.ts elects the leader, and leader.ts proposes entries.
 */
import type { Bytes, NodeId } from '@synod/codec'
import { type Ballot, compareBallots, noBallot, Requests, type RequestState, type Role, sameBallot } from '@synod/consensus/core-parts'
import type { Index } from '@synod/log'
import type { Core, Mode } from './core.ts'
import { Election, startElection, type ElectionState } from './election.ts'
import { Leader, type LeaderState } from './leader.ts'
import type { MessageOf, PaxosMessage } from './messages.ts'

export interface MultiState {
  election: ElectionState
  leading: LeaderState | undefined
  /** The ballot of the leader that this node follows. It is `noBallot` if there is none, or if this node leads. */
  leaderBallot: Ballot
  /** When this node last received a new message from the leader. */
  heardAt: number
  /**
   * The highest ballot seen from a leader, with the highest heartbeat number and slot index received for that ballot. A
   * message that is not newer than these values may have been delayed, so it does not prove that the leader is still
   * alive.
   */
  newest: { ballot: Ballot; sequence: number; index: Index }
  /** The offers and barriers that this node has forwarded to the leader and that have not been answered yet. */
  requests: RequestState
}

export function startMulti(highestRound: number): MultiState {
  const newest = { ballot: noBallot, sequence: 0, index: 0 }
  return { election: startElection(highestRound), leading: undefined, leaderBallot: noBallot, heardAt: 0, newest, requests: new Map() }
}

export class MultiPaxos implements Mode {
  readonly #core: Core
  readonly #state: MultiState
  readonly #election: Election
  readonly #leader: Leader
  readonly #requests: Requests<PaxosMessage>

  constructor(core: Core, state: MultiState) {
    this.#core = core
    this.#state = state
    this.#requests = new Requests(core, state.requests)
    this.#leader = new Leader(core, state, (why) => this.#stopLeading(why))
    this.#election = new Election(
      core,
      state.election,
      () => this.#forgetLeader(),
      ({ ballot, promised, reported }) => {
        this.#forgetLeader()
        this.#leader.begin(ballot, promised, reported)
      },
    )
  }

  onFirstTick(): void {
    const { options, clock, window } = this.#core
    this.#state.heardAt = clock.now
    const isFirst = options.firstLeader === options.self && window.promised.round === 0
    // Start the first election early, because a new cluster has no leader yet. This is harmless if the cluster is
    // already running, because the pre-vote prevents a needless election.
    this.#election.resetTimer(isFirst || options.quorums.phase1(new Set([options.self])) ? 0 : 0.5)
  }

  onTick(): void {
    this.#requests.expire(this.#core.clock.now)
    if (this.#state.leading === undefined) this.#election.onTick()
    else this.#leader.onTick()
  }

  onMessage(from: NodeId, message: PaxosMessage): void {
    if ('ballot' in message) this.#election.noteRound(message.ballot)
    switch (message.kind) {
      case 'prepare':
        return this.#onPrepare(from, message)
      case 'promise':
        return this.#election.onPromise(from, message)
      case 'accept':
        return this.#onAccept(from, message)
      case 'accepted':
        return this.#leader.onAccepted(from, message)
      case 'nack':
        return this.#onNack(message)
      case 'decision':
        return this.#core.learner.learn(message.index, message.entry)
      case 'preVote':
        return this.#election.onPreVote(from, message, this.#hearsLeader(this.#core.settings.electionTimeoutMs))
      case 'preVoteReply':
        return this.#election.onPreVoteReply(from, message)
      case 'heartbeat':
        return this.#onHeartbeat(from, message)
      case 'heartbeatAck':
        return this.#leader.onHeartbeatAck(from, message)
      case 'commit':
        if (this.#follow(from, message.ballot)) this.#core.learner.onCommit(message.ballot, message.commit, from)
        return
      case 'offer':
        return this.#onForwardedOffer(from, message)
      case 'offerReply':
        return this.#onOfferReply(from, message)
      case 'read':
        return this.#onForwardedRead(from, message)
      case 'readReply':
        this.#requests.onAnswer(message.boot, message.id, message.index)
        return
      case 'takeOver':
        return this.#onTakeOver(from, message)
      default:
        return this.#core.outbox.trace('unexpected', { kind: message.kind, from })
    }
  }

  onOffer(id: number, entry: Bytes): void {
    const { boot, self } = this.#core.options
    if (!this.#leader.offer(entry, { node: self, boot, id }))
      this.#requests.forward(this.#heardLeader(), id, { kind: 'offer', boot, id, entry }, entry.length)
  }

  onBarrier(id: number): void {
    const { boot, self } = this.#core.options
    if (!this.#leader.read({ node: self, boot, id })) this.#requests.forward(this.#heardLeader(), id, { kind: 'read', boot, id })
  }

  onStepDown(): void {
    this.#leader.onStepDown()
  }

  onLearned(index: Index, entry: Bytes): void {
    this.#leader.onLearned(index, entry)
  }

  afterInput(): void {
    this.#leader.afterInput()
  }

  role(): Role {
    const { options, settings } = this.#core
    if (this.#state.leading !== undefined)
      return { role: 'leader', leader: options.self, available: this.#state.leading.handOverAt === undefined }
    const role = this.#election.isCandidate ? 'candidate' : 'follower'
    const { node } = this.#state.leaderBallot
    return node === '' ? { role, available: false } : { role, leader: node, available: this.#hearsLeader(settings.electionTimeoutMs * 2) }
  }

  /**
   * The leader that this node follows. Undefined if there is none, if the leader has been silent for twice
   * `electionTimeoutMs`, or if this node leads.
   */
  #heardLeader(): NodeId | undefined {
    const { leading, leaderBallot } = this.#state
    return leading === undefined && this.#hearsLeader(this.#core.settings.electionTimeoutMs * 2) ? leaderBallot.node : undefined
  }

  #hearsLeader(withinMs: number): boolean {
    const { leading, leaderBallot, heardAt } = this.#state
    return leading !== undefined || (leaderBallot.round > 0 && this.#core.clock.now - heardAt < withinMs)
  }

  #onPrepare(from: NodeId, message: MessageOf<'prepare'>): void {
    if (message.scope !== 'suffix' || from !== message.ballot.node) return
    if (compareBallots(message.ballot, this.#core.window.promised) > 0 && from !== this.#core.options.self) {
      this.#yieldTo(message.ballot)
      this.#forgetLeader()
      this.#election.resetTimer()
    }
    this.#core.acceptor.onPrepareSuffix(from, message)
  }

  #onAccept(from: NodeId, message: MessageOf<'accept'>): void {
    if (from === this.#core.options.self) {
      this.#core.acceptor.onAcceptSuffix(from, message)
    } else if (this.#follow(from, message.ballot, { index: message.slots.at(-1)?.index ?? 0 })) {
      this.#core.acceptor.onAcceptSuffix(from, message)
      this.#core.learner.onCommit(message.ballot, message.commit, from)
    }
  }

  #onHeartbeat(from: NodeId, { ballot, sequence, commit }: MessageOf<'heartbeat'>): void {
    if (!this.#follow(from, ballot, { sequence })) return
    this.#core.learner.onCommit(ballot, commit, from)
    this.#core.outbox.send([from], { kind: 'heartbeatAck', ballot, sequence, decidedThrough: this.#core.window.decidedThrough })
  }

  #onNack(message: MessageOf<'nack'>): void {
    this.#election.onNack(message)
    const { leading } = this.#state
    if (leading !== undefined && sameBallot(leading.ballot, message.ballot)) this.#stopLeading('a higher ballot was promised')
  }

  #onForwardedOffer(from: NodeId, { boot, id, entry }: MessageOf<'offer'>): void {
    if (this.#leader.offer(entry, { node: from, boot, id })) return
    this.#core.outbox.send([from], { kind: 'offerReply', boot, id, offered: false, ballot: noBallot, commit: 0 })
  }

  #onOfferReply(from: NodeId, { boot, id, offered, ballot, commit }: MessageOf<'offerReply'>): void {
    const isAwaited = this.#requests.onAnswer(boot, id, offered ? commit : undefined)
    if (isAwaited && commit > 0 && ballot.node === from) this.#core.learner.onCommit(ballot, commit, from)
  }

  #onForwardedRead(from: NodeId, { boot, id }: MessageOf<'read'>): void {
    const origin = { node: from, boot, id }
    if (!this.#leader.read(origin)) this.#leader.answerRead(origin, undefined)
  }

  /** Called when the leader steps down and asks this node to take over. */
  #onTakeOver(from: NodeId, { ballot }: MessageOf<'takeOver'>): void {
    const { outbox, settings } = this.#core
    if (from !== ballot.node || !sameBallot(ballot, this.#state.leaderBallot) || this.#state.leading !== undefined) return
    if (outbox.isStalled(settings.electionTimeoutMs)) return
    outbox.trace('takesOver', { from })
    this.#forgetLeader()
    this.#election.resetTimer()
    this.#election.prepare()
  }

  /**
   * Checks the ballot of a message from a leader. If this node knows a higher ballot, sends a `nack` and returns false.
   * `news` holds the message's heartbeat number or slot index. These numbers reveal whether the message was delayed. A
   * delayed message does not prove that the leader is still alive.
   */
  #follow(from: NodeId, ballot: Ballot, news: { readonly sequence?: number; readonly index?: Index } = {}): boolean {
    if (from !== ballot.node) return false
    const { window, outbox, clock } = this.#core
    const state = this.#state
    const highest = compareBallots(state.leaderBallot, window.promised) > 0 ? state.leaderBallot : window.promised
    // @fault leader-ballot-unchecked
    if (compareBallots(ballot, highest) < 0) {
      outbox.send([from], { kind: 'nack', ballot, index: 0, promised: highest })
      return false
    }
    this.#yieldTo(ballot)
    if (!this.#isNew(ballot, news)) return true
    if (!sameBallot(ballot, state.leaderBallot)) this.#forgetLeader()
    state.leaderBallot = ballot
    state.heardAt = clock.now
    this.#election.onLeaderHeard()
    return true
  }

  /**
   * Whether the message is newer than all earlier messages from leaders. It is newer if its ballot is higher than
   * `newest.ballot`. With an equal ballot, its heartbeat number or slot index must be the highest so far. A message
   * with a lower ballot is never new.
   */
  #isNew(ballot: Ballot, { sequence = 0, index = 0 }: { readonly sequence?: number; readonly index?: Index }): boolean {
    const { newest } = this.#state
    const order = compareBallots(ballot, newest.ballot)
    if (order < 0 || (order === 0 && sequence <= newest.sequence && index <= newest.index)) return false
    this.#state.newest =
      order > 0
        ? { ballot, sequence, index }
        : { ballot, sequence: Math.max(sequence, newest.sequence), index: Math.max(index, newest.index) }
    return true
  }

  /** Steps down if this node is the leader and its own ballot is lower than `ballot`. */
  #yieldTo(ballot: Ballot): void {
    const { leading } = this.#state
    if (leading !== undefined && compareBallots(leading.ballot, ballot) < 0) this.#stopLeading('a higher ballot was seen')
  }

  #stopLeading(why: string): void {
    this.#core.outbox.trace('stopsLeading', { why })
    this.#leader.end()
    this.#election.resetTimer(2)
  }

  #forgetLeader(): void {
    this.#state.leaderBallot = noBallot
    this.#requests.expire(Number.POSITIVE_INFINITY)
  }
}

/**
 * Elects the leader. When a node has not heard from a leader, it first asks the other nodes whether it would win an
 * election (pre-vote). Nodes that are still in contact with a leader say no, so a node that rejoins after a network
 * failure does not disrupt the cluster. After winning the pre-vote, the candidate runs phase 1 for all undecided slots.
 * Only the promises decide who leads. Pre-votes and timeouts merely avoid unnecessary elections.
 */
import { drawRandom, type NodeId } from '@synod/codec'
import { type Ballot, ballotText, compareBallots, sameBallot, type ReportedSlot } from '@synod/consensus/core-parts'
import type { Index } from '@synod/log'
import type { Core } from './core.ts'
import type { MessageOf } from './messages.ts'

export interface ElectionState {
  phase: 'None' | 'PreVoting' | 'Preparing'
  /** The highest round of all ballots that this node has seen. */
  highestRound: number
  /**
   * The election timer. It started at `quietSince` and runs for `timeoutMs`. If it expires before the node hears from a
   * leader, the node becomes a candidate.
   */
  quietSince: number
  timeoutMs: number
  /** Identifies the current pre-vote, so that answers to earlier pre-votes can be ignored. */
  attempt: number
  grants: Set<NodeId>
  candidacy: Candidacy | undefined
}

interface Candidacy {
  readonly ballot: Ballot
  readonly from: Index
  /** For each node that has promised, the index up to which that node knows all decisions. */
  promised: Map<NodeId, Index>
  /** The vote with the highest ballot that was reported for each index. */
  reported: Map<Index, ReportedSlot>
  sentAt: number
}

export function startElection(highestRound: number): ElectionState {
  return { phase: 'None', highestRound, quietSince: 0, timeoutMs: 0, attempt: 0, grants: new Set(), candidacy: undefined }
}

export class Election {
  readonly #core: Core
  readonly #state: ElectionState
  readonly #onCandidate: () => void
  readonly #onWon: (candidacy: Candidacy) => void

  constructor(core: Core, state: ElectionState, onCandidate: () => void, onWon: (candidacy: Candidacy) => void) {
    this.#core = core
    this.#state = state
    this.#onCandidate = onCandidate
    this.#onWon = onWon
  }

  get isCandidate(): boolean {
    return this.#state.phase !== 'None'
  }

  noteRound(ballot: Ballot): void {
    this.#state.highestRound = Math.max(this.#state.highestRound, ballot.round)
  }

  /** Ends the candidacy, and restarts the election timer with a random timeout that is scaled by `factor`. */
  resetTimer(factor = 1): void {
    const state = this.#state
    state.phase = 'None'
    state.candidacy = undefined
    state.quietSince = this.#core.clock.now
    state.timeoutMs = this.#core.settings.electionTimeoutMs * (1 + drawRandom(this.#core.random)) * factor
  }

  /** Records that a leader has sent a message, which ends any candidacy of this node. */
  onLeaderHeard(): void {
    if (this.isCandidate) this.resetTimer()
    this.#state.quietSince = this.#core.clock.now
  }

  onTick(): void {
    const state = this.#state
    const { clock, outbox, settings } = this.#core
    const { candidacy } = state
    if (clock.now - state.quietSince >= state.timeoutMs) {
      // Do not start an election if this node's disk is stuck, because such a node must not lead.
      if (outbox.isStalled(settings.electionTimeoutMs)) this.resetTimer()
      else this.#preVote()
    } else if (candidacy !== undefined && clock.now - candidacy.sentAt >= settings.retransmitMs) {
      this.#sendPrepare(
        candidacy,
        this.#core.outbox.others.filter((node) => !candidacy.promised.has(node)),
      )
    }
  }

  #preVote(): void {
    const { options, outbox, window } = this.#core
    const state = this.#state
    this.#onCandidate()
    this.resetTimer()
    state.phase = 'PreVoting'
    state.attempt++
    state.grants = new Set([options.self])
    outbox.send(outbox.others, { kind: 'preVote', boot: options.boot, attempt: state.attempt, decidedThrough: window.decidedThrough })
    if (options.quorums.phase1(state.grants)) this.prepare()
  }

  /**
   * Answers a pre-vote request. Refuses it if this node is still in contact with a leader, because an election would
   * disrupt that leader. Also refuses it if the candidate is too far behind, or if this node's disk is stuck.
   */
  onPreVote(from: NodeId, { boot, attempt, decidedThrough }: MessageOf<'preVote'>, hearsLeader: boolean): void {
    const { outbox, settings, window } = this.#core
    const isFit = window.decidedThrough - decidedThrough <= settings.farBehindMax
    const granted = isFit && /* @fault pre-vote-against-a-leader */ !hearsLeader && !outbox.isStalled(settings.electionTimeoutMs)
    outbox.send([from], { kind: 'preVoteReply', boot, attempt, granted, promised: window.promised, decidedThrough: window.decidedThrough })
  }

  onPreVoteReply(from: NodeId, reply: MessageOf<'preVoteReply'>): void {
    const { options, learner } = this.#core
    const state = this.#state
    this.noteRound(reply.promised)
    if (reply.boot !== options.boot || reply.attempt !== state.attempt) return
    if (!reply.granted) return learner.catchUpTo(reply.decidedThrough, from)
    if (state.phase !== 'PreVoting') return
    state.grants.add(from)
    if (options.quorums.phase1(state.grants)) this.prepare()
  }

  /** Starts phase 1 with a ballot that is higher than any this node has seen. */
  prepare(): void {
    const { options, outbox, window, clock } = this.#core
    const state = this.#state
    state.phase = 'Preparing'
    state.quietSince = clock.now
    const ballot = {
      round: Math.max(state.highestRound, window.promised.round) + 1,
      node: options.self,
      boot: /* @fault ballot-without-boot-multi */ options.boot,
    }
    this.noteRound(ballot)
    state.candidacy = { ballot, from: window.decidedThrough + 1, promised: new Map(), reported: new Map(), sentAt: clock.now }
    outbox.trace('prepare', { ballot: ballotText(ballot), from: state.candidacy.from })
    this.#sendPrepare(state.candidacy, options.members)
  }

  onPromise(from: NodeId, { ballot, decidedThrough, slots }: MessageOf<'promise'>): void {
    const { candidacy } = this.#state
    if (candidacy === undefined || !sameBallot(candidacy.ballot, ballot) || candidacy.promised.has(from)) return
    candidacy.promised.set(from, decidedThrough)
    for (const slot of slots) {
      const best = candidacy.reported.get(slot.index)
      if (
        best === undefined ||
        (!best.decided && (slot.decided || /* @fault lowest-ballot-wins-multi */ compareBallots(slot.ballot, best.ballot) > 0))
      )
        candidacy.reported.set(slot.index, slot)
    }
    if (!this.#core.options.quorums.phase1(new Set(candidacy.promised.keys()))) return
    this.resetTimer()
    this.#onWon(candidacy)
  }

  onNack({ ballot, promised }: MessageOf<'nack'>): void {
    this.noteRound(promised)
    const { candidacy } = this.#state
    if (candidacy !== undefined && sameBallot(candidacy.ballot, ballot)) this.resetTimer()
  }

  #sendPrepare(candidacy: Candidacy, to: readonly NodeId[]): void {
    candidacy.sentAt = this.#core.clock.now
    this.#core.outbox.send(to, { kind: 'prepare', ballot: candidacy.ballot, scope: 'suffix', index: candidacy.from })
  }
}

/**
 * Elects the leader. When a node has not heard from a leader, it first asks the other nodes whether it would win an
 * election (pre-vote; Ongaro's thesis, section 9.6). Nodes that are still in contact with a leader say no, so a node
 * that rejoins after a network failure does not disrupt the cluster. A pre-vote is not binding: only the real votes
 * decide who leads.
 */
import { drawRandom, type NodeId } from '@synod/codec'
import type { Core } from './core.ts'
import type { MessageOf } from './messages.ts'

export interface ElectionState {
  phase: 'None' | 'PreVoting' | 'Voting'
  /**
   * The election timer. It started at `quietSince` and runs for `timeoutMs`. If it expires before the node hears from a
   * leader, the node becomes a candidate.
   */
  quietSince: number
  timeoutMs: number
  /** Identifies the latest request for votes, so that answers to earlier requests can be ignored. */
  attempt: number
  askedAt: number
  answered: Set<NodeId>
  granted: Set<NodeId>
}

export function startElection(): ElectionState {
  return { phase: 'None', quietSince: 0, timeoutMs: 0, attempt: 0, askedAt: 0, answered: new Set(), granted: new Set() }
}

interface ElectionEvents {
  /** Called when the node asks for pre-votes. */
  readonly preVote: () => void
  /** Called when the node becomes a candidate. Must enter a new term and vote for this node. */
  readonly becomeCandidate: () => void
  readonly won: () => void
}

export class Election {
  readonly #core: Core
  readonly #state: ElectionState
  readonly #on: ElectionEvents

  constructor(core: Core, state: ElectionState, on: ElectionEvents) {
    this.#core = core
    this.#state = state
    this.#on = on
  }

  get isCandidate(): boolean {
    return this.#state.phase !== 'None'
  }

  /** Ends the candidacy, and restarts the election timer with a random timeout that is scaled by `factor`. */
  resetTimer(factor = 1): void {
    const state = this.#state
    state.phase = 'None'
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
    if (clock.now - state.quietSince >= state.timeoutMs) {
      this.resetTimer()
      // Do not start an election if this node's disk is stuck, because such a node must not lead.
      if (outbox.isStalled(settings.electionTimeoutMs)) return
      this.#on.preVote()
      this.#start('PreVoting')
    } else if (this.isCandidate && clock.now - state.askedAt >= settings.heartbeatMs / 2) {
      // Ask again, because a node that has not answered may have opened this epoch too late to get the request.
      this.#ask()
    }
  }

  /** Becomes a candidate in a new term. */
  becomeCandidate(): void {
    this.#on.becomeCandidate()
    this.#start('Voting')
  }

  onRequestVote(from: NodeId, request: MessageOf<'requestVote'>, hearsLeader: boolean): void {
    const { log, outbox, settings } = this.#core
    const { boot, attempt, isPreVote } = request
    const isFit = log.isCoveredBy(request.last, request.lastTerm)
    const answer = (granted: boolean): MessageOf<'vote'> => {
      return { kind: 'vote', term: log.term, boot, attempt, granted, decidedThrough: log.decidedThrough }
    }
    if (isPreVote) {
      const granted =
        isFit &&
        request.term > log.term &&
        /* @fault raft-pre-vote-against-a-leader */ !hearsLeader &&
        !outbox.isStalled(settings.electionTimeoutMs)
      return outbox.send([from], answer(granted))
    }
    if (!isFit || request.term < log.term || /* @fault raft-votes-twice */ (log.votedFor ?? from) !== from)
      return outbox.send([from], answer(false))
    if (log.votedFor === undefined) log.enter(log.term, from)
    this.onLeaderHeard()
    outbox.answer(from, answer(true))
  }

  onVote(from: NodeId, { boot, attempt, granted }: MessageOf<'vote'>): void {
    const { options } = this.#core
    const state = this.#state
    // @fault raft-stale-vote-counted
    if (!this.isCandidate || boot !== options.boot || attempt !== state.attempt) return
    state.answered.add(from)
    if (granted) state.granted.add(from)
    // Two phase-1 quorums need not have a member in common, but a term must have only one leader. So the votes have to
    // be a phase-2 quorum as well. With majorities, the two conditions are the same.
    if (!options.quorums.phase1(state.granted) || !options.quorums.phase2(state.granted)) {
      // If all nodes have answered, this node has lost. Try again soon, because a split vote may have left this
      // term without a leader.
      if (state.phase === 'Voting' && state.answered.size === options.members.length) this.resetTimer(0.25)
      return
    }
    if (state.phase === 'PreVoting') return this.becomeCandidate()
    this.resetTimer()
    this.#on.won()
  }

  #start(phase: 'PreVoting' | 'Voting'): void {
    const { options, log, outbox } = this.#core
    const state = this.#state
    Object.assign(state, { phase, attempt: state.attempt + 1, answered: new Set(), granted: new Set() })
    const { attempt } = state
    // Even the node's own vote counts only when it is durable.
    outbox.answer(options.self, {
      kind: 'vote',
      term: log.term,
      boot: options.boot,
      attempt,
      granted: true,
      decidedThrough: log.decidedThrough,
    })
    this.#ask()
  }

  #ask(): void {
    const { options, log, outbox, clock } = this.#core
    const state = this.#state
    const isPreVote = state.phase === 'PreVoting'
    const term = log.term + (isPreVote ? 1 : 0)
    state.askedAt = clock.now
    for (const node of outbox.others) {
      if (state.answered.has(node)) continue
      const lastTerm = log.termAt(log.last) ?? 0
      outbox.answer(node, { kind: 'requestVote', term, isPreVote, boot: options.boot, attempt: state.attempt, last: log.last, lastTerm })
    }
  }
}

/**
 * A follower accepts entries from its leader if they continue its own log. The leader also sends its decided index. The
 * follower marks entries up to that index as decided, but only where its own log is known to match the leader's. Slots
 * that are too old for the leader to send are fetched by the runtime.
 */
import { invariant } from '@synod/consensus/core-parts'
import type { Index } from '@synod/log'
import type { NodeId } from '@synod/codec'
import type { Core } from './core.ts'
import type { MessageOf } from './messages.ts'

export interface FollowerState {
  /** The leader of this term. Undefined if it is unknown, or if this node has given up on it. */
  leader: NodeId | undefined
  heardAt: number
  /**
   * The highest sequence number received from the leader in this term. A message with a lower number may have been
   * delayed, so it does not prove that the leader is still alive.
   */
  sequence: number
  /** The index up to which this node's log is known to match the current leader's. */
  matched: Index
  /** The index to catch up to. Everything up to it is decided, and `peer` has those decisions. */
  target: Index
  peer: NodeId | undefined
  /**
   * `seenThrough` is the decided index as of the last tick. `fetchAt` is a deadline: if the decided index has not
   * advanced by then, this node fetches the missing entries.
   */
  seenThrough: Index
  fetchAt: number
}

export function startFollower(decidedThrough: Index): FollowerState {
  return {
    leader: undefined,
    heardAt: 0,
    sequence: 0,
    matched: decidedThrough,
    target: 0,
    peer: undefined,
    seenThrough: decidedThrough,
    fetchAt: 0,
  }
}

export class Follower {
  readonly #core: Core
  readonly #state: FollowerState

  constructor(core: Core, state: FollowerState) {
    this.#core = core
    this.#state = state
  }

  get leader(): NodeId | undefined {
    return this.#state.leader
  }

  get knownThrough(): Index {
    return Math.max(this.#state.target, this.#core.log.decidedThrough)
  }

  hearsLeader(withinMs: number): boolean {
    return this.#state.leader !== undefined && this.#core.clock.now - this.#state.heardAt < withinMs
  }

  onNewTerm(): void {
    Object.assign(this.#state, { leader: undefined, sequence: 0, matched: this.#core.log.decidedThrough })
  }

  forgetLeader(): void {
    this.#state.leader = undefined
  }

  /** Records that the leader is alive, unless the message is old. Returns whether the message is new. */
  onHeard(leader: NodeId, sequence: number): boolean {
    const state = this.#state
    invariant(state.leader === undefined || state.leader === leader, () => `${state.leader} and ${leader} lead term ${this.#core.log.term}`)
    // @fault raft-replay-keeps-a-dead-leader
    if (sequence <= state.sequence) return false
    Object.assign(state, { leader, sequence, heardAt: this.#core.clock.now })
    return true
  }

  onAppend(from: NodeId, { term, sequence, commit, ...sent }: MessageOf<'append'>): void {
    const { log, outbox } = this.#core
    // Skip the entries that are already decided here. Only the last of them has to be compared with the leader's log:
    // if it matches, so do all earlier entries.
    // @fault committed-suffix-truncated
    const known = Math.max(0, log.decidedThrough - sent.previous)
    if (known > sent.entries.length) {
      // All entries in the message are already decided here. Either the message is old, or the leader does not know
      // which entries this node has fetched. A message without entries still needs an answer: the leader sends such a
      // message to ask how much of the log this node has.
      const hint = log.decidedThrough + 1
      if (sent.entries.length === 0) outbox.send([from], { kind: 'conflict', term, sequence, previous: sent.previous, hint, hintTerm: 0 })
      return
    }
    const previous = sent.previous + known
    const previousTerm = sent.entries[known - 1]?.term ?? sent.previousTerm
    const ownTerm = log.termAt(previous)
    // @fault raft-gapped-append-acknowledged
    if (ownTerm === previousTerm) {
      log.write(previous, sent.entries.slice(known))
      const match = sent.previous + sent.entries.length
      this.#state.matched = Math.max(this.#state.matched, match)
      // @fault raft-acknowledges-before-sync
      outbox.answer(from, { kind: 'appended', term, match })
    } else if (previous > log.decidedThrough) {
      let hint = Math.min(previous, log.last + 1)
      while (ownTerm !== undefined && hint - 1 > log.decidedThrough && log.termAt(hint - 1) === ownTerm) hint--
      outbox.send([from], { kind: 'conflict', term, sequence, previous, hint, hintTerm: ownTerm ?? 0 })
    }
    // If neither branch was taken, the entry at `previous` is decided here, but the sender has a different entry there.
    // So a newer leader has replaced the sender, and the sender does not know that yet.
    this.onCommit(commit, from)
  }

  onCommit(commit: Index, leader: NodeId): void {
    this.#core.log.decide(Math.min(commit, /* @fault raft-commit-without-a-match */ this.#state.matched))
    this.catchUpTo(commit, leader)
  }

  /**
   * Records that a peer has every decision up to `target`. Missing decisions are fetched if they do not arrive soon.
   */
  catchUpTo(target: Index, peer: NodeId): void {
    if (target > this.#core.log.decidedThrough && target >= this.#state.target) Object.assign(this.#state, { target, peer })
  }

  learn(index: Index, term: number, entry: Uint8Array): void {
    const { log } = this.#core
    if (index !== log.decidedThrough + 1) return
    log.learn(index, { term, entry })
    this.#state.matched = Math.min(Math.max(this.#state.matched, index), log.last)
  }

  onTick(): void {
    const state = this.#state
    const { clock, log, outbox, settings } = this.#core
    const { decidedThrough } = log
    if (state.seenThrough !== decidedThrough || state.target <= decidedThrough) {
      state.seenThrough = decidedThrough
      state.fetchAt = clock.now + settings.heartbeatMs
    } else if (clock.now >= state.fetchAt) {
      state.fetchAt = clock.now + settings.electionTimeoutMs
      const { target, peer } = state
      outbox.emit({ kind: 'fetch', from: decidedThrough + 1, to: target, ...(peer !== undefined && { peer }) })
      // The peer may be dead and never answer this fetch. Forget the peer, so that the next fetch can go to any peer.
      state.peer = undefined
    }
  }
}

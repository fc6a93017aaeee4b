/**
 * Learns decisions. There are four ways to learn one: (1) a quorum votes for this node's proposal; (2) a message
 * contains the decision; (3) a leader's commit index covers an entry that was accepted under that leader's ballot; (4)
 * the runtime fetches the entry from a peer. Merely accepting an entry never counts as a decision. If this node is
 * missing decided slots, the runtime fetches them, but only after a short wait, because most of them are already on
 * their way.
 */
import { type Bytes, bytesEqual, type NodeId } from '@synod/codec'
import type { Index } from '@synod/log'
import { compareBallots, noBallot, sameBallot, type Ballot } from './ballot.ts'
import type { CoreSettings } from './core-settings.ts'
import { invariant } from './invariant.ts'
import type { Clock, Outbox } from './outbox.ts'
import type { SlotWindow } from './slot-window.ts'

/**
 * The learner's timeouts. It waits `heartbeatMs` before it fetches missing slots. A fetch counts as failed after
 * `electionTimeoutMs`.
 */
type LearnerTimes = Pick<CoreSettings, 'heartbeatMs' | 'electionTimeoutMs'>

export interface LearnerState {
  /**
   * The newest commit index received from a leader, with that leader's ballot. Everything up to the index is decided,
   * and stays decided even if the leader changes.
   */
  commit: { ballot: Ballot; index: Index }
  /** The index to catch up to. Everything up to it is decided, and `peer` has those decisions. */
  target: Index
  peer: NodeId | undefined
  /**
   * `seenThrough` is the value of `decidedThrough` at the last tick. `stuckSince` is when `seenThrough` last changed,
   * or when this node fell behind `target`, whichever is later.
   */
  seenThrough: Index
  stuckSince: number
  fetchedTo: Index
  fetchedAt: number
  wasFetchEmpty: boolean
}

export function startLearner(decidedThrough: Index): LearnerState {
  const commit = { ballot: noBallot, index: 0 }
  return {
    commit,
    target: 0,
    peer: undefined,
    seenThrough: decidedThrough,
    stuckSince: 0,
    fetchedTo: 0,
    fetchedAt: 0,
    wasFetchEmpty: false,
  }
}

export class Learner {
  /** Called for each slot that is learned. */
  onLearned: (index: Index, entry: Bytes) => void = () => {}
  readonly #state: LearnerState
  readonly #times: LearnerTimes
  readonly #window: SlotWindow
  readonly #outbox: Outbox<unknown>
  readonly #clock: Clock

  constructor(state: LearnerState, times: LearnerTimes, window: SlotWindow, outbox: Outbox<unknown>, clock: Clock) {
    this.#state = state
    this.#times = times
    this.#window = window
    this.#outbox = outbox
    this.#clock = clock
  }

  /**
   * Records that the entry is decided at the index. With `mustHold`, the entry is stored even if the slot window is
   * full, because the caller has its own limits. `chosenAt` is the ballot under which the entry was chosen, if known.
   */
  learn(
    index: Index,
    entry: Bytes,
    { mustHold = false, chosenAt }: { readonly mustHold?: boolean; readonly chosenAt?: Ballot } = {},
  ): void {
    this.#learnOne(index, entry, mustHold, chosenAt)
    this.#followCommit()
  }

  /** Records a decision that the runtime has fetched from a peer. */
  onFetched(index: Index, entry: Bytes): void {
    if (!this.#window.isDecided(index)) this.#state.wasFetchEmpty = false
    this.learn(index, entry)
  }

  onCommit(ballot: Ballot, index: Index, peer: NodeId): void {
    const { commit } = this.#state
    const order = compareBallots(ballot, commit.ballot)
    if (order > 0 || (order === 0 && index > commit.index)) this.#state.commit = { ballot, index }
    this.#followCommit()
    this.catchUpTo(index, peer)
  }

  /**
   * Records that a peer has every decision up to `target`. Missing decisions are fetched if they do not arrive soon.
   */
  catchUpTo(target: Index, peer: NodeId): void {
    if (target <= this.#state.target || target <= this.#window.decidedThrough) return
    if (this.#state.target <= this.#window.decidedThrough) this.#state.stuckSince = this.#clock.now
    this.#state.target = target
    this.#state.peer = peer
  }

  /** The highest index up to which some node is known to have every decision. */
  get knownThrough(): Index {
    return Math.max(this.#state.target, this.#window.decidedThrough)
  }

  /**
   * Whether the last fetch returned nothing, and some of its slots are still missing. While this flag is set, a core
   * without a leader runs its own rounds for those slots instead of waiting for a peer. Deciding only some of the slots
   * does not clear the flag, or the node would wait for a dead peer again after every round.
   */
  get wasFetchEmpty(): boolean {
    return this.#state.wasFetchEmpty
  }

  onTick(): void {
    const state = this.#state
    const { now } = this.#clock
    const { decidedThrough } = this.#window
    if (state.seenThrough !== decidedThrough) {
      state.seenThrough = decidedThrough
      state.stuckSince = now
    }
    const running = state.fetchedTo > decidedThrough
    if (!running) state.wasFetchEmpty = false
    if (state.target <= decidedThrough) return
    if (running && now - Math.max(state.fetchedAt, state.stuckSince) < this.#times.electionTimeoutMs) return
    if (!running && now - state.stuckSince < this.#times.heartbeatMs) return
    state.wasFetchEmpty = running
    this.fetch(state.target, running ? undefined : state.peer)
  }

  /** Fetches the missing slots up to `to` now, unless a fetch for them was started within the last `heartbeatMs`. */
  fetch(to: Index, peer: NodeId | undefined): void {
    const state = this.#state
    const from = this.#window.decidedThrough + 1
    const recent = this.#clock.now - state.fetchedAt < this.#times.heartbeatMs
    if (to < from || (state.fetchedTo >= to && recent)) return
    state.fetchedTo = to
    state.fetchedAt = this.#clock.now
    this.#outbox.emit({ kind: 'fetch', from, to, ...(peer === undefined ? {} : { peer }) })
  }

  #followCommit(): void {
    const { commit } = this.#state
    for (let next = this.#window.decidedThrough + 1; next <= commit.index; next++) {
      const held = this.#window.get(next)
      if (held === undefined || /* @fault accepted-taken-for-learned-multi */ !sameBallot(held.accepted, commit.ballot)) return
      this.#learnOne(next, held.entry, true, commit.ballot)
    }
  }

  /** Implements `Hear` in Learning.tla. */
  #learnOne(index: Index, entry: Bytes, mustHold: boolean, chosenAt: Ballot | undefined): void {
    const window = this.#window
    if (index <= window.decidedThrough) return
    const held = window.get(index)
    if (held?.decided) {
      invariant(
        bytesEqual(held.entry, entry),
        () => `index ${index} was decided with ${held.entry.length} bytes, and now with ${entry.length} different ones`,
      )
      return
    }
    // Suppose that ballot 5 chose the entry. If this node accepted it under ballot 5, the slot need not be written
    // again: only a higher ballot can overwrite the slot, and every higher ballot proposes the same entry. But if this
    // node accepted it under ballot 3, the slot has to be written again, marked as decided. Otherwise, after a restart,
    // a late accept message from ballot 4 could replace the entry with a different one.
    // @fault row-of-a-lower-ballot-kept
    const accepted = held !== undefined && chosenAt !== undefined && sameBallot(held.accepted, chosenAt) && bytesEqual(held.entry, entry)
    if (!accepted && !mustHold && !window.hasRoom(index, entry.length)) return this.#outbox.trace('windowFull', { index })
    const slot = { promised: held?.promised ?? noBallot, accepted: accepted ? held.accepted : noBallot, decided: true, entry }
    const header = window.header(slot)
    const operations = accepted ? [] : [window.operation(index, slot)]
    window.decide(index, slot)
    if (!accepted) window.persist(operations)
    this.#outbox.emit({ kind: 'decide', index, header, /* @fault canary */ entry })
    this.onLearned(index, entry)
  }
}

/**
 * The Paxos acceptor, used in both modes (`multi` and `basic`). With a leader, one promise covers all slots. Without a
 * leader, each slot has its own promise. A promise or a vote leaves the node only when it is durable.
 */
import { bytesEqual, type NodeId } from '@synod/codec'
import {
  type Ballot,
  ballotText,
  compareBallots,
  invariant,
  noBallot,
  type Outbox,
  sameBallot,
  type SlotWindow,
} from '@synod/consensus/core-parts'
import type { Index, StoreOperation } from '@synod/log'
import type { MessageOf, PaxosMessage, ProposedSlot } from './messages.ts'

export class Acceptor {
  readonly #window: SlotWindow
  readonly #outbox: Outbox<PaxosMessage>

  constructor(window: SlotWindow, outbox: Outbox<PaxosMessage>) {
    this.#window = window
    this.#outbox = outbox
  }

  /**
   * Phase 1 for `index` and all later indexes. After the promise, nothing with a lower ballot is accepted at any index.
   */
  onPrepareSuffix(from: NodeId, { ballot, index }: MessageOf<'prepare'>): void {
    const window = this.#window
    if (compareBallots(ballot, window.promised) < 0) return this.#refuse(from, ballot, index, window.promised)
    if (compareBallots(ballot, window.promised) > 0) /* @fault promise-not-persisted-multi */ window.persist([window.raisePromise(ballot)])
    this.#outbox.answer(from, {
      kind: 'promise',
      ballot,
      index,
      decidedThrough: /* @fault promise-hides-what-is-decided-multi */ window.decidedThrough,
      slots: window.report(index),
    })
  }

  /** Phase 1 for one slot. Implements `Promise` in Paxos.tla. */
  onPrepareSlot(from: NodeId, { ballot, index }: MessageOf<'prepare'>): void {
    const window = this.#window
    // @fault promise-hides-what-is-decided-basic
    if (window.answerDecided(from, index)) return
    const promised = window.promisedAt(index)
    if (compareBallots(ballot, promised) < 0) return this.#refuse(from, ballot, index, promised)
    const held = window.get(index) ?? { promised: noBallot, accepted: noBallot, decided: false, entry: new Uint8Array(0) }
    if (compareBallots(ballot, promised) > 0) {
      if (!window.hasRoom(index, held.entry.length)) return this.#outbox.trace('windowFull', { index })
      // @fault promise-not-persisted-basic
      window.persist([window.put(index, { ...held, promised: ballot })])
    }
    const slots = held.accepted.round > 0 ? [{ index, ballot: held.accepted, decided: false, entry: held.entry }] : []
    this.#outbox.answer(from, { kind: 'promise', ballot, index, decidedThrough: window.decidedThrough, slots })
  }

  /** Phase 2 under a leader's ballot. Implements `Accept` in Learning.tla. */
  onAcceptSuffix(from: NodeId, { ballot, commit, slots }: MessageOf<'accept'>): void {
    const window = this.#window
    // @fault accept-ballot-multi
    if (compareBallots(ballot, window.promised) < 0) return this.#refuse(from, ballot, slots[0]?.index ?? 0, window.promised)
    // Accepting an entry also raises the promise for all indexes, in the same write.
    // @fault accepting-raises-no-promise-multi
    const operations: StoreOperation[] = compareBallots(ballot, window.promised) > 0 ? [window.raisePromise(ballot)] : []
    const indexes: Index[] = []
    for (const slot of slots) {
      // A slot up to `decidedThrough` counts as accepted, whatever the proposed entry is. To see why this is safe,
      // compare the leader's ballot with the ballot that chose the decided entry. If the leader's ballot is higher, the
      // leader proposes the same entry. If the leader's ballot is lower, the proposed entry may be a different one, but
      // it cannot be chosen: a quorum has promised the higher ballot, and the remaining nodes do not form a quorum.
      if (slot.index <= window.decidedThrough || this.#accept(from, ballot, slot, operations)) indexes.push(slot.index)
    }
    if (operations.length > 0) window.persist(operations)
    // Answer only if some slot is above `commit`. The leader does not need votes for slots that it knows to be decided.
    if (indexes.some((index) => index > commit)) this.#outbox.answer(from, { kind: 'accepted', ballot, indexes })
  }

  /** Phase 2 for individual slots. Implements `Accept` in Paxos.tla. */
  onAcceptSlot(from: NodeId, { ballot, slots }: MessageOf<'accept'>): void {
    const operations: StoreOperation[] = []
    const indexes: Index[] = []
    for (const slot of slots) {
      if (this.#window.answerDecided(from, slot.index)) continue
      const promised = this.#window.promisedAt(slot.index)
      // @fault accept-ballot-basic
      if (compareBallots(ballot, promised) < 0) this.#refuse(from, ballot, slot.index, promised)
      else if (this.#accept(from, ballot, slot, operations)) indexes.push(slot.index)
    }
    if (operations.length > 0) this.#window.persist(operations)
    if (indexes.length > 0) this.#outbox.answer(from, { kind: 'accepted', ballot, indexes })
  }

  #accept(from: NodeId, ballot: Ballot, { index, entry }: ProposedSlot, operations: StoreOperation[]): boolean {
    const window = this.#window
    const held = window.get(index)
    if (held?.decided) {
      if (bytesEqual(held.entry, entry)) return true
      this.#outbox.send([from], { kind: 'decision', index, entry: held.entry })
      return false
    }
    if (held !== undefined && sameBallot(held.accepted, ballot)) {
      invariant(bytesEqual(held.entry, entry), () => `two values at index ${index} under ballot ${ballotText(ballot)}`)
      return true
    }
    if (!window.hasRoom(index, entry.length)) {
      this.#outbox.trace('windowFull', { index })
      return false
    }
    // @fault vote-not-persisted
    operations.push(
      window.put(index, { promised: /* @fault accepting-raises-no-promise-basic */ ballot, accepted: ballot, decided: false, entry }),
    )
    return true
  }

  #refuse(from: NodeId, ballot: Ballot, index: Index, promised: Ballot): void {
    this.#outbox.send([from], { kind: 'nack', ballot, index, promised })
  }
}

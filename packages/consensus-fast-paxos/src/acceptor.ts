/** The acceptor. It sends an answer only after the state reported in that answer is durable. */
import { bytesEqual, type NodeId } from '@synod/codec'
import {
  ballotText,
  compareBallots,
  invariant,
  noBallot,
  sameBallot,
  type Ballot,
  type HeldSlot,
  type Outbox,
  type SlotWindow,
} from '@synod/consensus/core-parts'
import type { Index } from '@synod/log'
import { fastRound } from './forced-vote.ts'
import type { FastPaxosMessage, MessageOf } from './messages.ts'

const emptySlot: HeldSlot = { promised: noBallot, accepted: noBallot, decided: false, entry: new Uint8Array(0) }

export class Acceptor {
  readonly #window: SlotWindow
  readonly #outbox: Outbox<FastPaxosMessage>

  constructor(window: SlotWindow, outbox: Outbox<FastPaxosMessage>) {
    this.#window = window
    this.#outbox = outbox
  }

  onPrepare(from: NodeId, { ballot, index }: MessageOf<'prepare'>): void {
    if (this.#window.answerDecided(from, index)) return
    const held = this.#window.get(index) ?? emptySlot
    const order = compareBallots(ballot, held.promised)
    if (order < 0) return this.#refuse(from, ballot, index, held.promised)
    if (order > 0 && !this.#hold(index, { ...held, promised: ballot })) return
    this.#outbox.answer(from, { kind: 'promise', ballot, index, accepted: held.accepted, entry: held.entry })
  }

  /** Implements `Accept` in FastPaxos.tla. */
  onAccept(from: NodeId, { ballot, index, entry }: MessageOf<'accept'>): void {
    if (this.#window.answerDecided(from, index)) return
    const held = this.#window.get(index) ?? emptySlot
    // After its first vote or promise for a slot, a node casts no new vote in that slot's fast round.
    // @fault second-vote-in-a-fast-round
    const isOpen = ballot.round === fastRound ? held.promised.round === 0 : compareBallots(ballot, held.promised) >= 0
    if (sameBallot(held.accepted, ballot) && sameBallot(held.promised, ballot))
      invariant(bytesEqual(held.entry, entry), () => `two values at index ${index} under ballot ${ballotText(ballot)}`)
    else if (!isOpen) return this.#refuse(from, ballot, index, held.promised)
    else if (!this.#hold(index, { promised: ballot, accepted: ballot, decided: false, entry })) return
    this.#outbox.answer(from, { kind: 'accepted', ballot, index })
  }

  #hold(index: Index, slot: HeldSlot): boolean {
    const hasRoom = this.#window.hasRoom(index, slot.entry.length)
    if (hasRoom) /* @fault fast-vote-not-persisted */ this.#window.persist([this.#window.put(index, slot)])
    else this.#outbox.trace('windowFull', { index })
    return hasRoom
  }

  /**
   * Sends a refusal. Like a vote, it waits until earlier writes are durable. Otherwise, it could overtake this node's
   * earlier vote for the same ballot.
   */
  #refuse(from: NodeId, ballot: Ballot, index: Index, promised: Ballot): void {
    this.#outbox.answer(from, { kind: 'nack', ballot, index, promised })
  }
}

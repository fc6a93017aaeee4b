/**
 * The window holds the slots above `decidedThrough`, the index up to which everything is decided. These slots contain
 * promises, accepted values, and decisions that arrived out of order. The acceptor and the learner share the window,
 * because an accepted entry and a learned one use the same row in the store. Lower slots are not kept, because the
 * runtime has them.
 */
import { ByteReader, type Bytes, bytesEqual, ByteWriter, type NodeId } from '@synod/codec'
import type { Index, StoreOperation } from '@synod/log'
import type { ProtocolOptions } from '../protocol.ts'
import { ballotText, compareBallots, noBallot, readBallot, writeBallot, type Ballot } from './ballot.ts'
import type { SlotSettings } from './core-settings.ts'
import { invariant } from './invariant.ts'
import type { Outbox } from './outbox.ts'
import { decodeSlotHeader, encodeSlotHeader, type SlotHeader } from './slot-header.ts'

export interface HeldSlot extends SlotHeader {
  readonly entry: Bytes
}

/** A slot as an acceptor reports it in a promise. */
export interface ReportedSlot {
  readonly index: Index
  /** The ballot under which the entry was accepted. Meaningless if the entry is decided. */
  readonly ballot: Ballot
  readonly decided: boolean
  readonly entry: Bytes
}

type WindowBounds = Pick<SlotSettings, 'heldMax' | 'heldBytesMax'>

export interface WindowState {
  /**
   * The ballot that this node has promised for all indexes. An individual slot may have a higher promise of its own.
   */
  promised: Ballot
  slots: Map<Index, HeldSlot>
  heldBytes: number
  /** Every index up to this one is known to be decided. */
  decidedThrough: Index
  /** The highest index that is known to be decided. */
  decidedHigh: Index
}

/**
 * The replies to a proposal for a decided slot. `decision` contains the decided entry. `ahead` says that the sender
 * knows all decisions up to an index.
 */
type DecisionMessage =
  | { readonly kind: 'decision'; readonly index: Index; readonly entry: Bytes }
  | { readonly kind: 'ahead'; readonly decidedThrough: Index }

type WindowOutbox = Pick<Outbox<DecisionMessage>, 'emit' | 'persist' | 'send'>

const promisedKey = 'promised'
const largeBytesMin = 64 * 1024

/** Throws a MalformedError if the store was written in a different format. */
export function recoverWindow(options: ProtocolOptions): WindowState {
  const { recovered, members } = options
  const slots = new Map<Index, HeldSlot>()
  for (const { index, header, entry } of recovered.window) {
    if (index > recovered.decidedThrough) slots.set(index, { ...decodeSlotHeader(header, members), entry })
  }
  const meta = recovered.meta.get(promisedKey)
  const reader = meta === undefined ? undefined : new ByteReader(meta)
  const promised = reader === undefined ? noBallot : readBallot(reader, members)
  reader?.end()
  return {
    promised,
    slots,
    heldBytes: [...slots.values()].reduce((sum, slot) => sum + slot.entry.length, 0),
    decidedThrough: recovered.decidedThrough,
    decidedHigh: Math.max(recovered.decidedThrough, ...[...slots].filter(([, slot]) => slot.decided).map(([index]) => index)),
  }
}

export class SlotWindow {
  readonly #options: ProtocolOptions
  readonly #bounds: WindowBounds
  readonly #state: WindowState
  readonly #outbox: WindowOutbox

  constructor(options: ProtocolOptions, bounds: WindowBounds, state: WindowState, outbox: WindowOutbox) {
    this.#options = options
    this.#bounds = bounds
    this.#state = state
    this.#outbox = outbox
  }

  get decidedThrough(): Index {
    return this.#state.decidedThrough
  }

  get decidedHigh(): Index {
    return this.#state.decidedHigh
  }

  get promised(): Ballot {
    return this.#state.promised
  }

  promisedAt(index: Index): Ballot {
    const own = this.#state.slots.get(index)?.promised ?? noBallot
    return compareBallots(own, this.#state.promised) > 0 ? own : this.#state.promised
  }

  get(index: Index): HeldSlot | undefined {
    return this.#state.slots.get(index)
  }

  isDecided(index: Index): boolean {
    return index <= this.#state.decidedThrough || this.#state.slots.get(index)?.decided === true
  }

  /**
   * If this node knows that the slot is decided, tells the proposer and returns true. Otherwise, returns false. The
   * proposer needs this answer because decided slots are dropped from the window. A normal promise would report no vote
   * for a dropped slot, and the proposer could conclude that nothing was ever accepted there.
   */
  answerDecided(from: NodeId, index: Index): boolean {
    if (!this.isDecided(index)) return false
    const early = this.#state.slots.get(index)
    const { decidedThrough } = this.#state
    this.#outbox.send([from], early === undefined ? { kind: 'ahead', decidedThrough } : { kind: 'decision', index, entry: early.entry })
    return true
  }

  /** The highest index with a decided or accepted entry. */
  get acceptedHigh(): Index {
    let high = this.#state.decidedHigh
    for (const [index, slot] of this.#state.slots) if (slot.accepted.round > 0 && index > high) high = index
    return high
  }

  /**
   * Whether the window has room for this entry. The next slot to be decided always has room, so that a full window
   * cannot get stuck.
   */
  hasRoom(index: Index, bytes: number): boolean {
    const { slots, heldBytes, decidedThrough } = this.#state
    if (index === decidedThrough + 1) return true
    const held = slots.get(index)
    return (
      slots.size + (held === undefined ? 1 : 0) <= this.#bounds.heldMax &&
      heldBytes - (held?.entry.length ?? 0) + bytes <= this.#bounds.heldBytesMax
    )
  }

  /**
   * Returns the slots to report in a promise: all accepted or decided slots at or above the index `from`, in ascending
   * order.
   */
  report(from: Index): ReportedSlot[] {
    return [...this.#state.slots]
      .filter(([index, slot]) => index >= from && (slot.decided || slot.accepted.round > 0))
      .toSorted(([left], [right]) => left - right)
      .map(([index, slot]) => ({ index, ballot: slot.accepted, decided: slot.decided, entry: slot.entry }))
  }

  /**
   * Raises the promise, and returns the write that makes it durable. The caller must persist this write before or
   * together with everything that depends on the promise.
   */
  raisePromise(ballot: Ballot): StoreOperation {
    const before = this.#state.promised
    invariant(compareBallots(ballot, before) > 0, () => `promise ${ballotText(before)} lowered to ${ballotText(ballot)}`)
    this.#state.promised = ballot
    const writer = new ByteWriter(32)
    writeBallot(writer, ballot, this.#options.members)
    return { op: 'meta', epoch: this.#options.epoch, key: promisedKey, value: writer.finish() }
  }

  /** Changes a slot, and returns the write that the caller has to persist. */
  put(index: Index, slot: HeldSlot): StoreOperation {
    const operation = this.operation(index, slot)
    this.#hold(index, slot)
    return operation
  }

  /** Returns the write for a slot. If a large entry is already on disk, only the new header is written. */
  operation(index: Index, slot: HeldSlot): StoreOperation {
    const { entry } = slot
    const held = this.#state.slots.get(index)
    const isEntryThere =
      entry.length >= largeBytesMin && held !== undefined && /* @fault another-entry-is-there */ bytesEqual(held.entry, entry)
    const operation = { op: 'slot', epoch: this.#options.epoch, index, header: this.header(slot), entry } as const
    return isEntryThere ? { ...operation, isEntryThere } : operation
  }

  /**
   * Records a decision in memory. The caller must also persist the slot, unless this node voted for the entry in the
   * ballot in which it was chosen.
   */
  decide(index: Index, slot: HeldSlot): void {
    invariant(slot.decided && index > this.#state.decidedThrough, () => `index ${index} decided again below ${this.#state.decidedThrough}`)
    this.#hold(index, slot)
    this.#state.decidedHigh = Math.max(this.#state.decidedHigh, index)
    this.#advance()
  }

  /** Called after a restart. Reports each decided slot in the window to the runtime again. */
  reportRecovered(): void {
    for (const [index, slot] of this.#state.slots)
      if (slot.decided) this.#outbox.emit({ kind: 'decide', index, header: this.header(slot), entry: slot.entry })
    this.#advance()
  }

  /** Raises `decidedThrough` as far as possible, and removes the slots up to that index from the window. */
  #advance(): void {
    // @fault hole-skipped
    for (let next = this.#state.decidedThrough + 1; this.#state.slots.get(next)?.decided; next++) {
      this.#state.heldBytes -= /* @fault hole-skipped-bytes */ this.#state.slots.get(next)!.entry.length
      this.#state.slots.delete(next)
      this.#state.decidedThrough = next
    }
  }

  persist(operations: readonly StoreOperation[]): void {
    this.#outbox.persist(operations, this.#state.decidedThrough)
  }

  header(slot: SlotHeader): Bytes {
    return encodeSlotHeader(slot, this.#options.members)
  }

  #hold(index: Index, slot: HeldSlot): void {
    const held = this.#state.slots.get(index)
    invariant(held === undefined || !held.decided, () => `index ${index} is decided and was written again`)
    invariant(
      held === undefined || compareBallots(slot.promised, held.promised) >= 0,
      () => `promise of index ${index} lowered from ${ballotText(held!.promised)}`,
    )
    this.#state.heldBytes += slot.entry.length - (held?.entry.length ?? 0)
    this.#state.slots.set(index, slot)
  }
}

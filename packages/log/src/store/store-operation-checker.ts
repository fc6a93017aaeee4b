import type { KeptEntry, KeptSlot, Piece, RecoveredEpoch, StoredSlot, StoreOperation } from '../log-store.ts'
import type { Epoch, Index, IndexRange } from '../slot.ts'

/**
 * Validates a batch of operations before any of them is written, and refuses impossible ones. Every LogStore uses this
 * class. It tracks `decidedThrough` as each operation is submitted, because a truncation must never remove a slot at or
 * below that index.
 */
export class StoreOperationChecker {
  readonly #decided = new Map<Epoch, Index>()
  readonly #reclaimed = new Map<Epoch, Index>()

  constructor(recovered: readonly RecoveredEpoch[]) {
    for (const { epoch, decidedThrough, reclaimedThrough } of recovered) {
      this.#decided.set(epoch, decidedThrough)
      if (reclaimedThrough !== undefined) this.#reclaimed.set(epoch, reclaimedThrough)
    }
  }

  /**
   * Throws a RangeError unless every slot of the piece and at least one later slot are decided. After this call, the
   * slots of the piece must not be written again.
   */
  beginReclaim(epoch: Epoch, { from, to }: Piece): void {
    if (!Number.isSafeInteger(to) || to < from) throw noPieceError(epoch, { from, to })
    const decided = this.#decided.get(epoch) ?? 0
    if (to >= decided)
      throw new RangeError(`slots up to ${to} of epoch ${epoch} cannot be reclaimed: the epoch is only decided up to ${decided}`)
    this.#reclaimed.set(epoch, Math.max(to, this.#reclaimed.get(epoch) ?? 0))
  }

  /**
   * Throws a RangeError unless these are valid arguments for `writeKept`. After this call, the range counts as decided
   * and reclaimed.
   */
  beginKept(epoch: Epoch, { from, to }: IndexRange, entries: readonly KeptEntry[]): void {
    const decided = this.#decided.get(epoch) ?? 0
    if (!Number.isSafeInteger(from) || !Number.isSafeInteger(to) || from <= decided || to < from)
      throw new RangeError(
        `slots ${from} to ${to} of epoch ${epoch} cannot be added as reclaimed slots: the epoch is decided up to ${decided}`,
      )
    checkKeptEntries({ from, to }, entries)
    this.#decided.set(epoch, to)
    this.#reclaimed.set(epoch, to)
  }

  /**
   * Throws a RangeError unless these slots can be repaired. `pieces` are the current pieces of the epoch. They show
   * which slots were really reclaimed. The checker's own record cannot show that, because `beginReclaim` also records
   * attempts that later fail.
   */
  checkRepair(epoch: Epoch, slots: readonly Pick<StoredSlot, 'index'>[], pieces: readonly Piece[]): void {
    const decided = this.#decided.get(epoch) ?? 0
    for (const { index } of slots) {
      const isReclaimed = pieces.some(({ from, to, keptBytes }) => keptBytes !== undefined && from <= index && index <= to)
      if (!Number.isSafeInteger(index) || index < 1 || index > decided || isReclaimed)
        throw new RangeError(
          `slot ${index} of epoch ${epoch} cannot be repaired: ${isReclaimed ? 'it was reclaimed' : `the epoch is only decided up to ${decided}`}`,
        )
    }
  }

  /**
   * Throws a RangeError that quotes the first impossible operation. In that case, the checker remembers nothing from
   * the batch.
   */
  check(operations: readonly StoreOperation[]): void {
    const raised = new Map<Epoch, Index>()
    for (const operation of operations) {
      wholeNumber(operation, 'epoch', operation.epoch, operation.op === 'meta' ? 0 : 1)
      if (operation.op === 'meta') continue
      wholeNumber(operation, 'index', operation.index, operation.op === 'decidedThrough' ? 0 : 1)
      const decided = raised.get(operation.epoch) ?? this.#decided.get(operation.epoch) ?? 0
      if (operation.op === 'decidedThrough') raised.set(operation.epoch, Math.max(decided, operation.index))
      if (operation.op === 'truncateFrom' && operation.index <= decided) {
        throw new RangeError(`truncateFrom ${operation.index} in epoch ${operation.epoch}, which is decided up to ${decided}`)
      }
      // @fault reclaimed-slot-written-again
      if (operation.op === 'slot' && operation.index <= (this.#reclaimed.get(operation.epoch) ?? 0)) {
        throw new RangeError(`slot ${operation.index} of epoch ${operation.epoch} may have been reclaimed, so it cannot be written again`)
      }
    }
    for (const [epoch, index] of raised) this.#decided.set(epoch, index)
  }
}

/** The error that `reclaim` throws for a range that it cannot treat as a piece. */
export function noPieceError(epoch: Epoch, { from, to }: IndexRange): RangeError {
  return new RangeError(`there is no piece from ${from} to ${to} in epoch ${epoch}`)
}

function wholeNumber(operation: StoreOperation, name: string, value: number, min: number): void {
  if (!Number.isSafeInteger(value) || value < min) {
    throw new RangeError(`${operation.op} with ${name} ${value}: it must be a whole number from ${min} to 2^53 - 1`)
  }
}

/**
 * Checks one batch of the slots to keep when a piece is reclaimed. The slots and their parts must be in ascending order
 * and within the piece. Throws a RangeError that names the first mistake. `last` is what the call for the previous
 * batch returned, or 0 for the first batch.
 */
export function checkKept({ from, to }: IndexRange, batch: readonly KeptSlot[], last: Index): Index {
  let before = last
  for (const { index, parts } of batch) {
    if (!Number.isSafeInteger(index) || index < from || index > to || index <= before)
      throw new RangeError(`slot ${index} cannot be kept after slot ${before} in a piece from ${from} to ${to}`)
    before = index
    let end = 0
    for (const { offset, length } of parts) {
      const isValid = Number.isInteger(offset) && Number.isInteger(length) && offset >= end && length > 0 && offset + length < 2 ** 30
      if (!isValid) throw new RangeError(`${length} bytes at ${offset} of slot ${index} cannot be kept after byte ${end}`)
      end = offset + length
    }
  }
  return before
}

/** Applies the checks of `checkKept` to all entries of a range. */
export function checkKeptEntries(range: IndexRange, entries: readonly KeptEntry[]): void {
  const slots = entries.map(({ index, parts }) => ({ index, parts: parts.map(({ offset, bytes }) => ({ offset, length: bytes.length })) }))
  checkKept(range, slots, 0)
}

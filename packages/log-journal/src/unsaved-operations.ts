/**
 * The operations that are in the journal, but not yet in the inner store. Only their combined effect is kept. The
 * effects are written to the inner store in batches (`Copy`). An entry that is overwritten or truncated before it is
 * batched never reaches that store. Each effect is tagged with the number of the record that caused it.
 */
import type { Bytes } from '@synod/codec'
import type { Epoch, Index, StoredSlot, StoreOperation } from '@synod/log'

interface Effect<T> {
  readonly value: T
  readonly sequence: number
}

interface UnsavedEpoch {
  /** The slots in the order in which they were written. */
  readonly slots: Map<Index, Effect<StoredSlot>>
  readonly meta: Map<string, Effect<Bytes>>
  /**
   * Truncations that have not been applied to the inner store yet. The inner store still has the truncated slots. A
   * truncation deletes the slot at its index and all later slots.
   */
  truncations: Effect<Index>[]
  decided: Effect<Index> | undefined
}

/**
 * The combined effect of consecutive records, as one write for the inner store. A copy must not be split, because
 * applying only a part of it would produce a state that the log was never in.
 */
interface Copy {
  /** The sequence number of the last journal record that the copy covers. */
  readonly sequence: number
  readonly operations: readonly StoreOperation[]
  /** The size of the records that the copy covers. */
  readonly bytes: number
}

/**
 * The maximum size of the records in one copy, unless a single record is larger. The inner store may have a timeout for
 * writes. If a large backlog were copied in one write, a slow store would time out on every attempt.
 */
export const copyBytesMax = 8 * 1024 * 1024

export class UnsavedOperations {
  readonly #epochs = new Map<Epoch, UnsavedEpoch>()
  /** The copies that the inner store does not have yet, oldest first. */
  readonly #copies: Copy[] = []
  #sequence = 0
  /** The number of the last record that is part of a copy. `#newBytes` is the size of the later records. */
  #packedThrough = 0
  #newBytes = 0

  get bytes(): number {
    return this.#copies.reduce((sum, { bytes }) => sum + bytes, this.#newBytes)
  }

  add(sequence: number, operations: readonly StoreOperation[], bytes: number): void {
    if (this.#newBytes + bytes > copyBytesMax) this.#pack()
    this.#sequence = sequence
    this.#newBytes += bytes
    for (const operation of operations) this.#apply(sequence, operation)
  }

  /** Returns all unsaved operations in batches, oldest first. The inner store must get them in that order. */
  copies(): readonly Copy[] {
    this.#pack()
    return [...this.#copies]
  }

  /** Called when the inner store has the oldest copy. */
  onCopied(): void {
    const { sequence } = this.#copies.shift()!
    for (const [epoch, unsaved] of this.#epochs) {
      for (const [index, slot] of unsaved.slots) {
        if (slot.sequence > sequence) break
        unsaved.slots.delete(index)
      }
      for (const [key, value] of unsaved.meta) if (value.sequence <= sequence) unsaved.meta.delete(key)
      unsaved.truncations = unsaved.truncations.filter((cut) => cut.sequence > sequence)
      if (unsaved.decided !== undefined && unsaved.decided.sequence <= sequence) unsaved.decided = undefined
      if (unsaved.slots.size + unsaved.meta.size + unsaved.truncations.length === 0 && unsaved.decided === undefined)
        this.#epochs.delete(epoch)
    }
  }

  slot(epoch: Epoch, index: Index): StoredSlot | undefined {
    return this.#epochs.get(epoch)?.slots.get(index)?.value
  }

  /** Returns the unsaved slots in this range, in ascending order. */
  slots(epoch: Epoch, from: Index, to: Index): StoredSlot[] {
    const found: StoredSlot[] = []
    for (const { value } of this.#epochs.get(epoch)?.slots.values() ?? []) if (value.index >= from && value.index <= to) found.push(value)
    return found.toSorted((one, other) => one.index - other.index)
  }

  /**
   * Returns the lowest index of any unsaved truncation, or Infinity if there is none. The inner store's slots at or
   * above this index count as deleted.
   */
  voidFrom(epoch: Epoch): Index {
    return Math.min(Infinity, ...(this.#epochs.get(epoch)?.truncations ?? []).map(({ value }) => value))
  }

  meta(epoch: Epoch): ReadonlyMap<string, Bytes> {
    return new Map([...(this.#epochs.get(epoch)?.meta ?? [])].map(([key, { value }]) => [key, value]))
  }

  /** Combines the records after `#packedThrough` into a new `Copy`. */
  #pack(): void {
    if (this.#sequence === this.#packedThrough) return
    const isNew = ({ sequence }: Effect<unknown>): boolean => sequence > this.#packedThrough
    const operations: StoreOperation[] = []
    for (const [epoch, { slots, meta, truncations, decided }] of this.#epochs) {
      const cuts = truncations.filter(isNew).map(({ value }) => value)
      if (cuts.length > 0) operations.push({ op: 'truncateFrom', epoch, index: Math.min(...cuts) })
      for (const slot of slots.values()) if (isNew(slot)) operations.push({ op: 'slot', epoch, ...slot.value })
      for (const [key, effect] of meta) if (isNew(effect)) operations.push({ op: 'meta', epoch, key, value: effect.value })
      if (decided !== undefined && isNew(decided)) operations.push({ op: 'decidedThrough', epoch, index: decided.value })
    }
    this.#copies.push({ sequence: this.#sequence, operations, bytes: this.#newBytes })
    this.#packedThrough = this.#sequence
    this.#newBytes = 0
  }

  #apply(sequence: number, operation: StoreOperation): void {
    const unsaved = this.#of(operation.epoch)
    switch (operation.op) {
      case 'slot': {
        const { index, header, entry } = operation
        // Delete first, so that an overwritten slot moves to the end of the map. The map must stay ordered by record
        // number.
        unsaved.slots.delete(index)
        unsaved.slots.set(index, { value: { index, header, entry }, sequence })
        break
      }
      case 'meta':
        unsaved.meta.set(operation.key, { value: operation.value, sequence })
        break
      case 'truncateFrom':
        for (const index of unsaved.slots.keys()) if (index >= operation.index) unsaved.slots.delete(index)
        unsaved.truncations.push({ value: operation.index, sequence })
        break
      case 'decidedThrough':
        if (operation.index > (unsaved.decided?.value ?? 0)) unsaved.decided = { value: operation.index, sequence }
    }
  }

  #of(epoch: Epoch): UnsavedEpoch {
    let found = this.#epochs.get(epoch)
    if (found === undefined) {
      found = { slots: new Map(), meta: new Map(), truncations: [], decided: undefined }
      this.#epochs.set(epoch, found)
    }
    return found
  }
}

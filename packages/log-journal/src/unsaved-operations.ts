/**
 * The operations that are in the journal, but not yet in the inner store. They are written to that store in
 * batches (`Copy`). Only the combined effect of each batch is kept, so an entry that is overwritten or truncated in the
 * same batch never reaches the store.
 */
import type { Bytes } from '@synod/codec'
import type { Epoch, Index, StoredSlot, StoreOperation } from '@synod/log'
import { MergedOperations } from '@synod/log/store-parts'

/**
 * The combined effect of consecutive records, as one write for the inner store. A copy must not be split, because
 * applying only a part of it would produce a state that the log was never in.
 */
interface Copy {
  /** The sequence number of the last journal record that the copy covers. */
  sequence: number
  readonly merged: MergedOperations
  /** The size of the records that the copy covers. */
  bytes: number
}

/**
 * The maximum size of the records in one copy, unless a single record is larger. The inner store may have a timeout for
 * writes. If a large backlog were copied in one write, a slow store would time out on every attempt.
 */
export const copyBytesMax = 8 * 1024 * 1024

export class UnsavedOperations {
  /** The copies that the inner store does not have yet, oldest first. */
  readonly #copies: Copy[] = []
  /** The newest copy, as long as further records may be added to it. */
  #open: Copy | undefined

  get bytes(): number {
    return this.#copies.reduce((sum, { bytes }) => sum + bytes, 0)
  }

  add(sequence: number, operations: readonly StoreOperation[], bytes: number): void {
    if (this.#open === undefined || this.#open.bytes + bytes > copyBytesMax) {
      this.#open = { sequence, merged: new MergedOperations(), bytes: 0 }
      this.#copies.push(this.#open)
    }
    this.#open.sequence = sequence
    this.#open.bytes += bytes
    for (const operation of operations) this.#open.merged.add(operation)
  }

  /** Returns all unsaved operations in batches, oldest first. The inner store must get them in that order. */
  copies(): readonly { readonly sequence: number; readonly operations: readonly StoreOperation[] }[] {
    this.#open = undefined
    return this.#copies.map(({ sequence, merged }) => ({ sequence, operations: operationsOf(merged) }))
  }

  /** Called when the inner store has the oldest copy. */
  onCopied(): void {
    this.#copies.shift()
  }

  /** Returns the newest version of a slot, unless a later copy truncates it. */
  slot(epoch: Epoch, index: Index): StoredSlot | undefined {
    let found: StoredSlot | undefined
    for (const { merged } of this.#copies) {
      const changes = merged.epochs.get(epoch)
      if (changes === undefined) continue
      if (index >= changes.truncatedFrom) found = undefined
      found = changes.slots.get(index) ?? found
    }
    return found
  }

  /** Returns the unsaved slots in this range, in ascending order. */
  slots(epoch: Epoch, from: Index, to: Index): StoredSlot[] {
    const found = new Map<Index, StoredSlot>()
    for (const { merged } of this.#copies) {
      const changes = merged.epochs.get(epoch)
      if (changes === undefined) continue
      if (changes.truncatedFrom <= to) for (const index of found.keys()) if (index >= changes.truncatedFrom) found.delete(index)
      for (const { index, header, entry } of changes.slots.values())
        if (index >= from && index <= to) found.set(index, { index, header, entry })
    }
    return [...found.values()].toSorted((one, other) => one.index - other.index)
  }

  /**
   * Returns the lowest index of any unsaved truncation, or Infinity if there is none. The inner store's slots at or
   * above this index count as deleted.
   */
  voidFrom(epoch: Epoch): Index {
    return this.#copies.reduce((lowest, { merged }) => Math.min(lowest, merged.epochs.get(epoch)?.truncatedFrom ?? Infinity), Infinity)
  }

  meta(epoch: Epoch): ReadonlyMap<string, Bytes> {
    return new Map(this.#copies.flatMap(({ merged }) => [...(merged.epochs.get(epoch)?.meta ?? [])]))
  }
}

function operationsOf({ epochs }: MergedOperations): StoreOperation[] {
  const operations: StoreOperation[] = []
  for (const [epoch, { truncatedFrom, slots, meta, decidedThrough }] of epochs) {
    if (truncatedFrom < Infinity) operations.push({ op: 'truncateFrom', epoch, index: truncatedFrom })
    for (const { index, header, entry } of slots.values()) operations.push({ op: 'slot', epoch, index, header, entry })
    for (const [key, value] of meta) operations.push({ op: 'meta', epoch, key, value })
    if (decidedThrough > 0) operations.push({ op: 'decidedThrough', epoch, index: decidedThrough })
  }
  return operations
}

import type { Bytes } from '@synod/codec'
import type { Epoch, Index, StoreOperation } from '@synod/log'
import { MergedOperations, type MergedSlot } from '@synod/log/store-parts'

interface MetaRow {
  readonly epoch: Epoch
  readonly key: string
  readonly value: Bytes
}

/**
 * The combined effect of many operations, in a form that a single SQL statement can apply. For each truncation, the
 * statement deletes all rows from the truncation's index onwards, except for rows that are written again. Then it
 * writes each row once, with its last value.
 */
export interface Merged {
  readonly truncations: ReadonlyMap<Epoch, Index>
  readonly slots: readonly MergedSlot[]
  readonly meta: readonly MetaRow[]
  readonly decided: ReadonlyMap<Epoch, Index>
}

export function mergeOperations(operations: Iterable<StoreOperation>): Merged {
  const merged = new MergedOperations()
  for (const operation of operations) merged.add(operation)
  const truncations = new Map<Epoch, Index>()
  const slots: MergedSlot[] = []
  const meta: MetaRow[] = []
  const decided = new Map<Epoch, Index>()
  for (const [epoch, changes] of merged.epochs) {
    if (changes.truncatedFrom < Infinity) truncations.set(epoch, changes.truncatedFrom)
    for (const slot of changes.slots.values()) slots.push(slot)
    for (const [key, value] of changes.meta) meta.push({ epoch, key, value })
    if (changes.decidedThrough > 0) decided.set(epoch, changes.decidedThrough)
  }
  return { truncations, slots, meta, decided }
}

/** Returns the number of bytes that an operation adds to a transaction. */
export function operationBytes(operation: StoreOperation): number {
  if (operation.op === 'slot') return operation.header.length + (operation.isEntryThere === true ? 0 : operation.entry.length)
  return operation.op === 'meta' ? operation.value.length + operation.key.length : 0
}

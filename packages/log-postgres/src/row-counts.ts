/**
 * Counts the rows that hold this node's promises and votes. Postgres treats a page of zeros as an empty page, so rows
 * can vanish without an error. Every write saves the counts in the fence row, and `open` compares them with the tables.
 * Decided slots need no count, because a missing one leaves a gap.
 */
import { StoreError, type Epoch, type Index, type Recovered } from '@synod/log'
import { decidedChecksum } from './checksum.ts'
import type { Merged } from './operation-merge.ts'

const replaceAdvice = 'check the disk, start this node on an empty database, and run synod members replace'

/** The contents of the column `fence.row_counts`, as JSON. */
export interface RowCounts {
  /** The number of rows in `meta`, not including the store's own values. */
  readonly meta: number
  readonly epochs: number
  /** The XOR of the checksums of all rows in `epochs`. */
  readonly epochsChecksum: number
  /** The number of undecided slots in each epoch that has any. */
  readonly undecided: Readonly<Record<Epoch, number>>
}

/** Parses `fence.row_counts`, which is null until the first write. Throws a StoreError `damaged` if it is garbled. */
export function parseRowCounts(text: string | null): RowCounts {
  if (text === null) return { meta: 0, epochs: 0, epochsChecksum: 0, undecided: {} }
  try {
    const counts = JSON.parse(text) as RowCounts
    if ([counts.meta, counts.epochs, counts.epochsChecksum, ...Object.values(counts.undecided)].every(Number.isInteger)) return counts
  } catch {
    // The error below covers this case too.
  }
  throw new StoreError('damaged', 'the row counts in the table fence are garbled: check the disk, and replace this node')
}

/**
 * Throws a StoreError `damaged` unless `decided` matches what the last write left in the table `epochs`. A decided
 * index that is too high would make the node treat its own votes as decided.
 */
export function checkDecided(schema: string, decided: ReadonlyMap<Epoch, Index>, { epochs, epochsChecksum }: RowCounts): void {
  if (decided.size < epochs) throw lostRowsError(schema, 'epochs')
  const found = decided.entries().reduce((checksum, [epoch, through]) => checksum ^ decidedChecksum(epoch, through), 0)
  if (found !== epochsChecksum) throw new StoreError('damaged', `the table ${schema}.epochs has a wrong checksum: ${replaceAdvice}`)
}

export function lostRowsError(schema: string, table: string): StoreError {
  return new StoreError('damaged', `rows are missing from the table ${schema}.${table}: ${replaceAdvice}`)
}

/** Tracks the rows in memory. Counting them in the database would hide any rows that were lost since `open`. */
export class RowCounter {
  /** The rows of `meta`, each as `<epoch>/<key>`. */
  readonly #meta = new Set<string>()
  readonly #decided = new Map<Epoch, Index>()
  readonly #undecided = new Map<Epoch, Set<Index>>()
  #epochsChecksum = 0

  constructor({ epochs }: Recovered) {
    for (const { epoch, meta, decidedThrough, window } of epochs) {
      for (const key of meta.keys()) this.#meta.add(`${epoch}/${key}`)
      this.onDecided(epoch, decidedThrough)
      for (const { index } of window) this.#onSlot(epoch, index)
    }
  }

  decidedThrough(epoch: Epoch): Index {
    return this.#decided.get(epoch) ?? 0
  }

  /** Counts a write before it is sent. The count is never undone, because a failed write makes the whole store fail. */
  onWrite({ truncations, slots, meta, decided }: Merged): void {
    for (const [epoch, from] of truncations) this.#removeSlots(epoch, (index) => index >= from)
    for (const [epoch, through] of decided) this.onDecided(epoch, through)
    for (const { epoch, index } of slots) this.#onSlot(epoch, index)
    for (const { epoch, key } of meta) this.#meta.add(`${epoch}/${key}`)
  }

  onDecided(epoch: Epoch, through: Index): void {
    const before = this.decidedThrough(epoch)
    if (through <= before) return
    this.#epochsChecksum ^= decidedChecksum(epoch, before) ^ decidedChecksum(epoch, through)
    this.#decided.set(epoch, through)
    this.#removeSlots(epoch, (index) => index <= through)
  }

  /** Returns the value for the column `fence.row_counts`. */
  encode(): string {
    const undecided = Object.fromEntries(Array.from(this.#undecided, ([epoch, indexes]) => [epoch, indexes.size]))
    return JSON.stringify({
      meta: this.#meta.size,
      epochs: this.#decided.size,
      epochsChecksum: this.#epochsChecksum,
      undecided,
    } satisfies RowCounts)
  }

  #onSlot(epoch: Epoch, index: Index): void {
    if (index > this.decidedThrough(epoch)) this.#undecided.set(epoch, (this.#undecided.get(epoch) ?? new Set<Index>()).add(index))
  }

  #removeSlots(epoch: Epoch, isRemoved: (index: Index) => boolean): void {
    const indexes = this.#undecided.get(epoch)
    if (indexes === undefined) return
    for (const index of indexes) if (isRemoved(index)) indexes.delete(index)
    if (indexes.size === 0) this.#undecided.delete(epoch)
  }
}

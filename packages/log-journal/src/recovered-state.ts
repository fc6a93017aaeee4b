/**
 * The state after recovery: what the inner store contained when it was opened, plus the journal records that it was
 * missing. The link to the journal is left out, because it is hidden from users of the store.
 */
import type { Epoch, Index, Recovered, StoreOperation } from '@synod/log'
import { MergedOperations } from '@synod/log/store-parts'
import { linkKey } from './journal-link.ts'

export class RecoveredState {
  readonly #opened: Recovered
  readonly #merged = new MergedOperations()

  constructor(opened: Recovered) {
    this.#opened = opened
    for (const { epoch, meta, decidedThrough, window } of opened.epochs) {
      this.apply({ op: 'decidedThrough', epoch, index: decidedThrough })
      for (const [key, value] of meta) this.apply({ op: 'meta', epoch, key, value })
      for (const slot of window) this.apply({ op: 'slot', epoch, ...slot })
    }
    this.#merged.of(0).meta.delete(linkKey)
  }

  decidedThrough(epoch: Epoch): Index {
    return this.#merged.of(epoch).decidedThrough
  }

  /** Applies an operation. Only undecided slots are kept. */
  apply(operation: StoreOperation): void {
    const { slots, decidedThrough } = this.#merged.of(operation.epoch)
    if (operation.op === 'slot' && operation.index <= decidedThrough) return
    if (operation.op === 'decidedThrough') for (const index of slots.keys()) if (index <= operation.index) slots.delete(index)
    this.#merged.add(operation)
  }

  recovered(setBack?: string): Recovered {
    const before = new Map(this.#opened.epochs.map((found) => [found.epoch, found]))
    const epochs = [...this.#merged.epochs]
      .filter(([, { meta, decidedThrough, slots }]) => meta.size > 0 || decidedThrough > 0 || slots.size > 0)
      .toSorted(([one], [other]) => one - other)
      .map(([epoch, { meta, decidedThrough, slots }]) => {
        const window = Array.from(slots.values(), ({ index, header, entry }) => ({ index, header, entry }))
        return { ...before.get(epoch), epoch, meta, decidedThrough, window: window.toSorted((one, other) => one.index - other.index) }
      })
    return { ...this.#opened, epochs, ...(setBack !== undefined && { setBack }) }
  }
}

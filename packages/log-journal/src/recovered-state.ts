/**
 * The state after recovery: what the inner store contained when it was opened, plus the journal records that it was
 * missing.
 */
import type { Bytes } from '@synod/codec'
import type { Epoch, Index, Recovered, RecoveredEpoch, StoredSlot, StoreOperation } from '@synod/log'

interface EpochState {
  readonly meta: Map<string, Bytes>
  readonly window: Map<Index, StoredSlot>
  decidedThrough: Index
  readonly reclaimedThrough: Index | undefined
}

export class RecoveredState {
  readonly #epochs = new Map<Epoch, EpochState>()

  constructor({ epochs }: Recovered) {
    for (const { epoch, meta, decidedThrough, window, reclaimedThrough } of epochs)
      this.#epochs.set(epoch, {
        meta: new Map(meta),
        window: new Map(window.map((slot) => [slot.index, slot])),
        decidedThrough,
        reclaimedThrough,
      })
  }

  decidedThrough(epoch: Epoch): Index {
    return this.#epochs.get(epoch)?.decidedThrough ?? 0
  }

  apply(operation: StoreOperation): void {
    const state = this.#of(operation.epoch)
    switch (operation.op) {
      case 'meta':
        state.meta.set(operation.key, operation.value)
        break
      case 'slot': {
        const { index, header, entry } = operation
        if (index > state.decidedThrough) state.window.set(index, { index, header, entry })
        break
      }
      case 'truncateFrom':
        for (const index of state.window.keys()) if (index >= operation.index) state.window.delete(index)
        break
      case 'decidedThrough':
        state.decidedThrough = Math.max(state.decidedThrough, operation.index)
        for (const index of state.window.keys()) if (index <= state.decidedThrough) state.window.delete(index)
    }
  }

  epochs(): readonly RecoveredEpoch[] {
    return [...this.#epochs]
      .filter(([, { meta, decidedThrough, window }]) => meta.size > 0 || decidedThrough > 0 || window.size > 0)
      .toSorted(([one], [other]) => one - other)
      .map(([epoch, { meta, decidedThrough, window, reclaimedThrough }]) => ({
        epoch,
        meta,
        decidedThrough,
        window: [...window.values()].toSorted((one, other) => one.index - other.index),
        ...(reclaimedThrough !== undefined && { reclaimedThrough }),
      }))
  }

  #of(epoch: Epoch): EpochState {
    let found = this.#epochs.get(epoch)
    if (found === undefined) {
      found = { meta: new Map(), window: new Map(), decidedThrough: 0, reclaimedThrough: undefined }
      this.#epochs.set(epoch, found)
    }
    return found
  }
}

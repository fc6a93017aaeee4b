import type { Bytes } from '@synod/codec'
import type { StoredSlot, StoreOperation } from '../log-store.ts'
import type { Epoch, Index } from '../slot.ts'

export interface MergedSlot extends StoredSlot {
  readonly epoch: Epoch
  /** True if the store already has this entry, and only the header is new. */
  readonly isEntryThere: boolean
}

interface EpochChanges {
  /** The lowest index of a truncation, or Infinity if there is none. It must be applied before `slots` are written. */
  truncatedFrom: Index
  readonly slots: Map<Index, MergedSlot>
  readonly meta: Map<string, Bytes>
  /** 0 if no operation has marked a slot as decided. */
  decidedThrough: Index
}

/** The combined effect of consecutive operations. Whatever a later operation overwrites or truncates is left out. */
export class MergedOperations {
  readonly epochs = new Map<Epoch, EpochChanges>()

  add(operation: StoreOperation): void {
    const changes = this.of(operation.epoch)
    switch (operation.op) {
      case 'slot': {
        const { epoch, index, header, entry } = operation
        // A new entry from an earlier operation still has to be written, even if this operation changes only the
        // header.
        const isEntryThere =
          operation.isEntryThere === true && /* @fault header-without-its-entry */ changes.slots.get(index)?.isEntryThere !== false
        changes.slots.set(index, { epoch, index, header, entry, isEntryThere })
        break
      }
      case 'truncateFrom':
        for (const index of changes.slots.keys()) if (index >= operation.index) changes.slots.delete(index)
        changes.truncatedFrom = Math.min(changes.truncatedFrom, operation.index)
        break
      case 'meta':
        changes.meta.set(operation.key, operation.value)
        break
      case 'decidedThrough':
        changes.decidedThrough = Math.max(changes.decidedThrough, operation.index)
    }
  }

  /** Returns the changes to an epoch. Adds the epoch if it is new. */
  of(epoch: Epoch): EpochChanges {
    let changes = this.epochs.get(epoch)
    if (changes === undefined) {
      changes = { truncatedFrom: Infinity, slots: new Map(), meta: new Map(), decidedThrough: 0 }
      this.epochs.set(epoch, changes)
    }
    return changes
  }
}

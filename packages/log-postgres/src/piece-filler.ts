/**
 * Decides where the next piece of an epoch begins. When the last piece is full, the next one begins after the highest
 * slot written so far. That way, no row ever has to move to another table.
 */
import type { Epoch, Index } from '@synod/log'
import type { MergedSlot } from '@synod/log/store-parts'
import type { PieceDirectory } from './piece-directory.ts'

/** How full the last piece of an epoch is. */
export interface PieceFill {
  /** The first index of the piece. */
  readonly from: Index
  /** The approximate size on disk. */
  readonly bytes: number
  /** The highest index that may have been written, or 0 if there is none. */
  readonly highest: Index
}

/** The space that a row takes up in addition to its header and entry. */
const rowBytes = 80

export class PieceFiller {
  readonly #directory: PieceDirectory
  readonly #fill: Map<Epoch, PieceFill>
  readonly #bytesMax: number

  constructor(directory: PieceDirectory, fill: ReadonlyMap<Epoch, PieceFill>, bytesMax: number) {
    this.#directory = directory
    this.#fill = new Map(fill)
    this.#bytesMax = bytesMax
  }

  /**
   * Returns the pieces that must be added before these slots are written. Returns several if the slots fill more than
   * one piece.
   */
  missing(slots: readonly MergedSlot[]): readonly { readonly epoch: Epoch; readonly from: Index }[] {
    const missing: { readonly epoch: Epoch; readonly from: Index }[] = []
    for (const [epoch, own] of Map.groupBy(slots, (slot) => slot.epoch)) {
      let { bytes, highest } = this.#fillOf(epoch)
      let from = this.#directory.last(epoch)?.from
      for (const slot of own.toSorted((one, other) => one.index - other.index)) {
        const isFull = from === undefined || (bytes >= this.#bytesMax && slot.index > highest && highest >= from)
        if (isFull) {
          from = from === undefined ? 1 : highest + 1
          missing.push({ epoch, from })
          bytes = 0
        }
        bytes += sizeOf(slot)
        highest = Math.max(highest, slot.index)
      }
    }
    return missing
  }

  /**
   * Called after a new piece has been appended to the epoch. Its first index is `below + 1`.
   */
  onBegun(epoch: Epoch, below: Index): void {
    this.#fill.set(epoch, { from: below + 1, bytes: 0, highest: Math.max(below, this.#fillOf(epoch).highest) })
  }

  onWritten(slots: readonly MergedSlot[]): void {
    for (const slot of slots) {
      const { epoch, index } = slot
      const { from = 1 } = this.#directory.last(epoch) ?? {}
      const before = this.#fillOf(epoch)
      const bytes = (before.from === from ? before.bytes : 0) + (index >= from ? sizeOf(slot) : 0)
      this.#fill.set(epoch, { from, bytes, highest: Math.max(before.highest, index) })
    }
  }

  #fillOf(epoch: Epoch): PieceFill {
    return this.#fill.get(epoch) ?? { from: 1, bytes: 0, highest: 0 }
  }
}

function sizeOf({ header, entry, isEntryThere }: MergedSlot): number {
  return rowBytes + header.length + (isEntryThere ? 0 : entry.length)
}

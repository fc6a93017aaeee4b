/**
 * Tracks which slots are in which table. The slots of an epoch are divided into adjacent pieces, which begin at
 * index 1. Until a piece is reclaimed, its slots are in a table `slots_<number>`. After the piece has been reclaimed,
 * the kept parts are in a table `kept_<number>`. If nothing was kept, the piece has no table. The last piece of an
 * epoch has no end, so every slot belongs to a piece. The statements of the store name these tables directly.
 * docs/decisions/0028-space-is-reclaimed-in-pieces.md explains why they are not partitions of one table.
 *
 * The directory is always an exact copy of the table `pieces`, because only the owner of the store can change that
 * table. Every change first checks the owner in the fence row (fenced-writer.ts). If the commit of a change is not
 * answered, the table is read again before the store does anything that depends on the outcome. If the table cannot be
 * read, the store fails.
 */
import { firstWhere } from '@synod/codec'
import type { Epoch, Index, Piece } from '@synod/log'

export interface PieceRow {
  readonly epoch: Epoch
  readonly from: Index
  /** The number of the table with the complete slots. Absent if the piece was reclaimed. */
  readonly slots?: number
  /** The number of the table with the kept parts. Absent if there are none. */
  readonly kept?: number
  readonly keptBytes: number
}

export interface KnownPiece extends PieceRow {
  /** Infinity for the last piece of an epoch. */
  readonly to: Index
}

export class PieceDirectory {
  readonly #epochs = new Map<Epoch, readonly KnownPiece[]>()

  load(rows: readonly PieceRow[]): void {
    this.#epochs.clear()
    for (const [epoch, own] of Map.groupBy(rows, ({ epoch }) => epoch)) this.#epochs.set(epoch, withEnds(own))
  }

  get epochs(): readonly Epoch[] {
    return [...this.#epochs.keys()]
  }

  /** The number of reclaimed slots in all epochs. It never decreases. */
  get reclaimedSlots(): number {
    return [...this.#epochs.values()].flat().reduce((sum, { from, to, slots }) => (slots === undefined ? sum + to - from + 1 : sum), 0)
  }

  /** The names of the tables of all pieces. */
  get tables(): readonly string[] {
    return [...this.#epochs.values()].flat().flatMap(({ slots, kept }) => {
      if (slots !== undefined) return [`slots_${slots}`]
      return kept === undefined ? [] : [`kept_${kept}`]
    })
  }

  of(epoch: Epoch): readonly KnownPiece[] {
    return this.#epochs.get(epoch) ?? []
  }

  /** Returns the piece that contains a slot, or undefined if no slot was ever written in its epoch. */
  holding(epoch: Epoch, index: Index): KnownPiece | undefined {
    const pieces = this.of(epoch)
    return pieces[firstWhere(1, pieces.length, (at) => pieces[at]!.from > index) - 1]
  }

  last(epoch: Epoch): KnownPiece | undefined {
    return this.of(epoch).at(-1)
  }

  reclaimedThrough(epoch: Epoch): Index {
    return this.of(epoch).findLast(({ slots }) => slots === undefined)?.to ?? 0
  }

  /** Returns the pieces of the epoch that end at or before `through`, in the same form as `LogStore.pieces`. */
  through(epoch: Epoch, through: Index): readonly Piece[] {
    return this.of(epoch).flatMap(({ from, to, slots, keptBytes }) => {
      if (to > through) return []
      return slots === undefined ? [{ from, to, keptBytes }] : [{ from, to }]
    })
  }

  /**
   * Replaces the pieces in `former` with those in `now`. All of them belong to the same epoch. The new pieces cover the
   * same slots, and possibly more at the end.
   */
  replace(former: readonly PieceRow[], now: readonly PieceRow[]): void {
    const replaced = [...now, ...former] // a reload may have found the new pieces already
    const epoch = replaced[0]?.epoch
    if (epoch === undefined) return
    const left = this.of(epoch).filter(({ from }) => !replaced.some((row) => row.from === from))
    this.#epochs.set(epoch, withEnds([...left, ...now]))
  }
}

function withEnds(rows: readonly PieceRow[]): readonly KnownPiece[] {
  const sorted = rows.toSorted((one, other) => one.from - other.from)
  return sorted.map((row, at) => ({ ...row, to: (sorted[at + 1]?.from ?? Infinity) - 1 }))
}

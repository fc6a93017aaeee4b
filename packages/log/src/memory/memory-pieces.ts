import { firstWhere } from '@synod/codec'
import type { KeptEntry, Piece } from '../log-store.ts'
import type { Index, IndexRange } from '../slot.ts'

type KeptParts = KeptEntry['parts']

interface MemoryPiece {
  readonly from: Index
  kept: Map<Index, KeptParts> | undefined
}

/** Holds the pieces (ranges of slots) of one epoch, and the kept parts of those that were reclaimed. */
export class MemoryPieces {
  readonly #bytesMax: number
  readonly #pieces: MemoryPiece[] = [{ from: 1, kept: undefined }]
  #bytes = 0
  #highest: Index = 0

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax
  }

  clone(): MemoryPieces {
    const clone = new MemoryPieces(this.#bytesMax)
    clone.#pieces.splice(0, 1, ...this.#pieces.map(({ from, kept }) => ({ from, kept: kept && new Map(kept) })))
    clone.#bytes = this.#bytes
    clone.#highest = this.#highest
    return clone
  }

  /**
   * Called when a slot is written. If the last piece is full, a new piece begins after the highest slot written so far.
   */
  onWrite(index: Index, bytes: number): void {
    const last = this.#pieces.at(-1)!
    if (this.#bytes >= this.#bytesMax && index > this.#highest && this.#highest >= last.from) {
      this.#pieces.push({ from: this.#highest + 1, kept: undefined })
      this.#bytes = 0
    }
    this.#bytes += bytes
    this.#highest = Math.max(this.#highest, index)
  }

  /** Returns the kept parts of the piece that contains a slot. Returns undefined if the piece was not reclaimed. */
  reclaimed(index: Index): ReadonlyMap<Index, KeptParts> | undefined {
    return this.#pieces[this.#numberOf(index)]?.kept
  }

  /** Returns the first index in the range `from` to `to` that lies in a reclaimed piece. */
  nextReclaimed(from: Index, to: Index): Index | undefined {
    if (from > to) return undefined
    for (let at = this.#numberOf(from); at < this.#pieces.length; at++) {
      const piece = this.#pieces[at]!
      if (piece.from > to) return undefined
      if (piece.kept !== undefined) return Math.max(from, piece.from)
    }
    return undefined
  }

  /** Returns the array index of the piece that contains a slot. The first piece begins with slot 1. */
  #numberOf(index: Index): number {
    return Math.max(0, firstWhere(0, this.#pieces.length, (at) => this.#pieces[at]!.from > index) - 1)
  }

  get keptBytes(): number {
    return this.#pieces.reduce((sum, { kept }) => sum + (kept === undefined ? 0 : bytesOf(kept)), 0)
  }

  get reclaimedThrough(): Index {
    const at = this.#pieces.findLastIndex(({ kept }) => kept !== undefined)
    return at < 0 ? 0 : (this.#pieces[at + 1]?.from ?? 1) - 1
  }

  through(last: Index): readonly Piece[] {
    return this.#pieces.slice(0, -1).flatMap(({ from, kept }, at) => {
      const to = this.#pieces[at + 1]!.from - 1
      if (to > last) return []
      return kept === undefined ? [{ from, to }] : [{ from, to, keptBytes: bytesOf(kept) }]
    })
  }

  /**
   * Adds slots that a peer has reclaimed. These slots come right after the decided slots. They either form a new
   * reclaimed piece or extend the previous one. Later slots go into a new piece.
   */
  add({ from, to }: IndexRange, decided: Index, kept: Map<Index, KeptParts>): void {
    // Replace any pieces that begin after the decided index. They contain only slots that were accepted but not yet
    // decided.
    const free = this.#pieces.findIndex((piece) => piece.from > decided)
    const [first] = free < 0 ? [] : this.#pieces.splice(free)
    const before = this.#pieces.at(-1)?.kept
    if (before !== undefined && bytesOf(before) < this.#bytesMax) for (const [index, parts] of kept) before.set(index, parts)
    else this.#pieces.push({ from: Math.min(first?.from ?? from, from), kept })
    this.#pieces.push({ from: to + 1, kept: undefined })
    this.#bytes = 0
    this.#highest = Math.max(this.#highest, to)
  }

  /** Returns the kept parts of the slots from `from` to `to`, ascending. */
  keptIn(from: Index, to: Index): [Index, KeptParts][] {
    const found = this.#pieces.flatMap(({ kept }) => [...(kept ?? [])].filter(([index]) => index >= from && index <= to))
    return found.toSorted(([one], [other]) => one - other)
  }

  /** Marks a piece as reclaimed, and splits it first if necessary. Returns false if there is no such piece. */
  reclaim({ from, to }: Piece, kept: Map<Index, KeptParts>): boolean {
    const at = this.#pieces.findIndex((piece) => piece.from === from)
    const piece = this.#pieces[at]
    if (piece === undefined) return false
    const end = (this.#pieces[at + 1]?.from ?? Infinity) - 1
    if (to < end && piece.kept === undefined) this.#pieces.splice(at + 1, 0, { from: to + 1, kept: undefined })
    else if (to !== end) return false
    // @fault reclaim-resurrects
    piece.kept = kept
    // Adjacent pieces with no kept parts are merged, so that the list of pieces stays short even in a long log.
    const before = this.#pieces[at - 1]
    if (kept.size === 0 && before?.kept?.size === 0) this.#pieces.splice(at, 1)
    return true
  }
}

function bytesOf(kept: ReadonlyMap<Index, KeptParts>): number {
  let sum = 0
  for (const parts of kept.values()) for (const { bytes } of parts) sum += bytes.length
  return sum
}

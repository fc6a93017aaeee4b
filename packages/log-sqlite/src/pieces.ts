/**
 * Tracks the pieces of the log. A piece is a range of slots that are reclaimed together. The table `piece` contains the
 * complete pieces. After them comes the open piece, to which new slots are added.
 */
import type { StatementSync } from 'node:sqlite'
import type { Epoch, Index, Piece } from '@synod/log'

interface OpenPiece {
  readonly first: Index
  /** The highest slot that was written. If this piece is empty, the last slot before the piece. */
  highest: Index
  bytes: number
}

type PieceRow = { first: Index; last: Index; kept: number | null }

export class Pieces {
  readonly #sql: (text: string) => StatementSync
  readonly #bytesMax: number
  readonly #open = new Map<Epoch, OpenPiece>()
  /** A cache of the table. Scrubbing and taking a snapshot both ask for all pieces at every step. */
  readonly #complete = new Map<Epoch, readonly Piece[]>()

  constructor(sql: (text: string) => StatementSync, bytesMax: number) {
    this.#sql = sql
    this.#bytesMax = bytesMax
  }

  /** Returns the complete pieces that end at or before `through`. */
  through(epoch: Epoch, through: Index): Piece[] {
    let pieces = this.#complete.get(epoch)
    if (pieces === undefined) {
      const rows = this.#sql('SELECT first, last, kept FROM piece WHERE epoch = ? ORDER BY first').all(epoch) as PieceRow[]
      pieces = rows.map(({ first, last, kept }) => ({ from: first, to: last, ...(kept !== null && { keptBytes: kept }) }))
      this.#complete.set(epoch, pieces)
    }
    return pieces.filter(({ to }) => to <= through)
  }

  /** Returns the first reclaimed slot from `from` to `to`, or Infinity if there is none. */
  firstReclaimed(epoch: Epoch, from: Index, to: Index): Index {
    // The subquery lets the search begin at the piece that contains `from`, instead of at the first piece.
    const text = `SELECT first FROM piece WHERE epoch = :epoch AND last >= :from AND kept IS NOT NULL
      AND first BETWEEN coalesce((SELECT max(first) FROM piece WHERE epoch = :epoch AND first <= :from), 0) AND :to
      ORDER BY first LIMIT 1`
    const row = this.#sql(text).get({ epoch, from, to }) as Pick<PieceRow, 'first'> | undefined
    return row === undefined || from > to ? Infinity : Math.max(row.first, from)
  }

  isReclaimed(epoch: Epoch, index: Index): boolean {
    return this.firstReclaimed(epoch, index, index) === index
  }

  reclaimedThrough(epoch: Epoch): Index {
    return this.#last(epoch, 'kept IS NOT NULL')
  }

  /**
   * Must be called before a slot is written. If the open piece is full, starts a new piece after the highest slot
   * written so far.
   */
  onWrite(epoch: Epoch, index: Index, bytes: number): void {
    let open = this.#openPiece(epoch)
    if (open.bytes >= this.#bytesMax && index > open.highest && open.highest >= open.first) {
      this.#insert(epoch, open.first, open.highest, null)
      open = { first: open.highest + 1, highest: open.highest, bytes: 0 }
      this.#open.set(epoch, open)
    }
    open.bytes += bytes
    open.highest = Math.max(open.highest, index)
  }

  /** Marks a piece as reclaimed, and splits it first if necessary. Returns false if there is no such piece. */
  reclaim(epoch: Epoch, { from, to }: Piece, kept: number): boolean {
    this.#split(epoch, from, to)
    this.#complete.delete(epoch)
    const { changes } = this.#sql('UPDATE piece SET kept = ? WHERE epoch = ? AND first = ? AND last = ?').run(kept, epoch, from, to)
    if (changes === 0) return false
    // Adjacent pieces with no kept parts are merged, so that the list of pieces stays short even in a long log.
    const isMerged =
      kept === 0 && this.#sql('UPDATE piece SET last = ? WHERE epoch = ? AND last = ? AND kept = 0').run(to, epoch, from - 1).changes > 0
    if (isMerged) this.#sql('DELETE FROM piece WHERE epoch = ? AND first = ?').run(epoch, from)
    return true
  }

  /** Adds slots that a peer has reclaimed. They come after `decided`, the last slot that is decided here. */
  add(epoch: Epoch, { to }: Pick<Piece, 'to'>, decided: Index, kept: number): void {
    this.#complete.delete(epoch)
    // Existing pieces may extend past `decided`, or lie entirely after it, because they also hold slots that were only
    // accepted. Shorten or delete those pieces, so that none extends past `decided`.
    this.#sql('DELETE FROM piece WHERE epoch = ? AND first > ?').run(epoch, decided)
    this.#sql('UPDATE piece SET last = ? WHERE epoch = ? AND last > ?').run(decided, epoch, decided)
    let first = this.#last(epoch) + 1
    if (first <= decided) {
      this.#insert(epoch, first, decided, null)
      first = decided + 1
    }
    const merge = 'UPDATE piece SET last = ?, kept = kept + ? WHERE epoch = ? AND last = ? AND kept < ?'
    if (this.#sql(merge).run(to, kept, epoch, first - 1, this.#bytesMax).changes === 0) this.#insert(epoch, first, to, kept)
    this.#open.delete(epoch)
  }

  /** If an unreclaimed piece begins at `first` and extends past `last`, splits it after `last`. */
  #split(epoch: Epoch, first: Index, last: Index): void {
    const isOpen = first === this.#last(epoch) + 1
    if (isOpen) this.#open.delete(epoch)
    const shorten = 'UPDATE piece SET first = :last + 1 WHERE epoch = :epoch AND first = :first AND last > :last AND kept IS NULL'
    if (isOpen || this.#sql(shorten).run({ epoch, first, last }).changes > 0) this.#insert(epoch, first, last, null)
  }

  #openPiece(epoch: Epoch): OpenPiece {
    let open = this.#open.get(epoch)
    if (open !== undefined) return open
    const before = this.#last(epoch)
    const text = 'SELECT max(slot) AS highest, total(length(header) + length(entry)) AS bytes FROM slot WHERE epoch = ? AND slot > ?'
    const { highest, bytes } = this.#sql(text).get(epoch, before) as { highest: Index | null; bytes: number }
    open = { first: before + 1, highest: highest ?? before, bytes }
    this.#open.set(epoch, open)
    return open
  }

  #last(epoch: Epoch, which = 'true'): Index {
    const { last } = this.#sql(`SELECT max(last) AS last FROM piece WHERE epoch = ? AND ${which}`).get(epoch) as { last: Index | null }
    return last ?? 0
  }

  #insert(epoch: Epoch, first: Index, last: Index, kept: number | null): void {
    this.#complete.delete(epoch)
    this.#sql('INSERT INTO piece VALUES (?, ?, ?, ?)').run(epoch, first, last, kept)
  }
}

import { StoreError, type Piece } from '../log-store.ts'
import type { Epoch, Index } from '../slot.ts'

/** A piece that was found to be complete is trusted for at most this long. */
const trustMs = 600_000

/**
 * Finds reclaimed pieces that have lost kept parts. A lost part looks like a part that was never kept, so only the
 * total size of the piece reveals the loss. A store runs this check before `readKept` returns anything, because a
 * reader may send the first batch to a peer and never ask for the rest.
 */
export class KeptSizeChecker {
  /** The pieces that were recently found to be complete. */
  readonly #trusted = new Set<string>()
  #clearedAt = performance.now()

  /**
   * Checks a piece before a read that begins at the slot `from`. Throws a StoreError `damaged` if kept parts are
   * missing. `measure` returns the total size of the parts that are stored for the piece.
   *
   * Measuring scans the whole piece, and the scrub and the peers read a piece in many small steps. So a read that
   * begins in the middle of a piece relies on a recent check, if there is one.
   */
  async check(epoch: Epoch, piece: Piece, from: Index, measure: () => number | Promise<number>): Promise<void> {
    const { keptBytes = 0 } = piece
    if (keptBytes === 0) return
    if (performance.now() - this.#clearedAt > trustMs) {
      this.#trusted.clear()
      this.#clearedAt = performance.now()
    }
    const key = `${epoch}/${piece.from}`
    if (from > piece.from && this.#trusted.has(key)) return
    this.#trusted.delete(key)
    const found = await measure()
    if (found < keptBytes)
      throw new StoreError(
        'damaged',
        `${keptBytes} bytes were kept from slots ${piece.from} to ${piece.to} of epoch ${epoch}, but only ${found} are left: repair them from a peer`,
      )
    this.#trusted.add(key)
  }
}

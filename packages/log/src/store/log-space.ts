import type { EpochChain } from '../epochs/epoch-chain.ts'
import { StoreError, type KeptSlot, type OpenedStore, type Piece } from '../log-store.ts'
import type { LogSpace } from '../ordered-log.ts'
import type { Slot } from '../slot.ts'

/**
 * Presents the pieces of all epochs as ranges of slots. The slot at which the log last saved its state is never
 * reclaimed, because it may be the last applied slot at the next start, and the protocol then needs its header. Nothing
 * is reclaimed while `isHeld` returns true, which means that this node has a snapshot or is taking one.
 */
export function logSpace(store: OpenedStore, chain: () => EpochChain, saved: () => Slot, isHeld: () => boolean): LogSpace {
  const reclaimableThrough = (): Slot => Math.max(0, saved() - 1)
  async function* toIndexes(keep: AsyncIterable<readonly KeptSlot[]>, base: Slot): AsyncIterable<readonly KeptSlot[]> {
    for await (const batch of keep) yield base === 0 ? batch : batch.map(({ index, parts }) => ({ index: index - base, parts }))
    // Check again, because a snapshot may have begun since the piece was listed. The snapshot's copy of the machine's
    // state may be older than the list in `keep`, and so may need parts that the list leaves out. A snapshot that
    // begins after this check is safe, because its copy is newer than the list.
    if (isHeld()) throw new StoreError('unavailable', 'nothing is reclaimed while this node holds a snapshot')
  }
  return {
    reclaimableThrough,
    pieces: (through) => {
      if (isHeld()) return []
      const found: Piece[] = []
      for (const { epoch, base, to } of chain().ranges(1, through))
        // Leave out the seal of an epoch that has ended. It is the epoch's last decided slot, which a store never
        // reclaims.
        for (const piece of store.pieces(epoch, base + to === chain().endOf(epoch) ? to - 1 : to))
          found.push({ ...piece, from: base + piece.from, to: base + piece.to })
      return found
    },
    reclaim: (piece, keep) => {
      const through = reclaimableThrough()
      if (piece.to > through)
        return Promise.reject(
          new RangeError(`slots up to ${piece.to} cannot be reclaimed: the next start needs the slots after ${through}`),
        )
      const { epoch, index } = chain().locate(piece.from)
      const base = piece.from - index
      return store.reclaim(epoch, { ...piece, from: index, to: piece.to - base }, toIndexes(keep, base))
    },
  }
}

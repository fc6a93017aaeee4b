import { repeat, type Scheduler } from '@synod/scheduler'
import { StoreError, type KeptSlot } from '../log-store.ts'
import type { LogSpace } from '../ordered-log.ts'
import type { Slot } from '../slot.ts'

interface OldSlotsOptions {
  readonly scheduler: Scheduler
  readonly space: LogSpace
  readonly applied: () => Slot
  /** At least this many applied slots are kept. */
  readonly keptSlotsMin: number
  readonly warn?: ((message: string) => void) | undefined
}

const pauseMs = 10_000
/**
 * The pause between pieces while there are more to reclaim. It lets other work run, because a synchronous store blocks
 * the process while it reclaims a piece.
 */
const busyPauseMs = 100

/**
 * Frees the space of old slots in the background, for state machines that never read the log. Returns a function that
 * stops the reclaiming. If a piece is being reclaimed at that moment, that operation either completes, or is refused
 * because the store has been closed.
 */
export function reclaimOldSlots({ scheduler, space, applied, keptSlotsMin, warn }: OldSlotsOptions): () => void {
  return repeat(scheduler, pauseMs, async () => {
    try {
      const pieces = space.pieces(Math.min(space.reclaimableThrough(), applied() - keptSlotsMin))
      const piece = pieces.find(({ keptBytes }) => keptBytes === undefined)
      if (piece === undefined) return pauseMs
      await space.reclaim(piece, nothing())
      return busyPauseMs
    } catch (error) {
      // If the store is closed or belongs to another process, a warning would be useless.
      const isKnown = error instanceof StoreError && (error.code === 'closed' || error.code === 'fenced')
      if (!isKnown) warn?.(`old slots could not be reclaimed; this will be tried again: ${String(error)}`)
      return pauseMs
    }
  })
}

async function* nothing(): AsyncIterable<readonly KeptSlot[]> {}

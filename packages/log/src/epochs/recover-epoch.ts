import { readSlot, type OpenedStore, type Recovered, type RecoveredEpoch } from '../log-store.ts'
import type { Epoch, Index } from '../slot.ts'

/** Returns what the store held of an epoch when it was opened. */
export function storedEpoch({ epochs }: Recovered, epoch: Epoch): RecoveredEpoch {
  return epochs.find((known) => known.epoch === epoch) ?? { epoch, meta: new Map(), decidedThrough: 0, window: [] }
}

/**
 * Returns the state with which a loglet begins, including the header of the last decided slot. Slots that the state
 * machine has flushed count as decided, even if the store has not recorded that yet, because they have already been
 * applied.
 */
export async function recoverEpoch(store: OpenedStore, recovered: Recovered, epoch: Epoch, flushed: Index = 0): Promise<RecoveredEpoch> {
  // @fault acceptor-state-of-a-former-epoch
  const found = storedEpoch(recovered, epoch)
  const decidedThrough = Math.max(found.decidedThrough, flushed)
  const window = found.window.filter(({ index }) => index > decidedThrough)
  const decidedHeader = decidedThrough > 0 ? (await readSlot(store, epoch, decidedThrough))?.header : undefined
  return { ...found, decidedThrough, window, ...(decidedHeader !== undefined && { decidedHeader }) }
}

/**
 * Whether the store has an entry, decided or not, for every slot of the epoch up to `through`. A slot that holds only a
 * promise has no entry.
 */
export function holdsThrough(recovered: Recovered, epoch: Epoch, through: Index): boolean {
  const { decidedThrough, window } = storedEpoch(recovered, epoch)
  return decidedThrough + window.filter(({ index, entry }) => index <= through && entry.length > 0).length >= through
}

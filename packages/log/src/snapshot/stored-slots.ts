/**
 * An installation keeps the decided slots that the store already has, whether the node has applied them or has got them
 * from an earlier snapshot. After a forced end, a peer can have different entries in these slots. The entries cannot
 * always be compared, because either node may have reclaimed them. So the node compares chains of epochs, and refuses
 * every snapshot that might not continue its slots.
 */
import type { EpochChain } from '../epochs/epoch-chain.ts'
import type { Epoch, Index, Slot } from '../slot.ts'
import { SnapshotError } from './snapshot-error.ts'

/** A log from its first slot up to `slot`, and the epochs that these slots belong to. */
export interface LogPrefix {
  readonly chain: EpochChain
  readonly slot: Slot
}

/**
 * Returns how much of a chain's log is in a store. `decidedThrough` returns the store's last decided index in an epoch.
 * If the store has only some of the slots that a forced end added, the returned chain still includes that forced end.
 */
export function storedSlots(chain: EpochChain, decidedThrough: (epoch: Epoch) => Index): LogPrefix {
  let slot = 0
  for (const { epoch, base, to } of chain.ranges(1, Infinity)) {
    slot = base + Math.min(decidedThrough(epoch), to)
    if (slot < base + to) break
  }
  return { chain: chain.asOf(chain.forcedSealAfter(slot) ?? slot), slot }
}

/** Whether a forced end may have given the two logs different entries in one slot. */
function mayHaveSplit(one: LogPrefix, other: LogPrefix): boolean {
  return (
    !one.chain.isOnSameBranchAs(other.chain) ||
    // @fault snapshots-of-two-branches
    one.chain.discards(other.chain, other.slot) ||
    // @fault installed-slots-outlive-a-forced-end
    other.chain.discards(one.chain, one.slot)
  )
}

/** Throws a SnapshotError unless this snapshot can be installed on top of the stored slots. */
export function requireContinuation(stored: LogPrefix, snapshot: LogPrefix): void {
  if (mayHaveSplit(stored, snapshot))
    throw new SnapshotError(
      'wrong_cluster',
      "a peer's snapshot may not match the slots that this node already has, because an epoch was ended by force: run synod status on the peers. If they are on the branch that you want to keep, empty this node's store, and replace the node",
    )
  // A node must get either all or none of the slots that a forced end has added (decision 0032).
  if (stored.slot < stored.chain.current.base && snapshot.chain.lastForced < stored.chain.lastForced)
    throw new SnapshotError(
      'outdated',
      `a peer sent a snapshot of slot ${snapshot.slot}, but this node has installed part of a later forced end: it needs a newer snapshot`,
    )
}

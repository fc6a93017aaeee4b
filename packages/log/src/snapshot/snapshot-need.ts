/**
 * A running node cannot install a snapshot, so it notes what it needs, and restarts. After the restart, the note helps
 * it to choose among the snapshots of its peers.
 */
import { decode, encode, optional, record, u53 } from '@synod/codec'
import { epochRecordShape, type EpochChain, type EpochRecord } from '../epochs/epoch-chain.ts'
import type { LogStore, Recovered } from '../log-store.ts'
import type { Slot } from '../slot.ts'
import { installingKey, logValue, snapshotNeeded, snapshotNeedKey } from '../store/log-values.ts'
import { chainOf, type Manifest } from './manifest.ts'

export interface SnapshotNeed {
  /** The slot that the snapshot should include, or 0 if any snapshot will do. */
  readonly slot: Slot
  /** The node's next epoch, if a peer has proved that the current one has ended. */
  readonly next?: EpochRecord
}

const needShape = record<SnapshotNeed>({ slot: u53, next: optional(epochRecordShape) })

/** Makes the node install a snapshot, or continue an installation, the next time it starts. */
export function installAtNextStart(store: Pick<LogStore, 'write'>, need: SnapshotNeed = { slot: 0 }): Promise<void> {
  return store.write([
    { op: 'meta', epoch: 0, key: installingKey, value: snapshotNeeded },
    { op: 'meta', epoch: 0, key: snapshotNeedKey, value: encode(needShape, need) },
  ])
}

/**
 * Returns how a snapshot falls short of what the node noted before it restarted, or undefined if it meets the need.
 * `own` is the node's chain of epochs.
 */
export function shortfallOf(manifest: Manifest, recovered: Recovered, own: EpochChain): 'otherBranch' | 'tooOld' | undefined {
  const saved = logValue(recovered, snapshotNeedKey)
  if (saved === undefined) return undefined
  const { slot, next } = decode(needShape, saved)
  const known = next !== undefined && own.leadsTo(next.configuration) ? own.sealed(next.base, next.configuration, next.taken) : undefined
  if (known?.rulesOut(chainOf(manifest), manifest.slot) === true) return 'otherBranch'
  return manifest.slot < slot ? 'tooOld' : undefined
}

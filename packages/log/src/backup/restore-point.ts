/**
 * A cluster can be restored to the end of a backup, or to a point between two backups. In the second case, the restore
 * takes the state machine from the earlier backup, and the slots up to the chosen point from the later one. The node
 * applies these slots when it starts.
 */
import type { Bytes } from '@synod/codec'
import { chainStart } from '../history/chain-hash.ts'
import { decodeEntry, encodeEntry } from '../entries/entry-codec.ts'
import { chainKey } from '../store/log-values.ts'
import type { Slot } from '../slot.ts'
import { decodeLogPage, encodeLogPage, type LogPage } from '../snapshot/log-page.ts'
import { chainOf, digestOf, type LogPageDigest, type Manifest } from '../snapshot/manifest.ts'
import { epochsOf } from '../snapshot/snapshot-source.ts'
import type { BackupFolder } from './backup-folder.ts'

export interface RestorePoint {
  readonly manifest: Manifest
  /**
   * The pages that were created for this restore point. The manifest lists them, but they are not in the backup folder.
   */
  readonly ownPages: readonly Bytes[]
}

/** A point in the log, directly after a command. */
export interface LogEnd {
  readonly slot: Slot
  /** The number of commands in this slot that come before this point. */
  readonly commands: number
}

export interface BackedUpPage {
  readonly digest: LogPageDigest
  readonly page: LogPage
  /** The slot of an entry is `base` plus its index. */
  readonly base: Slot
}

/**
 * Thrown when restoring to a point between two backups, if some of the required slots were reclaimed before the later
 * backup was taken.
 */
export class ReclaimedError extends Error {
  /** The first slot that is incomplete. */
  readonly slot: Slot

  constructor(slot: Slot) {
    super(`slot ${slot} was reclaimed before the backup was taken`)
    this.name = 'ReclaimedError'
    this.slot = slot
  }
}

/**
 * Returns an empty backup, which represents the state before the first slot. `header` must come from a machine without
 * any state.
 */
export function emptyBackup({ logIdentity, meta }: Manifest, header: Bytes): Manifest {
  const chain = new Map([...meta].filter(([key]) => key === chainKey))
  return { logIdentity, slot: 0, saved: { slot: 0, hash: chainStart }, meta: chain, epochs: [], header, logPages: [], machinePages: [] }
}

/** Returns the id of the cluster that a backup was taken from. */
export function clusterOf(manifest: Manifest): string {
  return chainOf(manifest).current.configuration.cluster
}

/** Whether one backup's log can be a prefix of the other's, judging by their chains of epochs. */
export function isOneHistory(one: Manifest, other: Manifest): boolean {
  if (one.logIdentity !== other.logIdentity) return false
  const [left, right] = [chainOf(one), chainOf(other)]
  return left.isOnSameBranchAs(right) && !left.discards(right, other.slot) && !right.discards(left, one.slot)
}

/** Whether a backup contains everything that another one does, and more. */
export function isAheadOf(one: Manifest, other: Manifest): boolean {
  return one.slot > other.slot && clusterOf(one) === clusterOf(other) && isOneHistory(one, other)
}

/** Reads, in order, the log pages that contain any of the slots from `from` to `to`, both inclusive. */
export async function* backedUpLog(folder: BackupFolder, manifest: Manifest, from: Slot, to: Slot): AsyncIterable<BackedUpPage> {
  const chain = chainOf(manifest)
  for (const digest of manifest.logPages) {
    const { base = 0 } = chain.of(digest.epoch) ?? {}
    if (base + digest.to >= from && base + digest.from <= to) yield { digest, page: decodeLogPage(await folder.page(digest)), base }
  }
}

/**
 * Returns a restore point at `end`, which must lie after the end of the earlier backup and within the later backup.
 * Rejects with a ReclaimedError if the later backup does not have all of the slots in between, and with a SnapshotError
 * if a page is damaged.
 */
export async function pointBetween(folder: BackupFolder, earlier: Manifest, later: Manifest, end: LogEnd): Promise<RestorePoint> {
  const logPages = [...earlier.logPages]
  const ownPages: Bytes[] = []
  for await (const { digest, page, base } of backedUpLog(folder, later, earlier.slot + 1, end.slot)) {
    const from = Math.max(page.from, earlier.slot + 1 - base)
    if (page.kind === 'reclaimed') throw new ReclaimedError(base + from)
    const to = Math.min(page.to, end.slot - base)
    if (from === page.from && base + page.to < end.slot) {
      logPages.push(digest)
      continue
    }
    const slots = page.slots.slice(from - page.from, to - page.from + 1)
    const last = slots.at(-1)
    if (last !== undefined && base + to === end.slot) slots.splice(-1, 1, { ...last, entry: shortened(last.entry, end.commands) })
    const own = encodeLogPage({ ...page, from, to, slots })
    ownPages.push(own)
    logPages.push({ epoch: page.epoch, from, to, ...digestOf(own) })
  }
  const chain = chainOf(later).asOf(end.slot)
  const meta = new Map([...earlier.meta, [chainKey, chain.encode()]])
  return { manifest: { ...earlier, meta, epochs: epochsOf(chain, end.slot, earlier.saved.slot), logPages }, ownPages }
}

/** Truncates an entry to its first `commands` commands. Their offsets in the entry do not change. */
function shortened(entry: Bytes, commands: number): Bytes {
  const decoded = decodeEntry(entry)
  return decoded.kind === 'commands'
    ? encodeEntry({ ...decoded, commands: /* @fault restored-with-the-rest-of-its-slot */ decoded.commands.slice(0, commands) })
    : entry
}

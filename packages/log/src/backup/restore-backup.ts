/**
 * Restores a backup as a new cluster. Every founding member installs the same snapshot. The installation is the same as
 * on a node that has lost its store, except that the snapshot comes from a folder instead of a peer. After the last
 * slot of the snapshot, a seal is added, which starts an epoch with the new members. As a result, the new cluster
 * begins with the events of the old one, but its log has its own identity. The two clusters cannot be mixed up, even if
 * the old one is still running.
 */
import { bytesEqual, bytesToHex, hexToBytes, type Bytes } from '@synod/codec'
import { chainKey, installedKey, installingKey, logValue } from '../store/log-values.ts'
import { logIdentity, type Genesis } from '../members/configuration.ts'
import { encodeEntry } from '../entries/entry-codec.ts'
import { StoreError, type LogStore } from '../log-store.ts'
import { encodeLogPage, type LogPage } from '../snapshot/log-page.ts'
import { installSnapshot, type InstallProgress } from '../snapshot/install-snapshot.ts'
import type { MachineSnapshots } from '../snapshot/machine-snapshots.ts'
import { chainOf, digestOf, encodeManifest, nameOf, type Manifest } from '../snapshot/manifest.ts'
import { SnapshotError } from '../snapshot/snapshot-error.ts'
import { decodeRequest, encodeReply, manifestPart, type SnapshotReply, type SnapshotRequest } from '../snapshot/snapshot-messages.ts'
import type { Epoch } from '../slot.ts'
import type { BackupFolder } from './backup-folder.ts'
import type { RestorePoint } from './restore-point.ts'

export interface RestoreBackupOptions {
  readonly folder: BackupFolder
  readonly point: RestorePoint
  /** The genesis record for this member of the new cluster. */
  readonly genesis: Genesis
  /** An empty store, or a store left by an earlier attempt at the same restore. No other process may use it. */
  readonly store: LogStore
  /** The machine's snapshot interface. The machine must not be open. */
  readonly machine: MachineSnapshots
  readonly signal?: AbortSignal
  readonly onProgress?: (progress: InstallProgress) => void
}

/**
 * Restores a backup into a node's store, and resolves when the node can be started. The node must not be running,
 * because this function takes over its store. Rejects with a StoreError `already_founded` if the store already holds
 * unrelated data, and leaves that data unchanged. Any other failure rejects with a SnapshotError, or with the error of
 * the store or the machine. After such a failure, the caller can call this function again to continue.
 */
export async function restoreBackup({ folder, point, genesis, store, machine, signal, onProgress }: RestoreBackupOptions): Promise<void> {
  const { node, configuration } = genesis
  // The identity must change. Clients use it to detect checkpoints from another log, and nodes use it to detect peers
  // from another log.
  if (point.manifest.logIdentity === bytesToHex(logIdentity(configuration)))
    throw new SnapshotError(
      'wrong_cluster',
      `${node} has the ids of the cluster that the backup was taken from, but a restored cluster needs new ones: restore the first node with --new, and copy its ids to the others (docs/backups.md)`,
    )
  // If the store has a different genesis record, `writeGenesis` throws before `open` can take the store over.
  if ((await store.genesis()) !== undefined) await store.writeGenesis(genesis)
  const recovered = await store.open(node, configuration.cluster)
  const begun = logValue(recovered, installingKey)
  const restored = new RestoredSnapshot(folder, point, genesis)
  const mark = hexToBytes(restored.name)
  if (recovered.epochs.length > 0 && begun === undefined) {
    // A complete restore may be repeated, because the caller may have been killed just after it. The installation then
    // runs again, in case the machine's storage has been replaced. But once the node has written to the new cluster's
    // log, the store no longer matches the backup.
    const installed = logValue(recovered, installedKey)
    const isSameRestore = installed !== undefined && bytesEqual(installed, mark)
    if (!isSameRestore || recovered.epochs.some(({ epoch }) => epoch > restored.sealedEpoch))
      throw new StoreError('already_founded', `the store of ${node} already has events: restore the backup into an empty store`)
  }
  // Refuse a store that contains part of a different restore. An installation skips the slots that the store already
  // has, so the other restore's seal could remain in the log, or this restore's seal could be skipped.
  if (begun !== undefined && !bytesEqual(begun, mark))
    throw new StoreError(
      'already_founded',
      `the store of ${node} contains a different, unfinished restore: continue that restore with the same --backup and position, or use an empty store`,
    )
  await store.writeGenesis({ ...genesis, isRestored: true })
  await installSnapshot({
    logIdentity: bytesToHex(logIdentity(configuration)),
    store,
    recovered,
    machine,
    mark,
    ask: (request) => restored.answer(request),
    // Do not retry, because reading a damaged file again does not help.
    failuresMax: 0,
    ...(signal !== undefined && { signal }),
    ...(onProgress !== undefined && { onProgress }),
  })
}

/** Serves a backup as a snapshot: answers the requests that `installSnapshot` makes for the manifest and its pages. */
class RestoredSnapshot {
  readonly name: string
  /** The last epoch of the old cluster. */
  readonly sealedEpoch: Epoch
  readonly #folder: BackupFolder
  readonly #manifest: Manifest
  readonly #encoded: Bytes
  /**
   * The pages that are held in memory because they are not in the backup folder, keyed by hash. One of them contains
   * the seal, and is the last page of the log.
   */
  readonly #ownPages: ReadonlyMap<string, Bytes>

  constructor(folder: BackupFolder, { manifest, ownPages }: RestorePoint, { configuration }: Genesis) {
    const former = chainOf(manifest)
    const { epoch, formats } = former.current.configuration
    const next = { ...configuration, epoch: epoch + 1, ...(formats !== undefined && { formats }) }
    const end = manifest.epochs.at(-1)
    const slot = end === undefined ? 1 : (former.of(end.epoch)?.base ?? 0) + end.through + 1
    const chain = former.foundedAs(configuration).sealed(slot, next)
    const { index } = former.locate(slot)
    const sealed: LogPage = {
      kind: 'whole',
      epoch,
      from: index,
      to: index,
      slots: [{ index, header: new Uint8Array(0), entry: encodeEntry({ kind: 'seal', next }) }],
    }
    const sealPage = encodeLogPage(sealed)
    this.sealedEpoch = epoch
    this.#folder = folder
    this.#ownPages = new Map([...ownPages, sealPage].map((page) => [bytesToHex(digestOf(page).sha256), page]))
    // If the backup's last slot is a seal, the current epoch has no slots yet, and may be absent from
    // `manifest.epochs`.
    const others = manifest.epochs.filter((each) => each.epoch !== epoch)
    const last = manifest.epochs.find((each) => each.epoch === epoch) ?? { epoch, through: 0, wholeFrom: 1 }
    this.#manifest = {
      ...manifest,
      logIdentity: bytesToHex(logIdentity(configuration)),
      meta: new Map([...manifest.meta, [chainKey, chain.encode()]]),
      epochs: [...others, { ...last, through: index }],
      logPages: [...manifest.logPages, { epoch, from: index, to: index, ...digestOf(sealPage) }],
    }
    this.#encoded = encodeManifest(this.#manifest)
    this.name = nameOf(this.#encoded)
  }

  async answer(request: Bytes): Promise<Bytes> {
    return encodeReply(await this.#answer(decodeRequest(request)))
  }

  async #answer(request: SnapshotRequest): Promise<SnapshotReply> {
    if (request.kind === 'latest' || request.kind === 'fresh') return { kind: 'ready', name: this.name, size: this.#encoded.length }
    if (request.kind === 'done') return { kind: 'gone' }
    const { kind, pageNumber } = request
    if (kind === 'manifest') return manifestPart(this.#encoded, pageNumber)
    const { logPages, machinePages } = this.#manifest
    const digest = (kind === 'log' ? logPages : machinePages)[pageNumber]
    if (digest === undefined) return { kind: 'gone' }
    return { kind: 'part', bytes: this.#ownPages.get(bytesToHex(digest.sha256)) ?? (await this.#folder.page(digest)) }
  }
}

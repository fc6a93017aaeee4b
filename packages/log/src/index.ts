export { backupOf, BackupFolder, pagePath, type Backup, type BackupTarget } from './backup/backup-folder.ts'
export { restoreBackup } from './backup/restore-backup.ts'
export { backedUpLog, chainOf, emptyBackup, pointBetween, ReclaimedError, type LogEnd, type RestorePoint } from './backup/restore-point.ts'
export { takeBackup, type BackupProgress } from './backup/take-backup.ts'
export { verifyBackup } from './backup/verify-backup.ts'
export { clusterIdentity, votersMax, type Configuration, type Genesis } from './members/configuration.ts'
export { DiskSpace } from './store/disk-space.ts'
export { DurableEntries } from './store/durable-entries.ts'
export { decodeEntry, encodeEntry, noopEntry, principalBytesMax } from './entries/entry-codec.ts'
export type { Entry, EntryId, Envelope } from './entries/entry.ts'
export { GroupCommit } from './store/group-commit.ts'
export { KeptSizeChecker } from './store/kept-size-checker.ts'
export { readInBatches } from './store/read-in-batches.ts'
export { CatchUp } from './epochs/catch-up.ts'
export { entriesAnswerCodec, indexRangeShape, readChunk, type EntriesAnswer, type IndexRange } from './epochs/decided-entries.ts'
export { EpochChain } from './epochs/epoch-chain.ts'
export { firstFormats, knownFormats, type Formats } from './formats.ts'
export { foundCluster } from './members/found-cluster.ts'
export {
  fencedError,
  missingSlice,
  missingSlot,
  reclaimedError,
  requireOwner,
  StoreError,
  type KeptEntry,
  type KeptSlot,
  type LogStore,
  type LogStoreFactory,
  type LogStoreOptions,
  type Piece,
  type Recovered,
  type RecoveredEpoch,
  type Slice,
  type StoreCommit,
  type StoredSlot,
  type StoreOperation,
} from './log-store.ts'
export type { Capabilities, DecidedEntry, Loglet, LogletFactory, LogletOptions, LogletStatus } from './loglet.ts'
export { LogError, type AppliedEntry, type LogSpace, type OrderedLog, type Outcome, type SlotSlice } from './ordered-log.ts'
export { LogExchange } from './peers/log-exchange.ts'
export { PeerNetwork } from './peers/peer-network.ts'
export type { Change, WantedProtocol } from './members/change.ts'
export { recoverEpoch } from './epochs/recover-epoch.ts'
export type { Epoch, Index, Slot } from './slot.ts'
export type { CommandAt, StateMachine } from './state-machine.ts'
export type { MachinePeers } from './peers/machine-peers.ts'
export { fileSnapshots } from './snapshot/file-snapshots.ts'
export { installSnapshot, type InstallProgress, type InstallSnapshotOptions } from './snapshot/install-snapshot.ts'
export type { MachineRestoration, MachineSnapshot, MachineSnapshots } from './snapshot/machine-snapshots.ts'
export type { Manifest, PageDigest } from './snapshot/manifest.ts'
export { SnapshotError } from './snapshot/snapshot-error.ts'
export { SnapshotSource } from './snapshot/snapshot-source.ts'
export { checkKept, StoreOperationChecker } from './store/store-operation-checker.ts'
export { longestStore, type HeldEntry, type StoredHeader, type SurvivorRules, type Survivors } from './forced-end/survivors.ts'
export { openVirtualLog } from './open-virtual-log.ts'
export type { VirtualLogLimits, VirtualLogOptions } from './virtual-log-options.ts'

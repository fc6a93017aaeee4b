/** Takes, verifies and restores backups. A backup is a snapshot in a folder. */
export { backupOf, BackupFolder, pagePath, type Backup, type BackupTarget } from './backup/backup-folder.ts'
export { restoreBackup } from './backup/restore-backup.ts'
export {
  backedUpLog,
  clusterOf,
  emptyBackup,
  isAheadOf,
  isOneHistory,
  pointBetween,
  ReclaimedError,
  type LogEnd,
  type RestorePoint,
} from './backup/restore-point.ts'
export { takeBackup } from './backup/take-backup.ts'
export { verifyBackup } from './backup/verify-backup.ts'
export { installSnapshot, type InstallSnapshotOptions } from './snapshot/install-snapshot.ts'
export type { Manifest, PageDigest } from './snapshot/manifest.ts'
export { SnapshotSource } from './snapshot/snapshot-source.ts'

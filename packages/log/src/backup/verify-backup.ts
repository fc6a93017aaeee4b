import { decodeLogPage } from '../snapshot/log-page.ts'
import type { Manifest } from '../snapshot/manifest.ts'
import type { Backup, BackupFolder } from './backup-folder.ts'

/**
 * Reads all files of a backup, and compares them with their hashes. This needs no cluster. Rejects with a SnapshotError
 * `damaged` that names the file. `onPage` is called with the number of pages checked so far, and the total.
 */
export async function verifyBackup(
  folder: BackupFolder,
  backup: Backup,
  onPage: (checked: number, total: number) => void = () => {},
): Promise<Manifest> {
  const manifest = await folder.manifest(backup)
  const { logPages, machinePages } = manifest
  const all = logPages.length + machinePages.length
  let checked = 0
  for (const digest of logPages) {
    decodeLogPage(await folder.page(digest))
    onPage(++checked, all)
  }
  for (const digest of machinePages) {
    await folder.page(digest)
    onPage(++checked, all)
  }
  return manifest
}

import { readSnapshotHeader } from '@synod/events'
import { SnapshotError } from '@synod/log'
import { verifyBackup, type Backup, type BackupFolder } from '@synod/log/backup'
import { exitCodes } from '../../exit-codes.ts'
import { quoteForShell } from '../../quote-for-shell.ts'
import { withBackups } from './backup-archive.ts'
import { InputError } from '../command-errors.ts'
import { ProgressBar } from '../terminal/progress-bar.ts'
import { printResult, runLocalCommand } from '../run-command.ts'

/** The command `verify`. It needs no cluster. The exit code is 1 if a backup is damaged, or if there is none. */
export function verify(path: string, { json: isJson = false }: { readonly json?: boolean }): Promise<number> {
  return runLocalCommand(() => withBackups(path, (folder) => verifyAll(folder, path, isJson)), isJson)
}

async function verifyAll(folder: BackupFolder, path: string, isJson: boolean): Promise<number> {
  const backups = await folder.backups()
  if (backups.length === 0) throw new InputError(`there is no backup in ${path}: take one with "synod backup ${quoteForShell(path)}"`)
  let isDamaged = false
  for (const backup of backups) {
    const { position, damage } = await verifyOne(folder, backup)
    isDamaged ||= damage !== undefined
    const text = damage === undefined ? `is complete, up to position ${position}` : `is damaged: ${damage}`
    printResult(`${backup.file} ${text}`, { backup: backup.file, position, damage }, isJson)
  }
  return isDamaged ? exitCodes.failure : exitCodes.ok
}

interface VerifyResult {
  /** The position of the last event. */
  readonly position?: number
  readonly damage?: string
}

async function verifyOne(folder: BackupFolder, backup: Backup): Promise<VerifyResult> {
  const bar = new ProgressBar('{bar} {percentage} %')
  try {
    const manifest = await verifyBackup(folder, backup, (checked, of) => bar.update(checked, of))
    return { position: readSnapshotHeader(manifest.header).mark.position }
  } catch (error) {
    if (error instanceof SnapshotError) return { damage: error.message }
    throw error
  } finally {
    bar.stop()
  }
}

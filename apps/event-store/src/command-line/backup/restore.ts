import { existsSync, readFileSync, rmSync, statSync } from 'node:fs'
import { writeWhole } from '@synod/durable-files'
import type { RestoreUntil } from '@synod/events'
import type { InstallProgress } from '@synod/log'
import { clusterOf, isAheadOf, type Backup, type BackupFolder } from '@synod/log/backup'
import { ConfigError } from '../../config/config-error.ts'
import { randomId, idPattern } from '../../config/random-id.ts'
import { askNode } from '../../node/ask-node.ts'
import { restoreStore } from '../../node/compose-node.ts'
import { quoteForShell } from '../../quote-for-shell.ts'
import { withBackups } from './backup-archive.ts'
import { InputError } from '../command-errors.ts'
import { foundStore, printFounded, type InitOptions, type WriteStore } from '../cluster/init.ts'
import { printable } from '../terminal/printable.ts'
import { ProgressBar } from '../terminal/progress-bar.ts'
import { runLocalCommand } from '../run-command.ts'

export interface RestoreOptions extends InitOptions {
  /** The file name of a backup. Default: the newest. */
  readonly backup?: string
  /** The position of the last event to restore. */
  readonly toPosition?: bigint
  readonly toTime?: Date
}

/**
 * The command `restore`. Like `init`, it founds the store of one node, but it also fills the store with the events of a
 * backup. If the command is interrupted, run it again to continue.
 */
export function restore(path: string, options: RestoreOptions): Promise<number> {
  return runLocalCommand(() => withBackups(path, (folder) => restoreFrom(folder, path, options)))
}

async function restoreFrom(
  folder: BackupFolder,
  path: string,
  { backup: named, toPosition, toTime, ...options }: RestoreOptions,
): Promise<void> {
  const backups = await folder.backups()
  const backup = named === undefined ? backups.at(-1) : backups.find(({ file }) => file === named)
  if (backup === undefined) throw new InputError(`there is no backup ${named ?? 'to restore'} in ${path}${list(backups)}`)
  if (named === undefined) await refuseUnclearChoice(folder, backups, path)
  process.stderr.write(`restoring ${printable(backup.file)}\n`)
  const until = untilOf(toPosition, toTime)
  let lastPosition = 0
  const bar = new ProgressBar('{bar} {percentage} %')
  const onProgress = ({ pagesInstalled, pages }: InstallProgress): void => bar.update(pagesInstalled, pages)
  const idFile = `${options.config}.restoring`
  const write: WriteStore = async (config, configFile) => {
    const { id, cluster, peers } = config
    const url = peers[id]?.url ?? ''
    if ((await askNode({ id, url }, cluster)) !== undefined)
      throw new ConfigError('config_invalid', `${id} is running at ${url}: restore the backup into the empty store of a new node`)
    const beforeFounding = options.new === true ? () => writeWhole(idFile, cluster) : undefined
    lastPosition = await restoreStore(config, configFile, { folder, backup, until, onProgress, beforeFounding })
    bar.print(`restored the events up to position ${lastPosition}`)
  }
  const founded = await foundStore(options, write, () => newClusterId(idFile, options.config)).finally(() => bar.stop())
  // Name this backup in the command that is printed for the other nodes. They must restore the same events, even if a
  // newer backup exists by then.
  const end = until === undefined ? '' : ` --to-position ${lastPosition}`
  printFounded(founded, options, `restore ${quoteForShell(path)} --backup ${backup.file}${end}`)
  rmSync(idFile, { force: true })
}

/** Throws an InputError if the last backup may not be the one that the user wants. */
async function refuseUnclearChoice(folder: BackupFolder, backups: readonly Backup[], path: string): Promise<void> {
  const last = backups.at(-1)!
  const newest = new Map<string, string>()
  // Ignore errors here, so that a damaged backup only stops the restores that need it.
  const read = (backup: Backup) => folder.manifest(backup).catch(() => undefined)
  let furthest = { file: last.file, manifest: await read(last) }
  for (const backup of backups) {
    const manifest = await read(backup)
    if (manifest === undefined) continue
    newest.set(clusterOf(manifest), backup.file)
    if (furthest.manifest && isAheadOf(manifest, furthest.manifest)) furthest = { file: backup.file, manifest }
  }
  if (newest.size > 1) {
    const lines = [...newest].map(([cluster, file]) => `\n  cluster ${cluster}: ${file}`).join('')
    throw new InputError(`${path} has backups of several clusters: name one with --backup. The newest backup of each cluster is:${lines}`)
  }
  // If the last backup is dated in the future, either its date or this machine's clock is wrong. The dates then do not
  // show which backup is the newest.
  if (backups.length > 1 && last.takenAt.getTime() > Date.now())
    throw new InputError(
      `the last backup is dated in the future, so it may not be the newest. Name one with --backup ("synod verify ${quoteForShell(path)}" shows where each one ends)${list(backups)}`,
    )
  if (furthest.file !== last.file)
    throw new InputError(
      `an older backup contains more of the log than the newest one. To restore that backup, add "--backup ${furthest.file}"${list(backups)}`,
    )
}

/**
 * Returns the id of the new cluster. The store gets this id at once, but the config file gets it only when the restore
 * is complete. In the meantime, the id is kept in `idFile`, because a restore can only continue with the same id.
 */
function newClusterId(idFile: string, configFile: string): string {
  const config = readFileSync(configFile, 'utf8')
  if (!existsSync(idFile)) return randomId()
  const kept = statSync(idFile).isDirectory() ? '' : readFileSync(idFile, 'utf8')
  if (!idPattern.test(kept))
    throw new InputError(`${idFile} is damaged, so the interrupted restore cannot continue: remove it, and restore into an empty store`)
  // If the config file already contains the id from `idFile`, the earlier restore was completed. A new cluster must
  // never reuse that id.
  return config.includes(kept) ? randomId() : kept
}

function untilOf(position: bigint | undefined, time: Date | undefined): RestoreUntil | undefined {
  if (position !== undefined) return { position: Number(position) }
  return time && { time: time.getTime() }
}

function list(backups: readonly Backup[]): string {
  return backups.length === 0 ? '' : `. Available backups:\n${backups.map(({ file }) => `  ${file}`).join('\n')}`
}

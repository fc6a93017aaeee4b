import { dirname, join } from 'node:path'
import { mkdirSync } from 'node:fs'
import { readSnapshotHeader } from '@synod/events'
import { lockFolder } from '@synod/local-servers'
import { BackupFolder, takeBackup, type Manifest } from '@synod/log/backup'

/** The timeout for one request during a backup. To answer, a node has to read and hash a page of a few megabytes. */
export const answerMilliseconds = 60_000

type TakeOptions = Parameters<typeof takeBackup>[0]

export interface BackUpOptions {
  readonly path: string
  /** How many backups to keep. By default, none is deleted. */
  readonly keep?: number | undefined
  /** Stops the cleanup after a failed backup. */
  readonly signal?: AbortSignal
}

/** Takes a backup from one node. Rejects with the same errors as `takeBackup`. */
export type TakeFromNode = (options: Omit<TakeOptions, 'folder' | 'onManifest'>) => Promise<MeasuredBackup>

/** Calls `take` for one node, or for several nodes in turn until one of them sends a backup. */
export type BackupAttempts = (take: TakeFromNode) => Promise<MeasuredBackup>

export interface MeasuredBackup {
  /** The backup's file name. */
  readonly file: string
  /** The id of the node that has sent the backup. */
  readonly node: string
  /** The backup has all events up to this position. */
  readonly position: number
  /** The number of bytes that were added to the folder. */
  readonly bytes: number
  readonly seconds: number
}

export interface BackupResult extends MeasuredBackup {
  /** How many old backups were deleted. */
  readonly deleted: number
}

/**
 * Adds a backup to a folder, and deletes old ones. If the backup fails after a node has begun to send a snapshot, the
 * pages of each node's latest snapshot are kept for the next backup, and other leftover pages are deleted. Rejects with
 * a ServerError `data_folder_in_use` if another process is backing up to the same folder. Other errors are the same as
 * for `takeBackup`.
 */
export function backUp(options: BackUpOptions, attempts: BackupAttempts): Promise<BackupResult> {
  return addToFolder(options, attempts).catch((error: unknown) => {
    const { code, syscall, message } = error as NodeJS.ErrnoException
    if (code !== 'ENOSPC' && code !== 'EDQUOT') throw error
    const advice = 'free some space. Old backups are deleted only after a new one is complete'
    const full = new Error(`there is no space left for the backup in ${options.path}: ${advice} (${message})`, { cause: error })
    throw Object.assign(full, { code, syscall })
  })
}

async function addToFolder({ path, keep, signal }: BackUpOptions, attempts: BackupAttempts): Promise<BackupResult> {
  // The folder is private, because a backup contains all events and the keys for personal data. Its parent folders
  // get the usual permissions, because other users may share them.
  mkdirSync(dirname(path), { recursive: true })
  mkdirSync(path, { recursive: true, mode: 0o700 })
  // No other program may use this file name. Its file would be mistaken for a stale lock, and deleted.
  const lock = lockFolder(join(path, 'synod-backup.lock'))
  const folder = new BackupFolder(path, lock.check)
  /** The manifest of the latest snapshot that each node has begun to send. */
  const unfinished = new Map<string, Manifest>()
  const take: TakeFromNode = (options) =>
    takeMeasured({ ...options, folder, onManifest: (manifest) => unfinished.set(options.node, manifest) })
  const cleanUp = async (error: unknown): Promise<never> => {
    // An error of the cleanup is ignored, because it would hide why the backup has failed.
    if (unfinished.size > 0) await folder.removeLeftovers(unfinished.values(), signal).catch(() => undefined)
    signal?.throwIfAborted()
    throw error
  }
  try {
    const taken = await attempts(take).catch(cleanUp)
    return { ...taken, deleted: keep === undefined ? 0 : await deleteOld(folder, keep, taken.file) }
  } finally {
    lock.release()
  }
}

/** Returns how many backups were deleted. */
async function deleteOld(folder: BackupFolder, keep: number, justTaken: string): Promise<number> {
  try {
    return (await folder.keepNewest(keep, justTaken)).backups
  } catch (error) {
    // Keep the error itself, because its class and its code determine the exit code.
    if (error instanceof Error) error.message = `the backup was written, but old ones were not deleted: ${error.message}`
    throw error
  }
}

/** Takes a backup and measures how long that takes. Rejects with the same errors as `takeBackup`. */
export async function takeMeasured(options: TakeOptions): Promise<MeasuredBackup> {
  const begun = performance.now()
  const { backup, manifest, bytes } = await takeBackup(options)
  const seconds = Math.round((performance.now() - begun) / 100) / 10
  return { file: backup.file, node: backup.node, position: readSnapshotHeader(manifest.header).mark.position, bytes, seconds }
}

/** A backup as a single byte stream: a tar archive of the files that a backup folder would contain. */
import { mkdtempSync, rmSync } from 'node:fs'
import { rm, stat } from 'node:fs/promises'
import { constants, tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Writable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import type { Bytes } from '@synod/codec'
import { backupOf, BackupFolder, pagePath, type Backup, type BackupTarget, type PageDigest } from '@synod/log/backup'
import { extract, Pack, WriteEntry } from 'tar'
import { stopSignals } from '../../stop-signals.ts'
import { InputError } from '../command-errors.ts'
import { openInput } from '../terminal/input.ts'

/** The path argument that means standard input or standard output. */
export const standardStream = '-'

/** Writes a backup into an archive. The output remains open. */
export class BackupArchive implements BackupTarget {
  readonly #entries = new TransformStream<WriteEntry, WriteEntry>()
  readonly #writer = this.#entries.writable.getWriter()
  readonly #pages = new Set<string>()
  readonly #written: Promise<void>

  constructor(output: Writable) {
    this.#written = pipeline(new Pack().add(this.#entries.readable).end(), output, { end: false })
    this.#written.catch(() => {}) // `addPage`, `add` and `close` report the error
  }

  async hasPage(digest: PageDigest): Promise<boolean> {
    return this.#pages.has(pagePath(digest))
  }

  async addPage(digest: PageDigest, page: Bytes): Promise<void> {
    await this.#add(pagePath(digest), page)
    this.#pages.add(pagePath(digest))
  }

  /** Writes the manifest. It is the last file in the archive, so a truncated archive is not mistaken for a backup. */
  async add(manifest: Bytes, node: string, takenAt: Date): Promise<Backup> {
    const backup = backupOf(manifest, node, takenAt)
    await this.#add(backup.file, manifest)
    return backup
  }

  /** Resolves when everything has been written. */
  async close(): Promise<void> {
    await this.#writer.close().catch((error: unknown) => this.#fail(error))
    await this.#written
  }

  async #add(path: string, content: Bytes): Promise<void> {
    await this.#writer.write(new WriteEntry({ path, mode: 0o644, mtime: new Date() }, content)).catch((error: unknown) => this.#fail(error))
  }

  /** If the output has failed, throws the error of `#written`, because `#writer` only reports that it is closed. */
  async #fail(error: unknown): Promise<never> {
    await this.#written
    throw error
  }
}

/**
 * Calls `use` with the backups at a path. An archive, from a file, a pipe or standard input, is first unpacked into a
 * temporary folder. The archive may be compressed.
 */
export async function withBackups<T>(path: string, use: (folder: BackupFolder) => Promise<T>): Promise<T> {
  // A path that does not exist is treated as a folder without backups.
  if (path !== standardStream && (await stat(path).catch(() => undefined))?.isDirectory() !== false) return use(new BackupFolder(path))
  // If a signal interrupts the command, delete the temporary folder, because it contains a copy of all events. Then
  // send the same signal again. The handler has been removed by then (`once`), so the second signal ends the process.
  const onSignal = (name: NodeJS.Signals): void => {
    try {
      rmSync(cwd, { recursive: true, force: true, maxRetries: 5 })
    } finally {
      process.kill(process.pid, name)
      // Exit explicitly, because PID 1 in a container ignores a signal that has no handler.
      process.exit(128 + constants.signals[name])
    }
  }
  for (const name of stopSignals) process.once(name, onSignal)
  const cwd = mkdtempSync(join(tmpdir(), 'synod-backup-'))
  try {
    // `file` is passed only because tar recognises Brotli compression by the file name.
    await extract({ input: openInput(path).chunks, file: path, cwd, strict: true, preserveOwner: false, noMtime: true })
    const folder = new BackupFolder(cwd)
    if ((await folder.backups()).length === 0) throw new InputError('there is no complete backup in the file: was it cut off?')
    return await use(folder)
  } finally {
    await rm(cwd, { recursive: true, force: true })
    for (const name of stopSignals) process.off(name, onSignal)
  }
}

/**
 * A folder with backups. Each backup is a manifest, which lists its pages by their hashes. Backups share their pages,
 * so a page that has not changed since an earlier backup is stored only once.
 *
 *   2026-12-24T03-05-00.000Z_n2_<sha256 of the manifest>.backup
 *   pages/<first two digits>/<sha256 of the page>
 */
import { mkdir, readdir, readFile, rm, stat } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { bytesToHex, type Bytes } from '@synod/codec'
import { makeFolder, syncFolder, writeWhole } from '@synod/durable-files'
import { decodeManifest, hasHash, nameOf, type Manifest, type PageDigest } from '../snapshot/manifest.ts'
import { SnapshotError } from '../snapshot/snapshot-error.ts'
import { clusterOf, isAheadOf } from './restore-point.ts'

export interface Backup {
  /** The name of the file with the manifest. */
  readonly file: string
  readonly takenAt: Date
  /** The node from which the backup was taken. */
  readonly node: string
  /** The hash of the manifest. */
  readonly name: string
}

const pagesPerTurn = 4096
/** If a backup is dated more than this after the one that was just taken, its date came from a wrong clock. */
const clockStepMsMax = 24 * 60 * 60 * 1000
const extension = '.backup'
const pageForm = /^[0-9a-f]{64}/
/** The form is strict, because `synod restore` prints a backup's name in commands for the operator to run. */
const fileForm = /^([\d-]+)T(\d\d)-(\d\d)-([\d.]+Z)_([a-z0-9-]+)_([0-9a-f]{64})\.backup$/

/** Where a backup is stored: in a folder, or in anything else that can hold its files. */
export type BackupTarget = Pick<BackupFolder, 'hasPage' | 'addPage' | 'add'> & Partial<Pick<BackupFolder, 'isDamaged'>>

export class BackupFolder {
  readonly path: string
  readonly #checkLock: (() => Promise<void>) | undefined

  /** `checkLock` is called before each change. It must reject if another process may be changing the folder. */
  constructor(path: string, checkLock?: () => Promise<void>) {
    this.path = path
    this.#checkLock = checkLock
  }

  /**
   * Returns the backups in the folder, oldest first. Returns none if the folder does not exist. Rejects with a
   * SnapshotError `damaged` if a backup was renamed, unless `skipsRenamed` is set.
   */
  async backups({ skipsRenamed = false } = {}): Promise<readonly Backup[]> {
    const files = await readdir(this.path).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT') return []
      throw error
    })
    // On some file systems and in archives, macOS keeps the attributes of a file in a second file, `._<name>`.
    const names = files.filter((file) => file.endsWith(extension) && !file.startsWith('._'))
    return names.toSorted().flatMap((file) => {
      const backup = parseFile(file)
      if (backup !== undefined || skipsRenamed) return backup ?? []
      throw new SnapshotError('damaged', `${file} is not a valid name for a backup: was it renamed?`)
    })
  }

  /** Rejects with a SnapshotError: `damaged` if the file has changed or cannot be read, or `unknown_version`. */
  async manifest({ file, name }: Backup): Promise<Manifest> {
    const bytes = await readContent(join(this.path, file))
    // The error advises moving the file away, because a damaged manifest also affects other backups: restoring to an
    // earlier moment and deleting old backups both read other manifests.
    if (nameOf(bytes) !== name) throw damaged(file, 'move it out of the folder, and use the other backups')
    return decodeManifest(bytes)
  }

  /** Whether there is a file of the right size for this page. Its content is not read. */
  async hasPage(digest: PageDigest): Promise<boolean> {
    const found = await stat(this.#pathOf(digest)).catch(() => undefined)
    return found?.size === digest.size
  }

  /** Reads a page. Rejects with a SnapshotError `damaged` if the page is missing, has changed or cannot be read. */
  async page(digest: PageDigest): Promise<Bytes> {
    const path = this.#pathOf(digest)
    const bytes = await readContent(path).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT') throw new SnapshotError('damaged', `the backup needs the file ${path}, which is missing`)
      throw error
    })
    if (!hasHash(bytes, digest)) throw damaged(path)
    return bytes
  }

  /**
   * Returns true if the page's file is missing, has changed or cannot be read. This method does not delete a damaged
   * file, because a read error may be temporary, and earlier backups need the page.
   */
  async isDamaged(digest: PageDigest): Promise<boolean> {
    try {
      await this.page(digest)
      return false
    } catch (error) {
      if (!isUnusable(error)) throw error
      return true
    }
  }

  async addPage(digest: PageDigest, page: Bytes): Promise<void> {
    const path = this.#pathOf(digest)
    await mkdir(dirname(path), { recursive: true })
    await this.#checkLock?.()
    await writeWhole(path, page)
  }

  /** Adds a backup, and resolves when it is durable. All of its pages must already be in the folder. */
  async add(manifest: Bytes, node: string, takenAt: Date): Promise<Backup> {
    const backup = backupOf(manifest, node, takenAt)
    await makeFolder(join(this.path, 'pages'))
    // Sync the folders of all pages, because an interrupted backup may have left a page whose directory entry is not
    // durable yet.
    for (const folder of await this.#pageFolders()) await syncFolder(folder)
    await this.#checkLock?.()
    await writeWhole(join(this.path, backup.file), manifest)
    return backup
  }

  /**
   * Deletes all but the newest `count` backups of the cluster that the file `justTaken` is from. Also deletes the pages
   * that are no longer needed. Returns how many backups and pages were deleted. `justTaken` always counts as the
   * newest. Backups that are dated more than a day after it count as the oldest. An older backup is also kept if it is
   * ahead of all newer ones. That happens if the newer ones were taken from a lagging node.
   */
  async keepNewest(count: number, justTaken: string): Promise<{ readonly backups: number; readonly pages: number }> {
    const future = (parseFile(justTaken)?.takenAt.getTime() ?? Infinity) + clockStepMsMax
    const rank = ({ file, takenAt }: Backup): number => (file === justTaken ? 1 : takenAt.getTime() > future ? -1 : 0)
    const all = (await this.backups()).toSorted((one, other) => rank(one) - rank(other))
    const old: Backup[] = []
    const needed = new Set<string>()
    let furthest: Manifest | undefined
    let kept = 0
    for (const backup of all.toReversed()) {
      // Once `count` backups are kept, any older backup with a damaged manifest is deleted, even though its cluster is
      // unknown.
      const manifest = await this.manifest(backup).catch((error: unknown) => {
        if (kept < count || !isUnusable(error)) throw error
        return undefined
      })
      if (manifest && (!furthest || isAheadOf(manifest, furthest))) furthest = manifest
      if (!manifest || (clusterOf(manifest) === clusterOf(furthest!) && ++kept > count && manifest !== furthest)) {
        old.push(backup)
        continue
      }
      await addPageNames(needed, manifest)
    }
    for (const { file } of old) await this.#remove(join(this.path, file))
    return { backups: old.length, pages: await this.#removePagesExcept(needed) }
  }

  /**
   * Deletes the pages that belong neither to a backup in the folder nor to an `unfinished` one. Rejects without
   * deleting anything if a backup was renamed or its manifest cannot be read, because its pages are then unknown.
   * If the signal aborts, stops and rejects with the signal's reason.
   */
  async removeLeftovers(unfinished: Iterable<Manifest>, signal?: AbortSignal): Promise<void> {
    signal?.throwIfAborted()
    const needed = new Set<string>()
    for (const manifest of unfinished) await addPageNames(needed, manifest)
    for (const backup of await this.backups()) {
      signal?.throwIfAborted()
      await addPageNames(needed, await this.manifest(backup))
    }
    await this.#removePagesExcept(needed, signal)
  }

  /** Deletes all pages whose names are not in `needed`. Returns how many were deleted. */
  async #removePagesExcept(needed: ReadonlySet<string>, signal?: AbortSignal): Promise<number> {
    // Sync before any page is deleted, or a power failure could bring back a manifest whose pages are gone.
    await syncFolder(this.path)
    let pages = 0
    for (const folder of await this.#pageFolders()) {
      signal?.throwIfAborted()
      // Delete only pages and their temporary files. Anything else belongs to other programs, such as the folder
      // `@eaDir` in which a NAS keeps its index.
      const files = (await readdir(folder, { withFileTypes: true })).filter((entry) => !entry.isDirectory() && pageForm.test(entry.name))
      const unneeded = files.map(({ name }) => name).filter((page) => !needed.has(page))
      for (const page of unneeded) await this.#remove(join(folder, page))
      // Make the deletions durable. A page may contain the keys of personal data that has since been forgotten, so a
      // power failure must not bring the page back.
      if (unneeded.length > 0) await syncFolder(folder)
      pages += unneeded.length
    }
    return pages
  }

  async #remove(path: string): Promise<void> {
    await this.#checkLock?.()
    await rm(path)
  }

  async #pageFolders(): Promise<string[]> {
    const parent = join(this.path, 'pages')
    // Other programs may have left files here, such as `.DS_Store`.
    return (await readdir(parent)).filter((name) => /^[0-9a-f]{2}$/.test(name)).map((name) => join(parent, name))
  }

  #pathOf(digest: PageDigest): string {
    return join(this.path, pagePath(digest))
  }
}

/** Returns the path of a page in the folder. */
export function pagePath({ sha256 }: PageDigest): string {
  const name = bytesToHex(sha256)
  return `pages/${name.slice(0, 2)}/${name}`
}

export function backupOf(manifest: Bytes, node: string, takenAt: Date): Backup {
  const time = takenAt.toISOString().replaceAll(':', '-')
  const name = nameOf(manifest)
  return { file: `${time}_${encodeURIComponent(node)}_${name}${extension}`, takenAt, node, name }
}

/**
 * Reads a file. A folder in its place counts as an empty file, which then fails the check of its hash. Rejects with a
 * SnapshotError `damaged` if the disk cannot read the file.
 */
function readContent(path: string): Promise<Bytes> {
  return readFile(path).catch((cause: NodeJS.ErrnoException) => {
    if (cause.code === 'EISDIR') return new Uint8Array(0)
    if (cause.code !== 'EIO') throw cause
    throw new SnapshotError('damaged', `${path} cannot be read (EIO): check the disk, or use another backup`, { cause })
  })
}

async function addPageNames(names: Set<string>, { logPages, machinePages }: Manifest): Promise<void> {
  for (const [at, { sha256 }] of [...logPages, ...machinePages].entries()) {
    // Yield now and then, because a scheduled backup runs inside the node, which has to keep serving.
    if (at % pagesPerTurn === 0) await setImmediate()
    names.add(Buffer.from(sha256).toString('hex')) // these strings need much less memory than those of `bytesToHex`
  }
}

/** Returns undefined if this is not a valid name for a backup. */
function parseFile(file: string): Backup | undefined {
  const [, day, hour, minute, seconds, node = '', name = ''] = fileForm.exec(file) ?? []
  const takenAt = new Date(`${day}T${hour}:${minute}:${seconds}`)
  return Number.isNaN(takenAt.getTime()) ? undefined : { file, takenAt, node, name }
}

/** Whether an error says that a file of a backup has the wrong contents, is missing, or cannot be read from disk. */
function isUnusable(error: unknown): boolean {
  return error instanceof SnapshotError && error.code === 'damaged'
}

function damaged(file: string, advice = 'use another backup'): SnapshotError {
  return new SnapshotError('damaged', `${file} has changed since the backup was taken: ${advice}`)
}

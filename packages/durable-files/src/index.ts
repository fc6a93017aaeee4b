/** Makes changes to files survive a power failure. */
import { closeSync, lstatSync, openSync, readSync } from 'node:fs'
import { mkdir, open, realpath, rename, rm, stat, type FileHandle } from 'node:fs/promises'
import { dirname } from 'node:path'

/**
 * These error codes mean that a folder cannot be synced. Syncing a folder requires permission to read it, and a service
 * often lacks that permission for the folders above its own. Also, some network file systems do not support fsync on a
 * folder.
 */
const cannotSync = ['EACCES', 'EPERM', 'EINVAL', 'ENOTSUP']

/**
 * Makes the creation, renaming and removal of files in the folder durable. Does nothing if the system does not allow
 * the folder to be synced.
 */
export async function syncFolder(folder: string): Promise<void> {
  if (process.platform === 'win32') return // Windows cannot sync a folder
  try {
    await using handle = await open(folder, 'r')
    await handle.sync()
  } catch (error) {
    if (!cannotSync.includes((error as NodeJS.ErrnoException).code ?? '')) throw error
  }
}

/**
 * Creates a folder if it does not exist, and resolves when the folder and its directory entries are durable. The parent
 * folders are synced even if nothing was created, because an earlier process may have been killed between creating and
 * syncing them.
 */
export async function makeFolder(folder: string, mode?: number): Promise<void> {
  await mkdir(folder, { recursive: true, mode })
  await syncFolder(folder)
  for (let level = await realpath(folder); level !== dirname(level); level = dirname(level))
    await syncFolder(dirname(level)).catch((error: NodeJS.ErrnoException) => {
      // Ignore EROFS for a parent folder, which may be on a read-only file system. For the folder itself, the same code
      // means that the disk has failed.
      if (error.code !== 'EROFS') throw error
    })
}

/**
 * Returns true only if there is definitely nothing at `path`. Use this instead of `existsSync` before creating
 * something there. `existsSync` returns false even if something may be there: if the disk fails, or if a link points to
 * a disk that is not mounted.
 */
export function isMissing(path: string): boolean {
  return lstatSync(path, { throwIfNoEntry: false }) === undefined
}

export function isLink(path: string): boolean {
  return lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true
}

/**
 * Fills `bytes` from an open file, beginning at the position `at`. If the file ends first, the remaining bytes stay as
 * they are. A single `readSync` is not enough, because it may return fewer bytes than the file has.
 */
export function readFully(file: number, bytes: Uint8Array, at: number): void {
  for (let done = 0; done < bytes.length;) {
    const count = readSync(file, bytes, done, bytes.length - done, at + done)
    if (count === 0) return
    done += count
  }
}

/** Reads `length` bytes from the file that is currently at `path`. Bytes beyond the end of the file are zeros. */
export function readAt(path: string, at: number, length: number): Buffer {
  const bytes = Buffer.alloc(length)
  const file = openSync(path, 'r')
  try {
    readFully(file, bytes, at)
  } finally {
    closeSync(file)
  }
  return bytes
}

/**
 * Marks files that are still being written. Leftovers are deleted, so this must be an ending that no user would choose.
 */
export const temporaryEnding = '.synod-tmp'

export interface WriteOptions {
  /**
   * The file that is written first, and then renamed. It must be in the same folder. Defaults to `<path>.synod-tmp`.
   */
  readonly temporary?: string
  /** The permissions of the file. The umask applies. Defaults to 0o666. */
  readonly mode?: number
  /** The owner of the file. Defaults to the user of this process. */
  readonly owner?: { readonly uid: number; readonly gid: number } | undefined
  /**
   * Set this option if another user has to read the file. The new file then inherits the owner, the group and the
   * group's permissions from the file that it replaces. So root can replace a secret without locking out the service
   * that reads it. The remaining permissions come from `mode`, and the umask does not apply.
   */
  readonly keepsReaders?: boolean
  /** Called when the temporary file is complete. If this function throws, the file at `path` does not change. */
  readonly beforeRename?: () => unknown
}

/**
 * Creates or replaces a file, and resolves when the file is durable. The content is written to a temporary file, which
 * is then renamed. So a crash never leaves an incomplete file at `path`, and a reader never sees one. Two calls for
 * the same path must not overlap, unless each has its own `temporary` file.
 */
export async function writeWhole(path: string, content: Uint8Array | string, options: WriteOptions = {}): Promise<void> {
  const { temporary = path + temporaryEnding, mode = 0o666, owner, keepsReaders = false, beforeRename } = options
  // Remove any leftover temporary file. If it were reused, it would keep its old permissions, which could be too broad.
  await rm(temporary, { force: true })
  await using file = await open(temporary, 'wx', mode)
  try {
    await file.writeFile(content)
    if (owner !== undefined) await file.chown(owner.uid, owner.gid)
    if (keepsReaders) await copyReaders(path, file, mode)
    await file.sync()
    await file.close()
    await beforeRename?.()
    await rename(temporary, path)
  } catch (error) {
    await rm(temporary, { force: true })
    throw error
  }
  await syncFolder(dirname(path))
}

async function copyReaders(from: string, to: FileHandle, mode: number): Promise<void> {
  const former = await stat(from).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'ENOENT') throw error
  })
  if (former === undefined) return
  const { uid, gid } = await to.stat()
  const groupMode = former.mode & 0o070
  // This process may not be allowed to change the group. So if only the group differs, skip `chown` unless the old file
  // gave its group some permissions.
  if (former.uid !== uid || (groupMode !== 0 && former.gid !== gid)) await to.chown(former.uid, former.gid)
  await to.chmod((mode & 0o707) | groupMode)
}

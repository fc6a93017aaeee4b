/**
 * Makes changes to files survive a power failure. This module has its own entry point, so that a short command can use
 * it without loading the log.
 */
import { mkdir, open, realpath, rename, rm, writeFile } from 'node:fs/promises'
import { dirname } from 'node:path'
import type { Bytes } from '@synod/codec'

/**
 * The codes of errors that mean that a folder cannot be synced. A service may often not read the folders above its own,
 * and some network file systems do not support the call.
 */
const cannotSync = ['EACCES', 'EPERM', 'EINVAL', 'ENOTSUP']

/** Makes the creation, renaming and removal of files in the folder durable, unless the system does not allow that. */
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
 * Creates a folder if it does not exist, and resolves when the folder and the names in it are durable. It syncs the
 * folders above it even if nothing was created, because a process may have been killed just after it created them.
 */
export async function makeFolder(folder: string, mode?: number): Promise<void> {
  await mkdir(folder, { recursive: true, mode })
  await syncFolder(folder)
  for (let level = await realpath(folder); level !== dirname(level); level = dirname(level))
    await syncFolder(dirname(level)).catch((error: NodeJS.ErrnoException) => {
      // A folder above may be on a read-only file system. For the folder itself, this code means that the disk failed.
      if (error.code !== 'EROFS') throw error
    })
}

/**
 * Creates or replaces a file, and resolves when the file is durable. The content is written to `temporary`, which must
 * be in the same folder, and then renamed. So a crash never leaves an incomplete file at `path`.
 */
export async function writeWhole(path: string, content: Bytes | string, { temporary = `${path}.part`, mode = 0o666 } = {}): Promise<void> {
  // A leftover file would keep its permissions, which could be too broad.
  await rm(temporary, { force: true })
  await writeFile(temporary, content, { mode, flag: 'wx', flush: true })
  await rename(temporary, path)
  await syncFolder(dirname(path))
}

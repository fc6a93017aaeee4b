/**
 * Makes changes to files survive a power failure. This module has its own entry point, so that a short command can use
 * it without loading the log.
 */
import { mkdir, open, realpath, rename, writeFile } from 'node:fs/promises'
import { dirname } from 'node:path'
import type { Bytes } from '@synod/codec'

/** Makes the creation, renaming and removal of files in the folder durable. */
export async function syncFolder(folder: string): Promise<void> {
  if (process.platform === 'win32') return // Windows cannot sync a folder
  const handle = await open(folder, 'r')
  try {
    await handle.sync()
  } catch (error) {
    // Some network file systems cannot sync a folder either, and say so with this code.
    if ((error as NodeJS.ErrnoException).code !== 'EINVAL') throw error
  } finally {
    await handle.close()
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
      // A service is often not allowed to read or change the folders above its own.
      if (!['EACCES', 'EPERM', 'EROFS'].includes(error.code ?? '')) throw error
    })
}

/**
 * Creates or replaces a file, and resolves when the file is durable. The content is written to `temporary`, which must
 * be in the same folder, and then renamed. So a crash never leaves an incomplete file at `path`.
 */
export async function writeWhole(path: string, content: Bytes | string, { temporary = `${path}.part`, mode = 0o666 } = {}): Promise<void> {
  await writeFile(temporary, content, { mode, flush: true })
  await rename(temporary, path)
  await syncFolder(dirname(path))
}

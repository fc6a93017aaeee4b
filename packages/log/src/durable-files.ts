/**
 * Makes changes to files survive a power failure. This module has its own entry point, so that a short command can use
 * it without loading the log.
 */
import { open, rename, writeFile } from 'node:fs/promises'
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
 * Creates or replaces a file, and resolves when the file is durable. The content is written to `temporary`, which must
 * be in the same folder, and then renamed. So a crash never leaves an incomplete file at `path`.
 */
export async function writeWhole(path: string, content: Bytes | string, temporary = `${path}.part`): Promise<void> {
  await writeFile(temporary, content, { flush: true })
  await rename(temporary, path)
  await syncFolder(dirname(path))
}

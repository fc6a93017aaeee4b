import { closeSync, fsyncSync, openSync } from 'node:fs'

/**
 * Makes the creation and renaming of files in the folder durable. `@synod/log/durable-files` has the asynchronous form,
 * which this package may not import.
 */
export function syncFolder(folder: string): void {
  if (process.platform === 'win32') return // Windows cannot sync a folder
  const descriptor = openSync(folder, 'r')
  try {
    fsyncSync(descriptor)
  } catch (error) {
    // Some network file systems cannot sync a folder either, and say so with this code.
    if ((error as NodeJS.ErrnoException).code !== 'EINVAL') throw error
  } finally {
    closeSync(descriptor)
  }
}

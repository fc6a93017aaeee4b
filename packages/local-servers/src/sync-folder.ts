import { closeSync, fsyncSync, openSync } from 'node:fs'

/** Makes the creation and renaming of files in the folder durable. */
export function syncFolder(folder: string): void {
  if (process.platform === 'win32') return // Windows cannot open a folder
  const descriptor = openSync(folder, 'r')
  fsyncSync(descriptor)
  closeSync(descriptor)
}

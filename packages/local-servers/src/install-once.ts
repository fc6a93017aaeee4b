import { existsSync, mkdirSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { waitForLock } from './folder-lock.ts'

/** The installations that this process is waiting for, by folder. */
const running = new Map<string, Promise<void>>()

/**
 * Calls `install`, unless `folder` is already complete. If another process is installing into the same folder, waits
 * for it first. Callers in this process share one attempt, so that a failed or interrupted installation is not repeated
 * for each caller.
 * @param proof the name of an entry that exists in `folder` only if the installation is complete
 * @param signal aborts the wait for another process
 */
export function installOnce(folder: string, proof: string, install: () => Promise<void>, signal?: AbortSignal): Promise<void> {
  return running.getOrInsertComputed(folder, () => installLocked(folder, proof, install, signal).finally(() => running.delete(folder)))
}

async function installLocked(folder: string, proof: string, install: () => Promise<void>, signal?: AbortSignal): Promise<void> {
  const isComplete = (): boolean => existsSync(join(folder, proof))
  mkdirSync(dirname(folder), { recursive: true })
  if (isComplete()) return
  const lock = await waitForLock(`${folder}.lock`, Infinity, signal)
  try {
    if (isComplete()) return
    rmSync(folder, { recursive: true, force: true })
    await install()
  } finally {
    lock.release()
  }
}

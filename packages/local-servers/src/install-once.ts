import { existsSync, mkdirSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { lockFolder } from './folder-lock.ts'
import { ServerError } from './server-error.ts'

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
  const attempt = running.get(folder) ?? installLocked(folder, proof, install, signal).finally(() => running.delete(folder))
  running.set(folder, attempt)
  return attempt
}

async function installLocked(folder: string, proof: string, install: () => Promise<void>, signal?: AbortSignal): Promise<void> {
  const isComplete = (): boolean => existsSync(join(folder, proof))
  mkdirSync(dirname(folder), { recursive: true })
  for (; !isComplete(); await sleep(100)) {
    signal?.throwIfAborted()
    const lock = lockOrUndefined(`${folder}.lock`)
    if (lock === undefined) continue
    try {
      if (isComplete()) return
      rmSync(folder, { recursive: true, force: true })
      return await install()
    } finally {
      lock.release()
    }
  }
}

function lockOrUndefined(file: string): { release(): void } | undefined {
  try {
    return lockFolder(file)
  } catch (error) {
    if (error instanceof ServerError && error.code === 'data_folder_in_use') return undefined
    throw error
  }
}

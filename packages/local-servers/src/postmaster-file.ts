import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { tryKernelLock } from './kernel-lock.ts'
import { isPostgresOf, postgresProcessesIn, sendSignal, waitUntil } from './process-table.ts'
import { ServerError } from './server-error.ts'

/** Reads `postmaster.pid`. Its eighth line says whether the server is ready. */
export function readPostmasterFile(folder: string): { readonly pid: number; readonly ready: boolean } | undefined {
  try {
    const lines = readFileSync(join(folder, 'postmaster.pid'), 'utf8').split('\n')
    return { pid: Number(lines[0]), ready: lines[7]?.trim() === 'ready' }
  } catch {
    return undefined
  }
}

/** How long the processes of a server may keep their kernel lock while they are exiting. */
const exitMillisecondsMax = 2_000

/**
 * Makes sure that no server runs in `folder`. Returns a descriptor that holds a kernel lock on the folder. The new
 * server must inherit the descriptor, so that other containers can tell that the server runs.
 * @throws ServerError `server_did_not_stop`, `data_folder_in_use`
 */
export async function claimForServer(folder: string): Promise<number> {
  await stopLeftover(folder)
  let descriptor: number | undefined
  await waitUntil(() => (descriptor = tryKernelLock(folder)) !== undefined, exitMillisecondsMax)
  if (descriptor === undefined)
    throw new ServerError(
      'data_folder_in_use',
      `Postgres is still running in ${folder}, probably in another container: stop that server or its container first`,
    )
  return descriptor
}

/**
 * Stops the Postgres processes that were left running in `folder` when its owner was killed, if this process can see
 * them. The old server is not reused, because it might have open transactions and outdated settings. The caller must
 * hold the folder's lock, so that no live owner is affected.
 * @throws ServerError `server_did_not_stop`
 */
export async function stopLeftover(folder: string): Promise<void> {
  const left = readPostmasterFile(folder)
  if (left !== undefined && isPostgresOf(left.pid, folder)) {
    sendSignal(left.pid, 'SIGINT') // fast shutdown: closes connections and writes a checkpoint
    if (!(await waitUntil(() => !isPostgresOf(left.pid, folder), 5_000))) {
      sendSignal(left.pid, 'SIGQUIT') // immediate shutdown: the next start replays the log
      await waitUntil(() => !isPostgresOf(left.pid, folder), 5_000)
    }
  }
  // If a postmaster is killed, its children keep running until they notice that it is gone. A new postmaster refuses to
  // start while they are still running.
  for (const name of ['SIGQUIT', 'SIGKILL'] as const) {
    const children = postgresProcessesIn(folder)
    if (children.length === 0) break
    for (const pid of children) sendSignal(pid, name)
    await waitUntil(() => postgresProcessesIn(folder).length === 0, 3_000)
  }
  const remaining = postgresProcessesIn(folder)
  if (remaining.length > 0)
    throw new ServerError(
      'server_did_not_stop',
      `processes ${remaining.join(', ')} are still running in ${folder} after SIGKILL: check whether the disk has stopped responding`,
    )
}

import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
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

/**
 * Stops the Postgres processes that were left running in `folder` when its owner was killed, and removes a stale
 * `postmaster.pid`. The old server is not reused, because it might have open transactions and outdated settings. The
 * caller must hold the folder's lock, so that no live owner is affected.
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
  // Remove the file, now that no Postgres process is running in this folder. If the file stayed and an unrelated
  // process had reused the id in it, Postgres would refuse to start.
  rmSync(join(folder, 'postmaster.pid'), { force: true })
}

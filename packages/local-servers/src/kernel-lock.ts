import { spawnSync } from 'node:child_process'
import { closeSync, openSync } from 'node:fs'

/**
 * Locks a folder with `flock`, and returns the descriptor that holds the lock. Returns undefined if the folder is
 * already locked. The kernel keeps the lock until every process that has or inherits the descriptor has closed it or
 * ended. So the lock works across the containers of one machine, and a suspended process keeps it.
 *
 * Node cannot call `flock`, so the program of that name locks the descriptor. If that program is missing, as on macOS,
 * or if the file system has no such locks, the descriptor is returned without a lock.
 */
export function tryKernelLock(folder: string): number | undefined {
  const descriptor = openSync(folder, 'r')
  const { error, status, signal, stderr } = spawnSync('flock', ['-n', '3'], { stdio: ['ignore', 'ignore', 'pipe', descriptor] })
  const isMissing = ['ENOENT', 'ENOTDIR', 'EACCES'].includes(String((error as NodeJS.ErrnoException | undefined)?.code))
  // The `flock` of BusyBox exits with 1 after any failure, but it stays silent only if the folder is locked.
  const isRefused = signal !== null || (status === 1 && stderr.length === 0)
  if (isMissing || (error === undefined && !isRefused)) return descriptor
  closeSync(descriptor)
  if (error !== undefined) throw error
  return undefined
}

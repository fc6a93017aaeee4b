import { spawnSync } from 'node:child_process'
import { closeSync, openSync } from 'node:fs'

/**
 * Locks a folder with `flock`, and returns the descriptor that holds the lock. Returns undefined if the folder is
 * already locked. The kernel keeps the lock until every process that has or inherits the descriptor has closed it or
 * ended. So the lock works across the containers of one machine, and a suspended process keeps it.
 *
 * Node has no API for the `flock` system call, so this function runs the `flock` command on the descriptor. If that
 * command is missing, as on macOS, or if the file system has no such locks, the descriptor is returned without a lock.
 */
export function tryKernelLock(folder: string): number | undefined {
  const descriptor = openSync(folder, 'r')
  const { error, status, signal, stderr } = spawnSync('flock', ['-n', '3'], { stdio: ['ignore', 'ignore', 'pipe', descriptor] })
  const isMissing = ['ENOENT', 'ENOTDIR', 'EACCES'].includes(String((error as NodeJS.ErrnoException | undefined)?.code))
  // BusyBox's `flock` exits with 1 on any failure. It prints an error unless the folder was already locked.
  const isRefused = signal !== null || (status === 1 && stderr.length === 0)
  if (isMissing || (error === undefined && !isRefused)) return descriptor
  closeSync(descriptor)
  if (error !== undefined) throw error
  return undefined
}

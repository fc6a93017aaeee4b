import { StoreError } from '@synod/log'

/**
 * Converts a file system error into a StoreError. The StoreError's `code` indicates whether restarting the node can
 * help.
 */
export function journalError(error: unknown, folder: string): unknown {
  const { code, message, syscall } = error as NodeJS.ErrnoException
  if (syscall === undefined) return error
  if (code === 'ENOSPC' || code === 'EDQUOT')
    return new StoreError('disk_full', `the disk of the journal is full: free some space, then restart this node (${message})`, {
      cause: error,
    })
  if (code === 'EACCES' || code === 'EPERM' || code === 'EROFS' || code === 'ENOTDIR')
    return new StoreError(
      'invalid_options',
      `the journal cannot be written in ${folder} (${code}): let this node write to the folder, or move it with all its files and set journal.folder in the config to the new path`,
      { cause: error },
    )
  return new StoreError('unavailable', `the journal in ${folder} cannot be used: check its disk, then restart this node (${message})`, {
    cause: error,
  })
}

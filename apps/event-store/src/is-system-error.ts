/** Whether a system call has failed, for example on a full disk. That is not a bug, so a stack trace does not help. */
export function isSystemError(error: unknown): boolean {
  return error instanceof Error && 'syscall' in error
}

/**
 * Whether the error is a failed system call, for example on a full disk. That is not a bug, so it needs no stack trace.
 */
export function isSystemError(error: unknown): boolean {
  return error instanceof Error && 'syscall' in error
}

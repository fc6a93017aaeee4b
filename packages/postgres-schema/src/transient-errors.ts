import pg from 'pg'

/**
 * The SQLSTATEs of transient failures, which are not the fault of the statement: a lost connection (08), a cancelled
 * statement or a server that is shutting down or starting up (57), conflicts (40), too little memory (53200), too many
 * connections (53300), an exceeded configuration limit (53400), and lock, idle and transaction timeouts.
 */
const transientCodes = /^(08...|57...|40...|53200|53300|53400|55P03|25P0[345])$/

/**
 * Whether the same statement may succeed if it is tried again. An error that did not come from the server means that
 * the connection was lost or that the client timed out. The exceptions are TypeError and RangeError, which are bugs and
 * would occur again.
 */
export function isTransient(error: unknown): boolean {
  if (error instanceof TypeError || error instanceof RangeError) return false
  return error instanceof pg.DatabaseError ? transientCodes.test(error.code ?? '') : true
}

/** Whether a statement failed because it could not get a lock within `lock_timeout`. */
export function isLockTimeout(error: unknown): boolean {
  return error instanceof pg.DatabaseError && error.code === '55P03'
}

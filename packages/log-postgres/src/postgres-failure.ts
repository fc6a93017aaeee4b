import { StoreError } from '@synod/log'
import { describeFailure, isTransient } from '@synod/postgres-schema'
import pg from 'pg'

export function isRetryable(error: unknown): boolean {
  return !(error instanceof StoreError) && isTransient(error)
}

/** Whether a statement on an open connection got no answer within `statementTimeoutMs`. pg has no code for this. */
export function isTimeout(error: unknown): boolean {
  return error instanceof Error && error.message === 'Query read timeout'
}

/** Whether a statement has failed because a table does not exist. */
export function isTableGone(error: unknown): boolean {
  return error instanceof pg.DatabaseError && error.code === '42P01'
}

/** Whether a statement has tried to write null into a column that forbids it. */
export function isNullColumn(error: unknown): error is pg.DatabaseError & { readonly code: '23502' } {
  return error instanceof pg.DatabaseError && error.code === '23502'
}

/**
 * Whether a statement on a table of slots or kept parts has found damage. Postgres reports an entry with a missing
 * TOAST chunk as XX000, and a missing file as 58P01. These codes can also have other meanings, but not when a slot is
 * being read. This function therefore accepts more codes than `isDamaged` in describe-failure.ts, which has to work for
 * any statement. A null checksum (23502) means that a write has found the wrong row (write-statement.ts). A duplicate
 * key (23505) means that a copied table has two rows for one slot (salvage-piece.ts).
 */
export function isSlotDamage(error: unknown): boolean {
  // A fatal error is about the connection, not about a table. Some poolers use XX000 when they refuse a connection.
  if (!(error instanceof pg.DatabaseError) || error.severity === 'FATAL') return false
  return /^(XX00[012]|58030|58P01|23505)$/.test(error.code ?? '') || (isNullColumn(error) && error.column === 'checksum')
}

/** Converts any error into a StoreError, as the LogStore interface requires. */
export function storeErrorOf(error: unknown): StoreError {
  if (error instanceof StoreError) return error
  const { cause, code, isDamaged, detail, remedy } = describeFailure(error)
  if (code === 'XX002')
    return new StoreError('damaged', `Postgres has found a damaged index: run REINDEX DATABASE, or replace this node: ${detail}`, { cause })
  // A write tried to replace only a slot's header, but the slot's row was missing (write-statement.ts).
  if (isNullColumn(cause) && cause.column === 'entry')
    return new StoreError('damaged', `Postgres has lost a slot: check the disk, and restart this node: ${detail}`, { cause })
  if (isDamaged) return new StoreError('damaged', `Postgres has found damaged data: replace this node: ${detail}`, { cause })
  const message = `the log store's Postgres cannot be used: ${remedy}, then restart this node: ${detail}`
  return new StoreError(code === '53100' ? 'disk_full' : 'unavailable', message, { cause })
}

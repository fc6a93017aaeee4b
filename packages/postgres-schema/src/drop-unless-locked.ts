import type pg from 'pg'
import { isLockTimeout } from './transient-errors.ts'

/**
 * Drops a table if it exists. Returns false if another session still holds a lock on the table after `waitMs`. The wait
 * must be limited, because `pg_dump` locks every table until it finishes, which may take hours. Errors from pg are
 * passed on.
 */
export async function dropUnlessLocked(client: Pick<pg.ClientBase, 'query'>, table: string, waitMs = 100): Promise<boolean> {
  try {
    // Statements that are sent together form one transaction, so `set local` applies only to this `drop table`.
    await client.query(`set local lock_timeout = ${waitMs}; drop table if exists ${table}`)
    return true
  } catch (error) {
    if (isLockTimeout(error)) return false
    throw error
  }
}

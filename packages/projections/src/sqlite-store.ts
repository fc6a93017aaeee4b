/** Stores projections in a SQLite database, using `node:sqlite`. */
import { AsyncLocalStorage } from 'node:async_hooks'
import type { DatabaseSync } from 'node:sqlite'
import { messageOf } from '@synod/client/internal'
import type { ProjectionStore } from './projection-store.ts'
import { SqlProjectionStore, type SqlClient } from './sql-projection-store.ts'

/**
 * Settles when the most recent transaction of this process has ended. The process runs one transaction at a time,
 * because two transactions could deadlock. SQLite blocks the whole process while one connection waits for a lock, so
 * the connection that holds the lock could never finish.
 */
let lastTransaction: Promise<unknown> = Promise.resolve()
/** The transaction from which the running code was called, if any. */
const enclosing = new AsyncLocalStorage<{ isOpen: boolean } | undefined>()

/** Starts work that the enclosing transaction does not wait for. Such work may begin transactions of its own. */
export function outsideTransaction(start: () => void): void {
  enclosing.run(undefined, start)
}

/**
 * Stores a projection in SQLite. All projections in a process can share the connection. Use a separate connection for
 * any other writes, or they would become part of a projection's transaction. A handler must await only database calls,
 * because other connections cannot write while the handler runs.
 */
export function sqliteStore(database: DatabaseSync): ProjectionStore<DatabaseSync> {
  const client: SqlClient<DatabaseSync> = {
    async transaction(run) {
      if (enclosing.getStore()?.isOpen === true)
        throw new Error(
          'a handler on SQLite cannot call table, progress or waitFor, because they would wait for its own transaction: use only db',
        )
      const next = lastTransaction.then(() => inTransaction(database, run))
      lastTransaction = next.catch(() => undefined)
      return next
    },
    async query(_, text, values) {
      const statement = database.prepare(text)
      statement.setReadBigInts(true)
      statement.setReturnArrays(false)
      return statement.all(Object.fromEntries(values.map((value, index) => [`$${index + 1}`, value])))
    },
  }
  return new SqlProjectionStore(client, { now: `cast(unixepoch('subsec') * 1000 as integer)` })
}

async function inTransaction<R>(database: DatabaseSync, run: (db: DatabaseSync) => Promise<R>): Promise<R> {
  database.exec('begin immediate')
  const transaction = { isOpen: true }
  try {
    const result = await enclosing.run(transaction, run, database)
    database.exec('commit')
    return result
  } catch (error) {
    rollBack(database, error)
    throw error
  } finally {
    transaction.isOpen = false
  }
}

/** Ends a transaction that has failed with `cause`. If that fails too, the error names both problems. */
function rollBack(database: DatabaseSync, cause: unknown): void {
  try {
    // After some errors, such as a full disk, SQLite has already rolled back the transaction.
    if (database.isOpen && database.isTransaction) database.exec('rollback')
  } catch (error) {
    throw new AggregateError([cause, error], `${messageOf(cause)}. The rollback has failed too: ${messageOf(error)}`, { cause: error })
  }
}

import pg from 'pg'
import { PostgresClient } from './postgres-client.ts'

/**
 * Opens a pool whose connections may be lost at any time. When a connection is lost, its running statement fails, and
 * the pool opens another connection. The pool also emits an `error` event for each idle connection that is lost, which
 * would crash the process if there were no listener.
 */
export function openPool(options: pg.PoolConfig): pg.Pool {
  const pool = new pg.Pool({ ...options, Client: PostgresClient })
  pool.on('error', () => {})
  return pool
}

/**
 * Ends a pool, and rejects the requests that are waiting for a connection. `pool.end` would leave them waiting until
 * they time out. pg has no public way to reach these requests, so this function uses the pool's private queue.
 */
export function closePool(pool: pg.Pool): Promise<void> {
  const ended = pool.end()
  const { _pendingQueue: waiting = [] } = pool as { _pendingQueue?: { readonly callback: (error: Error) => void }[] }
  for (const { callback } of waiting.splice(0)) callback(new Error('the pool of connections was closed'))
  return ended
}

/**
 * Calls `run` with a connection from a pool that `openPool` has created. Rejects if pg or `run` throws. In that case,
 * the connection is closed, because the server may still send parts of an earlier answer on it.
 */
export async function withClient<T>(pool: pg.Pool, run: (client: pg.ClientBase) => Promise<T>): Promise<T> {
  const client = await pool.connect()
  let isDone = false
  try {
    const result = await run(client)
    isDone = true
    return result
  } finally {
    client.release(!isDone)
  }
}

/**
 * Runs a transaction on a connection from the pool. Rejects if pg or `run` throws. After a rejection, the database is
 * unchanged, unless it was the commit that threw.
 */
export function inTransaction<T>(pool: pg.Pool, run: (client: pg.ClientBase) => Promise<T>): Promise<T> {
  return withClient(pool, async (client) => {
    await client.query('begin')
    try {
      const result = await run(client)
      await client.query('commit')
      return result
    } catch (error) {
      await client.query('rollback').catch(() => undefined) // closing the connection has the same effect
      throw error
    }
  })
}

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

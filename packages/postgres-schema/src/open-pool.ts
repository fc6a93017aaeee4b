import pg from 'pg'

/**
 * Opens a pool whose connections may be lost at any time. When a connection is lost, its running statement fails, and
 * the pool opens another connection. pg also emits an event for each loss, which would end the process if nobody
 * listened. The pool itself only listens while a connection is idle.
 */
export function openPool(options: pg.PoolConfig): pg.Pool {
  const pool = new pg.Pool(options)
  pool.on('error', () => {})
  pool.on('connect', (client) => client.on('error', () => {}))
  return pool
}

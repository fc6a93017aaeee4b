import pg from 'pg'

/**
 * Opens a pool whose connections may be lost at any time. When a connection is lost, its running statement fails, and
 * the pool opens another connection. pg also emits an `error` event for each lost connection, which would crash the
 * process if there were no listener. A listener on the pool only covers idle connections, so this function also adds a
 * listener to each connection.
 */
export function openPool(options: pg.PoolConfig): pg.Pool {
  const pool = new pg.Pool(options)
  pool.on('error', () => {})
  pool.on('connect', (client) => client.on('error', () => {}))
  return pool
}

/** Keeps projections in Postgres, through any client that has transactions. */
import type { ProjectionStore } from './projection-store.ts'
import { SqlProjectionStore, type SqlClient, type SqlDialect, type SqlRow } from './sql-projection-store.ts'

/** The part of a `pg` connection that a projection needs. */
export interface PgConnection {
  query(text: string, values?: unknown[]): Promise<{ readonly rows: SqlRow[] }>
  on(event: 'error', listener: (error: Error) => void): unknown
  release(isBroken?: boolean): void
}

/**
 * A `pg` connection pool. The second `connect` signature lets the compiler infer the type of the pool's connections.
 */
export interface PgPool<Connection extends PgConnection> {
  connect(): Promise<Connection>
  connect(callback: never): void
}

const dialect: SqlDialect = {
  now: '(extract(epoch from clock_timestamp()) * 1000)::bigint',
  // Select 1 instead of the lock function's result. That result has the type void, which Prisma refuses to read.
  lockSchema: `select 1 from pg_advisory_xact_lock(hashtext('synod_projection'))`,
  // Without this limit, a process that is paused in the middle of a transaction would keep its locks forever.
  idleTimeoutSql: (milliseconds) => `set_config('idle_in_transaction_session_timeout', '${milliseconds}', true)`,
}

/**
 * Keeps a projection in Postgres. For `pg`, pass the pool: handlers then write with one of its connections. For any
 * other client, pass two functions: one that runs a transaction, and one that runs a statement in it.
 */
export function postgresStore<Connection extends PgConnection>(pool: PgPool<Connection>): ProjectionStore<Connection>
export function postgresStore<Db>(client: SqlClient<Db>): ProjectionStore<Db>
export function postgresStore(client: PgPool<PgConnection> | SqlClient<unknown>): ProjectionStore<never> {
  return new SqlProjectionStore('connect' in client ? fromPool(client) : client, dialect) as ProjectionStore<never>
}

/**
 * A connection's error events can be ignored: if the server closes the connection between two statements, the next
 * statement fails anyway.
 */
const ignore = (): void => undefined
/** The connections that already have `ignore` as an error listener. */
const withErrorListener = new WeakSet<PgConnection>()

/**
 * Takes a connection from the pool and adds an error listener to it, because an unhandled error event would crash the
 * process. The callback form of `pool.connect` is used so that the listener is added immediately. With a promise, the
 * server could close the connection before the listener is in place. The listener is never removed, because the pool
 * does not listen for errors on a connection that it is closing.
 */
function connect(pool: PgPool<PgConnection>): Promise<PgConnection> {
  return new Promise((resolve, reject) => {
    const onConnected = (error: Error | undefined, connection: PgConnection | undefined): void => {
      if (connection === undefined) return reject(error)
      if (!withErrorListener.has(connection)) connection.on('error', ignore)
      withErrorListener.add(connection)
      resolve(connection)
    }
    pool.connect(onConnected as never)
  })
}

function explainCommit(cause: Error & { readonly code?: string }): never {
  if (cause.code === '25P02') throw new Error('a statement of the transaction failed, so it was rolled back', { cause })
  if (cause.code !== '25P01') throw cause
  throw new Error(
    '`handle` and `create` must not begin, commit or roll back a transaction on `db`: remove that code, and rebuild the read model (docs/projections.md)',
    { cause },
  )
}

function fromPool(pool: PgPool<PgConnection>): SqlClient<PgConnection> {
  return {
    async transaction(run) {
      const connection = await connect(pool)
      let isBroken = false
      try {
        // Set the isolation level, because the database's default may be stricter. At a stricter level, instances that
        // wait for a lease would fail with serialization errors. Even unrelated projections would fail, because they
        // share the table of leases.
        await connection.query('begin isolation level read committed')
        const result = await run(connection)
        // COMMIT alone reports no error if the transaction has already failed or ended. SAVEPOINT fails in both cases.
        await connection.query('savepoint still_open; commit').catch(explainCommit)
        return result
      } catch (error) {
        await connection.query('rollback').catch(() => (isBroken = true))
        throw error
      } finally {
        connection.release(isBroken)
      }
    },
    query: async (connection, text, values) => (await connection.query(text, [...values])).rows,
  }
}

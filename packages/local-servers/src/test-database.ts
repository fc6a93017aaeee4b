import { randomBytes } from 'node:crypto'
import { runStatement } from './run-statement.ts'
import type { TemporaryPostgres } from './temporary-postgres.ts'
import { temporaryPostgres } from './temporary-postgres.ts'

export interface TestDatabase extends AsyncDisposable {
  readonly connectionString: string
  readonly host: string
  readonly port: number
  readonly user: string
  readonly password: string
  readonly database: string
  /**
   * Closes all connections to the database and drops it. This is not necessary at the end of a test file, because the
   * server stops when the process exits.
   */
  drop(): Promise<void>
}

// The server is stored in a global variable, because a test runner may load the module again for each test file in the
// same process.
const shared = globalThis as { synodTestPostgres?: Promise<TemporaryPostgres> }

/**
 * Creates a new database on a real Postgres server. All tests of this process share that server, and the first call
 * starts it (0.6 s). The database is either empty or a copy of another database. The database to be copied must have no
 * open connections.
 */
export async function testDatabase(copyOf = 'template1'): Promise<TestDatabase> {
  shared.synodTestPostgres ??= temporaryPostgres({ settings: { max_connections: '200', shared_buffers: '64MB' } })
  const server = await shared.synodTestPostgres
  const database = `test_${randomBytes(6).toString('hex')}`
  await runStatement(server.connectionString, `create database ${database} template ${copyOf}`)
  const drop = async (): Promise<void> => {
    await runStatement(server.connectionString, waitForSessions(database))
    await runStatement(server.connectionString, `drop database if exists ${database} with (force)`)
  }
  const { host, port, user, password } = server
  const connectionString = `postgres://${user}:${password}@${host}:${port}/${database}`
  return { connectionString, host, port, user, password, database, drop, [Symbol.asyncDispose]: drop }
}

/**
 * Returns SQL that waits up to a second for all sessions on the database to end. A pool reports that it has ended
 * before Postgres has closed the pool's connections. Dropping the database at that moment would terminate those
 * connections, and raise an error that no listener handles.
 */
function waitForSessions(database: string): string {
  return `do $$ begin
    for attempt in 1..50 loop
      perform pg_stat_clear_snapshot();
      exit when not exists (select from pg_stat_activity where datname = '${database}' and backend_type = 'client backend');
      perform pg_sleep(0.02);
    end loop;
  end $$`
}

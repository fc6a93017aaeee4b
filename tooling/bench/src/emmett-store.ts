import { getPostgreSQLEventStore } from '@event-driven-io/emmett-postgresql'
import { temporaryPostgres } from '@synod/local-servers'
import { eventBody } from './event-body.ts'
import { streamsCount, type RunningStore } from './target.ts'

/**
 * Starts Emmett with its defaults, on a single Postgres server. The server has the same settings as a Synod node's
 * server, except that new WAL files are filled with zeros in advance. Filling them is Postgres' default, and is better
 * when every append needs a sync. The pool has ten connections; more did not make it faster.
 */
export async function startEmmett(): Promise<RunningStore> {
  await using starting = new AsyncDisposableStack()
  const server = starting.use(await temporaryPostgres({ settings: { wal_init_zero: 'on' } }))
  const store = getPostgreSQLEventStore(server.connectionString)
  starting.defer(() => store.close())
  await store.schema.migrate()
  const started = starting.move()
  const events = [{ type: 'Measured' as const, data: eventBody() }]
  return {
    targets: [
      {
        key: 'emmett',
        name: 'Emmett',
        durable: 'one fsync, not replicated',
        client:
          'version 0.42 on one Postgres like that of a Synod node; appendToStream over a pool of 10 connections (emmett-postgresql, pg)',
        pids: [server.pid],
        async append(turn) {
          await store.appendToStream(`bench-${turn % streamsCount}`, events)
        },
      },
    ],
    close: () => started.disposeAsync(),
  }
}

/** Runs the shop with a Postgres server of its own, which keeps its data in the folder `data`. */
import { startPostgres } from '@synod/local-servers'

const postgres = await startPostgres({ dataDir: 'data/postgres' })
process.env['DATABASE_URL'] = `${postgres.connectionString}?sslmode=disable`
// On a normal exit, wait for Postgres to stop. After a crash, there is only time to signal it.
for (const end of ['beforeExit', 'exit']) process.once(end, () => void postgres.stop())
process.once('SIGHUP', () => process.exit(1))
await import('./main.ts')

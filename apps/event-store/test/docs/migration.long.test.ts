/** Copies a table of events and an Emmett store from a real Postgres to a real cluster, as docs/migrating-*.md says. */
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { getPostgreSQLEventStore } from '@event-driven-io/emmett-postgresql'
import { connect, type RecordedEvent } from '@synod/client'
import { runStatement, testDatabase } from '@synod/local-servers'
import { Client } from 'pg'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { startCluster, type LocalCluster } from '../fixtures/local-cluster.ts'
import { blocksOf, clone } from './code-blocks.ts'

let cluster: LocalCluster
beforeAll(async () => void (cluster = await startCluster()), 180_000)
afterAll(async () => cluster?.remove(), 60_000)

test('a table is copied in order and with its ids, also while it grows', { timeout: 120_000 }, async () => {
  const { connectionString } = await testDatabase()
  const database = new Client({ connectionString })
  await database.connect()
  const [table] = blocksOf('docs/migrating-from-postgres.md').filter(({ language }) => language === 'sql')
  await database.query(table?.code ?? '')
  // In some tables, the first position is 0.
  await database.query('ALTER SEQUENCE events_position_seq MINVALUE 0 RESTART WITH 0')
  const insert = `INSERT INTO events (stream, revision, type, data)
    SELECT 'order-' || n % 7, n / 7, 'Counted', jsonb_build_object('n', n) FROM generate_series($1::int, $2::int) AS n`
  await database.query(insert, [0, 1999])
  expect(await copy('table', connectionString)).toBe('copied 2000 events\n')
  // The events of an open transaction may have lower positions than events that are already committed, so the copy
  // waits for the transaction to end.
  const slow = new Client({ connectionString })
  await slow.connect()
  await slow.query('BEGIN')
  await slow.query(insert, [2000, 2049])
  await database.query(insert, [2050, 2099])
  const copying = copy('table', connectionString)
  const isWaiting = `SELECT count(*)::int AS count FROM pg_locks WHERE mode = 'ShareLock' AND NOT granted`
  await vi.waitFor(async () => expect((await database.query<{ count: number }>(isWaiting)).rows[0]?.count).toBe(1), 30_000)
  await slow.query('COMMIT')
  await slow.end()
  expect(await copying).toBe('copied 100 events\n')
  // If two copy jobs run at the same time by mistake, one of them fails.
  await database.query(insert, [2100, 3099])
  await Promise.allSettled([copy('table', connectionString), copy('table', connectionString)])
  expect(await copy('table', connectionString)).toBe('copied 0 events\n')
  // A sequence with CACHE gives positions that contradict the revisions. The copy would reorder the stream.
  const reversed = `INSERT INTO events (stream, revision, type, data) VALUES ('cached', 1, 'T', '{}'), ('cached', 0, 'T', '{}')`
  await database.query(reversed)
  await expect(copy('table', connectionString)).rejects.toThrow(
    'in stream "cached", revision 0 has a higher position than revision 1: give the events new positions, and copy them to an empty cluster',
  )
  await database.query(`DELETE FROM events WHERE stream = 'cached'`)
  // Copying from another database is refused. The saved position means nothing there, and using it would skip that
  // database's first events.
  await using other = await testDatabase()
  await expect(copy('table', other.connectionString)).rejects.toThrow(/a copy from .*events has begun/)
  const { rows } = await database.query('SELECT id, stream, revision::text, type, data FROM events ORDER BY position')
  await database.end()
  await using client = connect({ nodes: cluster.urls })
  await client.deleteStream('migration')
  const events = (await eventsOf('order')).map(({ id, stream, revision, type, data }) => ({
    id,
    stream,
    revision: String(revision),
    type,
    data,
  }))
  expect(events).toEqual(rows)
})

test('the streams of Emmett are copied in order and with their ids', { timeout: 120_000 }, async () => {
  const { connectionString } = await testDatabase()
  const store = getPostgreSQLEventStore(connectionString)
  await store.schema.migrate()
  for (let n = 0; n < 30; n++) {
    await store.appendToStream(`cart-${n % 3}`, [{ type: 'ItemAdded', data: { n }, metadata: { by: 'ada' } }])
  }
  expect(await copy('emmett', connectionString)).toBe('copied 30 events\n')
  const events = await eventsOf('cart')
  expect(events.map(({ data }) => data)).toEqual(Array.from({ length: 30 }, (_, n) => ({ n })))
  expect(events[0]).toMatchObject({
    type: 'ItemAdded',
    revision: 0n,
    metadata: { by: 'ada', recordedAt: expect.stringMatching(/^20/) as unknown },
  })
  const { events: old } = await store.readStream('cart-0')
  await store.close()
  expect(events.filter(({ stream }) => stream === 'cart-0').map(({ id }) => id)).toEqual(old.map(({ metadata }) => metadata.messageId))
})

test('the original time depends on neither the date style nor the time zone', async ({ onTestFinished }) => {
  await using database = await testDatabase()
  await runStatement(
    database.connectionString,
    `CREATE TABLE events AS SELECT 1 AS position, null AS id, 'dated-1' AS stream, 0 AS revision, 'Dated' AS type,
      '{}'::jsonb AS data, '{}'::jsonb AS metadata, '2020-02-01 12:00:00.123'::timestamp AS created_at`,
  )
  await forgetProgress()
  vi.stubEnv('TZ', 'America/New_York').stubEnv('PGOPTIONS', '-c DateStyle=SQL,DMY -c TimeZone=UTC+3')
  onTestFinished(() => void vi.unstubAllEnvs())
  await copy('table', database.connectionString)
  expect(await eventsOf('dated')).toMatchObject([{ metadata: { recordedAt: '2020-02-01T12:00:00.123Z' } }])
})

/** Creates the table `events` with three rows. `columns` selects `position` and `data` for the row `n`. */
const createEvents = (columns = `n AS position, '{}'::jsonb AS data`, table = 'events'): string =>
  `CREATE TABLE ${table} AS SELECT ${columns}, null AS id, 'odd-1' AS stream, n AS revision, 'Odd' AS type, null AS metadata,
    now() AS created_at FROM generate_series(1, 3) AS n`

test.for([
  [`nullif(n, 2) AS position, '{}'::jsonb AS data`, 'has the position null'],
  [`n - 2 AS position, '{}'::jsonb AS data`, 'has the position -1'],
  [`n AS position, '{}'::text AS data`, 'select data::jsonb'],
] as const)('a table with %s is refused, because its copy would be wrong', async ([columns, problem]) => {
  await using database = await testDatabase()
  await runStatement(database.connectionString, createEvents(columns))
  await forgetProgress()
  await expect(copy('table', database.connectionString)).rejects.toThrow(problem)
})

test('the copy fails if row-level security would hide events from it', async () => {
  await using database = await testDatabase()
  // Every Postgres server has the role pg_monitor. Unlike the owner of the table, that role is subject to the policy.
  const restrict = `GRANT SELECT, UPDATE ON events TO pg_monitor; ALTER TABLE events ENABLE ROW LEVEL SECURITY;
    CREATE POLICY few ON events USING (position <> 2)`
  await runStatement(database.connectionString, `${createEvents()}; ${restrict}`)
  await forgetProgress()
  await expect(copy('table', `${database.connectionString}?options=-crole=pg_monitor`)).rejects.toThrow('row-level security')
})

test('a table of the same name in another schema counts as another source', async () => {
  await using database = await testDatabase()
  const { connectionString } = database
  await runStatement(connectionString, `CREATE SCHEMA other; ${createEvents()}; ${createEvents(undefined, 'other.events')}`)
  await forgetProgress()
  expect(await copy('table', connectionString)).toBe('copied 3 events\n')
  await expect(copy('table', `${connectionString}?options=-csearch_path=other`)).rejects.toThrow(/a copy from .*public\.events has begun/)
})

/** Deletes the stream in which an earlier test's copy has saved its progress. */
async function forgetProgress(): Promise<void> {
  await using client = connect({ nodes: cluster.urls })
  await client.append('migration', { type: 'Copied', data: {} }) // only an existing stream can be deleted
  await client.deleteStream('migration')
}

async function copy(kind: string, connectionString: string): Promise<string> {
  const main = join(clone, 'examples', 'migration', 'src', 'main.ts')
  const env = { ...process.env, SYNOD_NODES: cluster.urls.join(',') }
  const { stdout } = await promisify(execFile)(process.execPath, [main, kind, connectionString], { env })
  return stdout
}

async function eventsOf(category: string): Promise<RecordedEvent[]> {
  await using client = connect({ nodes: cluster.urls })
  const events: RecordedEvent[] = []
  for await (const event of client.readAll({ filter: { categories: [category] } })) events.push(event)
  return events
}

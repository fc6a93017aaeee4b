import { postgresLogStore } from '@synod/log-postgres'
import { testDatabase } from '@synod/local-servers'
import { expect, it, vi } from 'vitest'
import { contents, entries, run, slot } from './store-fixture.ts'

it('the time to read a log is proportional to its length, no matter when the query plans were made', async () => {
  await using database = await testDatabase()
  const store = postgresLogStore({ connectionString: database.connectionString, readConnectionsMax: 2 })
  await store.open('n1')
  expect(await contents(store)).toEqual([])
  const total = 10_000
  const padding = 'x'.repeat(3000) // wide rows, because the planner chooses well for narrow ones even without the settings
  for (let from = 1; from <= total; from += 1000) {
    await store.write(Array.from({ length: 1000 }, (_, at) => slot(from + at, padding)))
  }
  expect((await contents(store)).length).toBe(total)
  await store.close()
  const next = postgresLogStore({ connectionString: database.connectionString })
  await next.open('n1')
  expect((await contents(next)).length).toBe(total)
  await next.close()
  // The whole log is read three times: twice by `contents`, and once when the store is reopened, because no slot is
  // decided. A query plan that collects and sorts the rest of the log for every batch would read about ten times as
  // many index entries. A backend reports its statistics only when it ends, a moment after its connection was closed,
  // so the test waits for them.
  await vi.waitFor(
    async () => {
      const [row] = await run(
        database.connectionString,
        `select idx_tup_read::int as read from pg_stat_user_indexes where relname = 'slots_1'`,
      )
      expect(row?.read).toBeGreaterThanOrEqual(3 * total)
    },
    { timeout: 20_000, interval: 50 },
  )
  const [row] = await run(database.connectionString, `select idx_tup_read::int as read from pg_stat_user_indexes where relname = 'slots_1'`)
  expect(row?.read).toBeLessThan(4 * total)
})

it('a read of slices looks up only its own slots, even if its plan was made while the piece was small', async () => {
  await using database = await testDatabase()
  const store = postgresLogStore({ connectionString: database.connectionString })
  await store.open('n1')
  const read = (index: number): Promise<unknown> => store.slices([{ epoch: 1, index, offset: 0, length: 1 }])
  await store.write([slot(1), { op: 'decidedThrough', epoch: 1, index: 1 }])
  await read(1)
  await store.write([...Array.from({ length: 2000 }, (_, at) => slot(at + 2)), { op: 'decidedThrough', epoch: 1, index: 2001 }])
  for (let count = 0; count < 20; count++) await read(2001)
  await store.close()
  // A backend reports its statistics a moment after its connection was closed.
  const statistics = `select idx_tup_read::int as read from pg_stat_user_indexes where relname = 'slots_1'`
  const entriesRead = async (): Promise<unknown> => (await run(database.connectionString, statistics))[0]?.read
  await expect.poll(entriesRead).toBeGreaterThan(20)
  expect(await entriesRead()).toBeLessThan(1000)
})

it('a truncation deletes every row of a long suffix, and none of another epoch', async () => {
  await using database = await testDatabase()
  const store = postgresLogStore({ connectionString: database.connectionString })
  await store.open('n1')
  await store.write([...Array.from({ length: 5000 }, (_, at) => slot(at + 1)), slot(3000, 'other', 2)])
  await store.write([{ op: 'truncateFrom', epoch: 1, index: 11 }])
  expect(await contents(store)).toEqual(entries(10))
  expect(
    await run(
      database.connectionString,
      'select (select count(*) from synod_log.slots_1)::int as first, (select count(*) from synod_log.slots_2)::int as other',
    ),
  ).toEqual([{ first: 10, other: 1 }])
  await store.close()
})

it('readers wait if all connections are in use', async () => {
  await using database = await testDatabase()
  const store = postgresLogStore({ connectionString: database.connectionString, readConnectionsMax: 2 })
  await store.open('n1')
  await store.write(Array.from({ length: 50 }, (_, at) => slot(at + 1)))
  const reads = Array.from({ length: 40 }, () => contents(store))
  for (const found of await Promise.all(reads)) expect(found).toEqual(entries(50))
  expect(store.counters().read_connections).toBeLessThanOrEqual(2)
  await store.close()
})

it('a read that is waiting for a connection fails as soon as the store is closed', { timeout: 20_000 }, async () => {
  await using database = await testDatabase()
  const store = postgresLogStore({ connectionString: database.connectionString, readConnectionsMax: 2, statementTimeoutMs: 60_000 })
  await store.open('n1')
  await store.write([slot(1)])
  const reads = Promise.allSettled(Array.from({ length: 200 }, () => contents(store)))
  await store.close()
  expect((await reads).at(-1)).toMatchObject({ reason: { name: 'StoreError', code: 'closed' } })
})

it.for(['meta', 'writeAheadLog'] as const)('%s fails as closed if the store is closed while it waits for a connection', async (method) => {
  await using database = await testDatabase()
  const store = postgresLogStore({ connectionString: database.connectionString, readConnectionsMax: 2 })
  await store.open('n1')
  const reads = Promise.allSettled(Array.from({ length: 200 }, async () => store[method]?.(0)))
  await store.close()
  expect((await reads).at(-1)).toMatchObject({ reason: { name: 'StoreError', code: 'closed' } })
})

it('a read of reclaimed slots takes only a few thousand parts at a time, however many parts each slot has', async () => {
  await using database = await testDatabase()
  const store = postgresLogStore({ connectionString: database.connectionString })
  await store.open('n1')
  const parts = Array.from({ length: 2500 }, (_, at) => ({ offset: at * 2, bytes: Uint8Array.of(at) }))
  const kept = [1, 2, 3].map((index) => ({ index, parts }))
  await store.writeKept(1, { from: 1, to: 3 }, kept)
  const batches = await Array.fromAsync(store.readKept(1, 1, 3), (batch) => batch.map((entry) => entry.parts.length))
  expect(batches).toEqual([[2500, 2500], [2500]])
  await store.close()
})

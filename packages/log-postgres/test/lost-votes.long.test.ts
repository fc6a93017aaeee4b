/** Postgres treats a page of zeros as an empty page, so promises and votes can vanish without an error. */
import type { LogStore, Recovered, StoreOperation } from '@synod/log'
import { postgresLogStore } from '@synod/log-postgres'
import { testDatabase } from '@synod/local-servers'
import { expect, it } from 'vitest'
import { decided, run, slot } from './store-fixture.ts'

const truncate = (index: number): StoreOperation => ({ op: 'truncateFrom', epoch: 1, index })
const meta = (key: string): StoreOperation => ({ op: 'meta', epoch: 1, key, value: Uint8Array.of(1) })

/** Opens the store, lets `use` change it, and closes it. Returns what `open` has found. */
async function boot(connectionString: string, use?: (store: LogStore) => Promise<void>): Promise<Recovered> {
  const store = postgresLogStore({ connectionString })
  try {
    const recovered = await store.open('n1')
    await use?.(store)
    return recovered
  } finally {
    await store.close()
  }
}

it.each<[string, (store: LogStore) => Promise<void>]>([
  ['it is written again', (store) => store.write([slot(3, 'another entry')])],
  ['earlier slots are decided', (store) => store.write([decided(2), slot(1)])],
  ['later slots are truncated', (store) => store.write([slot(8), truncate(2), slot(3)])],
  ['another epoch is written', (store) => store.write([slot(3, 'of epoch 2', 2)])],
  ['reclaimed slots have come from a peer', (store) => store.writeKept(1, { from: 1, to: 2 }, [])],
])('the loss of one vote is noticed after %s', async (_, change) => {
  await using database = await testDatabase()
  const { connectionString } = database
  await boot(connectionString, (store) => store.write([slot(1), slot(2), slot(3), slot(7)]))
  await boot(connectionString, change)
  expect((await boot(connectionString)).setBack).toBeUndefined()
  await run(connectionString, 'delete from synod_log.slots_1 where index = 3')
  expect((await boot(connectionString)).setBack).toMatch(/not decided yet/)
  expect((await boot(connectionString, (store) => store.write([meta('life')]))).setBack).toMatch(/not decided yet/)
  expect((await boot(connectionString)).setBack).toBeUndefined()
})

it('later writes do not hide the loss of a promise', async () => {
  await using database = await testDatabase()
  const { connectionString } = database
  await boot(connectionString, async (store) => {
    await store.write([meta('promised')])
    await run(connectionString, 'delete from synod_log.meta')
    await store.write([meta('other')])
  })
  await expect(boot(connectionString)).rejects.toMatchObject({
    code: 'damaged',
    message: expect.stringContaining('synod_log.meta') as string,
  })
})

it('a missing fence row is reported as damage, and not as another owner', async () => {
  await using database = await testDatabase()
  await boot(database.connectionString, async (store) => {
    await run(database.connectionString, 'delete from synod_log.fence')
    await expect(store.write([slot(1)])).rejects.toMatchObject({ code: 'damaged' })
  })
})

it.each([
  '{"meta":0,"epochs":0,"epochsChecksum":0,"undecided":{}|',
  '{"meta":0,"epochs":0,"epochsChecksum":0,"undecidee":{}}',
  '{"meta":0,"epochs":0,"epochsChecksul":0,"undecided":{}}',
  '{"metc":0,"epochs":0,"epochsChecksum":0,"undecided":{}}',
])('the garbled row counts %s are reported as damage', async (text) => {
  await using database = await testDatabase()
  await boot(database.connectionString)
  await run(database.connectionString, `update synod_log.fence set row_counts = '${text}'`)
  await expect(boot(database.connectionString)).rejects.toMatchObject({ code: 'damaged' })
})

it('a new header for a lost vote is reported as damage, and the next start recovers', async () => {
  await using database = await testDatabase()
  const vote = { op: 'slot', epoch: 1, index: 1, header: Uint8Array.of(1), entry: Uint8Array.of(1) } as const
  await boot(database.connectionString, async (store) => {
    await store.write([vote])
    await run(database.connectionString, 'delete from synod_log.slots_1')
    await expect(store.write([{ ...vote, isEntryThere: true }])).rejects.toMatchObject({ code: 'damaged' })
  })
  expect((await boot(database.connectionString)).setBack).toMatch(/not decided yet/)
})

it.each([
  ['makes a vote look decided', 'decided_through = decided_through # 1'],
  ['makes decided slots look like votes', 'decided_through = decided_through # 2'],
  ['moves the decided index to another epoch', 'epoch = epoch # 4'],
])('a store does not open if a flipped bit %s, even after later writes', async (_, flip) => {
  await using database = await testDatabase()
  const { connectionString } = database
  const damage = `update synod_log.epochs set ${flip}`
  await boot(connectionString, async (store) => {
    await store.write([slot(1), decided(1)])
    await store.write([slot(2), slot(3), decided(2)])
    await run(connectionString, damage)
    await store.write([meta('other')])
  })
  await expect(boot(connectionString)).rejects.toMatchObject({
    code: 'damaged',
    message: expect.stringContaining('synod_log.epochs') as string,
  })
  // The refused start has changed nothing, so flipping the bit back makes the store usable again.
  await run(connectionString, damage)
  expect(await boot(connectionString)).toEqual({ boot: 2, epochs: [expect.objectContaining({ decidedThrough: 2 })] })
})

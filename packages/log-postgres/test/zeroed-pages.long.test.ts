/**
 * Postgres treats a page of zeros as an empty page, and puts new rows into it. The table's index still has the entries
 * of the lost rows, and these entries then point to the new rows.
 */
import { Readable } from 'node:stream'
import type { LogStore, StoredSlot, StoreOperation } from '@synod/log'
import { postgresLogStore } from '@synod/log-postgres'
import { testDatabase, zeroPage } from '@synod/local-servers'
import { expect, it, onTestFinished } from 'vitest'
import { contents, decided, entries, run, slot, toastTable } from './store-fixture.ts'

const slots = (...indexes: number[]): StoreOperation[] => indexes.map((index) => slot(index))
const fromPeer = (index: number): StoredSlot => ({ index, header: new Uint8Array(0), entry: Buffer.from(`entry ${index}`) })
const damage = { code: expect.stringMatching(/^(damaged|missing)$/) as string }

/** Fills a store, zeroes a page of one of its tables, and opens the store again. */
async function zeroed(
  table: string,
  fill: (store: LogStore) => Promise<void>,
  { pieceBytes = 1024 * 1024, page = 0 as number | string } = {},
) {
  const database = await testDatabase()
  onTestFinished(() => database[Symbol.asyncDispose]() as Promise<void>)
  const open = async () => {
    const store = postgresLogStore({ connectionString: database.connectionString, pieceBytes })
    onTestFinished(() => store.close())
    return { store, ...(await store.open('n1')) }
  }
  const { store } = await open()
  await fill(store)
  await store.close()
  await zeroPage(database.connectionString, table === 'toast' ? await toastTable(database.connectionString) : `synod_log.${table}`, page)
  return { ...(await open()), open, connectionString: database.connectionString }
}

/** Returns a store in which the slots 4 to 6 have taken the places of the lost slots 1 to 3. */
async function withReusedPage() {
  const opened = await zeroed('slots_1', (store) => store.write([...slots(1, 2, 3), decided(3)]))
  await opened.store.write(slots(4, 5, 6))
  return opened
}

it('a read of a lost slot does not return the bytes of the slot that has taken its place', async () => {
  const { store } = await withReusedPage()
  await expect(store.slices([{ epoch: 1, index: 1, offset: 0, length: 7 }])).rejects.toMatchObject(damage)
})

it('a read does not return slots that were not asked for, or the same slot twice', async () => {
  const { store } = await withReusedPage()
  await expect(Array.fromAsync(store.read(1, 1, 1))).rejects.toMatchObject(damage)
  await expect(contents(store)).rejects.toMatchObject(damage)
})

it('the repair of a lost slot does not overwrite the slot that has taken its place', async () => {
  const { store, open } = await withReusedPage()
  for (const index of [1, 2, 3]) await store.repair(1, [fromPeer(index)])
  expect(await contents(store)).toEqual(entries(6))
  expect((await open()).setBack).toBeUndefined()
})

it.each([[[1]], [[1, 2]]])('writing the lost slots %j again does not overwrite the slots that have taken their places', async (indexes) => {
  const { store } = await withReusedPage()
  await store.write(slots(...indexes))
  await store.repair(1, [2, 3].map(fromPeer))
  expect(await contents(store)).toEqual(entries(6))
})

it('lost slots can be repaired in any order', async () => {
  const { store } = await zeroed('slots_1', (first) => first.write([...slots(1, 2, 3), decided(3)]))
  for (const index of [3, 1, 2]) await store.repair(1, [fromPeer(index)])
  expect(await contents(store)).toEqual(entries(3))
})

it('a store that has lost votes is set back, and the slots can be written again', async () => {
  const { store, setBack, open } = await zeroed('slots_1', (first) => first.write(slots(1, 2, 3)))
  expect(setBack).toMatch(/not decided yet/)
  for (const index of [3, 1, 2]) await store.write(slots(index))
  expect(await contents(store)).toEqual(entries(3))
  expect((await open()).setBack).toBeUndefined()
})

it('a read of a lost kept part does not return the part that has taken its place', async () => {
  const reclaim = (store: LogStore, index: number) =>
    store.reclaim(1, { from: index, to: index }, Readable.from([[{ index, parts: [{ offset: 0, length: 7 }] }]]))
  const fill = async (store: LogStore): Promise<void> => {
    await store.write([...slots(1, 2, 3), decided(3)])
    await reclaim(store, 1)
  }
  const { store } = await zeroed('kept_4', fill, { pieceBytes: 50 })
  await reclaim(store, 2)
  expect(await store.slices([{ epoch: 1, index: 1, offset: 0, length: 7 }])).toEqual([undefined])
  await expect(Array.fromAsync(store.readKept(1, 1, 2))).rejects.toThrow(/14 bytes were kept .* only 7 are left/)
})

it.each(['fence', 'meta', 'epochs', 'pieces'])('a store whose table %s is zeroed does not open', async (table) => {
  const promise: StoreOperation = { op: 'meta', epoch: 1, key: 'promised', value: Uint8Array.of(1) }
  await expect(zeroed(table, (store) => store.write([promise, slot(1), decided(1)]))).rejects.toMatchObject({
    code: 'damaged',
    message: expect.stringContaining(`missing from the table synod_log.${table}`) as string,
  })
})

it('the lost count of pieces is not confused with the value that has taken its place', async () => {
  await using database = await testDatabase()
  const { connectionString } = database
  const [former, next] = [postgresLogStore({ connectionString }), postgresLogStore({ connectionString })]
  for (const store of [former, next]) onTestFinished(() => store.close())
  await former.open('n1')
  await former.write([{ op: 'meta', epoch: 0, key: 'other', value: Buffer.from('0') }])
  await former.close()
  await run(connectionString, `create table saved as select * from synod_log.meta where key = 'other'`)
  await zeroPage(connectionString, 'synod_log.meta', 0)
  await run(connectionString, 'insert into synod_log.meta select * from saved')
  await expect(next.open('n1')).rejects.toThrow('missing from the table synod_log.meta')
})

it('neither a read nor a repair confuses a large entry with the entry that has taken its place', async () => {
  const [first, second] = ['a', 'b'].map((letter) => letter.repeat(9000)) as [string, string]
  const { store, connectionString } = await zeroed('toast', (former) => former.write([slot(1, first), decided(1)]))
  // VACUUM makes the zeroed page available for new rows.
  await run(connectionString, 'vacuum synod_log.slots_1')
  await store.write([slot(2, second)])
  await expect(store.slices([{ epoch: 1, index: 1, offset: 0, length: 7 }])).rejects.toMatchObject(damage)
  await expect(contents(store)).rejects.toMatchObject(damage)
  await store.repair(1, [{ ...fromPeer(1), entry: Buffer.from(first) }])
  expect(await contents(store)).toEqual([`1: ${first}`, `2: ${second}`])
})

it.each([
  ['epochs_pkey', /REINDEX/],
  ['piece_numbers', /replace this node/],
])('if %s is zeroed, the error says what to do', async (table, advice) => {
  const writeAgain = async (): Promise<void> => {
    const { store } = await zeroed(table, (first) => first.write([slot(1), decided(1)]), { pieceBytes: 1 })
    await store.write([slot(2), decided(2)])
  }
  await expect(writeAgain()).rejects.toMatchObject({ code: 'damaged', message: expect.stringMatching(advice) as string })
})

it('a slot whose block checksums are lost counts as damaged, so that it is repaired', async () => {
  // The entry is so large that its block checksums are also stored outside its row. The last page of the TOAST table
  // contains only checksums.
  const entry = Buffer.alloc(6_000_000, 'a')
  const { store } = await zeroed('toast', (former) => former.write([slot(1, entry.toString()), decided(1)]), {
    page: 'true order by chunk_id desc, chunk_seq desc',
  })
  const end = [{ epoch: 1, index: 1, offset: entry.length - 1, length: 1 }]
  await expect(store.slices(end)).rejects.toMatchObject(damage)
  await expect(contents(store).then(() => 'intact')).rejects.toMatchObject(damage)
  await store.repair(1, [{ ...fromPeer(1), entry }])
  expect(await store.slices(end)).toEqual([Uint8Array.of(97)])
})

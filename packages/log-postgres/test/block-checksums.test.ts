import { Readable } from 'node:stream'
import type { LogStore } from '@synod/log'
import { postgresLogStore } from '@synod/log-postgres'
import { testDatabase } from '@synod/local-servers'
import { describe, expect, it, onTestFinished } from 'vitest'
import { decided, run, slot } from './store-fixture.ts'

const entryBytes = 40_000
const textOf = (index: number): string => Array.from({ length: entryBytes / 8 }, (_, at) => `${index}:${at}`.padEnd(8)).join('')
const damaged = { code: 'damaged' }
const flip = (column: string, at: number): string => `${column} = set_byte(${column}, ${at}, get_byte(${column}, ${at}) # 1)`

/** Returns a store with three decided slots. Slot `n` is alone in the table `slots_<n>`. */
async function filled() {
  const database = await testDatabase()
  onTestFinished(() => database[Symbol.asyncDispose]() as Promise<void>)
  const store = postgresLogStore({ connectionString: database.connectionString, pieceBytes: 1 })
  onTestFinished(() => store.close())
  await store.open('n1')
  await store.write([slot(1, textOf(1))])
  await store.write([slot(2, textOf(2)), slot(3, textOf(3)), decided(3)])
  return { store, sql: (text: string) => run(database.connectionString, `set search_path to synod_log; ${text}`) }
}

async function read(store: LogStore, index: number, offset: number, length: number): Promise<string | undefined> {
  const [part] = await store.slices([{ epoch: 1, index, offset, length }])
  return part && new TextDecoder().decode(part)
}

/** Reclaims slot 1, and keeps everything from `offset` on. The first call creates the table `kept_4`. */
const keepFrom = (store: LogStore, offset: number): Promise<void> =>
  store.reclaim(1, { from: 1, to: 1 }, Readable.from([[{ index: 1, parts: [{ offset, length: entryBytes - offset }] }]]))

// Long parts are read with COPY, and short ones with a prepared statement.
describe.each([10, 35_000])('a part of %i bytes', (length) => {
  it('is refused if its last byte is damaged', async () => {
    const { store, sql } = await filled()
    await sql(`update slots_1 set ${flip('entry', 2040 + length - 1)}`)
    await expect(read(store, 1, 2040, length)).rejects.toMatchObject(damaged)
  })

  it('is refused if it was damaged after its slot was reclaimed', async () => {
    const { store, sql } = await filled()
    await keepFrom(store, 100)
    await sql(`update kept_4 set ${flip('bytes', 2000)}`)
    await expect(read(store, 1, 2100, length)).rejects.toMatchObject(damaged)
  })
})

it('a damaged kept part is neither passed on nor copied by another reclaim', async () => {
  const { store, sql } = await filled()
  await keepFrom(store, 100)
  await sql(`update kept_4 set ${flip('bytes', 2000)}`)
  await expect(Array.fromAsync(store.readKept(1, 1, 1))).rejects.toMatchObject(damaged)
  await expect(keepFrom(store, 200)).rejects.toMatchObject(damaged)
})

it('bytes in the wrong place are refused, even if they come with their own checksums', async () => {
  const { store, sql } = await filled()
  await keepFrom(store, 100)
  await sql('update kept_4 set start = 92; update slots_2 set (entry, block_checksums) = (select entry, block_checksums from slots_3)')
  for (const index of [1, 2]) await expect(read(store, index, 2000, 8)).rejects.toMatchObject(damaged)
})

it('a part is read without its whole slot, however the slot was written', async () => {
  const { store } = await filled()
  await keepFrom(store, 1)
  await store.repair(1, [{ index: 2, header: new Uint8Array(0), entry: Buffer.from(textOf(2)) }])
  await store.write([5, 6, 7].map((index) => slot(index)))
  await store.write([slot(5, textOf(5))])
  await store.write([6, 7].map((index) => slot(index, textOf(index))))
  await store.writeKept(1, { from: 4, to: 4 }, [{ index: 4, parts: [{ offset: 0, bytes: Buffer.from(textOf(4)) }] }])
  const edges = [1, 1023, 1024, 1025, 2048, entryBytes]
  const asked = [1, 2, 3, 4, 5, 6, 7].flatMap((index) =>
    edges.flatMap((offset, at) => edges.slice(at).map((end) => ({ epoch: 1, index, offset, length: end - offset }))),
  )
  const found = await store.slices(asked)
  for (const [at, { index, offset, length }] of asked.entries())
    expect(new TextDecoder().decode(found[at])).toBe(textOf(index).slice(offset, offset + length))
  expect(store.counters().rows_read).toBe(0)
})

it('an intact slot stays readable if its block checksums are wrong', async () => {
  const { store, sql } = await filled()
  await sql(`update slots_1 set ${flip('block_checksums', 0)}`)
  expect(await read(store, 1, 8, 3)).toBe('1:1')
})

it('a reclaim reports a shortened slot as damaged, so that the slot is repaired', async () => {
  const { store, sql } = await filled()
  await sql('update slots_1 set entry = substring(entry for 2048)')
  await expect(keepFrom(store, 100)).rejects.toMatchObject(damaged)
})

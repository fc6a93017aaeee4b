import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import type { LogStore } from '@synod/log'
import { logStoreConformance } from '@synod/log/conformance'
import { sqliteLogStore } from '@synod/log-sqlite'
import { afterAll, expect, it } from 'vitest'
import { Pieces } from '../src/pieces.ts'

const folder = mkdtempSync(join(tmpdir(), 'synod-log-sqlite-'))
let files = 0
const newFile = (): string => join(folder, `${++files}.db`)

afterAll(() => rmSync(folder, { recursive: true }))

logStoreConformance({
  name: 'SQLite',
  create: async (pieceBytes) => {
    const file = newFile()
    return {
      store: () => sqliteLogStore({ file, ...(pieceBytes !== undefined && { pieceBytes }) }),
      damage: async (epoch, index, how) => {
        const database = new DatabaseSync(file)
        for (const [table, column] of [
          ['slot', 'entry'],
          ['part', 'bytes'],
        ]) {
          const where = `WHERE epoch = ${epoch} AND slot = ${index}`
          if (how === 'gone') database.exec(`DELETE FROM ${table} ${where}`)
          else database.exec(`UPDATE ${table} SET ${column} = CAST(x'00' || substr(${column}, 2) AS BLOB) ${where}`)
        }
        database.close()
      },
      dispose: async () => {},
    }
  },
})

it('a store reports its limit on outstanding bytes', () => {
  expect(sqliteLogStore({ file: newFile() }).counters()).toMatchObject({ outstanding_bytes: 0, outstanding_bytes_max: 512 * 1024 * 1024 })
})

it.for([1, 2, 4])('a file of version %i, written by another build, is refused', async (version) => {
  const file = newFile()
  const database = new DatabaseSync(file)
  database.exec(`PRAGMA user_version = ${version}`)
  database.close()
  await expect(sqliteLogStore({ file }).open('n1')).rejects.toMatchObject({ name: 'StoreError', code: 'unknown_version' })
})

it('a store refuses a file that is not a database, and a folder that does not exist', async () => {
  const file = newFile()
  writeFileSync(file, 'a text, and no database'.repeat(100))
  await expect(sqliteLogStore({ file }).open('n1')).rejects.toMatchObject({ name: 'StoreError', code: 'damaged' })
  await expect(sqliteLogStore({ file: join(folder, 'no', 'file.db') }).open('n1')).rejects.toMatchObject({ code: 'unavailable' })
})

/** Returns a store on a file that `damage` has changed. Before that, the file had a promise, a decision and a vote. */
async function damagedBy(damage: string): Promise<LogStore> {
  const file = newFile()
  const store = sqliteLogStore({ file })
  await store.open('n1')
  await store.write([
    { op: 'meta', epoch: 1, key: 'promised', value: Uint8Array.of(7) },
    { op: 'slot', epoch: 1, index: 1, header: Uint8Array.of(1), entry: Uint8Array.of(1) },
    { op: 'slot', epoch: 1, index: 2, header: Uint8Array.of(1), entry: Uint8Array.of(2) },
    { op: 'decidedThrough', epoch: 1, index: 1 },
  ])
  await store.close()
  const database = new DatabaseSync(file)
  database.exec(damage)
  database.close()
  return sqliteLogStore({ file })
}

it.each([
  ['value is never returned, because it may be a promise', "UPDATE value SET value = x'06'"],
  ['decided index does not turn a vote into a decision', 'UPDATE epoch SET decided = 2'],
])('a damaged %s', async (_, damage) => {
  await expect((await damagedBy(damage)).open('n1')).rejects.toMatchObject({ code: 'damaged' })
})

it('a slot with a damaged index is not mistaken for another slot', async () => {
  const store = await damagedBy('UPDATE slot SET slot = 3 WHERE slot = 2')
  expect(await store.open('n1')).toMatchObject({ setBack: expect.any(String), epochs: [{ window: [] }] })
  await store.close()
})

it('a reclaim is refused as closed if the store is closed in the meantime', async () => {
  const store = sqliteLogStore({ file: newFile(), pieceBytes: 1 })
  await store.open('n1')
  for (const index of [1, 2]) await store.write([{ op: 'slot', epoch: 1, index, header: Uint8Array.of(1), entry: Uint8Array.of(1) }])
  await store.write([{ op: 'decidedThrough', epoch: 1, index: 2 }])
  async function* keep(): AsyncIterable<[]> {
    await store.close()
    yield []
  }
  await expect(store.reclaim(1, { from: 1, to: 1 }, keep())).rejects.toMatchObject({ name: 'StoreError', code: 'closed' })
})

it('a lookup does not read all pieces of a long log', () => {
  using database = new DatabaseSync(':memory:')
  database.exec(`CREATE TABLE piece (epoch, first, last, kept, PRIMARY KEY (epoch, first));
    WITH RECURSIVE numbers (n) AS (SELECT 1 UNION SELECT n + 1 FROM numbers LIMIT 20000) INSERT INTO piece SELECT 1, n, n, null FROM numbers`)
  const pieces = new Pieces((text) => database.prepare(text), 1)
  const before = process.threadCpuUsage()
  for (let asked = 0; asked < 3000; asked++) pieces.firstReclaimed(1, 19_999, 20_000)
  for (let asked = 0; asked < 200; asked++) pieces.through(1, 20_000)
  expect(process.threadCpuUsage(before).user / 1e6).toBeLessThan(2)
})

/** Postgres treats a page of zeros as an empty page, so rows of the table `pieces` can vanish without an error. */
import { Readable } from 'node:stream'
import { postgresLogStore } from '@synod/log-postgres'
import { testDatabase } from '@synod/local-servers'
import { expect, it, onTestFinished } from 'vitest'
import { run, slot } from './store-fixture.ts'

/** Writes five pieces with one slot each, and reclaims the first two. */
async function fill(connectionString: string): Promise<void> {
  const store = postgresLogStore({ connectionString, pieceBytes: 1 })
  await store.open('n1')
  await store.write([...[1, 2, 3, 4, 5].map((index) => slot(index)), { op: 'decidedThrough', epoch: 1, index: 4 }])
  for (const index of [1, 2])
    await store.reclaim(1, { from: index, to: index }, Readable.from([[{ index, parts: [{ offset: 0, length: 1 }] }]]))
  await store.close()
}

async function reopen(connectionString: string): Promise<void> {
  const store = postgresLogStore({ connectionString })
  try {
    await store.open('n1')
  } finally {
    await store.close()
  }
}

const lose = (from: number): string => `delete from synod_log.pieces where from_index = ${from}`

it.each([
  ['all pieces', 'delete from synod_log.pieces'],
  ['all pieces and their count', 'delete from synod_log.pieces; delete from synod_log.meta'],
  ['a reclaimed piece', lose(2)],
  ['the piece after a reclaimed one', lose(3)],
  ['the last piece', lose(5)],
  ['a piece and the count', `${lose(3)}; delete from synod_log.meta`],
  ['a table number, so that two pieces share a table,', 'update synod_log.pieces set slots = 4 where slots = 3'],
  ['a table number, so that two reclaimed pieces share a table,', 'update synod_log.pieces set kept = 7 where kept = 6'],
])('a store that has lost %s does not open, and drops no table', async (_, damage) => {
  await using database = await testDatabase()
  const { connectionString } = database
  await fill(connectionString)
  const tables = () => run(connectionString, `select tablename from pg_tables where schemaname = 'synod_log' order by 1`)
  const before = await tables()
  await run(connectionString, damage)
  for (let attempt = 0; attempt < 2; attempt++) await expect(reopen(connectionString)).rejects.toMatchObject({ code: 'damaged' })
  expect(await tables()).toEqual(before)
})

it.each([
  ['another one', lose(2)],
  ['all others and their count', 'delete from synod_log.pieces; delete from synod_log.meta'],
])('a new piece does not hide the loss of %s', async (_, damage) => {
  await using database = await testDatabase()
  const { connectionString } = database
  const store = postgresLogStore({ connectionString, pieceBytes: 1 })
  await store.open('n1')
  await store.write([slot(1), slot(2), slot(3)])
  await run(connectionString, damage)
  await store.write([slot(4)])
  await store.close()
  await expect(reopen(connectionString)).rejects.toMatchObject({ code: 'damaged' })
})

it('the table of a piece is not dropped if its damaged row names a table that does not exist', async () => {
  await using database = await testDatabase()
  const { connectionString } = database
  await fill(connectionString)
  await run(connectionString, 'update synod_log.pieces set slots = 67 where slots = 3')
  await reopen(connectionString)
  expect(await run(connectionString, 'select from synod_log.slots_3')).toHaveLength(1)
})

it('a store warns when it opens and when it reclaims, if a missing table keeps it from freeing space', async () => {
  await using database = await testDatabase()
  const { connectionString } = database
  await fill(connectionString)
  await run(connectionString, 'update synod_log.pieces set slots = 67 where slots = 4')
  const warnings: string[] = []
  const store = postgresLogStore({ connectionString }, (message) => warnings.push(message))
  onTestFinished(() => store.close())
  await store.open('n1')
  expect(warnings.splice(0)).toContainEqual(expect.stringContaining('synod_log.slots_67'))
  await store.reclaim(1, { from: 3, to: 3 }, Readable.from([]))
  expect(warnings).toContainEqual(expect.stringContaining('synod_log.slots_67'))
  expect(await run(connectionString, 'select from synod_log.slots_4')).toHaveLength(1)
})

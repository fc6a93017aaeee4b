/**
 * Tests damage that can only occur in a real Postgres: a damaged index, a damaged entry that is stored outside its row,
 * and a damaged page.
 */
import { Readable } from 'node:stream'
import type { LogStore, StoredSlot, StoreOperation } from '@synod/log'
import { postgresLogStore } from '@synod/log-postgres'
import { damageTable, testDatabase } from '@synod/local-servers'
import pg from 'pg'
import { expect, it, onTestFinished } from 'vitest'
import { salvagePiece } from '../src/salvage-piece.ts'
import { run, toastTable } from './store-fixture.ts'

const total = 300
const header = Uint8Array.of(7)
const entryOf = (index: number): Buffer => Buffer.alloc(index % 50 === 0 ? 20_000 : 300, `entry ${index}`)
const write = (index: number): StoreOperation[] => [
  { op: 'slot', epoch: 1, index, header, entry: entryOf(index) },
  { op: 'decidedThrough', epoch: 1, index },
]
const peers = (index: number): StoredSlot => ({ index, header, entry: entryOf(index) })

async function readable(store: LogStore, through: number): Promise<number[]> {
  const found: number[] = []
  for (let index = 1; index <= through; index++) {
    try {
      for await (const [slot] of store.read(1, index, index)) {
        expect(entryOf(index).equals(slot!.entry)).toBe(true)
        found.push(index)
      }
    } catch (error) {
      expect(error).toMatchObject({ name: 'StoreError', code: 'damaged' })
    }
  }
  return found
}

/** Fills a store, closes it, damages it, and opens it again. */
async function damaged(connectionString: string, damage: () => Promise<void>): Promise<LogStore> {
  const store = postgresLogStore({ connectionString })
  await store.open('n1')
  for (let index = 1; index <= total; index++) await store.write(write(index))
  await store.close()
  await damage()
  const next = postgresLogStore({ connectionString })
  expect((await next.open('n1')).setBack).toBeUndefined()
  return next
}

it.each([
  ['the index', async (server: string) => damageTable(server, 'synod_log.slots_1_pkey', 1), total],
  ['an entry that is stored outside its row', async (server: string) => damageTable(server, await toastTable(server), 'true'), total - 6],
] as const)(
  'if %s is damaged, one repair saves everything that can be read',
  async (_, damage, left) => {
    await using database = await testDatabase()
    const store = await damaged(database.connectionString, () => damage(database.connectionString))
    const before = await readable(store, total)
    expect(before.length).toBeLessThan(total)
    const lost = Array.from({ length: total }, (__, at) => at + 1).find((index) => !before.includes(index))!
    await store.repair(1, [peers(lost)])
    expect((await readable(store, total)).length).toBeGreaterThanOrEqual(left)
    await store.close()
  },
  60_000,
)

it('a write succeeds although it finds a damaged page', async () => {
  await using database = await testDatabase()
  const { connectionString } = database
  const store = await damaged(connectionString, () => damageTable(connectionString, 'synod_log.slots_1', `index = ${total}`))
  await store.write(write(total + 1))
  const found = await readable(store, total + 1)
  expect(found.length).toBeLessThanOrEqual(total)
  expect(found.length).toBeGreaterThan(total - 40)
  expect(found.at(-1)).toBe(total + 1)
  await store.close()
}, 60_000)

it('a vote that fails its checksum is dropped, and the store is set back', async () => {
  await using database = await testDatabase()
  const { connectionString } = database
  const store = postgresLogStore({ connectionString })
  await store.open('n1')
  for (let index = 1; index <= 3; index++) await store.write(write(index))
  const undecided = [4, 5, 6].map((index) => write(index)[0]!)
  await store.write(undecided)
  await store.close()
  await run(connectionString, 'update synod_log.slots_1 set checksum = checksum # 1 where index = 5')
  const { setBack, epochs } = await postgresLogStore({ connectionString }).open('n1')
  expect(setBack).toMatch(/damaged/)
  expect(epochs[0]?.window.map(({ index }) => index)).toEqual([4, 6])
})

/** Runs a statement that changes the table of slots, but not its primary key. */
async function runWithoutKey(connectionString: string, text: string): Promise<void> {
  const setLive = (isLive: boolean): string => `update pg_index set indislive = ${isLive} where indrelid = 'synod_log.slots_1'::regclass`
  for (const statement of [setLive(false), text, setLive(true)]) await run(connectionString, statement)
}

/** Flips a bit in the column `index` of a slot. The primary key still finds the row under the old value. */
function flipIndex(connectionString: string, bit: number, index = 2): Promise<void> {
  return runWithoutKey(connectionString, `update synod_log.slots_1 set index = index # (1::bigint << ${bit}) where index = ${index}`)
}

/** Opens a store with three decided slots and a vote for slot 6, and calls `flipIndex`. */
async function withFlippedIndex(connectionString: string, bit: number): Promise<LogStore> {
  const store = postgresLogStore({ connectionString })
  onTestFinished(() => store.close())
  await store.open('n1')
  await store.write([...[1, 2, 3].flatMap(write), write(6)[0]!])
  await flipIndex(connectionString, bit)
  await expect(Array.fromAsync(store.read(1, 2, 2))).rejects.toMatchObject({ code: 'damaged' })
  return store
}

it.each([20, 62, 63])('a slot is repaired after bit %i of its index has flipped, and no vote is lost', async (bit) => {
  await using database = await testDatabase()
  const { connectionString } = database
  const store = await withFlippedIndex(connectionString, bit)
  await store.repair(1, [peers(2)])
  expect(await readable(store, 6)).toEqual([1, 2, 3, 6])
  const next = postgresLogStore({ connectionString })
  onTestFinished(() => next.close())
  expect((await next.open('n1')).setBack).toBeUndefined()
})

it.each(['before', 'after'])('a repair keeps an intact vote that lies %s a damaged row with the same index', async (place) => {
  await using database = await testDatabase()
  const store = await withFlippedIndex(database.connectionString, 2)
  if (place === 'after') await store.write([write(6)[0]!])
  await store.repair(1, [peers(2)])
  expect(await readable(store, 6)).toEqual([1, 2, 3, 6])
})

it('a repair drops a slot that has two intact versions, because it cannot tell which one was decided', async () => {
  await using database = await testDatabase()
  const { connectionString } = database
  const store = await withFlippedIndex(connectionString, 20)
  await store.write([{ op: 'slot', epoch: 1, ...peers(4), entry: Buffer.from('an outdated vote') }])
  // These two differ only in their headers. Even an old slot's header matters: a Raft peer takes the slot's term from it.
  await store.write([5, 6].map((index) => ({ op: 'slot', epoch: 1, ...peers(index), header: Uint8Array.of(1) })))
  await run(connectionString, 'create table outdated as select * from synod_log.slots_1 where index between 3 and 6')
  await store.write([4, 5, 6].flatMap(write))
  // An old row comes back if the disk loses the write that deleted it. Slot 3 gets an identical row, which is harmless.
  await runWithoutKey(connectionString, 'insert into synod_log.slots_1 table outdated')
  await store.repair(1, [peers(2)])
  expect(await readable(store, 6)).toEqual([1, 2, 3])
})

it.each(['entry', 'checksum'])('a slot is repaired if damage has made its column %s null', async (column) => {
  await using database = await testDatabase()
  const { connectionString } = database
  const table = 'synod_log.slots_1'
  const setNull = `alter table ${table} alter ${column} drop not null; update ${table} set ${column} = null where index = 2`
  const store = await damaged(connectionString, async () => {
    await run(connectionString, setNull)
  })
  onTestFinished(() => store.close())
  expect(await readable(store, 3)).toEqual([1, 3])
  await store.repair(1, [peers(2)])
  expect(await readable(store, 3)).toEqual([1, 2, 3])
})

it('a repair does not replace a vote with a damaged row that has the same index', async () => {
  await using database = await testDatabase()
  const store = await withFlippedIndex(database.connectionString, 2)
  // A new header moves the vote behind the damaged row, so the damaged row is copied first.
  await store.write([{ op: 'slot', epoch: 1, ...peers(6), header: Uint8Array.of(8) }])
  // The repair must wait while neither of the two rows is intact.
  const flipChecksum = 'update synod_log.slots_1 set checksum = checksum # 1 where get_byte(header, 0) = 8'
  await run(database.connectionString, flipChecksum)
  await expect(store.repair(1, [peers(2)])).rejects.toThrow(/not decided yet/)
  await run(database.connectionString, flipChecksum)
  expect(await readable(store, 6)).toEqual([1, 3, 6])
  await store.write([4, 5, 6].flatMap(write))
  await store.repair(1, [peers(2)])
  expect(await readable(store, 6)).toEqual([1, 2, 3, 4, 5, 6])
})

it.each([
  ['an old piece', 1, 0],
  ['an old piece', 1, 1],
  ['the last piece', 2, 0],
])(
  'a repair keeps the other slots of %s (table %i) if page %i of its index is damaged',
  async (_, table, page) => {
    await using database = await testDatabase()
    const { connectionString } = database
    const [former, store] = [postgresLogStore({ connectionString, pieceBytes: 1000 }), postgresLogStore({ connectionString })]
    onTestFinished(() => store.close())
    await former.open('n1')
    for (const index of [1, 2, 3, 4]) await former.write(write(index))
    await former.write(table === 1 ? [write(5)[0]!] : write(5))
    expect(former.pieces(1, 5)).toEqual([{ from: 1, to: 3 }])
    await former.close()
    await damageTable(connectionString, `synod_log.slots_${table}_pkey`, page)
    await store.open('n1')
    await store.repair(1, [peers(table === 1 ? 1 : 4)])
    expect(await readable(store, 5)).toEqual([1, 2, 3, 4, 5])
  },
  60_000,
)

/** Opens a store whose first piece has two large entries and is wholly decided. */
async function withOldPiece(connectionString: string): Promise<LogStore> {
  const store = postgresLogStore({ connectionString, pieceBytes: 80_000 })
  onTestFinished(() => store.close())
  await store.open('n1')
  for (let index = 1; index <= 160; index++) await store.write(write(index))
  expect(store.pieces(1, 160)[0]?.to).toBeGreaterThan(100)
  return store
}

it.each([
  ['synod_log.slots_1_pkey', 0],
  ['synod_log.slots_1_pkey', 1],
  ['synod_log.slots_1', 0],
])(
  'if %s has a damaged page %i, reclaiming the beginning of the piece moves the other slots to a new table',
  async (table, page) => {
    await using database = await testDatabase()
    const { connectionString } = database
    await (await withOldPiece(connectionString)).close()
    await damageTable(connectionString, table, page)
    const store = postgresLogStore({ connectionString })
    onTestFinished(() => store.close())
    await store.open('n1')
    await store.reclaim(1, { from: 1, to: 90 }, Readable.from([]))
    expect((await Array.fromAsync(store.read(1, 91, 160))).flat()).toHaveLength(70)
    const [rest] = await run(connectionString, 'select slots from synod_log.pieces where from_index = 91')
    const text = `select min(index)::int, to_regclass('synod_log.slots_1') as former from synod_log.slots_${String(rest?.['slots'])}`
    expect(await run(connectionString, text)).toEqual([{ min: 91, former: null }])
  },
  60_000,
)

/** `table` names a column of `pg_class`: 'oid' selects the first piece's table, and 'reltoastrelid' its TOAST table. */
async function loseIndexFile(connectionString: string, table: string): Promise<void> {
  const index = `select indexrelid from pg_index where indrelid = (select ${table} from pg_class where relname = 'slots_1')`
  // Each index gets its own file number. Postgres crashes if a transaction drops two indexes that share one.
  await run(connectionString, `update pg_class set relfilenode = 4000000000 + oid::bigint where oid = (${index})`)
}

it.each([
  ['primary key', 'oid'],
  ['TOAST index', 'reltoastrelid'],
])('an old piece keeps all its slots if the file of its %s is missing', async (_, table) => {
  await using database = await testDatabase()
  const store = await withOldPiece(database.connectionString)
  await loseIndexFile(database.connectionString, table)
  expect(await readable(store, 160)).not.toContain(100)
  await store.repair(1, [peers(50)])
  expect(await readable(store, 160)).toHaveLength(160)
})

it.each<[string, (connectionString: string) => Promise<void>]>([
  ['a page is damaged', (server) => damageTable(server, 'synod_log.slots_1', 'index = 2')],
  ['two rows have the same index', (server) => flipIndex(server, 2)],
  ['the primary key is missing too', (server) => loseIndexFile(server, 'oid')],
])(
  'a repair keeps the large entries if the TOAST index is missing and %s',
  async (_, damage) => {
    await using database = await testDatabase()
    const { connectionString } = database
    await (await withOldPiece(connectionString)).close()
    await damage(connectionString)
    await loseIndexFile(connectionString, 'reltoastrelid')
    const store = postgresLogStore({ connectionString })
    onTestFinished(() => store.close())
    await store.open('n1')
    await store.repair(1, [peers(50)])
    expect(await readable(store, 160)).toContain(100)
  },
  60_000,
)

it.each<[string, (connectionString: string) => Promise<void>]>([
  ['a row has the index of an earlier row', (server) => flipIndex(server, 2, 6)],
  ['a TOAST page is damaged', async (server) => damageTable(server, await toastTable(server), 'true')],
])(
  'the old table can still be read during a salvage if %s',
  async (_, damage) => {
    await using database = await testDatabase()
    const { connectionString } = database
    await (await withOldPiece(connectionString)).close()
    await damage(connectionString)
    const client = new pg.Client(connectionString)
    await client.connect()
    await using _end = { [Symbol.asyncDispose]: () => client.end() }
    await client.query('begin')
    await salvagePiece(client, 'synod_log', { epoch: 1, from: 1, to: 160, slots: 1, keptBytes: 0 })
    expect(await run(`${connectionString}?lock_timeout=1000`, 'select from synod_log.slots_1 where index = 1')).toHaveLength(1)
  },
  60_000,
)

it('a repair does not drop a table whose file is missing, because the file may come back', async () => {
  await using database = await testDatabase()
  const store = await withOldPiece(database.connectionString)
  await run(database.connectionString, "update pg_class set relfilenode = 4000000000 where relname = 'slots_1'")
  await expect(store.repair(1, [peers(1)])).rejects.toThrow(/cannot open the table/)
  await run(database.connectionString, "update pg_class set relfilenode = oid where relname = 'slots_1'")
  expect(await readable(store, 160)).toHaveLength(160)
})

it('a repair is postponed if the votes cannot be counted through the old index of the table', async () => {
  await using database = await testDatabase()
  const store = await withOldPiece(database.connectionString)
  await store.write([write(161)[0]!])
  await run(database.connectionString, 'delete from synod_log.slots_2 where index = 161')
  await run(database.connectionString, "update pg_class set relfilenode = 4000000000 where relname = 'slots_2_pkey'")
  await expect(store.repair(1, [peers(160)])).rejects.toThrow(/not decided yet/)
})

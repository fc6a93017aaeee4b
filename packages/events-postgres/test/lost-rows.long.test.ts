/** Postgres treats a page of zeros as an empty page, so rows can vanish without an error. */
import { termOf, type Flush, type ReadSide } from '@synod/events'
import { positionsOf } from '@synod/events/conformance'
import { postgresReadSide } from '@synod/events-postgres'
import { runStatement, testDatabase, zeroPage } from '@synod/local-servers'
import { expect, onTestFinished, test, vi } from 'vitest'
import { everything, flush, term } from './flushes.ts'

const damageIn = (table: string) => ({ code: 'damaged', message: expect.stringContaining(`the table ${table} `) as string })
const patiently = { timeout: 30_000 }

/** Returns the n-th flush, and adds an idempotency key to it. Only the two newest keys are kept. */
function keyedFlush(n: number): Flush {
  const key = { sequence: n, principal: 'p', key: `key ${n}`, digest: Uint8Array.of(1), answer: Uint8Array.of(2) }
  return { ...flush(n), keys: [key], keysDropped: Math.max(0, n - 2) }
}

/** Opens a read side, and writes three flushes. */
async function filled() {
  const { connectionString } = await testDatabase()
  const failures: Error[] = []
  const open = async (rowCheckIntervalMs = 3_600_000): Promise<ReadSide> => {
    const side = postgresReadSide({ connectionString, rowCheckIntervalMs })
    onTestFinished(() => side.close())
    await side.open('s', (error) => failures.push(error))
    return side
  }
  const side = await open()
  for (let n = 1; n <= 3; n++) await side.flush(keyedFlush(n))
  const sql = (text: string) => runStatement(connectionString, text)
  const zero = async (table: string): Promise<void> => {
    await side.close()
    // After VACUUM, Postgres can count rows by reading only an index.
    await sql(`vacuum synod_events.${table}`)
    await zeroPage(connectionString, `synod_events.${table}`, 0)
  }
  return { side, open, failures, sql, zero, connectionString }
}

test.for([
  ['streams', 'number = 2'],
  ['runs', 'stream = 1 and revision = 4'],
  ['slots', 'slot = 1'],
  ['keys', 'sequence = 3'],
  ['postings', 'first = 1 and count = 2'],
  ['cells', `key = 'odd'`],
] as const)('a read side that has lost a row of %s takes no snapshot, stops, and does not open again', async ([table, row]) => {
  const { side, open, failures, sql } = await filled()
  await sql(`delete from synod_events.${table} where ${row}`)
  await side.flush(keyedFlush(4))
  await expect(side.takeSnapshot(async () => {})).rejects.toMatchObject(damageIn(table))
  await expect.poll(() => failures, patiently).toMatchObject([damageIn(table)])
  for (let attempt = 0; attempt < 2; attempt++) await expect(open()).rejects.toMatchObject(damageIn(table))
})

test('a read side that has lost all rows of a table takes no snapshot', async () => {
  const { side, sql } = await filled()
  await sql('delete from synod_events.slots')
  await expect(side.takeSnapshot(async () => {})).rejects.toMatchObject(damageIn('slots'))
})

test('restoring a snapshot clears known damage, and rows that are lost later are detected again', async () => {
  const { side, open, sql, connectionString } = await filled()
  const pages: Uint8Array[] = []
  const { header } = await side.takeSnapshot(async (page) => void pages.push(page))
  await side.flush(keyedFlush(4))
  await sql('delete from synod_events.cells')
  await expect(open()).rejects.toMatchObject(damageIn('cells'))
  const restoring = postgresReadSide({ connectionString })
  onTestFinished(() => restoring.close())
  const restoration = await restoring.restore('snapshot', header, 's')
  for (const page of pages) await restoration.add(page)
  await restoration.finish()
  await restoration.close()
  expect(await (await open()).cells('', '', 10)).toHaveLength(2)
  await sql('delete from synod_events.cells')
  await expect(open()).rejects.toMatchObject(damageIn('cells'))
})

test('a read side that has lost its mark is damaged, and opens empty once it is renamed as the error advises', async () => {
  const { open, sql } = await filled()
  await sql('delete from synod_events.mark')
  await expect(open()).rejects.toMatchObject({ code: 'damaged', message: expect.stringContaining('rename its read side') as string })
  await sql('alter schema synod_events rename to synod_events_old')
  expect(await (await open()).cells('', '', 10)).toEqual([])
})

test('the background check is not misled by concurrent flushes, and stops the read side when rows vanish', async () => {
  const { open, failures, sql } = await filled()
  const side = await open(1)
  for (let n = 4; side.counters().read_side_tables_counted! < 20; n++) await side.flush(keyedFlush(n))
  expect(failures).toEqual([])
  await sql('delete from synod_events.postings where first = 1')
  await expect.poll(() => failures, patiently).toMatchObject([damageIn('postings')])
  await expect(side.cells('', '', 1)).rejects.toMatchObject(damageIn('postings'))
})

test('a count that has failed is repeated within an hour, without counting the other tables again', async () => {
  const { side: former, open, sql } = await filled()
  await former.close()
  await sql('alter table synod_events.cells rename to away')
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  const side = await open(86_400_000)
  vi.advanceTimersByTime(60_000)
  await expect.poll(() => side.counters()).toMatchObject({ read_side_tables_counted: 5, read_side_counts_failed: 2 })
  await sql('alter table synod_events.away rename to cells')
  vi.advanceTimersByTime(3_600_000)
  await expect.poll(() => side.counters()).toMatchObject({ read_side_tables_counted: 6, read_side_counts_failed: 2 })
})

test('a table that had lost rows must be counted before the read side opens', async () => {
  const { open, sql } = await filled()
  await sql('delete from synod_events.cells')
  await expect(open()).rejects.toMatchObject(damageIn('cells'))
  await sql('alter table synod_events.cells rename to away')
  await expect(open()).rejects.toMatchObject(damageIn('cells had lost rows,'))
})

test('a large table is counted only after the start, unless it is known to be damaged', async () => {
  const { open, failures, sql } = await filled()
  // Make the table large without adding rows: each row that is rolled back still takes up a page.
  await sql(`alter table synod_events.cells set (fillfactor = 10, autovacuum_enabled = off); delete from synod_events.cells`)
  await sql(`begin; insert into synod_events.cells select int4send(n), repeat('x', 500)::bytea from generate_series(1, 8300) n; rollback`)
  await open(1)
  await expect.poll(() => failures, patiently).toMatchObject([damageIn('cells')])
  await expect(open()).rejects.toMatchObject(damageIn('cells'))
})

// In the following tests, new rows fill the zeroed page, so the index entries of the lost rows point to them.

test('reading a lost stream does not return the events of the stream that has taken its place', async () => {
  const { open, zero } = await filled()
  await zero('runs')
  await expect(open()).rejects.toMatchObject(damageIn('runs'))
  const side = await open(0)
  const { from, to, slots, ...rest } = flush(4)
  await side.flush({
    ...rest,
    from,
    to: { ...to, streams: 3 },
    streams: [{ number: 3, name: 'three' }],
    slots: [{ ...slots[0]!, streamNumbers: Uint32Array.of(3, 3, 3), revisions: Float64Array.of(0, 1, 2) }],
  })
  await expect(side.streamEvents(1, 0, 1)).rejects.toMatchObject(damageIn('runs'))
  await expect(side.lastEvents([{ streamNumber: 1, revisionMax: 1 }])).rejects.toMatchObject(damageIn('runs'))
  await expect(side.streamsNamed(['one'])).rejects.toMatchObject(damageIn('runs'))
})

test('looking up a lost term does not return the positions of the term that has taken its place', async () => {
  const { open, zero } = await filled()
  await zero('postings')
  await expect(open()).rejects.toMatchObject(damageIn('postings'))
  const side = await open(0)
  await side.flush({ ...flush(4), postings: ['a', 'b'].map((tag) => ({ term: termOf('tag', tag), positions: [10] })) })
  await expect(positionsOf(side, term, everything)).rejects.toMatchObject(damageIn('postings'))
})

test('a list of terms is refused if a row has a term of the wrong length', async () => {
  const { side, sql } = await filled()
  await sql(`insert into synod_events.postings values (1, 1, 1, '\\x00', '\\x01')`)
  await expect(side.terms('')).rejects.toMatchObject(damageIn('postings'))
})

test.for([
  ['replaced', Uint8Array.of(9)],
  ['removed', null],
] as const)('the cell that has taken the place of a lost one is not read or %s by mistake', async ([, value]) => {
  const { open, zero } = await filled()
  await zero('cells')
  const side = await open(0)
  await side.flush({ ...flush(4), cells: ['x', 'y', 'z'].map((key) => ({ key, value: Uint8Array.of(1) })) })
  await expect(side.cellsNamed(['flushes'])).rejects.toMatchObject(damageIn('cells'))
  await expect(side.cells('f', '', 10)).rejects.toMatchObject(damageIn('cells'))
  await expect(side.flush({ ...flush(5), cells: [{ key: 'flushes', value }] })).rejects.toMatchObject(damageIn('cells'))
})

test('a list of streams does not contain the stream that has taken the place of a lost one', async () => {
  const { open, zero } = await filled()
  await zero('streams')
  const side = await open(0)
  await side.flush({ ...flush(4), streams: [{ number: 3, name: 'secret' }] })
  await expect(side.streamsWith('on', '', 10)).rejects.toMatchObject(damageIn('streams'))
  await expect(side.streamsNamed(['one'])).rejects.toMatchObject(damageIn('streams'))
  await expect(side.streamsNumbered([1])).rejects.toMatchObject({ code: 'damaged' })
})

test('dropping a lost idempotency key does not delete the key that has taken its place', async () => {
  const { open, zero } = await filled()
  await zero('keys')
  const side = await open(0)
  await side.flush({ ...flush(4), keys: [4, 5, 6].flatMap((n) => keyedFlush(n).keys), keysDropped: 3 })
  expect((await side.keys(3, 10)).map(({ sequence }) => sequence)).toEqual([4, 5, 6])
})

test('a range of slots does not contain the slot that has taken the place of a lost one', async () => {
  const { open, zero } = await filled()
  await zero('slots')
  const side = await open(0)
  await side.flush(flush(4))
  await expect(side.slots(1, 3, 10)).rejects.toMatchObject(damageIn('slots'))
})

test('a list of idempotency keys does not contain the key that has taken the place of a lost one', async () => {
  const { open, zero } = await filled()
  await zero('keys')
  const side = await open(0)
  await side.flush({ ...flush(4), keys: [4, 5, 6].flatMap((n) => keyedFlush(n).keys), keysDropped: 1 })
  await expect(side.keys(0, 10)).rejects.toMatchObject(damageIn('keys'))
})

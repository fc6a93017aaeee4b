/** Tests that a statement has the same result on all three nodes, or is refused in the same way on all of them. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { foundNodes, openDatabase, readCluster, StatementError, type ReplicatedDatabase, type Row } from '@synod/example-replicated-sqlite'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { freeNodes } from './free-nodes.ts'

const folder = mkdtempSync(join(tmpdir(), 'synod-replicated-sqlite-'))
const failures: Error[] = []
let nodes: ReplicatedDatabase[]

beforeAll(async () => {
  await foundNodes(folder, await freeNodes())
  const cluster = readCluster(folder)
  const addresses = new Map(Object.entries(cluster.nodes).map(([node, { address }]) => [node, address]))
  const open = (self: string): Promise<ReplicatedDatabase> =>
    openDatabase({ self, cluster: cluster.id, addresses, folder: join(folder, self), onFailure: (error) => failures.push(error) })
  nodes = await Promise.all([...addresses.keys()].map(open))
  await vi.waitFor(() => expect(nodes.map(({ log }) => log.status().state)).toEqual(Array(3).fill('serving')), 30_000)
})

afterAll(async () => {
  await Promise.all(nodes.map(({ log }) => log.close()))
  rmSync(folder, { recursive: true })
})

/** Returns what every node answers. Fails if two nodes differ. */
async function everywhere(sql: string): Promise<readonly Row[]> {
  const [first, ...others] = await Promise.all(nodes.map((node) => node.query(sql)))
  for (const other of others) expect(other).toEqual(first)
  return first!
}

it('the clock and randomness are the same on every node', async () => {
  const [n1, n2] = nodes as [ReplicatedDatabase, ReplicatedDatabase]
  await n1.execute(`CREATE TABLE draws (id INTEGER PRIMARY KEY, at DEFAULT CURRENT_TIMESTAMP, draw DEFAULT (random() % 1000000),
    bytes DEFAULT (hex(randomblob(8))), day DEFAULT (date('now', '+1 day')), exact DEFAULT (julianday()), fine DEFAULT (unixepoch('subsec')), seconds DEFAULT (strftime('%s')))`)
  await n1.execute('INSERT INTO draws (id) VALUES (1), (2)')
  await n2.execute('INSERT INTO draws (id) VALUES (3)')
  await n2.execute(`UPDATE draws SET draw = draw + random() % 10, at = datetime(at, '+1 hour') WHERE id = 3`)
  const rows = await everywhere('SELECT * FROM draws ORDER BY id')
  expect(new Set(rows.map(({ draw }) => draw)).size).toBe(3)
  expect(new Set(rows.map(({ bytes }) => bytes)).size).toBe(3)
  const [{ at, day, seconds }] = rows as [Row]
  expect(Math.abs(Date.parse(`${String(at)}Z`) - Date.now())).toBeLessThan(60_000)
  expect(Date.parse(String(day))).toBeGreaterThan(Date.now())
  expect(Number(seconds)).toBe(Date.parse(`${String(at)}Z`) / 1000)
})

it('SQLite computes the same dates as without replication', async () => {
  const [n1] = nodes as [ReplicatedDatabase]
  const sql = `SELECT date('2024-02-29', '+1 year') a, time('12:00', '-1 minute') b, datetime(1092941466, 'unixepoch') c,
    julianday('2000-01-01') d, unixepoch('2000-01-01') e, strftime('%Y %j', '2000-03-01') f, strftime('now', '2000-01-01') g, date('no') h,
    typeof(unixepoch('2000-01-01')) i, unixepoch('2000-01-01 00:00:00.25', 'subsec') j`
  expect(await n1.execute(sql)).toEqual(await n1.query(sql))
})

it.each([
  ['INSERT INTO refused VALUES (last_insert_rowid())', /last_insert_rowid/],
  ['INSERT INTO refused VALUES (changes())', /changes/],
  ['INSERT INTO refused VALUES (sqlite_version())', /sqlite_version/],
  ['INSERT INTO refused VALUES (fts5_source_id())', /fts5_source_id/],
  ["INSERT INTO refused VALUES (fts3_tokenizer('simple'))", /fts3_tokenizer/],
  [`INSERT INTO refused VALUES (datetime('now', 'LocalTime'))`, /time zone/],
  [`INSERT INTO refused VALUES (date(x'6e6f77'))`, /no blobs/],
  [`INSERT INTO refused VALUES (date('now' || char(0) || '!'))`, /no blobs/],
  ['INSERT INTO refused SELECT value FROM refused', /add ORDER BY/],
  ['DELETE FROM refused WHERE value IN (SELECT value FROM refused LIMIT 1)', /add ORDER BY/],
  ['INSERT OR ROLLBACK INTO refused VALUES (1)', /ROLLBACK/],
  ['CREATE TABLE child (id REFERENCES refused DEFERRABLE INITIALLY DEFERRED)', /DEFERRED/],
  ['WITH RECURSIVE n (x) AS (SELECT 1 UNION ALL SELECT x + 1 FROM n) SELECT max(x) FROM n', /not authorized/],
  ['BEGIN', /not authorized/],
  ['SAVEPOINT mine', /not authorized/],
  ['PRAGMA foreign_keys = OFF', /not authorized/],
  [`ATTACH '/tmp/other.db' AS other`, /not authorized/],
  ['CREATE TEMP TABLE mine (x)', /not authorized/],
  ['CREATE TABLE temp.mine (x)', /not authorized/],
  ['CREATE VIEW temp.my_view AS SELECT 1', /not authorized/],
  ['CREATE TRIGGER temp.my_trigger AFTER UPDATE ON refused BEGIN SELECT 1; END', /not authorized/],
  ['UPDATE synod_applied SET slot = 0', /not authorized/],
  ['DROP TABLE synod_applied', /not authorized/],
  ['ALTER TABLE synod_applied ADD COLUMN mine', /not authorized/],
  ['CREATE TABLE child (x REFERENCES synod_applied (slot))', /foreign key/],
  ['INSERT INTO refused SELECT pageno FROM dbstat ORDER BY 1', /prohibited/],
  ['SELECT 1; SELECT 2', /one statement/],
  ['INSERT INTO refused VALUES (1), (NULL)', /NOT NULL/],
  ['INSERT INTO refused VALUES (zeroblob(100000000))', /too big/],
  ['INSERT INTO refused VALUES (randomblob(1000000000))', /too big/],
  [`SELECT value FROM json_each('[${'1,'.repeat(1000)}1]')`, /at most 1000 rows/],
  ['INSERT INTO refused VALUES (9007199254740993) RETURNING value', /too large/],
  ['INSERT INTO refused VALUES (?, 1)', /2 values/],
  ['INSERT INTO absent VALUES (1)', /no such table/],
  ['', /./],
])('the statement "%s" is refused on every node, and all nodes continue', async (sql, message) => {
  const [n1, n2] = nodes as [ReplicatedDatabase, ReplicatedDatabase]
  await n1.execute('CREATE TABLE IF NOT EXISTS refused (value NOT NULL)')
  // These three statements share a slot, because they are sent in the same turn of the event loop. Only the invalid one
  // has no effect.
  const sent = [n2.execute('INSERT INTO refused VALUES (7)'), n2.execute(sql), n2.execute('INSERT INTO refused VALUES (8)')]
  const [before, wrong, after] = await Promise.allSettled(sent)
  expect([before, after]).toMatchObject([{ status: 'fulfilled' }, { status: 'fulfilled' }])
  expect(wrong).toMatchObject({ status: 'rejected', reason: { message: expect.stringMatching(message) as string } })
  expect((wrong as PromiseRejectedResult).reason).toBeInstanceOf(StatementError)
  expect(await everywhere('SELECT value FROM refused')).toEqual([{ value: 7 }, { value: 8 }])
  await n1.execute('DELETE FROM refused')
  expect(failures).toEqual([])
})

it.each(['total_changes()', 'last_insert_rowid()', `timediff('now', '2000-01-01')`])('%s is refused as a default, too', async (call) => {
  const [n1] = nodes as [ReplicatedDatabase]
  await n1.execute('DROP TABLE IF EXISTS defaults')
  await n1.execute(`CREATE TABLE defaults (value DEFAULT (${call}))`)
  await expect(n1.execute('INSERT INTO defaults DEFAULT VALUES')).rejects.toThrow(/may differ between nodes/)
})

it('takes parameters, changes the schema, and returns rows', async () => {
  const [n1, , n3] = nodes as [ReplicatedDatabase, ReplicatedDatabase, ReplicatedDatabase]
  await n1.execute('CREATE TABLE cities (name TEXT PRIMARY KEY, people)')
  await n3.execute('ALTER TABLE cities ADD COLUMN country')
  await n3.execute('ALTER TABLE cities RENAME COLUMN people TO inhabitants')
  const added = await n3.execute('INSERT INTO cities VALUES (?, ?, ?) RETURNING name, inhabitants', 'Zürich', 436_332, null)
  expect(added).toEqual([{ name: 'Zürich', inhabitants: 436_332 }])
  expect(n3.queryLocal('SELECT inhabitants FROM cities WHERE name = ?', 'Zürich')).toEqual([{ inhabitants: 436_332 }])
  expect(() => n3.queryLocal('DELETE FROM cities')).toThrow(/readonly/)
  expect((await everywhere('SELECT * FROM cities')).length).toBe(1)
})

it.each(['BEGIN', 'SAVEPOINT mine', 'CREATE TEMP TABLE fresh (x)', 'CREATE TABLE temp.fresh (x)'])(
  'the query %s does not make later queries stale',
  async (sql) => {
    const [n1] = nodes as [ReplicatedDatabase]
    await n1.execute('CREATE TABLE IF NOT EXISTS fresh (x)')
    await n1.query(sql).catch(() => undefined)
    const before = await n1.query('SELECT * FROM fresh')
    await n1.execute('INSERT INTO fresh VALUES (1)')
    expect(await everywhere('SELECT * FROM fresh')).toHaveLength(before.length + 1)
  },
)

it('stores a row whose key is too large for a JavaScript number', async () => {
  const [n1] = nodes as [ReplicatedDatabase]
  await n1.execute('CREATE TABLE posts (id INTEGER PRIMARY KEY)')
  await n1.execute('INSERT INTO posts VALUES (?)', '1541815603606036480')
  expect(await everywhere('SELECT CAST(id AS TEXT) AS id FROM posts')).toEqual([{ id: '1541815603606036480' }])
  expect(failures).toEqual([])
})

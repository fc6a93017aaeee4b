/**
 * Copies all readable rows of a piece into a new table. The old table is not repaired in place, because every update,
 * vacuum or backup would fail again at a damaged page.
 *
 * The rows are read page by page and not through the index, because the index itself may be damaged. If a range of
 * pages cannot be read, it is split in half and each half is retried, down to individual rows.
 */
import { StoreError, type Epoch, type Index } from '@synod/log'
import { dropUnlessLocked } from '@synod/postgres-schema'
import type { ClientBase, QueryResultRow } from 'pg'
import { slotChecksum } from './checksum.ts'
import type { KnownPiece, PieceDirectory } from './piece-directory.ts'
import { createSlotsTable, slotColumns } from './piece-tables.ts'
import { isNullColumn, isSlotDamage } from './postgres-failure.ts'

/** How many pages to copy at once: 8 MiB of rows, plus the entries that are stored outside their rows. */
const pagesAtOnce = 1024
/** A salvage must not wait long for a lock, because writes wait for its transaction. */
const limitLockWait = "set local lock_timeout = '2s'"

/** Damage can make a column null, although the table forbids it. */
interface SlotRow {
  readonly index: string
  readonly checksum: number | null
  readonly header: Buffer | null
  readonly entry: Buffer | null
}

/**
 * Copies the readable rows of a piece into a new table, in the caller's transaction. Resolves with the numeric id of
 * the new table, which becomes the piece's table. The caller must call `replaceTable` after the commit.
 */
export async function salvagePiece(client: ClientBase, schema: string, { epoch, from: first, slots: former }: KnownPiece): Promise<number> {
  const slots = await createSlotsTable(client, schema)
  const table = `"${schema}".slots_${former}`
  const key = `slots_${former}_pkey`
  const target = `"${schema}".slots_${slots}`
  // Postgres reads the first page of the index whenever it plans a query. If that fails, every row would seem to be
  // unreadable, so the index is dropped.
  if (!(await canQuery(client, table))) await dropPrimaryKey(client, table, key)
  let reindexing: Promise<void> | undefined
  /** The `ctid` of each intact row that was not copied, because another row has its slot. */
  const duplicates: string[] = []
  // When a piece is split, the old table also holds slots before `first`, which must not be copied. `+ 0` stops
  // Postgres from using the index, which may be damaged.
  const copy = (where: string): Promise<boolean> =>
    tryStatement(
      client,
      `insert into ${target} (${slotColumns}) select ${slotColumns} from ${table} where index + 0 >= ${first} and ${where}`,
    )
  const copyPages = async (from: number, to: number): Promise<void> => {
    if (await copy(pagesFrom(from, to))) return
    if (to - from > 1) {
      const middle = (from + to) >>> 1
      await copyPages(from, middle)
      await copyPages(middle, to)
      return
    }
    // Try the rows one by one. The page itself may be intact, because the damage may be in an entry that is stored
    // outside the page.
    const listRows = `select ctid::text as row, index from ${table} where ${pagesFrom(from, to)}`
    for (const { row, index } of (await tryQuery<{ row: string; index: string }>(client, listRows)) ?? []) {
      const thisRow = `ctid = '${row}'`
      if (await copy(thisRow)) continue
      // A damaged TOAST index makes intact large entries unreadable, so try once to rebuild it.
      if (!(await tryStatement(client, `select ${slotColumns} from ${table} where ${thisRow}`)))
        await (reindexing ??= unlessDamaged(client, () => rebuildToastIndex(client, table, key)))
      // A flipped bit may have given an earlier row the same `index` as this one. Such a row fails its checksum, so
      // delete it from the new table to make room.
      await deleteDamagedRows(client, target, epoch, Number(index), Number(index))
      if (await copy(thisRow)) continue
      const [left] = (await tryQuery<SlotRow>(client, `select ${slotColumns} from ${table} where ${thisRow}`)) ?? []
      if (left !== undefined && isIntact(epoch, left)) duplicates.push(row)
    }
  }
  const { rows } = await client.query<{ pages: string }>(
    `select pg_relation_size('${table}') / current_setting('block_size')::bigint as pages`,
  )
  const pages = Number(rows[0]?.pages)
  for (let from = 0; from < pages; from += pagesAtOnce) await copyPages(from, Math.min(from + pagesAtOnce, pages))
  // A slot has two intact rows if the disk has lost the deletion of the older one. If the rows differ, neither is kept,
  // because either could be an outdated vote. The headers must match too. If a decided slot were sent to a Raft peer
  // with an outdated term, the peer would discard later slots that it has acknowledged.
  for (const row of duplicates)
    await client.query(`delete from ${target} kept using ${table} other
      where other.ctid = '${row}' and kept.epoch = other.epoch and kept.index = other.index
        and (kept.entry <> other.entry or kept.header <> other.header)`)
  await client.query(`update "${schema}".pieces set slots = $3::bigint where epoch = $1::bigint and from_index = $2::bigint`, [
    epoch,
    first,
    slots,
  ])
  return slots
}

/**
 * Rebuilds the TOAST index of a table of slots. Only a superuser may name that index, so all indexes of the table are
 * rebuilt. If a damaged page or a duplicate key prevents rebuilding the primary key, the key is dropped first. Readers
 * of the table are blocked until the caller commits or rolls back.
 */
async function rebuildToastIndex(client: ClientBase, table: string, key: string): Promise<void> {
  const hasKey = (await client.query(`select where to_regclass('${table}_pkey') is not null`)).rowCount === 1
  if (hasKey && !(await tryStatement(client, `${limitLockWait}; reindex index ${table}_pkey`))) await dropPrimaryKey(client, table, key)
  await client.query(`${limitLockWait}; reindex table ${table}`)
}

async function dropPrimaryKey(client: ClientBase, table: string, key: string): Promise<void> {
  await client.query(`${limitLockWait}; alter table ${table} drop constraint if exists ${key}`)
}

/**
 * Deletes the rows with a bad checksum from a table that `salvagePiece` has just filled. Only the indexes `from`
 * through `to` are checked. The row of an undecided slot is one of this node's votes. If such a row is deleted, the
 * caller must either record the loss or abandon the repair.
 */
export async function deleteDamagedRows(client: ClientBase, table: string, epoch: Epoch, from: Index, to?: Index): Promise<void> {
  const { rows } = await client.query<SlotRow>(
    `select index, checksum, header, entry from ${table} where epoch = ${epoch} and index >= ${from}${to === undefined ? '' : ` and index <= ${to}`}`,
  )
  for (const row of rows)
    if (!isIntact(epoch, row)) await client.query(`delete from ${table} where epoch = ${epoch} and index = ${row.index}`)
}

function isIntact(epoch: Epoch, { index, checksum, header, entry }: SlotRow): boolean {
  return header !== null && entry !== null && slotChecksum(epoch, Number(index), header, entry) === checksum
}

/** Whether Postgres can open the table and plan a query on it. */
export function canQuery(client: ClientBase, table: string): Promise<boolean> {
  return tryStatement(client, `select from ${table} limit 0`)
}

/** Makes readers use the new table, and drops the old one. */
export async function replaceTable(
  client: ClientBase,
  schema: string,
  directory: PieceDirectory,
  former: KnownPiece,
  now: KnownPiece,
): Promise<void> {
  directory.replace([former], [now])
  // If a reader is still using the old table, this times out, and the table is dropped by the next reclaim, or the
  // next time the store is opened.
  await dropUnlessLocked(client, `"${schema}".slots_${former.slots}`, 2000).catch(() => {})
}

/**
 * Calls `run` in the current transaction. If `run` finds damaged data, this function rolls back the changes made by
 * `run` and returns undefined. The transaction can continue in both cases.
 */
export async function unlessDamaged<T>(client: ClientBase, run: () => Promise<T>): Promise<T | undefined> {
  await client.query('savepoint sound')
  try {
    const result = await run()
    await client.query('release savepoint sound')
    return result
  } catch (error) {
    if (!isSlotDamage(error) && !isNullColumn(error) && !(error instanceof StoreError && error.code === 'damaged')) throw error
    await client.query('rollback to savepoint sound; release savepoint sound')
    return undefined
  }
}

/** Returns the rows of a query, or undefined if it finds damaged data. */
export async function tryQuery<Row extends QueryResultRow>(client: ClientBase, text: string): Promise<Row[] | undefined> {
  return (await unlessDamaged(client, () => client.query<Row>(text)))?.rows
}

/** Returns false if the statement finds damaged data. */
async function tryStatement(client: ClientBase, text: string): Promise<boolean> {
  return (await unlessDamaged(client, () => client.query(text))) !== undefined
}

function pagesFrom(from: number, to: number): string {
  return `ctid >= '(${from},0)' and ctid < '(${to},0)'`
}

/** The tables of the pieces (piece-directory.ts), and the statements that change them. */
import type { Bytes } from '@synod/codec'
import { StoreError, type Epoch, type Index, type StoredSlot } from '@synod/log'
import type { ClientBase } from 'pg'
import { arrayLiteral, packRows } from '@synod/postgres-schema'
import { blockChecksums, slotChecksum } from './checksum.ts'
import { readOwnValue, writeOwnValue } from './own-values.ts'
import type { PieceRow } from './piece-directory.ts'
import { lostRowsError } from './row-counts.ts'
import { beginOwned } from './fence-row.ts'

/**
 * Creates a table of slots, and returns its number. Entries are stored uncompressed (storage `external`), which lets
 * Postgres read part of an entry without loading the rest. An entry is stored in its row if the row fits into a page.
 * `block_checksums` is nullable for one reason: the upsert that replaces a header omits this column
 * (write-statement.ts).
 */
export async function createSlotsTable(client: ClientBase, schema: string): Promise<number> {
  const number = await nextNumber(client, schema)
  await client.query(`create table "${schema}".slots_${number} (
    epoch bigint not null, index bigint not null, checksum integer not null,
    header bytea not null, entry bytea not null, block_checksums bytea,
    primary key (epoch, index)) with (fillfactor = 100, toast_tuple_target = 8160);
    alter table "${schema}".slots_${number} alter column header set storage main, alter column entry set storage external`)
  return number
}

export const slotColumns = 'epoch, index, checksum, header, entry, block_checksums'

/** Returns the values for `slotColumns`. */
export function slotValues(epoch: Epoch, { index, header, entry }: StoredSlot): unknown[] {
  return [epoch, index, slotChecksum(epoch, index, header, entry), header, entry, blockChecksums(epoch, index, 0, entry)]
}

/**
 * Creates a table of kept parts, and returns its number. Kept parts are the parts of entries that remain after a piece
 * is reclaimed. Each row holds one part and its offset in the entry.
 */
export async function createKeptTable(client: ClientBase, schema: string): Promise<number> {
  const number = await nextNumber(client, schema)
  await client.query(`create table "${schema}".kept_${number} (
    index bigint not null, start integer not null, bytes bytea not null, block_checksums bytea not null,
    primary key (index, start)) with (fillfactor = 100, toast_tuple_target = 8160);
    alter table "${schema}".kept_${number} alter column bytes set storage external`)
  return number
}

const pieceColumns = 'epoch, from_index, slots, kept, kept_bytes'

/** A row as pg returns it, with bigints as text. */
interface PieceColumns {
  readonly epoch: string
  readonly from_index: string
  readonly slots: string | null
  readonly kept: string | null
  readonly kept_bytes: string
}

function pieceRow({ epoch, from_index: from, slots, kept, kept_bytes: keptBytes }: PieceColumns): PieceRow {
  return {
    epoch: Number(epoch),
    from: Number(from),
    ...(slots !== null && { slots: Number(slots) }),
    ...(kept !== null && { kept: Number(kept) }),
    keptBytes: Number(keptBytes),
  }
}

export async function readPieces(client: ClientBase, schema: string): Promise<readonly PieceRow[]> {
  const { rows } = await client.query<PieceColumns>(`select ${pieceColumns} from "${schema}".pieces`)
  return rows.map(pieceRow)
}

/**
 * Like `readPieces`, but throws a StoreError `damaged` if there are fewer pieces than the saved count, or if the count
 * is lost. Without this check, a lost piece would seem to have been merged into the previous one, and its table would
 * be dropped. The other row counts are stored in the fence row, but this one is not. Every write updates the fence row,
 * so if a reclaim updated it too, writes would have to wait for the reclaim to commit.
 */
export async function readCheckedPieces(client: ClientBase, schema: string): Promise<readonly PieceRow[]> {
  const pieces = await readPieces(client, schema)
  const count = await readOwnValue(client, schema, 'piece_count')
  if (count === undefined) throw lostRowsError(schema, 'meta')
  if (pieces.length < Number(count)) throw lostRowsError(schema, 'pieces')
  // If two pieces name the same table, one row is damaged. Reclaiming or repairing either piece could drop the
  // other's slots.
  const tables = pieces.flatMap(({ slots, kept }) => slots ?? kept ?? [])
  if (new Set(tables).size < tables.length)
    throw new StoreError('damaged', `two rows of ${schema}.pieces name the same table: replace this node`)
  return pieces
}

/** The caller must have locked the fence row. */
export function savePieceCount(client: ClientBase, schema: string, count: number): Promise<void> {
  return writeOwnValue(client, schema, 'piece_count', String(count))
}

/**
 * Deletes the `former` rows from the table `pieces`, and inserts their replacements. Throws a StoreError `damaged` if
 * one of the `former` rows is missing.
 */
export async function replacePieces(
  client: ClientBase,
  schema: string,
  former: readonly PieceRow[],
  now: readonly PieceRow[],
): Promise<void> {
  for (const { epoch, from, slots, kept } of former) {
    const { rowCount } = await client.query(
      `delete from "${schema}".pieces where epoch = $1::bigint and from_index = $2::bigint
        and slots is not distinct from $3::bigint and kept is not distinct from $4::bigint`,
      [epoch, from, slots ?? null, kept ?? null],
    )
    if (rowCount !== 1)
      throw new StoreError(
        'damaged',
        `another program has changed the piece of the log that begins at slot ${from} of epoch ${epoch}: replace this node`,
      )
  }
  for (const { epoch, from, slots, kept, keptBytes } of now) {
    await client.query(
      `insert into "${schema}".pieces (epoch, from_index, slots, kept, kept_bytes)
        values ($1::bigint, $2::bigint, $3::bigint, $4::bigint, $5::bigint)`,
      [epoch, from, slots ?? null, kept ?? null, keptBytes],
    )
  }
  // Adjust the saved count instead of recounting the rows. If rows have been lost, a recount would hide that.
  // For the same reason, a lost count is not written again.
  const before = await readOwnValue(client, schema, 'piece_count')
  if (before !== undefined) await savePieceCount(client, schema, Number(before) - former.length + now.length)
}

/** Inserts parts of entries into a table of kept parts (see `createKeptTable`). */
export async function insertParts(
  client: ClientBase,
  table: string,
  epoch: Epoch,
  parts: readonly { readonly index: Index; readonly offset: number; readonly bytes: Bytes }[],
): Promise<void> {
  const checksums = parts.map(({ index, offset, bytes }) => blockChecksums(epoch, index, offset, bytes))
  const packed = packRows(parts.map(({ bytes }, at) => [bytes, checksums[at]!]))
  await client.query(
    `insert into ${table} (index, start, bytes, block_checksums)
      select t.index, t.start, substring($6::bytea from t.at for t.length), substring($6::bytea from t.at + t.length for t.sums)
      from unnest($1::bigint[], $2::integer[], $3::integer[], $4::integer[], $5::integer[]) as t (index, start, at, length, sums)`,
    [
      arrayLiteral(parts.map(({ index }) => index)),
      arrayLiteral(parts.map(({ offset }) => offset)),
      arrayLiteral(packed.starts),
      arrayLiteral(parts.map(({ bytes }) => bytes.length)),
      arrayLiteral(checksums.map(({ length }) => length)),
      packed.bytes,
    ],
  )
}

/**
 * Adds the piece that begins at `from`, in one transaction. If an earlier attempt has already added it, returns that
 * piece.
 */
export async function addPiece(client: ClientBase, schema: string, boot: number, epoch: Epoch, from: Index): Promise<PieceRow> {
  await beginOwned(client, schema, boot, 'update')
  const found = await client.query<PieceColumns>(
    `select ${pieceColumns} from "${schema}".pieces where epoch = $1::bigint and from_index = $2::bigint`,
    [epoch, from],
  )
  if (found.rows[0] !== undefined) {
    await client.query('commit')
    return pieceRow(found.rows[0])
  }
  const piece = { epoch, from, slots: await createSlotsTable(client, schema), keptBytes: 0 }
  await replacePieces(client, schema, [], [piece])
  await client.query('commit')
  return piece
}

/** Returns a number for a new table. The same number is never returned twice, even if the transaction fails. */
async function nextNumber(client: ClientBase, schema: string): Promise<number> {
  const { rows } = await client.query<{ number: string }>(`select nextval('"${schema}".piece_numbers') as number`)
  return Number(rows[0]?.number)
}

/**
 * Stores slots that a peer has already reclaimed. Only the kept parts of their entries are left. The slots come after
 * the last slot that is decided on this node. They become a new reclaimed piece. If the previous piece is reclaimed and
 * small, they extend that piece instead. The last piece of the epoch then begins after the added slots, and contains
 * any later accepted slots. Each call is one transaction, on the connection of the store's writer. Nothing else is
 * written at the same time.
 */
import type { Epoch, Index, KeptEntry } from '@synod/log'
import type { ClientBase } from 'pg'
import type { OwnedStore } from './fenced-writer.ts'
import type { KnownPiece, PieceRow } from './piece-directory.ts'
import { createKeptTable, createSlotsTable, insertParts, readCheckedPieces, replacePieces, slotColumns } from './piece-tables.ts'
import { beginOwned } from './fence-row.ts'
import type { IndexRange } from '@synod/log/store-parts'

/**
 * Adds the reclaimed slots, unless an earlier attempt has added them. `decided` is the last decided index before the
 * first attempt. Errors from pg are passed on.
 */
export async function writeKept(
  client: ClientBase,
  { settings, boot, directory, rowCounter }: OwnedStore,
  epoch: Epoch,
  decided: Index,
  range: IndexRange,
  entries: readonly KeptEntry[],
): Promise<void> {
  const { schema } = settings
  await beginOwned(client, schema, boot, 'update')
  const { rowCount } = await client.query(`select from "${schema}".epochs where epoch = $1::bigint and decided_through = $2::bigint`, [
    epoch,
    range.to,
  ])
  if (rowCount === 1) {
    // An earlier attempt was committed, but its answer was lost.
    directory.load(await readCheckedPieces(client, schema))
    await client.query('commit')
    return
  }
  const pieces = directory.of(epoch)
  const below = pieces.findLast((piece) => piece.from <= decided)
  // Accepted slots may have filled whole pieces in which nothing is decided yet. These pieces are replaced.
  const free = pieces.filter((piece) => piece.from > decided)
  const isCut = below !== undefined && below.to > decided
  const joined = below?.slots === undefined && (below?.keptBytes ?? Infinity) < settings.pieceBytes ? below : undefined
  const kept = await storeParts(client, schema, epoch, joined, entries)
  const now: PieceRow[] = [
    { epoch, from: joined?.from ?? (isCut ? range.from : (free[0]?.from ?? 1)), ...kept },
    {
      epoch,
      from: range.to + 1,
      slots: await moveAbove(client, schema, isCut ? [below, ...free] : free, free.at(-1), range),
      keptBytes: 0,
    },
  ]
  const former = [...(joined ? [joined] : []), ...free]
  await replacePieces(client, schema, former, now)
  await client.query(
    `insert into "${schema}".epochs as e (epoch, decided_through) values ($1::bigint, $2::bigint)
      on conflict (epoch) do update set decided_through = excluded.decided_through`,
    [epoch, range.to],
  )
  rowCounter.onDecided(epoch, range.to)
  await client.query(`update "${schema}".fence set row_counts = $1`, [rowCounter.encode()])
  await client.query('commit')
  directory.replace(former, now)
}

/**
 * Stores the kept parts: what was left of the entries after their slots were reclaimed. Returns the piece's table
 * number (if the piece needs a table), and the total size of all parts in the piece.
 */
async function storeParts(
  client: ClientBase,
  schema: string,
  epoch: Epoch,
  joined: KnownPiece | undefined,
  entries: readonly KeptEntry[],
): Promise<Pick<PieceRow, 'kept' | 'keptBytes'>> {
  let table = joined?.kept
  // An interrupted reclaim may have left rows after the end of the piece (piece-reclaimer.ts).
  if (table !== undefined) await client.query(`delete from "${schema}".kept_${table} where index > $1::bigint`, [joined?.to])
  const parts = entries.flatMap(({ index, parts: own }) => own.map(({ offset, bytes }) => ({ index, offset, bytes })))
  if (parts.length > 0) {
    table ??= await createKeptTable(client, schema)
    await insertParts(client, `"${schema}".kept_${table}`, epoch, parts)
  }
  const keptBytes = parts.reduce((sum, { bytes }) => sum + bytes.length, joined?.keptBytes ?? 0)
  return { ...(table !== undefined && { kept: table }), keptBytes }
}

/**
 * Moves the slots that come after the range into one table, and returns the table's number. If the last piece contains
 * only undecided slots, it is passed as `lastFree`, and its table is reused. Otherwise, a new table is created.
 */
async function moveAbove(
  client: ClientBase,
  schema: string,
  pieces: readonly KnownPiece[],
  lastFree: KnownPiece | undefined,
  { from, to }: IndexRange,
): Promise<number> {
  const table = lastFree?.slots ?? (await createSlotsTable(client, schema))
  if (lastFree !== undefined) await client.query(`delete from "${schema}".slots_${table} where index <= $1::bigint`, [to])
  for (const { slots } of pieces) {
    if (slots === undefined || slots === table) continue
    await client.query(
      `with moved as (delete from "${schema}".slots_${slots} where index >= $1::bigint returning *)
        insert into "${schema}".slots_${table} (${slotColumns})
        select ${slotColumns} from moved where index > $2::bigint`,
      [from, to],
    )
  }
  return table
}

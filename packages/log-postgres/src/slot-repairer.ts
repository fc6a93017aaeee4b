/**
 * Replaces damaged slots with copies from a peer. If a row is missing and no other row has taken its place, it is
 * inserted again. In all other cases, the readable rows of the piece are first copied into a new table
 * (salvage-piece.ts). A damaged row is never updated in place: Postgres would delete the old value through the TOAST
 * index, which may point to another slot's data (slot-reader.ts). Each piece is repaired in one transaction. There are
 * no other writes at the same time.
 */
import { StoreError, type Epoch, type Index, type StoredSlot } from '@synod/log'
import type { ClientBase } from 'pg'
import type { KnownPiece, PieceDirectory } from './piece-directory.ts'
import { slotColumns, slotValues } from './piece-tables.ts'
import type { StoreSettings } from './postgres-log-store-options.ts'
import { canQuery, deleteDamagedRows, replaceTable, salvagePiece, tryQuery, unlessDamaged } from './salvage-piece.ts'
import { withConnection } from './write-connection.ts'
import { replaceSlot } from './write-statement.ts'
import { beginOwned } from './fence-row.ts'
import type { OwnedStore } from './fenced-writer.ts'

export class SlotRepairer {
  readonly #settings: StoreSettings
  readonly #boot: number
  readonly #directory: PieceDirectory
  /** Whether the commit that moves a piece to another table was sent, but has not been answered. */
  #isMoveUnanswered = false
  readonly #counters = { slots_repaired: 0, pieces_salvaged: 0 }

  constructor({ settings, boot, directory }: OwnedStore) {
    this.#settings = settings
    this.#boot = boot
    this.#directory = directory
  }

  /**
   * Replaces these slots. Rejects with a StoreError if they cannot be repaired. If the commit that moves a piece to
   * another table got no answer, this method calls `reloadPieces` before it rejects.
   */
  async repair(epoch: Epoch, slots: readonly StoredSlot[], reloadPieces: () => Promise<void>): Promise<void> {
    try {
      await withConnection(this.#settings, async (client) => {
        for (const [piece, own] of Map.groupBy(slots, ({ index }) => this.#directory.holding(epoch, index))) {
          await this.#repairPiece(client, requireWhole(piece), own)
          this.#counters.slots_repaired += own.length
        }
      })
    } finally {
      if (this.#isMoveUnanswered) await reloadPieces()
      this.#isMoveUnanswered = false
    }
  }

  /**
   * Makes a damaged piece writable again. Decided slots that cannot be read are dropped, and count as missing
   * afterwards. If an undecided slot cannot be read, rejects with a StoreError `unavailable`. Errors from pg are passed
   * on.
   */
  async salvage(client: ClientBase, piece: KnownPiece): Promise<void> {
    requireWhole(piece)
    await beginOwned(client, this.#settings.schema, this.#boot, 'update')
    await this.#moveToNewTable(client, piece, [])
  }

  counters(): Readonly<Record<string, number>> {
    return this.#counters
  }

  /** Inserts the slots if their rows are merely missing. Otherwise, moves the piece to a new table. */
  async #repairPiece(client: ClientBase, piece: KnownPiece, slots: readonly StoredSlot[]): Promise<void> {
    const { schema } = this.#settings
    await beginOwned(client, schema, this.#boot, 'update')
    const table = `"${schema}".slots_${piece.slots}`
    const isInserted = await unlessDamaged(client, () => insertMissing(client, table, piece, slots).then(() => true))
    if (isInserted) await client.query('commit')
    else await this.#moveToNewTable(client, piece, slots)
  }

  /** Copies the readable rows of the piece into a new table, writes `slots` there, and commits the transaction. */
  async #moveToNewTable(client: ClientBase, piece: KnownPiece, slots: readonly StoredSlot[]): Promise<void> {
    const { schema } = this.#settings
    const moved = { ...piece, slots: await salvageWithVotes(client, schema, piece) }
    await writeSlots(client, `"${schema}".slots_${moved.slots}`, piece, slots)
    this.#isMoveUnanswered = true
    await client.query('commit')
    this.#isMoveUnanswered = false
    this.#counters.pieces_salvaged++
    await replaceTable(client, schema, this.#directory, piece, moved)
  }
}

/** Returns the piece, or throws a StoreError `unavailable` if it has been reclaimed. */
function requireWhole(piece: KnownPiece | undefined): KnownPiece {
  if (piece?.slots === undefined) throw new StoreError('unavailable', 'the piece of a damaged slot was reclaimed in the meantime')
  return piece
}

/**
 * Calls `salvagePiece`, but throws if the new table lacks a slot that is accepted but not yet decided. Such slots are
 * votes of this node, and a store that forgets votes must begin a new incarnation. A vote that had already vanished
 * from the old table may go unnoticed here. The row counts reveal that loss at the next start (row-counts.ts).
 */
export async function salvageWithVotes(client: ClientBase, schema: string, piece: KnownPiece): Promise<number> {
  const { epoch } = piece
  const { rows: epochs } = await client.query<{ decided: string }>(
    `select decided_through as decided from "${schema}".epochs where epoch = ${epoch}`,
  )
  const decided = Number(epochs[0]?.decided ?? 0)
  const former = `"${schema}".slots_${piece.slots}`
  // Count the votes before the salvage, which may drop or rebuild the table's index. Until then, the index can still
  // list a vote whose row is lost.
  const votes = await countVotes(client, former, piece, decided)
  const slots = await salvagePiece(client, schema, piece)
  const table = `"${schema}".slots_${slots}`
  // Delete damaged rows before counting again: a decided slot looks like a vote if a flipped bit has raised its
  // `index`.
  await deleteDamagedRows(client, table, epoch, decided + 1)
  if (votes === undefined || votes !== (await countVotes(client, table, piece, decided)))
    throw new StoreError(
      'unavailable',
      `the damaged part of the log of epoch ${epoch} contains slots that are not decided yet: it will be repaired when they are decided, or at the next start`,
    )
  // If the old table's file is missing, nothing was copied. Keep the table, because the file may come back.
  if (!(await canQuery(client, former)))
    throw new StoreError('damaged', `Postgres cannot open the table ${former}: restore its file, or replace this node`)
  return slots
}

/** Counts the slots after `decided` in a table of this piece. Returns undefined if the table is too damaged. */
async function countVotes(client: ClientBase, table: string, { epoch, to }: KnownPiece, decided: Index): Promise<number | undefined> {
  if (to <= decided) return 0
  return (await tryQuery(client, `select index from ${table} where epoch = ${epoch} and index > ${decided} order by index`))?.length
}

/**
 * Inserts slots whose rows are missing. Throws a StoreError `damaged` if Postgres finds a row for any of them before
 * the insert, or the wrong number of rows after it. The caller must then roll back.
 */
async function insertMissing(client: ClientBase, table: string, piece: KnownPiece, slots: readonly StoredSlot[]): Promise<void> {
  const requireRows = async (count: number): Promise<void> => {
    // Selecting `checksum` makes Postgres read the rows themselves, and not only the index.
    const { rowCount } = await client.query(`select checksum from ${table} where epoch = $1::bigint and index = any($2::bigint[])`, [
      piece.epoch,
      slots.map(({ index }) => index),
    ])
    if (rowCount !== count) throw new StoreError('damaged', `${table} cannot be repaired in place`)
  }
  await requireRows(0)
  await writeSlots(client, table, piece, slots)
  await requireRows(slots.length)
}

async function writeSlots(client: ClientBase, table: string, { epoch }: KnownPiece, slots: readonly StoredSlot[]): Promise<void> {
  const text = `insert into ${table} as former (${slotColumns}) values ($1, $2, $3, $4, $5, $6) ${replaceSlot}`
  for (const slot of slots) await client.query(text, slotValues(epoch, slot))
}

/**
 * Reclaims pieces, one at a time, on a dedicated connection. First, the reclaimer copies the parts to be kept into
 * another table, in small transactions that block no write. Then one short transaction replaces the piece in the table
 * `pieces`, so that the next boot finds either the old piece or the new one. This transaction delays only writes that
 * are retried or that add a piece. Finally, the old table is dropped.
 *
 * Small reclaimed pieces are merged, so that a log with few visible events has few tables. This happens when a piece is
 * reclaimed for the first time: if the previous piece is reclaimed and still small, the parts are copied into the
 * previous piece's table. If this copy is interrupted, it leaves extra rows in that table, with indexes past the end of
 * the previous piece. These rows are never read, and are deleted before the next copy. Tables that do not belong to any
 * piece are dropped by the next reclaim.
 *
 * A repair may reclaim only the beginning of a piece. The last transaction then also copies the remaining slots into a
 * new table, and all writes wait for it.
 */
import { StoreError, type Epoch, type Index, type KeptSlot, type Piece } from '@synod/log'
import { checkKept, noPieceError, reclaimedError } from '@synod/log/store-parts'
import { splitIntoBatches, type Bytes } from '@synod/codec'
import { dropUnlessLocked, type PostgresClient } from '@synod/postgres-schema'
import type { ClientBase } from 'pg'
import { JobQueue } from '@synod/scheduler'
import type { KnownPiece, PieceRow } from './piece-directory.ts'
import { createKeptTable, insertParts, replacePieces } from './piece-tables.ts'
import type { SlotReader } from './slot-reader.ts'
import { salvageWithVotes } from './slot-repairer.ts'
import { withConnection } from './write-connection.ts'
import { beginOwned, requireBoot } from './fence-row.ts'
import type { FencedWriter, OwnedStore } from './fenced-writer.ts'

/** The maximum number of parts and bytes that one transaction copies, unless a single part is larger. */
const copyPartsMax = 2048
const copyBytesMax = 1024 * 1024

interface PartRow {
  readonly index: number
  readonly offset: number
  readonly length: number
  /** The content of the part. Present only if the part came from a peer. */
  readonly bytes?: Bytes
}

/** The pieces that a reclaim replaces: the piece itself, and the previous one if the two are merged. */
interface Former {
  readonly piece: KnownPiece
  readonly joined: KnownPiece | undefined
}

function rowsOf({ piece, joined }: Former): readonly PieceRow[] {
  return joined === undefined ? [piece] : [joined, piece]
}

export class PieceReclaimer {
  readonly #owned: OwnedStore
  readonly #reader: SlotReader
  readonly #writer: FencedWriter
  readonly #jobs = new JobQueue()
  #closed = false
  readonly #counters = { pieces_reclaimed: 0, parts_kept: 0, bytes_kept: 0 }

  constructor(owned: OwnedStore, reader: SlotReader, writer: FencedWriter) {
    this.#owned = owned
    this.#reader = reader
    this.#writer = writer
  }

  /** Reclaims a piece. Concurrent calls run one after another. Rejects with a StoreError or a RangeError. */
  reclaim(epoch: Epoch, piece: Piece, keep: AsyncIterable<readonly KeptSlot[]>): Promise<void> {
    return this.alone(() => this.#reclaim(epoch, piece, keep))
  }

  /** Runs a job exclusively: no piece is reclaimed while the job runs. */
  alone(run: () => Promise<void>): Promise<void> {
    return this.#jobs.run(run)
  }

  counters(): Readonly<Record<string, number>> {
    return this.#counters
  }

  /** Stops a running copy at its next batch, and resolves once the copy has stopped. */
  async close(): Promise<void> {
    this.#closed = true
    await this.#jobs.settled()
  }

  async #reclaim(epoch: Epoch, { from, to }: Piece, keep: AsyncIterable<readonly KeptSlot[]>): Promise<void> {
    this.#refuseClosed()
    const { directory, settings } = this.#owned
    const pieces = directory.of(epoch)
    const at = pieces.findIndex((piece) => piece.from === from)
    const [below, piece] = [pieces[at - 1], pieces[at]]
    const isWhole = piece?.slots !== undefined
    if (piece === undefined || (isWhole ? to > piece.to : to !== piece.to)) throw noPieceError(epoch, { from, to })
    const joined = isWhole && below !== undefined && below.slots === undefined && below.keptBytes < settings.pieceBytes ? below : undefined
    await withConnection(settings, async (client) => {
      // Limit how long a transaction may be idle. If the connection is lost and Postgres does not notice, the open
      // transaction can block writes until Postgres ends it.
      await client.query(`set synchronous_commit = off; set lock_timeout = '2s'; set idle_in_transaction_session_timeout = '2s'`)
      await this.#dropUnused(client) // an interrupted attempt may have left its copy
      const copied = await this.#copy(client, { ...piece, to }, joined, keep)
      const kept = copied.table ?? joined?.kept
      const reclaimed: PieceRow = {
        epoch,
        from: joined?.from ?? from,
        ...(kept !== undefined && { kept }),
        keptBytes: copied.bytes + (joined?.keptBytes ?? 0),
      }
      if (to === piece.to) await this.#replace(client, { piece, joined }, reclaimed)
      else await this.#writer.commits.alone(() => this.#split(client, { piece, joined }, reclaimed, to))
      await this.#dropUnused(client)
    })
    this.#counters.pieces_reclaimed++
  }

  async #replace(client: PostgresClient, former: Former, reclaimed: PieceRow): Promise<void> {
    const { settings, boot } = this.#owned
    await beginOwned(client, settings.schema, boot, 'key share')
    await replacePieces(client, settings.schema, rowsOf(former), [reclaimed])
    await this.#commit(client, former, [reclaimed], () => this.#writer.commits.alone(() => this.#writer.reloadPieces()))
  }

  /**
   * Like `#replace`, but the slots after `to` move to a new table, and become a piece of their own. Must be called in
   * `commits.alone`, because a write to the old table would be lost.
   */
  async #split(client: PostgresClient, { piece, joined }: Former, reclaimed: PieceRow, to: Index): Promise<void> {
    const { settings, boot, directory } = this.#owned
    // During the copy, a write may have filled the piece, or moved it to another table.
    const former = { piece: directory.holding(piece.epoch, piece.from)!, joined }
    const rest = { ...former.piece, from: to + 1 }
    await beginOwned(client, settings.schema, boot, 'update')
    await replacePieces(client, settings.schema, rowsOf(former), [reclaimed, rest])
    const slots = await salvageWithVotes(client, settings.schema, rest)
    await this.#commit(client, former, [reclaimed, { ...rest, slots }], () => this.#writer.reloadPieces())
  }

  /**
   * Commits the replacement of pieces, and updates the directory. If the commit gets no answer, `reload` reads the
   * directory from the database, which shows whether the commit has happened.
   */
  async #commit(client: PostgresClient, former: Former, now: readonly PieceRow[], reload: () => Promise<void>): Promise<void> {
    const { directory } = this.#owned
    try {
      await client.query('commit')
      directory.replace(rowsOf(former), now)
    } catch (error) {
      client.cut()
      await reload()
      const { piece } = former
      const { slots, kept } = directory.holding(piece.epoch, piece.from) ?? piece
      if (slots === piece.slots && kept === piece.kept) throw error
    }
  }

  /**
   * Copies the parts to be kept, either into the table of the previous piece or into a new table. No new table is
   * created if there is nothing to keep.
   */
  async #copy(
    client: ClientBase,
    piece: KnownPiece,
    joined: KnownPiece | undefined,
    keep: AsyncIterable<readonly KeptSlot[]>,
  ): Promise<{ readonly table: number | undefined; readonly bytes: number }> {
    const { schema } = this.#owned.settings
    let table = joined?.kept
    let bytes = 0
    let last = 0
    const shared = joined?.kept === undefined ? undefined : joined
    if (shared !== undefined) {
      await this.#beginCopy(client, shared)
      await client.query(`delete from "${schema}".kept_${shared.kept} where index > $1::bigint`, [shared.to])
      await client.query('commit')
    }
    for await (const batch of keep) {
      this.#refuseClosed()
      last = checkKept(piece, batch, last)
      const wanted = batch.flatMap(({ index, parts }) => parts.map((part) => ({ index, ...part })))
      for (const chunk of splitIntoBatches(wanted, copyPartsMax, copyBytesMax, ({ length }) => length)) {
        const parts = await this.#withBytes(piece.epoch, chunk)
        table ??= await createKeptTable(client, schema)
        if (shared !== undefined) await this.#beginCopy(client, shared)
        await insertParts(client, `"${schema}".kept_${table}`, piece.epoch, parts)
        if (shared !== undefined) await client.query('commit')
        this.#counters.parts_kept += parts.length
        bytes += parts.reduce((sum, { length }) => sum + length, 0)
      }
    }
    this.#counters.bytes_kept += bytes
    return { table, bytes }
  }

  /**
   * Begins a transaction for changing the previous piece's table, and locks that piece's row. This protects a retry
   * from statements of an interrupted attempt that reach Postgres late. A late insert or delete has no effect, because
   * the interrupted attempt never sends the commit. If the commit itself is late, the lock makes the retry wait for it.
   */
  async #beginCopy(client: ClientBase, { epoch, from }: KnownPiece): Promise<void> {
    const { schema } = this.#owned.settings
    await client.query(`begin; select from "${schema}".pieces where epoch = ${epoch} and from_index = ${from} for update`)
    await requireBoot(client, schema, this.#owned.boot)
  }

  /**
   * Returns all parts with their bytes. Parts that came from a peer already have them. The others are read from this
   * store, which also verifies their checksums.
   */
  async #withBytes(epoch: Epoch, parts: readonly PartRow[]): Promise<Required<PartRow>[]> {
    const wanted = parts.filter(({ bytes }) => bytes === undefined).map((part) => ({ epoch, ...part }))
    const found = (await this.#reader.slices(wanted, ({ index }) => reclaimedError(epoch, index))).values()
    return parts.map((part) => {
      const bytes = part.bytes ?? found.next().value
      if (bytes === undefined) throw reclaimedError(epoch, part.index)
      return { ...part, bytes }
    })
  }

  /**
   * Drops the tables that belong to no piece. Must not be called while the outcome of a reclaim's commit is unknown,
   * because the reclaim's new table would look unused.
   */
  async #dropUnused(client: ClientBase): Promise<void> {
    const { commits } = this.#writer
    try {
      const unnamed = await findUnnamedTables(client, this.#owned)
      if (unnamed.length === 0) return
      // A running write may have committed a table that is not in the directory yet, so wait for that write. If the
      // store has failed, the directory may never learn of the table, but then `alone` rejects.
      await commits.alone(() => Promise.resolve())
      const named = new Set(this.#owned.directory.tables)
      const unused = unnamed.filter((name) => !named.has(name))
      await dropTables(client, this.#owned.settings.schema, unused, 2000)
    } catch {
      // The remaining tables are dropped by the next reclaim, or the next time the store is opened.
    }
  }

  #refuseClosed(): void {
    if (this.#closed) throw new StoreError('closed', 'the store is closed')
  }
}

/**
 * Returns the tables that are not in the directory, newest first. A reclaim or a repair may have left them. Returns
 * none if another process has taken over the store, because that process's new tables would look unused.
 */
export async function findUnnamedTables(client: ClientBase, { settings, boot, directory, warn }: OwnedStore): Promise<readonly string[]> {
  const { schema } = settings
  const named = directory.tables
  const { rows } = await client.query<{ name: string }>(
    `select c.relname as name from pg_class c join pg_namespace n on n.oid = c.relnamespace
      where n.nspname = $1 and c.relkind = 'r' and c.relname ~ '^(slots|kept)_[0-9]+$'
        and (select boot from "${schema}".fence) = $2::bigint order by c.oid desc`,
    [schema, boot],
  )
  const unnamed = new Set(rows.map(({ name }) => name))
  const missing = named.filter((name) => !unnamed.delete(name))
  // A write may have replaced a table during the query. That table is no longer in the directory, and is not lost.
  const lost = missing.find((name) => directory.tables.includes(name))
  if (lost !== undefined && unnamed.size > 0)
    warn(`the table ${schema}.${lost} is missing, so reclaiming frees no space: check the disk, and replace this node`)
  // If a piece's table is missing or shared with another piece, a row in `pieces` may be damaged. A table that looks
  // unused may then hold that piece's slots, so report no table as unused.
  return missing.length === 0 ? [...unnamed] : []
}

/**
 * Drops tables in the given order. Stops at the first table that a reader or `pg_dump` is still using after `waitMs`.
 * Trying the rest would be pointless during a dump, which has locked all older tables too.
 */
export async function dropTables(client: ClientBase, schema: string, names: readonly string[], waitMs?: number): Promise<void> {
  for (const name of names) if (!(await dropUnlessLocked(client, `"${schema}".${name}`, waitMs))) return
}

/**
 * Reads slots on its own connections, so that a long catch-up does not delay writes. Between two batches, a reader
 * holds neither a connection nor a transaction, so it may pause for as long as it likes.
 *
 * A whole slot is compared with its checksum. For a slice or a kept part, the reader fetches the blocks that contain
 * it, and compares them with their block checksums (checksum.ts).
 *
 * The key of each row is compared with what the query asked for. If a disk has filled a page with zeros, Postgres
 * reuses the page for new rows. The index entries of the lost rows then point to these new rows, and Postgres does not
 * notice.
 */
import {
  applySessionSettings,
  arrayLiteral,
  closePool,
  connectionOptions,
  openPool,
  readRows,
  retry,
  type CopiedRow,
} from '@synod/postgres-schema'
import { plainBytes, splitIntoBatches, type Bytes } from '@synod/codec'
import { StoreError, type Epoch, type Index, type KeptEntry, type Slice, type StoredSlot } from '@synod/log'
import { KeptSizeChecker, missingSlice, missingSlot, reclaimedError } from '@synod/log/store-parts'
import type pg from 'pg'
import { blockBytes, blockChecksums, slotChecksum } from './checksum.ts'
import type { KnownPiece, PieceDirectory } from './piece-directory.ts'
import { isSlotDamage, isRetryable, isTableGone, storeErrorOf } from './postgres-failure.ts'
import type { StoreSettings } from './postgres-log-store-options.ts'

const rowsMax = 1024
/**
 * A query for kept parts stops after this many rows, but always finishes the current slot. The limit is needed because
 * Postgres processes every row of the query, even if only the first few fit into the batch. A limit on slots would not
 * bound that work, because one slot can have many rows.
 */
const keptRowsMax = 4096
const slicesMax = 4096
/** The maximum number of bytes in one batch of `read`, or in one query of `slices`, unless a single item is larger. */
const readBatchBytesMax = 4 * 1024 * 1024
/**
 * Slices are read with COPY if they total at least this many bytes. For smaller amounts, a prepared statement is
 * faster, although it returns the bytes as text.
 */
const copiedBytesMin = 32 * 1024
/** Added to each slice's length when deciding whether to use COPY, because a slice is fetched as whole blocks. */
const sliceExtraBytes = 256
/** The number of recent pieces that have their own prepared statements. Older pieces have none. */
const namedPieces = 32
/** The maximum lifetime of a connection. Replacing a connection discards its prepared statements for old pieces. */
const connectionSecondsMax = 3600

/** A requested part, and its index in the list of requests. */
interface NumberedSlice {
  readonly slice: Slice
  readonly number: number
}

interface KeptColumns {
  readonly index: string
  readonly start: number
  readonly bytes: Buffer
  readonly checksums: Buffer
}

/**
 * The blocks that contain a slice, their checksums, and their offset in the entry as a 32-bit integer. All three are
 * absent if there is no row for the slice. The blocks are also absent if the row is too short.
 */
type BlocksRow = readonly (Buffer | null | undefined)[]

export class SlotReader {
  readonly pool: pg.Pool
  readonly #settings: StoreSettings
  readonly #directory: PieceDirectory
  readonly #keptSizes = new KeptSizeChecker()
  readonly #counters = { rows_read: 0, slices_read: 0, bytes_read: 0, read_retries: 0 }

  constructor(settings: StoreSettings, directory: PieceDirectory) {
    this.#settings = settings
    this.#directory = directory
    this.pool = openPool({
      ...connectionOptions(settings, 'synod-log-read'),
      max: settings.readConnectionsMax,
      maxLifetimeSeconds: connectionSecondsMax,
      // oxlint-disable-next-line typescript/no-misused-promises -- pg-pool waits for it, though its type does not say so
      onConnect: (client) => applySessionSettings(client).then(() => settings.refuseSetBack(client)),
    })
  }

  /**
   * Reads the slots from `from` to `to`, in ascending order: as many as fit into a batch, but at least one if the range
   * contains any. Throws a StoreError `reclaimed` if it reaches a reclaimed piece before it has found any slot.
   */
  async batch(epoch: Epoch, from: Index, to: Index): Promise<StoredSlot[]> {
    for (let next = Math.max(1, from); next <= to;) {
      // @fault reclaimed-slot-skipped-in-postgres
      const piece = this.#directory.holding(epoch, next)
      if (piece === undefined) return []
      if (piece.slots === undefined) throw reclaimedError(epoch, next)
      const last = Math.min(to, piece.to, Number.MAX_SAFE_INTEGER)
      const which = `between ${next} and ${last}`
      const rows = await this.#readUnlessReplaced(piece, () => this.#rows(piece, which))
      if (rows === undefined) continue
      const slots = rows.map((row) => this.#checked(epoch, row))
      if (slots.length > 0) return requireAscending(epoch, next, last, slots)
      next = piece.to + 1
    }
    return []
  }

  /**
   * Reads the kept parts of the slots from `from` to `to`, in ascending order. Returns as many as fit into a batch, but
   * at least one slot's parts if the range contains any. Throws a StoreError `damaged` if parts are damaged or lost.
   */
  async keptBatch(epoch: Epoch, from: Index, to: Index): Promise<KeptEntry[]> {
    for (let next = Math.max(1, from); next <= to;) {
      const piece = this.#directory.holding(epoch, next)
      if (piece === undefined) return []
      const last = Math.min(to, piece.to)
      const rows = piece.kept === undefined ? [] : await this.#readUnlessReplaced(piece, () => this.#keptRows(piece, next, last))
      if (rows === undefined) continue
      if (rows.length > 0) return requireAscending(epoch, next, last, entriesOf(epoch, rows))
      next = piece.to + 1
    }
    return []
  }

  /**
   * Returns the parts in the requested order, with undefined for reclaimed ones. Throws a StoreError `missing` if a
   * part does not exist, or `damaged` if it fails its checksum. `tooLong` creates the error for a part that reaches
   * past the end of its entry.
   */
  async slices(requests: readonly Slice[], tooLong = missingSlice): Promise<(Bytes | undefined)[]> {
    const found: (Bytes | undefined)[] = Array.from({ length: requests.length })
    const numbered = requests.map((slice, number) => ({ slice, number }))
    for (let left = numbered; left.length > 0;) {
      const again: NumberedSlice[] = []
      for (const [piece, own] of Map.groupBy(left, ({ slice }) => this.#pieceOf(slice))) {
        for (const group of splitIntoBatches(own, slicesMax, readBatchBytesMax, ({ slice }) => slice.length)) {
          const parts = await this.#readUnlessReplaced(piece, () => this.#parts(piece, group, tooLong))
          if (parts === undefined) again.push(...group)
          else group.forEach(({ number }, at) => (found[number] = parts[at]))
        }
      }
      left = again
    }
    return found
  }

  counters(): Readonly<Record<string, number>> {
    return { ...this.#counters, read_connections: this.pool.totalCount, reads_waiting: this.pool.waitingCount }
  }

  async close(): Promise<void> {
    await closePool(this.pool)
  }

  /** `which` is an SQL condition on the column `index`. */
  #rows({ epoch, slots }: KnownPiece, which: string): Promise<readonly CopiedRow[]> {
    const { schema } = this.#settings
    // Adding up the sizes is cheap: Postgres knows the `octet_length` of an entry without reading the entry, even if it
    // is stored outside its row. The block checksums are not used here. They are selected so that the query fails if
    // they are unreadable, and the slot is then repaired.
    const query = `select index, checksum, header, entry, block_checksums from (
        select *,
          sum(octet_length(header) + octet_length(entry)) over (order by index rows between unbounded preceding and 1 preceding) as before
        from (select * from "${schema}".slots_${slots} where epoch = ${epoch} and index ${which} order by index limit ${rowsMax}) first
      ) counted
      where before is null or before + octet_length(header) + octet_length(entry) <= ${readBatchBytesMax} order by index`
    return this.#retried(() => readRows(this.pool, query))
  }

  /** Returns rows with kept parts. The result contains either all parts of a slot or none of them. */
  async #keptRows(piece: KnownPiece, from: Index, to: Index): Promise<KeptColumns[]> {
    const { schema } = this.#settings
    const kept = `"${schema}".kept_${piece.kept}`
    await this.#keptSizes.check(piece.epoch, piece, from, async () => {
      // A concurrent reclaim cannot change this sum: it either writes a new table, or adds rows after `piece.to`. The
      // query uses `filter` instead of `where` to avoid the table's index. After damage, two index entries can point to
      // the same row (see the top of this file), and that row would be counted twice.
      const [row] = await this.#query<{ bytes: string }>({
        text: `select coalesce(sum(octet_length(bytes)) filter (where index <= $1::bigint), 0) as bytes from ${kept}`,
        values: [piece.to],
      })
      return Number(row?.bytes)
    })
    return this.#query<KeptColumns>({
      text: `select index, start, bytes, block_checksums as checksums from (
          select *, sum(octet_length(bytes)) over (order by index) as through, first_value(index) over (order by index) as first
          from ${kept} where index between $1::bigint and
            (select max(index) from (select index from ${kept} where index between $1::bigint and $2::bigint order by index limit ${keptRowsMax}) wanted)
        ) counted
        where through <= $3::bigint or index = first order by index, start`,
      values: [from, Math.min(to, Number.MAX_SAFE_INTEGER), readBatchBytesMax],
    })
  }

  async #parts(piece: KnownPiece, group: readonly NumberedSlice[], tooLong: typeof missingSlice): Promise<(Bytes | undefined)[]> {
    const { epoch, slots, kept } = piece
    if (slots === undefined && kept === undefined) return group.map(() => undefined)
    const slices = group.map(({ slice }) => slice)
    const rows = await this.#blocks(piece, slices)
    // If a slot is too short for a slice, damage may have shortened it. Only the checksum of the whole slot can tell.
    const unread = slots === undefined ? undefined : slices.find((_, number) => !rows[number]![0])
    if (unread !== undefined) for (const row of await this.#rows(piece, `= ${unread.index}`)) this.#checked(epoch, row)
    const unchecked: NumberedSlice[] = []
    const parts = slices.map((slice, number) => {
      const [blocks, checksums, start] = rows[number]!
      if (!blocks && slots !== undefined) throw start ? tooLong(slice) : missingSlice(slice)
      if (!blocks) return undefined
      const offset = start!.readInt32BE()
      if (slots === undefined) checkKeptBlocks(epoch, slice.index, offset, blocks, checksums)
      else if (/* @fault block-checksum-ignored */ checksums?.equals(blockChecksums(epoch, slice.index, offset, blocks)) !== true)
        unchecked.push({ slice, number })
      this.#counters.slices_read++
      this.#counters.bytes_read += slice.length
      // Copy the part, because a view would keep the whole result in memory.
      return new Uint8Array(blocks.subarray(slice.offset - offset, slice.offset - offset + slice.length))
    })
    await this.#cutFromWholeSlots(piece, unchecked, parts)
    return parts
  }

  /**
   * Reads the whole slots of these slices, and puts the slices into `parts`. This is needed if block checksums do not
   * match. The damage may be in the checksums alone, and then the slot is still intact.
   */
  async #cutFromWholeSlots(piece: KnownPiece, numbered: readonly NumberedSlice[], parts: (Bytes | undefined)[]): Promise<void> {
    const left = Map.groupBy(numbered, ({ slice }) => slice.index)
    while (left.size > 0) {
      const indexes = [...left.keys()]
      for (const row of await this.#rows(piece, `in (${indexes.join()})`)) {
        const { index, entry } = this.#checked(piece.epoch, row)
        for (const { slice, number } of left.get(index) ?? []) parts[number] = entry.slice(slice.offset, slice.offset + slice.length)
        left.delete(index)
      }
      if (left.size === indexes.length) throw missingSlot(piece.epoch, indexes[0]!)
    }
  }

  async #blocks(piece: KnownPiece, slices: readonly Slice[]): Promise<readonly BlocksRow[]> {
    const columns = (['index', 'offset', 'length'] as const).map((name) => arrayLiteral(slices.map((slice) => slice[name])))
    if (slices.reduce((sum, { length }) => sum + length + sliceExtraBytes, 0) >= copiedBytesMin) {
      const literals = columns.map((column) => `'${column}'`)
      return this.#retried(() => readRows(this.pool, this.#blocksQuery(piece, literals)))
    }
    const name = piece.slots === undefined ? this.#named('kept', piece.kept) : this.#named('slices', piece.slots)
    const query = { ...name, text: this.#blocksQuery(piece, ['$1', '$2', '$3']), values: columns, rowMode: 'array' }
    return this.#query<BlocksRow>(query)
  }

  /**
   * `indexes`, `offsets` and `lengths` are SQL expressions for the three arrays that describe the requested parts.
   * `lateral` with `limit 1` forces one lookup per part. A plain join that was planned while the piece was small would
   * scan the whole piece on every read.
   */
  #blocksQuery({ slots, kept, epoch }: KnownPiece, [indexes, offsets, lengths]: readonly string[]): string {
    const { schema } = this.#settings
    const asked = `unnest(${indexes}::bigint[], ${offsets}::integer[], ${lengths}::integer[]) with ordinality as t (index, start, length, number)`
    const row =
      slots === undefined
        ? `select index, start, bytes, block_checksums from "${schema}".kept_${kept} where index = t.index and start <= t.start order by start desc`
        : `select index, 0 as start, entry as bytes, block_checksums from "${schema}".slots_${slots} where epoch = ${epoch} and index = t.index`
    const fits = 't.start + t.length <= r.start + octet_length(r.bytes)'
    const first = `((t.start - r.start) / ${blockBytes})`
    const count = `((t.start - r.start + t.length + ${blockBytes - 1}) / ${blockBytes} - ${first})`
    return `select case when ${fits} then substring(r.bytes from ${first} * ${blockBytes} + 1 for ${count} * ${blockBytes}) end,
        substring(r.block_checksums from ${first} * 4 + 1 for ${count} * 4), int4send(r.start + ${first} * ${blockBytes})
      from ${asked} left join lateral (${row} limit 1) r on r.index = t.index and r.start <= t.start order by t.number`
  }

  /**
   * Returns a name that makes the query a prepared statement. Only queries on recent pieces get a name. A prepared
   * statement lives as long as its connection, so statements for old pieces would pile up.
   */
  #named(kind: string, table: number | undefined): { readonly name?: string } {
    const newest = this.#directory.epochs.reduce((highest, epoch) => Math.max(highest, this.#directory.last(epoch)?.slots ?? 0), 0)
    return table !== undefined && table > newest - namedPieces ? { name: `synod_${kind}_${table}` } : {}
  }

  /**
   * Calls `read`, which reads the table of a piece. Returns undefined if that table is gone, because the piece was
   * reclaimed or repaired in the meantime. In that case, the piece directory already points to the new table, and the
   * caller tries again. Any other failure becomes a StoreError.
   */
  async #readUnlessReplaced<T>(piece: KnownPiece, read: () => Promise<T>): Promise<T | undefined> {
    try {
      return await read()
    } catch (error) {
      const { slots, kept } = this.#directory.holding(piece.epoch, piece.from) ?? piece
      if (isTableGone(error) && (slots !== piece.slots || kept !== piece.kept)) return undefined
      if (isSlotDamage(error))
        throw new StoreError('damaged', `slots of epoch ${piece.epoch} cannot be read: ${(error as Error).message}`, { cause: error })
      throw this.pool.ending && isRetryable(error) ? new StoreError('closed', 'the store was closed during this read') : storeErrorOf(error)
    }
  }

  #pieceOf(slice: Slice): KnownPiece {
    const isPossible =
      [slice.epoch, slice.index].every(Number.isSafeInteger) &&
      [slice.offset, slice.length].every((n) => Number.isInteger(n) && n >= 0 && n < 2 ** 30)
    const piece = isPossible ? this.#directory.holding(slice.epoch, slice.index) : undefined
    if (piece === undefined || slice.index < piece.from) throw missingSlice(slice)
    return piece
  }

  /**
   * Verifies a row's checksum and returns the slot. The bytes are copied, because the row is a view that would keep the
   * whole batch in memory.
   */
  #checked(epoch: Epoch, [indexBytes, checksum, ...parts]: CopiedRow): StoredSlot {
    const index = Number(indexBytes!.readBigInt64BE())
    const [header, entry] = parts.slice(0, 2).map((part) => new Uint8Array(part!)) as [Bytes, Bytes]
    // @fault checksum-ignored
    if (slotChecksum(epoch, index, header, entry) !== checksum?.readInt32BE()) {
      throw new StoreError('damaged', `slot ${index} of epoch ${epoch} fails its checksum: repair it from a peer`)
    }
    this.#counters.rows_read++
    this.#counters.bytes_read += header.length + entry.length
    return { index, header, entry }
  }

  #query<R extends pg.QueryResultRow>(query: pg.QueryConfig): Promise<R[]> {
    return this.#retried(async () => (await this.pool.query<R>(query)).rows)
  }

  /**
   * Repeats a failed query on another connection, which is safe because reading changes nothing. Gives up after
   * `reconnectTimeoutMs`, as writes do.
   */
  #retried<T>(read: () => Promise<T>): Promise<T> {
    return retry(read, {
      forMs: this.#settings.reconnectTimeoutMs,
      mayRetry: (error) => isRetryable(error) && !this.pool.ending,
      onRetry: () => this.#counters.read_retries++,
    })
  }
}

/** Returns the slots. Throws a StoreError `damaged` unless they are in ascending order, and between `from` and `to`. */
function requireAscending<S extends { readonly index: Index }>(epoch: Epoch, from: Index, to: Index, slots: S[]): S[] {
  const wrong = slots.find(({ index }, at) => index > to || index <= (slots[at - 1]?.index ?? from - 1))
  if (wrong === undefined) return slots
  throw new StoreError('damaged', `Postgres returned slot ${wrong.index} of epoch ${epoch} in place of a slot that it has lost`)
}

/** Throws a StoreError `damaged` if the checksums are wrong. */
function checkKeptBlocks(epoch: Epoch, index: Index, offset: number, blocks: Bytes, checksums: Buffer | null | undefined): void {
  // @fault kept-checksum-ignored
  if (checksums?.equals(blockChecksums(epoch, index, offset, blocks)) !== true)
    throw new StoreError('damaged', `a kept part of slot ${index} of epoch ${epoch} fails its checksum: repair it from a peer`)
}

/** Checks kept parts, and groups them by slot. The rows must be sorted by `index` and then by `start`. */
function entriesOf(epoch: Epoch, rows: readonly KeptColumns[]): KeptEntry[] {
  const entries: { index: Index; parts: { offset: number; bytes: Bytes }[] }[] = []
  for (const { index: digits, start: offset, bytes: buffer, checksums } of rows) {
    const index = Number(digits)
    const bytes = plainBytes(buffer)
    checkKeptBlocks(epoch, index, offset, bytes, checksums)
    const last = entries.at(-1)
    if (last?.index === index) last.parts.push({ offset, bytes })
    else entries.push({ index, parts: [{ offset, bytes }] })
  }
  return entries
}

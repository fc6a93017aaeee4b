/**
 * Reads slots on its own connections, so that a long catch-up does not delay writes. Between two batches, a reader
 * holds neither a connection nor a transaction, so it may pause for as long as it likes.
 *
 * Complete rows are compared with their checksums. Slices cannot be checked in this way, because only a part of the row
 * is read. They are protected only by the page checksums of Postgres.
 *
 * The key of each row is compared with what the query asked for. If a disk has filled a page with zeros, Postgres reuses
 * the page for new rows. The index entries of the lost rows then point to these new rows, and Postgres does not notice.
 */
import { applySessionSettings, connectionOptions, openPool, readRows, retry, type CopiedRow } from '@synod/postgres-schema'
import { plainBytes, type Bytes } from '@synod/codec'
import {
  KeptSizeChecker,
  missingSlice,
  missingSlot,
  reclaimedError,
  StoreError,
  type Epoch,
  type Index,
  type KeptEntry,
  type Slice,
  type StoredSlot,
} from '@synod/log'
import type pg from 'pg'
import { slotChecksum } from './checksum.ts'
import type { KnownPiece, PieceDirectory } from './piece-directory.ts'
import { keptRowHasPart } from './piece-tables.ts'
import { isDamage, isRetryable, isTableGone, storeErrorOf } from './postgres-failure.ts'
import type { StoreSettings } from './postgres-log-store-options.ts'

const rowsMax = 1024
/**
 * A query for kept parts stops after this many rows, but always finishes the current slot. Postgres processes all these
 * rows, even if only the first few fit into the batch. A limit on slots would not bound that work, because one slot can
 * have many rows.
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
/** The number of recent pieces that have their own prepared statements. Older pieces have none. */
const namedPieces = 32
/** The maximum lifetime of a connection. Replacing a connection discards its prepared statements for old pieces. */
const connectionSecondsMax = 3600

/** A requested part, and its index in the list of requests. */
interface Place {
  readonly slice: Slice
  readonly place: number
}

interface KeptColumns {
  readonly index: string
  readonly start: number
  readonly bytes: Buffer
}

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
      const rows = await this.#whilePieceStands(piece, () => this.#rows(piece, which))
      if (rows === undefined) continue
      const slots = rows.map((row) => this.#checked(epoch, row))
      if (slots.length > 0) return requireAscending(epoch, next, last, slots)
      next = piece.to + 1
    }
    return []
  }

  /**
   * Compares these slots with their checksums. The indexes must be ascending, and the piece must not be reclaimed.
   * Throws a StoreError `damaged` or `missing`.
   */
  async check(piece: KnownPiece, indexes: readonly Index[]): Promise<void> {
    for (let at = 0; at < indexes.length;) {
      const which = `in (${indexes.slice(at, at + rowsMax).join()})`
      const rows = (await this.#whilePieceStands(piece, () => this.#rows(piece, which))) ?? []
      const before = at
      for (const row of rows) if (this.#checked(piece.epoch, row).index === indexes[at]) at++
      if (at === before) throw missingSlot(piece.epoch, indexes[at]!)
    }
  }

  /**
   * Reads the kept parts of the slots from `from` to `to`, in ascending order. Returns as many as fit into a batch, but
   * at least one slot's parts if the range contains any. Throws a StoreError `damaged` if a piece has lost parts.
   */
  async keptBatch(epoch: Epoch, from: Index, to: Index): Promise<KeptEntry[]> {
    for (let next = Math.max(1, from); next <= to;) {
      const piece = this.#directory.holding(epoch, next)
      if (piece === undefined) return []
      const last = Math.min(to, piece.to)
      const rows = piece.kept === undefined ? [] : await this.#whilePieceStands(piece, () => this.#keptRows(piece, next, last))
      if (rows === undefined) continue
      if (rows.length > 0) return requireAscending(epoch, next, last, entriesOf(rows))
      next = piece.to + 1
    }
    return []
  }

  /**
   * Returns the parts in the requested order, with undefined for reclaimed ones. Throws a StoreError `missing` if a
   * part does not exist.
   */
  async slices(requests: readonly Slice[]): Promise<(Bytes | undefined)[]> {
    const found: (Bytes | undefined)[] = Array.from({ length: requests.length })
    const places = requests.map((slice, place) => ({ slice, place }))
    for (let left = places; left.length > 0;) {
      const again: Place[] = []
      for (const [piece, own] of Map.groupBy(left, ({ slice }) => this.#pieceOf(slice))) {
        for (const group of this.#groups(own)) {
          const parts = await this.#whilePieceStands(piece, () => this.#parts(piece, group))
          if (parts === undefined) again.push(...group)
          else group.forEach(({ place }, at) => (found[place] = parts[at]))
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
    await this.pool.end()
  }

  /** `which` is an SQL condition for the index. */
  #rows({ epoch, slots }: KnownPiece, which: string): Promise<readonly CopiedRow[]> {
    const { schema } = this.#settings
    // Adding up the sizes is cheap: Postgres knows the `octet_length` of an entry without reading the entry, even if it
    // is stored outside its row.
    const query = `select index, checksum, header, entry from (
        select index, checksum, header, entry,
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
      // A concurrent reclaim cannot change this sum: it either writes a new table, or adds rows after `piece.to`.
      // With `where` instead of `filter`, Postgres would use the index, and could count a row twice.
      const [row] = await this.#query<{ bytes: string }>({
        text: `select coalesce(sum(octet_length(bytes)) filter (where index <= $1::bigint), 0) as bytes from ${kept}`,
        values: [piece.to],
      })
      return Number(row?.bytes)
    })
    return this.#query<KeptColumns>({
      text: `select index, start, bytes from (
          select index, start, bytes, sum(octet_length(bytes)) over (order by index) as through, first_value(index) over (order by index) as first
          from ${kept} where index between $1::bigint and
            (select max(index) from (select index from ${kept} where index between $1::bigint and $2::bigint order by index limit ${keptRowsMax}) wanted)
        ) counted
        where through <= $3::bigint or index = first order by index, start`,
      values: [from, Math.min(to, Number.MAX_SAFE_INTEGER), readBatchBytesMax],
    })
  }

  async #parts(piece: KnownPiece, group: readonly Place[]): Promise<(Bytes | undefined)[]> {
    const { slots, kept } = piece
    if (slots === undefined && kept === undefined) return group.map(() => undefined)
    const isLarge = group.reduce((sum, { slice }) => sum + slice.length, 0) >= copiedBytesMin
    const parts = isLarge ? await this.#copyParts(piece, group) : await this.#queryParts(piece, group)
    return group.map(({ slice }, at) => {
      const part = parts[at]
      if (part === undefined && slots !== undefined) throw missingSlice(slice)
      this.#counters.slices_read++
      this.#counters.bytes_read += part?.length ?? 0
      return part
    })
  }

  async #copyParts(piece: KnownPiece, group: readonly Place[]): Promise<(Bytes | undefined)[]> {
    const columns = columnsOf(group).map((column) => `'${column}'`)
    const rows = await this.#retried(() => readRows(this.pool, this.#partsQuery(piece, columns)))
    // Each part is copied, because a row is only a view into the whole result, and holding on to it would keep all
    // parts in memory.
    return rows.map(([part]) => part && new Uint8Array(part))
  }

  async #queryParts(piece: KnownPiece, group: readonly Place[]): Promise<(Bytes | undefined)[]> {
    const name = piece.slots === undefined ? this.#named('kept', piece.kept) : this.#named('slices', piece.slots)
    const text = this.#partsQuery(piece, ['$1', '$2', '$3'])
    const rows = await this.#query<{ part: Buffer | null }>({ ...name, text, values: columnsOf(group) })
    return rows.map(({ part }) => (part === null ? undefined : new Uint8Array(part)))
  }

  /**
   * `indexes`, `offsets` and `lengths` are SQL expressions for the three arrays that describe the requested parts.
   * `lateral` with `limit 1` forces one lookup per part. A plain join that was planned while the piece was small would
   * scan the whole piece on every read.
   */
  #partsQuery({ slots, kept, epoch }: KnownPiece, [indexes, offsets, lengths]: readonly string[]): string {
    const { schema } = this.#settings
    const asked = `unnest(${indexes}::bigint[], ${offsets}::integer[], ${lengths}::integer[]) with ordinality as t (index, start, length, place)`
    return slots === undefined
      ? `select case when ${keptRowHasPart} then substring(k.bytes from t.start - k.start + 1 for t.length) end as part
          from ${asked} left join lateral (select index, start, bytes from "${schema}".kept_${kept} where index = t.index and start <= t.start
            order by start desc limit 1) k on true order by t.place`
      : `select case when s.index = t.index and t.start + t.length <= octet_length(s.entry) then substring(s.entry from t.start + 1 for t.length) end as part
          from ${asked} left join lateral (select index, entry from "${schema}".slots_${slots} where epoch = ${epoch} and index = t.index
            limit 1) s on true order by t.place`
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
   * caller tries again.
   */
  async #whilePieceStands<T>(piece: KnownPiece, read: () => Promise<T>): Promise<T | undefined> {
    try {
      return await read()
    } catch (error) {
      const { slots, kept } = this.#directory.holding(piece.epoch, piece.from) ?? piece
      if (isTableGone(error) && (slots !== piece.slots || kept !== piece.kept)) return undefined
      if (isDamage(error))
        throw new StoreError('damaged', `slots of epoch ${piece.epoch} cannot be read: ${(error as Error).message}`, { cause: error })
      throw storeErrorOf(error)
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

  *#groups(places: readonly Place[]): Iterable<readonly Place[]> {
    let group: Place[] = []
    let bytes = 0
    for (const place of places) {
      const { length } = place.slice
      if (group.length > 0 && (group.length === slicesMax || bytes + length > readBatchBytesMax)) {
        yield group
        group = []
        bytes = 0
      }
      group.push(place)
      bytes += length
    }
    if (group.length > 0) yield group
  }

  /**
   * Verifies a row's checksum and returns the slot. The bytes are copied, because the row is a view that would keep the
   * whole batch in memory.
   */
  #checked(epoch: Epoch, [indexBytes, checksum, ...parts]: CopiedRow): StoredSlot {
    const index = Number(indexBytes!.readBigInt64BE())
    const [header, entry] = parts.map((part) => new Uint8Array(part!)) as [Bytes, Bytes]
    // @fault checksum-ignored
    if (slotChecksum(epoch, index, header, entry) !== checksum!.readInt32BE()) {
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
    }).catch((error: unknown) => {
      throw isTableGone(error) || isDamage(error) ? error : storeErrorOf(error)
    })
  }
}

/** Returns the slots. Throws a StoreError `damaged` unless they are in ascending order, and between `from` and `to`. */
function requireAscending<S extends { readonly index: Index }>(epoch: Epoch, from: Index, to: Index, slots: S[]): S[] {
  const wrong = slots.find(({ index }, at) => index > to || index <= (slots[at - 1]?.index ?? from - 1))
  if (wrong === undefined) return slots
  throw new StoreError('damaged', `Postgres returned slot ${wrong.index} of epoch ${epoch} in place of a slot that it has lost`)
}

/** Returns the indexes, offsets and lengths of the slices as arrays for Postgres. */
function columnsOf(group: readonly Place[]): string[] {
  return (['index', 'offset', 'length'] as const).map((name) => `{${group.map(({ slice }) => slice[name]).join(',')}}`)
}

/** Groups kept parts by slot. The rows must be sorted by `index` and then by `start`. */
function entriesOf(rows: readonly KeptColumns[]): KeptEntry[] {
  const entries: { index: Index; parts: { offset: number; bytes: Bytes }[] }[] = []
  for (const { index: digits, start: offset, bytes: buffer } of rows) {
    const index = Number(digits)
    const bytes = plainBytes(buffer)
    const last = entries.at(-1)
    if (last?.index === index) last.parts.push({ offset, bytes })
    else entries.push({ index, parts: [{ offset, bytes }] })
  }
  return entries
}

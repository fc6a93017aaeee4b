/**
 * A LogStore on a Postgres database, in a schema of its own.
 *
 * The database can lose data while the store is closed: it may be restored from an older copy, or lose the end of its
 * WAL. In both cases, Postgres starts without an error, so this store notices nothing. Only something outside the
 * database, such as the journal, can notice the loss.
 */
import type { Bytes } from '@synod/codec'
import {
  StoreError,
  type Epoch,
  type Genesis,
  type Index,
  type KeptEntry,
  type KeptSlot,
  type LogStore,
  type LogStoreFactory,
  type LogStoreOptions,
  type Piece,
  type Recovered,
  type RecoveredEpoch,
  type Slice,
  type StoredSlot,
  type StoreOperation,
} from '@synod/log'
import { DiskSpace, readInBatches, StoreOperationChecker, type IndexRange } from '@synod/log/store-parts'
import { firstUseOfSchema, migrate } from '@synod/postgres-schema'
import { FencedWriter } from './fenced-writer.ts'
import { PieceDirectory } from './piece-directory.ts'
import { dropTables, findUnnamedTables, PieceReclaimer } from './piece-reclaimer.ts'
import type { PieceFill } from './piece-filler.ts'
import { storeErrorOf } from './postgres-failure.ts'
import { checkOptions, type CheckedOptions, type PostgresLogStoreOptions, type StoreSettings } from './postgres-log-store-options.ts'
import { RowCounter } from './row-counts.ts'
import { migrations } from './schema.ts'
import { SlotRepairer } from './slot-repairer.ts'
import { SlotReader } from './slot-reader.ts'
import { writeGenesis, readGenesisIfMigrated, readMeta, takeOver } from './store-records.ts'
import { connectForWriting } from './write-connection.ts'

/** The storage size is measured again once the last measurement is this old. */
const storageBytesAgeMs = 10_000

interface Opened {
  readonly writer: FencedWriter
  readonly reclaimer: PieceReclaimer
  readonly repairer: SlotRepairer
  readonly checker: StoreOperationChecker
}

/**
 * Creates a store without connecting to the database. Throws a StoreError `invalid_options` if an option is invalid.
 */
export function postgresLogStore(options: PostgresLogStoreOptions, warn?: LogStoreOptions['warn']): LogStore {
  return new PostgresLogStore(checkOptions(options), warn)
}

export const store: LogStoreFactory = {
  create: ({ options, warn, onCommit }) => new PostgresLogStore(checkOptions(options), warn, onCommit),
}

function refusal(code: StoreError['code'], message: string): StoreError {
  return new StoreError(code, `the Postgres log store cannot start: ${message}`)
}

class PostgresLogStore implements LogStore {
  readonly #settings: StoreSettings
  readonly #warn: NonNullable<LogStoreOptions['warn']>
  readonly #onCommit: NonNullable<LogStoreOptions['onCommit']>
  readonly #directory = new PieceDirectory()
  readonly #reader: SlotReader
  #isOpening = false
  #opened: Opened | undefined
  #closing: Promise<void> | undefined
  #storage = { bytes: 0, askedAt: -Infinity }
  readonly #disk = new DiskSpace(() => this.#dataFolder())

  constructor(settings: CheckedOptions, warn: LogStoreOptions['warn'] = () => {}, onCommit: LogStoreOptions['onCommit'] = () => {}) {
    this.#settings = { ...settings, refuseSetBack: async (client) => this.#opened?.writer.refuseSetBack(client) }
    this.#warn = warn
    this.#onCommit = onCommit
    this.#reader = new SlotReader(this.#settings, this.#directory)
  }

  async genesis(): Promise<Genesis | undefined> {
    this.#refuseClosed()
    try {
      const [{ pool }, { schema }] = [this.#reader, this.#settings]
      return await firstUseOfSchema(pool, schema, refusal, () => readGenesisIfMigrated(pool, schema))
    } catch (error) {
      throw storeErrorOf(error)
    }
  }

  async writeGenesis(genesis: Genesis): Promise<void> {
    this.#refuseClosed()
    try {
      const connection = await connectForWriting(this.#settings, this.#warn)
      await connection.end()
      await this.#migrate()
      await writeGenesis(this.#reader.pool, this.#settings.schema, genesis)
    } catch (error) {
      throw storeErrorOf(error)
    }
  }

  async open(self: Genesis['node'], cluster?: string, usedBoot = 0): Promise<Recovered> {
    this.#refuseClosed()
    if (this.#isOpening || this.#opened !== undefined) throw new StoreError('fenced', 'this store is already open: create another one')
    this.#isOpening = true
    try {
      return await this.#open(self, cluster, usedBoot)
    } catch (error) {
      throw storeErrorOf(error)
    } finally {
      this.#isOpening = false
    }
  }

  async write(operations: readonly StoreOperation[]): Promise<void> {
    const { writer, checker } = this.#usable()
    checker.check(operations)
    return writer.write(operations)
  }

  read(epoch: Epoch, from: Index, to: Index): AsyncIterable<readonly StoredSlot[]> {
    return readInBatches(from, to, (next) => {
      this.#usable()
      return this.#reader.batch(epoch, next, to)
    })
  }

  async slices(requests: readonly Slice[]): Promise<(Bytes | undefined)[]> {
    this.#usable()
    return this.#reader.slices(requests)
  }

  pieces(epoch: Epoch, through: Index): readonly Piece[] {
    this.#usable()
    return this.#directory.through(epoch, through)
  }

  async reclaim(epoch: Epoch, piece: Piece, keep: AsyncIterable<readonly KeptSlot[]>): Promise<void> {
    const { reclaimer, checker } = this.#usable()
    checker.beginReclaim(epoch, piece)
    await reclaimer.reclaim(epoch, piece, keep)
  }

  async meta(epoch: Epoch): Promise<ReadonlyMap<string, Bytes>> {
    this.#usable()
    try {
      return await readMeta(this.#reader.pool, this.#settings.schema, epoch)
    } catch (error) {
      this.#refuseClosed()
      throw storeErrorOf(error)
    }
  }

  readKept(epoch: Epoch, from: Index, to: Index): AsyncIterable<readonly KeptEntry[]> {
    return readInBatches(from, to, (next) => {
      this.#usable()
      return this.#reader.keptBatch(epoch, next, to)
    })
  }

  async writeKept(epoch: Epoch, range: IndexRange, entries: readonly KeptEntry[]): Promise<void> {
    const { writer, checker } = this.#usable()
    checker.beginKept(epoch, range, entries)
    await writer.writeKept(epoch, range, entries)
  }

  async repair(epoch: Epoch, slots: readonly StoredSlot[]): Promise<void> {
    const { writer, reclaimer, repairer, checker } = this.#usable()
    checker.checkRepair(epoch, slots, this.pieces(epoch, Number.MAX_SAFE_INTEGER))
    await reclaimer.alone(() => writer.commits.alone(() => repairer.repair(epoch, slots, () => writer.reloadPieces())))
  }

  async writeAheadLog(): Promise<{ readonly writtenTo: number; readonly neededFrom: number }> {
    this.#usable()
    try {
      const { rows } = await this.#reader.pool.query<{ written: string; needed: string }>(
        `select pg_current_wal_insert_lsn() - '0/0' as written, redo_lsn - '0/0' as needed from pg_control_checkpoint()`,
      )
      return { writtenTo: Number(rows[0]?.written), neededFrom: Number(rows[0]?.needed) }
    } catch (error) {
      this.#refuseClosed()
      throw storeErrorOf(error)
    }
  }

  counters(): Readonly<Record<string, number>> {
    const isOpen = this.#opened !== undefined && this.#closing === undefined
    if (isOpen && performance.now() - this.#storage.askedAt > storageBytesAgeMs) void this.#measureStorage()
    const space = isOpen ? this.#disk.space : undefined
    return {
      storage_bytes: this.#storage.bytes,
      ...(space && { disk_bytes: space.bytes, disk_free_bytes: space.freeBytes }),
      ...this.#opened?.writer.counters(),
      ...this.#reader.counters(),
      ...this.#opened?.reclaimer.counters(),
      ...this.#opened?.repairer.counters(),
    }
  }

  close(): Promise<void> {
    this.#closing ??= this.#close()
    return this.#closing
  }

  async #open(self: Genesis['node'], cluster: string | undefined, usedBoot: number): Promise<Recovered> {
    const connection = await connectForWriting(this.#settings, this.#warn)
    try {
      await this.#migrate()
      const { recovered, sequence } = await takeOver(
        this.#reader.pool,
        this.#settings.schema,
        self,
        cluster,
        usedBoot,
        this.#directory,
        (epoch, from) => this.#readAll(epoch, from),
      )
      const rowCounter = new RowCounter(recovered)
      const owned = { settings: this.#settings, boot: recovered.boot, directory: this.#directory, rowCounter, warn: this.#warn }
      await dropTables(connection, this.#settings.schema, await findUnnamedTables(connection, owned))
      const repairer = new SlotRepairer(owned)
      const writer = new FencedWriter({
        ...owned,
        sequence,
        connection,
        fill: await this.#lastFill(recovered.epochs),
        salvage: (client, piece) => repairer.salvage(client, piece),
        onCommit: this.#onCommit,
      })
      await Promise.all([this.#measureStorage(), this.#disk.measure()])
      this.#refuseClosed()
      const reclaimer = new PieceReclaimer(owned, this.#reader, writer)
      this.#opened = { writer, repairer, reclaimer, checker: new StoreOperationChecker(recovered.epochs) }
      return recovered
    } catch (error) {
      await connection.end()
      throw error
    }
  }

  #migrate(): Promise<void> {
    return migrate(this.#reader.pool, this.#settings.schema, migrations, refusal)
  }

  async #readAll(epoch: Epoch, from: Index): Promise<StoredSlot[]> {
    const to = Number.MAX_SAFE_INTEGER
    return (await Array.fromAsync(readInBatches(from, to, (next) => this.#reader.batch(epoch, next, to)))).flat()
  }

  /** Returns how full the last piece of each epoch is. */
  async #lastFill(recovered: readonly RecoveredEpoch[]): Promise<ReadonlyMap<Epoch, PieceFill>> {
    const fill = new Map<Epoch, PieceFill>()
    for (const epoch of this.#directory.epochs) {
      const { slots, from } = this.#directory.last(epoch) ?? {}
      if (slots === undefined || from === undefined) continue
      const { rows } = await this.#reader.pool.query<{ bytes: string }>('select pg_total_relation_size($1::regclass) as bytes', [
        `"${this.#settings.schema}".slots_${slots}`,
      ])
      const { window = [], decidedThrough = 0 } = recovered.find((known) => known.epoch === epoch) ?? {}
      const highest = Math.max(from - 1, decidedThrough, window.at(-1)?.index ?? 0)
      // Even an empty table has a size on disk, but it counts as 0 here.
      fill.set(epoch, { from, bytes: highest < from ? 0 : Number(rows[0]?.bytes), highest })
    }
    return fill
  }

  async #measureStorage(): Promise<void> {
    this.#storage.askedAt = performance.now()
    try {
      const { rows } = await this.#reader.pool.query<{ bytes: string }>(
        `select coalesce(sum(pg_total_relation_size(c.oid)), 0) as bytes
        from pg_class c join pg_namespace n on n.oid = c.relnamespace where n.nspname = $1 and c.relkind = 'r'`,
        [this.#settings.schema],
      )
      this.#storage.bytes = Number(rows[0]?.bytes)
    } catch {
      // The error can be ignored, because the size is only shown to operators. The old value remains until the next
      // attempt.
    }
  }

  /**
   * Returns the folder of the database, or undefined if the server is on another machine, or if the role may not read
   * the server's settings.
   */
  async #dataFolder(): Promise<string | undefined> {
    const { rows } = await this.#reader.pool.query<{ folder: string }>(
      `select setting as folder from pg_settings
      where name = 'data_directory' and inet_server_addr() is not distinct from inet_client_addr()`,
    )
    return rows[0]?.folder
  }

  async #close(): Promise<void> {
    await this.#opened?.reclaimer.close()
    await this.#opened?.writer.close()
    await this.#reader.close()
  }

  #refuseClosed(): void {
    if (this.#closing !== undefined) throw new StoreError('closed', 'the store is closed: open another one on the same database')
  }

  #usable(): Opened {
    this.#refuseClosed()
    if (this.#opened === undefined) throw new StoreError('closed', 'the store is not open yet')
    const { failure } = this.#opened.writer.commits
    if (failure !== undefined) throw failure
    return this.#opened
  }
}

/**
 * Carries out the `write` calls of a store. Writes that arrive while a transaction is running share the next
 * transaction, in call order (group commit). The fence row contains the boot that owns the store, and the number of the
 * last write (`write_sequence`). Every write updates this row. So the writer runs only one transaction at a time: a
 * second one would have to wait for the row anyway.
 *
 * If Postgres does not answer, the writer does not know whether the write happened. So the writer opens a new
 * connection and locks the fence row. Taking this lock waits until the previous transaction has ended. The content of
 * the row shows what to do:
 *
 *   row contains                          so                                            then
 *   a higher boot                         another process owns the store                fail as `fenced`
 *   the `write_sequence` of this write    the write happened                            acknowledge it
 *   the previous `write_sequence`         the write did not happen                      write it now, under this lock
 *   anything else                         the database has lost acknowledged writes     fail as `damaged`
 *
 * The first attempt of a write may reach Postgres after the second attempt. The late attempt then has no effect: it
 * requires the row to contain the previous `write_sequence`, and the second attempt has already changed that number.
 *
 * A write that can be read is also durable: Postgres makes a commit visible only after it has flushed the WAL. After a
 * crash, it flushes what it has recovered before it accepts connections. But a synchronous standby may not have the
 * write yet (see `beginOwned`).
 */
import { StoreError, type Epoch, type Index, type KeptEntry, type StoreCommit, type StoreOperation } from '@synod/log'
import { GroupCommit, type IndexRange } from '@synod/log/store-parts'
import { retry, type PostgresClient } from '@synod/postgres-schema'
import type { ClientBase } from 'pg'
import { mergeOperations, operationBytes, type Merged } from './operation-merge.ts'
import { isSlotDamage, isRetryable, isTimeout, storeErrorOf } from './postgres-failure.ts'
import type { StoreSettings } from './postgres-log-store-options.ts'
import { PieceFiller, type PieceFill } from './piece-filler.ts'
import { PieceDirectory, type KnownPiece } from './piece-directory.ts'
import { addPiece, readCheckedPieces, readPieces } from './piece-tables.ts'
import type { RowCounter } from './row-counts.ts'
import { connectForWriting } from './write-connection.ts'
import { writeStatements, type WriteStatement } from './write-statement.ts'
import { beginOwned, setBackError } from './fence-row.ts'
import { writeKept } from './write-kept.ts'

/** The connection is replaced each time this many pieces have been added (see `#addPiece`). */
const piecesPerConnection = 64
/**
 * The maximum number of bytes in a transaction that combines several writes. A larger write has a transaction of its
 * own.
 */
const transactionBytesMax = 8 * 1024 * 1024

/** A store that this process has taken over. Everything that changes the store's tables needs these parts. */
export interface OwnedStore {
  readonly settings: StoreSettings
  readonly boot: number
  readonly directory: PieceDirectory
  readonly rowCounter: RowCounter
  readonly warn: (message: string) => void
}

interface WriterOptions extends OwnedStore {
  /** The value of `write_sequence` when the store was opened. */
  readonly sequence: number
  readonly connection: PostgresClient
  /** Makes a piece writable again after a write has found a damaged page in it. */
  readonly salvage: (client: ClientBase, piece: KnownPiece) => Promise<void>
  /** How full the last piece of each epoch was when the store was opened. */
  readonly fill: ReadonlyMap<Epoch, PieceFill>
  readonly onCommit: (commit: StoreCommit) => void
}

export class FencedWriter {
  readonly #options: WriterOptions
  readonly #statement: (sequence: number, rowCounts: string, merged: Merged) => WriteStatement
  readonly #filler: PieceFiller
  #connection: PostgresClient | undefined
  /** True if the connection was closed after an error, and not as a routine replacement. */
  #isConnectionLost = false
  #sequence: number
  readonly commits: GroupCommit<StoreOperation>
  readonly #counters = {
    rows_written: 0,
    reconnects: 0,
    unknown_commits: 0,
    unknown_commits_done: 0,
    pieces_added: 0,
  }

  constructor(options: WriterOptions) {
    this.#options = options
    this.#connection = options.connection
    this.#sequence = options.sequence
    this.#statement = writeStatements(options.settings.schema, options.boot, options.directory)
    this.#filler = new PieceFiller(options.directory, options.fill, options.settings.pieceBytes)
    this.commits = new GroupCommit({
      transactionBytesMax,
      outstandingBytesMax: options.settings.outstandingBytesMax,
      // @fault acknowledge-before-commit
      commit: (operations) => this.#commit(operations),
      onCommit: options.onCommit,
      onFailure: () => this.#cut(),
    })
  }

  write(operations: readonly StoreOperation[]): Promise<void> {
    const bytes = operations.reduce((sum, operation) => sum + operationBytes(operation), 0)
    return this.commits.write(operations, bytes)
  }

  /**
   * Adds slots that a peer has reclaimed (write-kept.ts). If that fails, the store fails too, because the slots may or
   * may not have been added. The outcome is known only when the store is next opened.
   */
  writeKept(epoch: Epoch, range: IndexRange, entries: readonly KeptEntry[]): Promise<void> {
    return this.commits.alone(async () => {
      // Read `decidedThrough` once, before the first attempt, because an attempt raises it even if the commit fails.
      const decided = this.#options.rowCounter.decidedThrough(epoch)
      try {
        await this.#retried((client) => writeKept(client, this.#options, epoch, decided, range, entries))
      } catch (error) {
        throw this.commits.fail(storeErrorOf(error))
      }
      this.#filler.onBegun(epoch, range.to)
    })
  }

  /**
   * Reads the pieces again, after a change whose outcome is unknown. It first locks the fence row, and so waits until
   * that change's transaction has ended. If the pieces cannot be read, the store fails. Must be called in
   * `commits.alone`.
   */
  async reloadPieces(): Promise<void> {
    const { settings, boot, directory } = this.#options
    try {
      await this.#retried(async (client) => {
        await beginOwned(client, settings.schema, boot, 'update')
        directory.load(await readCheckedPieces(client, settings.schema))
        await client.query('commit')
      })
    } catch (error) {
      throw this.commits.fail(storeErrorOf(error))
    }
  }

  /**
   * Makes the store fail if the database has lost a commit that it had acknowledged, which can happen after a failover
   * to a standby. Without this check, a reader could get an entry that this node accepted earlier, instead of the
   * decided entry that replaced it. A reader could also miss data that was kept from a reclaimed slot. The check
   * compares both `write_sequence` and the number of reclaimed slots, because reclaiming does not change
   * `write_sequence`.
   */
  async refuseSetBack(client: ClientBase): Promise<void> {
    const { settings, directory } = this.#options
    const [sequence, reclaimed] = [this.#sequence, directory.reclaimedSlots]
    const { rows } = await client.query<{ sequence: string }>(`select write_sequence as sequence from "${settings.schema}".fence`)
    const found = Number(rows[0]?.sequence)
    if (found < sequence) throw this.commits.fail(setBackError(`write ${sequence}, but now reports ${found} as its last write`))
    const stored = new PieceDirectory()
    stored.load(await readPieces(client, settings.schema))
    if (stored.reclaimedSlots < reclaimed)
      throw this.commits.fail(setBackError(`${reclaimed} reclaimed slots, but now has ${stored.reclaimedSlots}`))
  }

  counters(): Readonly<Record<string, number>> {
    return { ...this.commits.counters(), ...this.#counters, write_sequence: this.#sequence }
  }

  /** Waits for all writes, and then closes the connection. */
  async close(): Promise<void> {
    await this.commits.idle()
    const connection = this.#connection
    this.#connection = undefined
    await connection?.end()
  }

  #cut(): void {
    this.#connection?.cut()
    this.#connection = undefined
  }

  async #commit(operations: readonly StoreOperation[]): Promise<void> {
    const merged = mergeOperations(operations)
    this.#options.rowCounter.onWrite(merged)
    try {
      for (const { epoch, from } of this.#filler.missing(merged.slots)) await this.#addPiece(epoch, from)
      await this.#executeSalvaging(merged)
    } catch (error) {
      throw storeErrorOf(error)
    }
    this.#sequence++
    this.#filler.onWritten(merged.slots)
    this.#counters.rows_written += merged.slots.length + merged.meta.length
  }

  /**
   * Executes the write. If a page of a piece is damaged, Postgres rejects the whole statement. In that case, the pieces
   * that the write touches are made writable again, and the write is executed a second time.
   */
  async #executeSalvaging(merged: Merged): Promise<void> {
    try {
      await this.#execute(merged)
    } catch (error) {
      if (!isSlotDamage(error)) throw error
      const { directory, salvage } = this.#options
      await this.#retried(async (client) => {
        // Salvaging copies a piece into a new table. Retrying is safe, because the old table is dropped only after the
        // commit has been answered. If an earlier attempt got no answer, the old table is simply copied again.
        for (const piece of new Set(merged.slots.map(({ epoch, index }) => directory.holding(epoch, index)!))) await salvage(client, piece)
      })
      await this.#execute(merged)
    }
  }

  #execute(merged: Merged): Promise<void> {
    const statement = this.#statement(this.#sequence + 1, this.#options.rowCounter.encode(), merged)
    return this.#retried((client, isNewConnection) =>
      isNewConnection ? this.#executeUnlessDone(client, statement) : this.#executeDirectly(client, statement),
    )
  }

  async #executeDirectly(client: ClientBase, statement: WriteStatement): Promise<void> {
    try {
      const { rowCount } = await client.query(statement)
      if (rowCount === 1) return
    } catch (error) {
      // @fault unknown-commit-taken-for-failed
      if (isRetryable(error)) this.#counters.unknown_commits++
      throw error
    }
    throw new Error('the write had no effect') // the next attempt finds out why
  }

  /**
   * Adds a piece. This is done between two writes, so that no write in progress can contain slots that belong in the
   * new piece. It takes a few milliseconds, once for every `pieceBytes` of data.
   */
  async #addPiece(epoch: Epoch, from: Index): Promise<void> {
    const { settings, boot, directory } = this.#options
    // Each piece has its own prepared statements, which last until the connection is closed. To free them, the
    // connection is replaced after every `piecesPerConnection` new pieces.
    if (++this.#counters.pieces_added % piecesPerConnection === 0) this.#cut()
    await this.#retried(async (client) => directory.replace([], [await addPiece(client, settings.schema, boot, epoch, from)]))
  }

  /**
   * Calls `run`, and retries after transient errors for up to `reconnectTimeoutMs`. The connection is replaced after
   * every failure. `run` must detect whether an earlier attempt has already taken effect.
   */
  #retried(run: (client: ClientBase, isNewConnection: boolean) => Promise<void>): Promise<void> {
    const { settings } = this.#options
    const attempt = async (): Promise<void> => {
      if (this.commits.failure !== undefined) throw this.commits.failure
      const isNewConnection = this.#connection === undefined
      try {
        this.#connection ??= await connectForWriting(settings)
        if (this.#isConnectionLost) this.#counters.reconnects++
        this.#isConnectionLost = false
        await run(this.#connection, isNewConnection)
      } catch (error) {
        this.#isConnectionLost = true
        this.#cut()
        throw error
      }
    }
    return retry(attempt, { forMs: settings.reconnectTimeoutMs, mayRetry: isRetryable }).catch((error: unknown) => {
      if (!isRetryable(error)) throw error
      const why = isTimeout(error)
        ? `Postgres did not finish a write within ${settings.statementTimeoutMs} ms (statementTimeoutMs): check its disk, its locks and the network, or raise that limit`
        : `a write got no answer, and Postgres could not be reached within ${settings.reconnectTimeoutMs} ms (reconnectTimeoutMs): make sure that it is running`
      throw new StoreError('unavailable', `${why}, then restart this node: ${String(error)}`, { cause: error })
    })
  }

  /** Finds out whether the statement was executed, and executes it if not. */
  async #executeUnlessDone(client: ClientBase, statement: WriteStatement): Promise<void> {
    const { boot, settings } = this.#options
    const found = await beginOwned(client, settings.schema, boot, 'update')
    // @fault unknown-commit-written-again
    if (found === this.#sequence + 1) {
      await client.query('commit')
      this.#counters.unknown_commits_done++
      return
    }
    if (found !== this.#sequence) throw setBackError(`write ${this.#sequence}, but now reports ${found} as its last write`)
    const { rowCount } = await client.query(statement)
    if (rowCount !== 1) {
      throw new StoreError(
        'unsafe_settings',
        `Postgres rejects write ${this.#sequence + 1} although this process owns the store: make sure that fsync, full_page_writes and synchronous_commit are on`,
      )
    }
    await client.query('commit')
  }
}

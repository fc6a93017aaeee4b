/**
 * A limited pool of connections for reading. Before its first use, each connection checks the mark (mark.ts), which
 * records the owner of the read side and the last flushed slot. If a connection is lost, its read is repeated on
 * another one, which is safe because a read changes nothing.
 */
import { asError } from '@synod/codec'
import {
  applySessionSettings,
  connectionOptions,
  openPool,
  readRows,
  refuseUnsafeSettings,
  retry,
  type CopiedRow,
} from '@synod/postgres-schema'
import { ReadSideError } from '@synod/events'
import type pg from 'pg'
import { checkMark, readMark, type OwnedMark } from './mark.ts'
import { isRetryable, readSideErrorOf } from './postgres-failure.ts'
import type { CheckedOptions } from './postgres-read-side-options.ts'
import type { Row } from './row.ts'

export class ReadPool {
  readonly pool: pg.Pool
  readonly #settings: CheckedOptions
  /** The mark most recently written by this process. Undefined until the read side is opened. */
  lastMark: OwnedMark | undefined
  /**
   * The first error that stopped all reads and flushes. Either another process took over, Postgres lost flushes that it
   * had not synced, a flush failed, or a table's row count was wrong.
   */
  #failure: ReadSideError | undefined
  onFailure: ((error: ReadSideError) => void) | undefined
  #isClosing = false
  readonly #counters = { read_side_queries: 0, read_side_retries: 0 }

  constructor(settings: CheckedOptions) {
    this.#settings = settings
    this.pool = openPool({
      ...connectionOptions(settings, 'synod-events-read'),
      max: settings.readConnectionsMax,
      verify: (client, done) => void this.#verify(client, done),
    })
  }

  /** Runs a prepared statement, which is identified by its name. On failure, rejects with a ReadSideError. */
  query(name: string, statement: string, values: readonly unknown[]): Promise<readonly Row[]> {
    return this.#retried(async () => {
      const { rows } = await this.pool.query<(string | number | Buffer | null)[]>({
        name,
        text: statement,
        values: [...values],
        rowMode: 'array',
      })
      return rows
    })
  }

  /**
   * Runs a parameterless statement through COPY, which is faster for large results. On failure, rejects with a
   * ReadSideError.
   */
  copy(statement: string): Promise<readonly CopiedRow[]> {
    return this.#retried(() => readRows(this.pool, statement))
  }

  #retried<T>(read: () => Promise<T>): Promise<T> {
    const attempt = (): Promise<T> => {
      this.refuseClosed()
      this.#counters.read_side_queries++
      return read()
    }
    return retry(attempt, {
      forMs: this.#settings.reconnectTimeoutMs,
      mayRetry: isRetryable,
      onRetry: () => this.#counters.read_side_retries++,
    }).catch((error: unknown) => {
      throw this.readFailed(error)
    })
  }

  /** Returns the error for a failed read. Also stops all reads if this read has found a wrong mark. */
  readFailed(error: unknown): ReadSideError {
    if (error instanceof ReadSideError && (error.code === 'fenced' || error.code === 'flushes_lost')) this.failed(error)
    return readSideErrorOf(error)
  }

  /**
   * Stops all reads because of this error, unless an earlier error has already stopped them. Returns whichever error
   * came first.
   */
  failed(error: unknown): ReadSideError {
    if (this.#failure !== undefined) return this.#failure
    this.#failure = readSideErrorOf(error)
    this.onFailure?.(this.#failure)
    return this.#failure
  }

  /** Throws a ReadSideError if the read side was closed or has failed. */
  refuseClosed(): void {
    if (this.#isClosing) throw new ReadSideError('closed', 'the read side was closed')
    if (this.#failure !== undefined) throw this.#failure
  }

  counters(): Readonly<Record<string, number>> {
    return { ...this.#counters, read_side_connections: this.pool.totalCount, read_side_reads_waiting: this.pool.waitingCount }
  }

  /** Makes all later reads fail. */
  beginClosing(): void {
    this.#isClosing = true
  }

  async #verify(client: pg.ClientBase, done: (error?: Error) => void): Promise<void> {
    let failure: Error | undefined
    try {
      // Check the settings of the Postgres server. The log store checks only its own database, and the read side may be
      // in another one.
      if (this.lastMark === undefined)
        await refuseUnsafeSettings(client, (message) => new ReadSideError('unsafe_settings', `the read side's ${message}`))
      await applySessionSettings(client)
      // Copy `lastMark` before the query, because a flush may advance it while the query runs.
      const [last, { schema }] = [this.lastMark, this.#settings]
      if (last !== undefined) checkMark(schema, await readMark(client, schema), last)
    } catch (error) {
      failure = asError(error)
    }
    done(failure)
  }
}

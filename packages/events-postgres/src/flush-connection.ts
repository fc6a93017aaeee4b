/**
 * The one connection that writes all flushes. Its commits do not wait for the disk (`synchronous_commit` is off). A
 * crash may lose the last flushes, but they can be repeated from the log. Each transaction also updates the mark, which
 * records the last flushed slot. After a crash, flushing resumes from there.
 *
 * If the connection is lost during COMMIT, it is unknown whether the commit happened. So the next connection locks the
 * mark's row before reading it. Taking the lock waits until the earlier transaction has ended.
 */
import { applySessionSettings, connectionOptions, PostgresClient, retry } from '@synod/postgres-schema'
import { finished } from 'node:stream/promises'
import { ReadSideError, type Flush } from '@synod/events'
import type pg from 'pg'
import { from as copyFrom } from 'pg-copy-streams'
import { writeCells } from './cell-rows.ts'
import { flushRows } from './flush-rows.ts'
import { checkMark, isSameMark, markColumns, markOf, type OwnedMark } from './mark.ts'
import { isRetryable, readSideErrorOf } from './postgres-failure.ts'
import type { CheckedOptions } from './postgres-read-side-options.ts'
import { copyStatement } from './tables.ts'

export class FlushConnection {
  readonly #settings: CheckedOptions
  #client: pg.Client | undefined
  #closed = false
  /**
   * This process has deleted the idempotency keys up to this sequence number. Later flushes delete only higher numbers.
   * Postgres keeps deleted rows for as long as an older transaction, such as a snapshot, can see them. Without this
   * lower bound, every flush would scan those rows again.
   */
  #keysDeleted = 0
  retries = 0

  constructor(settings: CheckedOptions) {
    this.#settings = settings
  }

  /** Writes a flush. `last` is the most recent mark of this process. On failure, rejects with a ReadSideError. */
  async flush(flush: Flush, last: OwnedMark): Promise<void> {
    const attempt = async (): Promise<void> => {
      try {
        await this.#attempt(await this.#connected(), flush, last)
      } catch (error) {
        await this.#drop()
        throw error
      }
    }
    await retry(attempt, {
      forMs: this.#settings.reconnectTimeoutMs,
      mayRetry: (error) => !this.#closed && isRetryable(error),
      onRetry: () => this.retries++,
    }).catch((error: unknown) => {
      throw readSideErrorOf(error)
    })
    this.#keysDeleted = Math.max(this.#keysDeleted, flush.keysDropped)
  }

  async close(): Promise<void> {
    this.#closed = true
    await this.#drop()
  }

  async #attempt(client: pg.Client, flush: Flush, last: OwnedMark): Promise<void> {
    const { from, to, keys, keysDropped, cells } = flush
    const { schema } = this.#settings
    const begun: unknown = await client.query(`begin; select ${markColumns} from "${schema}".mark for update`)
    const found = markOf((begun as readonly pg.QueryResult[])[1]?.rows[0])
    checkMark(schema, found, last)
    if (isSameMark(found.mark, to) && !isSameMark(from, to)) {
      await client.query('rollback') // an earlier attempt was committed, and its answer was lost
      return
    }
    if (!isSameMark(found.mark, from))
      throw new ReadSideError(
        'fenced',
        `the read side in schema ${schema} is not at the mark where this flush begins: start this node again`,
      )
    let postingsAdded = 0
    for (const { table, rows: buffer } of flushRows(flush)) {
      if (buffer.rows === 0) continue
      if (table === 'postings') postingsAdded += buffer.rows
      const copy = client.query(copyFrom(copyStatement(schema, table, 'from stdin')))
      copy.end(buffer.finish())
      await finished(copy)
    }
    const cellsAdded = await writeCells(client, schema, cells)
    // Postgres only accepts several statements in one message if they have no parameters. So the values are written
    // into the SQL text, which is safe because they are numbers.
    // The condition with `+ 0` guards against deleting the wrong row if the index is damaged (see `wrongRow`). Postgres
    // cannot use the index for that condition, so it checks the row itself.
    await client.query(`with dropped as (
        delete from "${schema}".keys where sequence > ${this.#keysDeleted} and sequence <= ${keysDropped}
          and sequence + 0 <= ${keysDropped} returning sequence)
      update "${schema}".mark set slot = ${to.slot}, position = ${to.position}, streams = ${to.streams},
        keys_added = keys_added + ${keys.length} - (select count(*) from dropped),
        postings_added = postings_added + ${postingsAdded}, cells_added = cells_added + ${cellsAdded};
      commit`)
  }

  async #connected(): Promise<pg.Client> {
    if (this.#closed) throw new ReadSideError('closed', 'the read side was closed')
    if (this.#client !== undefined) return this.#client
    const client = new PostgresClient(connectionOptions(this.#settings, 'synod-events-flush'))
    // When the connection fails, any running query fails too, and `flush` handles that failure. If no query is running,
    // the next flush reconnects.
    client.on('error', () => {
      if (this.#client === client) this.#client = undefined
    })
    await client.connect()
    this.#client = client // from here on, `flush` closes the connection after a failure
    // If this connection is lost and Postgres does not notice, the connection's open transaction keeps the mark locked.
    // The idle timeout ends that transaction before the next attempt to flush gives up waiting for the lock.
    const idleMs = Math.ceil(this.#settings.statementTimeoutMs / 2)
    await applySessionSettings(client, { synchronous_commit: 'off', idle_in_transaction_session_timeout: `${idleMs}` })
    return client
  }

  async #drop(): Promise<void> {
    const client = this.#client
    this.#client = undefined
    // Ignore errors: `end` may fail on a broken connection, which is being discarded anyway.
    await client?.end().catch(() => {})
  }
}

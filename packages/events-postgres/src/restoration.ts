/**
 * Restores a read side from the snapshot pages of another read side (copy-pages.ts). Each page is added in a
 * transaction that also increments the page count, so the count is right even after a crash. The mark (mark.ts) is set
 * after the last page.
 */
import { applySessionSettings, connectionOptions, isLockTimeout, PostgresClient } from '@synod/postgres-schema'
import { finished } from 'node:stream/promises'
import type { Bytes } from '@synod/codec'
import { ReadSideError, type ReadSideMark } from '@synod/events'
import type { MachineRestoration } from '@synod/log'
import { from as copyFrom } from 'pg-copy-streams'
import { runLongStatement } from './long-statement.ts'
import { markColumns, markOf } from './mark.ts'
import { readSideErrorOf } from './postgres-failure.ts'
import type { CheckedOptions } from './postgres-read-side-options.ts'
import { copyStatement, tableNames } from './tables.ts'

interface RestorationColumns {
  readonly name: string
  readonly pages: number
  readonly is_finished: boolean
}

export class Restoration implements MachineRestoration {
  readonly #client: PostgresClient
  readonly #options: CheckedOptions
  readonly #schema: string
  readonly #name: string
  readonly #mark: ReadSideMark
  readonly #settings: string
  #boot = 0
  pages = 0
  #isFinished = false
  #closing: Promise<void> | undefined

  private constructor(client: PostgresClient, options: CheckedOptions, name: string, mark: ReadSideMark, settings: string) {
    this.#client = client
    this.#options = options
    this.#schema = options.schema
    this.#name = name
    this.#mark = mark
    this.#settings = settings
  }

  /** Takes over the read side. Its schema must be up to date. On failure, rejects with a ReadSideError. */
  static async begin(options: CheckedOptions, name: string, mark: ReadSideMark, settings: string): Promise<Restoration> {
    const client = new PostgresClient(connectionOptions(options, 'synod-events-restore'))
    const restoration = new Restoration(client, options, name, mark, settings)
    try {
      await client.connect()
      await applySessionSettings(client, { synchronous_commit: 'off' })
      await restoration.#begin()
      return restoration
    } catch (error) {
      await restoration.close()
      throw readSideErrorOf(error)
    }
  }

  async add(page: Bytes): Promise<void> {
    const table = tableNames[page[0] ?? tableNames.length]
    if (table === undefined) throw new ReadSideError('damaged', `a page of the snapshot is for table ${page[0]}, which does not exist`)
    await this.#transaction(async () => {
      const copy = this.#client.query(copyFrom(copyStatement(this.#schema, table, 'from stdin')))
      copy.end(page.subarray(1))
      await finished(copy)
      await this.#client.query(`update "${this.#schema}".restoration set pages = pages + 1`)
    })
    this.pages++
  }

  async finish(): Promise<void> {
    if (this.#isFinished) return
    const { slot, position, streams } = this.#mark
    const analyze = `analyze ${tableNames.map((table) => `"${this.#schema}".${table}`).join(', ')}`
    // This commit waits for the disk, which makes all restored pages durable. ANALYZE is necessary because Postgres has
    // no statistics for planning queries yet.
    await this.#transaction(async () => {
      await this.#client.query(`set local synchronous_commit = on`)
      await this.#client.query(`update "${this.#schema}".mark set slot = $1, position = $2, streams = $3, settings = $4`, [
        slot,
        position,
        streams,
        this.#settings,
      ])
      await this.#client.query(`update "${this.#schema}".restoration set is_finished = true`)
      await runLongStatement(this.#client, this.#options, analyze)
    })
    this.#isFinished = true
  }

  close(): Promise<void> {
    this.#closing ??= this.#client.end().catch(() => {}) // an error is harmless: every transaction has been answered
    return this.#closing
  }

  /**
   * Resumes the restoration of the snapshot with this name. If there is none to resume, empties the read side and
   * starts a new one.
   */
  async #begin(): Promise<void> {
    const schema = this.#schema
    await this.#client.query('begin')
    const { rows: marks } = await this.#client.query(`update "${schema}".mark set boot = boot + 1 returning ${markColumns}`)
    this.#boot = markOf(marks[0]).boot
    const { rows } = await this.#client.query<RestorationColumns>(`select name, pages, is_finished from "${schema}".restoration`)
    const [found] = rows
    if (found?.name === this.#name) {
      this.pages = found.pages
      this.#isFinished = found.is_finished
    } else {
      await this.#empty()
      await this.#client.query(`update "${schema}".mark set slot = 0, position = 0, streams = 0, settings = null, suspect = null`)
      await this.#client.query(`insert into "${schema}".restoration (name, pages, is_finished) values ($1, 0, false)`, [this.#name])
    }
    await this.#client.query('commit')
  }

  /**
   * Empties the tables. TRUNCATE cannot get its lock while `pg_dump` is running, so if the lock times out, this method
   * uses DELETE instead. Autovacuum may hold a lock too, but gives it up once another session has waited for
   * `deadlock_timeout`. So this method waits for twice `deadlock_timeout`.
   */
  async #empty(): Promise<void> {
    const tables = [...tableNames, 'restoration'].map((table) => `"${this.#schema}".${table}`)
    try {
      await this.#client.query(`savepoint unchanged;
        select set_config('lock_timeout', (2 * setting::integer)::text, true) from pg_settings where name = 'deadlock_timeout';
        truncate ${tables.join(', ')}`)
    } catch (error) {
      if (!isLockTimeout(error)) throw error
      const deletes = tables.map((table) => `delete from ${table}`).join('; ')
      await this.#client.query('rollback to savepoint unchanged')
      await runLongStatement(this.#client, this.#options, deletes)
    }
  }

  /**
   * Calls `run` in a transaction. On failure, rejects with a ReadSideError, and another restoration can resume where
   * this one stopped.
   */
  async #transaction(run: () => Promise<void>): Promise<void> {
    try {
      await this.#client.query('begin')
      const { rows } = await this.#client.query<{ boot: string }>(`select boot from "${this.#schema}".mark for update`)
      if (Number(rows[0]?.boot) !== this.#boot)
        throw new ReadSideError('fenced', `another process has taken over the read side ${this.#schema}: stop this one`)
      await run()
      await this.#client.query('commit')
    } catch (error) {
      await this.close()
      throw readSideErrorOf(error)
    }
  }
}

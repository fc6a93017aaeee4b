/**
 * Counts the rows of the tables, to detect lost rows (row-counts.ts). If rows were missing, the node would give wrong
 * answers, and would apply appends differently from its peers. So a wrong count stops the read side. Small tables are
 * counted when the read side is opened. After that, counting continues in the background.
 */
import { ReadSideError } from '@synod/events'
import { applySessionSettings, connectionOptions, PostgresClient } from '@synod/postgres-schema'
import type { QueryResult } from 'pg'
import { runLongStatement } from './long-statement.ts'
import type { CheckedOptions } from './postgres-read-side-options.ts'
import type { ReadPool } from './read-pool.ts'
import { damaged } from './row.ts'
import { checkCount, rowCounts } from './row-counts.ts'
import { tableNames, type TableName } from './tables.ts'

/**
 * Tables above this size are not counted during `open`, so that counting does not delay the start by much. The
 * exception is a table whose last count was wrong.
 */
const smallTableBytesMax = 64 * 1024 * 1024
/**
 * How long to wait after `open` before counting the rows of a table that is larger than `smallTableBytesMax`. By then,
 * the node has usually caught up.
 */
const largeTableDelayMs = 60_000
/** If a background count cannot be completed, it is repeated after this delay. */
const retryDelayMs = 3_600_000

/** The result of a count, with the columns of the mark. `found` is null if the table was too large to count. */
type CountColumns = Readonly<Record<string, string | null> & { found: string | null; expected: string | null }>

export class RowChecker {
  readonly #options: CheckedOptions
  readonly #reads: ReadPool
  #boot = 0
  /** A table has no timer while its count is queued or running. */
  readonly #timers = new Map<TableName, NodeJS.Timeout>()
  /** Background counts run one at a time. */
  #queue = Promise.resolve()
  #isClosed = false
  #client: PostgresClient | undefined
  readonly counters = { read_side_tables_counted: 0, read_side_counts_failed: 0 }

  constructor(options: CheckedOptions, reads: ReadPool) {
    this.#options = options
    this.#reads = reads
  }

  /**
   * Counts the rows of each small table, and schedules the background check. Throws a ReadSideError `damaged` if a
   * count is wrong. `suspect` is the table whose count was wrong before the restart. Its rows are counted even if it is
   * large.
   */
  async start(boot: number, suspect: string | null): Promise<void> {
    const { rowCheckIntervalMs } = this.#options
    if (rowCheckIntervalMs === 0) return
    this.#boot = boot
    const counted = new Set<TableName>()
    for (const table of tableNames) {
      if (await this.#check(table, table === suspect ? 'any' : 'small')) counted.add(table)
      else if (table === suspect) throw damaged(`the table ${table} had lost rows, and could not be counted again`)
    }
    for (const table of tableNames) this.#schedule(table, counted.has(table) ? rowCheckIntervalMs : largeTableDelayMs)
  }

  /** Counts all tables in the background, without waiting for the interval. */
  checkNow(): void {
    for (const table of this.#timers.keys()) this.#schedule(table, 0)
  }

  close(): void {
    this.#isClosed = true
    for (const timer of this.#timers.values()) clearTimeout(timer)
    this.#client?.cut()
  }

  /** Schedules the next count of a table. The delay varies a little, so that the nodes do not all count at once. */
  #schedule(table: TableName, delayMs: number): void {
    const { rowCheckIntervalMs } = this.#options
    if (this.#isClosed) return
    const enqueue = (): void => {
      this.#timers.delete(table)
      this.#queue = this.#queue.then(() => this.#checkInBackground(table))
    }
    clearTimeout(this.#timers.get(table))
    this.#timers.set(table, setTimeout(enqueue, Math.min(delayMs, rowCheckIntervalMs) * (1 - Math.random() / 10)).unref())
  }

  async #checkInBackground(table: TableName): Promise<void> {
    try {
      const isCounted = await this.#check(table, 'any')
      this.#schedule(table, isCounted ? this.#options.rowCheckIntervalMs : retryDelayMs)
    } catch (error) {
      if (!this.#isClosed) this.#reads.failed(error)
      this.close()
    }
  }

  /** Counts the table, unless `size` is 'small' and the table is large. Returns whether it was counted. */
  async #check(table: TableName, size: 'small' | 'any'): Promise<boolean> {
    if (this.#isClosed) return false
    const text = countStatement(this.#options.schema, this.#boot, table, size === 'any' ? Number.MAX_SAFE_INTEGER : smallTableBytesMax)
    try {
      const [row] = (await (size === 'any' ? this.#longQuery(text) : this.#reads.pool.query<CountColumns>(text))).rows
      if (row === undefined || row.found === null) return false
      checkCount(table, Number(row.found), row.expected)
      if (row.expected === null) await this.#updateMark(`${table}_base = ${Number(row.found) - Number(row[`${table}_added`])}`)
      if (row['suspect'] === table) await this.#updateMark('suspect = null')
      this.counters.read_side_tables_counted++
      return true
    } catch (error) {
      if (error instanceof ReadSideError) {
        await this.#updateMark(`suspect = '${table}'`).catch(() => {}) // report the damage even if this fails
        throw error
      }
      // The count could not be completed, which is no reason to stop the read side. A lost connection or an unreadable
      // page makes reads fail, but does not make them give wrong answers.
      this.counters.read_side_counts_failed++
      return false
    }
  }

  async #updateMark(assignment: string): Promise<void> {
    await this.#reads.pool.query(`update "${this.#options.schema}".mark set ${assignment} where boot = ${this.#boot}`)
  }

  /** Runs a statement on a connection of its own, so that it delays no read. */
  async #longQuery(text: string): Promise<QueryResult<CountColumns>> {
    const client = new PostgresClient(connectionOptions(this.#options, 'synod-events-count'))
    this.#client = client
    try {
      await client.connect()
      await applySessionSettings(client, { max_parallel_workers_per_gather: '0' })
      return await runLongStatement(client, this.#options, text)
    } finally {
      await client.end()
    }
  }
}

/** One statement reads both the table and the mark, so a concurrent flush cannot make them disagree. */
function countStatement(schema: string, boot: number, table: TableName, bytesMax: number): string {
  const { unit, expected } = rowCounts[table]
  // With `count(*)`, Postgres might read just the index, which still has entries for the lost rows.
  const count = `select ${unit === 'events' ? 'coalesce(sum(count), 0)' : 'count(ctid)'} from "${schema}".${table}`
  return `select *, ${expected} as expected, case when pg_relation_size('"${schema}".${table}') <= ${bytesMax} then (${count}) end as found
    from "${schema}".mark where boot = ${boot}`
}

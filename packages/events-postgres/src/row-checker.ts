/**
 * Counts the rows of the tables, to find out whether any have vanished (row-counts.ts). Without those rows, the node
 * would give wrong answers, and would apply appends differently from its peers. So a wrong count stops the read side.
 * Small tables are counted when the read side is opened. All tables are counted regularly in the background.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { ReadSideError } from '@synod/events'
import { applySessionSettings, connectionOptions, PostgresClient } from '@synod/postgres-schema'
import type { QueryResult } from 'pg'
import { runLongStatement } from './long-statement.ts'
import type { CheckedOptions } from './postgres-read-side-options.ts'
import type { ReadPool } from './read-pool.ts'
import { checkCount, rowCounts } from './row-counts.ts'
import type { TableName } from './tables.ts'

/** The table `slots` is left out. Its rows have no gaps between them, so a read that needs a missing row fails. */
const checkedTables = ['cells', 'keys', 'streams', 'runs', 'postings'] as const
/** Only tables up to this size are counted during `open`, so that counting does not delay the start by much. */
const smallTableBytesMax = 64 * 1024 * 1024
/** Larger tables are first counted this long after `open`, when the node has usually caught up. */
const largeTableDelayMs = 60_000

/** `found` is null if the table was too large to count. The result also has the columns of the mark. */
type CountColumns = Readonly<Record<string, string | null> & { found: string | null; expected: string | null }>

export class RowChecker {
  readonly #options: CheckedOptions
  readonly #reads: ReadPool
  readonly #closed = new AbortController()
  #client: PostgresClient | undefined
  readonly counters = { read_side_tables_counted: 0, read_side_counts_failed: 0 }

  constructor(options: CheckedOptions, reads: ReadPool) {
    this.#options = options
    this.#reads = reads
  }

  /** Counts the small tables, and starts the background check. Throws a ReadSideError `damaged` if a count is wrong. */
  async start(boot: number): Promise<void> {
    const { rowCheckIntervalMs: intervalMs } = this.#options
    if (intervalMs === 0) return
    for (const table of checkedTables) await this.#check(boot, table, smallTableBytesMax, (text) => this.#reads.pool.query(text))
    const isComplete = this.counters.read_side_tables_counted === checkedTables.length
    this.#checkRegularly(boot, isComplete ? intervalMs : Math.min(intervalMs, largeTableDelayMs)).catch((error: unknown) => {
      if (!this.#closed.signal.aborted) this.#reads.failed(error)
    })
  }

  close(): void {
    this.#closed.abort()
    this.#client?.cut()
  }

  async #checkRegularly(boot: number, firstDelayMs: number): Promise<never> {
    for (let delayMs = firstDelayMs; ; delayMs = this.#options.rowCheckIntervalMs) {
      await sleep(delayMs, undefined, { signal: this.#closed.signal, ref: false })
      for (const table of checkedTables) await this.#check(boot, table, Number.MAX_SAFE_INTEGER, (text) => this.#queryInBackground(text))
    }
  }

  async #check(
    boot: number,
    table: TableName,
    bytesMax: number,
    query: (text: string) => Promise<QueryResult<CountColumns>>,
  ): Promise<void> {
    const { schema } = this.#options
    try {
      const [row] = (await query(countStatement(schema, boot, table, bytesMax))).rows
      if (row === undefined || row.found === null) return
      checkCount(table, Number(row.found), row.expected)
      if (row.expected === null) {
        const base = Number(row.found) - Number(row[`${table}_added`])
        await this.#reads.pool.query(`update "${schema}".mark set ${table}_base = ${base} where boot = ${boot}`)
      }
      this.counters.read_side_tables_counted++
    } catch (error) {
      if (error instanceof ReadSideError) throw error
      // A lost connection or an unreadable page causes no wrong answers, because the reads that it affects fail too.
      this.counters.read_side_counts_failed++
    }
  }

  /** Runs a statement on a connection of its own, so that it delays no read. */
  async #queryInBackground(text: string): Promise<QueryResult<CountColumns>> {
    this.#closed.signal.throwIfAborted()
    const client = new PostgresClient(connectionOptions(this.#options, 'synod-events-count'))
    this.#client = client
    try {
      await client.connect()
      await applySessionSettings(client, { max_parallel_workers_per_gather: '0' })
      // Make Postgres stop counting when the connection is closed. Postgres on Windows refuses this setting.
      await client.query('set client_connection_check_interval = 500').catch(() => {})
      return await runLongStatement(client, this.#options, text)
    } finally {
      await client.end()
    }
  }
}

/** One statement reads both the table and the mark, so a concurrent flush cannot make them disagree. */
function countStatement(schema: string, boot: number, table: TableName, bytesMax: number): string {
  const { unit, expected } = rowCounts[table]
  // With `count(*)`, Postgres could read only the index, which still has entries for the lost rows.
  const count = `select ${unit === 'events' ? 'coalesce(sum(count), 0)' : 'count(ctid)'} from "${schema}".${table}`
  return `select *, ${expected} as expected, case when pg_relation_size('"${schema}".${table}') <= ${bytesMax} then (${count}) end as found
    from "${schema}".mark where boot = ${boot}`
}

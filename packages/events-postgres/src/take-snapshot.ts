/**
 * Takes a snapshot of the state as of the last flush. Everything is read in a single repeatable-read transaction, so
 * flushes can continue in the meantime without affecting the snapshot. The transaction delays vacuum, but that matters
 * little, because few rows are ever updated or deleted. The snapshot is split into pages. They are stored in a separate
 * table, which is unlogged and therefore writes no WAL. This table is dropped when the snapshot is released, or else
 * when the read side is next opened. If another session holds a lock on the table, the table is kept, and the next
 * snapshot reuses it.
 */
import { applySessionSettings, connectionOptions, copyOut, dropUnlessLocked, PostgresClient } from '@synod/postgres-schema'
import type { Bytes } from '@synod/codec'
import { ReadSideError, snapshotHeader } from '@synod/events'
import type { MachineSnapshot } from '@synod/log'
import type pg from 'pg'
import { copyPages, countIn, form } from './copy-pages.ts'
import { checkMark, markColumns, markOf, type OwnedMark } from './mark.ts'
import type { CheckedOptions } from './postgres-read-side-options.ts'
import type { ReadPool } from './read-pool.ts'
import { checkCount, rowCounts } from './row-counts.ts'
import { copyStatement, tableNames, type TableName } from './tables.ts'

const expectedCounts = tableNames.map((table) => `${rowCounts[table].expected} as ${table}_expected`).join(', ')

/**
 * How long to wait for the lock on the table of pages when a snapshot is released. Autovacuum gives up its own lock
 * only after another session has waited for a second.
 */
const releaseWaitMs = 2000

/**
 * Takes a snapshot and calls `onPage` with each page. If `onPage` rejects, its error is passed on. Any other failure is
 * a ReadSideError.
 */
export async function takeSnapshot(
  options: CheckedOptions,
  reads: ReadPool,
  expected: OwnedMark,
  onPage: (page: Bytes) => Promise<void>,
): Promise<MachineSnapshot> {
  const { schema, statementTimeoutMs } = options
  const { query_timeout: _, ...connection } = connectionOptions(options, 'synod-events-snapshot')
  const client = new PostgresClient(connection)
  // Copying a table may take arbitrarily long, so the timeout applies to each page and not to each query.
  const startTimer = (): NodeJS.Timeout =>
    setTimeout(
      () => client.cut(new Error(`no page of the snapshot arrived within ${statementTimeoutMs} ms (statementTimeoutMs)`)),
      statementTimeoutMs,
    )
  let timer = startTimer()
  let isInCallback = false
  try {
    await client.connect()
    // The transaction is idle for as long as `onPage` takes.
    await applySessionSettings(client, { idle_in_transaction_session_timeout: '0' })
    await client.query(
      (await dropPages(client, schema))
        ? `create unlogged table "${schema}".snapshot_pages (number integer primary key, bytes bytea not null);
          alter table "${schema}".snapshot_pages alter column bytes set storage external`
        : `delete from "${schema}".snapshot_pages`,
    )
    await client.query('begin transaction isolation level repeatable read, read only')
    const { rows } = await client.query(`select ${markColumns}, settings, ${expectedCounts} from "${schema}".mark`)
    const { boot, mark } = markOf(rows[0])
    checkMark(schema, { boot, mark }, expected)
    let pageCount = 0
    for (const table of tableNames) {
      let found = 0
      for await (const page of copyPages(table, client.query(copyOut(copyStatement(schema, table, 'to stdout'))))) {
        found += countIn(table, page)
        clearTimeout(timer)
        await reads.pool.query(`insert into "${schema}".snapshot_pages (number, bytes) values ($1, $2)`, [pageCount++, page])
        isInCallback = true
        await onPage(page)
        isInCallback = false
        timer = startTimer()
      }
      checkCount(table, found, (rows[0] as Record<`${TableName}_expected`, string | null>)[`${table}_expected`])
    }
    const { settings } = rows[0] as { readonly settings: string }
    return {
      slot: mark.slot,
      header: snapshotHeader({ form, settings, mark }),
      page: (pageNumber) => readPage(reads, schema, pageNumber),
      release: async () => {
        await dropPages(reads.pool, schema, releaseWaitMs).catch((error: unknown) => {
          throw reads.readFailed(error)
        })
      },
    }
  } catch (error) {
    await dropPages(reads.pool, schema, releaseWaitMs).catch(() => {}) // on failure, the next `open` drops them
    throw isInCallback ? error : reads.readFailed(error)
  } finally {
    await client.end().catch(() => {}) // an error is harmless: every change has been answered
    clearTimeout(timer)
  }
}

/** Drops the table of snapshot pages. Returns false if that is not possible because another session has locked it. */
export function dropPages(client: Pick<pg.ClientBase, 'query'>, schema: string, waitMs?: number): Promise<boolean> {
  return dropUnlessLocked(client, `"${schema}".snapshot_pages`, waitMs)
}

async function readPage(reads: ReadPool, schema: string, pageNumber: number): Promise<Bytes> {
  const rows = await reads.copy(`select bytes from "${schema}".snapshot_pages where number = ${pageNumber}`)
  const page = rows[0]?.[0]
  if (page === undefined) throw new ReadSideError('closed', `the snapshot has no page ${pageNumber}, or was released`)
  return page
}

/**
 * Runs statements that are slow on large tables, such as ANALYZE and DELETE. These statements have no timeout, because
 * a statement that timed out once would time out again on every startup. But a lost connection must still be detected,
 * and Postgres sends nothing until the statement ends. So a second connection regularly asks Postgres whether the
 * statement is still running.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { connectionOptions, PostgresClient } from '@synod/postgres-schema'
import type { QueryResult } from 'pg'
import type { CheckedOptions } from './postgres-read-side-options.ts'

/**
 * The longest delay that a timer allows. It stands in for "no timeout", because pg cannot turn off the timeout for a
 * single statement.
 */
const timerMsMax = 2 ** 31 - 1

/** Runs a statement for as long as Postgres works on it. Errors from pg are passed on. */
export async function runLongStatement(client: PostgresClient, options: CheckedOptions, text: string): Promise<QueryResult> {
  const { rows } = await client.query<{ pid: number }>('select pg_backend_pid() as pid')
  const answered = new AbortController()
  untilLost(rows[0]!.pid, options, answered.signal).then(
    () => client.cut(new Error('a statement is no longer running in Postgres, but its answer has not arrived')),
    () => {}, // the statement was answered
  )
  try {
    const statement = { text, query_timeout: timerMsMax }
    return await client.query(statement)
  } finally {
    answered.abort()
  }
}

/**
 * Resolves when two consecutive checks have found that the session is idle or has ended. One check is not enough,
 * because the statement's result may still be on its way. Rejects if the signal aborts first.
 */
async function untilLost(pid: number, options: CheckedOptions, signal: AbortSignal): Promise<void> {
  for (let stopsInARow = 0; stopsInARow < 2;) {
    await sleep(options.statementTimeoutMs, undefined, { signal })
    stopsInARow = (await hasStopped(pid, options)) ? stopsInARow + 1 : 0
  }
  signal.throwIfAborted()
}

/** Whether Postgres reports that the session is idle or has ended. Returns false if the check itself fails. */
async function hasStopped(pid: number, options: CheckedOptions): Promise<boolean> {
  const client = new PostgresClient(connectionOptions(options, 'synod-events-watch'))
  try {
    await client.connect()
    const { rows } = await client.query<{ state: string | null }>('select state from pg_stat_activity where pid = $1', [pid])
    return rows.every(({ state }) => state?.startsWith('idle'))
  } catch {
    return false // the statement may be running, for example on a server that has no free connection
  } finally {
    await client.end()
  }
}

import { connectionOptions } from '@synod/postgres-schema'
import { Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import pg from 'pg'
import { storeErrorOf } from './postgres-failure.ts'
import type { CheckedOptions } from './postgres-log-store-options.ts'
import { refuseUnsafeSettings } from './safe-settings.ts'

/**
 * A connection whose session settings have been set explicitly. It can be closed immediately, even while it is waiting
 * for Postgres.
 */
export interface WriteConnection {
  readonly client: pg.Client
  /** Closes the connection without waiting. The outcome of a running statement is unknown. */
  cut(): void
  /** Ends the session. Waits at most one second for it to close. */
  end(): Promise<void>
}

/**
 * Settings that the session must not inherit from the server, the database or the role. These settings also allow only
 * index scans, which read in order and can stop early. Without this restriction, Postgres could plan a full scan or
 * sort while a table is empty, and still use that plan when the table is large.
 */
const sessionSettings: Readonly<Record<string, string>> = {
  synchronous_commit: 'on',
  default_transaction_isolation: 'read committed',
  default_transaction_read_only: 'off',
  statement_timeout: '0',
  lock_timeout: '0',
  transaction_timeout: '0',
  idle_session_timeout: '0',
  idle_in_transaction_session_timeout: '60s',
  plan_cache_mode: 'force_generic_plan',
  enable_seqscan: 'off',
  enable_bitmapscan: 'off',
  jit: 'off',
  bytea_output: 'hex',
}

/** Applies the settings above, except for those that this version of Postgres does not have. */
export async function applySessionSettings(client: pg.ClientBase): Promise<void> {
  await client.query(
    `select set_config(given.name, given.value, false)
     from unnest($1::text[], $2::text[]) as given (name, value) join pg_settings s on s.name = given.name`,
    [Object.keys(sessionSettings), Object.values(sessionSettings)],
  )
}

/** Opens a connection for writes. Rejects with a pg error, or with a StoreError `unsafe_settings`. */
export async function connectForWriting(
  options: Pick<CheckedOptions, 'connectionString' | 'statementTimeoutMs'>,
  warn: (message: string) => void = () => {},
): Promise<WriteConnection> {
  const socket = new Socket()
  const client = new pg.Client({
    ...connectionOptions(options, 'synod-log-write'),
    stream: () => socket,
  })
  client.on('error', () => {}) // the current or the next statement reports the error
  const cut = (): void => {
    socket.destroy()
  }
  try {
    await client.connect()
    await refuseUnsafeSettings(client, warn)
    await applySessionSettings(client)
    const end = async (): Promise<void> => {
      await Promise.race([client.end().catch(() => {}), sleep(1000, undefined, { ref: false })]) // closed below in any case
      cut()
    }
    return { client, cut, end }
  } catch (error) {
    cut()
    throw error
  }
}

/**
 * Calls `run` with a new connection, and closes the connection afterwards. Rejects with a StoreError or a RangeError.
 */
export async function withConnection(settings: CheckedOptions, run: (client: pg.Client) => Promise<void>): Promise<void> {
  try {
    const connection = await connectForWriting(settings)
    try {
      await run(connection.client)
    } finally {
      await connection.end()
    }
  } catch (error) {
    throw error instanceof RangeError ? error : storeErrorOf(error)
  }
}

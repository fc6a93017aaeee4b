import { applySessionSettings, connectionOptions, refuseUnsafeSettings } from '@synod/postgres-schema'
import { Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { StoreError } from '@synod/log'
import pg from 'pg'
import { storeErrorOf } from './postgres-failure.ts'
import type { StoreSettings } from './postgres-log-store-options.ts'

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

/** Opens a connection for writes. Rejects with a pg error, or with a StoreError `unsafe_settings` or `damaged`. */
export async function connectForWriting(options: StoreSettings, warn?: (message: string) => void): Promise<WriteConnection> {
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
    await refuseUnsafeSettings(client, (message) => new StoreError('unsafe_settings', message), warn)
    // Shorten the idle timeout. If Postgres does not notice that this connection is lost, the open transaction keeps
    // the fence row locked. That transaction must end before the writer gives up, which it does after 20 seconds by
    // default.
    await applySessionSettings(client, { idle_in_transaction_session_timeout: '10s' })
    await options.refuseSetBack(client)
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
export async function withConnection(settings: StoreSettings, run: (client: pg.Client) => Promise<void>): Promise<void> {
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

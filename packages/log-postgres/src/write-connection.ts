import { applySessionSettings, connectionOptions, PostgresClient, refuseUnsafeSettings } from '@synod/postgres-schema'
import { StoreError } from '@synod/log'
import { storeErrorOf } from './postgres-failure.ts'
import type { StoreSettings } from './postgres-log-store-options.ts'

/** Opens a connection for writes. Rejects with a pg error, or with a StoreError `unsafe_settings` or `damaged`. */
export async function connectForWriting(options: StoreSettings, warn?: (message: string) => void): Promise<PostgresClient> {
  const client = new PostgresClient(connectionOptions(options, 'synod-log-write'))
  try {
    await client.connect()
    await refuseUnsafeSettings(client, (message) => new StoreError('unsafe_settings', message), warn)
    // Shorten the idle timeout. If Postgres does not notice that this connection is lost, the open transaction keeps
    // the fence row locked. That transaction must end before the writer gives up. By default, the writer gives up after
    // 20 seconds.
    await applySessionSettings(client, { idle_in_transaction_session_timeout: '10s' })
    await options.refuseSetBack(client)
    return client
  } catch (error) {
    client.cut()
    throw error
  }
}

/**
 * Calls `run` with a new connection, and closes the connection afterwards. Rejects with a StoreError or a RangeError.
 */
export async function withConnection(settings: StoreSettings, run: (client: PostgresClient) => Promise<void>): Promise<void> {
  try {
    const connection = await connectForWriting(settings)
    try {
      await run(connection)
    } finally {
      await connection.end()
    }
  } catch (error) {
    throw error instanceof RangeError ? error : storeErrorOf(error)
  }
}

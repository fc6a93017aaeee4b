import { StoreError } from '@synod/log'
import { checkOptions as check } from '@synod/postgres-schema'
import type { ClientBase } from 'pg'

export interface PostgresLogStoreOptions {
  /** `postgres://user:password@host:port/database`. The user must be allowed to create the schema. */
  readonly connectionString: string
  /**
   * The schema of this store, which must contain nothing else. It is created if it does not exist. Default `synod_log`.
   */
  readonly schema?: string
  /**
   * The maximum number of connections for reading, at least 2. If all of them are in use, readers wait. Writing,
   * reclaiming and repairing each use one more connection. Default 4.
   */
  readonly readConnectionsMax?: number
  /**
   * The maximum number of bytes in writes that are not durable yet. If there are more, the disk is too slow, and the
   * store fails as `unavailable`. Default 512 MiB.
   */
  readonly outstandingBytesMax?: number
  /**
   * A new piece of the log is started when the current piece takes up this many bytes on disk. Disk space is freed one
   * whole piece at a time. Default 256 MiB.
   */
  readonly pieceBytes?: number
  /**
   * How long writes and reads are retried after a connection is lost, in milliseconds. After that, they fail as
   * `unavailable`. Default 20,000.
   */
  readonly reconnectTimeoutMs?: number
  /** How long one statement may take before its connection is considered lost, in milliseconds. Default 30,000. */
  readonly statementTimeoutMs?: number
}

export type CheckedOptions = Required<PostgresLogStoreOptions>

export interface StoreSettings extends CheckedOptions {
  /** Must be called before a new connection is used. Rejects if the database has lost commits of this process. */
  readonly refuseSetBack: (client: ClientBase) => Promise<void>
}

const defaults = {
  schema: 'synod_log',
  readConnectionsMax: 4,
  outstandingBytesMax: 512 * 1024 * 1024,
  pieceBytes: 256 * 1024 * 1024,
  reconnectTimeoutMs: 20_000,
  statementTimeoutMs: 30_000,
}

/** Validates the options. Throws a StoreError `invalid_options` that names the invalid option. */
export function checkOptions(given: unknown): CheckedOptions {
  // `open` needs two connections of the pool: it locks the fence row on one of them, and reads slots on the other.
  return check(given, defaults, invalid, { readConnectionsMax: 2 })
}

function invalid(name: string, wanted: string): StoreError {
  return new StoreError('invalid_options', `option ${name} of the Postgres log store is invalid: it must be ${wanted}`)
}

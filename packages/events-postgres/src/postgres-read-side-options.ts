import { ReadSideError } from '@synod/events'
import { checkOptions as check } from '@synod/postgres-schema'

export interface PostgresReadSideOptions {
  /**
   * `postgres://user:password@host:port/database`. The user must be allowed to create the schema. The database may be
   * the same one that holds the log.
   */
  readonly connectionString: string
  /**
   * The schema of this read side, which must contain nothing else. It is created if it does not exist. Default
   * `synod_events`.
   */
  readonly schema?: string
  /**
   * The maximum number of connections for reading. If all of them are in use, further reads wait. Flushes use one more
   * connection. Default 4.
   */
  readonly readConnectionsMax?: number
  /**
   * How long a flush or a read is retried after its connection is lost, in milliseconds. After that, it fails as
   * `unavailable`. Default 20,000.
   */
  readonly reconnectTimeoutMs?: number
  /** How long one statement may take before its connection is considered lost, in milliseconds. Default 30,000. */
  readonly statementTimeoutMs?: number
  /**
   * How often the tables are checked for rows that a disk has lost, in milliseconds. 0 turns off both the periodic
   * check and the check at startup. Taking a snapshot still checks each table whose expected row count is known.
   * Default 86,400,000 (a day).
   */
  readonly rowCheckIntervalMs?: number
}

export type CheckedOptions = Required<PostgresReadSideOptions>

const defaults = {
  schema: 'synod_events',
  readConnectionsMax: 4,
  reconnectTimeoutMs: 20_000,
  statementTimeoutMs: 30_000,
  rowCheckIntervalMs: 86_400_000,
}

/** Validates the options. If one is invalid, throws a ReadSideError `invalid_options` that names it. */
export function checkOptions(given: unknown): CheckedOptions {
  return check(given, defaults, invalid, { rowCheckIntervalMs: 0 })
}

function invalid(name: string, wanted: string): ReadSideError {
  return new ReadSideError('invalid_options', `option ${name} of the Postgres read side is invalid: it must be ${wanted}`)
}

/**
 * A ProjectionStore for SQL databases. It keeps one row for each version of a projection, in a table that it creates.
 *
 * Every `save` and `renew` starts its transaction by updating that row. The update only succeeds if the row still
 * contains the lease and the last saved position. The row then stays locked until the transaction ends, so no other
 * instance can take over in the meantime. Checking the position also detects an earlier transaction that was silently
 * rolled back, for instance because `write` ignored a failed statement.
 */
import { randomUUID } from 'node:crypto'
import { messageOf } from '@synod/client/internal'
import {
  LeaseLostError,
  type LeaseOptions,
  type ProjectionLease,
  type ProjectionStore,
  type SavedPosition,
  type VersionState,
} from './projection-store.ts'

export type SqlRow = Readonly<Record<string, unknown>>

/** Runs transactions. `Db` is what a projection writes with, for instance a connection. */
export interface SqlClient<Db> {
  /** Commits when the function's promise resolves, and rolls back when it rejects. */
  transaction<R>(run: (db: Db) => Promise<R>): Promise<R>
  /** Runs one statement with the parameters `$1`, `$2`…, and returns its rows. */
  query(db: Db, text: string, values: readonly (string | number | bigint | null)[]): Promise<readonly SqlRow[]>
}

export interface SqlDialect {
  /**
   * An SQL expression for the database's current time in milliseconds. The value must keep advancing during a
   * transaction.
   */
  readonly now: string
  /** A statement that lets only one transaction at a time create the table. */
  readonly lockSchema?: string
  /**
   * Returns an SQL expression that sets an idle timeout: the database ends the current transaction if the client
   * process does nothing for this long.
   */
  readonly idleTimeoutSql?: (milliseconds: number) => string
}

const table = 'synod_projection'
/** The alias has no underscore, because a client may convert the names in its results to camel case. */
const liveColumn = 'is_live as live'
const schema = `create table if not exists ${table} (
  name text not null,
  version integer not null,
  position bigint not null,
  checkpoint text,
  is_live integer not null,
  owner text,
  leased_until bigint not null,
  primary key (name, version)
)`

export class SqlProjectionStore<Db> implements ProjectionStore<Db> {
  readonly #client: SqlClient<Db>
  readonly #dialect: SqlDialect
  #hasTable = false

  constructor(client: SqlClient<Db>, dialect: SqlDialect) {
    this.#client = client
    this.#dialect = dialect
  }

  async acquire(options: LeaseOptions<Db>): Promise<ProjectionLease<Db> | undefined> {
    await this.#ensureTable()
    const { name, version, leaseMs, create } = options
    const owner = randomUUID()
    const { now } = this.#dialect
    const idleTimeoutSql = idleTimeout(this.#dialect, leaseMs)
    const row = await this.#client.transaction(async (db) => {
      const added = await this.#client.query(
        db,
        `insert into ${table} (name, version, position, is_live, leased_until)
        select cast($1 as text), cast($2 as integer), 0, case when exists (select 1 from ${table} where name = $1) then 0 else 1 end, 0
        where true on conflict do nothing returning ${idleTimeoutSql}`,
        [name, version],
      )
      if (added.length > 0) await create(db)
      const [taken] = await this.#client.query(
        db,
        `update ${table} set owner = $1, leased_until = ${now} + ${leaseMs}
        where name = $2 and version = $3 and leased_until < ${now} returning position, checkpoint, ${liveColumn}, ${idleTimeoutSql}`,
        [owner, name, version],
      )
      return taken
    })
    if (row === undefined) return undefined
    return new SqlLease(this.#client, this.#dialect, options, owner, row)
  }

  async versions(name: string): Promise<readonly VersionState[]> {
    await this.#ensureTable()
    const statement = `select version, position, ${liveColumn} from ${table} where name = $1 order by version desc`
    const rows = await this.#client.transaction((db) => this.#client.query(db, statement, [name]))
    return rows.map((row) => ({ version: Number(row.version), position: toPosition(row), isLive: Number(row.live) === 1 }))
  }

  /**
   * Runs `#createTable`, unless an earlier run has succeeded. Concurrent calls do not share a run, because a handler on
   * SQLite would then wait forever for a run that is queued behind its own transaction.
   */
  async #ensureTable(): Promise<void> {
    if (!this.#hasTable) await this.#createTable()
    this.#hasTable = true
  }

  /** Checks whether the table exists before creating it, because the service may lack permission to create tables. */
  async #createTable(): Promise<void> {
    const whyUnreadable = await this.#client
      .transaction((db) => this.#client.query(db, `select name from ${table} limit 0`, []))
      .then(() => undefined, messageOf)
    if (whyUnreadable === undefined) return
    await this.#client.transaction(async (db) => {
      if (this.#dialect.lockSchema !== undefined) await this.#client.query(db, this.#dialect.lockSchema, [])
      await this.#client.query(db, schema, []).catch((cause: unknown) => {
        throw new Error(
          `the table ${table} can be neither read (${whyUnreadable}) nor created (${messageOf(cause)}): connect to a writable database, as a role that may create and use this table (docs/projections.md)`,
          { cause },
        )
      })
    })
  }
}

class SqlLease<Db> implements ProjectionLease<Db> {
  readonly start: SavedPosition
  readonly #client: SqlClient<Db>
  readonly #options: LeaseOptions<Db>
  readonly #dialect: SqlDialect
  readonly #owner: string
  #position: bigint
  #isLive: boolean
  /** True if this version did not go live at the last save because a live version was further ahead. */
  #wasBehind = false

  constructor(client: SqlClient<Db>, dialect: SqlDialect, options: LeaseOptions<Db>, owner: string, row: SqlRow) {
    this.#client = client
    this.#dialect = dialect
    this.#options = options
    this.#owner = owner
    this.#position = toPosition(row)
    this.#isLive = Number(row.live) === 1
    this.start = { position: this.#position, checkpoint: typeof row.checkpoint === 'string' ? row.checkpoint : undefined }
  }

  async save({ position, checkpoint }: SavedPosition, hasCaughtUp: boolean, write: (db: Db) => Promise<void>): Promise<void> {
    const isLive = await this.#client.transaction(async (db) => {
      await this.#renewAndSet(db, ['position = $5', 'checkpoint = $6'], [position, checkpoint ?? null])
      if (this.#wasBehind) await this.#holdBackLive(db, position)
      await write(db)
      return this.#isLive || (hasCaughtUp && (await this.#makeLive(db, position, checkpoint)))
    })
    this.#position = position
    this.#isLive = isLive
    this.#wasBehind = hasCaughtUp && !isLive
  }

  async renew(): Promise<void> {
    await this.#client.transaction((db) => this.#renewAndSet(db, [], []))
  }

  async release(): Promise<void> {
    const { name, version, leaseMs } = this.#options
    const statement = `update ${table} set leased_until = 0 where name = $1 and version = $2 and owner = $3
      returning ${idleTimeout(this.#dialect, leaseMs)}`
    await this.#client.transaction((db) => this.#client.query(db, statement, [name, version, this.#owner]))
  }

  /**
   * Locks the live versions that have not passed this position, so that they cannot pass it while the handlers run.
   * Without the lock, a new version with slower handlers could never take over while events keep arriving.
   */
  async #holdBackLive(db: Db, position: bigint): Promise<void> {
    const statement = `update ${table} set is_live = 1 where name = $1 and is_live = 1 and position <= $2`
    await this.#client.query(db, statement, [this.#options.name, position])
  }

  /**
   * Makes this version live, unless a version that is already live has reached a later position in the same log. The
   * first statement locks the live versions until the transaction ends. Without that lock, one of them could advance in
   * the meantime. A reader could then see an event in that version, and a moment later not find it in this one.
   */
  async #makeLive(db: Db, position: bigint, checkpoint: string | undefined): Promise<boolean> {
    const { name, version } = this.#options
    const lockLive = `update ${table} set is_live = 1 where name = $1 and is_live = 1 returning position, checkpoint`
    const live = await this.#client.query(db, lockLive, [name])
    if (live.some((row) => toPosition(row) > position && logOf(row.checkpoint) === logOf(checkpoint))) return false
    await this.#client.query(db, `update ${table} set is_live = 1 where name = $1 and version = $2`, [name, version])
    return true
  }

  /** Renews the lease, and makes these changes to the version's row. @throws LeaseLostError */
  async #renewAndSet(db: Db, changes: readonly string[], values: readonly (string | bigint | null)[]): Promise<void> {
    const { name, version, leaseMs } = this.#options
    const rows = await this.#client.query(
      db,
      `update ${table} set ${[`leased_until = ${this.#dialect.now} + ${leaseMs}`, ...changes].join(', ')}
      where name = $1 and version = $2 and owner = $3 and position = $4
      returning ${idleTimeout(this.#dialect, leaseMs)}`,
      [name, version, this.#owner, this.#position, ...values],
    )
    if (rows.length === 0) throw new LeaseLostError(this.#options)
  }
}

/**
 * Returns an expression for a `returning` clause. If the dialect supports it, the expression limits how long the
 * transaction may be idle. Every transaction that locks a version's row needs this expression.
 */
function idleTimeout({ idleTimeoutSql }: SqlDialect, milliseconds: number): string {
  return idleTimeoutSql?.(milliseconds) ?? 'version'
}

/** Returns the identity of the log in a checkpoint such as `17@5ca1`. A restored cluster has a new identity. */
function logOf(checkpoint: unknown): string | undefined {
  return /@(\w+)/.exec(String(checkpoint))?.[1]
}

/** Database clients return large integers as a string, a number or a bigint. */
function toPosition({ position }: SqlRow): bigint {
  return BigInt(position as string | number | bigint)
}

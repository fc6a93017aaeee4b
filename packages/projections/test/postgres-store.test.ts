import { Socket } from 'node:net'
import { runStatement, testDatabase } from '@synod/local-servers'
import { postgresStore, type ProjectionStore } from '@synod/projections'
import { projectionStoreConformance, type ProjectionDatabase } from '@synod/projections/conformance'
import { CamelCasePlugin, CompiledQuery, Kysely, PostgresDialect, sql, type Transaction } from 'kysely'
import { Pool, type PoolClient } from 'pg'
import { expect, test, vi } from 'vitest'

type Tables = Readonly<Record<string, { readonly text: string }>>

projectionStoreConformance<PoolClient>({
  name: 'Postgres with pg',
  create: () =>
    openDatabase((pool) => ({
      store: () => postgresStore(pool),
      createTable: async (db, table) => {
        await db.query(`create table ${table} (id serial, text text)`)
      },
      insert: async (db, table, text) => {
        await db.query(`insert into ${table} (text) values ($1)`, [text])
      },
    })),
})

projectionStoreConformance<Transaction<Tables>>({
  name: 'Postgres with kysely',
  create: () =>
    openDatabase((pool) => {
      // This plugin also renames the columns in the store's own results.
      const kysely = new Kysely<Tables>({ dialect: new PostgresDialect({ pool }), plugins: [new CamelCasePlugin()] })
      return {
        store: () => kyselyStore(kysely),
        createTable: async (db, table) => {
          await sql`create table ${sql.table(table)} (id serial, text text)`.execute(db)
        },
        insert: async (db, table, text) => {
          await db.insertInto(table).values({ text }).execute()
        },
      }
    }),
})

test('a save fails if a statement failed, even if the handler ignored the error', async () => {
  const database = await openDatabase((pool) => ({
    store: () => postgresStore(pool),
    createTable: () => undefined,
    insert: () => undefined,
  }))
  const lease = await database.store().acquire({ name: 'seats', version: 1, leaseMs: 60_000, create: () => undefined })
  const ignoring = lease?.save({ position: 1n, checkpoint: '1@log' }, false, async (db) => {
    await db.query('select 1/0').catch(() => undefined)
  })
  await expect(ignoring).rejects.toThrow('rolled back')
  expect((await database.store().versions('seats'))[0]?.position).toBe(0n)
  await database.dispose()
})

test.each(['commit', 'rollback'])('a handler that ends the transaction with %s is reported', async (end) => {
  await using database = await testDatabase()
  const pool = new Pool({ connectionString: database.connectionString })
  const lease = await postgresStore(pool).acquire({ name: 'seats', version: 1, leaseMs: 60_000, create: () => undefined })
  const saving = lease?.save({ position: 1n, checkpoint: '1@log' }, false, async (db) => {
    await db.query(`begin; ${end}`)
  })
  await expect(saving).rejects.toThrow('must not begin, commit or roll back')
  await pool.end()
})

test('the error says what to do if the table of positions cannot be created', async () => {
  await using database = await testDatabase()
  const pool = new Pool({ connectionString: database.connectionString, options: '-c default_transaction_read_only=on' })
  const versions = postgresStore(pool).versions('seats')
  await expect(versions).rejects.toThrow(/synod_projection.*does not exist.*read-only.*writable database/)
  await pool.end()
})

test('no statement returns a column of type void, because Prisma refuses to read one', async () => {
  await using database = await testDatabase()
  const pool = new Pool({ connectionString: database.connectionString })
  const columnTypes: number[] = []
  await postgresStore<Pool>({
    transaction: (run) => run(pool),
    async query(db, text, values) {
      const { rows, fields } = await db.query<Tables[string]>(text, [...values])
      columnTypes.push(...fields.map(({ dataTypeID }) => dataTypeID))
      return rows
    },
  }).acquire({ name: 'seats', version: 1, leaseMs: 60_000, create: () => undefined })
  await pool.end()
  const voidType = 2278
  expect(columnTypes).not.toContain(voidType)
})

test.each(['repeatable read', 'serializable'])('an instance can wait for the lease if the default isolation level is %s', async (level) => {
  await using database = await testDatabase()
  await runStatement(database.connectionString, `alter database ${database.database} set default_transaction_isolation = '${level}'`)
  const pool = new Pool({ connectionString: database.connectionString })
  try {
    const store = postgresStore(pool)
    const options = { name: 'seats', version: 1, leaseMs: 600_000, create: () => undefined }
    const lease = await store.acquire(options)
    let waiting: Promise<unknown> | undefined
    await lease?.save({ position: 1n, checkpoint: '1@log' }, false, async () => {
      waiting = store.acquire(options).catch((error: unknown) => error)
      const blocked = `select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`
      await expect.poll(async () => (await pool.query(blocked)).rowCount, { timeout: 30_000 }).toBe(1)
    })
    expect(await waiting).toBeUndefined()
  } finally {
    await pool.end()
  }
})

test('a new version becomes live, even if the old one would save again during each of its transactions', async () => {
  await using database = await testDatabase()
  const pool = new Pool({ connectionString: database.connectionString })
  try {
    const store = postgresStore(pool)
    const acquire = async (version: number) => (await store.acquire({ name: 'seats', version, leaseMs: 600_000, create: () => undefined }))!
    const [old, next] = [await acquire(1), await acquire(2)]
    const at = (position: bigint) => ({ position, checkpoint: `${position}@log` })
    const blocked = `select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`
    /** Saves the new version while the old one tries to save too. Returns whether the old one had to wait. */
    const race = async (position: bigint, oldPosition: bigint): Promise<boolean> => {
      let saving: Promise<unknown> | undefined
      let isSaved = false
      let hadToWait = false
      await next.save(at(position), true, async () => {
        saving = old.save(at(oldPosition), true, async () => undefined).then(() => (isSaved = true))
        await expect.poll(async () => isSaved || (hadToWait = (await pool.query(blocked)).rowCount === 1)).toBe(true)
      })
      await saving
      return hadToWait
    }
    expect(await race(1n, 3n)).toBe(false)
    // The old version is not held up for a transaction that cannot replace it.
    expect(await race(2n, 4n)).toBe(false)
    await race(4n, 5n)
    expect((await store.versions('seats'))[0]).toEqual({ version: 2, position: 4n, isLive: true })
  } finally {
    await pool.end()
  }
})

test('an instance that pauses within a transaction does not keep the lease', async () => {
  const database = await openDatabase((pool) => ({
    store: () => postgresStore(pool),
    createTable: () => undefined,
    insert: () => undefined,
  }))
  const options = { name: 'seats', version: 1, create: () => undefined }
  // On a busy machine, `acquire` may fail, because this short lease is also its transaction's idle timeout.
  const paused = await vi.waitFor(() => database.store().acquire({ ...options, leaseMs: 200 }), 30_000)
  const resumed = Promise.withResolvers<void>()
  const saving = paused?.save({ position: 1n, checkpoint: '1@log' }, false, async (db) => {
    await resumed.promise
    await db.query('select 1')
  })
  saving?.catch(() => {}) // awaited below, but on a busy machine, the lease may be lost before the first statement
  await expect.poll(() => database.store().acquire({ ...options, leaseMs: 60_000 })).toMatchObject({ start: { position: 0n } })
  resumed.resolve()
  await expect(saving).rejects.toThrow()
  expect((await database.store().versions('seats'))[0]?.position).toBe(0n)
  await database.dispose()
})

test('the database limits how long an instance may pause while it releases the lease', async () => {
  await using database = await testDatabase()
  const pool = new Pool({ connectionString: database.connectionString })
  const kysely = new Kysely<Tables>({ dialect: new PostgresDialect({ pool }) })
  let limit: unknown
  const lease = await postgresStore<Transaction<Tables>>({
    transaction: (run) =>
      kysely.transaction().execute(async (db) => {
        const result = await run(db)
        limit = (await sql`show idle_in_transaction_session_timeout`.execute(db)).rows[0]
        return result
      }),
    query: async (db, text, values) => (await db.executeQuery<Tables[string]>(CompiledQuery.raw(text, [...values]))).rows,
  }).acquire({ name: 'seats', version: 1, leaseMs: 45_000, create: () => undefined })
  await lease?.release()
  await pool.end()
  expect(limit).toEqual({ idle_in_transaction_session_timeout: '45s' })
})

test('a connection that the server ends as soon as it is ready does not end the process', async () => {
  await using database = await testDatabase()
  const ready = Buffer.from([0x5a, 0, 0, 0, 5])
  const reason = Buffer.from('SFATAL\0C57P01\0Mthe server is shutting down\0\0')
  const ending = Buffer.concat([Buffer.from([0x45, 0, 0, 0, reason.length + 4]), reason])
  let endings = 0
  /** A socket that delivers the server’s ReadyForQuery message and a fatal error in the same chunk. */
  class EndingSocket extends Socket {
    override emit(event: string, ...given: unknown[]): boolean {
      const [data] = given
      if (event !== 'data' || endings > 0 || !(data as Buffer).includes(ready)) return super.emit(event, ...given)
      endings++
      return super.emit(event, Buffer.concat([data as Buffer, ending]))
    }
  }
  const pool = new Pool({ connectionString: database.connectionString, stream: () => new EndingSocket() })
  const uncaught: unknown[] = []
  const onUncaught = (error: unknown): void => void uncaught.push(error)
  process.prependListener('uncaughtException', onUncaught)
  const store = postgresStore(pool)
  await expect.poll(() => store.versions('seats').catch(() => undefined)).toEqual([])
  process.off('uncaughtException', onUncaught)
  expect(endings).toBe(1)
  expect(uncaught).toEqual([])
  await pool.end()
})

function kyselyStore(kysely: Kysely<Tables>): ProjectionStore<Transaction<Tables>> {
  return postgresStore({
    transaction: (run) => kysely.transaction().execute(run),
    query: async (db, text, values) => (await db.executeQuery<Tables[string]>(CompiledQuery.raw(text, [...values]))).rows,
  })
}

async function openDatabase<Db>(
  use: (pool: Pool) => Pick<ProjectionDatabase<Db>, 'store' | 'createTable' | 'insert'>,
): Promise<ProjectionDatabase<Db>> {
  const database = await testDatabase()
  const pool = new Pool({ connectionString: database.connectionString })
  return {
    ...use(pool),
    rows: async (table) => (await pool.query<{ text: string }>(`select text from ${table} order by id`)).rows.map(({ text }) => text),
    async dispose() {
      await pool.end()
      await database.drop()
    },
  }
}

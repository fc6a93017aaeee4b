import type { DatabaseIntrospector } from 'kysely'
import type { Migration } from 'kysely/migration'
import pg from 'pg'

const table = 'migration'

/**
 * Maps each migration's name to its SQL statements, in order. The statements run with the search path set to the
 * schema, so table names need no schema prefix.
 */
export type Migrations = Readonly<Record<string, string>>

/** Creates the error for a permanent problem with the schema, which restarting the node will not fix. */
type Refusal = (code: 'unknown_version' | 'invalid_options', message: string) => Error

/**
 * Applies the missing migrations in one transaction. Only one process migrates at a time. Throws the refusal
 * `unknown_version` if another build has applied migrations that this build does not know. Throws the refusal
 * `invalid_options` if the schema belongs to something else, or if the role lacks a privilege.
 */
export function migrate(pool: pg.Pool, schema: string, migrations: Migrations, refusal: Refusal): Promise<void> {
  return firstUseOfSchema(pool, schema, refusal, () => applyMissing(pool, schema, migrations, refusal))
}

/**
 * Calls `run`, which uses a schema that has not been checked yet. Throws the refusal `invalid_options` if `run` fails
 * because the schema belongs to something else, or because the role lacks a privilege.
 */
export async function firstUseOfSchema<T>(pool: pg.Pool, schema: string, refusal: Refusal, run: () => Promise<T>): Promise<T> {
  // Connect outside of the `try`, whose `catch` treats error 42501 (a missing privilege) as permanent. A role that is
  // not allowed to connect gets the same error, but that problem can be temporary.
  const client = await pool.connect()
  client.release()
  try {
    return await run()
  } catch (error) {
    if (!(error instanceof pg.DatabaseError)) throw error
    if (error.code === '42501')
      throw refusal(
        'invalid_options',
        `the role in the connection string must own the schema ${schema} and its tables (${error.message}). If the schema does not exist, run: CREATE SCHEMA "${schema}" AUTHORIZATION <role>;`,
      )
    // 42P07 means that one of our table names is taken, and 42703 that such a table lacks a column we expect.
    if (error.code === '42P07' || error.code === '42703') throw refusal('invalid_options', sharedSchema(schema, error.message))
    throw error
  }
}

function sharedSchema(schema: string, evidence: string): string {
  return `the schema ${schema} is used by something else (${evidence}). The log and the read side each need their own schema: set the option "schema" to an unused name. If this node has used the schema before, its disk has lost data (docs/operating.md)`
}

async function applyMissing(pool: pg.Pool, schema: string, migrations: Migrations, refusal: Refusal): Promise<void> {
  const known = Object.keys(migrations)
  const missing = async (): Promise<readonly string[]> => {
    const applied = await appliedMigrations(pool, schema)
    const unknown = applied.filter((name) => !known.includes(name))
    // Every build has the same first migration. So if all migrations are unknown, the schema belongs to something else.
    if (unknown.length > 0 && unknown.length === applied.length)
      throw refusal('invalid_options', sharedSchema(schema, `it has the migration ${unknown[0]}`))
    if (unknown.length > 0)
      throw refusal(
        'unknown_version',
        `another build has migrated the schema ${schema} to ${unknown.join(', ')}, but this build only knows ${known.join(', ')}: start the build that migrated it`,
      )
    return known.filter((name) => !applied.includes(name))
  }
  if ((await missing()).length === 0) return
  // Import kysely lazily: it has about 260 modules, and on most starts there is nothing to migrate.
  const [{ Kysely, PostgresDialect, sql }, { Migrator }] = await Promise.all([import('kysely'), import('kysely/migration')])
  const toMigration = (statements: string): Migration => ({
    up: async (db) => {
      await sql.raw(`set local search_path to "${schema}"; ${statements}`).execute(db)
    },
  })
  const provided = Object.fromEntries(Object.entries(migrations).map(([name, statements]) => [name, toMigration(statements)]))
  const dialect = new PostgresDialect({ pool })
  dialect.createIntrospector = () => introspectorOf(pool, schema)
  const migrator = new Migrator({
    db: new Kysely({ dialect }),
    provider: { getMigrations: () => Promise.resolve(provided) },
    migrationTableName: table,
    migrationLockTableName: 'migration_lock',
    migrationTableSchema: schema,
  })
  const { error } = await migrator.migrateToLatest()
  if (error === undefined) return
  await missing() // a newer build may have migrated the schema in the meantime
  throw error instanceof Error ? error : new Error(`the migration of the schema ${schema} failed`, { cause: error })
}

/**
 * Tells the migrator whether the schema and its tables exist. kysely's own introspector examines every table in the
 * database, and fails if another application drops one of them at that moment.
 */
function introspectorOf(pool: pg.Pool, schema: string): DatabaseIntrospector {
  const names = async (text: string): Promise<{ name: string }[]> => (await pool.query<{ name: string }>(text, [schema])).rows
  return {
    getSchemas: () => names('select nspname as name from pg_namespace where nspname = $1'),
    getTables: async () => {
      const tables = await names('select tablename as name from pg_tables where schemaname = $1')
      return tables.map(({ name }) => ({ name, schema, isView: false, isForeign: false, columns: [] }))
    },
  }
}

async function appliedMigrations(pool: pg.Pool, schema: string): Promise<readonly string[]> {
  const name = `"${schema}".${table}`
  const { rows: tables } = await pool.query<{ exists: boolean }>('select to_regclass($1) is not null as exists', [name])
  if (tables[0]?.exists !== true) return []
  const { rows } = await pool.query<{ name: string }>(`select name from ${name} order by name`)
  return rows.map((row) => row.name)
}

/**
 * Runs the conformance suites of the log store and of the journal on the store that nodes use: a journal in front of
 * Postgres.
 */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { logStoreConformance } from '@synod/log/conformance'
import { journaledLogStore } from '@synod/log-journal'
import { journalConformance } from '@synod/log-journal/conformance'
import { postgresLogStore } from '@synod/log-postgres'
import { damageTable, runStatement, testDatabase } from '@synod/local-servers'

let database: ReturnType<typeof testDatabase> | undefined
let schemas = 0

/**
 * Returns the name of a new schema for a disk. At most eight schemas share a database, because damaging a disk involves
 * copying the whole database.
 */
async function emptySchema(): Promise<{ readonly connectionString: string; readonly schema: string }> {
  if (schemas++ % 8 === 0) database = testDatabase()
  const schema = `log_${schemas}`
  return { connectionString: (await database!).connectionString, schema }
}

logStoreConformance({
  name: 'a journal before Postgres',
  propertyRuns: 15,
  async create(pieceBytes) {
    const { connectionString, schema } = await emptySchema()
    const folder = await mkdtemp(join(tmpdir(), 'synod-journal-'))
    const options = { connectionString, schema, ...(pieceBytes !== undefined && { pieceBytes }) }
    return {
      store: () => journaledLogStore(postgresLogStore(options), { folder, segmentBytes: 64 * 1024 }),
      async damage(epoch, index, how) {
        const pieces = `select coalesce('slots_' || slots, 'kept_' || kept) as name from ${schema}.pieces where epoch = ${epoch} and from_index <= ${index} order by from_index desc limit 1`
        const [piece] = await runStatement(connectionString, pieces)
        const table = `${schema}.${String(piece?.['name'])}`
        if (how === 'unreadable') await damageTable(connectionString, table, `index = ${index}`)
        else await runStatement(connectionString, `delete from ${table} where index = ${index}`)
      },
      dispose: () => rm(folder, { recursive: true, force: true }),
    }
  },
})

journalConformance({
  name: 'Postgres',
  propertyRuns: 15,
  async create() {
    const options = await emptySchema()
    return { store: () => postgresLogStore(options), dispose: async () => {} }
  },
})

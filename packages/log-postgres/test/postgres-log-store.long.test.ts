import { logStoreConformance } from '@synod/log/conformance'
import { postgresLogStore } from '@synod/log-postgres'
import { damageTable, replaceTypeParsers, testDatabase } from '@synod/local-servers'
import { beforeAll } from 'vitest'
import { run } from './store-fixture.ts'

let database: ReturnType<typeof testDatabase> | undefined
let disks = 0

// The store may share its process with a library, such as Emmett, that changes how pg parses values.
beforeAll(replaceTypeParsers)

logStoreConformance({
  name: 'Postgres',
  create: async (pieceBytes) => {
    // Eight disks share a database, in which each disk is a schema. This is faster than a database for each disk, and
    // shows that schemas are independent. The database must remain small, because `damageTable` copies it.
    if (disks++ % 8 === 0) database = testDatabase()
    const { connectionString } = await database!
    const schema = `log_${disks}`
    return {
      store: () => postgresLogStore({ connectionString, schema, ...(pieceBytes !== undefined && { pieceBytes }) }),
      async damage(epoch, index, how) {
        const [piece] = await run(
          connectionString,
          `select coalesce('slots_' || slots, 'kept_' || kept) as name from ${schema}.pieces where epoch = ${epoch} and from_index <= ${index} order by from_index desc limit 1`,
        )
        const table = `${schema}.${String(piece?.['name'])}`
        if (how === 'unreadable') await damageTable(connectionString, table, `index = ${index}`)
        else await run(connectionString, `delete from ${table} where index = ${index}`)
      },
      dispose: async () => {},
    }
  },
})

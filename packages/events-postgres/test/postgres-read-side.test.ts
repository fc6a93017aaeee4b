import { readSideConformance } from '@synod/events/conformance'
import { readSide } from '@synod/events-postgres'
import { replaceTypeParsers, testDatabase } from '@synod/local-servers'
import { beforeAll } from 'vitest'

let schemas = 0
let database: ReturnType<typeof testDatabase> | undefined

// The read side may share its process with a library that changes how pg parses values, such as Emmett.
beforeAll(replaceTypeParsers)

readSideConformance('Postgres', async () => {
  // All cases share one database, and each has a schema of its own. This is faster, and shows that schemas do not
  // affect each other.
  database ??= testDatabase()
  const { connectionString } = await database
  const schema = `events_${++schemas}`
  return {
    create: (node) => readSide.create({ options: { connectionString, schema, readConnectionsMax: 2 }, node }),
    dispose: async () => {},
  }
})

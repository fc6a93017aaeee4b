import { testDatabase } from '@synod/local-servers'
import { Client } from 'pg'
import { expect, test } from 'vitest'
import { handMade, tableStore } from '../src/event-table.ts'

test('a table whose positions begin at 0 is read from its first row', async () => {
  await using created = await testDatabase()
  const database = new Client({ connectionString: created.connectionString })
  await database.connect()
  await database.query(`CREATE TABLE events AS SELECT n::bigint AS position, NULL AS id, 'order-1' AS stream, 'Counted' AS type,
    n AS data, NULL AS metadata, now() AS created_at FROM generate_series(0, 1) AS n`)
  const places: string[] = []
  for await (const { place } of tableStore(database, handMade)(undefined)) places.push(place)
  await database.end()
  expect(places).toEqual(['0', '1'])
})

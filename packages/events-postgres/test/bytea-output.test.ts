import { replaceTypeParsers, testDatabase } from '@synod/local-servers'
import { connectionOptions } from '@synod/postgres-schema'
import pg from 'pg'
import { beforeAll, expect, test } from 'vitest'

beforeAll(replaceTypeParsers)

test('every byte is read back unchanged, whichever format the server uses for binary data', async () => {
  const { connectionString } = await testDatabase()
  const client = new pg.Client(connectionOptions({ connectionString, statementTimeoutMs: 30_000 }, 'test'))
  await client.connect()
  await using _ = { [Symbol.asyncDispose]: () => client.end() }
  const bytes = Buffer.concat([Buffer.from(String.raw`\x41\101`), Uint8Array.from({ length: 256 }, (_value, byte) => byte)])
  for (const format of ['hex', 'escape']) {
    await client.query(`set bytea_output = ${format}`)
    expect((await client.query('select $1::bytea as bytes', [bytes])).rows).toEqual([{ bytes }])
  }
})

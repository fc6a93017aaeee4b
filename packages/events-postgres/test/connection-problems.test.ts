import dns from 'node:dns'
import { mkdtempDisposableSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { postgresReadSide } from '@synod/events-postgres'
import { runStatement, testDatabase } from '@synod/local-servers'
import pg from 'pg'
import { expect, onTestFinished, test, vi } from 'vitest'

function readSideOn(connectionString: string, options: object = {}) {
  const side = postgresReadSide({ connectionString, ...options })
  onTestFinished(() => side.close())
  return side
}

test('a certificate file that cannot be read fails the reads, and not the process', async () => {
  await using database = await testDatabase()
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-ca-'))
  const file = join(folder.path, 'ca.pem')
  writeFileSync(file, 'pg reads this file for every connection, even without TLS')
  const side = readSideOn(`${database.connectionString}?sslmode=disable&sslrootcert=${file}`, { reconnectTimeoutMs: 100 })
  await side.open('')
  rmSync(file)
  const reads = await Promise.allSettled(['a', 'b', 'c', 'd'].map((name) => side.cellsNamed([name])))
  for (const read of reads) if (read.status === 'rejected') expect(String(read.reason)).toMatch(/check the files that sslrootcert/)
  await expect(readSideOn(`${database.connectionString}?sslrootcert=${file}`).open('')).rejects.toThrow(/check the files that sslrootcert/)
})

test('reads that time out while they wait for a lock do not keep their sessions', { timeout: 60_000 }, async () => {
  await using database = await testDatabase()
  const { connectionString } = database
  const side = readSideOn(connectionString, { statementTimeoutMs: 2000, reconnectTimeoutMs: 1 })
  await side.open('')
  const admin = new pg.Client({ connectionString })
  await admin.connect()
  try {
    await admin.query('begin; lock table synod_events.postings')
    await expect(side.terms('')).rejects.toThrow(/timeout/)
    const waiting = `select pid from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`
    await expect.poll(() => runStatement(connectionString, waiting), { timeout: 20_000 }).toEqual([])
  } finally {
    await admin.end()
  }
})

test('a read that is waiting for a connection fails as soon as the read side is closed', { timeout: 20_000 }, async () => {
  await using database = await testDatabase()
  const side = readSideOn(database.connectionString, { readConnectionsMax: 2, statementTimeoutMs: 60_000 })
  await side.open('')
  const reads = Promise.allSettled(Array.from({ length: 200 }, () => side.cellsNamed(['a'])))
  await side.close()
  expect((await reads).at(-1)).toMatchObject({ reason: { name: 'ReadSideError', code: 'closed' } })
})

test('the error gives the reason if none of the addresses of a host answers', async () => {
  const addresses = [1, 2].map((last) => ({ address: `127.0.0.${last}`, family: 4 }))
  const lookup = (_host: string, _options: unknown, done: () => void): void => process.nextTick(done, null, addresses)
  using _lookup = vi.spyOn(dns, 'lookup').mockImplementation(lookup as never)
  await expect(readSideOn('postgres://user:password@twice:1/synod').open('')).rejects.toThrow(/ECONNREFUSED 127.0.0.1.*127.0.0.2/)
})

test('a password with a percent sign that is not encoded is an invalid option', () => {
  expect(() => postgresReadSide({ connectionString: 'postgres://user:50%de@127.0.0.1:1/synod' })).toThrow(/%25 for %/)
  expect(() => postgresReadSide({ connectionString: 'postgres://user:secret@127.0.0.1:1/50%de' })).toThrow(/%25 for %/)
  expect(() => postgresReadSide({ connectionString: 'postgres://user:50%off%de@127.0.0.1:1/synod' })).not.toThrow()
})

test.each(['sslMode=verify-full', 'channel_binding=require', 'require_auth=scram-sha-256', 'application_name=a?sslmode=verify-full'])(
  'a parameter that pg would ignore is refused, because the connection would be unprotected: %s',
  (parameter) => {
    expect(() => postgresReadSide({ connectionString: `postgres://user:secret@db/synod?${parameter}` })).toThrow(/sslmode=verify-full/)
  },
)

test('query_timeout is refused in a connection string, because it would also limit the queries of a snapshot', () => {
  expect(() => postgresReadSide({ connectionString: 'postgres://db/synod?query_timeout=700' })).toThrow(/use statementTimeoutMs/)
})

test('a restoration into a read side that has lost its mark does not blame another process', async () => {
  await using database = await testDatabase()
  const side = readSideOn(database.connectionString)
  await side.open('')
  const { header } = await side.takeSnapshot(async () => {})
  await side.close()
  await runStatement(database.connectionString, 'delete from synod_events.mark')
  const restoring = readSideOn(database.connectionString).restore('a'.repeat(64), header, '')
  await expect(restoring.then((restoration) => restoration.finish())).rejects.toMatchObject({ code: 'damaged' })
})

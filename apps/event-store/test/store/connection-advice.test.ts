// Tests that both Postgres packages give the right advice when they cannot connect.
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { once } from 'node:events'
import { appendFileSync, chownSync, copyFileSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { createServer, type AddressInfo, type Socket } from 'node:net'
import { dirname, join } from 'node:path'
import { inspect } from 'node:util'
import { CertificateFolder } from '@synod/certificates'
import { postgresReadSide } from '@synod/events-postgres'
import { freePort, temporaryPostgres, testDatabase, type TemporaryPostgres, type TestDatabase } from '@synod/local-servers'
import { postgresLogStore } from '@synod/log-postgres'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

let plain: TestDatabase
let encrypted: TemporaryPostgres
let authority: string

beforeAll(async () => {
  plain = await testDatabase()
  encrypted = await temporaryPostgres()
  const { dataDir } = encrypted
  const certificates = new CertificateFolder({ folder: join(dirname(dataDir), 'certificates'), cluster: 'c' })
  await certificates.createAuthority(1)
  await certificates.issue('postgres', 1, ['another-host'])
  authority = certificates.authority
  // Postgres must own its key, and it runs as another user if this test runs as root.
  const { uid, gid } = statSync(dataDir)
  copyFileSync(certificates.pathOf('postgres'), join(dataDir, 'server.pem'))
  chownSync(join(dataDir, 'server.pem'), uid, gid)
  appendFileSync(join(dataDir, 'postgresql.auto.conf'), `ssl = on\nssl_cert_file = 'server.pem'\nssl_key_file = 'server.pem'\n`)
  const rules = join(dataDir, 'pg_hba.conf')
  writeFileSync(rules, `hostnossl all needs_tls all reject\n${readFileSync(rules, 'utf8')}`)
  encrypted = await encrypted.restart()
})
afterAll(() => Promise.all([plain.drop(), encrypted.remove()]))

describe.for(
  Object.entries({
    'the log store': async (connectionString: string) => {
      const store = postgresLogStore({ connectionString })
      try {
        await store.genesis()
      } finally {
        await store.close()
      }
    },
    'the read side': async (connectionString: string) => {
      const side = postgresReadSide({ connectionString })
      try {
        await side.open('s')
      } finally {
        await side.close()
      }
    },
  }),
)('%s', ([, open]) => {
  test.for<[string, () => string | Promise<string>, string]>([
    ['no server', async () => `postgres://u:p@127.0.0.1:${await freePort()}/d`, 'running and reachable'],
    ['no Unix socket', () => 'postgres://u:p@localhost/d?host=/nowhere', 'running and reachable'],
    ['a wrong password', () => plain.connectionString.replace(plain.password, 'wrong'), 'the user, the password and the database'],
    ['no password', () => plain.connectionString.replace(`:${plain.password}`, ''), 'the user, the password and the database'],
    ['an unknown database', () => `${plain.connectionString}_not`, 'the user, the password and the database'],
    ['a server without TLS', () => `${plain.connectionString}?sslmode=verify-full`, 'sslmode'],
    ['a server that requires TLS', () => `postgres://needs_tls:p@${new URL(encrypted.connectionString).host}/d`, 'sslmode=verify-full'],
    ['an unknown authority', () => `${encrypted.connectionString}?sslmode=verify-full`, 'sslrootcert'],
    ['the certificate of another host', () => `${encrypted.connectionString}?sslmode=verify-full&sslrootcert=${authority}`, 'the host'],
    ['a missing authority', () => `${encrypted.connectionString}?sslmode=verify-full&sslrootcert=/nowhere.pem`, 'sslrootcert'],
  ])('says what to do about %s, and leaves no socket open', async ([, connectionString, advice], { onTestFinished }) => {
    const sockets: Socket[] = []
    const onSocket = (message: unknown): void => void sockets.push((message as { socket: Socket }).socket)
    subscribe('net.client.socket', onSocket)
    onTestFinished(() => void unsubscribe('net.client.socket', onSocket))
    await expect(open(await connectionString())).rejects.toMatchObject({ code: 'unavailable', message: expect.stringContaining(advice) })
    await expect.poll(() => sockets.filter(({ destroyed }) => !destroyed).length).toBe(0)
  })

  // These errors were recorded from Postgres and PgBouncer.
  test.for([
    ['a limit on connections', '53300', 'too many connections for role "u"', 'max_connections'],
    ['a standby', '25006', 'cannot execute SELECT FOR UPDATE in a read-only transaction', 'primary'],
    ['a standby whose default isolation level is serializable', '0A000', 'cannot use serializable mode in a hot standby', 'primary'],
    ['a pooler in transaction mode', '42P05', 'prepared statement "synod_write_m" already exists', 'session mode'],
    ['the tables of another build', '42703', 'column "node" does not exist', 'the build that created its tables'],
    ['a wrong password at a pooler', '08P01', 'SASL authentication failed', 'the user, the password and the database'],
    ['an unknown database at a pooler', '08P01', 'no such database: d', 'the user, the password and the database'],
  ] as const)('says what to do about %s', async ([, code, message, advice]) => {
    const answer = Buffer.from(`E\0\0\0\0SFATAL\0C${code}\0M${message}\0\0`)
    answer.writeInt32BE(answer.length - 1, 1)
    await using server = createServer((socket) => socket.once('data', () => socket.end(answer))).listen(0, '127.0.0.1')
    await once(server, 'listening')
    await expect(open(`postgres://u:p@127.0.0.1:${(server.address() as AddressInfo).port}/d`)).rejects.toThrow(advice)
  })

  test.for(['a@hunter2?b', 'a@hunter2#b', 'a@hunter2/b', 'hunter2#b', 'hunter2/b'])(
    'refuses the unescaped password %s without quoting it',
    async (password) => {
      const opening = open(`postgres://u:${password}@127.0.0.1:1/d`)
      await expect(opening).rejects.toThrow('percent-encoded')
      await expect(opening).rejects.not.toThrow('hunter2')
    },
  )

  test.for<[string, () => string, string]>([
    ['password= in the host', () => 'postgres://host;password=hunter2', 'postgres://user:password@'],
    ['password= in the database', () => `${plain.connectionString}&password=hunter2`, 'postgres://user:password@'],
    ['password= after a space', () => `${plain.connectionString} Password=hunter2@`, 'postgres://user:password@'],
    ['password= in another parameter', () => `${plain.connectionString}?user=u?password=hunter2`, 'postgres://user:password@'],
  ])('does not quote %s', async ([, connectionString, advice]) => {
    const error: unknown = await open(connectionString()).catch((thrown: unknown) => thrown)
    // The node logs the causes of an error too.
    expect(inspect(error)).not.toContain('hunter2')
    expect(String(error)).toContain(advice)
  })

  test.for(['abc', '65536', '-1'])('refuses the parameter port=%s, instead of reporting an outage', async (port) => {
    await expect(open(`postgres://u:p@127.0.0.1/d?port=${port}`)).rejects.toThrow('a valid port')
  })

  test('accepts a port as a parameter', () => open(`${plain.connectionString.replace(`:${plain.port}/`, '/')}?port=${plain.port}`))

  test('accepts a password as a parameter, and other parameters whose names end in password', async () => {
    const withoutPassword = plain.connectionString.replace(`:${plain.password}`, '')
    await open(`${withoutPassword}?password=${plain.password}`)
    await open(`${withoutPassword}?options=-c app.password=a&sslpassword=b&password=${plain.password}`)
  })

  test('gives advice about a server without TLS that also works if sslrootcert is set', async () => {
    const withMode = (mode: string): string => `${plain.connectionString}?sslrootcert=${authority}&${mode}`
    // It is not enough to remove sslmode, because sslrootcert also turns on TLS.
    await expect(open(withMode(''))).rejects.toThrow('sslmode=disable')
    await open(withMode('sslmode=disable'))
  })
})

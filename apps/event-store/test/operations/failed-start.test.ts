import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempDisposableSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { testDatabase } from '@synod/local-servers'
import { expect, test } from 'vitest'
import { writeSoloConfig } from '../fixtures/write-solo-config.ts'

// The exit code is not 78, because the node must come back on its own once Postgres accepts the password.
test('a node with a wrong password exits with 70, and its error names the cause once', async ({ onTestFinished }) => {
  const database = await testDatabase()
  onTestFinished(() => database.drop())
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-failed-'))
  const options = { connectionString: database.connectionString.replace(database.password, 'wrong') }
  const { file } = await writeSoloConfig(folder.path, { store: { package: '@synod/log-postgres', options } })
  const node = spawn(process.execPath, [join(import.meta.dirname, '../../src/main.ts'), 'node', '--config', file])
  const [log] = await Promise.all([text(node.stderr), once(node, 'exit')])
  const { msg, err } = JSON.parse(log.trim().split('\n').at(-1)!) as { msg: string; err: { message: string; stack: string } }
  expect(node.exitCode).toBe(70)
  expect(err.message.match(/password authentication failed/g)).toHaveLength(1)
  expect(err).toMatchObject({ message: msg, stack: expect.stringContaining('caused by') as string })
})

const failLookups = `import dns from 'node:dns'
const { lookup } = dns
dns.lookup = (hostname, ...rest) => hostname === '127.0.0.1' ? lookup(hostname, ...rest) :
  rest.at(-1)(Object.assign(new Error('getaddrinfo ENOTFOUND ' + hostname), { code: 'ENOTFOUND', syscall: 'getaddrinfo', hostname }))`
const atLocalhost = { connectionString: 'postgres://localhost/synod' }

// A node needs no lookup to listen on `localhost`, so with that host only the lookup for the database fails.
test.for([
  { of: 'store', host: 'localhost', more: { store: { package: '@synod/log-postgres', options: atLocalhost } } },
  { of: 'readSide', host: 'localhost', more: { readSide: { package: '@synod/events-postgres', options: atLocalhost } } },
  { of: 'http', host: 'n1.invalid', more: { insecure: true } },
])('the error for a failed DNS lookup for $of mentions http.host only if the listener failed', async ({ of, host, more }, { signal }) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-failed-'))
  const { file } = await writeSoloConfig(folder.path, more)
  const given = [join(import.meta.dirname, '../../src/main.ts'), 'node', '--found', '--config', file, '--http-host', host]
  // The signal ends the node if the test times out.
  const node = spawn(process.execPath, ['--import', `data:text/javascript,${encodeURIComponent(failLookups)}`, ...given], { signal })
  const [log] = await Promise.all([text(node.stderr), once(node, 'exit')])
  expect(log).toMatch(/"failed".*ENOTFOUND/)
  expect(log.includes('set http.host')).toBe(of === 'http')
})

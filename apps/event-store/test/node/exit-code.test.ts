import { join } from 'node:path'
import { ReadSideError } from '@synod/events'
import { freePort } from '@synod/local-servers'
import { StoreError } from '@synod/log'
import { expect, test } from 'vitest'
import { nodeConfigSchema } from '../../src/config/node-config.ts'
import { openCertificates } from '../../src/config/open-certificates.ts'
import { composeNode } from '../../src/node/compose-node.ts'
import { nodeExitCode } from '../../src/node/node-exit-code.ts'

test.each([
  { what: 'a log written by a newer build', error: new StoreError('unknown_version', ''), code: 78 },
  { what: 'a read side written by a newer build', error: new ReadSideError('unknown_version', ''), code: 78 },
  { what: 'a read side of another node', error: new ReadSideError('other_node', ''), code: 78 },
  // A restart repairs some damage, such as lost commits after a failover of Postgres, or a damaged file of keys.
  { what: 'a damaged store', error: new StoreError('damaged', ''), code: 70 },
  { what: 'a full disk', error: new StoreError('disk_full', ''), code: 70 },
  { what: 'a read side that has lost flushes', error: new ReadSideError('flushes_lost', ''), code: 70 },
])('$what makes a node exit with $code', ({ error, code }) => {
  expect(nodeExitCode(error)).toBe(code)
})

// On Linux, reading the beginning of /proc/self/mem always fails with EIO.
test.skipIf(process.platform !== 'linux').each([
  { authority: '/proc/self/mem', code: 1 },
  { authority: '/nowhere/authority.pem', code: 78 },
])('a node that cannot read the certificate $authority exits with $code', ({ authority, code }) => {
  const open = (): unknown => openCertificates({ id: 'n1', cluster: 'c1', tls: { mode: 'require', authority } }, 'node.json', () => {})
  expect(open).toThrow(expect.toSatisfy((error: Error) => nodeExitCode(error) === code))
})

test('a node exits with 78 if the queue of its transport could never hold a large message', async () => {
  const adapters = { package: join(import.meta.dirname, '../fixtures/memory-adapters.ts') }
  const compose = async (queueBytesMax: number) => {
    const config = nodeConfigSchema.parse({
      id: 'n1',
      cluster: 'cd'.repeat(16),
      peers: { n1: { address: `127.0.0.1:${await freePort()}`, url: 'http://127.0.0.1:1' } },
      http: { port: 1 },
      transport: { package: '@synod/transport-tcp', options: { queueBytesMax } },
      store: adapters,
      readSide: adapters,
      journal: 'none',
    })
    return composeNode(config, 'node.json', { onFailure: () => {}, warn: () => {} })
  }
  await expect(compose(8 * 2 ** 20)).rejects.toSatisfy(
    (error: Error) => nodeExitCode(error) === 78 && error.message.includes('transport.options.queueBytesMax'),
  )
  await (await compose(32 * 2 ** 20)).close()
})

import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { nodeConfigSchema, type NodeConfig } from '../../src/config/node-config.ts'
import { explainUnprotected, unprotectedListeners } from '../../src/config/unprotected-listeners.ts'
import { runSynod } from '../command-line/run-synod.ts'

function configWith(more: object, address = '127.0.0.1:7001', transport = '@synod/transport-tcp'): NodeConfig {
  return nodeConfigSchema.parse({
    id: 'n1',
    cluster: '0'.repeat(32),
    peers: { n1: { address, url: 'http://10.0.0.1:2113' } },
    http: { port: 2113 },
    transport: { package: transport },
    store: { package: 'x' },
    readSide: { package: 'x' },
    ...more,
  })
}

const locked = { tls: { mode: 'require' }, http: { port: 2113, host: '10.0.0.1', tls: true }, access: 'access.json' }
const nats = 'nats://127.0.0.1:4222,10.0.0.9:4222/synod.n1'

describe('unprotected listeners', () => {
  test.each([
    ['none on loopback', configWith({}), []],
    ['none if all are protected', configWith({ ...locked, operating: { host: '0.0.0.0' } }, '10.0.0.1:7001'), []],
    ['HTTP without an access file', configWith({ ...locked, access: undefined }), ['HTTP']],
    ['HTTP without TLS', configWith({ ...locked, http: { port: 2113, host: '0.0.0.0' } }), ['HTTP']],
    ['the operating listener', configWith({ operating: { host: '10.0.0.1' } }), ['the operating listener']],
    ['the port between nodes', configWith({}, '10.0.0.1:7001'), ['the port between nodes']],
    [
      'the port between nodes, while certificates are optional',
      configWith({ tls: { mode: 'permit' } }, 'db:7001'),
      ['the port between nodes'],
    ],
    [
      'the port between nodes, if it listens on more interfaces than its address implies',
      configWith({ transport: { package: '@synod/transport-tcp', options: { listenHost: '0.0.0.0' } } }),
      ['the port between nodes'],
    ],
    ['a NATS server on another host', configWith({}, nats, '@synod/transport-nats'), ['the port between nodes']],
  ] as const)('%s', (_, config, expected) => {
    expect(unprotectedListeners(config).map(({ what }) => what)).toEqual(expected)
  })

  test('are explained with the commands and settings that protect them', () => {
    const text = explainUnprotected(
      unprotectedListeners(configWith({ http: { port: 1, host: '0.0.0.0' } }, '10.0.0.1:7001')),
      '/etc/synod/node.json',
    )
    expect(text).toContain('HTTP at 0.0.0.0, the port between nodes at 10.0.0.1')
    expect(text).toContain('synod certificates node --config /etc/synod/node.json\n')
    expect(text).toContain('"access", "tls": true in "http", "tls": { "mode": "require" } (docs/security.md)')
  })
})

test('a node with an unprotected listener refuses to start', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'synod-doors-'))
  const file = join(folder.path, 'n1.json')
  writeFileSync(file, JSON.stringify(configWith({}, '10.0.0.1:7001')))
  const { code, err } = await runSynod(['node', '--config', file], [])
  expect(code).toBe(78)
  expect(err).toContain('would not authenticate them')
})

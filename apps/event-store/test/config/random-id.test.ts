import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { nodeConfigSchema } from '../../src/config/node-config.ts'
import { initStore } from '../../src/node/found-store.ts'
import { randomId, isPlaceholderId } from '../../src/config/random-id.ts'

test.each(['0f0e0d0c0b0a09080706050403020100', '000102030405060708090a0b0c0d0e0f', '1'.repeat(32), 'ab'.repeat(16), '0'.repeat(32)])(
  '%s looks made up and is refused',
  async (id) => {
    expect(isPlaceholderId(id)).toBe(true)
    const example = JSON.parse(readFileSync(join(import.meta.dirname, '../../../../deploy/config/node.json'), 'utf8')) as {
      peers: Record<string, object>
    }
    const peers = (incarnation: string): object =>
      Object.fromEntries(Object.entries(example.peers).map(([node, peer]) => [node, { ...peer, incarnation }]))
    for (const ids of [
      { cluster: id, peers: peers(randomId()) },
      { cluster: randomId(), peers: peers(id) },
    ]) {
      const founding = initStore(nodeConfigSchema.parse({ ...example, id: 'n1', ...ids }), import.meta.filename)
      await expect(founding).rejects.toMatchObject({ code: 'config_invalid', message: expect.stringMatching(/synod init --new/) })
    }
  },
)

test('a cluster with more than 15 members is not founded', async () => {
  const peer = { address: '127.0.0.1:7001', url: 'http://127.0.0.1:2113' }
  const config = nodeConfigSchema.parse({
    id: 'n0',
    cluster: randomId(),
    peers: Object.fromEntries(Array.from({ length: 16 }, (_, at) => [`n${at}`, { ...peer, incarnation: randomId() }])),
    http: { port: 2113 },
    transport: { package: '@synod/transport-tcp' },
    store: { package: join(import.meta.dirname, '../fixtures/memory-adapters.ts'), options: { disk: randomId() } },
    readSide: { package: '@synod/events/memory' },
  })
  await expect(initStore(config, import.meta.filename)).rejects.toThrow('peers: a cluster has at most 15 members, not 16')
})

test('random ids do not look made up', () => {
  for (let drawn = 0; drawn < 1000; drawn++) expect(isPlaceholderId(randomId())).toBe(false)
})

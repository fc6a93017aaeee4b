/** A node that is serving may still lack the newest entries. It has to catch up before it relies on its own log. */
import { LogError, type Change } from '@synod/log'
import { expect, test } from 'vitest'
import { nodeConfigSchema } from '../../src/config/node-config.ts'
import type { ComposedNode } from '../../src/node/compose-node.ts'
import { NodeFacade } from '../../src/node/node-facade.ts'

function lifeWith(log: object): NodeFacade {
  const peers = { n1: { address: '127.0.0.1:1', url: 'http://127.0.0.1:2' } }
  const unused = { package: 'unused' }
  const life = new NodeFacade(
    nodeConfigSchema.parse({
      id: 'n1',
      cluster: '0'.repeat(32),
      peers,
      http: { port: 2 },
      consensus: unused,
      transport: unused,
      store: unused,
      readSide: unused,
    }),
  )
  life.started({ log: { ...log, onStatus: () => {} }, events: {}, refusals: () => new Map() } as unknown as ComposedNode)
  return life
}

test('the audit fails if a node claims to be serving but cannot catch up', async () => {
  const auditAt = (state: string) =>
    lifeWith({ status: () => ({ state, applied: 0 }), read: () => Promise.reject(new LogError('unavailable', 'no quorum')) }).audit({})
  await expect(auditAt('serving')).rejects.toMatchObject({ code: 'unavailable' })
  expect(await auditAt('unavailable')).toMatchObject({ changes: [] })
})

test('the options of a switch are compared with the newest configuration', async () => {
  let configuration = { protocol: 'old', protocolOptions: '{}', voters: [] }
  const changes: Change[] = []
  const life = lifeWith({
    status: () => ({ state: 'serving' }),
    configuration: () => configuration,
    read: async () => (configuration = { ...configuration, protocol: 'new', protocolOptions: '{"a":1,"b":2}' }),
    reconfigure: async (change: Change) => (changes.push(change), configuration),
  })
  await life.reconfigure({ kind: 'switch', protocol: 'new', protocolOptions: '{"b":2,"a":1}' }, new AbortController().signal)
  expect(changes).toMatchObject([{ protocolOptions: '{"a":1,"b":2}' }])
})

test('the order of the keys does not matter in the options of a forced end', async () => {
  const configuration = { protocol: 'same', protocolOptions: '{"a":1,"b":2}', voters: [] }
  const changes: Change[] = []
  const life = lifeWith({
    configuration: () => configuration,
    reconfigure: async (change: Change) => (changes.push(change), configuration),
  })
  await life.reconfigure({ kind: 'force', to: { protocol: 'same', protocolOptions: '{"b":2,"a":1}' } }, new AbortController().signal)
  expect(changes).toMatchObject([{ to: { protocolOptions: '{"a":1,"b":2}' } }])
})

test('a change that runs out of time reports the last reason for waiting', async () => {
  const over = new AbortController()
  const life = lifeWith({
    status: () => ({ state: 'serving' }),
    configuration: () => ({ voters: [] }),
    async reconfigure() {
      if (over.signal.aborted) throw new LogError('unavailable', 'the change is not complete yet')
      setImmediate(() => over.abort())
      throw new LogError('unavailable', 'n2 is not serving yet')
    },
  })
  await expect(life.reconfigure({ kind: 'replace', node: 'n2' }, over.signal)).rejects.toThrow('n2 is not serving yet')
})

test('a node that reopens does not report the progress of an earlier snapshot', () => {
  const life = lifeWith({})
  life.reopening()
  life.installing({ pagesInstalled: 3, pages: 3 })
  expect(life.status().why).toContain('3 of 3 pages')
  life.reopening()
  expect(life.status().why).toBe('try again in a moment')
})

import { hostProtocol } from '@synod/consensus'
import { protocol } from '@synod/consensus-paxos'
import { memoryReadSide } from '@synod/events/memory'
import { memoryLogStore } from '@synod/log/memory'
import { memoryNetwork } from '@synod/transport/memory'
import { expect, onTestFinished, test } from 'vitest'
import { openNode, type OpenNode, type OpenNodeOptions } from '../../src/node/open-node.ts'

async function openWith(changed: Partial<OpenNodeOptions>): Promise<OpenNode> {
  const [store, incarnation] = [memoryLogStore(), 'ab'.repeat(16)]
  const voters = ['n1', 'n2'].map((node) => ({ node, incarnation }))
  const configuration = { cluster: 'cd'.repeat(16), epoch: 1, protocol: 'paxos', protocolOptions: '{}', voters }
  await store.writeGenesis({ node: 'n1', incarnation, configuration })
  const node = await openNode({
    self: 'n1',
    store,
    transport: memoryNetwork().transport('n1', ['n1', 'n2']),
    readSide: memoryReadSide(),
    loadLoglet: async () => hostProtocol(protocol({})),
    onFailure: () => {},
    ...changed,
  })
  onTestFinished(() => node.close())
  return node
}

test('a node reports no link to a peer that is down and is not a member, so that no alert fires for a removed node', async () => {
  const links = new Map(Object.entries({ n2: { linked: 0 }, removed: { linked: 0 }, learner: { linked: 1 } }))
  const transport = Object.assign(memoryNetwork().transport('n1', ['n1', ...links.keys()]), { peerCounters: () => links })
  const node = await openWith({ transport })
  expect([...node.counters().peers.keys()]).toEqual(['n2', 'learner'])
})

test('the probe for the doctor fails if only the database of the read side is down', async () => {
  const readSide = memoryReadSide()
  const node = await openWith({ readSide })
  await node.probeStore()
  readSide.cellsNamed = () => Promise.reject(new Error('the read side is down'))
  await expect(node.probeStore()).rejects.toThrow('the read side is down')
})

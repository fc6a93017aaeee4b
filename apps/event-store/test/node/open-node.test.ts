import { hostProtocol } from '@synod/consensus'
import { protocol } from '@synod/consensus-paxos'
import { memoryReadSide } from '@synod/events/memory'
import { memoryLogStore } from '@synod/log/memory'
import { memoryNetwork } from '@synod/transport/memory'
import { expect, onTestFinished, test } from 'vitest'
import { openNode } from '../../src/node/open-node.ts'

test('a node reports no link to a peer that is down and is not a member, so that no alert fires for a removed node', async () => {
  const [store, incarnation] = [memoryLogStore(), 'ab'.repeat(16)]
  const voters = ['n1', 'n2'].map((node) => ({ node, incarnation }))
  const configuration = { cluster: 'cd'.repeat(16), epoch: 1, protocol: 'paxos', protocolOptions: '{}', voters }
  await store.writeGenesis({ node: 'n1', incarnation, configuration })
  const links = new Map(Object.entries({ n2: { linked: 0 }, removed: { linked: 0 }, learner: { linked: 1 } }))
  const node = await openNode({
    self: 'n1',
    store,
    transport: Object.assign(memoryNetwork().transport('n1', ['n1', ...links.keys()]), { peerCounters: () => links }),
    readSide: memoryReadSide(),
    loadLoglet: async () => hostProtocol(protocol({})),
    onFailure: () => {},
  })
  onTestFinished(() => node.close())
  expect([...node.counters().peers.keys()]).toEqual(['n2', 'learner'])
})

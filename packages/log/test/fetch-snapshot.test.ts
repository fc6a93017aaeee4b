import { bytesToHex, type NodeId } from '@synod/codec'
import { clusterIdentity, EpochChain, isInstalling, SnapshotSource } from '@synod/log'
import { memoryLogStore } from '@synod/log/memory'
import { systemScheduler } from '@synod/scheduler'
import { expect, it } from 'vitest'
import { fetchSnapshot } from '../src/snapshot/fetch-snapshot.ts'
import type { LogPeers } from '../src/peers/log-peers.ts'
import { ListMachine } from './support/list-machine.ts'
import { emptyDisks, genesis, openNode } from './support/open-node.ts'
import { Sequencer } from './support/sequencer.ts'

it('if a peer cannot take a snapshot, the node gets one from another peer', async () => {
  const from = await openNode(new Sequencer(), emptyDisks())
  await from.log.propose({ version: 1, principal: '', body: new Uint8Array(1), blobs: [] })
  from.machine.flush()
  const cluster = bytesToHex(clusterIdentity(genesis.configuration))
  const whole = { cluster, store: from.store, machine: from.machine.snapshots, workShareMax: 1 }
  const able = new SnapshotSource({ ...whole, chain: () => EpochChain.begin(genesis.configuration) })
  const unable = new SnapshotSource({
    ...whole,
    machine: { ...from.machine.snapshots, take: () => Promise.reject(new Error('a damaged page')) },
    chain: () => EpochChain.begin(genesis.configuration),
  })
  const asked: NodeId[] = []
  const peers = {
    network: { peers: ['n2', 'n3'] },
    exchange: {
      ask: (peer: NodeId, _topic: string, request: Uint8Array) => {
        asked.push(peer)
        return (peer === 'n2' ? unable : able).answer(request)
      },
    },
  } as unknown as LogPeers
  const disks = emptyDisks()
  const store = memoryLogStore(disks.log)
  const learner = { ...genesis, incarnation: 'ef'.repeat(16) }
  await store.writeGenesis(learner)
  const options = { store, machine: new ListMachine(disks.list), scheduler: systemScheduler } as unknown as Parameters<
    typeof fetchSnapshot<number>
  >[0]
  const recovered = await fetchSnapshot(options, learner, await store.open('n1'), peers)
  expect(new Set(asked)).toEqual(new Set(['n2', 'n3']))
  expect(isInstalling(recovered)).toBe(false)
  expect(recovered.epochs.find(({ epoch }) => epoch === 1)?.decidedThrough).toBe(1)
  for (const each of [able, unable, from.log, store]) await each.close()
})

it('if the store has forgotten that a snapshot is being restored, the next start continues the restoration', async () => {
  const disks = emptyDisks()
  disks.list.restoring = { name: 'one', pages: [] }
  await expect(openNode(new Sequencer(), disks)).rejects.toThrow('half a list')
  expect(isInstalling(await memoryLogStore(disks.log).open('n1'))).toBe(true)
})

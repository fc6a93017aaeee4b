import { bytesToHex, type Bytes, type NodeId } from '@synod/codec'
import { EpochChain, logIdentity, type Recovered } from '@synod/log'
import { BackupFolder, SnapshotSource, takeBackup } from '@synod/log/backup'
import { memoryLogStore } from '@synod/log/memory'
import { pause, systemScheduler, type Scheduler } from '@synod/scheduler'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { expect, it, onTestFinished } from 'vitest'
import { installSnapshot, isInstalling } from '../src/snapshot/install-snapshot.ts'
import { fetchSnapshot } from '../src/snapshot/fetch-snapshot.ts'
import { decodeReply, decodeRequest, encodeRequest } from '../src/snapshot/snapshot-messages.ts'
import type { LogPeers } from '../src/peers/log-peers.ts'
import { ListMachine } from './support/list-machine.ts'
import { emptyDisks, genesis, openNode } from './support/open-node.ts'
import { Sequencer } from './support/sequencer.ts'

/** Shortens every pause between two attempts to a millisecond. */
const hurried: Scheduler = { ...systemScheduler, at: (_time, run) => systemScheduler.at(systemScheduler.now() + 1, run) }

/** Returns two sources for a log with one entry. One of them cannot take a snapshot. */
async function openSources() {
  const from = await openNode(new Sequencer(), emptyDisks())
  await from.log.propose({ version: 1, principal: '', body: new Uint8Array(1), blobs: [] })
  from.machine.flush()
  const identity = bytesToHex(logIdentity(genesis.configuration))
  const common = { logIdentity: identity, store: from.store, workShareMax: 1, chain: () => EpochChain.begin(genesis.configuration) }
  const able = new SnapshotSource({ ...common, machine: from.machine.snapshots })
  const unable = new SnapshotSource({
    ...common,
    machine: { ...from.machine.snapshots, take: () => Promise.reject(new Error('a damaged page')) },
  })
  onTestFinished(async () => {
    for (const each of [able, unable, from.log]) await each.close()
  })
  return { able, unable, common, snapshots: from.machine.snapshots }
}

/** Starts a learner with an empty store, whose peers n2 and n3 reply through `answer`. */
async function startLearner(
  answer: (peer: NodeId, request: Bytes) => Promise<Bytes | undefined>,
  disks = emptyDisks(),
): Promise<Recovered> {
  const peers = {
    network: { peers: ['n2', 'n3'] },
    exchange: { ask: (peer: NodeId, _topic: string, request: Bytes) => answer(peer, request) },
  } as unknown as LogPeers
  const store = memoryLogStore(disks.log)
  onTestFinished(() => store.close())
  const learner = { ...genesis, incarnation: 'ef'.repeat(16) }
  await store.writeGenesis(learner)
  const options = { store, machine: new ListMachine(disks.list), scheduler: hurried } as unknown as Parameters<
    typeof fetchSnapshot<number>
  >[0]
  return fetchSnapshot(options, learner, await store.open('n1'), peers)
}

function expectInstalled(recovered: Recovered): void {
  expect(isInstalling(recovered)).toBe(false)
  expect(recovered.epochs.find(({ epoch }) => epoch === 1)?.decidedThrough).toBe(1)
}

it('if a peer cannot take a snapshot, the node gets one from another peer', async () => {
  const { able, unable } = await openSources()
  const asked = new Set<NodeId>()
  const recovered = await startLearner((peer, request) => {
    asked.add(peer)
    return (peer === 'n2' ? unable : able).answer(request)
  })
  expect(asked).toEqual(new Set(['n2', 'n3']))
  expectInstalled(recovered)
})

/** Returns a source whose snapshots have a format that the learner cannot read, and one that it can use. */
async function withNewerPeer() {
  const { able, common, snapshots } = await openSources()
  const take: typeof snapshots.take = async (onPage) => ({ ...(await snapshots.take(onPage)), header: Buffer.from('"newer"') })
  const newer = new SnapshotSource({ ...common, machine: { ...snapshots, take } })
  onTestFinished(() => newer.close())
  return { able, newer }
}

it('if the node cannot read the format of a snapshot, it gets one from another peer', async () => {
  const { able, newer } = await withNewerPeer()
  expectInstalled(await startLearner((peer, request) => (peer === 'n2' ? newer : able).answer(request)))
})

it('if the node cannot read the snapshot of any peer, it says so, and leaves its store empty', async () => {
  const [{ newer }, disks] = [await withNewerPeer(), emptyDisks()]
  await expect(startLearner((_peer, request) => newer.answer(request), disks)).rejects.toMatchObject({
    name: 'SnapshotError',
    code: 'unknown_version',
    message: 'the list has an unknown format',
  })
  expect((await memoryLogStore(disks.log).open('n1')).epochs).toEqual([])
})

/**
 * Installs a snapshot in a learner. The learner's first peer, n2, needs `readMs` to copy the state of its state
 * machine. Each request advances n2's clock by ten seconds. Returns the peer that sent the snapshot, and the warnings
 * of n2.
 */
async function installWithSlowPeer(readMs: number, other: 'able' | 'unable') {
  const { common, snapshots, ...sources } = await openSources()
  const [scheduler, warnings] = [new VirtualScheduler(), [] as string[]]
  const take: typeof snapshots.take = (onPage) => pause(scheduler, readMs).then(() => snapshots.take(onPage))
  const slow = new SnapshotSource({ ...common, scheduler, machine: { ...snapshots, take }, warn: (message) => warnings.push(message) })
  let sender = ''
  const recovered = await startLearner(async (peer, request) => {
    if (scheduler.now() > 600_000) throw new Error('the learner has waited for ten minutes')
    sender = peer
    await scheduler.run(10_000)
    return (peer === 'n2' ? slow : sources[other]).answer(request)
  })
  expectInstalled(recovered)
  return { sender, warnings }
}

it('if the disk of a peer hangs while it takes a snapshot, the node gets one from another peer', async () => {
  const { sender, warnings } = await installWithSlowPeer(1e9, 'able')
  expect(sender).toBe('n3')
  expect(warnings).toEqual([expect.stringContaining('no progress')])
})

it('a peer that needs two minutes for one step of a snapshot can still send it', async () => {
  expect(await installWithSlowPeer(120_000, 'unable')).toMatchObject({ sender: 'n2' })
})

it.each([
  { who: 'a node, as long as each page takes less than a minute', pageMs: 50_000, isBackup: false },
  { who: 'a backup, even if each page takes minutes', pageMs: 200_000, isBackup: true },
])('a slow peer keeps preparing its snapshot for $who', async ({ pageMs, isBackup }) => {
  const { common, snapshots } = await openSources()
  const scheduler = new VirtualScheduler()
  const take: typeof snapshots.take = async (onPage) => {
    for (;;) await pause(scheduler, pageMs).then(() => onPage(Uint8Array.of(1)))
  }
  const slow = new SnapshotSource({ ...common, workShareMax: 0.3, scheduler, machine: { ...snapshots, take } })
  for (; scheduler.now() < 600_000; await scheduler.run(10_000))
    expect(decodeReply((await slow.answer(encodeRequest({ kind: 'latest' }), isBackup))!)).toEqual({ kind: 'preparing' })
})

it('a backup fails if its snapshot makes no progress for ten minutes', async () => {
  const { common, snapshots } = await openSources()
  const scheduler = new VirtualScheduler()
  const hanging = new SnapshotSource({ ...common, scheduler, machine: { ...snapshots, take: () => new Promise(() => {}) } })
  const ask = async (request: Bytes): Promise<Bytes> => (await hanging.answer(request, true))!
  let failure: unknown
  takeBackup({ folder: new BackupFolder('/unused'), node: 'n1', ask, scheduler }).catch((error: unknown) => (failure = error))
  await scheduler.run(590_000)
  expect(failure).toBeUndefined()
  await scheduler.run(20_000)
  expect(String(failure)).toContain('no progress for 600 seconds: check the disk')
})

/** Returns a source whose first step takes an hour, as if its disk had hung. */
async function sourceWithHang() {
  const { common, snapshots } = await openSources()
  const scheduler = new VirtualScheduler()
  const take: typeof snapshots.take = (onPage) => pause(scheduler, 3_600_000).then(() => snapshots.take(onPage))
  const source = new SnapshotSource({ ...common, workShareMax: 0.5, scheduler, machine: { ...snapshots, take } })
  const latest = async (): Promise<string> => decodeReply((await source.answer(encodeRequest({ kind: 'latest' })))!).kind
  await latest()
  await scheduler.run(3_601_000)
  return { source, scheduler, latest }
}

it('a peer finishes its snapshot soon after its disk has recovered from a long hang', async () => {
  const { scheduler, latest } = await sourceWithHang()
  await scheduler.run(60_000)
  expect(await latest()).toBe('ready')
})

it('closing a source ends the pause after a slow step', async () => {
  const { source, scheduler } = await sourceWithHang()
  let isClosed = false
  void source.close().then(() => (isClosed = true))
  await scheduler.run(100)
  expect(isClosed).toBe(true)
})

it('aborting a backup ends the pause after a slow step', async () => {
  const { common, snapshots } = await openSources()
  const scheduler = new VirtualScheduler()
  const source = new SnapshotSource({ ...common, scheduler, machine: snapshots })
  const folder = { hasPage: async () => false, addPage: () => pause(scheduler, 90_000), add: () => Promise.reject(new Error('unused')) }
  const ask = async (request: Bytes): Promise<Bytes> => (await source.answer(request, true))!
  const stopping = new AbortController()
  let failure: unknown
  takeBackup({ folder, node: 'n1', ask, scheduler, signal: stopping.signal }).catch((error: unknown) => (failure = error))
  await scheduler.run(92_000)
  stopping.abort('stopped')
  await scheduler.run(100)
  expect(failure).toBe('stopped')
})

it.for([
  { replies: ['foreign', 'down'], message: "another cluster's log" },
  { replies: ['unable', 'unable', 'down'], message: 'a damaged page' },
  { replies: ['garbled', 'unable', 'unable'], message: 'a damaged page' },
] as const)('a failed installation reports the last answer of a peer (replies: $replies)', async ({ replies, message }) => {
  const { able, unable } = await openSources()
  const disks = emptyDisks()
  const store = memoryLogStore(disks.log)
  onTestFinished(() => store.close())
  const peers = {
    foreign: async (request: Bytes) => (await able.answer(request))!,
    unable: async (request: Bytes) => (await unable.answer(request))!,
    garbled: async () => Uint8Array.of(255),
    down: () => Promise.reject(new Error('no answer')),
  }
  let turn = 0
  const installing = installSnapshot({
    logIdentity: 'ff'.repeat(16),
    store,
    recovered: await store.open('n1'),
    machine: new ListMachine(disks.list).snapshots,
    scheduler: hurried,
    failuresMax: replies.length - 1,
    ask: (request) => peers[replies[turn]!](request),
    onRefused: () => turn++,
  })
  await expect(installing).rejects.toThrow(message)
})

it('if no peer sends a snapshot, a new node soon starts without one', async () => {
  let requests = 0
  const recovered = await startLearner(() => Promise.reject(new Error(`request ${++requests} was lost`)))
  expect(recovered.epochs).toEqual([])
  expect(requests).toBeLessThan(10)
})

it('once the installation has begun, a new node keeps trying even if its peers are silent for a long time', async () => {
  const { able } = await openSources()
  let lost = 0
  const recovered = await startLearner((_peer, request) => {
    const isSilent = lost < 30 && (lost > 0 || decodeRequest(request).kind === 'log')
    return isSilent ? Promise.reject(new Error(`request ${++lost} was lost`)) : able.answer(request)
  })
  expect(lost).toBe(30)
  expectInstalled(recovered)
})

it('a lost page is requested again from the same peer, so that the pages that have arrived stay useful', async () => {
  const { able } = await openSources()
  const asked = new Set<NodeId>()
  let pages = 0
  const recovered = await startLearner((peer, request) => {
    asked.add(peer)
    return decodeRequest(request).kind === 'machine' && ++pages === 1 ? Promise.reject(new Error('lost')) : able.answer(request)
  })
  expect(pages).toBe(2)
  expect(asked).toEqual(new Set(['n2']))
  expectInstalled(recovered)
})

it('if the store has forgotten that a snapshot is being restored, the next start continues the restoration', async () => {
  const disks = emptyDisks()
  disks.list.restoring = { name: 'one', pages: [] }
  await expect(openNode(new Sequencer(), disks)).rejects.toThrow('half a list')
  expect(isInstalling(await memoryLogStore(disks.log).open('n1'))).toBe(true)
})

import type { Bytes, NodeId } from '@synod/codec'
import { EpochChain } from '@synod/log'
import { MemoryDisk, memoryLogStore } from '@synod/log/memory'
import { pause } from '@synod/scheduler'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { expect, it } from 'vitest'
import { answerEntries } from '../src/epochs/decided-entries.ts'
import { StoreError } from '../src/log-store.ts'
import { answerKept, SlotSource } from '../src/repair/slot-source.ts'
import { genesis } from './support/open-node.ts'

/** How a question ends after `afterMs`: the peer sends the slot, says that it is reclaimed, or does not answer. */
interface Reaction {
  readonly afterMs: number
  readonly act: 'sends' | 'reclaimed' | 'timeout'
}

/**
 * Searches for slot 1 among n2 and n3. Each peer reacts to its questions as listed, and repeats its last reaction.
 * Each read of the node's own damaged copy takes `ownReadMs`.
 * Returns the outcome (the peer's name, if one sent the slot), how long the search took, and the number of questions.
 */
async function search(reactions: Record<NodeId, readonly Reaction[]>, ownReadMs = 0) {
  const scheduler = new VirtualScheduler()
  const voters = ['n1', 'n2', 'n3'].map((node) => ({ node, incarnation: genesis.incarnation }))
  const chain = EpochChain.begin({ ...genesis.configuration, voters })
  const asked: Record<NodeId, number> = { n2: 0, n3: 0 }
  const ask = async (peer: NodeId, _topic: string, question: Bytes): Promise<Bytes> => {
    const { afterMs, act } = reactions[peer]![asked[peer]!++] ?? reactions[peer]!.at(-1)!
    await pause(scheduler, afterMs)
    if (act === 'timeout') throw new Error(`${peer} did not answer`)
    async function* read() {
      if (act === 'reclaimed') throw new StoreError('reclaimed', 'slot 1 was reclaimed')
      yield await Promise.resolve([{ index: 1, header: new Uint8Array(0), entry: Uint8Array.of(7) }])
    }
    return answerEntries({ read }, chain, 1, question, scheduler)
  }
  const source = new SlotSource({ exchange: { ask }, peers: () => ['n2', 'n3'], scheduler })
  let ended: { outcome: string | undefined; ms: number } | undefined
  void source
    .fetch(chain, 1, 1, () => pause(scheduler, ownReadMs).then(() => false))
    .then((fetched) => (ended = { outcome: typeof fetched === 'object' ? fetched.peer : fetched, ms: scheduler.now() }))
  await scheduler.runUntil(() => ended !== undefined, 120_000)
  return { ...ended!, asked }
}

it('if the first peer answers quickly, no other peer is asked', async () => {
  const quick = [{ afterMs: 10, act: 'sends' }] as const
  expect(await search({ n2: quick, n3: quick })).toEqual({ outcome: 'n2', ms: 10, asked: { n2: 1, n3: 0 } })
})

it('a peer whose question stays open does not delay the next question to another peer', async () => {
  const { outcome, ms, asked } = await search({
    n2: [
      { afterMs: 1_500, act: 'timeout' },
      { afterMs: 10, act: 'sends' },
    ],
    n3: [{ afterMs: 60_000, act: 'timeout' }],
  })
  expect({ outcome, asked }).toEqual({ outcome: 'n2', asked: { n2: 2, n3: 1 } })
  expect(ms).toBeLessThan(2_500)
})

it('a slow read of the damaged copy delays neither the next question nor the result', async () => {
  const found = await search({ n2: [{ afterMs: 1_500, act: 'timeout' }], n3: [{ afterMs: 10, act: 'sends' }] }, 30_000)
  expect(found).toMatchObject({ outcome: 'n3', ms: 310 })
})

it('a search waits past its deadline for an answer that is still arriving', async () => {
  const found = await search({ n2: [{ afterMs: 1_500, act: 'timeout' }], n3: [{ afterMs: 45_000, act: 'sends' }] })
  expect(found.outcome).toBe('n3')
})

it('a slot counts as reclaimed only if every voter says so', async () => {
  const reclaimed = [{ afterMs: 10, act: 'reclaimed' }] as const
  expect((await search({ n2: reclaimed, n3: reclaimed })).outcome).toBe('reclaimed')
  expect((await search({ n2: reclaimed, n3: [{ afterMs: 5_000, act: 'sends' }] })).outcome).toBe('n3')
  const { outcome, ms } = await search({ n2: reclaimed, n3: [{ afterMs: 1_500, act: 'timeout' }] })
  expect(outcome).toBeUndefined()
  expect(ms).toBeGreaterThanOrEqual(30_000)
})

it('a reclaimed piece is assembled from peers whose copies are damaged in different places', async () => {
  const scheduler = new VirtualScheduler()
  const chain = EpochChain.begin(genesis.configuration)
  const piece = { from: 1, to: 40 }
  const kept = Array.from({ length: 40 }, (_, at) => ({ index: at + 1, parts: [{ offset: 0, bytes: Uint8Array.of(at) }] }))
  const damagedAt = async (...indexes: number[]) => {
    const disk = new MemoryDisk()
    const store = memoryLogStore(disk)
    await store.open('n1')
    await store.writeKept(1, piece, kept)
    for (const index of indexes) disk.damage(1, index)
    return store
  }
  const [n2, n3] = [await damagedAt(1, 25), await damagedAt(26, 40)]
  const ask = (peer: NodeId, _topic: string, question: Bytes) => answerKept(peer === 'n2' ? n2 : n3, chain, 40, question)
  const source = new SlotSource({ exchange: { ask }, peers: () => ['n2', 'n3'], scheduler })
  let result: unknown
  Array.fromAsync(source.kept(chain, 1, piece)).then(
    (batches) => (result = batches.flat()),
    (error: unknown) => (result = error),
  )
  await scheduler.runUntil(() => result !== undefined, 120_000)
  expect(result).toMatchObject(kept)
})

it.each([
  ['open', 'sealed', true],
  ['sealed', 'open', true],
  ['forced', 'forced', true],
  ['open', 'forced', false],
  ['sealed', 'forced', false],
  ['forced', 'open', false],
] as const)('kept parts come only from the same branch (the epoch is %s here, and %s at the peer)', async (own, other, isSent) => {
  const scheduler = new VirtualScheduler()
  const open = EpochChain.begin(genesis.configuration)
  const next = { ...genesis.configuration, epoch: 2 }
  const chains = { open, sealed: open.sealed(2, next), forced: open.sealed(2, next, { from: 2, digests: new Map() }) }
  const piece = { from: 1, to: 1 }
  const store = memoryLogStore(new MemoryDisk())
  await store.open('n2')
  await store.writeKept(1, piece, [])
  const ask = (_peer: NodeId, _topic: string, question: Bytes) => answerKept(store, chains[other], 2, question)
  const source = new SlotSource({ exchange: { ask }, peers: () => ['n2'], scheduler })
  const outcome = Promise.allSettled([Array.fromAsync(source.kept(chains[own], 1, piece))])
  await scheduler.run(60_000)
  expect(await outcome).toMatchObject([{ status: isSent ? 'fulfilled' : 'rejected' }])
})

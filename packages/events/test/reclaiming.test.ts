/**
 * Reclaims space while a store is in use. Visible events stay, and hidden ones are deleted. Readers see no gap, and no
 * event comes back.
 */
import * as fc from 'fast-check'
import { afterEach, expect, test, vi } from 'vitest'
import type { StoredRecord, StreamMetadata } from '@synod/event-record'
import { StoreError } from '@synod/log'
import { visibleParts } from '../src/reclaim/visible-parts.ts'
import { appendEvents, event, eventsOf, openNode, take } from './node.ts'
import { freshRemains, ReclaimingNode, type NodeRemains } from './reclaiming-node.ts'

const nodes: ReclaimingNode[] = []
const local = { consistency: 'local', limit: 4096 } as const

afterEach(async () => {
  for (const node of nodes.splice(0)) await node.close()
})

async function start(remains: NodeRemains = freshRemains()): Promise<ReclaimingNode> {
  const node = await ReclaimingNode.open(remains)
  nodes.push(node)
  return node
}

async function restart(node: ReclaimingNode): Promise<ReclaimingNode> {
  nodes.splice(nodes.indexOf(node), 1)
  return start(await node.close())
}

/** Appends this many events one by one. */
async function append(node: Pick<ReclaimingNode, 'store'>, stream: string, count: number): Promise<void> {
  for (let left = count; left > 0; left--)
    await appendEvents(node.store, { stream, events: [event('E', { of: stream, filling: 'x'.repeat(100) })], expected: 'any' })
}

async function revisions(node: ReclaimingNode, stream: string): Promise<readonly number[]> {
  return (await node.store.readStream(stream, local)).map(({ revision }) => revision)
}

const range = (from: number, to: number): number[] => Array.from({ length: to - from + 1 }, (_, at) => from + at)

function bytes(node: ReclaimingNode): number {
  return node.logStore.counters()['storage_bytes'] ?? 0
}

test('if nine tenths of a log are hidden, at least three quarters are reclaimed, and the rest is read as before', async () => {
  let node = await start()
  for (let round = 0; round < 30; round++) {
    await append(node, 'kept', 1)
    await append(node, 'dead', 9)
  }
  await node.storeSlots()
  const before = bytes(node)
  await node.store.retention.setMetadata('dead', { maxCount: 1 })
  await node.reclaimAll()
  expect(bytes(node)).toBeLessThan(before / 4)
  for (const again of [false, true]) {
    if (again) node = await restart(node)
    expect(await revisions(node, 'kept')).toEqual(range(0, 29))
    expect(await revisions(node, 'dead')).toEqual([269])
    expect((await node.store.readAll(local)).length).toBe(31)
  }
  expect(node.warnings).toEqual([])
})

test('a store that never used retention reclaims nothing', async () => {
  const node = await start()
  await append(node, 's', 60)
  await node.machine.flush()
  await node.storeSlots()
  await new Promise((resolve) => setTimeout(resolve, 50)) // many turns of the reclaimer
  expect(node.passes).toBe(0)
  expect(node.logStore.pieces(1, 1000).every(({ keptBytes }) => keptBytes === undefined)).toBe(true)
})

test('a piece is only reclaimed when at least half of it is hidden', async () => {
  const node = await start()
  await append(node, 's', 60)
  await node.store.retention.setMetadata('s', { truncateBefore: 4 })
  await node.reclaimAll()
  const isWhole = (): boolean => node.logStore.pieces(1, 1000).every(({ keptBytes }) => keptBytes === undefined)
  expect(isWhole()).toBe(true)
  await node.store.retention.setMetadata('s', { truncateBefore: 40 })
  await node.reclaimAll()
  expect(isWhole()).toBe(false)
  expect(await revisions(node, 's')).toEqual(range(40, 59))
})

test('a deleted stream is reclaimed completely, and its revisions continue', async () => {
  const node = await start()
  await append(node, 'gone', 60)
  await append(node, 'other', 60)
  await node.store.retention.delete('gone', {})
  await node.reclaimAll()
  // These pieces hold only events of the deleted stream.
  const firstOfOther = node.remains.storage.slots[60]!.slot
  const pieces = node.logStore.pieces(1, 1000).filter(({ to }) => to < firstOfOther)
  expect(new Set(pieces.map(({ keptBytes }) => keptBytes))).toEqual(new Set([0]))
  await append(node, 'gone', 2)
  expect(await revisions(node, 'gone')).toEqual([60, 61])
  expect(await revisions(node, 'other')).toEqual(range(0, 59))
})

test('readers see no gap meanwhile, and no hidden event comes back', async () => {
  const node = await start()
  await append(node, 's', 100)
  await append(node, 'fixed', 20)
  let isOver = false
  let first = 0
  const readers = [1, 7, 4096].map(async (limit) => {
    while (!isOver) {
      await new Promise((resolve) => setImmediate(resolve)) // reads from memory never wait, so let others run
      const lowest = first
      const found: StoredRecord[] = []
      for (let from = 0; ;) {
        const page = await node.store.readStream('s', { consistency: 'local', limit, from })
        if (page.length === 0) break
        found.push(...page)
        from = page.at(-1)!.revision + 1
      }
      const seen = found.map(({ revision }) => revision)
      // Events that become hidden while the pages are read may be missing. But a gap may only follow an event that is
      // now hidden.
      expect(seen[0]).toBeGreaterThanOrEqual(lowest)
      const gap = seen.findIndex((revision, at) => at > 0 && revision !== seen[at - 1]! + 1)
      if (gap > 0) expect(seen[gap - 1]).toBeLessThan(first)
      expect(seen.at(-1)).toBe(99)
      expect((await node.store.readStream('fixed', local)).length).toBe(20)
    }
  })
  try {
    for (let cut = 10; cut <= 90; cut += 10) {
      await node.store.retention.setMetadata('s', { truncateBefore: cut })
      first = cut
      await node.reclaimAll()
    }
  } finally {
    isOver = true
  }
  await Promise.all(readers)
  expect(await revisions(node, 's')).toEqual(range(90, 99))
})

test('a subscription passes over reclaimed events, and continues', async () => {
  const node = await start()
  await append(node, 's', 1)
  const messages = node.store.subscribe({})[Symbol.asyncIterator]()
  expect((await messages.next()).value).toMatchObject({ kind: 'events' })
  // These events are appended after the first page was read, so the subscription does not have them in memory.
  await append(node, 's', 79)
  await append(node, 't', 20)
  await node.store.retention.setMetadata('s', { maxCount: 5 })
  await node.reclaimAll()
  const rest = await take({ [Symbol.asyncIterator]: () => messages }, (message) => eventsOf([message]).at(-1)?.position === 100)
  const streams = eventsOf(rest)
  expect(streams.filter(({ stream }) => stream === 't').length).toBe(20)
  expect(streams.filter(({ stream }) => stream === 's').map(({ revision }) => revision)).toEqual(range(75, 79))
})

test('a failure in one piece is reported, and does not affect the others', async () => {
  const node = await start()
  // The reclaimer has to copy this visible event out of the first piece, and then finds that its slot is damaged.
  await append(node, 'first', 1)
  await append(node, 's', 60)
  await append(node, 't', 60)
  await node.machine.flush()
  await node.storeSlots()
  const [first] = node.logStore.pieces(1, 1000)
  node.remains.disk.damage(1, first!.from)
  await node.store.retention.setMetadata('s', { truncateBefore: 55 })
  await node.store.retention.setMetadata('t', { truncateBefore: 55 })
  await node.reclaimAll()
  expect(node.logStore.pieces(1, 1000).some(({ keptBytes }) => keptBytes !== undefined)).toBe(true)
  expect(node.passes).toBeGreaterThan(0)
  expect(node.logStore.pieces(1, 1000)[0]).toEqual(first)
  expect(node.warnings[0]).toMatch(/^space could not be reclaimed.*slot 1 of epoch 1 fails its checksum/)
})

test('a piece that waits for its repair does not keep the later pieces from being reclaimed', async () => {
  const node = await start()
  const reclaim = node.logStore.reclaim.bind(node.logStore)
  // This is how a RepairingLogStore refuses a damaged piece that no peer can provide.
  node.logStore.reclaim = (epoch, piece, keep) =>
    piece.from === 1 ? Promise.reject(new StoreError('unavailable', 'the piece is damaged')) : reclaim(epoch, piece, keep)
  await append(node, 's', 60)
  await node.store.retention.setMetadata('s', { maxCount: 1 })
  await node.machine.flush()
  await node.storeSlots()
  await vi.waitFor(() => expect(node.logStore.pieces(1, 1000)[1]?.keptBytes).toBe(0), 5000)
  expect(node.warnings).toEqual([])
})

const stream = fc.constantFrom('a', 'b', 'c')
const metadata: fc.Arbitrary<StreamMetadata> = fc.record(
  { maxCount: fc.integer({ min: 1, max: 12 }), truncateBefore: fc.nat(40) },
  { requiredKeys: [] },
)
const step = fc.oneof(
  { weight: 6, arbitrary: fc.record({ kind: fc.constant('append' as const), stream, count: fc.integer({ min: 1, max: 15 }) }) },
  { weight: 3, arbitrary: fc.record({ kind: fc.constant('metadata' as const), stream, metadata }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('delete' as const), stream, isHard: fc.constantFrom(false, false, true) }) },
  { weight: 2, arbitrary: fc.constant({ kind: 'reclaim' as const }) },
  { weight: 1, arbitrary: fc.constant({ kind: 'restart' as const }) },
)

test('a node that reclaims space answers like one that does not, under random retention and restarts', async () => {
  await fc.assert(
    fc.property(fc.array(step, { minLength: 5, maxLength: 30 }), async (steps) => {
      let node = await start(freshRemains(1024))
      const other = await openNode({ machine: { flushDelayMs: 1 } })
      const both = async (run: (store: ReclaimingNode['store']) => Promise<unknown>): Promise<void> => {
        const outcome = async (store: ReclaimingNode['store']): Promise<unknown> =>
          run(store).catch((error: { code: string }) => error.code)
        expect(await outcome(node.store)).toEqual(await outcome(other.store))
      }
      let isRetentionUsed = false
      for (const one of steps) {
        if (one.kind === 'append')
          for (let left = one.count; left > 0; left--)
            await both((store) => appendEvents(store, { stream: one.stream, events: [event('E', left)], expected: 'any' }))
        else if (one.kind === 'metadata') await both((store) => store.retention.setMetadata(one.stream, one.metadata))
        else if (one.kind === 'delete') await both((store) => store.retention.delete(one.stream, { isHard: one.isHard }))
        else if (one.kind === 'restart') node = await restart(node)
        else if (isRetentionUsed) await node.reclaimAll()
        isRetentionUsed = !node.machine.index.visibility.hidesNothing
      }
      const read = async (store: ReclaimingNode['store'], from: string) => {
        const found = await store.readStream(from, local)
        return found.map(({ position, revision, record }) => ({ position, revision, length: record.length }))
      }
      for (const name of ['a', 'b', 'c']) await both((store) => read(store, name))
      await both(async (store) => (await store.readAll(local)).map(({ position, stream: of }) => ({ position, of })))
      expect(node.warnings).toEqual([])
      nodes.splice(nodes.indexOf(node), 1)
      await node.close()
      await other.store.close()
    }),
    { numRuns: 40 },
  )
}, 120_000)

test('a step of reclaiming looks at few slots if they are large, so that it does not block the node', async () => {
  const { store, machine } = await openNode()
  const events = Array.from({ length: 2000 }, () => event('E'))
  for (let slot = 0; slot < 3; slot++) await appendEvents(store, { stream: 's', events, expected: 'any' })
  await machine.flush()
  expect(await Array.fromAsync(visibleParts(machine.index, 1, machine.flushed()), (step) => step.events)).toEqual([4000, 2000])
  await machine.close()
})

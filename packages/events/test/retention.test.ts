// Tests the API of retention.
import { expect, test } from 'vitest'
import { memoryReadSideStorage } from '@synod/events/memory'
import { appendEvents, event, openNode, type TestNode } from './node.ts'
import { TickProposer } from './tick-proposer.ts'

const local = { consistency: 'local' } as const

async function appended(node: TestNode, stream: string, count: number): Promise<void> {
  for (let left = count; left > 0; left--) await appendEvents(node.store, { stream, events: [event('E')], expected: 'any' })
}

async function hidden({ machine }: TestNode, stream: string) {
  return machine.index.visibility.hiddenIn(await machine.index.streams.find(stream))
}

async function lastRevision({ machine }: TestNode, stream: string): Promise<number> {
  return (await machine.index.streams.find(stream)).actualRevision
}

test('metadata is replaced as a whole, has a version, and can be set before the stream exists', async () => {
  const node = await openNode()
  const { retention } = node.store
  expect(await retention.metadata('s', local)).toEqual({ stream: 's', metadata: {}, version: 0, state: 'absent' })
  expect(node.machine.index.visibility.hidesNothing).toBe(true)
  const metadata = { maxCount: 2, custom: { owner: 'é', deep: [{}] } }
  expect(await retention.setMetadata('s', metadata)).toEqual({ stream: 's', metadata, version: 1, state: 'absent' })
  expect(node.machine.index.visibility.hidesNothing).toBe(false)
  await appended(node, 's', 5)
  expect(await hidden(node, 's')).toEqual({ belowRevision: 3, throughPosition: 0 })
  await retention.setMetadata('s', { maxAgeSeconds: 60 })
  expect(await retention.metadata('s', { consistency: 'linearizable' })).toEqual({
    stream: 's',
    metadata: { maxAgeSeconds: 60 },
    version: 2,
    state: 'open',
  })
  expect(await hidden(node, 's'), 'what maxCount hid stays hidden').toEqual({ belowRevision: 3, throughPosition: 0 })
})

test('a larger maxCount brings nothing back, a smaller one hides events at once, and truncateBefore may be past the end', async () => {
  const node = await openNode()
  await appended(node, 's', 10)
  const { retention } = node.store
  await retention.setMetadata('s', { maxCount: 3 })
  await retention.setMetadata('s', { maxCount: 100 })
  expect((await hidden(node, 's')).belowRevision).toBe(7)
  await appended(node, 's', 1)
  await retention.setMetadata('s', { maxCount: 2 })
  expect((await hidden(node, 's')).belowRevision).toBe(9)
  await retention.setMetadata('s', { truncateBefore: 20 })
  expect((await hidden(node, 's')).belowRevision, 'one more than the last: all').toBe(11)
  await appended(node, 's', 1)
  expect((await hidden(node, 's')).belowRevision, 'those to come, while it stands').toBe(12)
  await retention.setMetadata('s', {})
  await appended(node, 's', 1)
  expect((await hidden(node, 's')).belowRevision).toBe(12)
})

test('a deleted stream has no last revision until it is used again, and its revisions continue', async () => {
  const node = await openNode()
  await appended(node, 's', 3)
  const { retention } = node.store
  await retention.setMetadata('s', { maxCount: 7 })
  await expect(retention.delete('s', { expected: 1 })).rejects.toMatchObject({
    code: 'wrong_expected_revision',
    stream: 's',
    expected: 1,
    actual: 2,
  })
  const deleted = { stream: 's', metadata: {}, version: 2, state: 'deleted' }
  expect(await retention.delete('s', { expected: 2 })).toEqual(deleted)
  expect(await retention.delete('s', { expected: 2 }), 'again').toEqual(deleted)
  expect(await retention.metadata('s', local)).toEqual(deleted)
  expect(await lastRevision(node, 's')).toBe(-1)
  expect(await appendEvents(node.store, { stream: 's', events: [event('E')], expected: 'noStream' })).toEqual({ revision: 3, position: 4 })
  expect(await lastRevision(node, 's')).toBe(3)
  expect(await hidden(node, 's')).toEqual({ belowRevision: 3, throughPosition: 0 })
  expect(await retention.metadata('s', local)).toMatchObject({ state: 'open', version: 2 })
})

test('a deleted stream accepts its last revision as the expected revision, but no other revision or streamExists', async () => {
  const node = await openNode()
  const { store } = node
  const events = [event('E')]
  for (const stream of ['s', 't', 'u']) {
    await appended(node, stream, 3)
    await store.retention.delete(stream, {})
  }
  for (const expected of [1, 3, 'streamExists'] as const)
    await expect(appendEvents(store, { stream: 's', events, expected })).rejects.toMatchObject({ actual: 'noStream' })
  expect(await appendEvents(store, { stream: 's', events, expected: 2 })).toMatchObject({ revision: 3 })
  await expect(appendEvents(store, { stream: 's', events, expected: 2 })).rejects.toMatchObject({ actual: 3 })
  const checks = [{ stream: 't', expected: 2 }]
  expect(await appendEvents(store, { stream: 's', events, checks })).toMatchObject({ position: 11 })
  await expect(store.retention.delete('u', { isHard: true, expected: 1 })).rejects.toMatchObject({ actual: 'noStream' })
  expect(await store.retention.delete('u', { isHard: true, expected: 2 })).toMatchObject({ state: 'tombstoned' })
})

test('deleting a stream again changes nothing, even after a restart', async () => {
  const storage = memoryReadSideStorage()
  const node = await openNode({ storage })
  await appended(node, 's', 1)
  await appended(node, 't', 1)
  await node.store.retention.delete('s', {})
  await node.store.retention.delete('t', { isHard: true })
  await node.machine.close()
  const { store } = await openNode({ storage, slots: await node.log.crash() })
  expect(await store.retention.delete('s', {})).toMatchObject({ version: 1, state: 'deleted' })
  expect(await store.retention.delete('t', { isHard: true })).toMatchObject({ version: 1, state: 'tombstoned' })
})

test('a tombstone is permanent', async () => {
  const node = await openNode()
  const { retention } = node.store
  await expect(retention.delete('s', { isHard: true })).rejects.toMatchObject({ code: 'stream_not_found' })
  await appended(node, 's', 2)
  await retention.delete('s', {})
  const tombstoned = { stream: 's', metadata: {}, version: 2, state: 'tombstoned' }
  expect(await retention.delete('s', { isHard: true })).toEqual(tombstoned)
  expect(await retention.delete('s', { isHard: true })).toEqual(tombstoned)
  for (const refused of [
    retention.delete('s', {}),
    retention.setMetadata('s', {}),
    appendEvents(node.store, { stream: 's', events: [event('E')], expected: 'any' }),
  ])
    await expect(refused).rejects.toMatchObject({ code: 'stream_tombstoned' })
  expect(await hidden(node, 's')).toEqual({ belowRevision: 2, throughPosition: 0 })
})

test('the shortest maxAgeSeconds is kept across restarts, until no stream has a maximum age', async () => {
  const storage = memoryReadSideStorage()
  let node = await openNode({ storage })
  const restarted = async (): Promise<number> => {
    await node.machine.close()
    node = await openNode({ storage, slots: await node.log.crash() })
    return node.machine.retention.shortestAgeSeconds
  }
  expect(node.machine.retention).toMatchObject({ hidesNothing: true, shortestAgeSeconds: 0 })
  await node.store.retention.setMetadata('s', { maxAgeSeconds: 50 })
  await appended(node, 's', 1)
  expect(await restarted()).toBe(50)
  await node.store.retention.setMetadata('t', { maxAgeSeconds: 9 })
  await node.store.retention.setMetadata('u', { maxAgeSeconds: 99 })
  expect(await restarted()).toBe(9)
  await node.store.retention.setMetadata('t', { maxAgeSeconds: 70 })
  await node.store.retention.setMetadata('u', {})
  await node.store.retention.setMetadata('t', {})
  expect(await restarted(), 'the longest that is left is told a little too short').toBe(9)
  await node.store.retention.delete('s', {})
  expect(await restarted()).toBe(0)
  expect(node.machine.retention.hidesNothing).toBe(false)
  await node.store.retention.setMetadata('s', { maxAgeSeconds: 60 })
  expect(await restarted()).toBe(60)
})

test('invalid arguments are refused, and nothing is proposed', async () => {
  const { store, log } = await openNode()
  const { retention } = store
  const cycle: Record<string, unknown> = {}
  cycle['cycle'] = cycle
  const bad: unknown[] = [
    null,
    [],
    { maxCount: 0 },
    { maxCount: 1.5 },
    { maxCount: '2' },
    { maxAgeSeconds: -1 },
    { maxAgeSeconds: 2 ** 53 },
    { truncateBefore: null },
    { custom: [] },
    { custom: cycle },
    { custom: { toJSON: () => 'text' } },
    { maxAge: 5 },
  ]
  for (const metadata of bad)
    await expect(retention.setMetadata('s', metadata as object)).rejects.toMatchObject({ code: 'invalid_argument' })
  await expect(retention.setMetadata('s', { custom: { text: 'x'.repeat(5000) } })).rejects.toMatchObject({ code: 'too_large' })
  await expect(retention.setMetadata('$s', {})).rejects.toMatchObject({ code: 'invalid_argument' })
  await expect(retention.delete('', {})).rejects.toMatchObject({ code: 'invalid_argument' })
  await expect(retention.delete('s', { expected: -2 })).rejects.toMatchObject({ code: 'invalid_argument' })
  await expect(retention.setMetadata('s', {}, { signal: AbortSignal.abort() })).rejects.toMatchObject({ code: 'aborted' })
  expect(log.slots).toEqual([])
})

test('linearizable metadata needs a quorum, local metadata does not', async () => {
  const { store, log } = await openNode()
  log.isolated = true
  await expect(store.retention.metadata('s', { consistency: 'linearizable' })).rejects.toMatchObject({ code: 'unavailable' })
  expect(await store.retention.metadata('s', local)).toMatchObject({ version: 0 })
})

test('one clock that is off by years does not move retention time, and reclaiming waits until every voter has ticked', async () => {
  const node = await openNode()
  const ticks = new TickProposer(node)
  const year = 365 * 86_400_000
  const tick = (of: string, clock: number, flushed: number): Promise<void> =>
    ticks.tick({ node: of, clock, flushed, voters: ['n1', 'n2', 'n3'] })
  await node.store.retention.setMetadata('s', { maxAgeSeconds: 10 })
  await appended(node, 's', 1)
  await tick('n3', year, 7)
  await tick('n3', 10 * year, 7)
  expect(node.machine.ticks.time, 'one node is no quorum').toBe(0)
  await tick('n1', 50_000, 5)
  expect(node.machine.ticks.time, 'the first moment').toBe(1000)
  expect(node.machine.ticks.reclaimable()).toBe(0)
  await tick('n2', 900_000, 6)
  expect(node.machine.ticks.reclaimable()).toBe(5)
  await tick('n3', 20 * year, 9)
  await tick('n1', 51_000, 8)
  expect(node.machine.ticks.time, 'as the slower one of a majority says').toBe(2000)
  await tick('n3', 0, 9)
  expect(node.machine.ticks.time, 'never back').toBe(2000)
  await tick('n2', 902_000, 8)
  await tick('n1', 61_000, 8)
  expect(node.machine.ticks.time, 'only one voter has told two clocks since').toBe(2000)
  await tick('n2', 912_000, 8)
  expect(node.machine.ticks.time, 'two clocks suffice').toBe(12_000)
  expect(await hidden(node, 's'), 'ten seconds after the first moment that had it').toEqual({ belowRevision: 0, throughPosition: 1 })
  await node.store.retention.setMetadata('s', { maxAgeSeconds: 1000 })
  expect(await hidden(node, 's'), 'a longer age brings nothing back').toEqual({ belowRevision: 0, throughPosition: 1 })
  await tick('n1', 61_000, 20)
  expect(node.machine.ticks.reclaimable(), 'n2 is the slowest').toBe(8)
  await tick('n2', 912_000, 20)
  expect(node.machine.ticks.reclaimable(), 'n3 is the slowest').toBe(9)
})

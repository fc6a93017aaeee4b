/** A subscriber saves a checkpoint, the log loses its last events, and new events take their positions. */
import { fingerprintOf } from '@synod/event-record'
import type { EventStore, SubscribeOptions } from '@synod/events'
import { StoreError } from '@synod/log'
import { describe, expect, test, vi } from 'vitest'
import { appendEvents, event, eventsOf, openNode, take, uuid, type TestNode } from './node.ts'
import { freshRemains, ReclaimingNode } from './reclaiming-node.ts'
import { isCaughtUp, positionsOf } from './subscribing.ts'

async function append(store: EventStore, stream: string, ...ids: readonly number[]): Promise<void> {
  for (const id of ids) await appendEvents(store, { stream, events: [event('x', 'x'.repeat(1000), { id: uuid(id) })] })
}

/** Subscribes, waits for `caughtUp`, and returns the options for resuming from there. */
async function checkpointOf(store: EventStore, range: SubscribeOptions): Promise<SubscribeOptions> {
  const last = (await take(store.subscribe(range), isCaughtUp)).at(-1)
  if (last?.kind !== 'caughtUp') throw new Error('the subscription has ended')
  return { ...range, after: { position: last.position, fingerprint: last.fingerprint } }
}

const resume = async (store: EventStore, options: SubscribeOptions): Promise<number[]> =>
  positionsOf(await take(store.subscribe(options), isCaughtUp))

const refusal = { code: 'unknown_position', message: expect.stringMatching(/different event now has position 3: start again/) as string }

describe.each([
  ['in memory', {}],
  ['in storage', { tailBytesMax: 1 }],
])('with the events %s', (_where, machine) => {
  /** Returns a node that has the events 1 to 3, and one that has lost the events 2 and 3. */
  async function beforeAndAfter(now?: () => number): Promise<readonly [TestNode, TestNode]> {
    const before = await openNode({ machine })
    await append(before.store, 'a', 1)
    const after = await openNode({ machine, slots: [...before.log.slots], ...(now && { now }) })
    await append(before.store, 'b', 2, 3)
    await before.machine.flush()
    return [before, after]
  }

  test.each([{}, { stream: 'a' }, { filter: { categories: ['a'] } }])('a subscription to %j skips no new event', async (range) => {
    const [before, after] = await beforeAndAfter()
    const lost = await checkpointOf(before.store, range)
    const kept = await checkpointOf(after.store, range)
    await append(after.store, 'a', 4, 5, 6)
    await after.machine.flush()
    await expect(resume(after.store, lost)).rejects.toMatchObject(refusal)
    expect(await resume(after.store, kept)).toEqual([2, 3, 4])
    expect(await resume(before.store, lost)).toEqual([])
  })

  test('a lost event that is appended again counts as another event', async () => {
    const [before, after] = await beforeAndAfter(() => 1_700_000_000_001)
    await append(after.store, 'b', 4, 3)
    await after.machine.flush()
    await expect(resume(after.store, await checkpointOf(before.store, {}))).rejects.toMatchObject(refusal)
  })

  test('a notice has the fingerprint of the event at its position, even if that event is hidden', async () => {
    const [{ store }] = await beforeAndAfter()
    const last = eventsOf(await take(store.subscribe({}), isCaughtUp)).at(-1)!
    await store.retention.delete('b', {})
    expect(await checkpointOf(store, {})).toEqual({ after: { position: 3, fingerprint: fingerprintOf(last.record) } })
  })
})

/** Returns a node that has three events, none of them in memory, and the checkpoint after them. */
async function restartedNode(): Promise<TestNode & { readonly saved: SubscribeOptions }> {
  const before = await openNode()
  await append(before.store, 'a', 1, 2, 3)
  const saved = await checkpointOf(before.store, {})
  await before.machine.flush()
  return { ...(await openNode({ storage: before.storage, slots: before.log.slots })), saved }
}

test('subscriptions that resume together after a restart share the reads for their fingerprint', async () => {
  const { store, log, saved } = await restartedNode()
  const slices = vi.spyOn(log, 'slices').mockRejectedValueOnce(new StoreError('unavailable', 'the database is down'))
  await expect(resume(store, saved)).rejects.toMatchObject({ code: 'unavailable' })
  expect(await Promise.all(Array.from({ length: 100 }, () => resume(store, saved)))).toEqual(Array.from({ length: 100 }, () => []))
  expect(slices).toHaveBeenCalledTimes(2)
})

test('a subscription does not fail because of a damaged event that it does not deliver', async () => {
  const { store, log, saved } = await restartedNode()
  vi.spyOn(log, 'slices').mockRejectedValue(new StoreError('damaged', 'no peer has the slot'))
  expect(await checkpointOf(store, { stream: 'b' })).toEqual({ stream: 'b', after: { position: 3 } })
  await append(store, 'a', 4)
  expect(await resume(store, saved)).toEqual([4])
})

test('a subscription resumes after an event that has been reclaimed', async () => {
  const node = await ReclaimingNode.open(freshRemains())
  try {
    await append(node.store, 'b', 1, 2, 3)
    const saved = await checkpointOf(node.store, {})
    await append(node.store, 'a', 4, 5, 6, 7)
    await node.store.retention.delete('b', {})
    await node.reclaimAll()
    expect(await resume(node.store, saved)).toEqual([4, 5, 6, 7])
    // The node can no longer tell whether the fingerprint is right.
    expect(await resume(node.store, { ...saved, after: { ...saved.after!, fingerprint: '0' } })).toEqual([4, 5, 6, 7])
  } finally {
    await node.close()
  }
})

import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { directions } from '@synod/event-record'
import type { EventMachine, EventStore } from '@synod/events'
import { HiddenHistory } from '../src/retention/hidden-history.ts'
import { appendEvents, event, openNode } from './node.ts'
import { freshRemains, ReclaimingNode } from './reclaiming-node.ts'

const append = (store: EventStore, count: number, stream = 'latest') =>
  appendEvents(store, { stream, events: Array.from({ length: count }, () => event('A')) })

async function fillPieces(store: EventStore): Promise<void> {
  for (let count = 0; count < 40; count++) await appendEvents(store, { stream: 'latest', events: [event('A', 'x'.repeat(100))] })
}

/** Makes a change after the next read has chosen its range, but before it removes the hidden events. */
function duringNextRead({ index: { visibility } }: EventMachine, change: () => Promise<unknown>): void {
  const hiddenInNamed = visibility.hiddenInNamed.bind(visibility)
  vi.spyOn(visibility, 'hiddenInNamed').mockImplementationOnce((...asked) => change().then(() => hiddenInNamed(...asked)))
}

/** Ways to replace events of a stream that has the revisions 0 to 3 and a `maxCount` of 3. */
const changes = {
  maxCount: async (store: EventStore) => {
    await append(store, 1)
    await append(store, 1)
  },
  truncation: async (store: EventStore) => {
    await store.retention.setMetadata('latest', {})
    await append(store, 1)
    await store.retention.setMetadata('latest', { truncateBefore: 4 })
  },
  deletion: async (store: EventStore) => {
    await store.retention.delete('latest', { isHard: false })
    await append(store, 1)
  },
}

describe.for(directions)('a read keeps the events that are hidden while it runs: %s', (direction) => {
  const options = { limit: 10, direction, consistency: 'local' } as const
  const reads = {
    readStream: (store: EventStore) => store.readStream('latest', options),
    readAll: (store: EventStore) => store.readAll(options),
    query: async (store: EventStore) => (await store.query({ ...options, filter: { items: [{ types: ['A'] }] } })).events,
  }

  describe.for(Object.entries(reads))('%s', ([, read]) => {
    test.for(Object.entries(changes))('%s', async ([, change]) => {
      const { store, machine } = await openNode()
      onTestFinished(() => store.close())
      const revisions = async () => (await read(store)).map(({ revision }) => revision)
      await store.retention.setMetadata('latest', { maxCount: 3 })
      await append(store, 4)
      duringNextRead(machine, () => change(store))
      expect(await revisions()).toEqual(direction === 'forward' ? [1, 2, 3] : [3, 2, 1])
      expect(await revisions()).not.toContain(2)
    })
  })

  test('if its events are reclaimed too, the read returns the newer ones', async () => {
    const node = await ReclaimingNode.open(freshRemains())
    onTestFinished(async () => {
      await node.close()
    })
    await node.store.retention.setMetadata('latest', { maxCount: 1 })
    await append(node.store, 1)
    await node.machine.flush()
    duringNextRead(node.machine, () => fillPieces(node.store).then(() => node.reclaimAll()))
    expect(await node.store.readAll(options)).toMatchObject([{ revision: 40 }])
  })

  test('a read that skips several pages of hidden events', async () => {
    const { store, machine } = await openNode({ limits: { scanEventsMax: 10 } })
    onTestFinished(() => store.close())
    await store.retention.setMetadata('latest', { maxCount: 1 })
    if (direction === 'backward') await append(store, 1)
    await append(store, 50, 'deleted')
    await store.retention.delete('deleted', { isHard: false })
    if (direction === 'forward') await append(store, 1)
    duringNextRead(machine, () => append(store, 1))
    // A forward read takes a new snapshot for each page.
    expect(await store.readAll(options)).toMatchObject([{ stream: 'latest', revision: direction === 'forward' ? 1 : 0 }])
  })
})

test('a page has no gap if only some of its hidden events are reclaimed during the read', async () => {
  const node = await ReclaimingNode.open(freshRemains())
  onTestFinished(async () => {
    await node.close()
  })
  const { store, machine } = node
  await store.retention.setMetadata('latest', {})
  await append(store, 1)
  // This visible event keeps the piece with revision 0 from being reclaimed.
  await appendEvents(store, { stream: 'kept', events: [event('A', 'x'.repeat(4000))] })
  await fillPieces(store)
  await machine.flush()
  duringNextRead(machine, () => store.retention.setMetadata('latest', { truncateBefore: 38 }).then(() => node.reclaimAll()))
  const page = await store.readStream('latest', { limit: 100, consistency: 'local' })
  expect(page.map(({ revision }) => revision)).toEqual([38, 39, 40])
})

test('the history of hidden events drops old changes, and then returns a later state', () => {
  const history = new HiddenHistory(2)
  for (const [belowRevision, stream] of ['a', 'b', 'a', 'c', 'a'].entries()) history.add(stream, { belowRevision, throughPosition: 0 })
  expect([0, 2, 3, 4, 5].map((version) => history.at('a', version)?.belowRevision)).toEqual([2, 2, 4, 4, undefined])
  expect(history.at('b', 0)).toBeUndefined()
})

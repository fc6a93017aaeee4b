/** Hidden events are settled, whatever stage they are in. */
import type { GroupRecord } from '@synod/event-record'
import { expect, test } from 'vitest'
import type { EventStore, GroupConsumer } from '@synod/events'
import { groupFormat } from '../src/groups/group-format.ts'
import type { PartitionView } from '../src/groups/partition-state.ts'
import { appendEvents, event, openNode } from './node.ts'

async function append(store: EventStore, ...streams: readonly string[]): Promise<void> {
  for (const stream of streams) await appendEvents(store, { stream, events: [event('x')], expected: 'any' })
}

interface Consumer {
  readonly consumer: GroupConsumer
  /** The delivered events as `stream@revision`, in order. */
  readonly told: string[]
  readonly end: () => void
}

/**
 * Starts a consumer whose answer depends on the stream. `undefined` means that it does not answer. `delay` means that
 * it does not even begin.
 */
function consume(store: EventStore, answer: (event: GroupRecord) => 'acknowledge' | 'park' | 'retry' | 'delay' | undefined): Consumer {
  const ending = new AbortController()
  const consumer = store.groups.consume('g', { signal: ending.signal, room: () => 1_000_000 })
  const told: string[] = []
  const run = async (): Promise<void> => {
    for await (const message of consumer.messages()) {
      if (message.kind !== 'events') continue
      for (const given of message.events) {
        told.push(`${given.stream}@${given.revision}`)
        const said = answer(given)
        if (said === 'delay') continue
        consumer.begin(message.generation, [given.position])
        if (said === 'acknowledge') consumer.acknowledge(message.generation, [given.position])
        else if (said !== undefined) consumer.reject(message.generation, given.position, said)
      }
    }
  }
  void run()
  return { consumer, told, end: () => ending.abort() }
}

test('parked events that are hidden are not counted, and make room for others', async () => {
  const { store } = await openNode()
  await store.groups.put('g', { partitions: 2, parkedMax: 2 })
  await append(store, 'bad-1', 'bad-2')
  const { told, end } = consume(store, ({ stream }) => (stream.startsWith('bad') ? 'park' : 'acknowledge'))
  await expect.poll(() => store.groups.get('g')).toMatchObject({ parked: 2 })
  await append(store, 'bad-3')
  await expect.poll(async () => (await store.groups.get('g')).why).toMatch(/but parkedMax is reached/)
  for (const stream of ['bad-1', 'bad-2']) await store.retention.delete(stream, {})
  expect(await store.groups.get('g')).toMatchObject({ parked: 0 })
  expect(await store.groups.parked('g', { limit: 9 })).toEqual([])
  await append(store, 'good-1', 'good-2', 'good-3')
  await expect.poll(() => store.groups.get('g')).toMatchObject({ parked: 1, lag: 0 })
  expect(told).toEqual(expect.arrayContaining(['good-1@0', 'good-2@0', 'good-3@0']))
  end()
})

test('a partition continues after an event that was never delivered, could not be parked, and became hidden', async () => {
  const { store } = await openNode()
  await store.groups.put('g', { partitions: 1, parkedMax: 1 })
  await append(store, 'bad', 'bad')
  const first = consume(store, ({ stream }) => (stream === 'bad' ? 'park' : 'acknowledge'))
  await expect.poll(async () => (await store.groups.get('g')).why).toMatch(/but parkedMax is reached/)
  await store.retention.delete('bad', {})
  await append(store, 'good', 'good', 'good')
  await expect.poll(() => store.groups.get('g')).toMatchObject({ lag: 0, parked: 0 })
  first.end()
  const second = consume(store, () => 'acknowledge')
  await append(store, 'last')
  await expect.poll(() => second.told).toContain('last@0')
  expect(second.told).toEqual(['last@0'])
  second.end()
})

test('a hidden parked event does not cause later events of its key to be parked', async () => {
  const { store } = await openNode({ limits: { groupProgressMs: 1_000_000 } })
  await store.groups.put('g', { partitions: 1 })
  await append(store, 'a')
  const { told, end } = consume(store, ({ revision }) => (revision === 0 ? 'park' : 'acknowledge'))
  await expect.poll(() => store.groups.get('g')).toMatchObject({ parked: 1 })
  await store.retention.delete('a', {})
  await append(store, 'a')
  await expect.poll(() => told).toEqual(['a@0', 'a@1'])
  await expect.poll(() => store.groups.get('g')).toMatchObject({ parked: 0, lag: 0 })
  end()
})

test('an event that becomes hidden in any stage does not block its partition', async () => {
  const { store } = await openNode({ limits: { groupProgressMs: 50, groupWindowMax: 4 } })
  await store.groups.put('g', { partitions: 1, ackDeadlineMs: 600_000 })
  // The second event is in the same stream as the first, so it has to wait.
  await append(store, 'hand', 'hand', 'hand-2', 'failed')
  const { told, end } = consume(store, ({ stream, attempt }) => {
    if (stream === 'last') return 'acknowledge'
    return stream === 'failed' && attempt === 1 ? 'retry' : undefined
  })
  await expect.poll(() => told).toEqual(['hand@0', 'hand-2@0', 'failed@0', 'failed@0'])
  for (const stream of ['hand', 'hand-2', 'failed']) await store.retention.delete(stream, {})
  await expect.poll(() => store.groups.get('g')).toMatchObject({ lag: 0, parked: 0 })
  await append(store, 'last')
  await expect.poll(() => store.groups.get('g')).toMatchObject({ lag: 0, parked: 0 })
  expect(told.at(-1)).toBe('last@0')
  expect(told).not.toContain('hand@1')
  end()
})

test.each(['skip', 'retry', 'park'] as const)('the next event waits for a hidden, delayed retry that ends with %s', async (answer) => {
  const { store } = await openNode({ limits: { groupProgressMs: 10 } })
  await store.groups.put('g', { partitions: 1 })
  await append(store, 'a', 'a', 'b', 'b')
  const { consumer, told, end } = consume(store, ({ position, attempt }) => {
    if (position === 1) return attempt === 1 ? 'retry' : 'delay'
    return position === 3 ? undefined : 'acknowledge'
  })
  await expect.poll(() => told).toEqual(['a@0', 'b@0', 'a@0'])
  for (const stream of ['a', 'b']) await store.retention.setMetadata(stream, { maxCount: 1 }, {})
  // Once b@1 is delivered, the node has noticed both hidden events.
  await expect.poll(() => told).toContain('b@1')
  expect(told).not.toContain('a@1')
  const { generation } = await store.groups.get('g')
  consumer.reject(generation, 1, answer)
  await expect.poll(() => store.groups.get('g')).toMatchObject({ lag: 0, parked: 0 })
  expect(told).toEqual(['a@0', 'b@0', 'a@0', 'b@1', 'a@1'])
  end()
})

test('a full partition counts a failed event that was hidden between two generations', async () => {
  const { store, machine } = await openNode()
  await store.groups.put('g', { partitions: 1, attemptsMax: 2 })
  await append(store, 'slow', 'gone')
  await appendEvents(store, { stream: 'quick', events: Array.from({ length: groupFormat.settledAboveMax }, () => event('x')) })
  const partition = (): PartitionView => machine.index.groups.get('g')!.partition(0)
  const first = consume(store, ({ stream }) => (stream === 'quick' ? 'acknowledge' : undefined))
  await expect.poll(() => partition().above.size).toBe(groupFormat.settledAboveMax - 2)
  first.end()
  await expect.poll(() => store.groups.get('g')).toMatchObject({ consumers: [] })
  await store.retention.delete('gone', {})
  const second = consume(store, ({ stream }) => (stream === 'quick' ? 'acknowledge' : undefined))
  await expect.poll(() => partition().above.has(2)).toBe(true)
  await expect.poll(() => store.groups.get('g')).toMatchObject({ partitions: [{ inFlight: 1 }] })
  // Ending the consumer fails the last attempt at the oldest event. The partition must have kept room to park that
  // event.
  second.end()
  await expect.poll(() => store.groups.get('g')).toMatchObject({ consumers: [] })
  const third = consume(store, () => 'acknowledge')
  await expect.poll(() => store.groups.get('g')).toMatchObject({ lag: 0, parked: 1 })
  third.end()
})

test('an event that was waiting for room to follow a parked event is delivered if that event becomes hidden', async () => {
  const { store } = await openNode({ limits: { groupProgressMs: 50 } })
  await store.groups.put('g', { partitions: 1, parkedMax: 1 })
  await append(store, 'a', 'a', 'a')
  const { told, end } = consume(store, ({ revision }) => (revision === 0 ? 'park' : 'acknowledge'))
  await expect.poll(async () => (await store.groups.get('g')).why).toMatch(/but parkedMax is reached/)
  await store.retention.setMetadata('a', { truncateBefore: 1 }, {})
  await expect.poll(() => store.groups.get('g')).toMatchObject({ parked: 0, lag: 0 })
  expect(told).toEqual(['a@0', 'a@1', 'a@2'])
  end()
})

test('events that became hidden after they were read are neither retried nor delivered', async () => {
  const { store } = await openNode({ limits: { groupProgressMs: 1_000_000 } })
  await store.groups.put('g', { partitions: 1 })
  await append(store, 'gone', 'gone', 'gone')
  const { consumer, told, end } = consume(store, ({ stream }) => (stream === 'gone' ? undefined : 'acknowledge'))
  await expect.poll(() => told).toEqual(['gone@0'])
  await store.retention.delete('gone', { isHard: true })
  consumer.reject((await store.groups.get('g')).generation, 1, 'retry')
  await expect.poll(() => store.groups.get('g')).toMatchObject({ lag: 0 })
  await append(store, 'last')
  await expect.poll(() => store.groups.get('g')).toMatchObject({ lag: 0, parked: 0 })
  expect(told).toEqual(['gone@0', 'last@0'])
  end()
})

test('an event that became hidden while its failing handler ran does not cause later events to be parked', async () => {
  const { store } = await openNode({ limits: { groupProgressMs: 1_000_000 } })
  await store.retention.setMetadata('a', { maxCount: 1 })
  await store.groups.put('g', { partitions: 1 })
  await append(store, 'a')
  const { consumer, told, end } = consume(store, ({ position }) => (position === 1 ? undefined : 'acknowledge'))
  await expect.poll(() => told).toEqual(['a@0'])
  // Once `b` is delivered, the node has also read the second event of `a`.
  await append(store, 'a', 'b')
  await expect.poll(() => told).toContain('b@0')
  consumer.reject((await store.groups.get('g')).generation, 1, 'park')
  await expect.poll(() => store.groups.get('g')).toMatchObject({ parked: 0, lag: 0 })
  expect(told).toEqual(['a@0', 'b@0', 'a@1'])
  end()
})

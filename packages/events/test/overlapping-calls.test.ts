// Tests calls that overlap with another call on the same store, subscription or consumer.
import { once } from 'node:events'
import { Readable } from 'node:stream'
import { describe, expect, test } from 'vitest'
import { systemScheduler, type Scheduler } from '@synod/scheduler'
import { openNode, take, type TestNode } from './node.ts'
import { append, turns } from './subscribing.ts'

/** Starts a consumer and has it acknowledge the only event. Returns before the event is settled. */
async function acknowledgeOne(node: TestNode): Promise<void> {
  await node.store.groups.put('g', { partitions: 1 })
  await append(node, 'a')
  const consumer = node.store.groups.consume('g', {})
  const messages = consumer.messages()[Symbol.asyncIterator]()
  for (;;) {
    const { done, value } = await messages.next()
    if (done === true) throw new Error('the consumer has ended')
    if (value.kind === 'events') return consumer.acknowledge(value.generation, [1])
  }
}

describe('a store that closes', () => {
  test('lets its consumers settle their events and leave, even if it is closed twice at once', async () => {
    const node = await openNode()
    await acknowledgeOne(node)
    await Promise.all([node.store.close(), node.store.close()])
    expect(node.machine.index.groups.get('g')?.consumers.size).toBe(0)
    expect(node.machine.index.groups.get('g')?.partition(0).isOpen(1)).toBe(false)
  })

  test('refuses a subscription that begins while its consumers are leaving', async () => {
    const node = await openNode()
    await acknowledgeOne(node)
    const messages = node.store.subscribe({})
    const closing = node.store.close()
    await expect(take(messages, () => false)).rejects.toMatchObject({ code: 'unavailable' })
    await closing
  })

  test('leaves no timer behind for a subscription whose reader does not ask for another message', async () => {
    const timers = new Set<unknown>()
    const scheduler: Scheduler = {
      ...systemScheduler,
      at(_, run) {
        timers.add(run)
        return () => timers.delete(run)
      },
    }
    const { store } = await openNode({ scheduler })
    await store.subscribe({})[Symbol.asyncIterator]().next()
    await store.close()
    expect(timers.size).toBe(0)
  })
})

describe('a stream from `Readable.from` that is destroyed while it waits for a message', () => {
  async function destroyWhileWaiting(messages: AsyncIterable<unknown>): Promise<void> {
    const stream = Readable.from(messages)
    await once(stream, 'data')
    await turns()
    await once(stream.destroy(), 'close')
  }

  test('ends its subscription', async () => {
    const { store } = await openNode({ limits: { subscriptionsMax: 1 } })
    await destroyWhileWaiting(store.subscribe({}))
    await take(store.subscribe({}), () => true)
  })

  test('makes its consumer leave the group', async () => {
    const { store } = await openNode()
    await store.groups.put('g', {})
    await destroyWhileWaiting(store.groups.consume('g', {}).messages())
    await expect.poll(() => store.groups.get('g'), { timeout: 10_000 }).toMatchObject({ consumers: [] })
    await store.close()
  })
})

// Tests when an acknowledgement is stale, which means that a new generation has begun since its event was delivered.
import type { GroupRecord } from '@synod/event-record'
import type { GroupMessage } from '@synod/events'
import { expect, test } from 'vitest'
import { appendEvents, event, openNode } from './node.ts'

test('an acknowledgement of an earlier delivery does not settle the current one', async () => {
  const { store } = await openNode()
  await store.groups.put('g', { partitions: 2 })
  for (let at = 0; at < 20; at++) await appendEvents(store, { stream: `s-${at}`, events: [event('x')], expected: 'any' })
  const consumer = store.groups.consume('g', { consumer: 'one', room: () => 100_000 })
  const messages = consumer.messages()[Symbol.asyncIterator]()
  const next = async (): Promise<GroupMessage> => {
    const { done, value } = await messages.next()
    if (done === true) throw new Error('it ended')
    return value
  }
  /** Waits for events of a later generation than `after`. Returns the generation and its first event. */
  const delivered = async (after: number): Promise<{ readonly generation: number; readonly event: GroupRecord }> => {
    for (;;) {
      const message = await next()
      if (message.kind === 'events' && message.generation > after) return { generation: message.generation, event: message.events[0]! }
    }
  }
  const before = await delivered(0)
  const other = store.groups.consume('g', { consumer: 'two' }).messages()[Symbol.asyncIterator]()
  await other.next()
  const again = await delivered(before.generation)
  consumer.acknowledge(before.generation, [again.event.position])
  let answer = await next()
  while (answer.kind !== 'stale' && answer.kind !== 'settled') answer = await next()
  expect(answer).toEqual({ kind: 'stale', generation: before.generation, positions: [again.event.position] })
  consumer.acknowledge(again.generation, [again.event.position])
  while (answer.kind !== 'settled') answer = await next()
  expect(answer).toEqual({ kind: 'settled', generation: again.generation, positions: [again.event.position] })
  await messages.return?.()
  await other.return?.()
  await store.close()
})

// A node that is busy for a moment reads a client's `cancel` and its next `consume` together. If the join came before the
// leave, the leave would end the new consumer's first generation, and its first events would be delivered twice.
test.for(['abort', 'return'])('after %s, a consumer leaves before a successor that was created in the same tick joins', async (ending) => {
  const { store } = await openNode()
  await store.groups.put('g', { partitions: 2 })
  const leaving = new AbortController()
  const first = store.groups.consume('g', { signal: leaving.signal }).messages()[Symbol.asyncIterator]()
  await first.next()
  const ended = first.next()
  if (ending === 'abort') leaving.abort()
  else void first.return?.()
  const second = store.groups.consume('g', {}).messages()[Symbol.asyncIterator]()
  expect((await second.next()).value).toMatchObject({ kind: 'assigned', partitions: [0, 1] })
  expect(await ended).toMatchObject({ done: true })
  await second.return?.()
  await store.close()
})

import { describe, expect, test } from 'vitest'
import type { SubscriptionMessage } from '@synod/events'
import { appendEvents, event, openNode, take, type TestNode } from './node.ts'
import { isCaughtUp, positionsOf, turns } from './subscribing.ts'

const all = (count: number): number[] => Array.from({ length: count }, (_, at) => at + 1)

async function nodeWith(count: number, more: Parameters<typeof openNode>[0] = {}): Promise<TestNode> {
  const node = await openNode({ machine: { tailBytesMax: 1, flushDelayMs: 0 }, ...more })
  const events = Array.from({ length: count }, (_, at) => event('x', { at, pad: 'x'.repeat(60) }))
  await appendEvents(node.store, { stream: 's', events, expected: 'any' })
  await node.machine.flush()
  return node
}

describe('a reader that limits the size of messages', () => {
  test.each([
    ['gets one page per message if it has plenty of room', 1e9, [7, 7, 6]],
    ['gets one event per message if it has room for one byte', 1, Array.from({ length: 20 }, () => 1)],
  ])('%s', async (_, bytes, sizes) => {
    const node = await nodeWith(20, { limits: { subscriptionPageEventsMax: 7 } })
    const messages = await take(node.store.subscribe({ room: () => bytes }), isCaughtUp)
    expect(messages.flatMap((message) => (message.kind === 'events' ? [message.events.length] : []))).toEqual(sizes)
    expect(positionsOf(messages)).toEqual(all(20))
  })

  test('gets messages that end with the event that reaches the limit', async () => {
    const node = await nodeWith(20)
    const messages = await take(node.store.subscribe({ room: () => 400 }), isCaughtUp)
    expect(messages.length).toBeGreaterThan(3)
    for (const message of messages.slice(0, -2)) {
      if (message.kind !== 'events') continue
      const sizes = message.events.map(({ record }) => record.length)
      const sum = sizes.reduce((bytes, size) => bytes + size, 0)
      expect(sum).toBeGreaterThanOrEqual(400)
      expect(sum - (sizes.at(-1) ?? 0)).toBeLessThan(400)
    }
    expect(positionsOf(messages)).toEqual(all(20))
  })

  test('gets all notices while it has no room', async () => {
    const node = await openNode()
    const room = Promise.withResolvers<number>()
    let asked = 0
    const seen: SubscriptionMessage[] = []
    const following = (async () => {
      const wait = (): Promise<number> => {
        asked++
        return room.promise
      }
      for await (const message of node.store.subscribe({ room: wait })) {
        seen.push(message)
        if (message.kind === 'events') break
      }
    })()
    await turns()
    expect(seen.map(({ kind }) => kind)).toEqual(['caughtUp', 'checkpoint'])
    await appendEvents(node.store, { stream: 's', events: [event('a'), event('b')], expected: 'any' })
    await turns()
    expect([asked, seen.length]).toEqual([1, 2])
    room.resolve(1e6)
    await following
    expect(positionsOf(seen)).toEqual([1, 2])
  })

  test('does not block another reader while it waits, even with a budget of one event', async () => {
    const node = await nodeWith(30, { limits: { subscriptionBytesMax: 1, subscriptionPageEventsMax: 10 } })
    const rooms = [Promise.resolve(1)]
    const more = Promise.withResolvers<number>()
    const slow = node.store.subscribe({ room: () => rooms.shift() ?? more.promise })[Symbol.asyncIterator]()
    expect((await slow.next()).value).toMatchObject({ events: [{ position: 1 }] })
    const next = slow.next()
    expect(positionsOf(await take(node.store.subscribe({}), isCaughtUp))).toEqual(all(30))
    more.resolve(1e6)
    expect((await next).value).toMatchObject({ events: [{ position: 2 }] })
    await slow.return?.()
  })

  test.each([
    ['it is aborted', 'before a page', 0],
    ['it is aborted', 'within a page', 1],
    ['the store closes', 'before a page', 0],
    ['the store closes', 'within a page', 1],
  ])('ends when %s while it waits %s', async (why, _, count) => {
    const node = await nodeWith(3)
    const aborting = new AbortController()
    let asked = 0
    const room = (): number | Promise<number> => (asked++ < count ? 1 : new Promise(() => {}))
    const ended = take(node.store.subscribe({ room, signal: aborting.signal }), () => false)
    await expect.poll(() => asked).toBe(count + 1)
    if (why === 'it is aborted') aborting.abort()
    else await node.store.close()
    expect(positionsOf(await ended)).toEqual(all(count))
  })
})

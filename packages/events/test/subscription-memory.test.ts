import { describe, expect, test } from 'vitest'
import { decodeRecord } from '@synod/event-record'
import type { OpenedEventStore, SubscriptionMessage } from '@synod/events'
import { appendEvents, event, eventsOf, type NodeOptions, openNode, take, type TestNode } from './node.ts'
import { append, turns } from './subscribing.ts'

const small = 64 * 1024
const large = { type: 'x', data: new TextEncoder().encode(JSON.stringify('x'.repeat(500_000))) }

describe('events that were read keep no slot in memory', () => {
  test('a small event of a large slot is copied by subscriptions and reads', async () => {
    const { store } = await openNode()
    for (let at = 0; at < 4; at++) {
      await Promise.all([
        appendEvents(store, {
          stream: 's',
          events: [event('t', at), event('t', 'm', { metadata: large.data.slice(0, 9) })],
          expected: 'any',
        }),
        appendEvents(store, { stream: 'b', events: [large], expected: 'any' }),
      ])
    }
    const options = { consistency: 'local', limit: 100 } as const
    const read = [
      ...eventsOf(await take(store.subscribe({ stream: 's' }), ({ kind }) => kind === 'caughtUp')),
      ...eventsOf(await take(store.subscribe({}), ({ kind }) => kind === 'caughtUp')),
      ...(await store.readStream('s', options)),
      ...(await store.readAll(options)),
    ]
    expect(read).toHaveLength(8 + 12 + 8 + 12)
    for (const { stream, record } of read) expect(record.buffer.byteLength).toBeLessThanOrEqual(stream === 's' ? small : 2 * record.length)
    expect(read.slice(0, 4).map(({ record }) => new TextDecoder().decode(decodeRecord(record).data))).toEqual(['0', '"m"', '1', '"m"'])
  })

  test('an event that fills its slot is not copied', async () => {
    const { store, log } = await openNode()
    await appendEvents(store, { stream: 'b', events: [large], expected: 'any' })
    const [read] = await store.readStream('b', { consistency: 'local', limit: 1 })
    expect(log.slots.some(({ buffer }) => buffer === read?.record.buffer)).toBe(true)
  })
})

test('stalled subscribers keep no slots in memory that the tail has dropped', async () => {
  const tailBytesMax = 2_000_000
  const { store, log, machine } = await openNode({ machine: { tailBytesMax, flushDelayMs: 0 } })
  const stalled = []
  const slots: WeakRef<ArrayBufferLike>[] = []
  for (let round = 0; round < 4; round++) {
    for (let at = 0; at < 10; at++) {
      await Promise.all([
        appendEvents(store, { stream: 's', events: [event('t', at)], expected: 'any' }),
        appendEvents(store, { stream: 'b', events: [large], expected: 'any' }),
      ])
    }
    const messages = store.subscribe({ stream: 's', from: round * 10 + 7 })[Symbol.asyncIterator]()
    await messages.next()
    stalled.push(messages)
    slots.push(...log.slots.filter(({ buffer }) => buffer.byteLength > 500_000).map(({ buffer }) => new WeakRef(buffer)))
    // This test log keeps its slots in memory, unlike a real log, so drop them.
    log.slots.fill(new Uint8Array(0))
    await machine.flush()
  }
  expect(slots).toHaveLength(40)
  const alive = (): number => slots.filter((slot) => slot.deref() !== undefined).length
  await expect
    .poll(() => {
      gc!()
      return alive()
    })
    .toBeLessThanOrEqual(tailBytesMax / 500_000 + 1)
  for (const messages of stalled) await messages.return?.()
})

/** Opens a node with 30 stored events. Its subscriptions read 10 events per page. */
async function stored(limits: NodeOptions['limits'], dataBytes = 6400): Promise<{ readonly node: TestNode; readonly pages: () => number }> {
  const node = await openNode({ machine: { tailBytesMax: 1, flushDelayMs: 0 }, limits: { subscriptionPageEventsMax: 10, ...limits } })
  for (let at = 0; at < 30; at++)
    await appendEvents(node.store, { stream: 's', events: [event('x', 'x'.repeat(dataBytes))], expected: 'any' })
  await node.machine.flush()
  let pages = 0
  const slices = node.log.slices.bind(node.log)
  node.log.slices = (requests) => {
    pages++
    return slices(requests)
  }
  return { node, pages: () => pages }
}

describe('the memory of all subscriptions is limited', () => {
  test.each([
    ['room for both: each page is read once', 10_000_000, 6],
    ['room for one: the page of the stalled reader is evicted and read again', 100_000, 7],
  ])('%s', async (_, subscriptionBytesMax, least) => {
    const { node, pages } = await stored({ subscriptionBytesMax })
    const stalled = node.store.subscribe({})[Symbol.asyncIterator]()
    const positions: number[] = []
    const next = async (): Promise<boolean> => {
      const { value } = (await stalled.next()) as IteratorYieldResult<SubscriptionMessage>
      positions.push(...eventsOf([value]).map(({ position }) => position))
      return value.kind === 'caughtUp'
    }
    for (let at = 0; at < 3; at++) await next()
    const other = eventsOf(await take(node.store.subscribe({}), ({ kind }) => kind === 'caughtUp'))
    while (!(await next()));
    await stalled.return?.()
    const all = Array.from({ length: 30 }, (_unused, at) => at + 1)
    expect(other.map(({ position }) => position)).toEqual(all)
    expect(positions).toEqual(all)
    if (least === 6) expect(pages()).toBe(6)
    else expect(pages()).toBeGreaterThanOrEqual(least)
  })

  test('stalled readers whose next page could not be read do not keep others from reading ahead', async () => {
    const { node, pages } = await stored({})
    const slices = node.log.slices.bind(node.log)
    const stalled = Array.from({ length: 8 }, () => node.store.subscribe({})[Symbol.asyncIterator]())
    for (const messages of stalled) {
      let reads = 0
      node.log.slices = (requests) => (++reads === 2 ? Promise.reject(new Error('the database is away')) : slices(requests))
      await messages.next()
      await turns()
      expect(reads).toBe(2)
    }
    node.log.slices = slices
    const before = pages()
    const other = node.store.subscribe({})[Symbol.asyncIterator]()
    await other.next()
    await turns()
    expect(pages() - before).toBe(2)
    for (const messages of [...stalled, other]) await messages.return?.()
  })

  test('a page that was read ahead does not take the place of the rest of an evicted page', async () => {
    const { node } = await stored({ subscriptionBytesMax: 900_000 }, 32_000)
    const stalled = node.store.subscribe({})[Symbol.asyncIterator]()
    const first = (await stalled.next()) as IteratorYieldResult<SubscriptionMessage>
    await turns()
    const other = node.store.subscribe({})[Symbol.asyncIterator]()
    await other.next()
    expect((node.store as OpenedEventStore).counters()).toMatchObject({ pagesEvicted: 1 })
    const rest = eventsOf(await take({ [Symbol.asyncIterator]: () => stalled }, ({ kind }) => kind === 'caughtUp'))
    expect([...eventsOf([first.value]), ...rest].map(({ position }) => position)).toEqual(
      Array.from({ length: 30 }, (_unused, at) => at + 1),
    )
    await other.return?.()
  })

  test.each([
    ['the page that is being delivered', 0],
    ['the page that was read ahead', 1],
  ])('%s is freed when it is evicted', async (_, page) => {
    const { node } = await stored({ subscriptionBytesMax: 900_000 }, 40_000)
    const pages: WeakRef<ArrayBufferLike>[][] = []
    const slices = node.log.slices.bind(node.log)
    node.log.slices = async (requests) => {
      const parts = await slices(requests)
      pages.push(parts.map(({ buffer }) => new WeakRef(buffer)))
      return parts
    }
    const stalled = Array.from({ length: 5 }, () => node.store.subscribe({})[Symbol.asyncIterator]())
    for (const messages of stalled) {
      await messages.next()
      await turns()
    }
    expect((node.store as OpenedEventStore).counters()['pagesEvicted']).toBeGreaterThanOrEqual(2)
    gc!()
    // Only the event that the first reader is working on stays.
    expect(pages[page]!.filter((record) => record.deref() !== undefined)).toHaveLength(page === 0 ? 1 : 0)
    for (const messages of stalled) await messages.return?.()
  })

  test('if the readers’ events alone exceed the limit, the next reader waits until one continues or ends, or it is aborted', async () => {
    const { node } = await stored({ subscriptionBytesMax: 1 })
    const stalled = node.store.subscribe({})[Symbol.asyncIterator]()
    await stalled.next()
    const positions: number[] = []
    const waiting = (async () => {
      for await (const message of node.store.subscribe({})) {
        positions.push(...eventsOf([message]).map(({ position }) => position))
        if (message.kind === 'caughtUp') break
      }
    })()
    const aborting = new AbortController()
    const aborted = take(node.store.subscribe({ signal: aborting.signal }), () => false)
    await turns()
    expect(positions).toEqual([])
    aborting.abort()
    expect(await aborted).toEqual([])
    await stalled.return?.()
    await waiting
    expect(positions).toEqual(Array.from({ length: 30 }, (_unused, at) => at + 1))
  })

  test('many readers with far too little memory each receive all events in order', async () => {
    const { node } = await stored({ subscriptionBytesMax: 20_000 })
    await append(node, 'live', 5)
    const all = await Promise.all(
      Array.from({ length: 50 }, (_unused, at) => take(node.store.subscribe({ from: (at % 30) + 1 }), ({ kind }) => kind === 'caughtUp')),
    )
    all.forEach((messages, at) => {
      const first = (at % 30) + 1
      expect(eventsOf(messages).map(({ position }) => position)).toEqual(Array.from({ length: 36 - first }, (_unused, n) => first + n))
    })
  })
})

test('a small event that a consumer group holds does not keep the other events of its slot in memory', async () => {
  const { store } = await openNode()
  await appendEvents(store, { stream: 's', events: [event('t'), event('other', 'x'.repeat(60_000))] })
  await store.groups.put('g', { filter: { items: [{ types: ['t'] }] } })
  for await (const message of store.groups.consume('g', {}).messages()) {
    if (message.kind !== 'events') continue
    const { record } = message.events[0]!
    expect(record.buffer.byteLength).toBeLessThanOrEqual(2 * record.length)
    break
  }
  expect.assertions(1)
})

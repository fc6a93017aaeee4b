/** A node that spends too long on its readers in one turn of the event loop misses its heartbeats. */
import { setImmediate } from 'node:timers/promises'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { systemScheduler, type Scheduler } from '@synod/scheduler'
import { EventReader } from '../src/read/event-reader.ts'
import { FilteredPositions } from '../src/read/filtered-positions.ts'
import { NodeKeys } from '../src/subjects/node-keys.ts'
import { appendEvents, event, eventsOf, openNode, take, toRequest } from './node.ts'
import { isCaughtUp, turns } from './subscribing.ts'

/** With this scheduler, the permits of large reads do not expire, however slow the machine is. */
const withoutTimers: Scheduler = { ...systemScheduler, at: () => () => {} }

async function openStore(options: { readonly scheduler?: Scheduler } = {}) {
  const { store } = await openNode(options)
  onTestFinished(() => store.close())
  return store
}

/** Waits until the counter has reached `total`. Returns the largest share of it that was counted in one turn. */
async function largestShare(counter: () => number, total: number): Promise<number> {
  let most = 0
  for (let before = 0; counter() < total; before = counter()) {
    await setImmediate()
    most = Math.max(most, counter() - before)
  }
  return most / total
}

describe.for([
  { kind: 'plain', data: 1, fields: {}, readers: 300, count: 500 },
  { kind: 'personal', data: 1, fields: { subject: 'ada' }, readers: 30, count: 100 },
  { kind: 'large', data: 'x'.repeat(1_000_000), fields: {}, readers: 200, count: 1 },
])('$kind events are delivered over several turns', ({ data, fields, readers, count }) => {
  const write = () => ({ stream: 's', events: Array.from({ length: count }, () => event('A', data, fields)) })

  test('to many subscribers', async () => {
    const store = await openStore()
    let delivered = 0
    const subscribe = async (): Promise<void> => {
      for await (const message of store.subscribe({ room: () => 65_536 })) if (message.kind === 'events') delivered += message.events.length
    }
    for (let reader = 0; reader < readers; reader++) void subscribe()
    await turns()
    void appendEvents(store, write())
    expect(await largestShare(() => delivered, readers * count)).toBeLessThan(0.25)
    await turns()
    expect(delivered).toBe(readers * count)
  })

  test.for(['readStream', 'readAll', 'query'] as const)('to many callers of %s', async (method) => {
    const store = await openStore()
    await appendEvents(store, write())
    const options = { limit: count, consistency: 'local', filter: {} } as const
    const read = (): Promise<unknown> => (method === 'readStream' ? store.readStream('s', options) : store[method](options))
    let answered = 0
    for (let reader = 0; reader < readers; reader++) void read().then(() => answered++)
    expect(await largestShare(() => answered, readers)).toBeLessThan(0.27)
  })
})

test('many consumer groups read new events over several turns', async () => {
  const store = await openStore()
  const groups = 150
  for (let group = 0; group < groups; group++) {
    await store.groups.put(`g${group}`, { partitions: 1 })
    await store.groups.consume(`g${group}`, {}).messages()[Symbol.asyncIterator]().next()
  }
  using read = vi.spyOn(EventReader.prototype, 'all')
  void appendEvents(store, { stream: 's', events: Array.from({ length: 1000 }, () => event('A')) })
  expect(await largestShare(() => read.mock.calls.length, groups)).toBeLessThan(0.27)
})

test('many consumer groups deliver a large event over several turns', async () => {
  const store = await openStore()
  const groups = 150
  let delivered = 0
  for (let group = 0; group < groups; group++) {
    await store.groups.put(`g${group}`, { partitions: 1 })
    const messages = store.groups.consume(`g${group}`, {}).messages()[Symbol.asyncIterator]()
    await messages.next()
    void messages.next().then(() => delivered++)
  }
  void appendEvents(store, { stream: 's', events: [event('A', 'x'.repeat(1_000_000))] })
  expect(await largestShare(() => delivered, groups)).toBeLessThan(0.27)
})

test('reads wait before they build their pages, and aborted ones do not hold up the others', async () => {
  const store = await openStore()
  await appendEvents(store, { stream: 's', events: Array.from({ length: 1000 }, () => event('A')) })
  using read = vi.spyOn(EventReader.prototype, 'all')
  const leaving = new AbortController()
  const options = { limit: 1000, consistency: 'local' } as const
  const outcomes = Promise.allSettled(Array.from({ length: 600 }, () => store.readAll({ ...options, signal: leaving.signal })))
  await setImmediate()
  leaving.abort()
  expect(await Promise.race([store.readAll(options), turns()])).toHaveLength(1000)
  expect((await outcomes).at(-1)).toMatchObject({ reason: { code: 'aborted' } })
  expect(read.mock.calls.length).toBeLessThan(150)
})

test('many small appends with personal data are encrypted over several turns', async () => {
  const store = await openStore()
  const append = () => appendEvents(store, { stream: 's', events: Array.from({ length: 100 }, () => event('A', 1, { subject: 'ada' })) })
  await append()
  using key = vi.spyOn(NodeKeys.prototype, 'key')
  const appends = Array.from({ length: 40 }, append)
  expect(await largestShare(() => key.mock.calls.length, 4000)).toBeLessThan(0.25)
  await Promise.all(appends)
})

test('many subscriptions are opened over several turns', async () => {
  const store = await openStore()
  let opened = 0
  for (let at = 0; at < 3000; at++) void take(store.subscribe({}), isCaughtUp).then(() => opened++)
  expect(await largestShare(() => opened, 3000)).toBeLessThan(0.25)
})

test.for(['forward', 'backward'] as const)('a small page does not look up flushed events that it cannot hold: %s', async (direction) => {
  const { store, machine } = await openNode({ machine: { tailBytesMax: 1, flushDelayMs: 0 } })
  onTestFinished(() => store.close())
  for (let stream = 0; stream < 100; stream++) await appendEvents(store, { stream: `s${stream}`, events: [event('A', 'x'.repeat(400))] })
  await machine.flush()
  using namesOf = vi.spyOn(machine.index.streams, 'namesOf')
  expect(await store.readAll({ direction, limit: 100, bytesMax: 1000, consistency: 'local' })).toHaveLength(2)
  // Each event has its own stream. A third event is looked up to find out that the page is full.
  expect(namesOf.mock.calls.flatMap(([streams]) => [...streams])).toHaveLength(3)
})

test('large pages are built over several turns', async () => {
  const store = await openStore()
  await appendEvents(store, { stream: 's', events: Array.from({ length: 200 }, () => event('A', 'x'.repeat(10_000))) })
  using read = vi.spyOn(EventReader.prototype, 'all')
  const reads = Array.from({ length: 60 }, () => store.readAll({ limit: 200, consistency: 'local' }).then(({ length }) => length))
  expect(await largestShare(() => read.mock.settledResults.filter(({ type }) => type === 'fulfilled').length, 60)).toBeLessThan(0.25)
  expect(new Set(await Promise.all(reads))).toEqual(new Set([200]))
})

test('subscribers that all get room at once are served over several turns', async () => {
  const store = await openStore()
  await appendEvents(store, { stream: 's', events: Array.from({ length: 500 }, () => event('A')) })
  const room = Promise.withResolvers<number>()
  let delivered = 0
  const subscribe = async (): Promise<void> => {
    for await (const message of store.subscribe({ room: () => room.promise })) delivered += eventsOf([message]).length
  }
  for (let reader = 0; reader < 300; reader++) void subscribe()
  await turns()
  room.resolve(65_536)
  expect(await largestShare(() => delivered, 300 * 500)).toBeLessThan(0.25)
})

test.for(['appends', 'reads'])('aborted %s do not encrypt or decrypt their personal data', async (kind) => {
  const store = await openStore()
  const request = () =>
    toRequest({ writes: [{ stream: 's', events: Array.from({ length: 250 }, () => event('A', 1, { subject: 'ada' })) }] })
  await store.append(request())
  using key = vi.spyOn(NodeKeys.prototype, 'key')
  const leaving = new AbortController()
  const options = { limit: 250, consistency: 'local', signal: leaving.signal } as const
  const outcomes = Promise.allSettled(
    Array.from({ length: 16 }, () => (kind === 'reads' ? store.readAll(options) : store.append(request(), options))),
  )
  await setImmediate()
  leaving.abort()
  expect((await outcomes).at(-1)).toMatchObject({ reason: { code: 'aborted' } })
  expect(key.mock.calls.length).toBeLessThanOrEqual(1000)
})

test('readers with long filters are woken over several turns, because each has to register its filter again', async () => {
  const { store, machine } = await openNode()
  onTestFinished(() => store.close())
  const filter = { items: [{ types: Array.from({ length: 255 }, (_, at) => `T${at}`) }] }
  let woken = 0
  const tickets = Array.from({ length: 600 }, () => machine.index.wakeups.ticket({ filter }, () => woken++))
  void appendEvents(store, { stream: 's', events: [event('T0'), event('T1')] })
  expect(await largestShare(() => woken, 600)).toBeLessThan(0.25)
  await turns()
  expect([woken, new Set(tickets.map(({ position }) => position))]).toEqual([600, new Set([1])])
})

test('a filtered read does not compare each event with each of its prefixes', async () => {
  const store = await openStore()
  const streams = ['a', 'b-1', 'b-10x', 'b-25', 'b-3', 'c', 'c-1', 'c-2', 'd', '\uffff', '😀1']
  for (const stream of streams) await appendEvents(store, { stream, events: Array.from({ length: 20 }, () => event('A')) })
  const prefixes = ['😀', 'c-1', 'c', ...Array.from({ length: 200 }, (_, at) => `b-${at + 10}`)]
  using startsWith = vi.spyOn(String.prototype, 'startsWith')
  const { events } = await store.query({ filter: { prefixes }, limit: 1000, consistency: 'local' })
  expect(startsWith.mock.calls.length).toBeLessThan(2000)
  expect([...new Set(events.map(({ stream }) => stream))]).toEqual(['b-10x', 'b-25', 'c', 'c-1', 'c-2', '😀1'])
})

test('many conditions are looked up over several turns, even if all their events are in memory', async () => {
  const store = await openStore()
  await appendEvents(store, { stream: 's', events: [event('A')] })
  using find = vi.spyOn(EventReader.prototype, 'find')
  const condition = { failIfEventsMatch: { items: [{ types: ['B'] }] } }
  const appends = Array.from({ length: 1500 }, () => appendEvents(store, { stream: 's', events: [event('A')], condition }))
  expect(await largestShare(() => find.mock.calls.length, 1500)).toBeLessThan(0.5)
  await Promise.all(appends)
})

test('many conditions with dozens of types do not hold up a simple one', async () => {
  const store = await openStore()
  await appendEvents(store, { stream: 's', events: [event('A')] })
  using find = vi.spyOn(EventReader.prototype, 'find')
  const append = (types: string[]) =>
    appendEvents(store, { stream: 's', events: [event('A')], condition: { failIfEventsMatch: { items: [{ types }] } } })
  const types = Array.from({ length: 40 }, (_, at) => `T${at}`)
  await Promise.all([...Array.from({ length: 100 }, () => append(types)), append(['B'])])
  expect(find.mock.calls.findIndex(([{ items }]) => items?.[0]?.types?.[0] === 'B')).toBe(16)
})

test('many lists of streams are built over several turns', async () => {
  const { store, machine } = await openNode({ scheduler: withoutTimers })
  onTestFinished(() => store.close())
  await Promise.all(Array.from({ length: 2000 }, (_, at) => appendEvents(store, { stream: `s${at}`, events: [event('A')] })))
  await store.retention.delete('s0', { isHard: false })
  // Each list checks the streams in four chunks, and finds at least one with its prefixes in each of them.
  using chunks = vi.spyOn(machine.index.streams, 'findRetained')
  const prefixes = ['s19', 's12', 's7', 's2']
  const lists = Array.from({ length: 64 }, () => store.listStreams({ prefixes, order: 'lastChange', limit: 1000, consistency: 'local' }))
  expect(await largestShare(() => chunks.mock.calls.length, 64 * 4)).toBeLessThan(0.2)
  expect(new Set((await Promise.all(lists)).map(({ streams }) => streams.length))).toEqual(new Set([444]))
})

const hidden = 12_000

async function openWithHiddenEvents() {
  const store = await openStore({ scheduler: withoutTimers })
  for (let part = 0; part < 3; part++)
    await appendEvents(store, { stream: 'deleted', events: Array.from({ length: hidden / 3 }, () => event('A')) })
  await store.retention.delete('deleted', { isHard: false })
  return store
}

test.for(['readAll', 'query'] as const)('many callers of %s skip hidden events over several turns', async (method) => {
  const store = await openWithHiddenEvents()
  const readers = 96
  let answered = 0
  const options = { filter: { items: [{ types: ['A'] }] }, limit: 1, consistency: 'local' } as const
  for (let reader = 0; reader < readers; reader++) void store[method](options).then(() => answered++)
  await setImmediate()
  await setImmediate()
  expect(answered).toBe(0)
  expect(await largestShare(() => answered, readers)).toBeLessThan(0.25)
})

describe('many conditions that match only hidden events', () => {
  const conditions = 48

  async function beginAppends(options: { signal?: AbortSignal } = {}) {
    const store = await openWithHiddenEvents()
    const taking = vi.spyOn(FilteredPositions.prototype, 'take')
    onTestFinished(() => taking.mockRestore())
    const scanned = (): number =>
      taking.mock.settledResults.reduce((sum, { type, value }) => sum + (type === 'fulfilled' ? value.length : 0), 0)
    const condition = { failIfEventsMatch: { items: [{ types: ['A'] }] } }
    const appends = Array.from({ length: conditions }, () =>
      store.append(toRequest({ writes: [{ stream: 's', events: [event('B')] }], condition }), options),
    )
    return { store, appends, scanned }
  }

  test('are looked up over several turns', async () => {
    const { appends, scanned } = await beginAppends()
    expect(await largestShare(scanned, hidden * conditions)).toBeLessThan(0.12)
    await Promise.all(appends)
  })

  test('do not all finish at the same time, because then they could all time out', async () => {
    const { appends, scanned } = await beginAppends()
    await Promise.race(appends)
    const atFirstAnswer = scanned()
    await Promise.all(appends)
    expect(atFirstAnswer / scanned()).toBeLessThan(0.6)
  })

  test.for(['aborted', 'closed'])('begin no further search once they are %s', async (how) => {
    const aborting = new AbortController()
    const { store, appends, scanned } = await beginAppends({ signal: aborting.signal })
    const settled = Promise.allSettled(appends)
    while (scanned() < 2 * hidden) await setImmediate()
    using find = vi.spyOn(EventReader.prototype, 'find')
    if (how === 'aborted') aborting.abort()
    else await store.close()
    expect((await settled).at(-1)).toMatchObject({ reason: { code: how === 'aborted' ? 'aborted' : 'unavailable' } })
    expect(find.mock.calls).toHaveLength(0)
  })
})

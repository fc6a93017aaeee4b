// Tests the API of consumer groups.
import { describe, expect, test, vi } from 'vitest'
import { DeliveryDeadlines } from '../src/groups/delivery-deadlines.ts'
import { GroupSettlement } from '../src/groups/group-settlement.ts'
import { ByteReader } from '@synod/codec'
import { StoreError, type Envelope, type OrderedLog } from '@synod/log'
import type { GroupDefinition, GroupRecord } from '@synod/event-record'
import { EventStoreError, openEventStore, type EventStore, type GroupConsumer, type GroupMessage, type Verdict } from '@synod/events'
import { memoryReadSideStorage } from '@synod/events/memory'
import { encodeGroupCommand, readGroupCommand } from '../src/groups/group-command.ts'
import { groupFormat } from '../src/groups/group-format.ts'
import { appendEvents, event, openNode, type NodeOptions, type TestNode } from './node.ts'
import { turns } from './subscribing.ts'

async function open(definition: GroupDefinition = {}, options: NodeOptions = {}): Promise<TestNode> {
  const node = await openNode(options)
  await node.store.groups.put('g', { partitions: 4, ...definition })
  return node
}

async function append(store: EventStore, ...streams: readonly string[]): Promise<void> {
  for (const stream of streams) await appendEvents(store, { stream, events: [event('x')], expected: 'any' })
}

/** Reads the messages of a consumer. */
class Reader {
  readonly consumer: GroupConsumer
  readonly #messages: AsyncIterator<GroupMessage>
  readonly #events: GroupRecord[] = []
  readonly told: Exclude<GroupMessage, { kind: 'events' }>[] = []
  generation = 0

  constructor(store: EventStore, options: Parameters<EventStore['groups']['consume']>[1] = {}) {
    this.consumer = store.groups.consume('g', options)
    this.#messages = this.consumer.messages()[Symbol.asyncIterator]()
  }

  /** Returns undefined if the consumer has ended. */
  async next(): Promise<GroupMessage | undefined> {
    const { done, value } = await this.#messages.next()
    if (done === true) return undefined
    if (value.kind === 'events') this.#events.push(...value.events)
    else this.told.push(value)
    this.generation = value.generation
    return value
  }

  /** Returns the next event, and reports that its handler has begun. */
  async event(): Promise<GroupRecord> {
    while (this.#events.length === 0) if ((await this.next()) === undefined) throw new Error('it ended')
    const event = this.#events.shift()!
    this.consumer.begin(this.generation, [event.position])
    return event
  }

  async events(count: number): Promise<GroupRecord[]> {
    const events: GroupRecord[] = []
    while (events.length < count) events.push(await this.event())
    return events
  }

  /** Waits for a message of this kind that contains the position. */
  async until(kind: 'settled' | 'stale', position: number): Promise<void> {
    while (!this.told.some((told) => told.kind === kind && told.positions.includes(position)))
      if ((await this.next()) === undefined) throw new Error('it ended')
  }

  async assigned(count: number): Promise<readonly number[]> {
    for (;;) {
      const last = this.told.findLast(({ kind }) => kind === 'assigned')
      if (last?.kind === 'assigned' && last.partitions.length === count) return last.partitions
      await this.next()
    }
  }

  acknowledge(...events: readonly GroupRecord[]): void {
    this.consumer.acknowledge(
      this.generation,
      events.map(({ position }) => position),
    )
  }

  async end(): Promise<void> {
    await this.#messages.return?.()
  }
}

const named = ({ stream, revision, attempt }: GroupRecord): string => `${stream}@${revision} #${attempt}`

function isSettlement({ body }: Envelope): boolean {
  const [groupKind] = encodeGroupCommand({ kind: 'delete', group: 'g' })
  return body[0] === groupKind && readGroupCommand(new ByteReader(body.subarray(1))).kind === 'settle'
}

describe('a group', () => {
  test('is reported as created, even if it is deleted directly afterwards', async () => {
    const { store } = await openNode()
    const [status] = await Promise.all([store.groups.put('g', { partitions: 2 }), store.groups.delete('g')])
    expect(status).toMatchObject({ group: 'g', definition: { partitions: 2 } })
    expect(await store.groups.list()).toEqual([])
  })

  test('is reported as created, even if another group replaces it directly afterwards', async () => {
    const { groups } = (await openNode()).store
    const [status] = await Promise.all([groups.put('g', { partitions: 2 }), groups.delete('g'), groups.put('g', { partitions: 3 })])
    expect(status.definition.partitions).toBe(2)
  })

  test('gives a new consumer other events while it delays the retries that it has taken over', async () => {
    const { store } = await open({ partitions: 1 })
    await append(store, ...'abcdefgh'.split(''))
    const first = new Reader(store)
    await first.events(8)
    await first.end()
    await expect.poll(async () => (await store.groups.get('g')).consumers).toEqual([])
    await append(store, ...'ijklmnopqrst'.split(''))
    const second = new Reader(store, { room: () => 1_000_000 })
    await second.assigned(1)
    const message = await second.next()
    const attempts = message?.kind === 'events' ? message.events.map(({ attempt }) => attempt) : []
    expect(attempts.join('')).toBe('2'.repeat(8) + '1'.repeat(8))
    await second.end()
  })

  test('counts a position that is acknowledged twice only once', async () => {
    const { store } = await open({ partitions: 1 })
    await append(store, 'a')
    const reader = new Reader(store)
    const given = await reader.event()
    reader.acknowledge(given, given)
    await reader.until('settled', given.position)
    expect(reader.told.filter(({ kind }) => kind === 'stale')).toEqual([])
    await reader.end()
  })

  test('does not copy an ever longer notice for each stale acknowledgement', async () => {
    const { store } = await open({ partitions: 1 })
    const reader = new Reader(store)
    await reader.assigned(1)
    const positions = Array.from({ length: 600 }, (_, at) => at + 1)
    for (const position of positions) reader.consumer.acknowledge(reader.generation, [position])
    await reader.until('stale', 600)
    const stale = reader.told.flatMap((told) => (told.kind === 'stale' ? [told.positions] : []))
    expect(stale.flat()).toEqual(positions)
    expect(stale.map(({ length }) => length)).toEqual([256, 256, 88])
    await reader.end()
  })

  test('does not search all partitions and consumers for each answer that changes nothing', async () => {
    const { store } = await open({ partitions: 1 })
    const reader = new Reader(store)
    await reader.assigned(1)
    using settlement = vi.spyOn(GroupSettlement, 'begin')
    using deadlines = vi.spyOn(DeliveryDeadlines.prototype, 'update')
    reader.consumer.begin(reader.generation, [1])
    reader.consumer.acknowledge(reader.generation, [])
    reader.consumer.acknowledge(reader.generation, [1])
    reader.consumer.reject(reader.generation, 1, 'park')
    expect([settlement.mock.calls.length, deadlines.mock.calls.length]).toEqual([0, 0])
    await reader.end()
  })

  // Found by `simulate --protocol basic --seed 3000`: an event that had failed was hidden before it was delivered
  // again.
  test('passes over failed events that have become hidden', async () => {
    const { store } = await open({ partitions: 1 })
    await append(store, 'gone', 'stays')
    const first = new Reader(store)
    const [failed, other] = await first.events(2)
    first.acknowledge(other!)
    first.consumer.reject(first.generation, failed!.position, 'retry')
    expect(named(await first.event())).toBe('gone@0 #2')
    await first.end()
    await store.retention.delete('gone', {})
    const second = new Reader(store)
    await second.assigned(1)
    await append(store, 'stays')
    expect(named(await second.event())).toBe('stays@1 #1')
    second.consumer.acknowledge(second.generation, [3])
    await second.until('settled', 3)
    await vi.waitFor(async () => expect((await store.groups.get('g')).settled).toBe(3), 10_000)
    await second.end()
  })

  test('does not count hidden events as replayed', async () => {
    const { store } = await open({ partitions: 1 })
    await append(store, 'gone', 'lost', 'stays')
    const reader = new Reader(store)
    for (const { position } of await reader.events(3)) reader.consumer.reject(reader.generation, position, 'park')
    await expect.poll(() => store.groups.get('g')).toMatchObject({ parked: 3 })
    await reader.end()
    for (const stream of ['gone', 'lost']) await store.retention.delete(stream, {})
    expect(await store.groups.get('g')).toMatchObject({ parked: 1 })
    expect(await store.groups.replay('g', { positions: [1] })).toEqual({ replayed: 0 })
    expect(await store.groups.replay('g', {})).toEqual({ replayed: 1 })
  })

  test('is created, described, listed, changed and deleted', async () => {
    const { store } = await openNode()
    await append(store, 'a', 'a')
    const made = await store.groups.put('orders', {})
    expect(made).toMatchObject({
      group: 'orders',
      definition: { filter: {}, from: 1, partitionBy: 'stream', partitions: 64, ackDeadlineMs: 30_000, attemptsMax: 10, parkedMax: 1000 },
      generation: 0,
      consumers: [],
      settled: 0,
      lag: 2,
      parked: 0,
      why: 'no consumer: start one',
    })
    expect(made.partitions).toHaveLength(64)
    expect(made.partitions[63]).toEqual({ partition: 63, settled: 0, inFlight: 0, parked: 0, why: 'no consumer: start one' })
    expect((await store.groups.put('orders', { from: 0, attemptsMax: 3 })).definition).toMatchObject({ from: 1, attemptsMax: 3 })
    await store.groups.put('late', { from: 'end', partitions: 1 })
    expect(await store.groups.get('late')).toMatchObject({ settled: 2, lag: 0, definition: { from: 'end' } })
    expect((await store.groups.list()).map(({ group }) => group)).toEqual(['late', 'orders'])
    expect((await store.groups.list({ consistency: 'local' })).map(({ group }) => group)).toEqual(['late', 'orders'])
    await store.groups.delete('orders')
    await expect(store.groups.get('orders')).rejects.toMatchObject({ code: 'group_not_found' })
    await expect(store.groups.delete('orders')).rejects.toMatchObject({ code: 'group_not_found' })
    await expect(store.groups.replay('orders', {})).rejects.toMatchObject({ code: 'group_not_found' })
    await expect(store.groups.parked('orders', { limit: 1 })).rejects.toMatchObject({ code: 'group_not_found' })
    await expect(store.groups.consume('orders', {}).messages()[Symbol.asyncIterator]().next()).rejects.toMatchObject({
      code: 'group_not_found',
    })
  })

  test('has the defaults for settings that are undefined', async () => {
    const { store } = await openNode()
    const unset = { ackDeadlineMs: undefined, attemptsMax: undefined, parkedMax: undefined } as unknown as GroupDefinition
    expect((await store.groups.put('g', unset)).definition).toMatchObject({ ackDeadlineMs: 30_000, attemptsMax: 10, parkedMax: 1000 })
  })

  test('is the same group if the lists in its filter are in a different order', async () => {
    const filter = { items: [{ types: ['a', 'b'], tags: ['c', 'd'] }, { tags: ['e'] }], prefixes: ['f', 'g'], categories: ['h', 'i'] }
    const { store } = await open({ filter })
    const items = [{ tags: ['e'] }, { types: ['b', 'a'], tags: ['d', 'c'] }, { types: ['a', 'b'], tags: ['d', 'c'] }]
    const again = { filter: { items, prefixes: ['g', 'f'], categories: ['i', 'h'] }, partitions: 4, attemptsMax: 2 }
    expect((await store.groups.put('g', again)).definition.attemptsMax).toBe(2)
  })

  test.each<[GroupDefinition]>([
    [{ filter: { prefixes: ['a'] } }],
    [{ from: 2 }],
    [{ partitions: 3 }],
    [{ partitionBy: { tagPrefix: 'x:' } }],
  ])('cannot be redefined with %o', async (definition) => {
    const { store } = await open()
    await append(store, 'a')
    const refused = store.groups.put('g', { partitions: 4, ...definition })
    await expect(refused).rejects.toMatchObject({ code: 'group_exists' })
    await expect(refused).rejects.toThrow('repeat the values that the group has')
  })

  test.each<[string, GroupDefinition]>([
    ['a/b', {}],
    ['', {}],
    ['$g', {}],
    ['g', { partitions: 1025 }],
    ['g', { partitions: 0 }],
    ['g', { from: -1 }],
    ['g', { ackDeadlineMs: 0 }],
    ['g', { attemptsMax: 1.5 }],
    ['g', { parkedMax: 10_001 }],
    ['g', { partitionBy: { tagPrefix: '' } }],
    ['g', { filter: { prefixes: [''] } }],
  ])('named %o with the definition %o is refused', async (group, definition) => {
    const { store } = await openNode()
    await expect(store.groups.put(group, definition)).rejects.toMatchObject({ code: 'invalid_argument' })
  })

  test('continues where it was after a restart, from the read side and from the log alone', async () => {
    const storage = memoryReadSideStorage()
    const node = await open({ attemptsMax: 1 }, { storage })
    await append(node.store, 'a', 'b', 'c', 'b')
    const reader = new Reader(node.store, { room: () => 9999 })
    const events = await reader.events(3)
    for (const told of events) {
      if (told.stream === 'b') reader.consumer.reject(reader.generation, told.position, 'retry', 'no')
      else reader.acknowledge(told)
    }
    for (const { position } of events) await reader.until('settled', position)
    await expect.poll(() => node.store.groups.get('g')).toMatchObject({ parked: 2 })
    const before = await node.store.groups.get('g')
    await node.machine.flush()
    const slots = await node.log.crash()
    for (const again of [await openNode({ slots, storage }), await openNode({ slots })]) {
      const status = await again.store.groups.get('g')
      expect(status).toMatchObject({ generation: before.generation, parked: 2, settled: before.settled })
      expect(
        (await again.store.groups.parked('g', { limit: 9 })).map(({ event: { position }, ...parked }) => ({ position, ...parked })),
      ).toEqual([
        { position: 2, partition: expect.any(Number), attempts: 1, reason: 'no' },
        { position: 4, partition: expect.any(Number), attempts: 0, reason: 'follows' },
      ])
      // The consumer is still in the group. The new node only proposes to expire the crashed instance after a long
      // silence.
      expect(status.consumers).toHaveLength(1)
    }
  })
})

describe('a consumer', () => {
  test('gets one event of a key at a time, and those of other keys meanwhile', async () => {
    const { store } = await open()
    await append(store, 'a', 'a', 'b', 'a', 'c')
    const reader = new Reader(store, { room: () => 9999 })
    const [first, ...others] = (await reader.events(3)).toSorted((x, y) => x.position - y.position)
    expect([first!, ...others].map(named)).toEqual(['a@0 #1', 'b@0 #1', 'c@0 #1'])
    reader.acknowledge(...others)
    await reader.until('settled', 5)
    expect(await store.groups.get('g')).toMatchObject({ lag: 5, settled: 0 })
    reader.acknowledge(first!)
    const second = await reader.event()
    expect(named(second)).toBe('a@1 #1')
    reader.acknowledge(second)
    const third = await reader.event()
    reader.acknowledge(third)
    await reader.until('settled', third.position)
    await reader.end()
    await expect.poll(() => store.groups.get('g')).toMatchObject({ consumers: [] })
  })

  test('is given a rejected event again, before any later one of its key, until it is parked with those that follow', async () => {
    const { store } = await open({ attemptsMax: 3 })
    await append(store, 'a', 'a', 'a')
    const reader = new Reader(store)
    for (let attempt = 1; attempt <= 3; attempt++) {
      const told = await reader.event()
      expect(named(told)).toBe(`a@0 #${attempt}`)
      reader.consumer.reject(reader.generation, told.position, 'retry', `no ${attempt}`)
    }
    await reader.until('settled', 1)
    await append(store, 'a', 'b')
    const other = await reader.event()
    expect(named(other)).toBe('b@0 #1')
    reader.acknowledge(other)
    await expect.poll(() => store.groups.parked('g', { limit: 9 })).toHaveLength(4)
    const parked = await store.groups.parked('g', { limit: 9 })
    expect(parked.map(({ event: { position }, attempts, reason }) => ({ position, attempts, reason }))).toEqual([
      { position: 1, attempts: 3, reason: 'no 3' },
      { position: 2, attempts: 0, reason: 'follows' },
      { position: 3, attempts: 0, reason: 'follows' },
      { position: 4, attempts: 0, reason: 'follows' },
    ])
    expect((await store.groups.parked('g', { after: 2, limit: 1 })).map(({ event: { position } }) => position)).toEqual([3])

    // One event is replayed alone, and then all others in order. Their attempts are counted from the beginning again.
    expect(await store.groups.replay('g', { positions: [2] })).toEqual({ replayed: 1 })
    const second = await reader.event()
    expect(named(second)).toBe('a@1 #1')
    reader.consumer.reject(reader.generation, second.position, 'skip')
    await reader.until('settled', 2)
    expect(await store.groups.replay('g', {})).toEqual({ replayed: 3 })
    const again: string[] = []
    for (let at = 0; at < 3; at++) {
      const told = await reader.event()
      again.push(named(told))
      reader.acknowledge(told)
    }
    expect(again).toEqual(['a@0 #1', 'a@2 #1', 'a@3 #1'])
    await reader.until('settled', 4)
    expect(await store.groups.get('g')).toMatchObject({ parked: 0 })
    await reader.end()
  })

  test('records a default reason if it parks an event with an empty reason', async () => {
    const { store } = await open()
    await append(store, 'a')
    const reader = new Reader(store)
    await reader.events(1)
    reader.consumer.reject(reader.generation, 1, 'park', '')
    await reader.until('settled', 1)
    expect(await store.groups.parked('g', { limit: 9 })).toMatchObject([{ reason: 'rejected: park' }])
    await reader.end()
  })

  test('can park or skip an event immediately, and is notified of answers that have no effect', async () => {
    const { store } = await open()
    await append(store, 'a', 'b')
    const reader = new Reader(store, { room: () => 9999 })
    const events = await reader.events(2)
    const [a, b] = [events.find(({ stream }) => stream === 'a')!, events.find(({ stream }) => stream === 'b')!]
    reader.consumer.reject(reader.generation, a.position, 'park', 'x'.repeat(300))
    reader.consumer.reject(reader.generation, b.position, 'skip')
    await reader.until('settled', a.position)
    await reader.until('settled', b.position)
    reader.acknowledge(a)
    await reader.until('stale', a.position)
    reader.consumer.acknowledge(reader.generation - 1, [b.position])
    await reader.until('stale', b.position)
    expect(await store.groups.parked('g', { limit: 9 })).toMatchObject([
      { event: { position: a.position }, attempts: 1, reason: 'x'.repeat(256) },
    ])
    await reader.end()
  })

  test('gets an event again that it did not answer in time', async () => {
    const { store } = await open({ ackDeadlineMs: 30, attemptsMax: 2 })
    await append(store, 'a')
    const reader = new Reader(store)
    expect([named(await reader.event()), named(await reader.event())]).toEqual(['a@0 #1', 'a@0 #2'])
    await reader.until('settled', 1)
    expect(await store.groups.parked('g', { limit: 1 })).toMatchObject([{ attempts: 2, reason: 'not answered within 30 ms' }])
    await reader.end()
  })

  test('is notified that an event is settled if it parks the event after the deadline', async () => {
    const { store } = await open({ partitions: 1, ackDeadlineMs: 1 })
    await append(store, 'a')
    const reader = new Reader(store)
    await reader.event()
    await expect.poll(() => store.groups.get('g')).toMatchObject({ partitions: [{ oldest: { attempts: 1 } }] })
    reader.consumer.reject(reader.generation, 1, 'park', 'too late')
    await reader.until('settled', 1)
    expect(await store.groups.parked('g', { limit: 9 })).toMatchObject([{ attempts: 1, reason: 'too late' }])
    await reader.end()
  })

  test('gets unanswered events again, however many others it answers', async () => {
    const { store } = await open({ ackDeadlineMs: 40 })
    await append(store, 'a')
    const reader = new Reader(store)
    for (let told = await reader.event(); told.attempt === 1; told = await reader.event()) {
      if (told.stream !== 'a') reader.acknowledge(told)
      await append(store, 'b')
    }
    await reader.end()
  })

  test('reports the progress of all its partitions before it leaves', async () => {
    const { store } = await open({ partitions: 64 }, { limits: { groupProgressMs: 1_000_000 } })
    await append(store, 'a', 'b')
    const reader = new Reader(store, { room: () => 9999 })
    const events = await reader.events(2)
    reader.acknowledge(...events)
    await reader.until('settled', 1)
    await reader.until('settled', 2)
    await reader.end()
    await expect.poll(() => store.groups.get('g')).toMatchObject({ consumers: [], lag: 0 })
  })

  test('shares the partitions with others, which get the events that it leaves unanswered', async () => {
    const { store } = await open()
    await append(store, 'a', 'b', 'c', 'd', 'e', 'f')
    const one = new Reader(store, { consumer: 'one', room: () => 9999 })
    const held = await one.events(6)
    const two = new Reader(store, { consumer: 'two', room: () => 9999 })
    const of = await two.assigned(2)
    await one.assigned(2)
    // An acknowledgement of the previous generation has no effect.
    one.consumer.acknowledge(1, [held[0]!.position])
    await one.until('stale', held[0]!.position)
    expect((await store.groups.get('g')).consumers).toMatchObject([
      { consumer: 'one', partitions: 2 },
      { consumer: 'two', partitions: 2 },
    ])
    await one.end()
    await two.assigned(4)
    const events = await two.events(6)
    expect(new Set(events.slice(-6).map(({ position }) => position)).size).toBeGreaterThanOrEqual(of.length)
    const all = new Map(events.map((told) => [told.position, told]))
    while (all.size < 6) {
      const told = await two.event()
      all.set(told.position, told)
    }
    two.acknowledge(...all.values())
    for (const position of all.keys()) await two.until('settled', position)
    await two.end()
  })

  test('has no more unanswered events than its window, and gets notices even without room', async () => {
    const { store } = await open({ partitions: 1 }, { limits: { groupWindowMax: 3 } })
    await append(store, 'a', 'b', 'c', 'd', 'e')
    const { promise: room, resolve } = Promise.withResolvers<number>()
    let asked = 0
    const reader = new Reader(store, { room: () => (++asked === 1 ? 9999 : room) })
    const events = await reader.events(3)
    expect(events.map(named)).toEqual(['a@0 #1', 'b@0 #1', 'c@0 #1'])
    expect(await store.groups.get('g')).toMatchObject({
      partitions: [
        { inFlight: 3, oldest: { position: 1, attempts: 0 }, why: expect.stringMatching(/^waiting for the answer to position 1, whose/) },
      ],
    })
    reader.acknowledge(events[0]!)
    await reader.until('settled', 1)
    expect(asked).toBe(2)
    resolve(1)
    expect(named(await reader.event())).toBe('d@0 #1')
    await reader.end()
  })

  test('gets the events that pass the filter, partitioned by a tag', async () => {
    const { store } = await open(
      { filter: { items: [{ types: ['wanted'] }] }, partitionBy: { tagPrefix: 'c:' } },
      { limits: { groupProgressMs: 20 } },
    )
    const tagged = (type: string, stream: string, ...tags: string[]): Promise<unknown> =>
      appendEvents(store, { stream, events: [event(type, {}, { tags })], expected: 'any' })
    await tagged('wanted', 's1', 'x', 'c:1')
    await tagged('other', 's1')
    await tagged('wanted', 's2', 'c:1', 'c:2')
    await tagged('wanted', 's3')
    const reader = new Reader(store, { room: () => 9999 })
    const [one, three] = (await reader.events(2)).toSorted((a, b) => a.position - b.position)
    expect([one!.stream, three!.stream]).toEqual(['s1', 's3'])
    reader.acknowledge(one!, three!)
    const two = await reader.event()
    expect({ stream: two.stream, partition: two.partition }).toEqual({ stream: 's2', partition: one!.partition })
    reader.acknowledge(two)
    await tagged('other', 's1')
    await reader.until('settled', 3)
    await expect.poll(() => store.groups.get('g')).toMatchObject({ settled: 5, lag: 0 })
    await reader.end()
  })

  test('stops when no more events can be parked, reports why, and continues when there is room', async () => {
    const { store } = await open({ partitions: 1, attemptsMax: 1, parkedMax: 1 })
    await append(store, 'a', 'b', 'c')
    const reader = new Reader(store)
    for (let at = 0; at < 2; at++) {
      const told = await reader.event()
      reader.consumer.reject(reader.generation, told.position, 'retry')
    }
    const why = 'position 2 has to be parked, but parkedMax is reached (1 of 1): replay parked events, or raise parkedMax'
    await expect.poll(() => store.groups.get('g')).toMatchObject({ why, parked: 1, settled: 1, partitions: [{ why }] })
    await store.groups.put('g', { partitions: 1, attemptsMax: 1, parkedMax: 2 })
    await reader.until('settled', 2)
    const last = await reader.event()
    expect(named(last)).toBe('c@0 #1')
    reader.acknowledge(last)
    await reader.until('settled', 3)
    await reader.end()
  })

  test('still reports why it has stopped if parkedMax is raised by too little', async () => {
    const { store } = await open({ partitions: 1, parkedMax: 1 })
    await append(store, 'a', 'a', 'a')
    const reader = new Reader(store)
    await reader.event()
    reader.consumer.reject(reader.generation, 1, 'park')
    const why = async (): Promise<string | undefined> => (await store.groups.get('g')).why
    await expect.poll(why).toMatch(/^position 2 has to be parked/)
    await store.groups.put('g', { partitions: 1, parkedMax: 2 })
    await expect.poll(why).toMatch(/^position 3 has to be parked/)
    await reader.end()
  })

  test('gets the replayed events of a partition that has stopped, because only they can make room', async () => {
    const { store } = await open({ partitions: 1, attemptsMax: 1, parkedMax: 1 })
    await append(store, 'a', 'b')
    const reader = new Reader(store)
    for (const { position } of await reader.events(2)) reader.consumer.reject(reader.generation, position, 'retry')
    const why = (): Promise<string | undefined> => store.groups.get('g').then((status) => status.why)
    await expect.poll(why).toMatch(/^position 2 has to be parked/)
    await store.groups.replay('g', {})
    // The partition stops again before the consumer has taken the replayed event.
    await expect.poll(why).toMatch(/^position 2 has to be parked/)
    const replayed = await reader.event()
    expect(named(replayed)).toBe('a@0 #1')
    reader.acknowledge(replayed)
    await expect.poll(() => store.groups.get('g')).toMatchObject({ lag: 0, parked: 1 })
    await reader.end()
  })

  test('parks a replayed event again without waiting for room, even if attemptsMax is lowered during its report', async () => {
    const { store, log } = await open({ partitions: 1, parkedMax: 1 })
    await append(store, 'a')
    const reader = new Reader(store)
    await reader.event()
    reader.consumer.reject(reader.generation, 1, 'park')
    await reader.until('settled', 1)
    await store.groups.replay('g', {})
    await append(store, 'b')
    await reader.events(2)
    reader.consumer.reject(reader.generation, 2, 'park')
    await expect.poll(async () => (await store.groups.get('g')).why).toMatch(/^position 2 has to be parked/)
    const propose = log.propose.bind(log)
    log.propose = async (command) => {
      const outcome = await propose(command)
      if (isSettlement(command)) await store.groups.put('g', { partitions: 1, parkedMax: 1, attemptsMax: 1 })
      return outcome
    }
    reader.consumer.reject(reader.generation, 1, 'retry')
    await expect.poll(() => store.groups.get('g')).toMatchObject({ parked: 1 })
    await reader.end()
  })

  test.each(['unknown', 'stopped'])('parks the events of a key in order, even if the first report is %s', async (outcome) => {
    const { store, log } = await open({ partitions: 1, parkedMax: 1 })
    await append(store, 'a')
    const reader = new Reader(store)
    const first = await reader.event()
    reader.consumer.reject(reader.generation, first.position, 'park')
    await reader.until('settled', 1)
    const propose = log.propose.bind(log)
    const makeRoom = (): Promise<unknown> => store.groups.put('g', { partitions: 1, parkedMax: 2 })
    // Event 3 is read while event 2 is being reported. Just before the next report, there is room to park one of them.
    let reports = 0
    log.propose = async (command) => {
      const report = isSettlement(command) ? ++reports : 0
      if (report === 1) {
        await append(store, 'a')
        await turns()
        if (outcome === 'unknown') return { kind: 'unknown', why: 'timeout' }
      }
      if (report === 2) await makeRoom()
      return propose(command)
    }
    await append(store, 'a')
    await expect.poll(async () => (await store.groups.get('g')).why).toMatch(/but parkedMax is reached/)
    await makeRoom()
    await expect.poll(() => store.groups.get('g')).toMatchObject({ parked: 2 })
    expect((await store.groups.parked('g', { limit: 9 })).map(({ event: { position } }) => position)).toEqual([1, 2])
    await reader.end()
  })

  test('reports a lost acknowledgement as stale, even if another consumer has parked the event since', async () => {
    const { store, log, machine } = await open({ partitions: 1 })
    await append(store, 'a')
    const reader = new Reader(store)
    const first = await reader.event()
    const { generation } = reader
    const other = openEventStore({ log: log as unknown as OrderedLog<Verdict>, machine, node: 'n2', now: () => 1 })
    vi.spyOn(log, 'propose').mockImplementationOnce(async () => {
      const [instance, { seen }] = [...machine.index.groups.instances()][0]!
      await log.propose({ version: 1, principal: '', body: encodeGroupCommand({ kind: 'expire', instance, seen }), blobs: [] })
      const next = new Reader(other)
      const again = await next.event()
      next.consumer.reject(next.generation, again.position, 'park')
      await next.until('settled', again.position)
      await turns()
      return { kind: 'unknown', why: 'timeout' }
    })
    reader.acknowledge(first)
    expect(await reader.next()).toEqual({ kind: 'stale', generation, positions: [1] })
    await other.close()
    await store.close()
  })

  test('continues if a generation begins directly after it has parked the event that a full partition waited for', async () => {
    const { store } = await open({ partitions: 1 })
    await append(store, 'slow')
    await appendEvents(store, { stream: 'quick', events: Array.from({ length: groupFormat.settledAboveMax }, () => event('x')) })
    const reader = new Reader(store)
    const slow = await reader.event()
    for (let settled = 1; settled < groupFormat.settledAboveMax; settled++) reader.acknowledge(await reader.event())
    await reader.until('settled', groupFormat.settledAboveMax)
    // The replay begins a generation before the node can report the partition's progress.
    reader.consumer.reject(reader.generation, slow.position, 'park')
    expect(await store.groups.replay('g', {})).toEqual({ replayed: 1 })
    expect((await reader.events(2)).map(named)).toEqual(['slow@0 #1', `quick@${groupFormat.settledAboveMax - 1} #1`])
    await reader.end()
  })

  test('is not charged a failed attempt if it is aborted because its node stops', async () => {
    const { store } = await open({ attemptsMax: 1 })
    await append(store, 'a')
    const stopping = new AbortController()
    const first = new Reader(store, { signal: stopping.signal })
    await first.event()
    stopping.abort(new EventStoreError('unavailable', 'this node is stopping'))
    const ended = await first.next().catch((error: unknown) => error)
    await expect.poll(() => store.groups.get('g')).toMatchObject({ consumers: [] })
    expect(await store.groups.parked('g', { limit: 9 })).toEqual([])
    expect(ended).toBe(stopping.signal.reason)
  })

  test('ends when it is aborted, when the group is deleted, and when the store closes', async () => {
    const { store } = await open()
    const aborting = new AbortController()
    const aborted = new Reader(store, { signal: aborting.signal })
    await aborted.next()
    aborting.abort()
    expect(await aborted.next()).toBeUndefined()
    const deleted = new Reader(store)
    await deleted.next()
    await store.groups.delete('g')
    await expect(deleted.next()).rejects.toMatchObject({ code: 'group_not_found' })
    await store.groups.put('g', {})
    const closed = new Reader(store)
    await closed.next()
    await store.close()
    await expect(closed.next()).rejects.toMatchObject({ code: 'unavailable' })
    expect(() => store.groups.consume('g', {})).toThrow(expect.objectContaining({ code: 'unavailable' }))
    const once = (await open()).store.groups.consume('g', {})
    once.messages()
    expect(() => once.messages()).toThrow(expect.objectContaining({ code: 'invalid_argument' }))
  })

  test('of a group that was created again does not end together with the consumers of the old group', async () => {
    const { store } = await open()
    const old = new Reader(store)
    await old.next()
    await Promise.all([store.groups.delete('g'), store.groups.put('g', {})])
    const reader = new Reader(store)
    expect(await reader.next()).toMatchObject({ kind: 'assigned' })
    await expect(old.next()).rejects.toMatchObject({ code: 'group_not_found' })
    await appendEvents(store, { stream: 'later', events: [event('A')] })
    expect(await reader.next()).toMatchObject({ kind: 'events' })
  })

  test('that expects another filter gets nothing, and leaves its partitions to the others', async () => {
    const { store } = await open({ filter: { items: [{ types: ['A', 'x'] }, { tags: ['t'] }] } })
    await append(store, 'a')
    const mistaken = new Reader(store, { filter: { items: [{ types: ['A', 'x'] }] } })
    await expect(mistaken.next()).rejects.toMatchObject({ code: 'group_exists' })
    const reader = new Reader(store, { filter: { items: [{ tags: ['t'], types: [] }, { types: ['x', 'A', 'x'] }], prefixes: [] } })
    expect(await reader.assigned(4)).toEqual([0, 1, 2, 3])
    expect(await reader.event()).toMatchObject({ position: 1, attempt: 1 })
  })

  test('may expect a filter that exceeds a limit, if the limit was lowered after the group was created', async () => {
    const filter = { items: [{ tags: ['t'.repeat(100)] }] }
    const { store } = await open({ filter })
    await store.limits.set({ tagBytesMax: 99 })
    await expect(store.groups.put('g', { filter })).rejects.toMatchObject({ code: 'too_large' })
    expect(await new Reader(store, { filter }).next()).toMatchObject({ kind: 'assigned' })
  })

  test('ends if the group is deleted directly after it has joined', async () => {
    const { store, log } = await open()
    const slots = log.slots.length
    const next = new Reader(store).next().catch((error: unknown) => error)
    await store.groups.delete('g')
    // The join and the deletion share a slot.
    expect(log.slots).toHaveLength(slots + 1)
    expect(await next).toMatchObject({ code: 'group_not_found' })
  })

  test('that cannot announce its departure does not keep reads waiting while the store closes', async () => {
    const { store, log, machine } = await open()
    const reader = new Reader(store)
    await reader.next()
    log.isolated = true
    const reading = store.readAll({ limit: 1, consistency: 'local', atLeast: 5 })
    log.refusal = { kind: 'never', why: 'notServing' }
    // Detect a busy loop in the read. Such a loop would block everything else, even the timeout of this test.
    let looks = 0
    vi.spyOn(machine, 'position').mockImplementation(() => {
      if (++looks > 1_000) throw new Error('it goes round and round')
      return 0
    })
    const closing = store.close()
    await expect(reading).rejects.toMatchObject({ code: 'unavailable' })
    await expect(reader.next()).rejects.toMatchObject({ code: 'unavailable' })
    await closing
  })

  test('ends with an error if its events cannot be read, and the next one continues when they can', async () => {
    const { store, log, machine } = await open({}, { machine: { tailBytesMax: 1, flushDelayMs: 0 } })
    await append(store, 'a')
    await machine.flush()
    const slices = log.slices.bind(log)
    log.slices = () => Promise.reject(new StoreError('unavailable', 'no disk'))
    await expect(new Reader(store).event()).rejects.toMatchObject({ code: 'unavailable', message: expect.stringContaining('no disk') })
    log.slices = slices
    const reader = new Reader(store)
    const told = await reader.event()
    reader.acknowledge(told)
    await reader.until('settled', 1)
    await reader.end()
  })

  test('that cannot join gives up after a few seconds, even if another one on its node has joined', async () => {
    const { store, log } = await open()
    const joined = new Reader(store)
    await joined.assigned(4)
    log.refusal = { kind: 'never', why: 'notServing' }
    await expect(new Reader(store).next()).rejects.toMatchObject({ code: 'unavailable' })
    log.refusal = undefined
    await joined.end()
    await store.close()
  })

  test('ends with an error if its node has no quorum, and is removed once there is a quorum again', async () => {
    const { store, log } = await open({}, { limits: { groupHeartbeatMs: 20, groupNodeSilenceMs: 60 } })
    const reader = new Reader(store)
    await reader.assigned(4)
    log.refusal = { kind: 'never', why: 'notServing' }
    await expect(reader.next()).rejects.toMatchObject({
      code: 'unavailable',
      message: expect.stringContaining('been cut off from the others'),
    })
    log.refusal = undefined
    await expect.poll(() => store.groups.get('g')).toMatchObject({ consumers: [] })
    await store.close()
  })

  // Found by `simulate --protocol fast --seed 62`: the partition of such a consumer was stuck.
  test('does not stay in its group if its join is decided once more after it has left', async () => {
    const { store, log, machine } = await open({ partitions: 1 }, { limits: { groupHeartbeatMs: 20 } })
    await append(store, 'a')
    const reader = new Reader(store, { consumer: 'one' })
    await reader.event()
    const { instance, number } = [...machine.index.groups.get('g')!.consumers.values()][0]!
    await reader.end()
    await expect.poll(() => store.groups.get('g')).toMatchObject({ consumers: [] })
    const body = encodeGroupCommand({ kind: 'join', group: 'g', instance, node: '', number, consumer: 'one' })
    await log.propose({ version: 1, principal: '', body, blobs: [] })
    await expect.poll(() => store.groups.get('g'), { timeout: 10_000 }).toMatchObject({ consumers: [] })
    const next = new Reader(store)
    expect((await next.event()).position).toBe(1)
    await next.end()
    await store.close()
  })

  test('gets its partitions if its join is applied before the node learns the outcome', async () => {
    const { store, log, machine } = await open()
    const first = new Reader(store)
    await first.assigned(4)
    const propose = log.propose.bind(log)
    vi.spyOn(log, 'propose').mockImplementationOnce(async (command) => {
      await propose(command)
      return { kind: 'unknown', why: 'timeout' }
    })
    const second = new Reader(store)
    const assigned = await second.next()
    expect(machine.index.groups.get('g')?.consumers.size).toBe(2)
    expect(assigned).toEqual({ kind: 'assigned', generation: 2, partitions: [2, 3] })
    await store.close()
  })

  test('that was wrongly thought dead joins again on its own, unless the others have heard from it since', async () => {
    const { store, log, machine } = await open()
    await append(store, 'a')
    const reader = new Reader(store)
    const told = await reader.event()
    const [instance, { seen }] = [...machine.index.groups.instances()][0]!
    const expire = async (at: number): Promise<unknown> => {
      const body = encodeGroupCommand({ kind: 'expire', instance, seen: at })
      const outcome = await log.propose({ version: 1, principal: '', body, blobs: [] })
      return outcome.kind === 'answered' && outcome.output.kind === 'group' ? outcome.output.group.result : outcome.kind
    }
    expect(await expire(seen - 1)).toBe('stale')
    expect(await expire(seen)).toBe('done')
    const generation = reader.generation
    const again = await reader.event()
    expect({ position: again.position, isLater: reader.generation > generation }).toEqual({ position: told.position, isLater: true })
    reader.acknowledge(again)
    await reader.until('settled', 1)
    await reader.end()
  })
})

import { serialize } from 'node:v8'
import { decodeRecord, encodeRecord, parseUuid, withEncryptedData } from '@synod/event-record'
import { createEventMachine, memoryKeyStore, type OpenedEventStore } from '@synod/events'
import { memoryReadSide, memoryReadSideStorage } from '@synod/events/memory'
import type { Bytes } from '@synod/codec'
import { VirtualScheduler } from '@synod/scheduler/virtual'
import { describe, expect, test, vi } from 'vitest'
import { encodeAppendCommand } from '../src/append/append-command.ts'
import type { SubjectsPart } from '../src/subjects/subjects-part.ts'
import { appendEvents, event, eventsOf, openNode, take, uuid, type TestNode } from './node.ts'

const subject = 'customer-7'
const local = { limit: 100, consistency: 'linearizable' } as const

function personal(name: string, more: object = {}) {
  return event('Registered', { name }, { subject, ...more })
}

/** The data of all events; `gone` for those of forgotten subjects. */
async function read({ store }: Pick<TestNode, 'store'>): Promise<unknown[]> {
  return (await store.readAll(local)).map(({ record }) => {
    const { data, forgotten } = decodeRecord(record)
    return forgotten ? 'gone' : JSON.parse(Buffer.from(data).toString())
  })
}

test('the log has the data only encrypted, and readers get it as it was', async () => {
  const storage = memoryReadSideStorage()
  const { store, log, machine } = await openNode({ storage })
  await appendEvents(store, { stream: 's', events: [personal('Ada Lovelace', { tags: ['vip'] }), event('Seen', 'plain')] })
  const [first] = await store.readStream('s', local)
  expect(decodeRecord(first!.record)).toMatchObject({ type: 'Registered', subject, tags: [subject, 'vip'] })
  expect(await read({ store })).toEqual([{ name: 'Ada Lovelace' }, 'plain'])
  await machine.flush()
  const stored = Buffer.concat([...log.slots, serialize(storage)]).toString('latin1')
  expect(stored).toContain('plain')
  expect(stored).not.toContain('Lovelace')
})

test('no read or subscription returns the data of a forgotten subject, and later events get a new key', async () => {
  const node = await openNode()
  const { store } = node
  await appendEvents(store, { stream: 's', events: [personal('Ada'), event('Seen', 1)] })
  await appendEvents(store, { stream: 's', events: [event('Registered', { name: 'Bob' }, { subject: 'customer-8' })] })
  expect(await store.subjects.forget(subject)).toEqual({ subject, position: 3 })
  await appendEvents(store, { stream: 's', events: [personal('Ada again')] })
  const expected = ['gone', 1, { name: 'Bob' }, { name: 'Ada again' }]
  expect(await read(node)).toEqual(expected)
  const [first] = await store.readStream('s', local)
  expect(decodeRecord(first!.record)).toMatchObject({
    type: 'Registered',
    subject,
    tags: [subject],
    forgotten: true,
    data: new Uint8Array(0),
  })
  const { events } = await store.query({ ...local, filter: { items: [{ tags: [subject] }] } })
  expect(events.map(({ record }) => decodeRecord(record).forgotten)).toEqual([true, undefined])
  const delivered = eventsOf(await take(store.subscribe({ room: () => 1e6 }), ({ kind }) => kind === 'caughtUp'))
  expect(delivered.map(({ record }) => decodeRecord(record).forgotten)).toEqual([true, undefined, undefined, undefined])
  await store.subjects.forget(subject)
  const { lastEvent } = await store.streamInfo('s', local)
  expect(decodeRecord(lastEvent!.record).forgotten).toBe(true)
})

test('a subject stays forgotten after a restart, and when the read side is rebuilt from the log', async () => {
  const [keys, storage] = [new Map<string, Bytes>(), memoryReadSideStorage()]
  const first = await openNode({ keys: memoryKeyStore(keys), storage })
  await appendEvents(first.store, { stream: 's', events: [personal('Ada'), event('Registered', 'Bob', { subject: 'customer-8' })] })
  const before = new Map(keys)
  await first.store.subjects.forget(subject)
  await first.machine.close()
  expect(keys).not.toEqual(before)

  const slots = await first.log.crash()
  expect(await read(await openNode({ keys: memoryKeyStore(keys), storage, slots: [...slots] }))).toEqual(['gone', 'Bob'])
  // The node crashed before it had destroyed the key on disk.
  const crashed = new Map(before)
  const again = await openNode({ keys: memoryKeyStore(crashed), storage, slots: [...slots] })
  expect(await read(again)).toEqual(['gone', 'Bob'])
  await again.machine.close()
  expect(crashed).toEqual(keys)
  expect(await read(await openNode({ keys: memoryKeyStore(new Map(before)), slots: [...slots] }))).toEqual(['gone', 'Bob'])
})

test('an append that was encrypted before its subject was forgotten gets the new key', async () => {
  const node = await openNode()
  await appendEvents(node.store, { stream: 's', events: [personal('first')] })
  // The append is encrypted in the same turn in which the forget command is proposed. The command is decided first.
  const [, appended] = await Promise.all([
    node.store.subjects.forget(subject),
    appendEvents(node.store, { stream: 's', events: [personal('second')] }),
  ])
  expect(appended).toEqual({ position: 2, revision: 1 })
  const commands = []
  for await (const { entry } of node.log.entries(1)) if (entry.kind === 'commands') commands.push(...entry.commands)
  // The second event was proposed twice.
  expect(commands.filter(({ blobs }) => blobs.length > 0)).toHaveLength(3)
  expect(await read(node)).toEqual(['gone', { name: 'second' }])
})

test('retries are recognised, whether or not the subject was forgotten in between', async () => {
  const node = await openNode()
  const given = { stream: 's', events: [personal('Ada', { id: uuid(1) })] }
  const keyed = { stream: 's', events: [personal('Bob')], idempotencyKey: 'k' }
  const [one, two] = [await appendEvents(node.store, given), await appendEvents(node.store, keyed)]
  expect(await appendEvents(node.store, given)).toEqual(one)
  await node.store.subjects.forget(subject)
  expect(await appendEvents(node.store, given)).toEqual(one)
  expect(await appendEvents(node.store, keyed)).toEqual(two)
  await expect(appendEvents(node.store, { ...keyed, events: [event('Other', 1)] })).rejects.toMatchObject({
    code: 'idempotency_key_reused',
  })
  expect(await read(node)).toEqual(['gone', 'gone'])
})

test('forgetting again takes no space unless there are new events', async () => {
  const keys = new Map<string, Bytes>()
  const { store, machine } = await openNode({ keys: memoryKeyStore(keys) })
  await appendEvents(store, { stream: 's', events: [personal('Ada')] })
  await store.subjects.forget(subject)
  await machine.close()
  const once = new Map(keys)
  await store.subjects.forget(subject)
  expect(keys).toEqual(once)
})

test('a snapshot has the keys, without the forgotten ones', async () => {
  const { store, machine, log } = await openNode()
  await appendEvents(store, { stream: 's', events: [personal('Ada'), event('Registered', 'Bob', { subject: 'customer-8' })] })
  await store.subjects.forget(subject)
  const pages: Bytes[] = []
  const taken = await machine.snapshots.take(async (page) => void pages.push(page))
  const [storage, keys] = [memoryReadSideStorage(), memoryKeyStore()]
  const restored = createEventMachine({ readSide: memoryReadSide({ storage }), keys })
  const restoration = await restored.snapshots.restore('moved', taken.header)
  for (const pageNumber of pages.keys()) await restoration.add(await taken.page(pageNumber))
  await restoration.finish()
  const moved = await openNode({ storage, keys, slots: await log.crash() })
  expect(await read(moved)).toEqual(['gone', 'Bob'])
  await appendEvents(moved.store, { stream: 's', events: [personal('new')] })
  expect(await read(moved)).toEqual(['gone', 'Bob', { name: 'new' }])
})

test('a node still works if its key store has forgotten a subject that its log has not', async () => {
  const keys = memoryKeyStore()
  const { store, machine, log } = await openNode({ keys })
  await appendEvents(store, { stream: 's', events: [personal('Ada')] })
  const slots = [...log.slots]
  await store.subjects.forget(subject)
  await machine.close()
  // This node is like a cluster that was restored to an earlier position: its keys are newer than its events.
  const earlier = await openNode({ keys, slots })
  expect(await read(earlier)).toEqual(['gone'])
  await appendEvents(earlier.store, { stream: 's', events: [personal('new')] })
  expect(await read(earlier)).toEqual(['gone', { name: 'new' }])
})

test('plaintext never gets into the log, and encrypted or forgotten data is not accepted from callers', async () => {
  const { store, log } = await openNode()
  await appendEvents(store, { stream: 's', events: [personal('Ada')] })
  const record = encodeRecord(personal('Ada'), parseUuid(uuid(9))!, 0)
  await store.subjects.forget(subject)
  const [forgotten] = await store.readStream('s', local)
  await expect(store.append({ writes: [{ stream: 's', records: [forgotten!.record] }] })).rejects.toMatchObject({
    code: 'invalid_argument',
  })
  const encrypted = withEncryptedData(record, 1, () => new Uint8Array(40))
  await expect(store.append({ writes: [{ stream: 's', records: [encrypted] }] })).rejects.toMatchObject({
    code: 'invalid_argument',
    message: expect.stringContaining('has no readable data') as string,
  })
  const body = encodeAppendCommand({ writes: [{ stream: 's', expected: 'any', count: 1 }] })
  expect(await log.propose({ version: 1, principal: '', body, blobs: [record] })).toMatchObject({ output: { kind: 'malformed' } })
})

test('a node with wrong keys shows no data, and its subscriptions end', async () => {
  const [keys, others, storage] = [new Map<string, Bytes>(), new Map<string, Bytes>(), memoryReadSideStorage()]
  const { store, log, machine } = await openNode({ keys: memoryKeyStore(keys), storage })
  await appendEvents(store, { stream: 's', events: [personal('Ada')] })
  await machine.close()
  await appendEvents((await openNode({ keys: memoryKeyStore(others) })).store, { stream: 's', events: [personal('Eve')] })
  const wrong = new Map([...keys.keys()].map((name) => [name, [...others.values()][0]!]))
  const damaged = await openNode({ keys: memoryKeyStore(wrong), storage, slots: await log.crash() })
  await expect(read(damaged)).rejects.toMatchObject({ code: 'unavailable', message: expect.stringMatching(/cannot decrypt/) as string })
  await expect(read(damaged)).rejects.toThrow('replace this one only if that node can read the event')
  await expect(take(damaged.store.subscribe({}), () => false)).rejects.toMatchObject({ code: 'unavailable' })
  expect((damaged.store as OpenedEventStore).counters()).toMatchObject({ subscriptions: 0 })
})

test('a node that cannot decrypt an event ends the consumer without counting its running handlers as failed', async () => {
  const { store, machine } = await openNode()
  await appendEvents(store, { stream: 'plain', events: [event('Seen')] })
  await appendEvents(store, { stream: 's', events: [personal('Ada')] })
  await store.groups.put('g', { partitions: 1, attemptsMax: 1 })
  vi.spyOn(machine.index.keys, 'key').mockReturnValue(new Uint8Array(32))
  const consumer = store.groups.consume('g', {})
  const begun: number[] = []
  const consume = async (): Promise<void> => {
    for await (const message of consumer.messages()) {
      if (message.kind !== 'events') continue
      begun.push(...message.events.map(({ position }) => position))
      consumer.begin(message.generation, begun)
    }
  }
  await expect(consume()).rejects.toMatchObject({ code: 'unavailable', message: expect.stringMatching(/cannot decrypt/) as string })
  expect(begun).toEqual([1])
  await expect.poll(async () => (await store.groups.get('g')).consumers).toEqual([])
  expect(await store.groups.get('g')).toMatchObject({ parked: 0, settled: 0 })
})

test.each(['', 'x'.repeat(2049)])('a subject of %j is refused', async (wrong) => {
  const { store } = await openNode()
  await expect(store.subjects.forget(wrong)).rejects.toThrow(/subject/)
})

test('other requests get a turn while a node encrypts or decrypts the data of thousands of people', async () => {
  const { store } = await openNode()
  await appendEvents(store, { stream: 's', events: [personal('Ada')] })
  const countTurns = async (work: Promise<unknown>): Promise<number> => {
    let [turns, isOver] = [0, false]
    void work.finally(() => (isOver = true))
    while (!isOver) {
      await new Promise((resolve) => setImmediate(resolve))
      turns++
    }
    return turns
  }
  const events = Array.from({ length: 1100 }, (_, at) => event('Registered', at, { subject: `customer-${1000 + at}` }))
  expect(await countTurns(appendEvents(store, { stream: 'many', events }))).toBeGreaterThan(4)
  expect(await countTurns(store.readStream('many', { ...local, limit: 4096 }))).toBeGreaterThan(4)
  expect(await read({ store })).toHaveLength(100)
})

test('at the limit of forgotten subjects, a new one is refused, and a known one can be forgotten again', async () => {
  const node = await openNode()
  const { store, machine } = node
  await store.subjects.forget(subject)
  await appendEvents(store, { stream: 's', events: [personal('Ada'), personal('Bob', { subject: 'customer-8' })] })
  vi.spyOn(machine.index.subjects as SubjectsPart, 'forgottenCount', 'get').mockReturnValue(2 ** 24)
  await expect(store.subjects.forget('customer-8')).rejects.toMatchObject({ code: 'too_large' })
  await store.subjects.forget(subject)
  expect(await read(node)).toEqual(['gone', { name: 'Bob' }])
})

describe.for([{}, { stream: 's' }, { filter: { prefixes: ['s'] } }])('a new subscription to %j at a node that may lag behind', (range) => {
  /** Subscribes while the node cannot reach a quorum. A page has two events. */
  async function subscribe(plainEvents: number, source = 'memory') {
    const scheduler = new VirtualScheduler()
    const limits = { subscriptionPageEventsMax: 2 }
    const { store, log, machine } = await openNode({ scheduler, limits, machine: source === 'storage' ? { tailBytesMax: 1 } : {} })
    await appendEvents(store, { stream: 's', events: [...Array.from({ length: plainEvents }, () => event('Seen')), personal('Ada')] })
    await appendEvents(store, { stream: 's', events: [event('Seen')] })
    await machine.flush()
    Object.assign(log, { isolated: true, state: 'unavailable' })
    const ending = new AbortController()
    const delivered: string[] = []
    const done = take(store.subscribe({ ...range, signal: ending.signal }), (message) => {
      for (const { record } of eventsOf([message])) delivered.push(decodeRecord(record).forgotten ? 'gone' : decodeRecord(record).type)
      return message.kind === 'caughtUp'
    })
    await scheduler.run(5000)
    expect(delivered.splice(0)).toEqual(Array.from({ length: plainEvents }, () => 'Seen'))
    return { store, log, scheduler, ending, delivered, done }
  }

  // Only pages from storage are read ahead.
  const cases = ['memory', 'storage'].flatMap((source) => [0, 1, 2, 3].map((plainEvents) => [plainEvents, source] as const))
  test.for(cases)('delivers %i plain events from %s, but no data that was already forgotten', async ([plainEvents, source]) => {
    const { store, log, scheduler, delivered } = await subscribe(plainEvents, source)
    Object.assign(log, { isolated: false, state: 'serving' })
    // This stands for a request that another node acknowledged earlier, and that is only now applied here.
    await store.subjects.forget(subject)
    await scheduler.run(2000)
    expect(delivered).toEqual(['gone', 'Seen'])
  })

  test('delivers the data once the node counts as cut off', async () => {
    const { scheduler, delivered } = await subscribe(1)
    await scheduler.run(7000)
    expect(delivered).toEqual(['Registered', 'Seen'])
  })

  test('ends with an error if the node can neither ask a quorum nor count as cut off', async () => {
    const { log, scheduler, delivered, done } = await subscribe(1)
    log.state = 'recovering'
    let failure: unknown
    done.catch((error: unknown) => (failure = error))
    await scheduler.run(30_000)
    expect(failure).toMatchObject({ code: 'unavailable', message: expect.stringContaining('subscribe at another node') })
    expect(delivered).toEqual([])
  })

  test('can be aborted while it waits', async () => {
    const { store, ending, delivered, done } = await subscribe(1)
    ending.abort()
    await done
    expect(delivered).toEqual([])
    expect((store as OpenedEventStore).counters()).toMatchObject({ subscriptions: 0 })
  })
})

test('a subscription from a revision sends no checkpoint before its start while its first event is withheld', async () => {
  const scheduler = new VirtualScheduler()
  const { store, log } = await openNode({ scheduler, limits: { checkpointIntervalMs: 100 } })
  await appendEvents(store, { stream: 's', events: [event('Seen'), event('Seen'), personal('Ada')] })
  Object.assign(log, { isolated: true, state: 'recovering' })
  // The reader is slow, so a checkpoint becomes due before the first page has been read.
  const room = () => new Promise<number>((resolve) => scheduler.at(scheduler.now() + 200, () => resolve(1000)))
  const taken = take(store.subscribe({ stream: 's', from: 2, room }), ({ kind }) => kind === 'checkpoint')
  await scheduler.run(1000)
  Object.assign(log, { isolated: false, state: 'serving' })
  await scheduler.run(5000)
  expect((await taken).at(-1)).toMatchObject({ kind: 'checkpoint', position: 3 })
})

test.for([
  ['refused', { events: [personal('Ada')], expected: 'noStream' }],
  ['recognised by its id', { events: [personal('Ada', { id: uuid(1) })] }],
  ['recognised by its key', { events: [personal('Ada')], idempotencyKey: 'k' }],
] as const)('forgetting again destroys the key of an append that was %s, because its data is in the log', async ([, request]) => {
  const { store, machine } = await openNode()
  for (const keyVersion of [0, 1]) {
    await Promise.allSettled([appendEvents(store, { stream: 's', ...request })])
    expect(machine.index.keys.key(subject, keyVersion)).toBeDefined()
    await store.subjects.forget(subject)
    expect(machine.index.keys.key(subject, keyVersion)).toBeUndefined()
  }
  expect(await read({ store })).toEqual(['gone'])
})

import { describe, expect, test, vi } from 'vitest'
import type { AppendCondition } from '@synod/event-record'
import type { EventStore, EventStoreError } from '@synod/events'
import { memoryReadSide, memoryReadSideStorage } from '@synod/events/memory'
import { appendEvents, event, openNode, type TestRequest, type TestWrite, toRequest, uuid } from './node.ts'

let drawn = 1000
const write = (stream: string, more: Partial<TestWrite> = {}, tags: readonly string[] = [], id = drawn++): TestWrite => ({
  stream,
  events: [event('Taken', {}, { id: uuid(id), tags })],
  ...more,
})
const unless = (tag: string, after?: number): AppendCondition => ({
  failIfEventsMatch: { items: [{ types: ['Taken'], tags: [tag] }] },
  ...(after !== undefined && { after }),
})

/** Events that alternate between two tags. Both tags are common, but no event has both. */
const alternating = Array.from({ length: 400 }, (_, at) => event('A', 0, { tags: [at % 2 === 0 ? 'x' : 'y'] }))

async function refusal(store: EventStore, request: TestRequest): Promise<Partial<EventStoreError>> {
  const before = store.position()
  const error: unknown = await store.append(toRequest(request)).then(
    () => new Error('nothing was refused'),
    (reason: unknown) => reason,
  )
  expect(store.position()).toBe(before)
  return error as Partial<EventStoreError>
}

describe('an append to several streams', () => {
  test('appends all events in the order of the writes', async () => {
    const { store } = await openNode()
    await appendEvents(store, { stream: 'b', events: [event('A')], expected: 'any' })
    const given = { ...write('a'), events: [event('A'), event('B')] }
    expect(await store.append(toRequest({ writes: [given, write('b', { expected: 0 }), write('c', { expected: 'noStream' })] }))).toEqual({
      position: 5,
      revision: 0,
      revisions: [1, 1, 0],
    })
    const all = await store.readAll({ limit: 10, consistency: 'local' })
    expect(all.map(({ stream, revision, position }) => [stream, revision, position])).toEqual([
      ['b', 0, 1],
      ['a', 0, 2],
      ['a', 1, 3],
      ['b', 1, 4],
      ['c', 0, 5],
    ])
  })

  test('appends nothing if a requirement is violated, and reports all violations', async () => {
    const { store } = await openNode()
    await store.append(toRequest({ writes: [write('a', {}, ['t']), write('b')] }))
    const error = await refusal(store, {
      writes: [write('a', { expected: 'noStream' }), write('b', { expected: 0 }), write('c', { expected: 7 })],
      checks: [
        { stream: 'd', expected: 'streamExists' },
        { stream: 'e', expected: 'noStream' },
      ],
      condition: unless('t'),
    })
    expect(error).toMatchObject({
      code: 'wrong_expected_revision',
      stream: 'a',
      expected: 'noStream',
      actual: 0,
      violations: [
        { kind: 'revision', stream: 'a', expected: 'noStream', actual: 0 },
        { kind: 'revision', stream: 'c', expected: 7, actual: 'noStream' },
        { kind: 'revision', stream: 'd', expected: 'streamExists', actual: 'noStream' },
        { kind: 'condition', position: 1 },
      ],
    })
  })

  test('checks streams that it does not write', async () => {
    const { store } = await openNode()
    await appendEvents(store, { stream: 'open', events: [event('A')], expected: 'any' })
    const checks = [{ stream: 'open', expected: 0 }] as const
    expect(await store.append(toRequest({ writes: [write('a')], checks }))).toMatchObject({ position: 2 })
    await appendEvents(store, { stream: 'open', events: [event('A')], expected: 'any' })
    expect(await refusal(store, { writes: [write('a')], checks })).toMatchObject({
      code: 'wrong_expected_revision',
      stream: 'open',
      actual: 1,
    })
  })

  test('keeps the order of the writes if several have the same stream', async () => {
    const { store } = await openNode()
    await appendEvents(store, { stream: 'a', events: [event('A')] })
    const request = {
      writes: [write('a', { expected: 0 }), write('b', { expected: 'noStream' }), write('a', { expected: 0 }), write('b')],
      checks: [
        { stream: 'a', expected: 0 },
        { stream: 'b', expected: 'noStream' as const },
      ],
    }
    const first = await store.append(toRequest(request))
    expect(first).toEqual({ position: 5, revision: 1, revisions: [1, 0, 2, 1] })
    expect(await store.append(toRequest(request))).toEqual(first)
    const all = await store.readAll({ limit: 10, consistency: 'local', from: 2 })
    expect(all.map(({ stream, revision }) => `${stream}${revision}`)).toEqual(['a1', 'b0', 'a2', 'b1'])
    const swapped = { writes: [request.writes[2]!, request.writes[1]!, request.writes[0]!] }
    expect(await refusal(store, swapped)).toMatchObject({ code: 'event_id_conflict' })
  })

  test('reports violations of a later write and of a check of the same stream', async () => {
    const { store } = await openNode()
    const writes = [write('a', { expected: 'noStream' }), write('a', { expected: 0 })]
    const error = await refusal(store, { writes, checks: [{ stream: 'a', expected: 'streamExists' }] })
    expect(error).toMatchObject({
      violations: [
        { kind: 'revision', stream: 'a', expected: 0, actual: 'noStream' },
        { kind: 'revision', stream: 'a', expected: 'streamExists', actual: 'noStream' },
      ],
    })
  })
})

describe('a condition', () => {
  test.each<[string, AppendCondition, number]>([
    ['a tag', { failIfEventsMatch: { items: [{ tags: ['x'] }] } }, 3],
    ['every tag of an item', { failIfEventsMatch: { items: [{ tags: ['x', 'y'] }] } }, 2],
    ['any type of an item', { failIfEventsMatch: { items: [{ types: ['None', 'A', 'B'] }] } }, 3],
    ['a type and a tag', { failIfEventsMatch: { items: [{ types: ['A'], tags: ['x'] }] } }, 1],
    ['any item, and reports the newest match', { failIfEventsMatch: { items: [{ types: ['A'] }, { types: ['B'] }] } }, 3],
    ['every event, when an item asks for nothing', { failIfEventsMatch: { items: [{}] } }, 4],
    ['events after a position', { failIfEventsMatch: { items: [{ tags: ['x'] }] }, after: 2 }, 3],
    ['nothing at or below that position', { failIfEventsMatch: { items: [{ tags: ['x'] }] }, after: 3 }, 0],
    ['nothing when an item has no match', { failIfEventsMatch: { items: [{ types: ['A'], tags: ['y'] }] } }, 0],
  ])('sees %s, in memory and flushed', async (_, condition, position) => {
    for (const isFlushed of [false, true]) {
      const { store, machine } = await openNode({ machine: { flushDelayMs: 1_000_000 } })
      const events = [
        event('A', 0, { tags: ['x'] }),
        event('B', 0, { tags: ['x', 'y'] }),
        event('B', 0, { tags: ['x', 'x'] }),
        event('C', 0),
      ]
      await appendEvents(store, { stream: 's', events, expected: 'any' })
      if (isFlushed) await machine.flush()
      const request = { writes: [write('a')], condition }
      if (position === 0) expect(await store.append(toRequest(request))).toMatchObject({ position: 5 })
      else
        expect(await refusal(store, request)).toMatchObject({
          code: 'condition_failed',
          position,
          violations: [{ kind: 'condition', position }],
        })
    }
  })

  test('sees the commands before it in its own slot, so only one of 100 concurrent appends succeeds', async () => {
    const { store } = await openNode()
    const requests = Array.from({ length: 100 }, (_, at) => ({
      writes: [write(`user-${at}`, {}, ['name:bob'])],
      condition: unless('name:bob'),
    }))
    const ends = await Promise.allSettled(requests.map((request) => store.append(toRequest(request))))
    expect(ends.filter(({ status }) => status === 'fulfilled')).toHaveLength(1)
    expect(store.position()).toBe(1)
  })

  test('is too broad if the lookup reaches its scan limit before it finds a match or finishes', async () => {
    const { store, machine } = await openNode({ limits: { scanEventsMax: 100 } })
    await appendEvents(store, { stream: 's', events: alternating })
    await machine.flush()
    const both = { failIfEventsMatch: { items: [{ tags: ['x', 'y'] }] } }
    expect(await refusal(store, { writes: [write('a')], condition: both })).toMatchObject({ code: 'condition_too_broad' })
    const withRareTag = toRequest({ writes: [write('a', {}, ['z'])], condition: { ...both, after: 398 } })
    expect(await store.append(withRareTag)).toMatchObject({ position: 401 })
    const rare = { failIfEventsMatch: { items: [{ types: ['A'], tags: ['z'] }] } }
    expect(await store.append(toRequest({ writes: [write('a')], condition: rare }))).toMatchObject({ position: 402 })
    const found = { failIfEventsMatch: { items: [{ types: ['A'] }, ...both.failIfEventsMatch.items] } }
    expect(await refusal(store, { writes: [write('a')], condition: found })).toMatchObject({ code: 'condition_failed', position: 400 })
  })

  test('is not too broad merely because it has as many terms as the cluster allows', async () => {
    const { store, machine } = await openNode({ limits: { conditionItemsMax: 1024, conditionTermsMax: 4096 } })
    const events = [event('Other', 0, { tags: ['u0'] }), event('Claimed', 0, { tags: ['z'] }), event('Other')]
    await appendEvents(store, { stream: 's', events })
    await machine.flush()
    const items = Array.from({ length: 1024 }, (_, at) => ({ types: ['Claimed'], tags: [`u${at}`] }))
    expect(await appendEvents(store, { ...write('a'), condition: { failIfEventsMatch: { items } } })).toMatchObject({ position: 4 })
  })

  test('is not too broad if each of its many items has a rare tag', async () => {
    const { store } = await openNode()
    const orders = Array.from({ length: 64 }, (_, at) => `order:${at}`)
    const events = orders.flatMap((order) => [event('Updated', 0, { tags: [order] }), event('Cancelled')])
    for (let round = 0; round < 4; round++) await appendEvents(store, { stream: 's', events })
    const items = orders.map((order) => ({ types: ['Cancelled'], tags: [order] }))
    expect(await appendEvents(store, { ...write('a'), condition: { failIfEventsMatch: { items } } })).toMatchObject({ position: 513 })
  })

  test('finds a match whose record was reclaimed', async () => {
    const { store, machine, log } = await openNode({ machine: { tailBytesMax: 1 } })
    await appendEvents(store, { stream: 's', events: [event('Taken', 0, { tags: ['t'] })] })
    await machine.flush()
    const slices = vi.spyOn(log, 'slices')
    expect(await refusal(store, { writes: [write('a')], condition: unless('t') })).toMatchObject({ code: 'condition_failed', position: 1 })
    expect(slices).not.toHaveBeenCalled()
  })

  test('waits while 256 others are looked up', async () => {
    const readSide = memoryReadSide({ storage: memoryReadSideStorage() })
    const { store, machine } = await openNode({ readSide })
    // The tags are in use, so each lookup has to ask the read side.
    const tagged = Array.from({ length: 1000 }, (_, at) => event('A', 0, { tags: [`t${at}`] }))
    await appendEvents(store, { stream: 's', events: tagged })
    await machine.flush()
    const isAnswering = Promise.withResolvers<void>()
    const find = readSide.postingsOf.bind(readSide)
    let asked = 0
    readSide.postingsOf = async (questions) => {
      asked += questions.length
      await isAnswering.promise
      return find(questions)
    }
    const appends = Array.from({ length: 1000 }, (_, at) => {
      const condition = { failIfEventsMatch: { items: [{ tags: [`t${at}`] }] }, after: at + 1 }
      return store.append(toRequest({ writes: [write(`a${at}`)], condition }))
    })
    await vi.waitFor(() => expect(asked).toBe(256), 30_000)
    isAnswering.resolve()
    await Promise.all(appends)
    expect(store.position()).toBe(2000)
  })

  test('ignores hidden events, but not later ones', async () => {
    const { store, machine } = await openNode()
    const append = (): Promise<unknown> =>
      store.append(toRequest({ writes: [write('name-bob', {}, ['name:bob'])], condition: unless('name:bob') }))
    await append()
    await store.retention.delete('name-bob', {})
    await machine.flush()
    await append()
    await expect(append()).rejects.toMatchObject({ code: 'condition_failed', position: 2 })
    expect(
      await store.append(toRequest({ writes: [write('b')], condition: { failIfEventsMatch: { items: [{}] }, after: 2 } })),
    ).toMatchObject({ position: 3 })
  })
})

describe('a condition is still evaluated correctly if, after its lookup,', () => {
  test('a matching event is appended', async () => {
    const { store } = await openNode()
    const [first, second] = await Promise.allSettled([
      appendEvents(store, { stream: 's', events: [event('Taken', 0, { tags: ['t'] })] }),
      store.append(toRequest({ writes: [write('a')], condition: unless('t') })),
    ])
    expect(first).toMatchObject({ status: 'fulfilled' })
    expect(second).toMatchObject({ status: 'rejected', reason: { code: 'condition_failed', position: 1 } })
  })

  test('more events are appended than the window holds', async () => {
    const { store } = await openNode({ machine: { conditionWindow: 3 } })
    const [, appended] = await Promise.all([
      appendEvents(store, { stream: 's', events: Array.from({ length: 10 }, () => event('A')) }),
      store.append(toRequest({ writes: [write('a')], condition: unless('t') })),
    ])
    expect(appended).toMatchObject({ position: 11 })
  })

  test.each([false, true])('the match becomes hidden, but older ones do not (flushed: %s)', async (isFlushed) => {
    const { store, machine } = await openNode({ machine: { flushDelayMs: 1_000_000, idWindow: 2 } })
    const tagged = (): ReturnType<typeof event> => event('A', 0, { tags: ['t'] })
    await appendEvents(store, { stream: 'old', events: [tagged(), ...Array.from({ length: 70 }, () => event('A'))], expected: 'any' })
    await appendEvents(store, { stream: 'short', events: [tagged()], expected: 'any' })
    await store.retention.setMetadata('short', { maxCount: 1 })
    if (isFlushed) await machine.flush()
    const request = { writes: [write('a')], condition: { failIfEventsMatch: { items: [{ tags: ['t'] }] } } }
    const [, refused] = await Promise.allSettled([
      appendEvents(store, { stream: 'short', events: [event('A')], expected: 'any' }),
      store.append(toRequest(request)),
    ])
    expect(refused).toMatchObject({ status: 'rejected', reason: { code: 'condition_failed', position: 1 } })
    await appendEvents(store, { stream: 'short', events: [tagged()], expected: 'any' })
    expect(await refusal(store, request)).toMatchObject({ code: 'condition_failed', position: 74 })
  })
})

describe('the order of verdicts', () => {
  test('a retry gets the original answer, even if its own events now violate its condition and expected revisions', async () => {
    const { store } = await openNode()
    const request = {
      writes: [write('a', { expected: 'noStream' }, ['t']), write('b', { expected: 'noStream' })],
      checks: [{ stream: 'c', expected: 'noStream' as const }],
      condition: unless('t'),
    }
    const first = await store.append(toRequest(request))
    await appendEvents(store, { stream: 'c', events: [event('A')], expected: 'any' })
    expect(await store.append(toRequest(request))).toEqual(first)
    expect(store.position()).toBe(3)
  })

  test('an idempotency key is checked before ids, repeats refusals too, and cannot be reused for another request', async () => {
    const { store } = await openNode()
    const events = (): TestWrite => ({ stream: 'a', events: [event('Taken', 1, { tags: ['t'] })] })
    const request = { writes: [events()], condition: unless('t'), idempotencyKey: 'k' }
    const first = await store.append(toRequest(request))
    expect(await store.append(toRequest({ ...request, writes: [events()] }))).toEqual(first)
    const refused = { ...request, idempotencyKey: 'l' }
    expect(await refusal(store, refused)).toMatchObject({ code: 'condition_failed', position: 1 })
    await store.retention.delete('a', {})
    expect(await refusal(store, refused)).toMatchObject({ code: 'condition_failed', position: 1 })
    for (const other of [
      { ...request, condition: unless('t', 0), checks: [{ stream: 'x', expected: 'any' as const }] },
      { ...request, condition: unless('u') },
      { ...request, condition: unless('t', 5) },
      { ...request, writes: [{ ...events(), expected: 'streamExists' as const }] },
      { writes: request.writes, idempotencyKey: 'k' },
    ])
      expect(await refusal(store, other)).toMatchObject({ code: 'idempotency_key_reused' })
    await expect(appendEvents(store, { ...events(), expected: 'any', idempotencyKey: 'k' })).rejects.toMatchObject({
      code: 'idempotency_key_reused',
    })
  })

  test('ids are checked first, then tombstones, then revisions and the condition', async () => {
    const { store } = await openNode()
    const writes = [write('a', {}, ['t']), write('b')]
    const first = await store.append(toRequest({ writes }))
    await store.retention.delete('b', { isHard: true })
    expect(await store.append(toRequest({ writes }))).toEqual(first)
    expect(await refusal(store, { writes: [writes[0]!, write('b')] })).toMatchObject({ code: 'event_id_conflict' })
    const error = await refusal(store, { writes: [write('a', { expected: 9 }), write('b', { expected: 9 })], condition: unless('t') })
    expect(error).toMatchObject({ code: 'stream_tombstoned' })
    expect(error.message).toContain('"b"')
    await expect(appendEvents(store, { stream: 'b', events: [event('A')], expected: 7 })).rejects.toMatchObject({
      code: 'stream_tombstoned',
    })
  })

  test('violated revisions are reported even if the condition is too broad', async () => {
    const { store } = await openNode({ limits: { scanEventsMax: 100 } })
    await appendEvents(store, { stream: 's', events: alternating })
    const condition = { failIfEventsMatch: { items: [{ tags: ['x', 'y'] }] } }
    expect(await refusal(store, { writes: [write('a')], condition })).toMatchObject({ code: 'condition_too_broad' })
    expect(await refusal(store, { writes: [write('a', { expected: 3 })], condition })).toMatchObject({
      code: 'wrong_expected_revision',
      violations: [{ kind: 'revision', stream: 'a', expected: 3, actual: 'noStream' }],
    })
  })

  test('an id is recognised in every write, and an append that overlaps in part is refused', async () => {
    const { store } = await openNode()
    const writes = [write('a'), write('b')]
    await store.append(toRequest({ writes }))
    for (const other of [
      [writes[0]!, write('b')],
      [write('a'), writes[1]!],
    ])
      expect(await refusal(store, { writes: other })).toMatchObject({ code: 'event_id_conflict' })
    // Sending just one of the writes again counts as a retry, because its events are already in the stream.
    expect(await store.append(toRequest({ writes: [writes[0]!] }))).toEqual({ position: 1, revision: 0, revisions: [0] })
  })

  test('a request may use an id in several streams, for different events', async () => {
    const { store } = await openNode()
    const writes = [write('a', {}, [], 5), write('b', {}, [], 5)]
    const first = await store.append(toRequest({ writes }))
    expect(first).toMatchObject({ position: 2 })
    expect(await store.append(toRequest({ writes }))).toEqual(first)
    expect(await refusal(store, { writes: [...writes, write('c', {}, [], 5)] })).toMatchObject({ code: 'event_id_conflict' })
  })
})

const condition = (items: unknown, after?: number): AppendCondition =>
  ({ failIfEventsMatch: { items }, ...(after !== undefined && { after }) }) as AppendCondition

describe('invalid requests are refused before they are proposed', () => {
  test.each<[string, Partial<TestRequest>, string]>([
    ['no writes', { writes: [] }, 'invalid_argument'],
    ['a write without events', { writes: [{ stream: 'a', events: [] }] }, 'invalid_argument'],
    ['a reserved stream', { writes: [write('$a')] }, 'invalid_argument'],
    ['a stream name that cannot appear in a URL', { writes: [write('..')] }, 'invalid_argument'],
    ['a subject that cannot appear in a URL', { writes: [write('a', { events: [event('A', 1, { subject: '..' })] })] }, 'invalid_argument'],
    ['an invalid expectation', { checks: [{ stream: 'b', expected: -1 }] }, 'invalid_argument'],
    [
      'the same id twice for one stream',
      { writes: [write('a', { events: [event('A', 1, { id: uuid(5) }), event('A', 2, { id: uuid(5) })] })] },
      'invalid_argument',
    ],
    ['an empty key', { idempotencyKey: '' }, 'invalid_argument'],
    ['a condition without items', { condition: condition([]) }, 'invalid_argument'],
    ['a condition without a query', { condition: {} as AppendCondition }, 'invalid_argument'],
    ['an item that is not an object', { condition: condition([1]) }, 'invalid_argument'],
    ['an empty tag', { condition: condition([{ tags: [''] }]) }, 'invalid_argument'],
    ['types that are not a list', { condition: condition([{ types: 'A' }]) }, 'invalid_argument'],
    ['an invalid after', { condition: condition([{}], -1) }, 'invalid_argument'],
    ['too many items', { condition: condition(Array.from({ length: 65 }, () => ({}))) }, 'too_large'],
    ['too many terms', { condition: condition([{ types: Array.from({ length: 257 }, (_, at) => `T${at}`) }]) }, 'too_large'],
    ['a long tag', { condition: condition([{ tags: ['x'.repeat(257)] }]) }, 'too_large'],
    ['too many streams', { checks: Array.from({ length: 256 }, (_, at) => ({ stream: `c${at}`, expected: 'any' })) }, 'too_large'],
    [
      'too many events in all',
      { writes: ['a', 'b'].map((stream) => ({ stream, events: Array.from({ length: 2049 }, () => event('A')) })) },
      'too_large',
    ],
    [
      'too many tags in all',
      {
        writes: [
          write('a', {
            events: Array.from({ length: 257 }, () => event('A', 1, { tags: Array.from({ length: 64 }, (_, at) => `t${at}`) })),
          }),
        ],
      },
      'too_large',
    ],
    [
      'too many bytes in all',
      { writes: Array.from({ length: 15 }, (_, at) => ({ stream: `s${at}`, events: [event('A', 'x'.repeat(600_000))] })) },
      'too_large',
    ],
  ])('%s', async (_, request, code) => {
    const { store, log } = await openNode()
    await expect(store.append(toRequest({ writes: [write('a')], ...request }))).rejects.toMatchObject({ code })
    expect(log.slots).toHaveLength(0)
    expect(store.position()).toBe(0)
  })
})

test.each([
  ['old', 'noStream', 'stream "old" was expected not to exist, but it is at revision 0'],
  ['old', 3, 'stream "old" was expected to be at revision 3, but it is at revision 0'],
  ['new', 'streamExists', 'stream "new" was expected to exist, but it does not exist'],
  ['new', 0, 'stream "new" was expected to be at revision 0, but it does not exist'],
] as const)('the error is plain English if the stream %s is expected at %s', async (stream, expected, said) => {
  const { store } = await openNode()
  await appendEvents(store, write('old'))
  await expect(appendEvents(store, write(stream, { expected }))).rejects.toThrow(`${said}: read it again and decide again`)
})

// If the append were applied, no node could flush it to Postgres, and none could start again.
test('an append that would create more than 2^31 - 1 streams is refused, and existing streams still accept events', async () => {
  const storage = memoryReadSideStorage()
  storage.mark = { ...storage.mark, streams: 2 ** 31 - 2 }
  // The streams that the mark counts have no rows. Make the lookup of their names hang, so that the node does not
  // notice.
  const readSide = memoryReadSide({ storage })
  vi.spyOn(readSide, 'streamsNumbered').mockReturnValue(new Promise(() => {}))
  const { store } = await openNode({ readSide })
  const appendTo = (...streams: string[]) => store.append(toRequest({ writes: streams.map((stream) => write(stream)) }))
  await expect(appendTo('a', 'b')).rejects.toMatchObject({ code: 'too_large' })
  expect(await appendTo('a')).toMatchObject({ position: 1 })
  await expect(appendTo('a', 'b')).rejects.toMatchObject({ code: 'too_large' })
  expect(await appendTo('a')).toMatchObject({ position: 2 })
  await store.close()
})

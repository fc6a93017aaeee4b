import { describe, expect, test } from 'vitest'
import { decodeRecord, drawUuid, encodeRecord, parseUuid, recordTypeAt, type EventToRecord } from '@synod/event-record'
import { eventLimits, type AppendRequest, type EventStoreError } from '@synod/events'
import { openNode, uuid } from './node.ts'

const text = (value: string): Uint8Array => new TextEncoder().encode(value)
const record = (event: Partial<EventToRecord> = {}, id = drawUuid()): Uint8Array =>
  encodeRecord({ type: 'A', data: text('1'), ...event }, id, 0)
const noId = new Uint8Array(16)
const idOf = (number: number): Uint8Array => parseUuid(uuid(number)) ?? new Uint8Array(16)

async function refusal(appended: Promise<unknown>): Promise<Pick<EventStoreError, 'code' | 'message'>> {
  try {
    await appended
  } catch (error) {
    const { code, message } = error as EventStoreError
    return { code, message }
  }
  throw new Error('nothing was refused')
}

describe('records that the caller encoded', () => {
  test('are appended unchanged, except for the time', async () => {
    const { store } = await openNode()
    const given = record({ type: 'Tÿpe', data: text('{"a": 1}'), metadata: text('null'), tags: ['x', 'ß'] }, idOf(7))
    const before = given.slice()
    expect(await store.append({ writes: [{ stream: 's', records: [given], expected: 'noStream' }] })).toEqual({
      position: 1,
      revision: 0,
      revisions: [0],
    })
    const [read] = await store.readStream('s', { limit: 1, consistency: 'local' })
    expect(decodeRecord(read?.record ?? before)).toEqual({ ...decodeRecord(before), recordedAt: 1_700_000_000_000 })
    expect(read?.record.subarray(9)).toEqual(before.subarray(9))
  })

  test('are treated as a retry if they repeat the ids of an earlier append', async () => {
    const { store } = await openNode()
    const append = (...ids: readonly number[]): Promise<unknown> =>
      store.append({ writes: [{ stream: 's', expected: 'noStream', records: ids.map((id) => record({}, idOf(id))) }] })
    const first = await append(1, 2)
    expect(await append(1, 2)).toEqual(first)
    expect(await refusal(append(2, 3))).toMatchObject({ code: 'event_id_conflict' })
  })

  test('are refused if two of them have the same id in one stream, but not if only the hashes of their ids are the same', async () => {
    const { store } = await openNode()
    // These two ids have the same hash with every odd factor, because the top bits of two 32-bit words cancel out.
    const [one, other] = [Uint8Array.from({ length: 16, 15: 1 }), Uint8Array.from({ length: 16, 8: 0x80, 12: 0x80, 15: 1 })]
    const append = (...streams: readonly (readonly [string, Uint8Array])[]): Promise<unknown> =>
      store.append({ writes: streams.map(([stream, id]) => ({ stream, records: [record({}, id)] })) })
    expect(await append(['a', one], ['a', other], ['b', one])).toMatchObject({ position: 3 })
    expect(await refusal(append(['c', one], ['c', other], ['d', one], ['c', one]))).toMatchObject({
      code: 'invalid_argument',
      message: expect.stringContaining('events 0 and 3 of stream "c"') as unknown,
    })
  })

  test('get an id from the node if they have none', async () => {
    const { store } = await openNode()
    const append = (): Promise<unknown> => store.append({ writes: [{ stream: 's', records: [0, 0].map(() => record({}, noId)) }] })
    await append()
    await append()
    const events = await store.readAll({ limit: 10, consistency: 'local' })
    expect(new Set([uuid(0), ...events.map((event) => decodeRecord(event.record).id)])).toHaveProperty('size', 5)
  })
})

const large = 'x'.repeat(600_000)

describe('a request beyond a limit is refused, and its records are not changed', () => {
  test.each<[string, string, Partial<AppendRequest & AppendRequest['writes'][number]>, Partial<EventToRecord>[]]>([
    ['no stream', 'invalid_argument', { stream: '' }, [{}]],
    ['a reserved stream', 'invalid_argument', { stream: '$s' }, [{}]],
    ['a long stream', 'too_large', { stream: 'x'.repeat(513) }, [{}]],
    ['an invalid revision', 'invalid_argument', { expected: -1 }, [{}]],
    ['no events', 'invalid_argument', {}, []],
    ['too many events', 'too_large', {}, Array.from({ length: 4097 }, () => ({}))],
    ['no type', 'invalid_argument', {}, [{ type: '' }]],
    ['a reserved type', 'invalid_argument', {}, [{}, { type: '$A' }]],
    ['a long type', 'too_large', {}, [{ type: 'ü'.repeat(129) }]],
    ['too many tags', 'too_large', {}, [{ tags: Array.from({ length: 65 }, String) }]],
    ['an empty tag', 'invalid_argument', {}, [{ tags: ['a', ''] }]],
    ['a long tag', 'too_large', {}, [{ tags: ['x'.repeat(257)] }]],
    ['an invalid content type', 'invalid_argument', {}, [{ contentType: 'image' }]],
    ['a content type of JSON', 'invalid_argument', {}, [{ contentType: 'application/json; charset=utf-8' }]],
    ['a long content type of metadata', 'invalid_argument', {}, [{ metadata: text('1'), metadataContentType: `a/${'b'.repeat(254)}` }]],
    ['a large event', 'too_large', {}, [{ data: text(large), metadata: text(large) }]],
    ['a large request', 'too_large', {}, Array.from({ length: 15 }, () => ({ data: text(large) }))],
    ['a long principal', 'too_large', { principal: 'x'.repeat(257) }, [{}]],
  ])('%s', async (_, code, { stream = 's', expected = 'any', ...more }, events) => {
    const { store } = await openNode()
    const records = events.map((event) => record(event, noId))
    const before = records.map((bytes) => bytes.slice())
    expect(await refusal(store.append({ writes: [{ stream, expected, records }], ...more }))).toMatchObject({ code })
    // The caller may read the records afterwards, or send them again.
    expect(records.every((bytes, at) => Buffer.compare(bytes, before[at] ?? new Uint8Array(0)) === 0)).toBe(true)
  })

  test('a request exactly at a limit is accepted', async () => {
    const { store } = await openNode()
    const type = 'x'.repeat(eventLimits.typeBytesMax)
    const tags = Array.from({ length: eventLimits.tagsMax }, (_, at) => String(at).padStart(eventLimits.tagBytesMax, '0'))
    const data = new Uint8Array(eventLimits.eventBytesMax - type.length - tags.join('').length).fill(0x31)
    const records = [record({ type, tags, data })]
    await store.append({ writes: [{ stream: 'x'.repeat(512), records }] })
  })

  test('short types and tags count towards the size of an event with their bytes, not their characters', async () => {
    const { store } = await openNode()
    const records = [record({ type: 'ä', tags: ['ö'], data: new Uint8Array(eventLimits.eventBytesMax - 3).fill(0x31) })]
    expect(await refusal(store.append({ writes: [{ stream: 's', records }] }))).toMatchObject({ code: 'too_large' })
  })
})

test.each<[string, (bytes: Uint8Array) => Uint8Array]>([
  ['nothing', () => new Uint8Array(0)],
  ['a byte too few', (bytes) => bytes.subarray(0, -1)],
  ['a byte too many', (bytes) => Uint8Array.of(...bytes, 0)],
  ['another version', (bytes) => bytes.with(0, 2)],
  ['a flag for a missing principal', (bytes) => bytes.with(recordTypeAt - 1, 8)],
  ['a flag that does not exist', (bytes) => bytes.with(recordTypeAt - 1, 64)],
  ['a type that is not UTF-8', (bytes) => bytes.with(recordTypeAt + 4, 0xff)],
])('an invalid record is refused: %s', async (_, spoil) => {
  const { store, machine } = await openNode()
  const records = [record(), spoil(record())]
  expect(await refusal(store.append({ writes: [{ stream: 's', records }] }))).toMatchObject({
    code: 'invalid_argument',
    message: expect.stringMatching(/^event 1 is not a valid record: /) as string,
  })
  expect(machine.position()).toBe(0)
})

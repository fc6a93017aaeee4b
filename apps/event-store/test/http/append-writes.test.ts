/**
 * Tests `POST /append`: what is passed on to the store, which requests are refused before they reach the store, and how
 * the store's errors are reported.
 */
import { once } from 'node:events'
import { connect } from 'node:net'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { decodeRecord } from '@synod/event-record'
import { ConditionFailedError, EventStoreError, WrongExpectedRevisionError } from '@synod/events'
import { appendedAt, post, ScriptedStore, serve, type Answer, type Served } from './served.ts'

let served: Served
beforeAll(async () => void (served = await serve({ jsonDepthMax: 20 })))
afterAll(() => served.close())
beforeEach(() => {
  served.state = 'serving'
  served.store.appends.length = 0
  served.store.onAppend = new ScriptedStore().onAppend
})

const append = (body: unknown, headers: Record<string, string> = {}): Promise<Answer> =>
  post(`${served.url}/append`, typeof body === 'string' ? body : JSON.stringify(body), headers)
const events = [{ type: 'A', data: 1 }]
const text = (bytes: Uint8Array | undefined): string => Buffer.from(bytes ?? new Uint8Array(0)).toString()

test('the store gets the whole request, with the exact data, and its answer is returned', async () => {
  const [id, noId] = ['00000000-0000-4000-8000-000000000001', '00000000-0000-0000-0000-000000000000']
  const body = `{ "condition": {"failIfEventsMatch": {"items": [{"types": ["T", "U"], "tags": ["x"]}, {}]}, "after": 17},
    "writes": [
      {"events": [{"type": "A", "data": {"n": 12345678901234567890, "s": "]},{"}, "id": "${id}"}, {"data":[1 ,2],"type":"B","tags":["t"]}], "stream": "a"},
      {"stream": "b/ü", "expected": 4, "events": [{"type": "C", "data": null, "metadata": {"m" : 1}}]}],
    "checks": [{"stream": "c", "expected": "noStream"}, {"stream": "d", "expected": "streamExists"}] }`
  served.store.onAppend = async () => appendedAt(9, 1, 4)
  const { status, body: answer } = await append(body, { 'idempotency-key': 'k' })
  expect({ status, answer }).toEqual({
    status: 201,
    answer: { position: 9, revision: 4, revisions: [1, 4] },
  })
  const asked = served.store.appends[0]!
  expect(asked).toMatchObject({
    idempotencyKey: 'k',
    checks: [
      { stream: 'c', expected: 'noStream' },
      { stream: 'd', expected: 'streamExists' },
    ],
    condition: { failIfEventsMatch: { items: [{ types: ['T', 'U'], tags: ['x'] }, {}] }, after: 17 },
  })
  expect(asked.writes.map(({ stream, expected }) => [stream, expected])).toEqual([
    ['a', undefined],
    ['b/ü', 4],
  ])
  const proposed = asked.writes.flatMap((write) => write.records).map(decodeRecord)
  expect(proposed.map(({ type, id: given, tags, data, metadata }) => [type, given, tags, text(data), text(metadata)])).toEqual([
    ['A', id, [], '{"n": 12345678901234567890, "s": "]},{"}', ''],
    ['B', noId, ['t'], '[1 ,2]', ''],
    ['C', noId, [], 'null', '{"m" : 1}'],
  ])
})

describe('a request is refused with 400 and the location of the mistake if', () => {
  test.each([
    ['the body is empty', '', /the body is empty/],
    ['it is not JSON', '{', /not JSON/],
    ['it is not an object', [], /the body: must be \{writes/],
    ['there are no writes', { writes: [] }, /writes: must have at least one write/],
    ['a key is unknown', { writes: [{ stream: 'a', events }], extra: 1 }, /extra/],
    ['a key of a write is unknown', { writes: [{ stream: 'a', events, expect: 1 }] }, /writes\.0: .*expect/],
    ['a stream has no name', { writes: [{ stream: '', events }] }, /writes\.0\.stream: must not be empty/],
    ['a stream is not a string', { writes: [{ stream: 7, events }] }, /writes\.0\.stream: must be a string/],
    ['expected is invalid', { writes: [{ stream: 'a', events, expected: -1 }] }, /writes\.0\.expected: must be any, noStream/],
    ['expected is null', { writes: [{ stream: 'a', events, expected: null }] }, /writes\.0\.expected/],
    ['a write has no events', { writes: [{ stream: 'a' }] }, /write 0: events is missing/],
    ['a write has an empty list of events', { writes: [{ stream: 'a', events: [] }] }, /write 0: events is empty/],
    ['the events of a write are not an array', { writes: [{ stream: 'a', events: {} }] }, /write 0: events must be an array/],
    [
      'an event is not an object',
      {
        writes: [
          { stream: 'a', events },
          { stream: 'b', events: [{ type: 'A', data: 1 }, 7] },
        ],
      },
      /write 1: event 1 must be an object/,
    ],
    ['an event lacks data', { writes: [{ stream: 'a', events: [{ type: 'A' }] }] }, /write 0: event 0: data is missing/],
    ['a check has no expected revision', { writes: [{ stream: 'a', events }], checks: [{ stream: 'b' }] }, /checks\.0\.expected/],
    [
      'a condition has no items',
      { writes: [{ stream: 'a', events }], condition: { failIfEventsMatch: { items: [] } } },
      /items: must have at least one item/,
    ],
    [
      'a condition has an unknown key',
      { writes: [{ stream: 'a', events }], condition: { failIfEventsMatch: { items: [{ type: 'A' }] } } },
      /condition\.failIfEventsMatch\.items\.0: .*type/,
    ],
    [
      '`after` is below 0',
      { writes: [{ stream: 'a', events }], condition: { failIfEventsMatch: { items: [{}] }, after: -1 } },
      /condition\.after/,
    ],
    [
      'writes appears twice',
      '{"writes":[{"stream":"a","events":[{"type":"A","data":1}]}],"writes":[{"stream":"b","events":[{"type":"A","data":1}]}]}',
      /writes appears twice/,
    ],
    [
      'the events of a write appear twice',
      '{"writes":[{"stream":"a","events":[{"type":"A","data":1}],"events":[{"type":"B","data":1}]}]}',
      /writes\.0\.events appears twice/,
    ],
    [
      'a key of a check appears twice',
      '{"writes":[{"stream":"a","events":[{"type":"A","data":1}]}],"checks":[{"stream":"b","expected":"noStream","expected":"any"}]}',
      /checks\.0\.expected appears twice/,
    ],
    [
      'a key of a condition appears twice',
      '{"writes":[{"stream":"a","events":[{"type":"A","data":1}]}],"condition":{"failIfEventsMatch":{"items":[{"tags":["x"],"t\\u0061gs":["y"]}]}}}',
      /condition\.failIfEventsMatch\.items\.0\.tags appears twice/,
    ],
    ['it nests too deeply', `{"writes":${'['.repeat(30)}${']'.repeat(30)}}`, /is nested more than 20/],
  ])('%s', async (_, body, message) => {
    const { status, body: answer } = await append(body)
    expect({ status, code: answer.code }).toEqual({ status: 400, code: 'invalid_argument' })
    expect(answer.message).toMatch(message)
    expect(served.store.appends).toEqual([])
  })
})

test('at most 4,096 events are allowed over all writes', async () => {
  const half = Array.from({ length: 2049 }, () => ({ type: 'A', data: 1 }))
  const { status, body } = await append({ writes: ['a', 'b'].map((stream) => ({ stream, events: half })) })
  expect({ status, code: body.code }).toEqual({ status: 413, code: 'too_large' })
})

test('the details of an error name the write, the event and the field', async () => {
  const { body } = await append({ writes: [{ stream: 'a', events: [{ type: 'A', data: 1, id: 'x' }] }] })
  expect(body).toMatchObject({ write: 0, event: 0, field: 'id' })
})

describe('a 409 answer', () => {
  const violations = [
    { kind: 'revision', stream: 'a', expected: 'noStream', actual: 3 },
    { kind: 'revision', stream: 'b', expected: 4, actual: 'noStream' },
    { kind: 'condition', position: 7 },
  ] as const

  test('lists every violated check, and the condition', async () => {
    served.store.onAppend = () => Promise.reject(new WrongExpectedRevisionError('a', 'noStream', 3, violations))
    const { status, body } = await append({ writes: [{ stream: 'a', events }] })
    expect({ status, body }).toEqual({
      status: 409,
      body: { code: 'wrong_expected_revision', message: expect.any(String) as string, violations },
    })
  })

  test('is condition_failed if only the condition is violated', async () => {
    served.store.onAppend = () => Promise.reject(new ConditionFailedError(7))
    const { status, body } = await append({ writes: [{ stream: 'a', events }] })
    expect({ status, body }).toEqual({
      status: 409,
      body: { code: 'condition_failed', message: expect.any(String) as string, violations: [{ kind: 'condition', position: 7 }] },
    })
  })
})

test.each([
  ['condition_too_broad', 400],
  ['stream_tombstoned', 410],
  ['event_id_conflict', 409],
  ['idempotency_key_reused', 409],
  ['unavailable', 503],
] as const)('the error %s gets status %i', async (code, status) => {
  served.store.onAppend = () => Promise.reject(new EventStoreError(code, 'why'))
  const answer = await append({ writes: [{ stream: 'a', events }] })
  expect({ status: answer.status, code: answer.body.code }).toEqual({ status, code })
})

test('an empty Idempotency-Key is refused, and so are query parameters', async () => {
  expect((await append({ writes: [{ stream: 'a', events }] }, { 'idempotency-key': '' })).status).toBe(400)
  expect((await post(`${served.url}/append?expected=any`, '{}')).body).toMatchObject({ parameter: 'expected' })
})

test('a node that does not serve refuses the request without reading the body', async () => {
  served.state = 'unavailable'
  const { status, body } = await append('{')
  expect({ status, code: body.code }).toEqual({ status: 503, code: 'unavailable' })
  // The rest of this body never arrives.
  const socket = connect(served.port, '127.0.0.1')
  socket.write('POST /append HTTP/1.1\r\nhost: localhost\r\ncontent-length: 100\r\n\r\n{')
  const [answer] = (await once(socket, 'data')) as [Buffer]
  socket.destroy()
  expect(answer.toString()).toMatch(/^HTTP\/1\.1 503 /)
})

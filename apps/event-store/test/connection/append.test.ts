import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import { decodeRecord, type Appended, type EventToRecord } from '@synod/event-record'
import { EventStoreError, WrongExpectedRevisionError } from '@synod/events'
import { appendedAt, post, ScriptedStore, serve, type Served } from '../http/served.ts'
import { FrameClient } from './frame-client.ts'
import { append, json, record, untilAborted } from './records.ts'

let served: Served
let client: FrameClient
beforeAll(async () => void (served = await serve({ answerMillisecondsMax: 300, connectionRequestsMax: 300, jsonDepthMax: 8 })))
afterAll(() => served.close())
beforeEach(async () => {
  served.state = 'serving'
  served.store.appends.length = 0
  const fresh = new ScriptedStore()
  served.store.onAppend = fresh.onAppend
  client = await FrameClient.connect(served.port)
  return () => client.close()
})

describe('appends', () => {
  test('reach the store unchanged and are answered by request number', async () => {
    const records = [record({ a: 1 }, { tags: ['x'] }), record(2, { metadata: json('m') })]
    const before = records.map((bytes) => bytes.slice())
    client.send(append(7, { stream: 'a/b ü', expected: 3, records }))
    expect(await client.next('appended')).toEqual({ kind: 'appended', request: 7, position: 2, revisions: [1] })
    const asked = served.store.appends[0]?.writes[0]
    expect(asked).toMatchObject({ stream: 'a/b ü', expected: 3 })
    expect(asked?.records.map((bytes) => Buffer.compare(bytes, before.shift() ?? new Uint8Array(0)))).toEqual([0, 0])
    expect(asked?.records.map((bytes) => decodeRecord(bytes).tags)).toEqual([['x'], []])
  })

  test('in one frame are proposed in one turn of the event loop, and the answers from one turn share a frame', async () => {
    const turns: number[] = []
    let turn = 0
    const all = Promise.withResolvers<Appended>()
    served.store.onAppend = () => {
      if (turns.length === 0) setImmediate(() => turn++)
      turns.push(turn)
      return all.promise
    }
    client.send(...Array.from({ length: 256 }, (_, at) => append(at + 1)))
    await vi.waitFor(() => expect(turns).toHaveLength(256), 30_000)
    expect(new Set(turns)).toEqual(new Set([0]))
    all.resolve(appendedAt(1, 0))
    await client.next('appended')
    expect(client.frames.map((frame) => frame.length)).toEqual([1, 256])
  })

  test.each([
    [new EventStoreError('busy', 'too much'), 'busy', {}],
    [new EventStoreError('event_id_conflict', 'taken'), 'event_id_conflict', {}],
    [new EventStoreError('aborted', 'it was aborted'), 'unavailable', {}],
    [
      new WrongExpectedRevisionError('s', 'noStream', 4),
      'wrong_expected_revision',
      { violations: [{ kind: 'revision', stream: 's', expected: 'noStream', actual: 4 }] },
    ],
  ])('are refused with HTTP’s code, message and details: %o', async (error, code, details) => {
    served.store.onAppend = () => Promise.reject(error)
    client.send(append(1))
    const refused = await client.next('refused')
    expect({ ...refused, details: JSON.parse(refused.details) as unknown }).toEqual({
      kind: 'refused',
      request: 1,
      code,
      message: error.message,
      details,
    })
    const { body } = await post(`${served.url}/streams/s`, '[{"type":"A","data":1}]')
    expect({ code, message: error.message, ...details }).toEqual(body)
  })

  test('get an answer without details after an unexpected error, and the connection stays open', async () => {
    served.store.onAppend = () => Promise.reject(new TypeError('a secret'))
    client.send(append(1))
    expect(await client.next('refused')).toMatchObject({ code: 'internal', message: 'this node failed to answer: see its log' })
    served.store.onAppend = new ScriptedStore().onAppend
    client.send(append(1))
    await client.next('appended')
  })

  test('are refused at a node that does not serve, without waiting for the deadline or asking the store', async ({ onTestFinished }) => {
    // This node's deadline for answering is far beyond the time-out of the test.
    const patient = await serve({ answerMillisecondsMax: 3_600_000 })
    onTestFinished(() => patient.close())
    await using own = await FrameClient.connect(patient.port)
    patient.state = 'unavailable'
    own.send(append(1), append(2))
    expect(await own.next('refused')).toMatchObject({ request: 1, code: 'unavailable', message: 'n1 is unavailable: no quorum answers' })
    expect(await own.next('refused')).toMatchObject({ request: 2, code: 'unavailable' })
    expect(patient.store.appends).toEqual([])
  })

  test.each<[string, Partial<EventToRecord>, string, string]>([
    ['data that is plain text', { data: new TextEncoder().encode('hello') }, 'data', 'is not JSON: '],
    ['empty data', { data: new Uint8Array(0) }, 'data', 'is not JSON: '],
    ['two JSON values as data', { data: new TextEncoder().encode('1 2') }, 'data', 'is not JSON: '],
    ['data that is not UTF-8', { data: Uint8Array.of(0x22, 0xff, 0x22) }, 'data', 'is not UTF-8'],
    ['deep nesting', { data: new TextEncoder().encode('[[[[[[[[[]]]]]]]]]') }, 'data', 'is nested more than 8 levels deep: flatten it'],
    [
      'an overlong number',
      { data: new TextEncoder().encode(`{"n":${'7'.repeat(1_001)}}`) },
      'data',
      'has a number of more than 1000 characters',
    ],
    ['metadata that is not JSON', { metadata: new TextEncoder().encode('{') }, 'metadata', 'is not JSON: '],
  ])('with %s are refused', async (_, event, field, what) => {
    client.send(append(1, { records: [record(), record(1, event)] }), append(2))
    const refused = await client.next('refused')
    expect(refused).toMatchObject({
      request: 1,
      code: 'invalid_argument',
      message: expect.stringContaining(`event 1: ${field} ${what}`) as string,
    })
    expect(JSON.parse(refused.details)).toEqual({ event: 1, field })
    expect(await client.next('appended')).toMatchObject({ request: 2 })
  })

  test('may be nested up to the limit', async () => {
    client.send(append(1, { records: [record([[[[[[[[]]]]]]]])] }))
    await client.next('appended')
  })

  test('with malformed records are passed on to the store, which checks them', async () => {
    client.send(append(1, { records: [new Uint8Array(3)] }))
    await client.next('appended')
  })

  test('that time out get the error of the store', async () => {
    served.store.onAppend = async (signal) => {
      await untilAborted(signal)
      throw new EventStoreError('unavailable', 'the outcome is unknown (timeout)')
    }
    const startedAt = performance.now()
    client.send(append(1), append(2))
    expect(await client.next('refused')).toMatchObject({ request: 1, code: 'unavailable', message: 'the outcome is unknown (timeout)' })
    expect(await client.next('refused')).toMatchObject({ request: 2 })
    expect(performance.now() - startedAt).toBeGreaterThan(250)
  })

  test('of several MiB have more time', async () => {
    served.store.onAppend = async (signal) => {
      await untilAborted(signal)
      throw new EventStoreError('unavailable', 'the outcome is unknown (timeout)')
    }
    const startedAt = performance.now()
    client.send(append(1, { records: Array.from({ length: 5 }, () => record('x'.repeat(1_000_000))) }))
    expect(await client.next('refused')).toMatchObject({ request: 1, code: 'unavailable' })
    expect(performance.now() - startedAt).toBeGreaterThan(850)
  })

  test.each([
    ['have more time if the node is applying slots', 1, [1, 2]],
    ['have no more time if the node is stuck', 0, [2, 1]],
  ])('that wait behind several MiB %s', async (_, slots, order) => {
    await using own = await serve({ answerMillisecondsMax: 100 })
    await using sending = await FrameClient.connect(own.port)
    own.store.onAppend = async (signal) => {
      setImmediate(() => (own.appliedSlot += slots))
      await untilAborted(signal)
      throw new EventStoreError('unavailable', 'the outcome is unknown (timeout)')
    }
    sending.send(append(1, { records: Array.from({ length: 5 }, () => record('x'.repeat(900_000))) }))
    sending.send(append(2))
    expect([(await sending.next('refused')).request, (await sending.next('refused')).request]).toEqual(order)
  })

  test('get an answer after the deadline even if the store does not react, and a later answer is dropped', async () => {
    const late = Promise.withResolvers<Appended>()
    served.store.onAppend = () => late.promise
    client.send(append(1))
    const { code, message } = await client.next('refused')
    expect({ code, message }).toEqual({
      code: 'unavailable',
      message: 'no answer in time, so the outcome is unknown: try again with the same event ids',
    })
    served.store.onAppend = () => sleep(20).then(() => appendedAt(6, 5))
    client.send(append(1))
    late.resolve(appendedAt(2, 1))
    expect(await client.next('appended')).toMatchObject({ request: 1, revisions: [5] })
  })

  test('that are cancelled continue without an answer, and free their numbers', async () => {
    const first = Promise.withResolvers<Appended>()
    let isAborted = false
    served.store.onAppend = (signal) => {
      signal.addEventListener('abort', () => (isAborted = true))
      return first.promise
    }
    client.send(append(1))
    await vi.waitFor(() => expect(served.store.appends).toHaveLength(1), 30_000)
    client.send({ kind: 'cancel', request: 1 })
    served.store.onAppend = async () => appendedAt(9, 8)
    client.send(append(1))
    expect(await client.next('appended')).toMatchObject({ revisions: [8] })
    first.resolve(appendedAt(2, 1))
    client.send({ kind: 'ping' })
    await client.next('pong')
    expect(client.messages.filter(({ kind }) => kind === 'appended')).toHaveLength(1)
    expect(isAborted).toBe(false)
  })

  test('may reuse a request number that was cancelled earlier in the same frame', async () => {
    const outcomes = Array.from({ length: 3 }, () => Promise.withResolvers<Appended>())
    let begun = 0
    served.store.onAppend = () => outcomes[begun++]!.promise
    const cancel = { kind: 'cancel', request: 1 } as const
    client.send(append(1))
    client.send(cancel, append(1), cancel, append(1), { kind: 'ping' })
    await client.next('pong')
    for (const [at, { resolve }] of outcomes.entries()) resolve(appendedAt(at + 1, at))
    expect(await client.next('appended')).toMatchObject({ request: 1, revisions: [2] })
  })

  test('are not offered again after the client has disconnected', async () => {
    // The append's deadline aborts the same signal as a disconnect does, so the deadline must not expire during the
    // test.
    await using own = await serve({ answerMillisecondsMax: 3_600_000 })
    const leaving = await FrameClient.connect(own.port)
    const aborted = Promise.withResolvers<void>()
    own.store.onAppend = async (signal) => {
      await untilAborted(signal)
      aborted.resolve()
      throw new EventStoreError('unavailable', 'gone')
    }
    leaving.send(append(1))
    await vi.waitFor(() => expect(own.store.appends).toHaveLength(1), 30_000)
    await leaving.close()
    await aborted.promise
  })

  test('beyond the limit of open requests are refused as busy', async () => {
    const all = Promise.withResolvers<Appended>()
    served.store.onAppend = () => all.promise
    client.send(...Array.from({ length: 301 }, (_, at) => append(at + 1)))
    expect(await client.next('refused')).toMatchObject({ request: 301, code: 'busy' })
    all.resolve(appendedAt(1, 0))
    await client.until((message) => message.kind === 'appended' && message.request === 300)
    client.send(append(301))
    await client.next('appended')
  })
})

test('bytes in flight share a limit with HTTP, and are released', async () => {
  await using own = await serve({ bodyBytesInFlightMax: 20_000 })
  const hanging = Promise.withResolvers<Appended>()
  own.store.onAppend = () => hanging.promise
  const body = JSON.stringify([{ type: 'A', data: 'x'.repeat(9_000) }])
  const overHttp = post(`${own.url}/streams/s`, body)
  await vi.waitFor(() => expect(own.store.appends).toHaveLength(1), 30_000)
  await using first = await FrameClient.connect(own.port)
  first.send(append(1, { records: [record('x'.repeat(9_000))] }))
  await vi.waitFor(() => expect(own.store.appends).toHaveLength(2), 30_000)
  first.send(append(2, { records: [record('x'.repeat(9_000))] }), append(3))
  const why = { code: 'busy', message: 'this node has too much request data in flight: try again' }
  expect(await first.next('refused')).toMatchObject({ request: 2, ...why })
  expect(await first.next('refused')).toMatchObject({ request: 3, ...why })
  expect(await post(`${own.url}/streams/s`, body)).toMatchObject({ status: 503, body: why })
  hanging.resolve(appendedAt(1, 0))
  expect(await first.next('appended')).toMatchObject({ request: 1 })
  expect((await overHttp).status).toBe(201)
  first.send(append(4, { records: [record('x'.repeat(15_000))] }))
  expect(await first.next('appended')).toMatchObject({ request: 4 })
})

import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import type { StoredRecord } from '@synod/event-record'
import { HttpError } from '../../src/node/http/http-error.ts'
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { EventStoreError, UnfinishedReadError } from '@synod/events'
import { ScriptedStore, serve, stored, storedWith, type Served } from '../http/served.ts'
import { FrameClient } from './frame-client.ts'
import { read, untilAborted } from './records.ts'

let served: Served
let client: FrameClient
beforeAll(
  async () => void (served = await serve({ answerMillisecondsMax: 300, connectionRequestsMax: 20, connectionSendBytesMax: 100_000 })),
)
afterAll(() => served.close())
beforeEach(async () => {
  served.state = 'serving'
  served.store.reads.length = 0
  served.store.onRead = new ScriptedStore().onRead
  client = await FrameClient.connect(served.port)
  return () => client.close()
})

describe('a read', () => {
  test('returns a page of stored records', async () => {
    client.send(read(3, { stream: stored.stream }))
    const { request, events } = await client.next('page')
    expect(request).toBe(3)
    expect(events).toHaveLength(1)
    expect({ ...events[0], record: Buffer.compare(events[0]?.record ?? new Uint8Array(0), stored.record) }).toEqual({
      ...stored,
      record: 0,
    })
  })

  test.each([
    [{}, { direction: 'forward', limit: 100, consistency: 'linearizable' }],
    [
      { stream: 'a/b', from: 5 },
      { stream: 'a/b', from: 5, direction: 'forward', limit: 100, consistency: 'linearizable' },
    ],
    [
      { from: 0, direction: 'backward', limit: 1, consistency: 'local' } as const,
      { from: 0, direction: 'backward', limit: 1, consistency: 'local' },
    ],
  ])('passes the options %o to the store', async (asked, expected) => {
    client.send(read(1, asked))
    await client.next('page')
    const { signal: _signal, ...options } = served.store.reads[0] ?? {}
    expect(options).toEqual({ ...expected, bytesMax: 256 * 1024 })
  })

  test('returns an empty page at the end', async () => {
    served.store.onRead = async () => []
    client.send(read(1))
    expect(await client.next('page')).toEqual({ kind: 'page', request: 1, events: [], isEnd: true })
  })

  test.each([
    [{ stream: 's', direction: 'backward' }, 0, true],
    [{ stream: 's', direction: 'backward' }, 1, false],
    [{ stream: 's', direction: 'forward' }, 0, false],
    [{ direction: 'backward' }, 0, false],
  ] as const)('with %o whose page stops at revision %i reports isEnd as %s', async (asked, revision, isEnd) => {
    served.store.onRead = async () => [{ ...stored, revision }]
    client.send(read(1, asked))
    expect(await client.next('page')).toMatchObject({ isEnd })
  })

  test.each([
    ['runs out of time', new UnfinishedReadError(7, false)],
    ['reaches a rate limit', new HttpError(503, 'busy', 'too many bytes', { considered: 7 })],
  ])('says where to continue if its search %s', async (_, error) => {
    served.store.onRead = () => Promise.reject(error)
    client.send(read(1))
    expect(await client.next('page')).toEqual({ kind: 'page', request: 1, events: [], considered: 7, isEnd: false })
  })

  test('is refused with HTTP’s code', async () => {
    served.store.onRead = () => Promise.reject(new EventStoreError('stream_not_found', 'there is no stream "s"'))
    client.send(read(1, { stream: 's' }))
    expect(await client.next('refused')).toEqual({
      kind: 'refused',
      request: 1,
      code: 'stream_not_found',
      message: 'there is no stream "s"',
      details: '{}',
    })
  })

  test('needs consistency local at a node that does not serve', async () => {
    served.state = 'unavailable'
    client.send(read(1), read(2, { consistency: 'local' }))
    expect(await client.next('refused')).toMatchObject({ request: 1, code: 'unavailable' })
    expect(await client.next('page')).toMatchObject({ request: 2 })
  })

  test('is aborted and not answered when it is cancelled', async () => {
    const aborted = Promise.withResolvers<void>()
    served.store.onRead = async (signal) => {
      await untilAborted(signal)
      aborted.resolve()
      return []
    }
    client.send(read(1))
    await vi.waitFor(() => expect(served.store.reads).toHaveLength(1), 30_000)
    client.send({ kind: 'cancel', request: 1 })
    await aborted.promise
    client.send({ kind: 'ping' })
    await client.next('pong')
    expect(client.messages.map(({ kind }) => kind)).toEqual(['topology', 'pong'])
  })

  test('is refused if it times out, even if the store does not react', async () => {
    served.store.onRead = () => new Promise(() => {})
    client.send(...Array.from({ length: 8 }, (_, at) => read(at + 1)))
    for (let request = 1; request <= 8; request++) expect(await client.next('refused')).toMatchObject({ request, code: 'unavailable' })
    served.store.onRead = async () => [stored]
    client.send(read(1))
    expect(await client.next('page')).toMatchObject({ request: 1 })
  })
})

test('at most four reads run at a time, and a waiting one that is cancelled never begins', async () => {
  const pages: PromiseWithResolvers<readonly StoredRecord[]>[] = []
  served.store.onRead = () => {
    pages.push(Promise.withResolvers())
    return pages.at(-1)?.promise ?? Promise.reject(new Error('none'))
  }
  client.send(...[1, 2, 3, 4, 5, 6].map((request) => read(request, { from: request })))
  client.send({ kind: 'cancel', request: 5 }, { kind: 'ping' })
  await client.next('pong')
  expect(served.store.reads.map(({ from }) => from)).toEqual([1, 2, 3, 4])
  pages[2]?.resolve([])
  expect(await client.next('page')).toMatchObject({ request: 3 })
  expect(served.store.reads.map(({ from }) => from)).toEqual([1, 2, 3, 4, 6])
  for (const { resolve } of pages) resolve([])
  await client.until((message) => message.kind === 'page' && message.request === 6)
})

test('reads that are answered from memory are spread over several turns of the event loop', async () => {
  const other = await serve()
  onTestFinished(() => other.close())
  await using reader = await FrameClient.connect(other.port)
  let [inTurn, most] = [0, 0]
  other.store.onRead = async () => {
    if (inTurn++ === 0) setImmediate(() => (inTurn = 0))
    most = Math.max(most, inTurn)
    return []
  }
  reader.send(...Array.from({ length: 400 }, (_, at) => read(at + 1, { consistency: 'local' })))
  await reader.until((message) => message.kind === 'page' && message.request === 400)
  expect(most).toBeLessThan(100)
})

test('a read is refused as busy beyond the limit of open requests', async () => {
  served.store.onRead = () => new Promise(() => {})
  client.send(...Array.from({ length: 21 }, (_, at) => read(at + 1)))
  expect(await client.next('refused')).toMatchObject({ request: 21, code: 'busy' })
})

test('only a few pages are read for a stalled client, and the rest once it resumes', async () => {
  await using own = await serve({ answerMillisecondsMax: 100, connectionSendBytesMax: 100_000 })
  const large = storedWith(Buffer.from(JSON.stringify('x'.repeat(1_000_000))))
  own.store.onRead = async () => Array.from({ length: 4 }, () => large)
  await using stalled = await FrameClient.connect(own.port, { reads: false })
  stalled.send(...Array.from({ length: 20 }, (_, at) => read(at + 1)))
  await vi.waitFor(() => expect(own.store.reads.length).toBeGreaterThanOrEqual(4), 30_000)
  // Wait longer than `answerMillisecondsMax`.
  await sleep(400)
  // Four reads run at a time. A few more can start, because some answers fit in the socket buffers at both ends.
  expect(own.store.reads.length).toBeLessThan(10)
  stalled.webSocket.resume()
  await stalled.until((message) => message.kind === 'page' && message.request === 20)
  expect(stalled.messages.filter(({ kind }) => kind === 'page')).toHaveLength(20)
})

test('the first page of a connection is small, and later ones are as large as the link carries in a second', async () => {
  const large = storedWith(Buffer.from(JSON.stringify('x'.repeat(100_000))))
  served.store.onRead = async () => [large]
  await using slow = await FrameClient.connect(served.port, { autoPong: false })
  const now = vi.spyOn(performance, 'now')
  onTestFinished(() => now.mockRestore())
  let time = Math.ceil(performance.now())
  now.mockImplementation(() => time)
  for (const [request, milliseconds] of [500, 20, 10, 5000, 0].entries()) {
    const pinged = once(slow.webSocket, 'ping')
    slow.send(read(request + 1))
    await slow.next('page')
    expect(served.store.reads.at(-1)).toHaveProperty('bytesMax')
    const [data] = await pinged
    time += milliseconds
    slow.webSocket.pong(data)
  }
  const { length } = large.record
  expect(served.store.reads.map(({ bytesMax }) => bytesMax)).toEqual([256 * 1024, length * 2, length * 50, 7 * 1024 * 1024, 64 * 1024])
})

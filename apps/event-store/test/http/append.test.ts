import { once } from 'node:events'
import { connect } from 'node:net'
import { text } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { decodeRecord, type Appended } from '@synod/event-record'
import { EventStoreError, WrongExpectedRevisionError } from '@synod/events'
import type { Access } from '../../src/node/access/access.ts'
import { anyone, type Caller } from '../../src/node/access/caller.ts'
import { appendedAt, ask, post, ScriptedStore, serve, type Served } from './served.ts'

let served: Served
beforeAll(async () => void (served = await serve({ bodyBytesMax: 100_000, answerMillisecondsMax: 300 })))
afterAll(() => served.close())
beforeEach(() => {
  served.state = 'serving'
  served.store.appends.length = 0
  served.store.onAppend = new ScriptedStore().onAppend
})
async function raw(request: string | Buffer, port = served.port): Promise<string> {
  const socket = connect(port, '127.0.0.1')
  socket.write(request)
  const [answer] = (await once(socket, 'data')) as [Buffer]
  socket.destroy()
  return answer.toString()
}
const wholeRequest = (body: string): string =>
  `POST /streams/s HTTP/1.1\r\nhost: localhost\r\ncontent-length: ${body.length}\r\n\r\n${body}`
const append = (body: string | Uint8Array<ArrayBuffer>, query = '', headers: Record<string, string> = {}) =>
  post(`${served.url}/streams/s${query}`, body, headers)

describe('an append', () => {
  test('answers 201 with the last event’s revision and position', async () => {
    const { status, body } = await append('[{"type":"A","data":1}]')
    expect({ status, body }).toEqual({ status: 201, body: { position: 2, revision: 1, revisions: [1] } })
  })

  test('passes data and metadata on byte for byte', async () => {
    await append(
      ' [ {"tags" : ["t"], "data" : {"n": 12345678901234567890, "]}": "\\"," } , "metadata":[1.0, 2e400] ,"type":"A"},{"type":"B","data":null,"metadata":null}]',
    )
    const [first, second] = (served.store.appends[0]?.writes[0]?.records ?? []).map(decodeRecord)
    expect(Buffer.from(first?.data ?? []).toString()).toBe('{"n": 12345678901234567890, "]}": "\\"," }')
    expect(Buffer.from(first?.metadata ?? []).toString()).toBe('[1.0, 2e400]')
    expect(first?.tags).toEqual(['t'])
    expect(Buffer.from(second?.data ?? []).toString()).toBe('null')
    expect(second?.metadata).toBeUndefined()
  })

  test('takes bytes as base64, with or without their content type', async () => {
    await append(
      '[{"type":"A","dataBase64":"AP8=","contentType":"image/png","metadataBase64":""},{"type":"B","dataBase64":"e30=","metadata":{"a":1}}]',
    )
    const events = (served.store.appends[0]?.writes[0]?.records ?? []).map(decodeRecord)
    expect(events).toMatchObject([
      {
        type: 'A',
        data: Uint8Array.of(0, 255),
        contentType: 'image/png',
        metadata: new Uint8Array(0),
        metadataContentType: 'application/octet-stream',
      },
      {
        type: 'B',
        data: new TextEncoder().encode('{}'),
        contentType: 'application/octet-stream',
        metadata: new TextEncoder().encode('{"a":1}'),
      },
    ])
  })

  test.each([
    ['', 'any'],
    ['?expected=any', 'any'],
    ['?expected=noStream', 'noStream'],
    ['?expected=streamExists', 'streamExists'],
    ['?expected=0', 0],
    ['?expected=9007199254740991', 9_007_199_254_740_991],
  ])('passes the expected revision on: %s', async (query, expected) => {
    expect((await append('[{"type":"A","data":1}]', query)).status).toBe(201)
    expect(served.store.appends[0]?.writes[0]?.expected).toBe(expected)
  })

  test.each(['-1', '1.5', '9007199254740992', '99999999999999999999', 'anything', '', '1e3', '0x1', ' 1', '01', '00'])(
    'refuses expected=%j and says what is allowed',
    async (value) => {
      const { status, body } = await append('[{"type":"A","data":1}]', `?expected=${encodeURIComponent(value)}`)
      expect(status).toBe(400)
      expect(body).toMatchObject({ code: 'invalid_argument', parameter: 'expected' })
      expect(body.message).toMatch(/any, noStream, streamExists or an integer from 0 to 9007199254740991/)
    },
  )

  test.each([
    ['', {}],
    ['{', {}],
    ['[{"type":"A","data":1}', {}],
    ['{"type":"A","data":1}', {}],
    ['"x"', {}],
    ['[]', {}],
    ['[1]', { event: 0 }],
    ['[{"type":"A","data":1},null]', { event: 1 }],
    ['[{"data":1}]', { event: 0, field: 'type' }],
    ['[{"type":"","data":1}]', { event: 0, field: 'type' }],
    ['[{"type":7,"data":1}]', { event: 0, field: 'type' }],
    ['[{"type":"\\ud800","data":1}]', { event: 0, field: 'type' }],
    ['[{"type":"A"}]', { event: 0, field: 'data' }],
    ['[{"type":"A","data":1},{"type":"A","data":1,"id":"x"}]', { event: 1, field: 'id' }],
    ['[{"type":"A","data":1,"id":null}]', { event: 0, field: 'id' }],
    ['[{"type":"A","data":1,"id":"00000000-0000-0000-0000-000000000000"}]', { event: 0, field: 'id' }],
    ['[{"type":"A","data":1,"tags":"t"}]', { event: 0, field: 'tags' }],
    ['[{"type":"A","data":1,"tags":[1]}]', { event: 0, field: 'tags' }],
    ['[{"type":"A","data":1,"datum":1}]', { event: 0, field: 'datum' }],
    ['[{"type":"A","data":1,"__proto__":{}}]', { event: 0, field: '__proto__' }],
    ['[{"type":"A","data":1,"type":"B"}]', { event: 0, field: 'type' }],
    ['[{"type":"A","data":1}]]', {}],
    ['[{"type":"A","data":null,"dataBase64":"AP8="}]', { event: 0, field: 'dataBase64' }],
    ['[{"type":"A","dataBase64":"AP8"}]', { event: 0, field: 'dataBase64' }],
    ['[{"type":"A","dataBase64":"AP_="}]', { event: 0, field: 'dataBase64' }],
    ['[{"type":"A","dataBase64":7}]', { event: 0, field: 'dataBase64' }],
    ['[{"type":"A","dataBase64":"","contentType":7}]', { event: 0, field: 'contentType' }],
    ['[{"type":"A","dataBase64":"","contentType":"\\ud800/x"}]', { event: 0, field: 'contentType' }],
    ['[{"type":"A","data":"AP8=","contentType":"image/png"}]', { event: 0, field: 'contentType' }],
    ['[{"type":"A","data":1,"metadataContentType":"image/png"}]', { event: 0, field: 'metadataContentType' }],
    ['\uFEFF[{"type":"A","data":1}]', { message: expect.stringContaining('byte order mark') as unknown }],
  ])('refuses the body %j', async (text, details) => {
    const { status, body } = await append(text)
    expect(status).toBe(400)
    expect(body).toMatchObject({ code: 'invalid_argument', ...details })
    expect(served.store.appends).toEqual([])
  })

  test('refuses a body that is not UTF-8', async () => {
    const { status, body } = await append(Buffer.from('[{"type":"A","data":"\xff"}]', 'latin1'))
    expect({ status, code: body.code }).toEqual({ status: 400, code: 'invalid_argument' })
  })

  test.each(['[', '{"a":'])('refuses deeply nested %j', async (unit) => {
    const { status, body } = await append(unit.repeat(15_000))
    expect(status).toBe(400)
    expect(body.message).toMatch(/is nested more than 256/)
  })

  test.each(['1', '-0.1', '1e1'])('refuses a number of 20,000 digits that begins with %s', async (start) => {
    const digits = '0'.repeat(20_000)
    const { status, body } = await append(`[{"type":"A","data":{"n":[${start}${digits}]}}]`)
    expect(status).toBe(400)
    expect(body.message).toMatch(/has a number of more than 1000 characters/)
    expect((await append(`[{"type":"A","data":["${digits}", ${start}${digits.slice(0, 900)}]}]`)).status).toBe(201)
  })

  test('refuses too many events', async () => {
    const { status, body } = await append(`[${Array.from({ length: 4097 }, () => '{"type":"A","data":1}').join(',')}]`)
    expect({ status, code: body.code }).toEqual({ status: 413, code: 'too_large' })
  })

  test('refuses a body that is too large, with or without a content-length, and keeps the connection', async () => {
    const large = `[{"type":"A","data":"${'x'.repeat(200_000)}"}]`
    const known = await append(large)
    expect({ status: known.status, code: known.body.code }).toEqual({ status: 413, code: 'too_large' })
    const stream = new ReadableStream({
      start(controller) {
        controller.enqueue(Buffer.from(large))
        controller.close()
      },
    })
    const unknown = await ask(`${served.url}/streams/s`, { method: 'POST', body: stream, duplex: 'half' } as RequestInit)
    expect({ status: unknown.status, code: unknown.body.code }).toEqual({ status: 413, code: 'too_large' })
    // `fetch` would open another connection without saying so.
    const socket = connect(served.port, '127.0.0.1')
    socket.write(wholeRequest(large))
    socket.write('POST /streams/s HTTP/1.1\r\nhost: localhost\r\ntransfer-encoding: chunked\r\n\r\n')
    socket.write(`${large.length.toString(16)}\r\n${large}\r\n0\r\n\r\n`)
    socket.write('GET /health/live HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\n\r\n')
    expect((await text(socket)).match(/(?<=HTTP\/1\.1 )\d+/g)).toEqual(['413', '413', '200'])
  })

  test('answers 413 before the body has arrived', async () => {
    const socket = connect(served.port, '127.0.0.1')
    socket.write('POST /streams/s HTTP/1.1\r\nhost: localhost\r\ncontent-length: 99999999\r\n\r\n[')
    const [answer] = (await once(socket, 'data')) as [Buffer]
    expect(answer.toString()).toMatch(/^HTTP\/1\.1 413 /)
    socket.destroy()
  })

  // Python's urllib sends `connection: close`, and reads the answer only after it has sent the whole body.
  test('a client that asks to close the connection can still send all of a body that is too large', async () => {
    const socket = connect(served.port, '127.0.0.1')
    socket.write('POST /streams/s HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\ncontent-length: 16000000\r\n\r\n')
    socket.write(Buffer.alloc(16_000_000))
    await once(socket, 'drain')
    expect(await text(socket)).toMatch(/^HTTP\/1\.1 413 .*too_large/s)
  })

  test('a refused body that has arrived does not cut off a slow append before it on the same connection', async () => {
    await using other = await serve()
    other.store.onAppend = () => sleep(1200, appendedAt(2, 1))
    const socket = connect(other.port, '127.0.0.1')
    const body = '[{"type":"T","data":1}]'
    for (const path of ['/streams/s', '/nowhere'])
      socket.write(`POST ${path} HTTP/1.1\r\nhost: localhost\r\ncontent-length: ${body.length}\r\n\r\n${body}`)
    expect(await text(socket)).toMatch(/^HTTP\/1\.1 201 .*HTTP\/1\.1 404 /s)
  })

  test('a client can still send all of a body that is too large if its chunks are small', async () => {
    // This tests the limit on bytes. On a busy machine, the time limit might be reached first.
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    onTestFinished(() => void vi.useRealTimers())
    const socket = connect(served.port, '127.0.0.1')
    socket.write('POST /streams/s HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\ntransfer-encoding: chunked\r\n\r\n')
    socket.write(`${`64\r\n${' '.repeat(100)}\r\n`.repeat(70_000)}0\r\n\r\n`)
    expect(await text(socket)).toMatch(/^HTTP\/1\.1 413 .*too_large/s)
  })

  test('the listener can close while it waits for the rest of a body that is too large', async () => {
    const other = await serve({ bodyBytesMax: 100_000 })
    const socket = connect(other.port, '127.0.0.1')
    socket.write('POST /streams/s HTTP/1.1\r\nhost: localhost\r\ncontent-length: 16000000\r\n\r\n[')
    await once(socket, 'readable')
    await other.close()
    expect(await text(socket)).toMatch(/^HTTP\/1\.1 413 .*too_large.*\}$/s)
  })

  test('a client may disconnect in the middle of a body', async () => {
    const socket = connect(served.port, '127.0.0.1')
    socket.write('POST /streams/s HTTP/1.1\r\nhost: localhost\r\ncontent-length: 100\r\n\r\n[{')
    await once(socket, 'connect')
    socket.destroy()
    expect((await append('[{"type":"A","data":1}]')).status).toBe(201)
    expect(served.store.appends).toHaveLength(1)
  })

  test('passes the Idempotency-Key on', async () => {
    await append('[{"type":"A","data":1}]', '', { 'idempotency-key': 'k1' })
    expect(served.store.appends[0]?.idempotencyKey).toBe('k1')
    expect((await append('[{"type":"A","data":1}]', '', { 'idempotency-key': '' })).status).toBe(400)
  })

  test('refuses two Idempotency-Keys', async () => {
    const answer = await raw(
      'POST /streams/s HTTP/1.1\r\nhost: localhost\r\nidempotency-key: a\r\nIdempotency-Key: b\r\ncontent-length: 21\r\n\r\n[{"type":"A","data":1}]',
    )
    expect(answer).toMatch(/^HTTP\/1\.1 400 /)
    expect(answer).toMatch(/Idempotency-Key must be one value.*there are 2/)
    expect(served.store.appends).toEqual([])
  })

  test('refuses an encoded body and names the encoding', async () => {
    const { status, body } = await append('[{"type":"A","data":1}]', '', { 'content-encoding': 'gzip' })
    expect({ status, code: body.code }).toEqual({ status: 415, code: 'invalid_argument' })
    expect(body.message).toMatch(/content-encoding is "gzip", but only identity is allowed/)
    expect((await append('[{"type":"A","data":1}]', '', { 'content-encoding': 'identity' })).status).toBe(201)
  })

  test('accepts a body that arrives byte by byte', async () => {
    const text = '[{"type":"A","data":"äöü"}]'
    const pieces = [...Buffer.from(text)].map((byte) => Buffer.from([0x31, 0x0d, 0x0a, byte, 0x0d, 0x0a]))
    const head = 'POST /streams/s HTTP/1.1\r\nhost: localhost\r\ntransfer-encoding: chunked\r\n\r\n'
    expect(await raw(Buffer.concat([Buffer.from(head), ...pieces, Buffer.from('0\r\n\r\n')]))).toMatch(/^HTTP\/1\.1 201 /)
    expect(Buffer.from(decodeRecord(served.store.appends[0]!.writes[0]!.records[0]!).data).toString()).toBe('"äöü"')
  })

  test('a conflict names the expected and the actual revision', async () => {
    served.store.onAppend = () => Promise.reject(new WrongExpectedRevisionError('s', 3, 'noStream'))
    const { status, body } = await append('[{"type":"A","data":1}]', '?expected=3')
    expect(status).toBe(409)
    expect(body).toMatchObject({
      code: 'wrong_expected_revision',
      violations: [{ kind: 'revision', stream: 's', expected: 3, actual: 'noStream' }],
    })
  })

  test.each([
    ['invalid_argument', 400, 'invalid_argument'],
    ['too_large', 413, 'too_large'],
    ['event_id_conflict', 409, 'event_id_conflict'],
    ['idempotency_key_reused', 409, 'idempotency_key_reused'],
    ['stream_not_found', 404, 'stream_not_found'],
    ['unavailable', 503, 'unavailable'],
    ['busy', 503, 'busy'],
    ['aborted', 503, 'unavailable'],
  ] as const)('answers %s with %i', async (thrown, expectedStatus, code) => {
    served.store.onAppend = () => Promise.reject(new EventStoreError(thrown, 'because'))
    const { status, body, headers } = await append('[{"type":"A","data":1}]')
    expect({ status, code: body.code, retry: headers.get('retry-after') }).toEqual({
      status: expectedStatus,
      code,
      retry: status === 503 ? '1' : null,
    })
  })

  test('answers 500 to an unexpected error without its details, and keeps running', async () => {
    served.store.onAppend = () => Promise.reject(new TypeError('secret'))
    const { status, body } = await append('[{"type":"A","data":1}]')
    expect({ status, code: body.code }).toEqual({ status: 500, code: 'internal' })
    expect(JSON.stringify(body)).not.toContain('secret')
    served.store.onAppend = new ScriptedStore().onAppend
    expect((await append('[{"type":"A","data":1}]')).status).toBe(201)
  })

  test.each([['heeds the signal'], ['heeds nothing']])('times out with 503 when the store %s', async (how) => {
    let aborted = false
    served.store.onAppend = (signal) =>
      new Promise((_, reject) => {
        signal.addEventListener('abort', () => {
          aborted = true
          if (how === 'heeds the signal') reject(new EventStoreError('aborted', 'because'))
        })
      })
    const { status, body, headers } = await append('[{"type":"A","data":1}]')
    expect({ status, code: body.code, retry: headers.get('retry-after') }).toEqual({ status: 503, code: 'unavailable', retry: '1' })
    expect(aborted).toBe(true)
  })

  test('has more time if it waits behind several MiB, and the node is applying slots', async () => {
    await using own = await serve({ answerMillisecondsMax: 1000 })
    const outcome = Promise.withResolvers<Appended>()
    const answers: Promise<string>[] = []
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    try {
      for (const length of [2_100_000, 1]) {
        const body = JSON.stringify([{ type: 'A', data: 'x'.repeat(length) }])
        await new Promise<void>((onArrived) => {
          own.store.onAppend = () => (onArrived(), outcome.promise)
          answers.push(raw(`POST /streams/s HTTP/1.1\r\nHost: localhost\r\nContent-Length: ${body.length}\r\n\r\n${body}`, own.port))
        })
      }
      own.appliedSlot++
      vi.advanceTimersByTime(1900)
    } finally {
      vi.useRealTimers()
    }
    outcome.resolve(appendedAt(2, 1))
    for (const answer of await Promise.all(answers)) expect(answer).toMatch(/^HTTP\/1.1 201/)
  })

  test('says at once that the node is not ready', async () => {
    served.state = 'unavailable'
    const { status, body, headers } = await append('[{"type":"A","data":1}]')
    expect({ status, code: body.code, retry: headers.get('retry-after') }).toEqual({ status: 503, code: 'unavailable', retry: '1' })
    expect(body.message).toMatch(/no quorum answers/)
    expect(served.store.appends).toEqual([])
  })

  test('a request is aborted when its client disconnects', async () => {
    const { promise: aborted, resolve } = Promise.withResolvers<unknown>()
    const { promise: begun, resolve: begin } = Promise.withResolvers<void>()
    served.store.onAppend = (signal) =>
      new Promise((_, reject) => {
        begin()
        signal.addEventListener('abort', () => {
          resolve((signal.reason as Error).message)
          reject(new EventStoreError('aborted', 'because'))
        })
      })
    const controller = new AbortController()
    const asked = fetch(`${served.url}/streams/s`, { method: 'POST', body: '[{"type":"A","data":1}]', signal: controller.signal }).catch(
      () => 'gone',
    )
    await begun
    controller.abort()
    expect(await asked).toBe('gone')
    expect(await aborted).toMatch(/client has gone/)
  })

  test('only bytes that have arrived count as in flight', async () => {
    await using bounded = await serve({ bodyBytesMax: 100_000, bodyBytesInFlightMax: 200_000 })
    const idle = Array.from({ length: 40 }, () => connect(bounded.port, '127.0.0.1').on('error', () => {}))
    const { promise: begun, resolve: begin } = Promise.withResolvers<void>()
    const { promise: go, resolve: release } = Promise.withResolvers<void>()
    bounded.store.onAppend = async () => {
      if (bounded.store.appends.length === 40) begin()
      await go
      return appendedAt(1, 0)
    }
    for (const [index, socket] of idle.entries()) {
      const how = index % 2 === 0 ? 'content-length: 100000\r\n\r\n[' : 'transfer-encoding: chunked\r\n\r\n1\r\n[\r\n'
      socket.write(`POST /streams/s HTTP/1.1\r\nhost: localhost\r\n${how}`)
    }
    const chunked = Array.from({ length: 40 }, () => {
      const body = new Blob(['[{"type":"A","data":1}]']).stream()
      return ask(`${bounded.url}/streams/s`, { method: 'POST', body, duplex: 'half' } as RequestInit)
    })
    await Promise.race([begun, ...chunked.map(async (asked) => expect((await asked).body).toEqual('under way'))])
    release()
    expect((await Promise.all(chunked)).map(({ status }) => status)).toEqual(chunked.map(() => 201))
    for (const socket of idle) socket.destroy()
  })

  test.each([
    ['stalls', { bodyStallMillisecondsMax: 100 }, 0],
    ['trickles', { bodyStallMillisecondsMax: 5_000, requestMillisecondsMax: 1_000 }, 50],
  ])('a body that %s gets 408', async (_how, limits, everyMilliseconds) => {
    await using slow = await serve(limits)
    const socket = connect(slow.port, '127.0.0.1')
    let answer = ''
    socket.setEncoding('utf8').on('data', (text: string) => (answer += text))
    socket.on('error', () => undefined) // the connection may be closed during a write
    socket.write('POST /streams/s HTTP/1.1\r\nhost: localhost\r\ncontent-length: 100000\r\n\r\n[')
    const trickle = everyMilliseconds === 0 ? undefined : setInterval(() => socket.writable && socket.write(' '), everyMilliseconds)
    await once(socket, 'close')
    clearInterval(trickle)
    expect(answer).toMatch(/^HTTP\/1\.1 408 /)
    expect(answer).toMatch(/"code":"invalid_argument".*send the request again/)
  })

  test('a request that arrives while the server closes gets an ordinary error', async () => {
    const closing = await serve()
    const socket = connect(closing.port, '127.0.0.1')
    let answer = ''
    socket.setEncoding('utf8').on('data', (text: string) => (answer += text))
    // Send only part of the second request, so that the connection is not idle. The rest is sent after the server has
    // begun to close.
    socket.write('GET /health/live HTTP/1.1\r\nhost: localhost\r\n\r\nGET /cluster HTTP/1.1\r\nhost: localhost\r\n')
    await once(socket, 'data')
    answer = ''
    const closed = closing.close()
    socket.write('\r\n')
    await once(socket, 'close')
    await closed
    expect(answer).toMatch(/^HTTP\/1\.1 503 /)
    expect(answer).toMatch(/retry-after: 1\r\n/)
    expect(answer).toMatch(/connection: close\r\n/i)
    expect(answer).toMatch(/"code":"unavailable","message":"this node is stopping/)
  })

  test('a body that arrives with its headers counts as in flight until it is answered', async () => {
    await using bounded = await serve({ bodyBytesMax: 1024, bodyBytesInFlightMax: 1024 })
    const { promise: go, resolve: release } = Promise.withResolvers<void>()
    bounded.store.onAppend = () => go.then(() => appendedAt(1, 0))
    const request = wholeRequest(`[{"type":"A","data":"${'x'.repeat(600)}"}]`)
    const first = raw(request, bounded.port)
    await expect.poll(() => bounded.store.appends).toHaveLength(1)
    expect(await raw(request, bounded.port)).toMatch(/^HTTP\/1\.1 503 /)
    release()
    expect(await first).toMatch(/^HTTP\/1\.1 201 /)
    expect(await raw(request, bounded.port)).toMatch(/^HTTP\/1\.1 201 /)
  })

  test.each([
    ['an append', wholeRequest('[{"type":"A","data":1}]')],
    ['a read', 'GET /streams/s HTTP/1.1\r\nhost: localhost\r\n\r\n'],
  ])('%s is not run if its client disconnects while the credential is being checked', async (_name, request) => {
    const { promise: identified, resolve } = Promise.withResolvers<Caller>()
    const identify: Access['identify'] = ({ socket }) => {
      socket.once('close', () => setImmediate(resolve, anyone)).destroy()
      return identified
    }
    await using slow = await serve({}, { access: { identify, close: () => {} } })
    connect(slow.port, '127.0.0.1')
      .on('error', () => {}) // the server resets the connection
      .write(request)
    await identified
    await sleep(50)
    expect(slow.store).toMatchObject({ appends: [], reads: [] })
  })

  test('limits the bytes of bodies in flight', async () => {
    await using bounded = await serve({ bodyBytesMax: 100_000, bodyBytesInFlightMax: 100_050 })
    const { promise: begun, resolve: begin } = Promise.withResolvers<void>()
    const { promise: go, resolve: release } = Promise.withResolvers<void>()
    bounded.store.onAppend = async () => {
      begin()
      await go
      return appendedAt(1, 0)
    }
    const text = `[{"type":"A","data":"${'x'.repeat(90_000)}"}]`
    const first = post(`${bounded.url}/streams/s`, text)
    await begun
    const second = await post(`${bounded.url}/streams/s`, text)
    expect({ status: second.status, code: second.body.code }).toEqual({ status: 503, code: 'busy' })
    release()
    expect((await first).status).toBe(201)
  })
})

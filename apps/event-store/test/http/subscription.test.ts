import { once } from 'node:events'
import { get, type IncomingMessage } from 'node:http'
import { connect, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { EventStoreError, type SubscriptionMessage } from '@synod/events'
import type { Access } from '../../src/node/access/access.ts'
import { anyone } from '../../src/node/access/caller.ts'
import { appendedAt, ask, ScriptedStore, serve, storedWith, type Served } from './served.ts'

let served: Served
beforeAll(async () => void (served = await serve({ subscriberStallMillisecondsMax: 500, subscriptionsMax: 2 })))
afterAll(() => served.close())
beforeEach(() => {
  served.store.subscriptions.length = 0
  served.store.onSubscribe = (options) => new ScriptedStore().onSubscribe(options)
})

function untilAborted(signal: AbortSignal | undefined): Promise<void> {
  return new Promise((resolve) => signal?.addEventListener('abort', () => resolve(), { once: true }))
}

describe('a subscription', () => {
  test('sends id, event and one line of data, with events in the same format as a read', async () => {
    const response = await fetch(`${served.url}/events/subscription`)
    expect(response.headers.get('content-type')).toMatch(/^text\/event-stream/)
    const messages = (await response.text()).split('\n\n').filter((part) => part !== '' && !part.startsWith(':'))
    const page = await (await fetch(`${served.url}/events`)).text()
    const event = page.slice('{"events":['.length, -2)
    expect(messages).toEqual([`id: 42@0c:5a1e9572\nevent: event\ndata: ${event}`, 'id: 42@0c\nevent: caughtUp\ndata: {"position":42}'])
  })

  test('refuses to resume from a Last-Event-ID of another log', async () => {
    const response = await fetch(`${served.url}/events/subscription`, { headers: { 'last-event-id': '42@0badc0de' } })
    expect(response.status).toBe(409)
    expect(await response.json()).toMatchObject({
      code: 'unknown_position',
      message: expect.stringMatching(/log 0badc0de.*start again from the beginning/),
    })
    expect(served.store.subscriptions).toEqual([])
  })

  test('sends a refusal as a message if the status was already sent', async () => {
    served.store.onSubscribe = async function* () {
      yield { kind: 'caughtUp', position: 42 }
      throw new EventStoreError('unknown_position', 'it ends at 4')
    }
    const text = await (await fetch(`${served.url}/events/subscription`)).text()
    expect(text).toContain('\n\nevent: refused\ndata: {"code":"unknown_position","message":"it ends at 4"}\n\n')
  })

  test.each([
    ['/events/subscription', {}, {}],
    ['/events/subscription?from=5', {}, { from: 5 }],
    ['/streams/a%2Fb/subscription?from=5', {}, { stream: 'a/b', from: 5 }],
    ['/streams/s/subscription?from=5', { 'last-event-id': '9' }, { stream: 's', after: { position: 9 } }],
    ['/events/subscription?from=5', { 'last-event-id': '0' }, { after: { position: 0 } }],
    ['/events/subscription', { 'last-event-id': '42@0c' }, { after: { position: 42, log: '0c' } }],
    ['/events/subscription', { 'last-event-id': '42@0c:f1' }, { after: { position: 42, log: '0c', fingerprint: 'f1' } }],
    ['/events/subscription?from=5', { 'last-event-id': '' }, { from: 5 }],
  ])('passes the starting point of %s with the headers %j to the store', async (path, headers, expected) => {
    await (await fetch(served.url + path, { headers })).text()
    const { signal: _signal, room, ...asked } = served.store.subscriptions[0] ?? {}
    expect(asked).toEqual(expected)
    expect(room?.()).toBeGreaterThan(1)
  })

  test.each([
    ['?from=-1', {}],
    ['?from=x', {}],
    ['?limit=3', {}],
    ['', { 'last-event-id': 'x' }],
    ['', { 'last-event-id': '-1' }],
    ['', { 'last-event-id': '9007199254740992' }],
  ])('refuses %s %j', async (query, headers) => {
    const { status, body } = await ask(`${served.url}/events/subscription${query}`, { headers: headers as Record<string, string> })
    expect({ status, code: body.code }).toEqual({ status: 400, code: 'invalid_argument' })
  })

  test('returns an error status if the store refuses in time', async () => {
    served.store.onSubscribe = () => ({
      [Symbol.asyncIterator]: () => ({ next: () => Promise.reject(new EventStoreError('busy', 'too many')) }),
    })
    const { status, body } = await ask(`${served.url}/events/subscription`)
    expect({ status, code: body.code }).toEqual({ status: 503, code: 'busy' })
  })

  test('sends a comment every second, and ends when its client disconnects', async () => {
    const { promise: ended, resolve } = Promise.withResolvers<void>()
    served.store.onSubscribe = async function* ({ signal }): AsyncGenerator<SubscriptionMessage> {
      yield { kind: 'caughtUp', position: 42 }
      await untilAborted(signal)
      resolve()
    }
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
    onTestFinished(() => void vi.useRealTimers())
    const controller = new AbortController()
    const response = await fetch(`${served.url}/events/subscription`, { signal: controller.signal })
    const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader()
    let text = ''
    while (!text.endsWith('{"position":42}\n\n')) text += (await reader.read()).value
    for (let second = 1; second <= 3; second++) {
      vi.advanceTimersByTime(1000)
      expect((await reader.read()).value).toMatch(/^(:\n\n)+$/)
    }
    controller.abort()
    await ended
  })

  test('a client that never reads takes limited memory and is disconnected', async () => {
    let yielded = 0
    const { promise: ended, resolve } = Promise.withResolvers<void>()
    const large = storedWith(Buffer.from(JSON.stringify('x'.repeat(100_000))))
    served.store.onSubscribe = async function* ({ signal }): AsyncGenerator<SubscriptionMessage> {
      try {
        while (signal?.aborted !== true) {
          yielded++
          yield { kind: 'events', events: [large] }
        }
      } finally {
        resolve()
      }
    }
    const socket = connect(served.port, '127.0.0.1')
    socket.pause()
    socket.on('error', () => {}) // the server drops this connection, as the test expects
    socket.write('GET /events/subscription HTTP/1.1\r\nhost: localhost\r\n\r\n')
    await ended
    // The node reads only as many events as fit in the socket buffers at both ends. 200 events would be 20 MB.
    expect(yielded).toBeLessThan(200)
    socket.destroy()
  })

  test('a client that keeps reading stays connected, however long one page takes', async () => {
    const large = storedWith(Buffer.from(JSON.stringify('x'.repeat(1_000_000))))
    await using own = await serve({ subscriberStallMillisecondsMax: 24_000 })
    own.store.onSubscribe = async function* () {
      yield { kind: 'events', events: Array.from({ length: 64 }, () => large) }
    }
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] })
    onTestFinished(() => void vi.useRealTimers())
    const [response] = (await once(get(`${own.url}/events/subscription`), 'response')) as [IncomingMessage]
    const chunks: Buffer[] = []
    // The client reads a megabyte per second. The page of events has to be this large because the sockets buffer many
    // megabytes.
    for await (const chunk of response as AsyncIterable<Buffer>) {
      chunks.push(chunk)
      vi.advanceTimersByTime(chunk.length / 1000)
    }
    const lines = String(Buffer.concat(chunks)).split('\n')
    const events = lines.filter((line) => line.startsWith('data: ')).map((line) => JSON.parse(line.slice(6)) as { data: string })
    expect(events.map(({ data }) => data.length)).toEqual(Array.from({ length: 64 }, () => 1_000_000))
  })

  test('the number of subscriptions is limited', async () => {
    // This test needs two connections. On the shared server, `fetch` could use a spare one that an earlier test has left
    // unused, just when the server closes it with status 408.
    await using own = await serve({ subscriptionsMax: 2 })
    own.store.onSubscribe = async function* ({ signal }): AsyncGenerator<SubscriptionMessage> {
      yield { kind: 'caughtUp', position: 42 }
      await untilAborted(signal)
    }
    const controller = new AbortController()
    const open = await Promise.all([1, 2].map(() => fetch(`${own.url}/events/subscription`, { signal: controller.signal })))
    expect(open.map(({ status }) => status)).toEqual([200, 200])
    const third = await ask(`${own.url}/events/subscription`)
    expect({ status: third.status, code: third.body.code }).toEqual({ status: 503, code: 'busy' })
    controller.abort()
    await expect.poll(async () => (await fetch(`${own.url}/events/subscription`, { signal: AbortSignal.timeout(500) })).status).toBe(200)
  })

  test('does not count towards the limit if its client disconnects while the credential is being checked', async () => {
    const asked = Promise.withResolvers<Socket>()
    const checked = Promise.withResolvers<void>()
    const identify: Access['identify'] = ({ socket }) => {
      asked.resolve(socket)
      return checked.promise.then(() => anyone)
    }
    await using own = await serve({ subscriptionsMax: 1 }, { access: { identify, close: () => undefined } })
    const socket = connect(own.port, '127.0.0.1')
    socket.write('GET /events/subscription HTTP/1.1\r\nhost: localhost\r\n\r\n')
    const accepted = await asked.promise
    socket.destroy()
    await once(accepted, 'close')
    checked.resolve()
    expect((await fetch(`${own.url}/events/subscription`)).status).toBe(200)
  })

  // Node.js 26.0 never closes a response that is queued behind another, so Synod has to close it.
  test('does not count towards the limit if its client disconnects while it waits behind another answer', async () => {
    await using own = await serve()
    own.store.onSubscribe = async function* ({ signal }): AsyncGenerator<SubscriptionMessage> {
      yield { kind: 'caughtUp', position: 42 }
      await untilAborted(signal)
    }
    const socket = connect(own.port, '127.0.0.1')
    socket.write('GET /events/subscription HTTP/1.1\r\nhost: localhost\r\n\r\n'.repeat(2))
    await expect.poll(() => own.store.subscriptions).toHaveLength(2)
    socket.destroy()
    await expect.poll(() => own.store.subscriptions.map(({ signal }) => signal?.aborted)).toEqual([true, true])
  })

  test('closing the server ends subscriptions but lets requests finish', async () => {
    const own = await serve()
    own.store.onSubscribe = async function* ({ signal }): AsyncGenerator<SubscriptionMessage> {
      yield { kind: 'caughtUp', position: 42 }
      await untilAborted(signal)
    }
    const { promise: begun, resolve: begin } = Promise.withResolvers<void>()
    own.store.onAppend = async () => {
      begin()
      await sleep(200)
      return appendedAt(1, 0)
    }
    const subscription = await fetch(`${own.url}/events/subscription`)
    const appended = fetch(`${own.url}/streams/s`, { method: 'POST', body: '[{"type":"A","data":1}]' })
    await begun
    await own.close()
    expect((await appended).status).toBe(201)
    expect(await subscription.text()).toContain('caughtUp')
    const socket = connect(own.port, '127.0.0.1')
    const [error] = (await once(socket, 'error')) as [NodeJS.ErrnoException]
    expect(error.code).toBe('ECONNREFUSED')
  })
})

import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { connectionPath, frameBytesMax, subprotocol } from '@synod/client-protocol'
import { hostileBytes } from '@synod/codec/fuzz'
import type { Appended } from '@synod/event-record'
import type { SubscriptionMessage } from '@synod/events'
import { Deadlines } from '../../src/node/connection/deadlines.ts'
import { appendedAt, ScriptedStore, serve, storedWith, type Served } from '../http/served.ts'
import { encode, FrameClient } from './frame-client.ts'
import { append, read, record, subscribe, untilAborted } from './records.ts'

let served: Served
let client: FrameClient
beforeAll(async () => void (served = await serve()))
afterAll(() => served.close())
beforeEach(async () => {
  served.state = 'serving'
  served.leader = 'n1'
  served.store.appends.length = 0
  const fresh = new ScriptedStore()
  served.store.onAppend = fresh.onAppend
  served.store.onRead = fresh.onRead
  served.store.onSubscribe = (options) => fresh.onSubscribe(options)
  client = await FrameClient.connect(served.port)
  return () => client.close()
})

const topology = { kind: 'topology', cluster: '0'.repeat(32), log: '0c', node: 'n1', leader: 'n1', isServing: true }

describe('topology', () => {
  test('is the first message', () => {
    const members = [
      { id: 'n1', url: 'http://127.0.0.1:1' },
      { id: 'n2', url: 'http://127.0.0.1:1' },
    ]
    expect(client.frames).toEqual([[{ ...topology, members }]])
  })

  test('is sent at once after a change that the log announces', async () => {
    served.leader = 'n2'
    served.changed()
    // Both changes happen in one turn of the event loop, so the periodic check cannot see the first one.
    served.leader = null
    served.changed()
    expect(await client.next('topology')).toMatchObject({ leader: 'n2', isServing: true })
    expect(await client.next('topology')).not.toHaveProperty('leader')
  })

  test('is sent soon after any other change, and never without one', async () => {
    served.state = 'unavailable'
    expect(await client.next('topology')).toMatchObject({ isServing: false })
    served.changed()
    await sleep(250)
    expect(client.messages).toHaveLength(2)
  })
})

describe('a malformed frame', () => {
  test.each<[string, Uint8Array, RegExp]>([
    ['empty', new Uint8Array(0), /the frame has no message/],
    ['truncated', encode(append(1)).subarray(0, -1), /bytes are expected/],
    ['with trailing bytes', Uint8Array.of(...encode(append(1)), 0), /./],
    ['of an unknown kind', Uint8Array.of(63, 0, 0, 0, 1, 0, 0, 0, 0), /unknown kind of client message: 63/],
    ['with a message that only nodes send', Uint8Array.of(72, 0, 0, 0, 0, 0, 0, 0, 0), /client message: 72/],
    ['an append with request number 0', encode(append(0)), /request number 0/],
    ['an append without events', encode(append(1, { records: [] })), /has no events/],
    ['valid only at the start', Uint8Array.of(...encode(append(1)), 1, 2, 3), /./],
  ])('%s: the connection closes with 1007 and the reason, and the whole frame is ignored', async (_, frame, reason) => {
    const before = served.connections().malformedEnded ?? 0
    client.webSocket.send(frame)
    expect(await client.closed).toEqual({ code: 1007, reason: expect.stringMatching(reason) as string })
    expect(served.store.appends).toEqual([])
    expect(served.connections().malformedEnded).toBe(before + 1)
  })

  test('closes the connection with 1003 if it is text', async () => {
    client.webSocket.send('hello')
    expect(await client.closed).toMatchObject({ code: 1003 })
  })

  test('closes the connection with 1009 if it is too large', async () => {
    client.webSocket.send(new Uint8Array(frameBytesMax + 1))
    expect(await client.closed).toMatchObject({ code: 1009 })
  })

  async function openRaw(allowHalfOpen = false): Promise<Socket> {
    const socket = connect({ port: served.port, host: '127.0.0.1', allowHalfOpen })
    socket.write(
      `GET ${connectionPath} HTTP/1.1\r\nhost: localhost\r\nconnection: upgrade\r\nupgrade: websocket\r\nsec-websocket-version: 13\r\n` +
        `sec-websocket-key: ${'A'.repeat(22)}==\r\nsec-websocket-protocol: ${subprotocol}\r\n\r\n`,
    )
    await once(socket, 'data')
    return socket
  }

  test('is not read to the end if it is too large, even if the client ignores the close', async () => {
    const socket = (await openRaw(true)).on('error', () => {})
    onTestFinished(() => void socket.destroy())
    // This header announces a frame of 1 GiB.
    socket.write(Uint8Array.of(0x82, 0xff, 0, 0, 0, 0, 0x40, 0, 0, 0, 0, 0, 0, 0))
    const chunk = new Uint8Array(65_536)
    let sent = 0
    for (; !socket.destroyed && sent < 4 * frameBytesMax; sent += chunk.length) await new Promise((resolve) => socket.write(chunk, resolve))
    expect(sent).toBeLessThan(4 * frameBytesMax)
  })

  test('closes the connection with 1002 if it violates the WebSocket protocol', async () => {
    const socket = await openRaw()
    const before = served.connections().malformedEnded ?? 0
    let received = ''
    socket.on('data', (chunk: Buffer) => (received += chunk.toString('hex')))
    socket.write(Uint8Array.of(0xf2, 0x80, 0, 0, 0, 0))
    await once(socket, 'close')
    // A close frame begins with 0x88, its length and its code. The code 1002 is 0x03ea.
    expect(received).toMatch(/^(..)*88..03ea/)
    expect(served.connections().malformedEnded).toBe(before + 1)
  })

  test('is ignored entirely and closes the connection with 1002 if one of its request numbers is in use', async () => {
    served.store.onAppend = () => new Promise(() => {})
    client.send(append(7))
    await vi.waitFor(() => expect(served.store.appends).toHaveLength(1), 30_000)
    client.send(append(8), read(7))
    expect(await client.closed).toEqual({ code: 1002, reason: 'request 7 is already open' })
    expect(served.store.appends).toHaveLength(1)
  })

  test('closes the connection with 1002 if it has the same request number twice', async () => {
    client.send(append(7), append(7))
    expect(await client.closed).toEqual({ code: 1002, reason: 'request 7 is already open' })
    expect(served.store.appends).toEqual([])
  })

  test('ends only this connection and its requests', async () => {
    const ended = Promise.withResolvers<void>()
    served.store.onSubscribe = async function* ({ signal }): AsyncGenerator<SubscriptionMessage> {
      yield { kind: 'caughtUp', position: 1 }
      await untilAborted(signal)
      ended.resolve()
    }
    await using other = await FrameClient.connect(served.port)
    client.send(subscribe(1))
    await client.next('caughtUp')
    client.webSocket.send(new Uint8Array(3))
    await ended.promise
    other.send(append(1))
    await other.next('appended')
  })
})

test('400 hostile frames: each is valid or closes its own connection with 1007', async () => {
  const samples = [append(1), read(2, { stream: 's', from: 3 }), subscribe(4), { kind: 'cancel', request: 4 } as const].map((message) =>
    encode(message),
  )
  const frames = [...hostileBytes([...samples, encode(append(1), read(2), subscribe(3))], 400, 51)]
  const codes = new Map<number, number>()
  await Promise.all(
    Array.from({ length: 20 }, async () => {
      for (let frame = frames.pop(); frame !== undefined; frame = frames.pop()) {
        const one = await FrameClient.connect(served.port)
        one.webSocket.send(frame)
        one.send({ kind: 'ping' })
        const code = await Promise.race([
          one.closed.then((closed) => closed.code),
          one.next('pong').then(
            () => 0,
            () => -1,
          ),
        ])
        const end = code < 0 ? (await one.closed).code : code
        codes.set(end, (codes.get(end) ?? 0) + 1)
        await one.close()
      }
    }),
  )
  expect([...codes.keys()].toSorted((a, b) => a - b)).toEqual([0, 1007])
  expect(codes.get(1007)).toBeGreaterThan(200)
  client.send(append(1))
  await client.next('appended')
  await vi.waitFor(
    () => expect(served.connections()).toMatchObject({ connections: 1, requests: 0, subscriptions: 0, sendBytes: 0 }),
    10_000,
  )
})

test('a ping is always answered, once per frame', async () => {
  served.store.onAppend = () => new Promise(() => {})
  served.store.onRead = () => new Promise(() => {})
  client.send(append(1), read(2), { kind: 'ping' }, { kind: 'ping' })
  await client.next('pong')
  client.send({ kind: 'ping' })
  await client.next('pong')
  expect(client.messages.filter(({ kind }) => kind === 'pong')).toHaveLength(2)
})

describe('a client', () => {
  test('that is silent is pinged, and stays connected if it answers', async () => {
    await using own = await serve({ connectionSilenceMillisecondsMax: 1000 })
    await using quiet = await FrameClient.connect(own.port)
    let pings = 0
    quiet.webSocket.on('ping', () => pings++)
    await vi.waitFor(() => expect(pings).toBeGreaterThanOrEqual(4), 30_000)
    expect(own.connections()).toMatchObject({ connections: 1, silentEnded: 0 })
  })

  test('that does not answer is disconnected', async () => {
    await using own = await serve({ connectionSilenceMillisecondsMax: 300 })
    await using dead = await FrameClient.connect(own.port, { autoPong: false })
    await dead.closed
    await vi.waitFor(() => expect(own.connections()).toMatchObject({ connections: 0, silentEnded: 1 }), 10_000)
  })
})

describe('a frame that is arriving', () => {
  const large = encode(append(1, { records: [record('x'.repeat(900_000))] }))
  /** Sends a frame without its last byte. The header already announces the full length. */
  async function begin(port: number): Promise<{ readonly client: FrameClient; finish(): void }> {
    const sending = await FrameClient.connect(port)
    const socket = (sending.webSocket as unknown as { readonly _socket: Socket })._socket
    const head = Buffer.alloc(14)
    head[0] = 0x82
    head[1] = 0xff
    head.writeBigUInt64BE(BigInt(large.length), 2)
    socket.write(head)
    socket.write(large.subarray(0, -1))
    return { client: sending, finish: () => void socket.write(large.subarray(-1)) }
  }

  test('counts as in flight, and beyond the limit the connection is closed with 1013', async () => {
    await using own = await serve({ bodyBytesInFlightMax: 1_500_000 })
    const both = [await begin(own.port), await begin(own.port)]
    const closed = await Promise.race(both.map(async ({ client: one }, at) => ({ at, ...(await one.closed) })))
    expect(closed.code).toBe(1013)
    const kept = both[1 - closed.at]
    kept?.finish()
    await kept?.client.next('appended')
    // All bytes in flight were released.
    const third = await begin(own.port)
    third.finish()
    await third.client.next('appended')
    expect(own.connections().overloadedEnded).toBe(1)
    for (const { client: open } of [...both, third]) await open.close()
  })

  test('must be complete in time, otherwise the connection is closed with 1008', async () => {
    await using own = await serve({ requestMillisecondsMax: 300 })
    const slow = await begin(own.port)
    expect(await slow.client.closed).toEqual({ code: 1008, reason: 'a frame did not arrive in time: send smaller ones' })
    await using idle = await FrameClient.connect(own.port)
    idle.send(append(1))
    await idle.next('appended')
    await sleep(500)
    expect(own.connections()).toMatchObject({ connections: 1, slowFrameEnded: 1 })
  })

  test.each(['ping', 'pong'] as const)('is not confused with the WebSocket %ss of a client that is idle for hours', async (kind) => {
    await using own = await serve({ bodyBytesInFlightMax: 1024 })
    await using idle = await FrameClient.connect(own.port)
    for (let sent = 0; sent < 2000; sent++) {
      idle.webSocket[kind](new Uint8Array(125))
      if (kind === 'ping') await Promise.race([once(idle.webSocket, 'pong'), idle.closed])
    }
    idle.send({ kind: 'ping' })
    await idle.next('pong')
    expect(own.connections()).toMatchObject({ connections: 1, overloadedEnded: 0 })
  })

  test('counts the pongs between its fragments, because a fragment keeps the whole chunk from the socket in memory', async () => {
    await using own = await serve({ bodyBytesInFlightMax: 1024 })
    await using padded = await FrameClient.connect(own.port)
    for (let sent = 0; sent < 300; sent++) {
      padded.webSocket.send(Uint8Array.of(1), { fin: false, binary: true })
      for (let pongs = 0; pongs < 10; pongs++) padded.webSocket.pong(new Uint8Array(125))
    }
    await expect.poll(() => own.connections()).toMatchObject({ overloadedEnded: 1 })
  })

  test('is answered with pongs, because the pings of the client wait behind it', async () => {
    const send = (part: Uint8Array, fin = false): void => client.webSocket.send(part, { fin, binary: true })
    let sent = 100_000
    send(large.subarray(0, sent))
    await expect
      .poll(() => {
        send(large.subarray(sent, ++sent))
        return client.messages.at(-1)?.kind
      })
      .toBe('pong')
    send(large.subarray(sent), true)
    await client.next('appended')
  })

  test('may come in many fragments', async () => {
    for (let at = 0; at < large.length; at += 1000)
      client.webSocket.send(large.subarray(at, at + 1000), { fin: at + 1000 >= large.length, binary: true })
    await client.next('appended')
    client.webSocket.send(encode(append(2)))
    await client.next('appended')
  })
})

test('a node that stops announces it, ends subscriptions, answers open requests, refuses new ones, and closes with 1001', async () => {
  const own = await serve()
  const hanging = Promise.withResolvers<Appended>()
  own.store.onAppend = () => hanging.promise
  own.store.onSubscribe = async function* ({ signal }): AsyncGenerator<SubscriptionMessage> {
    yield { kind: 'caughtUp', position: 42 }
    await untilAborted(signal)
  }
  await using open = await FrameClient.connect(own.port)
  open.send(append(1), subscribe(2))
  await open.next('caughtUp')
  const closing = own.close()
  await open.next('refused')
  open.send(append(3))
  await open.next('refused')
  hanging.resolve(appendedAt(5, 4))
  expect(await open.closed).toEqual({ code: 1001, reason: 'this node is stopping' })
  await closing
  expect(open.messages.slice(2)).toMatchObject([
    { kind: 'topology', isServing: false },
    {
      kind: 'refused',
      request: 2,
      code: 'unavailable',
      message: 'this node is stopping: subscribe at another one, after the last event received',
    },
    { kind: 'refused', request: 3, code: 'unavailable', message: 'this node is stopping: ask another node' },
    { kind: 'appended', request: 1, position: 5, revisions: [4] },
  ])
})

test('a node that stops disconnects clients that do not close', async () => {
  const own = await serve({ answerMillisecondsMax: 300 })
  const large = storedWith(Buffer.from(JSON.stringify('x'.repeat(1_000_000))))
  own.store.onRead = async () => Array.from({ length: 8 }, () => large)
  await using stalled = await FrameClient.connect(own.port, { reads: false })
  stalled.send(...Array.from({ length: 20 }, (_, at) => read(at + 1)))
  await vi.waitFor(() => expect(own.connections().sendBytes).toBeGreaterThan(2_000_000), 30_000)
  const startedAt = performance.now()
  await own.close()
  expect(performance.now() - startedAt).toBeLessThan(3_000)
  stalled.webSocket.resume()
  await stalled.closed
})

test('a page fits into a frame even if its events have the longest stream names', async () => {
  const event = { ...storedWith(Buffer.from('1')), record: new Uint8Array(2048) }
  served.store.onRead = async (_, bytesMax = Infinity) => {
    // Like the store, this counts only the records. 4,096 of them fill its largest page exactly.
    const length = Math.min(4096, Math.floor(bytesMax / event.record.length))
    return Array.from({ length }, (_, at) => ({ ...event, stream: String(at).padEnd(2048, 's') }))
  }
  // The link seems very fast, because the clock stands still.
  const clock = vi.spyOn(performance, 'now').mockReturnValue(performance.now())
  onTestFinished(() => clock.mockRestore())
  await using strict = await FrameClient.connect(served.port, { maxPayload: frameBytesMax })
  for (const request of [1, 2, 3]) {
    strict.send(read(request, { limit: 4096 }))
    await strict.next('page')
  }
})

test('closed connections leave nothing behind', async () => {
  served.store.onSubscribe = async function* ({ signal }) {
    yield { kind: 'caughtUp', position: 1 }
    await untilAborted(signal)
  }
  for (let round = 0; round < 50; round++) {
    const one = await FrameClient.connect(served.port)
    one.send(append(1), subscribe(2), read(3))
    await one.next('page')
    await one.close()
  }
  await vi.waitFor(
    () => expect(served.connections()).toMatchObject({ connections: 1, requests: 0, subscriptions: 0, sendBytes: 0 }),
    10_000,
  )
})

test('all deadlines share one timer, even if one begins when another ends', () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const deadlines = new Deadlines(100)
  const again = (): void => void deadlines.begin(again)
  again()
  again()
  vi.advanceTimersByTime(1000)
  expect(vi.getTimerCount()).toBe(1)
})

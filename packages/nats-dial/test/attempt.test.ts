import dns from 'node:dns'
import { once } from 'node:events'
import { createServer, Socket, type AddressInfo, type Server } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import type { NatsConnection } from '@nats-io/transport-node'
import { Attempt, PersistentConnection } from '@synod/nats-dial'
import { parseNatsUrl } from '@synod/nats-dial/nats-url'
import { freePort, startNats } from '@synod/local-servers'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'

const options = { pingMs: 100, dialMsMax: 200 }
/** The options for attempts that have to succeed, even on a busy machine. */
const patient = { pingMs: 3000, dialMsMax: 3000 }

/** Accepts connections but does not answer, like a suspended server. */
let silent: Server
const sockets = new Set<Socket>()

beforeEach(async () => {
  silent = createServer((socket) => {
    sockets.add(socket)
    socket.on('error', () => undefined)
    socket.on('close', () => sockets.delete(socket))
    socket.resume()
  })
  await once(silent.listen(0, '127.0.0.1'), 'listening')
})
afterEach(() => void silent.close())

const address = (host = '127.0.0.1'): string => `${host}:${(silent.address() as AddressInfo).port}`

/** Makes every host name resolve to these IP addresses. */
function resolveTo(...addresses: string[]): Disposable {
  const found = addresses.map((each) => ({ address: each, family: 4 }))
  const lookup = (_host: string, _options: object, done: (error: null, all: object[]) => void): void => done(null, found)
  return vi.spyOn(dns, 'lookup').mockImplementation(lookup as typeof dns.lookup)
}

test('a failed attempt leaves no socket open', async () => {
  await expect(new Attempt([address()], 'test', options).connection).rejects.toThrow()
  await vi.waitFor(() => expect(sockets.size).toBe(0), 10_000)
})

test('an abandoned attempt ends at once', async () => {
  const attempt = new Attempt([address()], 'test', { ...options, dialMsMax: 60_000 })
  await vi.waitFor(() => expect(sockets.size).toBe(1), 30_000)
  attempt.abandon()
  await expect(attempt.connection).rejects.toThrow()
  expect(sockets.size).toBe(0)
})

test('tries the next server, and closes its connection when it is abandoned', async () => {
  await using nats = await startNats()
  const attempt = new Attempt([address(), `127.0.0.1:${nats.port}`], 'test', patient)
  const connection = await attempt.connection
  await connection.flush()
  attempt.abandon()
  await connection.closed()
})

test('a successful attempt closes the socket to an earlier server that it could not reach', async () => {
  await using nats = await startNats()
  // The first socket waits forever for its DNS lookup, so it is in the same state as one whose packets are dropped.
  const connect = vi.spyOn(Socket.prototype, 'connect').mockImplementationOnce(function (this: Socket) {
    return this.connect({ host: 'nats.invalid', port: 4222, lookup: () => {} })
  })
  onTestFinished(() => connect.mockRestore())
  const connection = await new Attempt([address(), `127.0.0.1:${nats.port}`], 'test', patient).connection
  await connection.close()
  expect(connect.mock.contexts[0]).toMatchObject({ destroyed: true })
})

test.for<[object, RegExp]>([
  [{}, /does not offer TLS/],
  [{ version: 'invalid' }, /does not offer TLS/],
  [{ tls_available: 1 }, /handshake failed/],
  [{ tls_available: 'true' }, /handshake failed/],
])('a server that greets with %j gets no password if TLS is required', async ([offer, problem]) => {
  let received = ''
  const greeting = (fields: object): string => `INFO ${JSON.stringify({ version: '2.10.0', proto: 1, ...fields })}\r\n`
  silent.on('connection', (socket) => {
    socket.on('data', (bytes) => (received += String(bytes))).once('data', () => socket.write('PONG\r\n'))
    socket.write(`${greeting(offer)}PING\r\n${greeting({})}PONG\r\n`)
  })
  const { servers, login } = parseNatsUrl(`tls://user:secret@${address()}`)
  await expect(new Attempt(servers, 'test', { ...patient, ...login }).connection).rejects.toThrow(problem)
  await vi.waitFor(() => expect(sockets.size).toBe(0), 10_000)
  expect(received).not.toContain('secret')
})

test('NATS_URL cannot require TLS for only some of its servers', () => {
  expect(() => parseNatsUrl('nats://a,tls://b')).toThrow('use the same')
})

test('an attempt returns an open connection if only the first address of a host refuses the client', async () => {
  const replies = ["-ERR 'maximum connections exceeded'\r\n", 'PONG\r\n']
  silent.on('connection', (socket) => {
    socket.write('INFO {"version":"2.10.0","proto":1}\r\n')
    socket.once('data', () => (replies.length > 1 ? socket.end(replies.shift()!) : socket.write(replies[0]!)))
  })
  using _ = resolveTo('127.0.0.1', '127.0.0.1')
  const attempt = new Attempt([address('localhost')], 'test', patient)
  expect((await attempt.connection).isClosed()).toBe(false)
  attempt.abandon()
  await vi.waitFor(() => expect(sockets.size).toBe(0), 10_000)
})

test('a persistent connection reaches the second address of a host if the first one is unusable', async () => {
  await using nats = await startNats()
  const unusable = createServer((socket) => {
    socket.on('error', () => undefined).write('INFO {"version":"2.10.0","proto":1,"max_payload":1}\r\n')
    socket.once('data', () => socket.write('PONG\r\n'))
  })
  await once(unusable.listen(nats.port, '127.0.0.2'), 'listening')
  onTestFinished(() => void unusable.close())
  using _ = resolveTo('127.0.0.2', '127.0.0.1')
  const onOpen = vi.fn<(opened: NatsConnection) => boolean>(({ info }) => info?.max_payload !== 1)
  const handlers = { onOpen, onClosed: () => {}, onFailed: () => {}, onSilent: () => {} }
  const connection = new PersistentConnection({ name: 'test', dial: patient, servers: [`localhost:${nats.port}`], ...handlers })
  onTestFinished(() => connection.close())
  await vi.waitFor(() => expect(connection.current).toBeDefined(), 15_000)
  expect(onOpen).toHaveNthReturnedWith(1, false)
})

test('an attempt reports why a server refused the client, even if a later server is down', async () => {
  silent.on('connection', (socket) => {
    socket.write('INFO {"version":"2.10.0","proto":1}\r\n')
    socket.once('data', () => socket.end("-ERR 'Authorization Violation'\r\n"))
  })
  const down = `127.0.0.1:${await freePort()}`
  await expect(new Attempt([down, address(), down.replace('127.0.0.1', 'localhost')], 'test', patient).connection).rejects.toThrow(
    'Authorization',
  )
})

/** Connects to a server that then stops reading, and publishes more than the kernel's buffers can hold. */
async function congested(pingMs: number) {
  silent.on('connection', (socket) => {
    socket.write('INFO {"version":"2.10.0","proto":1,"max_payload":1048576}\r\n')
    socket.once('data', () => socket.pause().write('PONG\r\n'))
  })
  const onSilent = vi.fn<() => void>()
  const handlers = { onOpen: () => true, onClosed: () => {}, onFailed: () => {}, onSilent }
  const connection = new PersistentConnection({ name: 'test', dial: { ...patient, pingMs }, servers: [address()], ...handlers })
  await connection.attempted
  onTestFinished(async () => {
    await connection.close()
    for (const each of sockets) each.destroy()
  })
  for (let count = 0; count < 32; count++) connection.current!.publish('a', new Uint8Array(1_000_000))
  return { connection, onSilent }
}

test('the connection to a silent server is reset, so that the kernel does not deliver old messages later', async () => {
  using reset = vi.spyOn(Socket.prototype, 'resetAndDestroy')
  const { onSilent } = await congested(100)
  await vi.waitFor(() => expect(onSilent).toHaveBeenCalled(), 10_000)
  expect(reset).toHaveBeenCalled()
})

test('closing does not wait for a server that has stopped reading', async () => {
  const { connection } = await congested(60_000)
  // By default, nats.js would wait for two seconds.
  const closing = connection.close().then(() => 'closed')
  expect(await Promise.race([closing, sleep(1900, 'still open', { ref: false })])).toBe('closed')
})

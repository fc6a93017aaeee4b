import dns from 'node:dns'
import { once } from 'node:events'
import { createServer, Socket, type AddressInfo, type Server } from 'node:net'
import { Attempt, PersistentConnection } from '@synod/nats-dial'
import { parseNatsUrl } from '@synod/nats-dial/nats-url'
import { startNats } from '@synod/local-servers'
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

test.for([{}, { tls_available: 1 }, { tls_available: 'true' }])(
  'a server that greets with %j gets no password if TLS is required',
  async (offer) => {
    let received = ''
    silent.on('connection', (socket) => {
      socket.on('data', (bytes) => (received += String(bytes)))
      const greeting = `INFO ${JSON.stringify({ version: '2.10.0', proto: 1, ...offer })}\r\n`
      socket.write(`${greeting}PING\r\n${greeting}PONG\r\n`)
    })
    const { servers, login } = parseNatsUrl(`tls://user:secret@${address()}`)
    await expect(new Attempt(servers, 'test', { ...patient, ...login }).connection).rejects.toThrow('does not offer TLS')
    await vi.waitFor(() => expect(sockets.size).toBe(0), 10_000)
    expect(received).not.toContain('secret')
  },
)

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

test('a persistent connection reaches the second address of a host if the first one keeps refusing clients', async () => {
  await using nats = await startNats()
  let refusals = 0
  const full = createServer((socket) => {
    refusals++
    socket.on('error', () => undefined).write('INFO {"version":"2.10.0","proto":1}\r\n')
    socket.once('data', () => socket.end("-ERR 'maximum connections exceeded'\r\n"))
  })
  await once(full.listen(nats.port, '127.0.0.2'), 'listening')
  onTestFinished(() => void full.close())
  using _ = resolveTo('127.0.0.2', '127.0.0.1')
  const handlers = { onOpen: () => true, onClosed: () => {}, onFailed: () => {}, onSilent: () => {} }
  const connection = new PersistentConnection({ name: 'test', dial: patient, servers: [`localhost:${nats.port}`], ...handlers })
  onTestFinished(() => connection.close())
  await vi.waitFor(() => expect(connection.current).toBeDefined(), 15_000)
  expect(refusals).toBeGreaterThan(0)
  await connection.current!.flush()
})

/** Tests that requests without a credential cannot use up a node's memory, connections or processor time. */
import dns from 'node:dns'
import { once } from 'node:events'
import { readdirSync, readlinkSync } from 'node:fs'
import { createServer } from 'node:http'
import { connect, type AddressInfo, type LookupFunction, type Socket } from 'node:net'
import { afterEach, expect, test, vi } from 'vitest'
import type { HttpLimits } from '../../src/config/node-config.ts'
import type { Access } from '../../src/node/access/access.ts'
import { anyone } from '../../src/node/access/caller.ts'
import { unauthenticated, unavailable } from '../../src/node/http/http-error.ts'
import { FrameClient } from '../connection/frame-client.ts'
import { ask, serve, storedWith, type Served } from './served.ts'

let served: Served
let sockets: Socket[] = []
afterEach(async () => {
  for (const socket of sockets) socket.destroy()
  sockets = []
  await served.close()
})

/** Opens a socket. Its errors are ignored, because the node may reset the connection at any time. */
async function open(allowHalfOpen = false): Promise<Socket> {
  const socket = connect({ port: served.port, host: '127.0.0.1', allowHalfOpen }).on('error', () => {})
  sockets.push(socket)
  await once(socket, 'connect')
  return socket
}

const requestOf = (path: string): string => `GET ${path} HTTP/1.1\r\nhost: 127.0.0.1\r\n\r\n`

/** A page of this size does not fit into the buffers of the operating system. */
const pageBytes = 32_000_000

/** Serves pages of `pageBytes`. Returns a list that receives the node's socket of each request. */
async function serveLargePages(limits: Partial<HttpLimits> = {}): Promise<readonly Socket[]> {
  const accepted: Socket[] = []
  const identify: Access['identify'] = async ({ socket, headers }) => {
    if (headers.authorization === 'wrong') throw unauthenticated('who are you?')
    accepted.push(socket)
    return anyone
  }
  served = await serve(limits, { access: { identify, close: () => undefined } })
  const large = storedWith(Buffer.from(JSON.stringify('x'.repeat(pageBytes / 32))))
  served.store.onRead = async () => Array.from({ length: 32 }, () => large)
  return accepted
}

async function scriptOf({ url }: Served): Promise<string> {
  return /src="\.(\/assets\/[^"]+)"/.exec(await (await fetch(url)).text())![1]!
}

// Only Linux lists the open files of a process.
test.skipIf(process.platform !== 'linux')('a client that does not read its answers keeps no file open', async () => {
  served = await serve()
  const path = await scriptOf(served)
  const socket = await open()
  socket.write(requestOf(path).repeat(40))
  await ask(`${served.url}/health/ready`)
  await ask(`${served.url}/health/ready`)
  const files = readdirSync('/proc/self/fd').flatMap((name) => {
    try {
      return [readlinkSync(`/proc/self/fd/${name}`)]
    } catch {
      return [] // closed in the meantime
    }
  })
  expect(files.filter((file) => file.endsWith(path))).toEqual([])
})

test('a client that does not read a large answer is disconnected', async () => {
  served = await serve({ connectionsMax: 1, subscriberStallMillisecondsMax: 100 })
  const large = storedWith(Buffer.from(JSON.stringify('x'.repeat(1_000_000))))
  served.store.onRead = async () => Array.from({ length: 8 }, () => large)
  const socket = await open()
  socket.write(requestOf('/events').repeat(4))
  await expect.poll(() => served.store.reads).toHaveLength(4)
  await expect.poll(() => ask(`${served.url}/health/ready`).catch(() => undefined), { timeout: 5000 }).toMatchObject({ status: 200 })
})

// With TLS, Node.js sees no progress within one write, and would mistake a slow client for one that reads nothing.
test('a large answer is written to the socket in chunks', async () => {
  const accepted = await serveLargePages()
  const page = await fetch(`${served.url}/events`)
  expect(accepted[0]?.writableLength).toBeLessThan(200_000)
  const { byteLength } = await page.arrayBuffer()
  expect(byteLength).toBeGreaterThan(pageBytes)
  const head = await fetch(`${served.url}/events`, { method: 'HEAD' })
  expect([page, head].map(({ headers }) => Number(headers.get('content-length')))).toEqual([byteLength, byteLength])
})

test('if unread answers take too much memory, the connection with the oldest one is closed', async () => {
  const accepted = await serveLargePages({ sendBytesMax: 2.5 * pageBytes, subscriberStallMillisecondsMax: 3_600_000 })
  // An answer that the client has read no longer counts towards `sendBytesMax`.
  await (await fetch(`${served.url}/events`)).arrayBuffer()
  for (let count = 0; count < 3; count++) {
    const socket = await open()
    socket.write(requestOf('/events'))
    await once(socket, 'readable')
  }
  expect(accepted.map(({ destroyed }) => destroyed)).toEqual([false, true, false, false])
})

test('requests for the files of the console, which need no token, cannot cut off the answers of others', async () => {
  await serveLargePages({ sendBytesMax: 1.1 * pageBytes, subscriberStallMillisecondsMax: 3_600_000 })
  const path = await scriptOf(served)
  const page = await fetch(`${served.url}/events`)
  const socket = await open()
  socket.write(requestOf(path).repeat(60))
  await once(socket, 'readable')
  expect((await page.arrayBuffer()).byteLength).toBeGreaterThan(pageBytes)
})

test.each([
  ['/health/live', 200],
  ['/health/live?unknown=1', 400],
  ['/streams/%ff', 400],
  ['/events', 401],
])('a request for %s without a valid token cannot cut off an answer that fills the limit', async (path, status) => {
  const accepted = await serveLargePages({ sendBytesMax: 1024 })
  served.store.onRead = () => Promise.reject(unavailable('x'.repeat(pageBytes)))
  const socket = await open()
  socket.write(requestOf('/events'))
  await once(socket, 'readable')
  expect(await fetch(served.url + path, { headers: { authorization: 'wrong' } })).toMatchObject({ status })
  expect(accepted[0]?.destroyed).toBe(false)
  // A refusal does count if its client has been identified.
  const other = await open()
  other.write(requestOf('/events'))
  await once(other, 'readable')
  expect(accepted[0]?.destroyed).toBe(true)
})

test('an answer that is larger than the limit for unread answers is still sent', async () => {
  await serveLargePages({ sendBytesMax: 1024 })
  expect((await ask(`${served.url}/events`)).body.events).toHaveLength(32)
})

test('a client that does not read a large refusal is disconnected', async () => {
  const accepted = await serveLargePages({ subscriberStallMillisecondsMax: 100 })
  served.store.onRead = () => Promise.reject(unavailable('x'.repeat(pageBytes)))
  const socket = await open()
  socket.write(requestOf('/events'))
  await expect.poll(() => accepted[0]?.destroyed, { timeout: 10_000 }).toBe(true)
})

test('a client may send a few requests before it reads the answers, but not a thousand', async () => {
  served = await serve()
  const polite = await open()
  let answers = ''
  polite.on('data', (chunk) => (answers += String(chunk)))
  polite.write(requestOf('/health/ready').repeat(40))
  await expect.poll(() => answers.match(/HTTP\/1\.1 200/g)?.length, { timeout: 10_000 }).toBe(40)

  const flood = await open()
  flood.write(requestOf('/health/ready').repeat(1000))
  let count = 0
  flood.on('data', (chunk) => (count += String(chunk).match(/HTTP\/1\.1 200/g)?.length ?? 0))
  await once(flood, 'close')
  expect(count).toBeLessThan(1000)
  expect(await ask(`${served.url}/health/ready`)).toMatchObject({ status: 200 })
})

test('simultaneous requests for the state of the cluster share one request to each other node', async () => {
  let asked = 0
  await using other = createServer((_request, response) => response.end(String(++asked))).listen(0, '127.0.0.1')
  await once(other, 'listening')
  served = await serve({}, { otherMember: `http://127.0.0.1:${(other.address() as AddressInfo).port}` })
  const socket = await open()
  let answers = ''
  socket.on('data', (chunk) => (answers += String(chunk)))
  socket.write(requestOf('/cluster').repeat(40))
  await expect.poll(() => answers.match(/HTTP\/1\.1 200/g)?.length, { timeout: 10_000 }).toBe(40)
  expect(asked).toBe(1)
  await ask(`${served.url}/cluster`)
  expect(asked).toBe(2)
})

test('the limit on connections holds on every address if the host is localhost', async ({ onTestFinished }) => {
  const { lookup } = dns
  const both = [
    { address: '127.0.0.1', family: 4 },
    { address: '::1', family: 6 },
  ]
  const resolver = vi
    .spyOn(dns, 'lookup')
    .mockImplementation(((host: string, options: dns.LookupAllOptions, done: Parameters<LookupFunction>[2]) =>
      host === 'localhost' ? process.nextTick(done, null, both) : lookup(host, options, done)) as never)
  onTestFinished(() => resolver.mockRestore())
  served = await serve({ connectionsMax: 1 }, { host: 'localhost' })
  const first = await open()
  first.write(requestOf('/health/live'))
  await once(first, 'data')
  for (const host of ['127.0.0.1', '[::1]']) await expect(ask(`http://${host}:${served.port}/health/live`)).rejects.toThrow('fetch failed')
})

test('a client that sends nothing, and never closes its connection, gets 408 and stops counting towards the limit', async () => {
  served = await serve({ connectionsMax: 1, requestMillisecondsMax: 100 })
  const idle = await open(true)
  const answer: Buffer[] = []
  idle.on('data', (chunk: Buffer) => answer.push(chunk))
  await once(idle, 'end')
  expect(String(Buffer.concat(answer))).toMatch(/^HTTP\/1\.1 408 /)
  await expect.poll(() => ask(`${served.url}/health/ready`).catch(() => undefined), { timeout: 5000 }).toMatchObject({ status: 200 })
})

test.each([
  ['a refused request', 'POST /nowhere', 'transfer-encoding: chunked', 404],
  ['a refused request that announces its length', 'POST /nowhere', 'content-length: 1000000000', 404],
  ['a request that has no use for a body', 'GET /health/ready', 'transfer-encoding: chunked', 200],
])('the endless body of %s is not read, and its connection is closed', async (_what, line, length, status) => {
  served = await serve()
  const socket = await open()
  let answer = ''
  socket.on('data', (chunk) => (answer += String(chunk)))
  socket.write(`${line} HTTP/1.1\r\nhost: 127.0.0.1\r\n${length}\r\n\r\n`)
  const chunk = Buffer.from(`10000\r\n${'x'.repeat(65_536)}\r\n`)
  let sent = 0
  while (!socket.closed && sent < 64 * 1024 * 1024) {
    sent += chunk.length
    if (!socket.write(chunk)) await Promise.race([once(socket, 'drain'), once(socket, 'close')]).catch(() => undefined)
  }
  expect(answer).toMatch(`HTTP/1.1 ${status} `)
  expect(answer).toMatch(/\r\nconnection: close\r\n/i)
  expect(sent).toBeLessThan(64 * 1024 * 1024)
})

test('an error while a client is refused ends only its connection', async () => {
  const denied = (): never => {
    throw new Error('the log cannot be written')
  }
  const access = { identify: () => Promise.reject(unauthenticated('who are you?')), close: () => undefined }
  served = await serve({}, { access, audit: { denied, operated: () => undefined } })
  const client = await FrameClient.connect(served.port, { reads: false })
  client.webSocket.resume()
  expect(await client.closed).toMatchObject({ code: 1006 })
  expect(await ask(`${served.url}/health/ready`)).toMatchObject({ status: 200 })
})

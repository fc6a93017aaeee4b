import { once } from 'node:events'
import { connect, createServer, type Server, type Socket } from 'node:net'
import type { Transport } from '@synod/transport'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { freeAddresses } from './free-addresses.ts'
import { counted, echoed, Nodes } from './nodes.ts'

let nodes: Nodes
let n1: Transport
let n2: Transport
let sockets: Socket[] = []
/** A stub for the member n3. All it does is confirm every greeting that names n3. */
let n3: Server

beforeEach(async () => {
  nodes = await Nodes.create('n1', 'n2', 'n3', 'spare')
  n3 = createServer((socket) => {
    socket.on('error', () => {})
    socket.once('data', (bytes) => (String(bytes).startsWith('SYNq') ? socket.end(welcome('n3')) : socket.destroy()))
  }).listen(nodes.portOf('n3'), '127.0.0.1')
  await once(n3, 'listening')
  n1 = await nodes.open('n1')
  n2 = await nodes.open('n2', { options: { greetingMsMax: 2000, strangersMax: 50 } })
  n2.onFrame((from, frame) => n2.send(from, frame))
  await echoed(n1, 'n2')
})

afterEach(async () => {
  for (const socket of sockets) socket.destroy()
  sockets = []
  n3.close()
  await nodes.close()
})

/** Connects to n2. Errors are ignored, because n2 may reset the connection at any time. */
async function stranger(first?: string | Uint8Array): Promise<Socket> {
  const socket = connect(nodes.portOf('n2'), '127.0.0.1')
  sockets.push(socket)
  socket.on('error', () => {})
  await once(socket, 'connect')
  if (first !== undefined) socket.write(first)
  return socket.resume()
}

async function closed(socket: Socket): Promise<void> {
  if (!socket.closed) await once(socket, 'close')
}

/** A greeting in the format that greeting.ts documents. */
function hello(from: string, to: string, { version = 1, pingMs = 1000 } = {}): Buffer {
  const id = (text: string) => [text.length, ...Buffer.from(text, 'latin1')]
  const ping = Buffer.alloc(4)
  ping.writeUInt32BE(pingMs)
  const [logIdentity, linkId] = [[0], Buffer.alloc(8)]
  const rest = [version, ...id(from), ...id(to), ...logIdentity, ...linkId, ...ping]
  return Buffer.from([...Buffer.from('SYNh'), rest.length, ...rest])
}

function welcome(self: string): Buffer {
  const rest = [1, 0, self.length, ...Buffer.from(self), 0, 64, 0, 0]
  return Buffer.from([...Buffer.from('SYNa'), rest.length, ...rest])
}

function withLength(length: number, body: Uint8Array = Buffer.alloc(0)): Buffer {
  const header = Buffer.alloc(4)
  header.writeUInt32BE(length)
  return Buffer.concat([header, body])
}

describe('a stranger', () => {
  test.each([
    ['an HTTP request', 'GET / HTTP/1.1\r\nHost: n2\r\n\r\n'],
    ['a TLS hello', Uint8Array.of(0x16, 3, 1, 2, 0, 1)],
    ['zeros', new Uint8Array(100)],
    ['its own kind of greeting, cut short by a wrong length', Buffer.from('SYNh\u0001\u0001rest')],
    ['an invalid id', hello('N 1', 'n2')],
    ['an id longer than 64', hello('n'.repeat(65), 'n2')],
    ['an empty id', hello('', 'n2')],
    ['an answer instead of a greeting', Buffer.from('SYNa\u0000')],
  ])('that sends %s is disconnected at once, and counted', async (_what, bytes) => {
    await closed(await stranger(bytes))
    await counted(n2, { strangersMalformed: 1 })
    await echoed(n1, 'n2')
  })

  test.each([
    ['of another version', hello('n1', 'n2', { version: 9 }), 3],
    ['for another node', hello('n1', 'n7'), 1],
    ['from a node that is not a peer', hello('n7', 'n2'), 2],
    ['from this node itself', hello('n2', 'n2'), 2],
  ])('with a greeting %s gets an answer, is disconnected, and is counted', async (_what, bytes, verdict) => {
    const socket = connect(nodes.portOf('n2'), '127.0.0.1')
    sockets.push(socket)
    socket.write(bytes)
    const chunks = await socket.toArray()
    const answer = Buffer.concat(chunks)
    expect(answer.subarray(0, 4).toString()).toBe('SYNa')
    expect(answer[6]).toBe(verdict)
    expect(answer.subarray(8, 10).toString()).toBe('n2')
    expect(n2.counters()).toMatchObject({ strangersRefused: 1 })
    await echoed(n1, 'n2')
  })

  test('that sends its greeting byte by byte is disconnected after a time limit', async () => {
    const socket = await stranger()
    const bytes = hello('n1', 'n2')
    let at = 0
    const trickle = setInterval(() => socket.write(bytes.subarray(at, ++at)), 200)
    await closed(socket)
    clearInterval(trickle)
    expect(at).toBeLessThan(bytes.length)
    await counted(n2, { strangersLate: 1 })
  })

  test('cannot exhaust the connections: 3,000 idle ones are limited, and peers still connect', async () => {
    for (let number = 0; number < 3000; number += 100)
      await Promise.all(Array.from({ length: 100 }, () => stranger().catch(() => undefined)))
    await counted(n2, { accepted: 3000, strangersEvicted: 1 })
    const late = await stranger(hello('n3', 'n2'))
    const [answer] = (await once(late, 'data')) as [Buffer]
    expect(answer[6]).toBe(0)
    late.destroy()
    await echoed(n1, 'n2')
    await Promise.all(sockets.map(closed))
    const { strangersEvicted, strangersLate } = n2.counters()
    expect(strangersEvicted! + strangersLate!).toBe(3000)
  })

  test('that connects from one port to two addresses of a node and closes one connection loses the other after a time limit', async () => {
    await nodes.open('spare', { options: { listenHost: '0.0.0.0', greetingMsMax: 500 } })
    const [address] = await freeAddresses(1)
    const from = { localAddress: '127.0.0.1', localPort: Number(address!.split(':')[1]), port: nodes.portOf('spare') }
    const pair = ['127.0.0.1', '127.0.0.2'].map((host) => connect({ host, ...from }).resume())
    sockets.push(...pair)
    await Promise.all(pair.map((socket) => once(socket, 'connect')))
    pair[0]!.destroy()
    await closed(pair[1]!)
  })

  test('cannot hide a warning about a peer by using many names', async () => {
    const warned: string[] = []
    const node = await nodes.open('spare', { warn: (message) => warned.push(message) })
    for (let number = 0; number < 120; number++) {
      const socket = connect(nodes.portOf('spare'), '127.0.0.1').resume()
      socket.write(hello(`x${number}`, 'spare'))
      await closed(socket)
    }
    node.connect('n7', [nodes.addresses.get('n1')!])
    await vi.waitFor(() => expect(warned.at(-1)).toMatch(/^spare connected to .* to reach n7: n1 answers there/), 3000)
  })

  test('can open only a few links in the name of one peer before the oldest are closed', async () => {
    const links = []
    for (let number = 0; number < 6; number++) links.push(await stranger(hello('n3', 'n2')))
    await counted(n2, { linksSuperseded: 2 })
    await closed(links[0]!)
    await closed(links[1]!)
    await echoed(n1, 'n2')
  })

  test('that greets as a peer and then says nothing is disconnected', async () => {
    const quick = await nodes.open('n1', {
      addresses: new Map([
        ['n1', nodes.addresses.get('spare')!],
        ['n3', nodes.addresses.get('n3')!],
      ]),
      options: { pingMs: 30 },
    })
    const socket = connect(nodes.portOf('spare'), '127.0.0.1')
    sockets.push(socket)
    socket.on('error', () => {})
    socket.write(hello('n3', 'n1', { pingMs: 30 }))
    await closed(socket.resume())
    await counted(quick, { linksSilent: 1 })
  })
})

function usedBytes(): number {
  gc!()
  gc!() // buffers are freed in the background, and the second collection waits for that
  return process.memoryUsage().arrayBuffers
}

describe('a stranger that greets as a peer and sends invalid data', () => {
  test('is disconnected and counted if a length exceeds frameBytesMax', async () => {
    const socket = await stranger(hello('n3', 'n2'))
    socket.write(withLength(4 * 1024 * 1024 + 1))
    await closed(socket)
    await counted(n2, { framesMalformed: 1 })
    await echoed(n1, 'n2')
  })

  test('cannot use up memory by announcing frames that it never completes', async () => {
    const before = process.memoryUsage().arrayBuffers
    const links = await Promise.all(Array.from({ length: 4 }, () => stranger(hello('n3', 'n2'))))
    for (const socket of links) socket.write(withLength(4 * 1024 * 1024, new Uint8Array(10)))
    await expect.poll(() => n2.peerCounters?.().get('n3')?.bytesReceived).toBe(4 * 14)
    expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(4 * 1024 * 1024)
  })

  test('cannot use up memory by sending endless pings and never reading the answers', async () => {
    const socket = await stranger(hello('n3', 'n2'))
    socket.pause()
    const probes = Buffer.alloc(4 * 100_000, 0xff)
    const before = n2.counters().bytesReceived!
    const usedBefore = usedBytes()
    for (let number = 0; number < 20; number++) socket.write(probes)
    await counted(n2, { bytesReceived: before + 20 * probes.length })
    await expect.poll(() => usedBytes() - usedBefore).toBeLessThan(2_000_000)
    await echoed(n1, 'n2')
  })

  test('has no effect with 1,000 connections of random bytes, half of them after a valid greeting', async () => {
    const heard = n2.counters().framesReceived!
    let frames = 0
    for (let number = 0; number < 1000; number += 50)
      await Promise.all(
        Array.from({ length: 50 }, async (_, at) => {
          const noise = crypto.getRandomValues(new Uint8Array(200))
          noise[0] = noise[0]! | 0x80
          if (at % 2 === 0) return closed(await stranger(noise))
          const socket = await stranger(Buffer.concat([hello('n3', 'n2'), noise]))
          if (noise.subarray(0, 4).every((byte) => byte === 0xff)) frames++
          else await closed(socket)
        }),
      )
    expect(n2.counters().strangersMalformed).toBe(500)
    expect(n2.counters().framesMalformed! + n2.counters().linksSuperseded!).toBeGreaterThanOrEqual(500 - frames)
    expect(n2.counters().framesReceived).toBe(heard)
    await echoed(n1, 'n2')
  })
})

test('a peer that is removed while its greeting is being confirmed gets no link', async () => {
  n3.removeAllListeners('connection').on('connection', (socket) => {
    socket.on('error', () => {})
    socket.once('data', (bytes) => {
      if (String(bytes).startsWith('SYNq')) n2.disconnect('n3')
      socket.end(welcome('n3'))
    })
  })
  const socket = await stranger(hello('n3', 'n2'))
  await closed(socket)
  expect(socket.bytesRead).toBe(0)
})

import { once } from 'node:events'
import { connect, createServer, type AddressInfo } from 'node:net'
import { startNats, type NatsServer } from '@synod/local-servers'
import { TransportError } from '@synod/transport'
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { addressesAt, counted, echoed, Nodes } from './nodes.ts'

let server: NatsServer
let nodes: Nodes
afterEach(async () => {
  await nodes.close()
  await server.stop()
})

async function serve(payloadBytesMax?: number, port?: number): Promise<void> {
  server = await startNats({ ...(payloadBytesMax !== undefined && { payloadBytesMax }), ...(port !== undefined && { port }) })
}

describe("the server's limit on messages", { timeout: 60_000 }, () => {
  test('determines frameBytesMax, and a frame of this size arrives', async () => {
    await serve(64 * 1024)
    nodes = new Nodes(addressesAt(server.port, 'n1', 'n2'))
    const n1 = await nodes.open('n1')
    await nodes.openEcho('n2')
    expect(n1.frameBytesMax).toBeGreaterThan(64 * 1024 - 200)
    expect(n1.frameBytesMax).toBeLessThan(64 * 1024)
    await echoed(n1, 'n2')
    const frame = new Uint8Array(n1.frameBytesMax).fill(7)
    const heard = Promise.withResolvers<Uint8Array>()
    // Ignore short frames, because those that `echoed` sent may still come back.
    n1.onFrame((_, back) => back.length > 1000 && heard.resolve(back))
    n1.send('n2', frame)
    expect(Buffer.compare(await heard.promise, frame)).toBe(0)
    expect(() => n1.send('n2', new Uint8Array(n1.frameBytesMax + 1))).toThrow(TransportError)
    expect(n1.counters()).toMatchObject({ connectionsClosed: 0, serverErrors: 0 })
  })

  test('is capped by the frameBytesMax option', async () => {
    await serve(8 * 1024 * 1024)
    nodes = new Nodes(addressesAt(server.port, 'n1', 'n2'))
    expect((await nodes.open('n1')).frameBytesMax).toBe(4 * 1024 * 1024)
    const n2 = await nodes.open('n2', { options: { frameBytesMax: 10_000 } })
    expect(n2.frameBytesMax).toBe(10_000)
  })

  test('many frames of one turn are split into messages that fit, and all arrive', async () => {
    await serve(16 * 1024)
    nodes = new Nodes(addressesAt(server.port, 'n1', 'n2'))
    const n1 = await nodes.open('n1')
    const n2 = await nodes.openEcho('n2')
    await echoed(n1, 'n2')
    const count = 3000
    const heard = new Set<number>()
    n2.onFrame((_, frame) => {
      const number = new DataView(frame.buffer, frame.byteOffset).getUint32(0)
      if (number < count) heard.add(number) // a higher number comes from a late frame that `echoed` sent
    })
    for (let number = 0; number < count; number++) {
      const frame = new Uint8Array(4 + (number % 500))
      new DataView(frame.buffer).setUint32(0, number)
      n1.send('n2', frame)
    }
    await vi.waitFor(() => expect(heard.size).toBe(count), { timeout: 10_000 })
    expect(n1.counters()).toMatchObject({ droppedTooLargeForServer: 0, connectionsClosed: 0 })
  })

  test('may be lower after a restart, and frameBytesMax follows', async () => {
    await serve()
    const { port } = server
    nodes = new Nodes(addressesAt(port, 'n1', 'n2'))
    const n1 = await nodes.open('n1')
    await nodes.openEcho('n2')
    await echoed(n1, 'n2')
    expect(n1.frameBytesMax).toBeGreaterThan(1_000_000)
    await server.stop()
    await serve(32 * 1024, port)
    await echoed(n1, 'n2')
    expect(n1.frameBytesMax).toBeLessThan(32 * 1024)
    expect(() => n1.send('n2', new Uint8Array(100_000))).toThrow(/split it first/)
  })

  test('is reported if it is too low to be of use, and the node keeps trying', async () => {
    await serve(4096)
    nodes = new Nodes(addressesAt(server.port, 'n1', 'n2'))
    const warned: string[] = []
    const n1 = await nodes.open('n1', { warn: (message) => warned.push(message) })
    expect(warned).toEqual([expect.stringMatching(/only accepts messages of up to 4096 bytes: raise its max_payload/)])
    expect(n1.refusals?.().get('n2')).toBe(warned[0])
    const { port } = server
    await server.stop()
    await serve(undefined, port)
    await nodes.openEcho('n2')
    await echoed(n1, 'n2')
    expect(n1.refusals?.()).toEqual(new Map())
  })

  // A server announces the limit of an account in a second INFO, after it has accepted the client.
  test.each([100, null, 'much'])('is reported and not used if the server changes it to %s on an open connection', async (limit) => {
    await serve()
    const proxy = createServer((client) => {
      const upstream = connect(server.port, '127.0.0.1').on('error', () => {})
      client.on('error', () => {}).on('close', () => upstream.destroy())
      client.pipe(upstream).pipe(client)
      client.on(
        'data',
        (bytes) => bytes.includes('SUB ') && client.write(`INFO ${JSON.stringify({ version: '2.10.0', max_payload: limit })}\r\n`),
      )
    })
    onTestFinished(() => void proxy.close())
    await once(proxy.listen(0, '127.0.0.1'), 'listening')
    nodes = new Nodes(addressesAt((proxy.address() as AddressInfo).port, 'n1', 'n2'))
    const warned: string[] = []
    const n1 = await nodes.open('n1', { options: { pingMs: 200 }, warn: (message) => warned.push(message) })
    await vi.waitFor(() => expect(warned).toContainEqual(expect.stringMatching(/raise its max_payload/)), 30_000)
    await counted(n1, { connectionsClosed: 1 })
    expect(n1.frameBytesMax).toBeGreaterThan(8000)
  })
})

test('a small queue is emptied as fast as the server confirms it, and not only with every ping', async () => {
  await serve()
  nodes = new Nodes(addressesAt(server.port, 'n1', 'n2'))
  const n2 = await nodes.openEcho('n2')
  const n1 = await nodes.open('n1', { options: { frameBytesMax: 16 * 1024, queueBytesMax: 128 * 1024, pingMs: 60_000 } })
  await echoed(n1, 'n2')
  n1.onFrame(() => {})
  let heard = 0
  n2.onFrame((_, frame) => void (heard += Number(frame.length === n1.frameBytesMax)))
  for (let sent = 1; sent <= 20; sent++) {
    n1.send('n2', new Uint8Array(n1.frameBytesMax))
    expect(n1.counters()).toMatchObject({ droppedQueueFull: 0 })
    await vi.waitFor(() => expect(heard).toBe(sent), { timeout: 10_000, interval: 5 })
  }
})

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { startNats, type NatsServer } from '@synod/local-servers'
import { TransportError } from '@synod/transport'
import { transport } from '@synod/transport-nats'
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { addressesAt, atPort, counted, echoed, Nodes, subjectOf } from './nodes.ts'

let server: NatsServer
let nodes: Nodes | undefined
beforeAll(async () => void (server = await startNats()), 180_000)
afterEach(async () => {
  await nodes?.close()
  nodes = undefined
})
afterAll(() => server?.stop())

describe('an address', () => {
  test.each([
    '',
    '127.0.0.1:4222',
    'nats://127.0.0.1:4222',
    'nats://127.0.0.1:4222/',
    'nats:///synod.n1',
    'nats://127.0.0.1/synod.n1',
    'nats://127.0.0.1:0/synod.n1',
    'nats://127.0.0.1:65536/synod.n1',
    'nats://127.0.0.1:4222,/synod.n1',
    'nats://user:secret@127.0.0.1:4222/synod.n1',
    'nats://127.0.0.1:4222/synod..n1',
    'nats://127.0.0.1:4222/synod.*',
    'nats://127.0.0.1:4222/synod.>',
    'nats://127.0.0.1:4222/synod.n 1',
    'nats://127.0.0.1:4222/synod.n1\n',
    'nats://127.0.0.1:4222/synod/n1',
    `nats://127.0.0.1:4222/${'s'.repeat(201)}`,
    `nats://${Array(17).fill('127.0.0.1:4222').join(',')}/synod.n1`,
    'ws://127.0.0.1:4222/synod.n1',
  ])('%j is refused, and the error names the node', async (address) => {
    const opening = transport.open({ self: 'n1', addresses: new Map([['n1', address]]) })
    await expect(opening).rejects.toThrow(TransportError)
    await expect(opening).rejects.toMatchObject({
      code: 'invalid_options',
      message: expect.stringMatching(/the address of n1 must be nats:\/\/host:port/),
    })
  })

  test.each(['N1', '', 'n_1', 'n'.repeat(65), 'é', 'a.b'])('the node id %j is refused', async (self) => {
    const opening = transport.open({ self, addresses: new Map([[self, 'nats://127.0.0.1:4222/synod.n1']]) })
    await expect(opening).rejects.toMatchObject({ code: 'invalid_options' })
  })

  test('two nodes with the same subject are refused, and the error names both', async () => {
    const address = 'nats://127.0.0.1:4222/synod.n'
    const addresses = new Map(['n1', 'n2'].map((node) => [node, address]))
    const opening = transport.open({ self: 'n1', addresses })
    await expect(opening).rejects.toMatchObject({ code: 'invalid_options', message: expect.stringMatching(/n1 and n2/) })
  })

  test('a peer cannot use a subject that is taken, but can reuse the subject of a peer that has left', async () => {
    nodes = new Nodes(addressesAt(server.port, 'n1', 'n2', 'n3'))
    const n1 = await nodes.open('n1')
    const [own, second, third] = ['n1', 'n2', 'n3'].map((node) => nodes!.addresses.get(node)!)
    const refusal = (named: RegExp) => expect.objectContaining({ code: 'invalid_options', message: expect.stringMatching(named) })
    expect(() => n1.connect('n4', [own!])).toThrow(refusal(/n1 and n4/))
    expect(() => n1.connect('n4', [third!])).toThrow(refusal(/n3 and n4/))
    expect(() => n1.connect('n2', [third!])).toThrow(refusal(/n3 and n2/))
    n1.disconnect('n3')
    n1.connect('n2', [third!])
    n1.connect('n4', [second!])
    expect([...n1.peerCounters!().keys()].toSorted()).toEqual(['n2', 'n4'])
  })

  test('of several servers, the first that answers is used, and each node can have its own', async () => {
    await using other = await startNats()
    const addresses = addressesAt(server.port, 'n1', 'n2')
    const dead = atPort(addresses, 1)
    const several = new Map([...dead].map(([node, text]) => [node, text.replace('/synod', `,[::1]:2,127.0.0.1:${other.port}/synod`)]))
    const options = { dialMsMax: 500 }
    nodes = new Nodes(addresses)
    const n1 = await nodes.open('n1', { addresses: new Map([...addresses, ['n1', several.get('n1')!]]), options })
    await nodes.openEcho('n2', { addresses: several, options })
    await echoed(n1, 'n2')
  })

  test.each([
    ['refuses the credentials', { credentials: { token: 'a token' } }],
    ['accepts only small messages', { payloadBytesMax: 4096 }],
    ['forbids the subject', { credentials: { user: 'u', password: 'p', subjects: ['other.>'] } }],
  ])('the second server is used if the first one %s', async (_what, settings) => {
    await using first = await startNats(settings)
    nodes = new Nodes(addressesAt(server.port, 'n1', 'n2'))
    const both = nodes.addresses.get('n1')!.replace('//', `//127.0.0.1:${first.port},`)
    const n1 = await nodes.open('n1', { addresses: new Map([...nodes.addresses, ['n1', both]]), options: { user: 'u', password: 'p' } })
    expect(n1.frameBytesMax).toBeGreaterThan(4096)
    await nodes.openEcho('n2')
    await echoed(n1, 'n2')
  })

  test('a late answer from one subject of a peer does not leave the link on the other subject', async () => {
    nodes = new Nodes(addressesAt(server.port, 'n1', 'n2'))
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
    onTestFinished(() => void vi.useRealTimers())
    const n2 = await nodes.open('n2')
    const n1 = await nodes.open('n1')
    await vi.waitUntil(() => n1.counters()['linksOpened'] === 1, 10_000)
    n1.disconnect('n2')
    n1.connect('n2', [nodes.addresses.get('n2')!, `${nodes.addresses.get('n2')}-outdated`])
    // This tick moves the link to the second subject before the answer from the first one arrives. No tick follows.
    vi.advanceTimersByTime(1000)
    vi.useRealTimers()
    await vi.waitFor(() => {
      n1.send('n2', Uint8Array.of(1))
      expect(n2.counters()['droppedNoListener']).toBeGreaterThan(0)
    }, 10_000)
  })
})

describe('a wrong address', () => {
  test('if it is the subject of another node, both nodes report it, and no frame is delivered', async () => {
    nodes = new Nodes(addressesAt(server.port, 'n1', 'n2', 'n3'))
    const warned: string[] = []
    const warn = (message: string): void => void warned.push(message)
    const spare = nodes.addresses.get('n3')!
    const n3 = await nodes.open('n3', { warn, options: { pingMs: 100 } })
    const heard: string[] = []
    n3.onFrame((from) => heard.push(from))
    const swapped = new Map([...nodes.addresses, ['n2', spare], ['n3', `${spare}-elsewhere`]])
    const n1 = await nodes.open('n1', { addresses: swapped, warn, options: { pingMs: 100 } })
    await counted(n1, { linksMisdirected: 3 })
    await counted(n3, { messagesMisaddressed: 3 })
    n1.send('n2', Uint8Array.of(1))
    expect(n1.counters()).toMatchObject({ droppedUnreachable: 1 })
    expect(heard).toEqual([])
    const subject = subjectOf(nodes.addresses, 'n3')
    await counted(n3, { linksMisdirected: 1 })
    expect(warned.toSorted()).toEqual([
      expect.stringMatching(/^n1 ignores a process on .* that claims to be n3/),
      'n1 tried to reach n2: n3 answered instead: correct the address of n2 in the config of n1',
      `n3 gets messages for n2 on ${subject}: correct the address of n2 in the config of n1`,
      expect.stringMatching(/^n3 tried to reach n1: n1 expects n3 on another subject/),
    ])
  })

  test("a node warns if it is missing from another node's config", async () => {
    nodes = new Nodes(addressesAt(server.port, 'n1', 'n2', 'n9'))
    const warned: string[] = []
    const warn = (message: string): void => void warned.push(message)
    const two = new Map([...nodes.addresses].filter(([node]) => node !== 'n9'))
    const n1 = await nodes.open('n1', { addresses: two, warn })
    await nodes.open('n9', { warn })
    await counted(n1, { messagesFromStrangers: 1 })
    await vi.waitFor(() => expect(warned.join('\n')).toMatch(/n9 tried to reach n1: n1 does not know n9: add n9 to its config/), 30_000)
    expect(warned.join('\n')).toMatch(/n1 gets messages from n9, which is not a peer/)
  })

  test('if no node listens on the subject, the peer appears to be down, and warns about what to correct', async () => {
    nodes = new Nodes(addressesAt(server.port, 'n1', 'n2'))
    const wrong = new Map([...nodes.addresses, ['n2', `${nodes.addresses.get('n2')}-wrong`]])
    const n1 = await nodes.open('n1', { addresses: wrong, options: { pingMs: 100 } })
    const warned: string[] = []
    const n2 = await nodes.open('n2', { options: { pingMs: 100 }, warn: (message) => warned.push(message) })
    await counted(n2, { linksMisdirected: 1 })
    n1.send('n2', Uint8Array.of(1))
    n2.send('n1', Uint8Array.of(1))
    for (const node of [n1, n2]) expect(node.counters()).toMatchObject({ droppedUnreachable: 1, linksOpened: 0 })
    expect(warned).toEqual([expect.stringMatching(/^n2 tried to reach n1: .*correct the address of n2 in the config of n1/)])
  })
})

describe('a server that requires credentials', () => {
  test.each([
    [
      { user: 'synod', password: 'secret "quoted"' },
      { user: 'synod', password: 'secret "quoted"' },
    ],
    [{ token: 'a token' }, { token: 'a token' }],
  ])('admits a node that presents %j; any other node warns about what to correct, and keeps trying', async (credentials, options) => {
    await using asking = await startNats({ credentials })
    nodes = new Nodes(addressesAt(asking.port, 'n1', 'n2'))
    const warned: string[] = []
    const stranger = await nodes.open('n1', { warn: (message) => warned.push(message), options: { ...options, ...wrong(options) } })
    await counted(stranger, { dialsFailed: 3 })
    expect(warned).toEqual([expect.stringMatching(/refuses the credentials of n1: correct user, password or token in transport.options/)])
    expect(warned[0]).not.toMatch(/secret|a token/)
    expect(stranger.refusals?.()).toEqual(new Map([['n2', warned[0]]]))
    const n1 = await nodes.open('n1', { options })
    await nodes.openEcho('n2', { options })
    await echoed(n1, 'n2')
    await asking.stop()
    await expect.poll(() => stranger.refusals?.()).toEqual(new Map())
  })

  test('reports a server that lacks the required TLS, but not one that is down', async () => {
    await using plain = await startNats()
    nodes = new Nodes(addressesAt(plain.port, 'n1', 'n2'))
    const n1 = await nodes.open('n1', { options: { requireTls: true } })
    await expect.poll(() => n1.refusals?.().get('n2')).toMatch(/does not offer TLS/)
    await plain.stop()
    await expect.poll(() => n1.refusals?.()).toEqual(new Map())
  })

  test('reports a subject that a node may not read or write', async () => {
    const credentials = { user: 'u', password: 'p', subjects: ['synod.ok.>'] }
    await using asking = await startNats({ name: 'asking', credentials })
    const options = { user: 'u', password: 'p' }
    const addresses = new Map([
      ['n1', `nats://127.0.0.1:${asking.port}/synod.ok.n1`],
      ['n2', `nats://127.0.0.1:${asking.port}/synod.no.n2`],
    ])
    nodes = new Nodes(addresses)
    const warned: string[] = []
    const n1 = await nodes.open('n1', { options, warn: (message) => warned.push(message) })
    await counted(n1, { serverErrors: 2 })
    expect(warned).toEqual([expect.stringMatching(/^n1: NATS at .* reports: Permissions Violation for Publish to "synod.no.n2"/)])
    expect(n1.counters()).toMatchObject({ connectionsOpened: 1, connectionsClosed: 0 })
    expect(n1.refusals?.()).toEqual(new Map([['n2', 'n1 may not publish to synod.no.n2: grant that permission on the NATS server']]))
    const n2 = await nodes.open('n2', { options, warn: (message) => warned.push(message) })
    await counted(n2, { connectionsClosed: 2 })
    expect(warned.join('\n')).toMatch(/n2 may not subscribe to synod.no.n2 \(.*\): grant that on the NATS server/)
    await expect.poll(() => n2.refusals?.().get('n1')).toMatch(/n2 may not subscribe/)
    // The server reloads the file only if it repeats the name from the command line.
    writeFileSync(join(asking.dataDir, 'nats.conf'), 'server_name: asking, authorization: { users: [{ user: u, password: p }] }')
    process.kill(asking.pid, 'SIGHUP')
    await expect.poll(() => n1.refusals?.()).toEqual(new Map())
  })
})

function wrong(options: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(Object.entries(options).map(([name]) => [name, 'another secret']))
}

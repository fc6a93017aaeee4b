// Tests which senders a node accepts frames from when nodes have certificates. In these tests, a stranger uses the
// address of a member that is down.
import { X509Certificate } from 'node:crypto'
import dns from 'node:dns'
import { once } from 'node:events'
import { connect } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { connect as connectTls } from 'node:tls'
import { TestCertificates } from '@synod/certificates/testing'
import type { Credentials, Transport } from '@synod/transport'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import { counted, echoed, Nodes } from './nodes.ts'

let certificates: TestCertificates
/** The certificates of another cluster with the same id. */
let others: TestCertificates
let nodes: Nodes
let warned: string[]

beforeAll(async () => {
  certificates = await TestCertificates.create('n1', 'n2', 'n3')
  others = await TestCertificates.create('n1', 'n3')
})
afterAll(() => {
  certificates.remove()
  others.remove()
})
beforeEach(async () => {
  nodes = await Nodes.create('n1', 'n2', 'n3')
  warned = []
})
afterEach(async () => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
  await nodes.close()
})

/** Opens a node that sends every frame back. */
async function open(self: string, credentials?: Credentials): Promise<Transport> {
  const warn = (message: string): void => void warned.push(message)
  const node = await nodes.open(self, { warn, options: { pingMs: 200 }, ...(credentials && { credentials }) })
  node.onFrame((from, frame) => node.send(from, frame))
  return node
}

describe('a stranger that claims to be a member that is down', () => {
  test('is accepted without certificates', async () => {
    await open('n1')
    await echoed(await open('n3'), 'n1')
  })

  test.each<[string, () => Credentials | undefined, RegExp]>([
    ['no TLS', () => undefined, /refused a connection from 127.0.0.1 without TLS: turn on tls/],
    [
      'the certificate of another member',
      () => ({ ...own('n3'), current: () => certificates.of('n2').current() }),
      /n1 refused a connection from 127.0.0.1 by n3: its certificate names synod:.*n2 instead of synod:.*n3. Give n3 its own/,
    ],
    [
      'a certificate of another authority',
      // The stranger accepts the certificate of n1, so that only n1 can refuse the connection.
      () => ({ ...own('n3'), current: () => ({ ...others.of('n3').current(), ca: certificates.of('n1').current().ca }) }),
      /by n3: its certificate has expired, or is not from the authority of this cluster/,
    ],
  ])('is refused if it has %s, and the operator learns why', async (_what, credentials, reason) => {
    const n1 = await open('n1', own('n1'))
    const stranger = await open('n3', credentials())
    await counted(stranger, { dialsFailed: 3 })
    for (const node of [n1, stranger]) expect(node.counters()).toMatchObject({ linksOpened: 0, framesReceived: 0 })
    expect(warned.join('\n')).toMatch(reason)
  })

  test.each(['', '0'])('does not receive frames, either (NODE_TLS_REJECT_UNAUTHORIZED=%s)', async (setting) => {
    vi.stubEnv('NODE_TLS_REJECT_UNAUTHORIZED', setting)
    await open('n3', others.of('n3'))
    const n1 = await open('n1', own('n1'))
    await vi.waitFor(() => expect(n1.refusals?.().get('n3')).toMatch(/^its certificate has expired, or is not from the authority/), 5000)
    expect(n1.counters()).toMatchObject({ linksOpened: 0 })
  })
})

function own(node: string): Credentials {
  const files = certificates.of(node)
  return { isRequired: true, nameOf: (peer) => files.nameOf(peer), current: () => files.current() }
}

test('500 connections that begin like TLS and continue with random bytes have no effect', async () => {
  const [n1, n2] = [await open('n1', own('n1')), await open('n2', own('n2'))]
  await echoed(n1, 'n2')
  const { accepted } = n2.counters()
  for (let number = 0; number < 500; number += 50)
    await Promise.all(
      Array.from({ length: 50 }, async () => {
        const noise = crypto.getRandomValues(new Uint8Array(200))
        noise.set([22, 3, 1, 0, 100].slice(0, 1 + (noise[9]! % 5)))
        const socket = connect(nodes.portOf('n2'), '127.0.0.1').on('error', () => {})
        socket.end(noise)
        await once(socket.resume(), 'close')
      }),
    )
  await counted(n2, { accepted: accepted! + 500, strangersMalformed: 500 })
  expect(n2.counters()).toMatchObject({ linksClosed: 0 })
  await echoed(n1, 'n2')
})

test("a node that reaches the wrong peer at an address reports the name in that peer's certificate", async () => {
  const addresses = new Map([...nodes.addresses, ['n3', nodes.addresses.get('n2')!]])
  await open('n2', own('n2'))
  const n1 = await nodes.open('n1', { addresses, credentials: own('n1') })
  const found = /^its certificate names synod:.*n2 instead of synod:.*n3. Correct the address of n3/
  await vi.waitFor(() => expect(n1.refusals?.().get('n3')).toMatch(found), 5000)
})

test('a node that closes during a handshake does not blame the other side', async () => {
  const n2 = await open('n2', own('n2'))
  // These are the first bytes of a TLS handshake.
  const socket = connect(nodes.portOf('n2'), '127.0.0.1').on('error', () => {})
  socket.resume().write(Uint8Array.of(22, 3, 1, 0, 100))
  await counted(n2, { accepted: 1 })
  await echoed(await open('n1', own('n1')), 'n2')
  await Promise.all([n2.close(), new Promise((resolve) => socket.once('close', resolve))])
  await sleep(50)
  expect(warned.filter((warning) => warning.startsWith('n2'))).toEqual([])
})

test('the certificate of a peer that is down is not blamed, even if its host name has several addresses', async () => {
  const n1 = await open('n1', own('n1'))
  const found = ['127.0.0.1', '127.0.0.2'].map((address) => ({ address, family: 4 }))
  const lookup = (_host: string, _options: object, done: (error: null, addresses: typeof found) => void) => setImmediate(done, null, found)
  vi.spyOn(dns, 'lookup').mockImplementation(lookup as never)
  n1.disconnect('n3')
  n1.connect('n2', [`n2.invalid:${nodes.portOf('n2')}`])
  await counted(n1, { dialsFailed: n1.counters()['dialsFailed']! + 2 })
  expect(warned).toEqual([])
  expect(n1.refusals?.()).toEqual(new Map())
})

test('nodes get their certificates one by one, and can reach each other before, during and after the change', async () => {
  const running = new Map<string, Transport>()
  const proven = (): number[] => [...running].flatMap(([, node]) => [...node.peerCounters!().values()].map((peer) => peer['proven']!))
  const restart = async (node: string, isRequired?: boolean): Promise<void> => {
    await running.get(node)?.close()
    running.set(node, await open(node, isRequired === undefined ? undefined : certificates.of(node, isRequired)))
    for (const one of running.values())
      for (const [name, other] of running) {
        if (one === other) continue
        other.onFrame((from, frame) => other.send(from, frame))
        await echoed(one, name)
      }
  }
  const names = [...nodes.addresses.keys()]
  for (const node of names) await restart(node)
  for (const node of names) await restart(node, false)
  expect(proven()).toEqual([1, 1, 1, 1, 1, 1])
  for (const node of names) await restart(node, true)
  expect(proven()).toEqual([1, 1, 1, 1, 1, 1])
})

test('while the authority is being replaced, nodes accept certificates of both authorities', async () => {
  const ca = others.of('n3').current().ca + certificates.of('n1').current().ca
  await open('n3', { ...own('n3'), current: () => ({ ...others.of('n3').current(), ca }) })
  await echoed(await open('n1', { ...own('n1'), current: () => ({ ...certificates.of('n1').current(), ca }) }), 'n3')
})

test('certificates are renewed without losing a link, and new connections use them', async () => {
  const files = { n1: certificates.of('n1'), n2: certificates.of('n2') }
  const [n1, n2] = [await open('n1', files.n1), await open('n2', files.n2)]
  await echoed(n1, 'n2')
  const former = files.n2.current()
  for (const node of ['n1', 'n2']) await certificates.renew(node)
  await vi.waitFor(() => expect(files.n2.current()).not.toBe(former), 3000)
  await echoed(n1, 'n2')
  expect(n1.counters()).toMatchObject({ linksOpened: 1, linksClosed: 0 })
  n1.disconnect('n2')
  n1.connect('n2', [nodes.addresses.get('n2')!])
  await echoed(n1, 'n2')
  expect(n2.counters()).toMatchObject({ strangersMalformed: 0 })
  const socket = connectTls({ host: '127.0.0.1', port: nodes.portOf('n2'), ...files.n1.current() })
  await once(socket, 'secureConnect')
  const presented = socket.getPeerX509Certificate()?.fingerprint256
  socket.destroy()
  expect(presented).toBe(new X509Certificate(files.n2.current().cert).fingerprint256)
})

test('nobody can resume an earlier connection, because its certificate may have expired since', async () => {
  await open('n2', own('n2'))
  const connection = { host: '127.0.0.1', port: nodes.portOf('n2'), checkServerIdentity: () => undefined, ...own('n1').current() }
  const first = connectTls(connection)
  const [session] = (await once(first, 'session')) as [Buffer]
  first.destroy()
  const second = connectTls({ ...connection, session })
  await once(second, 'secureConnect')
  expect(second.isSessionReused()).toBe(false)
  second.destroy()
})

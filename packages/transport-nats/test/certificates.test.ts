// Tests what a stranger can do when nodes have certificates. The stranger is a user of the NATS server who is allowed
// to publish and subscribe to every subject.
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { join } from 'node:path'
import { connect as connectTls, getCACertificates, setDefaultCACertificates, TLSSocket } from 'node:tls'
import { connect, type NatsConnection } from '@nats-io/transport-node'
import { CertificateFolder } from '@synod/certificates'
import { TestCertificates } from '@synod/certificates/testing'
import { startNats, type NatsServer } from '@synod/local-servers'
import { Attempt } from '@synod/nats-dial'
import type { Certificates, Credentials, Transport } from '@synod/transport'
import { tlsClientOptions } from '@synod/transport/tls'
import { afterAll, afterEach, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { Handshakes } from '../src/handshakes.ts'
import { MessageStream } from '../src/message-stream.ts'
import { decodeMessage, encodeBye, encodeFrames, encodeHandshake, encodeHello, type Message } from '../src/message.ts'
import { Session, sessionOf } from '../src/session.ts'
import { addressesAt, counted, echoed, Nodes, subjectOf } from './nodes.ts'

let server: NatsServer
let stranger: NatsConnection
let certificates: TestCertificates
let nodes: Nodes
let warned: string[]

beforeAll(async () => {
  server = await startNats()
  stranger = await connect({ servers: server.url })
  certificates = await TestCertificates.create('n1', 'n2', 'n3')
}, 180_000)
afterAll(async () => {
  certificates?.remove()
  await stranger?.close()
  await server?.stop()
})
beforeEach(() => {
  nodes = new Nodes(addressesAt(server.port, 'n1', 'n2', 'n3'))
  warned = []
})
afterEach(() => nodes.close())

function open(self: string, credentials?: Credentials): Promise<Transport> {
  return nodes.openEcho(self, { warn: (message) => warned.push(message), ...(credentials && { credentials }) })
}

const head = { from: 'n1', to: 'n2', instance: 1, connection: 1 }
const secret = new TextEncoder().encode('a frame with a secret')

test('without certificates, anyone can publish in the name of a member', async () => {
  const n2 = await open('n2')
  const heard = vi.fn<(from: string) => void>()
  n2.onFrame(heard)
  // Publish repeatedly, because the server may read a message before it reads n2's subscription, which arrives on
  // another connection.
  await vi.waitFor(() => {
    stranger.publish(subjectOf(nodes.addresses, 'n2'), encodeFrames(head, [secret]))
    expect(heard).toHaveBeenCalledWith('n1', secret)
  }, 10_000)
})

test('with certificates, nobody else can send, read, change or repeat a message', async () => {
  const subject = subjectOf(nodes.addresses, 'n2')
  const overheard: Uint8Array[] = []
  const listening = stranger.subscribe(subject, { callback: (_, message) => void overheard.push(message.data.slice()) })
  await stranger.flush()
  const [n1, n2] = [await open('n1', certificates.of('n1')), await open('n2', certificates.of('n2'))]
  await echoed(n1, 'n2')
  const heard: string[] = []
  n2.onFrame((_, frame) => heard.push(new TextDecoder().decode(frame)))
  n1.send('n2', secret)
  await vi.waitFor(() => expect(heard).toContain('a frame with a secret'), 5000)
  await stranger.flush()
  listening.unsubscribe()
  expect(overheard.length).toBeGreaterThan(3)
  for (const message of overheard) expect(Buffer.from(message).includes(secret)).toBe(false)

  const { framesReceived, messagesUnproven } = n2.counters()
  const forged = [encodeFrames(head, [secret]), encodeHello(head, subject), encodeBye(head)]
  const changed = overheard.map((message) => message.with(-1, message.at(-1)! ^ 1))
  for (const message of [...overheard, ...changed, ...forged]) stranger.publish(subject, message)
  await counted(n2, { messagesUnproven: messagesUnproven! + forged.length + 1 })
  await stranger.flush()
  // Once this frame has arrived, n2 has handled all messages of the stranger. It must be the only new frame.
  n1.send('n2', new TextEncoder().encode('the last frame'))
  await vi.waitFor(() => expect(heard).toContain('the last frame'), 10_000)
  expect(n2.counters()).toMatchObject({ framesReceived: framesReceived! + 1, linksClosed: 0 })
  expect(warned).toEqual([expect.stringMatching(/n2 gets messages on .* that do not prove that n1 has sent them: turn on tls/)])
})

test('the sender and the receiver of an encrypted message count the same number of bytes', async () => {
  const [n1, n2] = [await open('n1', certificates.of('n1')), await open('n2', certificates.of('n2'))]
  await echoed(n1, 'n2')
  await counted(n2, { framesReceived: n1.counters().framesSent! })
  expect(n1.counters().bytesSent).toBe(n2.counters().bytesReceived)
})

test("a node with another node's certificate is refused, and both nodes report why", async () => {
  const n1 = await open('n1', certificates.of('n1'))
  const files = certificates.of('n3')
  const n3 = await open('n3', { isRequired: true, nameOf: (node) => files.nameOf(node), current: () => certificates.of('n2').current() })
  await vi.waitFor(() => {
    expect(warned.join('\n')).toMatch(/n1 refused n3: its certificate names synod:.*n2 instead of synod:.*n3. Give n3 its own/)
    expect(warned.join('\n')).toMatch(/n1 tried to reach n3 at .*: its certificate names synod:.*n2 instead of synod:.*n3/)
  }, 10_000)
  expect(n3.counters()).toMatchObject({ linksOpened: 0, framesReceived: 0 })
  expect(n1.refusals?.().get('n3')).toMatch(/^its certificate names/)
  await n3.close()
  await open('n3', files)
  await echoed(n1, 'n3')
  expect(n1.refusals?.()).toEqual(new Map())
})

test('a node that requires TLS reports why it has no link to a peer without TLS, until that peer is down', async () => {
  const n1 = await open('n1', certificates.of('n1'))
  const n2 = await nodes.open('n2')
  await expect.poll(() => n1.refusals?.().get('n2'), { timeout: 10_000 }).toMatch(/turn on tls in the config of n2/)
  await n2.close()
  await expect.poll(() => n1.refusals?.().size, { timeout: 15_000 }).toBe(0)
})

test('the reason for a refused certificate stays if the peer also tries without TLS', async () => {
  const n1 = await open('n1', certificates.of('n1'))
  const files = certificates.of('n3')
  await open('n3', { isRequired: false, nameOf: (node) => files.nameOf(node), current: () => certificates.of('n2').current() })
  const reason = (): string | undefined => n1.refusals?.().get('n3')
  await expect.poll(reason, { timeout: 10_000, interval: 1 }).toMatch(/^its certificate names/)
  for (let round = 0; round < 3; round++) {
    await counted(n1, { messagesUnproven: n1.counters().messagesUnproven! + 1 })
    expect(reason()).toMatch(/^its certificate names/)
  }
})

test.each(['with', 'without'])('a copy of a member on another subject is ignored, %s certificates', async (how) => {
  const credentialsOf = (node: string) => (how === 'with' ? { credentials: certificates.of(node) } : {})
  const warn = (message: string): void => void warned.push(message)
  const n1 = await nodes.open('n1', { warn, ...credentialsOf('n1') })
  await nodes.openEcho('n2', credentialsOf('n2'))
  await echoed(n1, 'n2')
  const addresses = new Map([...nodes.addresses, ['n2', `${nodes.addresses.get('n2')}-copy`]])
  const copy = await nodes.open('n2', { warn, addresses, ...credentialsOf('n2') })
  await counted(copy, { linksMisdirected: 1 })
  expect(copy.refusals?.().get('n1')).toMatch(/^n1 expects n2 on another subject/)
  expect(copy.counters()).toMatchObject({ linksOpened: 0 })
  expect(n1.counters()).toMatchObject({ linksClosed: 0 })
  expect(warned).toEqual([
    expect.stringMatching(/^n1 ignores a process on .*n2-copy that claims to be n2/),
    expect.stringMatching(/^n2 tried to reach n1: n1 expects n2 on another subject/),
  ])
})

test('a member cannot replace the session of two other members', async () => {
  const subject = subjectOf(nodes.addresses, 'n2')
  const ids = new Set<string>()
  const readHandshake = (data: Uint8Array<ArrayBuffer>): Extract<Message, { kind: 'handshake' }> | undefined => {
    const message = sessionOf(data) === undefined ? decodeMessage(data) : undefined
    return message?.kind === 'handshake' ? message : undefined
  }
  const listening = stranger.subscribe(subject, { callback: (_, { data }) => void ids.add(readHandshake(data.slice())?.id ?? '') })
  await stranger.flush()
  const [n1] = [await open('n1', certificates.of('n1')), await open('n2', certificates.of('n2'))]
  await echoed(n1, 'n2')
  listening.unsubscribe()
  ids.delete('')
  expect(ids.size).toBeGreaterThan(0)

  const answerTo = subjectOf(nodes.addresses, 'n3')
  for (const id of ids) {
    const answered = Promise.withResolvers<void>()
    const stream = new MessageStream((part) =>
      stranger.publish(subject, encodeHandshake({ from: 'n3', to: 'n2', instance: 3, connection: 1 }, { id, answerTo, part })),
    )
    const answers = stranger.subscribe(answerTo, {
      callback(_, { data }) {
        const handshake = readHandshake(data.slice())
        if (sessionOf(data.slice()) === id) answered.resolve()
        else if (handshake?.id === id) stream.push(handshake.part)
      },
    })
    const socket = connectTls({ socket: stream, ...tlsClientOptions(certificates.of('n3'), 'n2'), servername: id })
    await answered.promise
    answers.unsubscribe()
    socket.destroy()
  }
  await echoed(n1, 'n2')
  expect(n1.counters()).toMatchObject({ linksClosed: 0 })
})

test('nodes can reach each other throughout a rolling switch to certificates', async () => {
  const running = new Map<string, Transport>()
  const restart = async (node: string, credentials?: Credentials): Promise<void> => {
    await running.get(node)?.close()
    running.set(node, await open(node, credentials))
    for (const one of running.values())
      for (const [name, other] of running) {
        if (one === other) continue
        other.onFrame((from, frame) => other.send(from, frame))
        await echoed(one, name)
      }
  }
  const names = [...nodes.addresses.keys()]
  for (const node of names) await restart(node)
  for (const node of names) await restart(node, certificates.of(node, false))
  const proven = (): unknown[] => [...running.values()].flatMap((node) => [...node.peerCounters!().values()].map((peer) => peer['proven']))
  await vi.waitFor(() => expect(proven()).toEqual([1, 1, 1, 1, 1, 1]), 10_000)
  for (const node of names) await restart(node, certificates.of(node))
})

/** Starts a server that requires TLS, accepts a client, and then stops reading. Returns its port. */
async function hangingServer({ ca, cert, key }: Certificates): Promise<number> {
  const trusted = getCACertificates()
  setDefaultCACertificates([ca])
  onTestFinished(() => setDefaultCACertificates(trusted))
  const sockets: TLSSocket[] = []
  const hanging = createServer((plain) => {
    plain.write('INFO {"version":"2.10.0","proto":1,"tls_required":true,"max_payload":1048576}\r\n', () => {
      const socket = new TLSSocket(plain, { isServer: true, cert, key }).on('error', () => {})
      socket.once('data', () => socket.pause().write('PONG\r\n'))
      sockets.push(socket)
    })
  })
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy()
    hanging.close()
  })
  await once(hanging.listen(0, '127.0.0.1'), 'listening')
  return (hanging.address() as AddressInfo).port
}

test('the certificate of a server that is reached by its IP address must name that address', async () => {
  const files = new CertificateFolder({ folder: join(certificates.folder, 'servers'), cluster: 'servers' })
  await files.createAuthority(1)
  const dial = async (host: string): Promise<void> => {
    await files.issue('nats', 1, [host])
    const pem = readFileSync(files.pathOf('nats'), 'utf8')
    const port = await hangingServer({ ca: readFileSync(files.authority, 'utf8'), cert: pem, key: pem })
    const connection = await new Attempt([`127.0.0.1:${port}`], 'test', { pingMs: 60_000, dialMsMax: 30_000 }).connection
    await connection.close()
  }
  await dial('127.0.0.1')
  await expect(dial('localhost')).rejects.toThrow(/IP: 127.0.0.1 is not in the cert's list/)
})

test('a server that offers TLS is accepted if TLS is required', async () => {
  const port = await hangingServer(certificates.of('n1').current())
  const connection = await new Attempt([`localhost:${port}`], 'test', { pingMs: 60_000, dialMsMax: 30_000, requireTls: true }).connection
  expect(connection.isClosed()).toBe(false)
  await connection.close()
})

test('a TLS connection to a server that has stopped reading is abandoned without an uncaught error', async () => {
  const port = await hangingServer(certificates.of('n1').current())
  const attempt = new Attempt([`localhost:${port}`], 'test', { pingMs: 60_000, dialMsMax: 10_000 })
  const connection = await attempt.connection
  for (let count = 0; count < 32; count++) connection.publish('somebody', new Uint8Array(1024 * 1024))
  await new Promise((resolve) => setImmediate(resolve))
  const uncaught = vi.fn<(error: Error) => void>()
  process.on('uncaughtExceptionMonitor', uncaught)
  attempt.abandon()
  await connection.closed()
  await new Promise((resolve) => setTimeout(resolve, 50))
  process.off('uncaughtExceptionMonitor', uncaught)
  expect(uncaught).not.toHaveBeenCalled()
})

test('an unanswered handshake does not hold up the next subject of the peer', async () => {
  const subjects: string[] = []
  const handshakes = new Handshakes({
    credentials: certificates.of('n1'),
    answerTo: 'own',
    send: (_to, subject) => subjects.push(subject),
    onInitiated: () => {},
    onAccepted: () => {},
    onPeerRejected: () => {},
    warn: (message) => warned.push(message),
  })
  onTestFinished(() => handshakes.abandon())
  handshakes.begin('n2', 'outdated')
  await expect.poll(() => subjects).toEqual(['outdated'])
  handshakes.begin('n2', 'current')
  await expect.poll(() => subjects).toEqual(['outdated', 'current'])
  expect(warned).toEqual([])
})

test('a message that was changed on its way is refused, and does not block the real one', () => {
  const socket = { exportKeyingMaterial: (bytes: number) => Buffer.alloc(bytes, 7) } as unknown as TLSSocket
  const session = (isInitiator: boolean) => new Session({ id: '00'.repeat(8), peer: 'n1', socket, isInitiator })
  const encrypted = session(true).encrypt(secret)
  const receiver = session(false)
  for (const [at, byte] of encrypted.entries()) expect(receiver.decrypt(encrypted.with(at, byte ^ 1))).toBeUndefined()
  expect(receiver.decrypt(encrypted)).toEqual(Buffer.from(secret))
})

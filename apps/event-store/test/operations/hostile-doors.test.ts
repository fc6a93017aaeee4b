/**
 * Sends damaged versions of everything that a stranger can send to a node: greetings and frames at the port between
 * nodes, in the name of a member and with the right cluster; requests at both HTTP ports; and messages on a client
 * connection. The damage depends on a seed. The node must load no package, stay in its epoch, keep its memory use
 * bounded, and keep serving. `hostile-doors.long.test.ts` sends more inputs. To choose the number of inputs:
 *
 *   SYNOD_HOSTILE_INPUTS=20000 npx -y pnpm@12 test apps/event-store/test/operations/hostile-doors.test.ts
 */
import { randomBytes } from 'node:crypto'
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ByteWriter, hexToBytes } from '@synod/codec'
import { hostileBytes } from '@synod/codec/fuzz'
import { logIdentity } from '@synod/log'
import { freePort } from '@synod/local-servers'
import type { Transport } from '@synod/transport'
import { transport } from '@synod/transport-tcp'
import { pino } from 'pino'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { nodeConfigSchema } from '../../src/config/node-config.ts'
import { composeNode } from '../../src/node/compose-node.ts'
import { initStore } from '../../src/node/found-store.ts'
import { openHttpServer, openOperatingServer } from '../../src/node/http/http-server.ts'
import { NodeMetrics } from '../../src/node/metrics/node-metrics.ts'
import { NodeFacade } from '../../src/node/node-facade.ts'
import type { OpenNode } from '../../src/node/open-node.ts'
import { encode, FrameClient } from '../connection/frame-client.ts'
import { append, call, query, read, record, subscribe } from '../connection/records.ts'
import { waitUntilServing } from '../connection/wait-until-serving.ts'
import { soloConfig } from '../fixtures/solo-config.ts'

const inputs = Number(process.env.SYNOD_HOSTILE_INPUTS ?? 1_000)
const seed = Number(process.env.SYNOD_HOSTILE_SEED ?? 1)
const lanes = 32
/**
 * Inputs beyond this number are all sent as frames. Most greetings, requests and client messages need their own
 * connection, which is slow.
 */
const connectedInputsMax = 100_000
const millisecondsMax = 1_200_000
/**
 * The maximum allowed growth in memory use. It leaves room for the events that the node has appended, and for garbage
 * that has not been collected yet.
 */
const grownBytesMax = 40_000_000

const cluster = randomBytes(16).toString('hex')
const incarnation = randomBytes(16).toString('hex')
const protocolOptions = '{"mode":"multi"}'
const founding = { cluster, epoch: 1, protocol: '@synod/consensus-paxos', protocolOptions, voters: [{ node: 'n1', incarnation }] }
const folder = mkdtempSync(join(tmpdir(), 'synod-hostile-'))
const trap = join(folder, 'trap.mjs')
const marker = join(folder, 'ran')
const failures: Error[] = []
let node: OpenNode
let life: NodeFacade
/** A stranger that uses the address of a member that is down. */
let member: Transport
/** Counts the inputs that got past the first checks. If there were none, the test would prove nothing. */
const reached = { answers: 0, refusedPackages: 0, routes: 0, messages: 0 }
let ports: { readonly frames: number; readonly http: number; readonly operating: number }
const closing: (() => Promise<unknown>)[] = []

beforeAll(async () => {
  writeFileSync(trap, `import { writeFileSync } from 'node:fs'\nwriteFileSync(${JSON.stringify(marker)}, '')\n`)
  const frames = await freePort()
  const n1 = { address: `127.0.0.1:${frames}`, url: 'http://127.0.0.1:1', incarnation }
  const founder = nodeConfigSchema.parse(
    soloConfig(folder, { cluster, peers: { n1 }, transport: { package: '@synod/transport-tcp' }, journal: undefined }),
  )
  const file = join(folder, 'n1.json')
  await initStore(founder, file)
  const n2 = { address: `127.0.0.1:${await freePort()}`, url: 'http://127.0.0.1:1' }
  const config = { ...founder, peers: { n1, n2 } }
  node = await composeNode(config, file, { onFailure: (error) => failures.push(error), warn: () => {} })
  life = new NodeFacade(config)
  life.started(node)
  const listener = { host: '127.0.0.1', port: 0, node: life, limits: config.limits, logger: pino({ level: 'silent' }) }
  const metrics = new NodeMetrics(life)
  const [http, operating] = [await openHttpServer({ ...listener, metrics }), await openOperatingServer({ ...listener, metrics })]
  closing.push(
    () => http.close(),
    () => operating.close(),
    () => node.close(),
  )
  const addresses = new Map([
    ['n1', n1.address],
    ['n2', n2.address],
  ])
  const isLinked = Promise.withResolvers<void>()
  member = await transport.open({
    self: 'n2',
    addresses,
    logIdentity: identity,
    onLink: (_, state) => state === 'up' && isLinked.resolve(),
  })
  member.onFrame((_, answer) => {
    reached.answers++
    if (Buffer.from(answer).includes(trap)) reached.refusedPackages++
  })
  closing.unshift(() => member.close())
  await isLinked.promise
  ports = { frames, http: http.port, operating: operating.port }
  await waitUntilServing(life)
}, 60_000)
afterAll(async () => {
  for (const close of closing) await close()
  rmSync(folder, { recursive: true, force: true })
}, 60_000)

const id = (text: string): Uint8Array => Uint8Array.of(text.length, ...Buffer.from(text))
const identity = logIdentity(founding)
const rest = new ByteWriter().u8(1).raw(id('n2')).raw(id('n1')).u8(identity.length).raw(identity).u53(7).u32(1000).finish()
const hello = new ByteWriter().raw(Buffer.from('SYNh')).u8(rest.length).raw(rest).finish()

/** Builds a frame from n2 to n1. The first byte of `body` is the channel. */
function frame(epoch: number, body: Uint8Array, boot = 1): Uint8Array {
  const header = new ByteWriter().u8(1).u16(0).raw(identity).u32(epoch).raw(new Uint8Array(8)).string('n2').string('n1')
  return header.raw(new Uint8Array(16).fill(boot)).u53(boot).u53(1).u32(0).raw(body).finish()
}

const configuration = (protocol: string): ByteWriter =>
  new ByteWriter()
    .raw(hexToBytes(cluster))
    .u53(2)
    .string(protocol)
    .string('{}')
    .u32(1)
    .string('n2')
    .raw(hexToBytes(incarnation))
    .raw(new Uint8Array(4)) // no address, URL, first leader or formats
const question = (topic: number, body: Uint8Array): Uint8Array => new ByteWriter().u8(1).u53(7).u8(topic).raw(body).finish()
const firstEpoch = (): ByteWriter => new ByteWriter().u53(1).raw(new Uint8Array(8)) // with its hash
const slotsFrom = new ByteWriter().u53(1).u53(1).finish()
/** The channels and topics are those of packages/log/src/peers/log-exchange.ts. */
const bodies = [
  question(1, firstEpoch().bool(false).u53(1).u53(9).finish()),
  question(2, new Uint8Array(9)),
  question(3, configuration('x').finish()),
  question(4, configuration(trap).finish()),
  question(5, slotsFrom),
  question(6, firstEpoch().finish()),
  question(7, new Uint8Array(0)),
  question(9, slotsFrom),
  question(10, firstEpoch().u53(1).u53(9).finish()),
  new ByteWriter().u8(2).u53(7).u8(1).raw(configuration(trap).finish()).finish(),
  new ByteWriter().u8(3).u53(4_000_000_000).finish(),
  new ByteWriter().u8(0).u53(1).u53(1).u53(2).finish(),
  new ByteWriter().u8(0x81).u53(1).u32(0).u32(4096).raw(new Uint8Array(50)).finish(),
]

const json = (method: string, path: string, body: unknown, headers = ''): Uint8Array => {
  const text = JSON.stringify(body)
  return Buffer.from(`${method} ${path} HTTP/1.1\r\nhost: localhost\r\ncontent-length: ${Buffer.byteLength(text)}\r\n${headers}\r\n${text}`)
}
/** Requests that must not change the cluster, even if they come from an operator. */
const operatingRequests = [
  json('POST', '/cluster/switch', { consensus: trap, options: { servers: ['elsewhere:4222'] } }),
  json('POST', '/cluster/members', { remove: 'n1' }),
  json('GET', '/metrics', ''),
]
/** Requests that only an operator may send. They must be refused at the clients' port, and if a web page sends them. */
const changes = [
  json('POST', '/cluster/switch', { consensus: '@synod/consensus-raft' }),
  json('POST', '/cluster/members', { add: { id: 'n3', address: '127.0.0.1:1', url: 'http://127.0.0.1:1' } }),
  json('POST', '/cluster/members', { force: { without: ['n2'], switch: { consensus: trap } } }),
]
const requests = [
  ...operatingRequests,
  ...changes,
  json('POST', '/streams/a', [{ type: 'A', data: [{ a: 1 }], tags: ['t'] }], 'idempotency-key: k\r\n'),
  json('POST', '/append', { writes: [{ stream: 'b', events: [{ type: 'A', data: 1 }] }], condition: { failIfEventsMatch: { items: [] } } }),
  json('PUT', '/groups/g', { filter: { categories: ['a'] }, partitions: 2 }),
  json('PUT', '/streams/a/metadata', { maxCount: 3, custom: { owner: 'x' } }),
  json('GET', '/events?types=A&tags=t&limit=5&consistency=local', ''),
  json('GET', '/events/subscription?from=1', '', 'last-event-id: 1\r\n'),
  json(
    'GET',
    '/connection',
    '',
    'connection: upgrade\r\nupgrade: websocket\r\nsec-websocket-version: 13\r\nsec-websocket-key: AAAAAAAAAAAAAAAAAAAAAA==\r\n',
  ),
]

/** Adds the Origin header to a damaged request. The browser sets this header, so a web page cannot damage it. */
function fromWebPage(request: Uint8Array): Uint8Array {
  const origin = request.length % 2 === 0 ? 'http://localhost:5173' : 'null'
  return Buffer.from(Buffer.from(request).toString('latin1').replaceAll('\r\n\r\n', `\r\norigin: ${origin}\r\n\r\n`), 'latin1')
}

/** Sends the bytes. Resolves when an answer arrives or the connection ends. */
function send(port: number, bytes: Uint8Array): Promise<void> {
  return new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1')
    const over = (): void => {
      socket.destroy()
      resolve()
    }
    socket.setTimeout(2000, over).on('error', over).on('close', over)
    socket.once('data', (answer) => {
      if (/^HTTP\S+ 2/.test(answer.toString())) reached.routes++
      if (/^HTTP\S+ 500/.test(answer.toString()))
        failures.push(new Error(`500 for ${JSON.stringify(Buffer.from(bytes).toString('latin1'))}`))
      over()
    })
    // The node abandons a request when the connection ends, so give it a moment first.
    socket.write(bytes, () => setTimeout(() => socket.end(), 20))
  })
}

async function inLanes(all: IterableIterator<Uint8Array>, each: (bytes: Uint8Array) => Promise<void>): Promise<void> {
  const lane = async (): Promise<void> => {
    for (const bytes of all) await each(bytes)
  }
  await Promise.all(Array.from({ length: lanes }, lane))
}

/**
 * Sends frames as a connected member, so that they reach the layers above the transport. While a member is down, anyone
 * who takes over its address can do this.
 */
async function sendFrames(count: number): Promise<void> {
  let sent = 0
  for (const body of hostileBytes(bodies, count, seed)) {
    member.send('n1', frame([0, 0, 0, 1, 2, 4_000_000_000][sent % 6]!, body, sent % 7 === 0 ? 2 ** 40 : 1 + (sent % 5)))
    // Give the node time to handle the frames.
    if (++sent % 20 === 0) await new Promise((resolve) => setImmediate(resolve))
  }
}

async function sendMessages(count: number): Promise<void> {
  let client: FrameClient | undefined
  const good = [
    encode(subscribe(1)),
    encode(append(2), read(3)),
    encode({
      kind: 'append',
      request: 4,
      writes: [{ stream: 's', expected: 'any', records: [record()] }],
      checks: [{ stream: 't', expected: 'any' }],
    }),
    encode(query(5)),
    encode(call(6, 'listGroups', {})),
  ]
  for (const bytes of hostileBytes(good, count, seed)) {
    client ??= await FrameClient.connect(ports.http)
    client.webSocket.send(bytes)
    // A malformed frame closes its connection, and the node would ignore any frames that follow it. So use a ping to
    // find out whether the connection is still open.
    client.send({ kind: 'ping' })
    const isOpen = await client.next('pong').then(
      () => true,
      () => false,
    )
    if (isOpen) reached.messages++
    else client = undefined
  }
  client?.webSocket.terminate()
}

function usedBytes(): number {
  gc!()
  const { heapUsed, arrayBuffers } = process.memoryUsage()
  return heapUsed + arrayBuffers
}

test(`a node survives ${inputs} hostile inputs on its ports`, { timeout: Math.min(30_000 + inputs * 30, millisecondsMax) }, async () => {
  const round = async (count: number): Promise<void> => {
    const connected = Math.min(count, connectedInputsMax)
    await Promise.all([
      sendFrames(Math.ceil(count - connected * 0.35)),
      sendMessages(Math.ceil(connected * 0.05)),
      inLanes(hostileBytes([hello], Math.ceil(connected * 0.1), seed), (bytes) => send(ports.frames, bytes)),
      inLanes(hostileBytes(requests, Math.ceil(connected * 0.15), seed), (bytes) => send(ports.http, bytes)),
      inLanes(hostileBytes(operatingRequests, Math.ceil(connected * 0.03), seed), (bytes) => send(ports.operating, bytes)),
      inLanes(hostileBytes(changes, Math.ceil(connected * 0.02), seed), (bytes) => send(ports.operating, fromWebPage(bytes))),
    ])
  }
  // The first input of each kind may allocate memory that is kept. So send some before measuring.
  await round(inputs / 10)
  const before = usedBytes()
  await round(inputs)
  const grown = usedBytes() - before
  if (process.env.SYNOD_HOSTILE_INPUTS !== undefined)
    console.log(JSON.stringify({ inputs, seed, grownBytes: grown, reached, counters: node.counters().log }))
  expect(reached.answers).toBeGreaterThan(inputs / 50)
  for (const [name, count] of Object.entries(reached)) expect(count, `the number of ${name}`).toBeGreaterThan(inputs / 1000)
  expect(failures).toEqual([])
  expect(existsSync(marker)).toBe(false)
  expect(life.status()).toMatchObject({ state: 'serving', epoch: 1 })
  expect(life.members.map((member) => member.id)).toEqual(['n1'])
  expect(grown).toBeLessThan(grownBytesMax)
  const answer = await fetch(`http://127.0.0.1:${ports.http}/streams/after`, { method: 'POST', body: '[{"type":"A","data":1}]' })
  expect(answer.status).toBe(201)
})

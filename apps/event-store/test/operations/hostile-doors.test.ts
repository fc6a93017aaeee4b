/**
 * Sends damaged versions of everything that a stranger can send to a node: greetings and frames at the port between
 * nodes, in the name of a member and with the right cluster; requests at both HTTP ports; and messages on a client
 * connection. The damage depends on a seed. The node must load no package, stay in its epoch, use no more memory, and
 * keep serving. `hostile-doors.long.test.ts` sends more of them. To try another number:
 *
 *   SYNOD_HOSTILE_INPUTS=20000 npx -y pnpm@12 test apps/event-store/test/operations/hostile-doors.test.ts
 */
import { randomBytes } from 'node:crypto'
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { ByteWriter } from '@synod/codec'
import { hostileBytes } from '@synod/codec/fuzz'
import { composeNode, initStore, nodeConfigSchema, NodeLife, NodeMetrics, openHttpServer, openOperatingServer, type OpenNode } from 'synod'
import { clusterIdentity } from '@synod/log'
import { freePort } from '@synod/local-servers'
import type { Transport } from '@synod/transport'
import { transport } from '@synod/transport-tcp'
import { pino } from 'pino'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { encode, FrameClient } from '../connection/frame-client.ts'
import { append, call, query, read, record, subscribe } from '../connection/records.ts'
import { waitUntilServing } from '../connection/wait-until-serving.ts'

const inputs = Number(process.env.SYNOD_HOSTILE_INPUTS ?? 1_000)
const seed = Number(process.env.SYNOD_HOSTILE_SEED ?? 1)
const lanes = 8
/**
 * The maximum number of greetings and requests that a run sends, however long the run is. They are limited because each
 * one needs its own connection, which is slow.
 */
const connectedInputsMax = 100_000
const millisecondsMax = 1_200_000
/**
 * The maximum allowed growth in memory use. It leaves room for the events that the node has appended, and for garbage
 * that has not been collected yet.
 */
const grownBytesMax = 40_000_000

const adapters = join(import.meta.dirname, '../fixtures/memory-adapters.ts')
const cluster = randomBytes(16).toString('hex')
const incarnation = randomBytes(16).toString('hex')
const protocolOptions = '{"mode":"multi"}'
const founding = { cluster, epoch: 1, protocol: '@synod/consensus-paxos', protocolOptions, voters: [{ node: 'n1', incarnation }] }
const folder = mkdtempSync(join(tmpdir(), 'synod-hostile-'))
const trap = join(folder, 'trap.mjs')
const marker = join(folder, 'ran')
const failures: Error[] = []
let node: OpenNode
let life: NodeLife
/** A stranger that uses the address of a member that is down. */
let member: Transport
let answers = 0
let ports: { readonly frames: number; readonly http: number; readonly operating: number }
const closing: (() => Promise<unknown>)[] = []

beforeAll(async () => {
  writeFileSync(trap, `import { writeFileSync } from 'node:fs'\nwriteFileSync(${JSON.stringify(marker)}, '')\n`)
  const frames = await freePort()
  const n1 = { address: `127.0.0.1:${frames}`, url: 'http://127.0.0.1:1', incarnation }
  const founder = nodeConfigSchema.parse({
    id: 'n1',
    cluster,
    peers: { n1 },
    http: { port: 1 },
    transport: { package: '@synod/transport-tcp' },
    store: { package: adapters, options: { disk: folder } },
    readSide: { package: adapters },
  })
  const file = join(folder, 'n1.json')
  await initStore(founder, file)
  const n2 = { address: `127.0.0.1:${await freePort()}`, url: 'http://127.0.0.1:1' }
  const config = { ...founder, peers: { n1, n2 } }
  node = await composeNode(config, file, { onFailure: (error) => failures.push(error), warn: () => {} })
  life = new NodeLife(config)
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
  member = await transport.open({ self: 'n2', addresses, cluster: identity, onLink: (_, state) => state === 'up' && isLinked.resolve() })
  member.onFrame(() => answers++)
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
const identity = clusterIdentity(founding)
const rest = new ByteWriter().u8(1).raw(id('n2')).raw(id('n1')).u8(identity.length).raw(identity).u53(7).u32(1000).finish()
const hello = new ByteWriter().raw(Buffer.from('SYNh')).u8(rest.length).raw(rest).finish()

/** Builds a frame from n2 to n1. The first byte of `body` is the channel. */
function frame(epoch: number, body: Uint8Array, boot = 1): Uint8Array {
  const header = new ByteWriter().u8(1).u16(0).raw(identity).u32(epoch).raw(new Uint8Array(8)).string('n2').string('n1')
  return header.raw(new Uint8Array(16).fill(boot)).u53(boot).u53(1).u32(0).raw(body).finish()
}

const configuration = (protocol: string): ByteWriter =>
  new ByteWriter()
    .string(cluster)
    .u32(2)
    .string(protocol)
    .string('{}')
    .string('n1')
    .u32(1)
    .string('n2')
    .string(incarnation)
    .string('')
    .string('')
const question = (topic: number, body: Uint8Array): Uint8Array => new ByteWriter().u8(1).u53(7).u8(topic).raw(body).finish()
const bodies = [
  question(1, new ByteWriter().u32(1).u53(1).finish()),
  question(2, new Uint8Array(9)),
  question(3, configuration('x').finish()),
  question(4, configuration(trap).finish()),
  question(5, new Uint8Array(0)),
  question(6, new ByteWriter().u32(1).finish()),
  new ByteWriter().u8(2).u53(7).u8(1).raw(configuration(trap).finish()).finish(),
  new ByteWriter().u8(3).u32(4_000_000_000).finish(),
  new ByteWriter().u8(0).u53(1).u53(1).u53(2).finish(),
  new ByteWriter().u8(0x81).u53(1).u32(0).u32(4096).raw(new Uint8Array(50)).finish(),
]

const json = (method: string, path: string, body: unknown, headers = ''): Uint8Array => {
  const text = JSON.stringify(body)
  return Buffer.from(`${method} ${path} HTTP/1.1\r\nhost: localhost\r\ncontent-length: ${Buffer.byteLength(text)}\r\n${headers}\r\n${text}`)
}
const operatingRequests = [
  json('POST', '/cluster/switch', { consensus: trap, options: { servers: ['elsewhere:4222'] } }),
  json('POST', '/cluster/switch', { consensus: '@synod/consensus-raft' }, 'origin: http://localhost:5173\r\n'),
  json('POST', '/cluster/members', { remove: 'n1' }),
  json('POST', '/cluster/members', { force: { without: ['n2'], switch: { consensus: trap } } }, 'origin: null\r\n'),
  json('GET', '/metrics', ''),
]
const requests = [
  ...operatingRequests,
  json('POST', '/cluster/switch', { consensus: '@synod/consensus-raft' }),
  json('POST', '/cluster/members', { add: { id: 'n3', address: '127.0.0.1:1', url: 'http://127.0.0.1:1' } }),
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

/** Sends the bytes. Resolves when an answer arrives or the connection ends. */
function send(port: number, bytes: Uint8Array): Promise<void> {
  return new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1')
    const over = (): void => {
      socket.destroy()
      resolve()
    }
    socket.setTimeout(100, over).on('error', over).on('close', over).once('data', over)
    socket.end(bytes)
  })
}

async function inLanes(all: Iterable<Uint8Array>, each: (bytes: Uint8Array) => Promise<void>): Promise<number> {
  const iterator = all[Symbol.iterator]()
  let count = 0
  const lane = async (): Promise<void> => {
    for (let next = iterator.next(); next.done !== true; next = iterator.next()) {
      await each(next.value)
      count++
    }
  }
  await Promise.all(Array.from({ length: lanes }, lane))
  return count
}

/**
 * Sends frames as a connected member, so that they reach the layers above the transport. While a member is down, anyone
 * who takes over its address can do this.
 */
async function sendFrames(count: number): Promise<number> {
  let sent = 0
  for (const body of hostileBytes(bodies, count, seed)) {
    member.send('n1', frame([0, 0, 0, 1, 2, 4_000_000_000][sent % 6]!, body, sent % 7 === 0 ? 2 ** 40 : 1 + (sent % 5)))
    // Give the node time to handle the frames.
    if (++sent % 20 === 0) await new Promise((resolve) => setImmediate(resolve))
  }
  return sent
}

async function sendMessages(count: number): Promise<number> {
  let client: FrameClient | undefined
  let sent = 0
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
    if (client === undefined || client.webSocket.readyState !== client.webSocket.OPEN) client = await FrameClient.connect(ports.http)
    client.webSocket.send(bytes)
    if (++sent % 20 === 0) await new Promise((resolve) => setImmediate(resolve))
  }
  client?.webSocket.terminate()
  return sent
}

function usedBytes(): number {
  setFlagsFromString('--expose-gc')
  ;(runInNewContext('gc') as () => void)()
  const { heapUsed, arrayBuffers } = process.memoryUsage()
  return heapUsed + arrayBuffers
}

test(`${inputs} hostile inputs on every port`, { timeout: Math.min(30_000 + inputs * 30, millisecondsMax) }, async () => {
  const round = async (count: number): Promise<number> => {
    const connected = Math.min(count, connectedInputsMax)
    const sent = await Promise.all([
      sendFrames(Math.ceil(count * 0.9 - connected * 0.3)),
      sendMessages(Math.ceil(count * 0.1)),
      inLanes(hostileBytes([hello], Math.ceil(connected * 0.1), seed), (bytes) => send(ports.frames, bytes)),
      inLanes(hostileBytes(requests, Math.ceil(connected * 0.15), seed), (bytes) => send(ports.http, bytes)),
      inLanes(hostileBytes(operatingRequests, Math.ceil(connected * 0.05), seed), (bytes) => send(ports.operating, bytes)),
    ])
    return sent.reduce((sum, one) => sum + one, 0)
  }
  // The first input of each kind may allocate memory that is kept. So send some before measuring.
  await round(inputs / 10)
  const before = usedBytes()
  expect(await round(inputs)).toBeGreaterThanOrEqual(inputs)
  const grown = usedBytes() - before
  if (process.env.SYNOD_HOSTILE_INPUTS !== undefined)
    console.log(JSON.stringify({ inputs, seed, grownBytes: grown, answers, counters: node.counters().log }))
  // If no answers came back, the inputs never reached the node, and the test would prove nothing.
  expect(answers).toBeGreaterThan(inputs / 50)
  expect(failures).toEqual([])
  expect(existsSync(marker)).toBe(false)
  expect(life.status()).toMatchObject({ state: 'serving', epoch: 1 })
  expect(life.members.map((member) => member.id)).toEqual(['n1'])
  expect(grown).toBeLessThan(grownBytesMax)
  const answer = await fetch(`http://127.0.0.1:${ports.http}/streams/after`, { method: 'POST', body: '[{"type":"A","data":1}]' })
  expect(answer.status).toBe(201)
})

/**
 * Tests that a caller with rights to names that begin with `order-` sees nothing else. All other data contains a marker
 * string. The test searches for the marker in every byte that comes back, from every route and for every kind of client
 * message. The random requests also name a stream, a group and a type that the caller must not see. The answers must be
 * the same as if these did not exist.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { seededIntegers } from '@synod/codec'
import type { ClientMessage } from '@synod/client-protocol'
import { pino } from 'pino'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { nodeConfigSchema } from '../../src/config/node-config.ts'
import { openOperatingServer } from '../../src/node/http/http-server.ts'
import { NodeMetrics } from '../../src/node/metrics/node-metrics.ts'
import { hashOfToken } from '../../src/node/access/token.ts'
import { AccessFile } from '../../src/node/access/access-file.ts'
import type { HttpListener } from '../../src/node/http/http-listener.ts'
import { FrameClient } from '../connection/frame-client.ts'
import { call, json, record } from '../connection/records.ts'
import { openSoloNode, type SoloNode } from '../connection/solo-node.ts'
import { ask, post } from '../http/served.ts'
import { calls, drawRequest, messages, theirGroup, theirStream, theirType, type DrawnRequest, type Operation } from './drawn-requests.ts'

const mark = 'hidden7f3a'
const requestsPerOperation = 60
const messagesPerKind = 160

const folder = mkdtempSync(join(tmpdir(), 'synod-unseen-'))
const file = join(folder, 'access.json')
const everything = { read: [''], append: [''], manage: [''], groups: [''], monitor: true, operate: true }
const orders = { read: ['order-'], append: ['order-'], manage: ['order-'], groups: ['orders-'] }
const names = {
  admin: { ...everything, tokens: [hashOfToken('of-admin')] },
  [mark]: { ...everything, tokens: [hashOfToken('of-another')] },
  orders: { ...orders, tokens: [hashOfToken('of-orders')] },
}

let node: SoloNode
let operating: HttpListener
let access: AccessFile
let client: FrameClient
/** The frames received on the client connection since this array was last cleared. */
const received: Buffer[] = []

beforeAll(async () => {
  writeFileSync(file, JSON.stringify({ names }))
  node = await openSoloNode({ accessFile: file })
  access = new AccessFile({ path: file, cluster: '', passes: { holderOf: async () => undefined }, warn: () => undefined })
  const { limits } = nodeConfigSchema.pick({ limits: true }).parse({})
  const listener = { host: '127.0.0.1', port: 0, access, node: node.life, limits, logger: pino({ level: 'silent' }) }
  operating = await openOperatingServer({ ...listener, metrics: new NodeMetrics(node.life) })
  await fill()
  client = await FrameClient.connect(node.port, { token: 'of-orders' })
  client.webSocket.on('message', (data) => received.push(data as Buffer))
})
afterAll(async () => {
  await client?.close()
  await operating?.close()
  access?.close()
  await node?.close()
  rmSync(folder, { recursive: true })
})

/** Writes data that the caller `orders` may see, and much more data that it must not see. */
async function fill(): Promise<void> {
  const admin = await FrameClient.connect(node.port, { token: 'of-admin' })
  let request = 0
  const answered = async (message: (request: number) => ClientMessage): Promise<void> => {
    const asked = ++request
    admin.send(message(asked))
    const answer = (await admin.until((one) => 'request' in one && one.request === asked)).at(-1)
    expect(answer?.kind).not.toBe('refused')
  }
  const theirs = record({ secret: mark }, { type: theirType, tags: ['customer:1', 'common', mark], metadata: json({ by: mark }) })
  const ours = (number: number): Uint8Array => record({ number }, { type: 'Added', tags: ['customer:1', 'common'] })
  for (let round = 0; round < 3; round++) {
    for (const stream of [theirStream, `invoice-${mark}`, 'order', 'ordes-1', mark])
      await answered((number) => ({ kind: 'append', request: number, writes: [{ stream, expected: 'any', records: [theirs.slice()] }] }))
    await answered((number) => ({
      kind: 'append',
      request: number,
      writes: [{ stream: `order-${1 + (round % 2)}`, expected: 'any', records: [ours(round)] }],
    }))
  }
  const filter = { items: [{ tags: [mark] }, { tags: ['common'] }] }
  await answered((number) => call(number, 'setStreamMetadata', { stream: theirStream, metadata: { custom: { owner: mark } } }))
  for (const group of [theirGroup, mark, 'orders-all'])
    await answered((number) => call(number, 'putGroup', { group, definition: { filter, partitions: 1 } }))
  await answered((number) => call(number, 'putGroup', { group: 'orders-own', definition: { filter: { prefixes: ['order-'] } } }))
  // Park events that `orders` must not see. One of the two groups has a name that `orders` is allowed to use.
  for (const group of [theirGroup, 'orders-all']) {
    const consume = ++request
    admin.forget()
    admin.send({ kind: 'consume', request: consume, group, consumer: mark, creditBytes: 1_000_000 })
    const { generation, events } = await admin.next('groupEvents')
    const position = events[0]!.position
    admin.send({ kind: 'begin', request: consume, generation, positions: [position] })
    admin.send({ kind: 'reject', request: consume, generation, position, rejection: 'park', reason: mark })
    await admin.next('settled')
  }
  const parked = await ask(`${node.url}/groups/orders-all/parked`, { headers: { authorization: 'Bearer of-admin' } })
  expect(JSON.stringify(parked.body)).toContain(mark)
  // Keep the connection open, so that the groups still have consumers whose names contain `mark`.
  afterAll(() => admin.close())
}

/** Returns everything that comes back: the status, the headers and the body. A subscription is read until it has caught up. */
async function answerTo(url: string, method: string, { path, headers, body }: DrawnRequest): Promise<string> {
  const ending = new AbortController()
  const response = await fetch(url + path, {
    method,
    headers: { ...headers, authorization: 'Bearer of-orders' },
    body: body ?? null,
    signal: ending.signal,
  })
  let text = `${response.status} ${JSON.stringify([...response.headers])}\n`
  if (response.body === null) return text
  const decoder = new TextDecoder()
  for await (const chunk of response.body) {
    text += decoder.decode(chunk, { stream: true })
    if (text.includes('event: caughtUp')) break
  }
  ending.abort()
  return text
}

/** Rewrites a request so that it names a stream, a group and a type that do not exist. */
function forNothing(text: string): string {
  return text.replaceAll(theirStream, 'invoice-9').replaceAll(theirGroup, 'billinh').replaceAll(theirType, 'Paie')
}

/** Removes the parts that always vary between answers, such as times. The status at the beginning is kept. */
function comparable(answer: string): string {
  return answer.slice(0, 3) + forNothing(answer.slice(3)).replaceAll(/\d+/g, '#')
}

describe('over HTTP', () => {
  test('no answer of any route reveals anything about others', { timeout: 120_000 }, async () => {
    const document = (await (await fetch(`${node.url}/openapi.json`)).json()) as {
      readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>
    }
    const operations = Object.entries(document.paths).flatMap(([path, methods]) =>
      Object.entries(methods).flatMap(([method, operation]) =>
        operation.operationId === undefined ? [] : [{ path, method: method.toUpperCase(), operation }],
      ),
    )
    const random = seededIntegers(1)
    const answered = new Set<string>()
    let seen = 0
    for (let draw = 0; draw < requestsPerOperation; draw++) {
      // Append to the stream in every round, because some of the requests delete it.
      await post(`${node.url}/streams/order-1`, '[{"type":"Added","data":1}]', { authorization: 'Bearer of-admin' })
      for (const { path, method, operation } of operations) {
        const drawn = drawRequest(random, path, operation)
        const hasTwoDoors = operating.routes.has(path.replaceAll(/{(\w+)}/g, ':$1'))
        const url = `http://127.0.0.1:${(hasTwoDoors && random(2) === 0 ? operating : node).port}`
        const sent = method === 'GET' && !path.endsWith('/subscription') && random(5) === 0 ? 'HEAD' : method
        const said = `${sent} ${url}${drawn.path} ${drawn.body}`
        const answer = await answerTo(url, sent, drawn)
        if (answer.includes(mark)) expect.fail(`${said} was answered with ${answer}`)
        if (answer.startsWith('2')) answered.add(operation.operationId)
        if (answer.includes('"type":"Added"')) seen++
        if (forNothing(said) === said) continue
        const other = await answerTo(url, sent, JSON.parse(forNothing(JSON.stringify(drawn))) as DrawnRequest)
        // Both sides include the request, so that it appears in the message if the comparison fails.
        expect(`${said}\n${comparable(other)}`).toBe(`${said}\n${comparable(answer)}`)
      }
    }
    expect(seen).toBeGreaterThan(50)
    const denied = operations.map(({ operation }) => operation.operationId).filter((name) => !answered.has(name))
    const ofOperators = [
      'changeMembers',
      'checkUpNode',
      'getLimits',
      'getSnapshotPart',
      'metrics',
      'setLimits',
      'switchConsensus',
      'updateLimits',
    ]
    expect(denied.toSorted()).toEqual([...ofOperators, 'audit', 'connect', 'forgetSubject'].toSorted())
  })

  test('an idempotency key that another caller has used counts as unused', async () => {
    const body = (data: number) => JSON.stringify([{ type: 'Added', data }])
    const key = { 'idempotency-key': 'shared' }
    const theirs = await post(`${node.url}/streams/${theirStream}`, body(1), { ...key, authorization: 'Bearer of-admin' })
    expect(theirs).toMatchObject({ status: 201 })
    const asked = () => post(`${node.url}/streams/order-key`, body(2), { ...key, authorization: 'Bearer of-orders' })
    const first = await asked()
    expect(first).toMatchObject({ status: 201 })
    expect(await asked()).toEqual({ ...first, headers: expect.any(Headers) as Headers }) // the Date header may differ
  })
})

test('no message to a client reveals anything about others', { timeout: 120_000 }, async () => {
  client.send(call(1, 'unknown', {}))
  const { message } = await client.next('refused')
  expect(Object.keys(calls).join(', ')).toBe(/the methods are (.*)$/.exec(message)?.[1])
  const random = seededIntegers(2)
  let request = 1
  let seen = 0
  const kinds = Object.keys(messages) as (keyof typeof messages)[]
  for (let draw = 0; draw < kinds.length * messagesPerKind; draw++) {
    const kind = kinds[draw % kinds.length]!
    client.forget()
    received.length = 0
    const isAnswer = ['credit', 'cancel', 'begin', 'acknowledge', 'reject', 'ping'].includes(kind)
    const asked = isAnswer ? request : ++request
    const sent = messages[kind](random, asked)
    client.send(sent, { kind: 'ping' })
    const last = (
      await client.until((one) =>
        isAnswer ? one.kind === 'pong' : 'request' in one && one.request === asked && one.kind !== 'events' && one.kind !== 'assigned',
      )
    ).at(-1)
    const bytes = Buffer.concat(received)
    if (bytes.includes(mark)) expect.fail(`${JSON.stringify(sent)} was answered with ${bytes.toString()}`)
    if (bytes.includes('Added')) seen++
    if (!isAnswer && last?.kind !== 'refused' && kind === 'subscribe') client.send({ kind: 'cancel', request: asked })
  }
  expect(seen).toBeGreaterThan(50)
})

import { createHash, randomUUID } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { get, type IncomingMessage } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { unauthenticatedCode } from '@synod/client-protocol'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { AccessDocument } from '../../src/command-line/access/access-document.ts'
import { AccessFile } from '../../src/node/access/access-file.ts'
import { anyone, Caller } from '../../src/node/access/caller.ts'
import { permittedStore } from '../../src/node/access/permitted-store.ts'
import { everything } from '../../src/node/access/rights.ts'
import { call } from '../connection/records.ts'
import { FrameClient } from '../connection/frame-client.ts'
import { openSoloNode, type SoloNode } from '../connection/solo-node.ts'
import { ask, post, ScriptedStore, storedWith, type Answer } from '../http/served.ts'

const folder = mkdtempSync(join(tmpdir(), 'synod-access-'))
const file = join(folder, 'access.json')
const hash = (token: string): string => `sha256:${createHash('sha256').update(token).digest('hex')}`
const names = {
  admin: { tokens: [hash('of-admin')], read: [''], append: [''], manage: [''], groups: [''], monitor: true, operate: true },
  orders: { tokens: [hash('of-orders')], read: ['order-'], append: ['order-'], groups: ['orders-'] },
}
const bearer = (token: string): Record<string, string> => ({ authorization: `Bearer ${token}` })

let node: SoloNode
beforeAll(async () => {
  writeFileSync(file, JSON.stringify({ names }))
  node = await openSoloNode({ accessFile: file })
  for (const stream of ['order-1', 'invoice-1']) expect(await append(stream, bearer('of-admin'))).toMatchObject({ status: 201 })
})
afterAll(async () => {
  await node?.close()
  rmSync(folder, { recursive: true })
})

function append(stream: string, headers: Record<string, string> = {}): Promise<Answer> {
  return post(`${node.url}/append`, JSON.stringify({ writes: [{ stream, events: [{ type: 'Added', data: {} }] }] }), headers)
}

function loadAccessFile(path: string): void {
  new AccessFile({ path, cluster: '', passes: { holderOf: () => Promise.resolve(undefined) }, warn: () => undefined }).close()
}

test('the examples of docs/security.md are valid', () => {
  const page = readFileSync(join(import.meta.dirname, '../../../../docs/security.md'), 'utf8')
  const examples = [...page.matchAll(/^```json\n(.*?)^```/gms)].map(([, text = '']) => text)
  const path = join(folder, 'example.json')
  expect(examples).toHaveLength(2)
  for (const example of examples) {
    // docs/security.md abbreviates the hashes of tokens, so put in full-length ones.
    writeFileSync(
      path,
      example.replaceAll(/sha256:\w+…/g, () => hash(randomUUID())),
    )
    loadAccessFile(path)
  }
})

// On Linux, reading the beginning of /proc/self/mem always fails with EIO.
test.skipIf(process.platform !== 'linux')('the advice for an access file that cannot be read fits the error', () => {
  expect(() => loadAccessFile('/proc/self/mem')).toThrow(/cannot be read \(EIO\): EIO: i\/o error, read$/)
  expect(() => loadAccessFile(join(folder, 'absent.json'))).toThrow(/\(ENOENT\): create it with "synod access"$/)
})

test('an access file is refused if a prefix is not well-formed Unicode', () => {
  const path = join(folder, 'surrogate.json')
  writeFileSync(path, JSON.stringify({ names: { orders: { read: ['order-', '\ud83d'] } } }))
  expect(() => loadAccessFile(path)).toThrow(/unpaired UTF-16 surrogate\s+→ at names.orders.read\[1]/)
})

test('a caller that may not read any stream gets an error that says so when it lists streams', async () => {
  const store = permittedStore(new ScriptedStore(), new Caller({ name: 'writer', rights: { ...everything, read: [] } }))
  await expect(store.listStreams({ limit: 1, consistency: 'local' })).rejects.toThrow('writer may not read any stream')
})

test('a request without a credential is refused, except for the readiness check of a load balancer', async () => {
  expect(await ask(`${node.url}/events`)).toMatchObject({ status: 401, body: { code: 'unauthenticated' } })
  expect(await append('order-1')).toMatchObject({ status: 401 })
  expect(await ask(`${node.url}/events`, { headers: bearer('of-nobody') })).toMatchObject({ status: 401 })
  expect(await ask(`${node.url}/health/ready`)).toMatchObject({ status: 200 })
})

test('each way to authenticate has its own header, because Java’s HttpClient reads only the start of a header', async () => {
  const response = await new Promise<IncomingMessage>((resolve) => get(`${node.url}/events`, { agent: false }, resolve))
  expect(response.resume().headersDistinct['www-authenticate']).toEqual(['Bearer', 'Basic realm="synod"'])
})

test('a client connection without a credential is closed with the reason', async () => {
  const client = await FrameClient.connect(node.port, { reads: false })
  client.webSocket.resume()
  expect(await client.closed).toMatchObject({
    code: unauthenticatedCode,
    reason: expect.stringContaining('requires authentication') as string,
  })
  const known = await FrameClient.connect(node.port, { token: 'of-orders' })
  known.send(call(1, 'streamInfo', { stream: 'invoice-1', consistency: 'local' }))
  expect(await known.next('refused')).toMatchObject({ code: 'forbidden' })
  await known.close()
})

test('a client connection uses its own token, not a password that the browser remembers', async () => {
  const headers = { authorization: `Basic ${btoa(':of-admin')}` }
  await using client = await FrameClient.connect(node.port, { token: 'of-orders', headers })
  client.send(call(1, 'streamInfo', { stream: 'invoice-1', consistency: 'local' }))
  await expect.poll(() => client.messages).toContainEqual(expect.objectContaining({ code: 'forbidden' }))
  expect(await ask(`${node.url}/streams/invoice-1`, { headers })).toMatchObject({ status: 200 })
})

test('a caller with rights to some streams cannot see any other stream', async () => {
  const orders = bearer('of-orders')
  const streamsOf = ({ body }: Answer): unknown => (body.events as { stream: string }[]).map(({ stream }) => stream)
  expect(streamsOf(await ask(`${node.url}/events`, { headers: orders }))).toEqual(['order-1'])
  expect(streamsOf(await ask(`${node.url}/events`, { headers: bearer('of-admin') }))).toEqual(['order-1', 'invoice-1'])
  expect(await ask(`${node.url}/events?prefix=invoice-`, { headers: orders })).toMatchObject({ status: 403, body: { code: 'forbidden' } })
  expect(await ask(`${node.url}/streams/invoice-1`, { headers: orders })).toMatchObject({ status: 403 })
  expect((await ask(`${node.url}/streams`, { headers: orders })).body.streams).toMatchObject([{ stream: 'order-1' }])
  expect(await append('invoice-1', orders)).toMatchObject({
    status: 403,
    body: { message: expect.stringContaining('orders may not append to stream "invoice-1"') },
  })
})

test('an empty prefix lists streams by their last change, as it does without an access file', async () => {
  const admin = bearer('of-admin')
  await append('zebra-1', admin)
  expect((await ask(`${node.url}/streams?prefix=&limit=1`, { headers: admin })).body.streams).toMatchObject([{ stream: 'zebra-1' }])
})

test('an event says who appended it', async () => {
  await append('order-2', bearer('of-orders'))
  const { body } = await ask(`${node.url}/streams/order-2`, { headers: bearer('of-admin') })
  expect(body.events).toMatchObject([{ principal: 'orders' }])
})

test('revoking a token closes the connection that uses it, without a restart of the node', async () => {
  const client = await FrameClient.connect(node.port, { token: 'of-orders' })
  const other = await FrameClient.connect(node.port, { token: 'of-admin' })
  writeFileSync(file, JSON.stringify({ names: { ...names, orders: { ...names.orders, tokens: [hash('another')] } } }))
  expect(await client.closed).toMatchObject({ code: unauthenticatedCode })
  await vi.waitFor(
    async () => expect(await ask(`${node.url}/events`, { headers: bearer('another') })).toMatchObject({ status: 200 }),
    10_000,
  )
  expect(await ask(`${node.url}/events`, { headers: bearer('of-orders') })).toMatchObject({ status: 401 })
  // The connection that uses another token stays open.
  other.send({ kind: 'ping' })
  await other.next('pong')
  await other.close()
})

test.each(['consume', 'parked'])('the events that a group hands out by %s count towards bytesPerSecond', async (how) => {
  const store = new ScriptedStore()
  const event = { ...storedWith(Buffer.alloc(1_000_000, '1')), partition: 0, attempt: 1 }
  store.groups.onParked = async () => [{ event, partition: 0, attempts: 1, reason: 'failed' }]
  store.groups.onConsume = async function* () {
    yield { kind: 'events', generation: 1, events: [event] }
  }
  const { groups } = permittedStore(store, new Caller({ name: 'mailer', rights: everything, bytesPerSecond: 1000 }))
  await (how === 'parked' ? groups.parked('g', { limit: 1 }) : Array.fromAsync(groups.consume('g', {}).messages()))
  await expect(groups.get('g')).rejects.toMatchObject({ code: 'busy' })
})

test("the last event in a stream's description counts towards bytesPerSecond", async () => {
  const store = new ScriptedStore()
  const lastEvent = storedWith(Buffer.alloc(1_000_000, '1'))
  store.onStreamInfo = async () => ({ stream: 's', firstRevision: 0, lastRevision: 0, length: 1, lastEvent })
  const permitted = permittedStore(store, new Caller({ name: 'mailer', rights: everything, bytesPerSecond: 1000 }))
  await permitted.streamInfo('s', { consistency: 'local' })
  await expect(permitted.streamInfo('s', { consistency: 'local' })).rejects.toMatchObject({ code: 'busy' })
})

test('each step of a search that skips events the caller may not read counts towards requestsPerSecond', async () => {
  vi.useFakeTimers({ toFake: ['performance'] })
  onTestFinished(() => void vi.useRealTimers())
  const store = new ScriptedStore()
  store.onQuery = async () => ({ events: [], considered: store.queries.length * 100, isEnd: store.queries.length === 50 })
  const caller = new Caller({ name: 'orders', rights: { ...everything, read: ['order-'] }, requestsPerSecond: 3 })
  const read = permittedStore(store, caller).readAll({ limit: 1, consistency: 'local' })
  await expect(read).rejects.toMatchObject({ code: 'busy', details: { considered: 300 } })
})

test('a group with a category is refused with advice that works, if the caller may only read a prefix', async () => {
  const rights = { ...everything, read: ['order-'] }
  const { groups } = permittedStore(new ScriptedStore(), new Caller({ name: 'orders', rights }))
  await expect(groups.put('g', { filter: { categories: ['order'] } })).rejects.toThrow(/not limited to "prefixes" that it may read/)
  await groups.put('g', { filter: { prefixes: ['order-'] } })
})

test('a consumer does not learn the names of other streams if its group is replaced while it joins', async () => {
  const admin = node.life.store(anyone).groups
  const { groups } = node.life.store(new Caller({ name: 'orders', rights: { ...everything, read: ['order-'] } }))
  await admin.put('replaced', { filter: { prefixes: ['order-'] } })
  const consumed = Array.fromAsync(groups.consume('replaced', {}).messages()).catch((error: unknown) => error)
  await Promise.all([admin.delete('replaced'), admin.put('replaced', { filter: { prefixes: ['invoice-'] } })])
  expect(await consumed).toMatchObject({ code: 'forbidden', message: expect.not.stringContaining('invoice') })
})

test('a request that is refused because of bytesPerSecond does not count towards requestsPerSecond', () => {
  vi.useFakeTimers({ toFake: ['performance'] })
  onTestFinished(() => void vi.useRealTimers())
  const caller = new Caller({ name: 'mailer', rights: everything, requestsPerSecond: 3, bytesPerSecond: 1000 })
  caller.spend(1001)
  for (let retry = 0; retry < 5; retry++) expect(() => caller.spend(1)).toThrow('has reached its limit')
  vi.advanceTimersByTime(10)
  expect(() => [caller.spend(1), caller.spend(1)]).not.toThrow()
})

test.each(['a stream', 'parked events'])('parallel reads of %s count towards bytesPerSecond in full', async (what) => {
  vi.useFakeTimers({ toFake: ['performance'] })
  onTestFinished(() => void vi.useRealTimers())
  const store = new ScriptedStore()
  const event = storedWith(Buffer.alloc(1000, '1'))
  store.onRead = async () => [event]
  store.groups.onParked = async () => [{ event, partition: 0, attempts: 1, reason: 'failed' }]
  const permitted = permittedStore(store, new Caller({ name: 'orders', rights: everything, bytesPerSecond: 1000 }))
  const read = (): Promise<unknown> =>
    what === 'a stream' ? permitted.readStream('s', { limit: 1, consistency: 'local' }) : permitted.groups.parked('g', { limit: 1 })
  await Promise.all(Array.from({ length: 100 }, read))
  vi.advanceTimersByTime(90_000)
  await expect(read()).rejects.toMatchObject({ code: 'busy' })
})

test('a long replay locks a name out for at most ten seconds after it has ended', () => {
  vi.useFakeTimers({ toFake: ['performance'] })
  onTestFinished(() => void vi.useRealTimers())
  const caller = new Caller({ name: 'mailer', rights: everything, bytesPerSecond: 1000 })
  caller.chargeDelivered([storedWith(Buffer.alloc(1_000_000, '1'))])
  vi.advanceTimersByTime(9_900)
  expect(() => caller.spend(0)).toThrow('has reached its limit')
  vi.advanceTimersByTime(200)
  expect(() => caller.spend(0)).not.toThrow()
})

test("a page holds at most one second's worth of bytesPerSecond", async () => {
  const store = new ScriptedStore()
  const reads = [vi.spyOn(store, 'readStream'), vi.spyOn(store, 'readAll'), vi.spyOn(store, 'query')]
  const permitted = permittedStore(store, new Caller({ name: 'mailer', rights: everything, bytesPerSecond: 100_000 }))
  const options = { limit: 1000, consistency: 'local' } as const
  await permitted.readStream('s', options)
  await permitted.readAll({ ...options, bytesMax: 8_000_000 })
  await permitted.query({ ...options, bytesMax: 500, filter: {} })
  expect(reads.map(({ mock }) => mock.lastCall?.at(-1))).toMatchObject([{ bytesMax: 100_000 }, { bytesMax: 100_000 }, { bytesMax: 500 }])
})

test('idle time does not add to a bytesPerSecond allowance that is already full', () => {
  vi.useFakeTimers({ toFake: ['performance'] })
  onTestFinished(() => void vi.useRealTimers())
  const caller = new Caller({ name: 'mailer', rights: everything, bytesPerSecond: 1000 })
  vi.advanceTimersByTime(3_600_000)
  caller.chargeDelivered([storedWith(Buffer.alloc(10_000, '1'))])
  expect(() => caller.spend(0)).toThrow('has reached its limit')
  vi.advanceTimersByTime(10_000)
  expect(() => caller.spend(0)).not.toThrow()
})

test('an access file may begin with a byte order mark, because some editors on Windows add one', () => {
  const path = join(folder, 'marked.json')
  writeFileSync(path, `\uFEFF${JSON.stringify({ names })}`)
  expect(() => loadAccessFile(path)).not.toThrow()
  expect([...new AccessDocument(path).names.keys()]).toEqual(['admin', 'orders'])
})

test('an invalid access file changes no rights, and a later revocation still works', async () => {
  const path = join(folder, 'renewed.json')
  const write = (all: object): void => writeFileSync(path, JSON.stringify({ names: all }))
  write(names)
  const warn = vi.fn<(message: string) => void>()
  const access = new AccessFile({ path, cluster: '', passes: { holderOf: async () => undefined }, warn })
  onTestFinished(() => access.close())
  const request = { headers: bearer('of-orders') } as never
  const caller = await access.identify(request)
  write({ ...names, other: { ...names.admin, tokens: names.orders.tokens } })
  await vi.waitFor(() => expect(warn).toHaveBeenCalledWith(expect.stringMatching(/same token.*stay in force/)), 30_000)
  expect(await access.identify(request)).toBe(caller)
  write({ admin: names.admin })
  await expect.poll(() => caller.ended.aborted).toBe(true)
})

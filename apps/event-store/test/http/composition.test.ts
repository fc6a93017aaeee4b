/**
 * Runs the HTTP layer on the real event store, machine and log in one process. Only the disks and the network between
 * nodes are simulated, in memory.
 */
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { pino } from 'pino'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { nodeConfigSchema } from '../../src/config/node-config.ts'
import { composeNode } from '../../src/node/compose-node.ts'
import { initStore } from '../../src/node/found-store.ts'
import { openHttpServer, type HttpServer } from '../../src/node/http/http-server.ts'
import { NodeFacade } from '../../src/node/node-facade.ts'
import type { OpenNode } from '../../src/node/open-node.ts'
import { soloConfig } from '../fixtures/solo-config.ts'
import { ask, post } from './served.ts'

const solo = join(import.meta.dirname, '../fixtures/solo-loglet.ts')

function configOf(disk: string, consensus = { package: solo, options: {} }) {
  return nodeConfigSchema.parse(soloConfig(disk, { consensus }))
}

async function open(
  disk: string,
  consensus?: { package: string; options: Record<string, unknown> },
  isFounded = true,
): Promise<{ url: string; close(): Promise<void> }> {
  const config = configOf(disk, consensus)
  if (isFounded) await initStore(config, import.meta.filename)
  const life = new NodeFacade(config)
  const failed: Error[] = []
  const node: OpenNode = await composeNode(config, import.meta.filename, {
    onFailure: (error) => failed.push(error),
    warn: () => undefined,
  })
  life.started(node)
  const http: HttpServer = await openHttpServer({
    host: '127.0.0.1',
    port: 0,
    node: life,
    limits: config.limits,
    logger: pino({ level: 'silent' }),
  })
  const url = `http://127.0.0.1:${http.port}`
  return {
    url,
    async close() {
      await http.close()
      await node.close()
      expect(failed).toEqual([])
    },
  }
}

describe.each([
  ['a custom loglet', undefined],
  ['Multi-Paxos', { package: '@synod/consensus-paxos', options: { mode: 'multi' } }],
  ['basic Paxos', { package: '@synod/consensus-paxos', options: { mode: 'basic' } }],
])('one node in one process with %s', (name, consensus) => {
  let node: Awaited<ReturnType<typeof open>>
  const at = (path: string): string => node.url + path
  const one = (data: unknown, more: object = {}): string => JSON.stringify([{ type: 'A', data, ...more }])
  beforeAll(async () => {
    node = await open(name, consensus)
    await vi.waitFor(async () => expect((await ask(at('/health/ready'))).status).toBe(200), 10_000)
  })
  afterAll(() => node?.close())

  test('reading an empty store succeeds, but reading a missing stream does not', async () => {
    expect(await ask(at('/events'))).toMatchObject({ status: 200, body: { events: [] } })
    expect(await ask(at('/events?direction=backward'))).toMatchObject({ status: 200, body: { events: [] } })
    expect(await ask(at('/streams/nope'))).toMatchObject({ status: 404, body: { code: 'stream_not_found' } })
    expect(await ask(at('/streams/nope?consistency=local'))).toMatchObject({ status: 404, body: { code: 'stream_not_found' } })
  })

  test('events can be read forward, backward and beyond the end', async () => {
    for (let n = 0; n < 5; n++)
      expect((await post(at('/streams/s'), one({ n }))).body).toEqual({ position: n + 1, revision: n, revisions: [n] })
    const revisions = async (query: string): Promise<unknown[]> => {
      const { status, body } = await ask(at(`/streams/s${query}`))
      expect(status).toBe(200)
      return (body.events as { revision: number }[]).map(({ revision }) => revision)
    }
    expect(await revisions('')).toEqual([0, 1, 2, 3, 4])
    expect(await revisions('?from=3')).toEqual([3, 4])
    expect(await revisions('?from=5')).toEqual([])
    expect(await ask(at('/streams/s?from=9007199254740991'))).toMatchObject({ status: 409, body: { code: 'unknown_position' } })
    expect(await revisions('?direction=backward&limit=2')).toEqual([4, 3])
    expect(await revisions('?direction=backward&from=1')).toEqual([1, 0])
    expect(await revisions('?direction=backward&from=5&limit=1')).toEqual([4])
    const positions = async (query: string): Promise<unknown[]> =>
      ((await ask(at(`/events${query}`))).body.events as { position: number }[]).map(({ position }) => position)
    expect(await positions('?from=0&limit=2')).toEqual([1, 2])
    expect(await positions('?from=1&limit=2')).toEqual([1, 2])
    expect(await positions('?direction=backward&from=2')).toEqual([2, 1])
    expect(await positions('?from=6')).toEqual([])
  })

  test('an append is atomic and returns the place of its last event', async () => {
    const body = JSON.stringify([1, 2, 3].map((data) => ({ type: 'A', data })))
    const appended = await post(at('/streams/batch'), body)
    expect(appended.body).toMatchObject({ revision: 2 })
    // Only the store refuses the reserved type of the second event. The first event must not be written either.
    const partlyValid = JSON.stringify(['A', '$x'].map((type) => ({ type, data: 4 })))
    expect((await post(at('/streams/batch'), partlyValid)).status).toBe(400)
    expect((await ask(at('/streams/batch'))).body.events).toMatchObject([
      { data: 1 },
      { data: 2 },
      { data: 3, position: appended.body.position },
    ])
  })

  test.each([
    ['noStream', 409],
    ['0', 409],
    ['9007199254740991', 409],
    ['1', 201],
    ['streamExists', 201],
    ['any', 201],
  ])('an append with expected=%s to a stream at revision 1 gets %i', async (expected, status) => {
    const stream = `expected-${expected}`
    await post(at(`/streams/${stream}`), JSON.stringify([1, 2].map((data) => ({ type: 'A', data }))))
    const answer = await post(at(`/streams/${stream}?expected=${expected}`), one(1))
    expect(answer.status).toBe(status)
    if (status === 409) {
      expect(answer.body).toMatchObject({
        code: 'wrong_expected_revision',
        violations: [{ expected: /\d/.test(expected) ? Number(expected) : expected, actual: 1 }],
      })
    }
  })

  test('expecting streamExists for a missing stream gets 409 with the actual revision noStream', async () => {
    const answer = await post(at('/streams/none?expected=streamExists'), one(1))
    expect(answer).toMatchObject({
      status: 409,
      body: { code: 'wrong_expected_revision', violations: [{ expected: 'streamExists', actual: 'noStream' }] },
    })
  })

  test('a retry with the same idempotency key gets the same answer, and another request cannot reuse the key', async () => {
    const headers = { 'idempotency-key': randomUUID() }
    const first = await post(at('/streams/keyed?expected=noStream'), one(1), headers)
    expect(first.status).toBe(201)
    expect(await post(at('/streams/keyed?expected=noStream'), one(1), headers)).toMatchObject({ status: 201, body: first.body })
    expect(await post(at('/streams/keyed'), one(2), headers)).toMatchObject({ status: 409, body: { code: 'idempotency_key_reused' } })
  })

  test('repeating all event ids is a retry, but repeating only some is a conflict', async () => {
    const [a, b] = [randomUUID(), randomUUID()]
    const first = await post(at('/streams/ids?expected=noStream'), one(1, { id: a }))
    expect(await post(at('/streams/ids?expected=noStream'), one(1, { id: a.toUpperCase() }))).toMatchObject({
      status: 201,
      body: first.body,
    })
    const partly = JSON.stringify([a, b].map((id) => ({ id, type: 'A', data: 1 })))
    expect(await post(at('/streams/ids'), partly)).toMatchObject({ status: 409, body: { code: 'event_id_conflict' } })
  })

  test('bytes are returned under their own keys, and JSON is not mistaken for them', async () => {
    const bytes = {
      type: 'A',
      contentType: 'image/png',
      dataBase64: 'AP8=',
      metadataContentType: 'text/plain; charset=utf-8',
      metadataBase64: 'aGk=',
    }
    const text = { type: 'B', data: 'AP8=', metadata: { contentType: 'image/png' } }
    expect((await post(at('/streams/bytes'), JSON.stringify([bytes, text]))).status).toBe(201)
    const { body } = await ask(at('/streams/bytes'))
    const given = { id: expect.any(String) as string, recordedAt: expect.any(String) as string, stream: 'bytes', tags: [] }
    expect(body.events).toEqual([
      { ...given, ...bytes, revision: 0, position: expect.any(Number) as number },
      { ...given, ...text, revision: 1, position: expect.any(Number) as number },
    ])
  })

  test.each([
    ['an invalid content type', '/streams/s', '[{"type":"A","dataBase64":"","contentType":"png"}]', 400, 'invalid_argument'],
    ['JSON as bytes', '/streams/s', '[{"type":"A","dataBase64":"e30=","contentType":"application/json"}]', 400, 'invalid_argument'],
    ['an event of more than 1 MiB', '/streams/s', one('x'.repeat(1_048_600)), 413, 'too_large'],
    ['a stream name of more than 512 bytes', `/streams/${'x'.repeat(513)}`, one(1), 413, 'too_large'],
    ['a reserved stream name', '/streams/%24system', one(1), 400, 'invalid_argument'],
    ['a reserved type', '/streams/s', JSON.stringify([{ type: '$x', data: 1 }]), 400, 'invalid_argument'],
    ['65 tags', '/streams/s', one(1, { tags: Array.from({ length: 65 }, String) }), 413, 'too_large'],
    ['no stream name', '/streams/', one(1), 400, 'invalid_argument'],
  ])('an append with %s is refused', async (_what, path, body, status, code) => {
    expect(await post(at(path), body)).toMatchObject({ status, body: { code } })
  })

  test.each(['a\u0000b', 'a/b', '../x', '100%', '🛩', ' ', '"', 'a\nb'])('a stream may be called %j', async (stream) => {
    const path = `/streams/${encodeURIComponent(stream)}`
    expect((await post(at(path), one({ stream }, { metadata: { m: stream }, tags: [stream] }))).status).toBe(201)
    expect((await ask(at(path))).body).toMatchObject({ events: [{ stream, data: { stream }, metadata: { m: stream }, tags: [stream] }] })
  })

  test('data is returned byte for byte', async () => {
    const data = '{"n": 12345678901234567890, "s": "\\u0000\\ud800 ü", "d": 1.0}'
    await post(at('/streams/bytes'), `[{"type":"A","data":${data}}]`)
    expect(await (await fetch(at('/streams/bytes'))).text()).toContain(`"data":${data},`)
  })

  test('a subscription gets concurrently appended events once and in order', async () => {
    const controller = new AbortController()
    const response = await fetch(at('/streams/followed/subscription'), { signal: controller.signal })
    const appending = Promise.all(Array.from({ length: 50 }, (_, n) => post(at('/streams/followed'), one(n))))
    let text = ''
    for await (const chunk of response.body?.pipeThrough(new TextDecoderStream()) ?? []) {
      text += chunk
      if (text.split('event: event').length === 51 && text.endsWith('\n\n')) break
    }
    await appending
    expect([...text.matchAll(/"revision":(\d+)/g)].map(([, revision]) => Number(revision))).toEqual(Array.from({ length: 50 }, (_, n) => n))
    expect(text).toContain('event: caughtUp')
    controller.abort()
  })
})

test('without a genesis record, the node keeps running and answers 503 with the reason', async () => {
  const node = await open('never founded', undefined, false)
  for (const path of [
    '/health/ready',
    '/events',
    '/events?consistency=local',
    '/streams/s?consistency=local',
    '/events/subscription',
    '/audit',
  ]) {
    const { status, body, headers } = await ask(node.url + path)
    expect({ path, status, code: body.code, retry: headers.get('retry-after') }).toEqual({
      path,
      status: 503,
      code: 'unavailable',
      retry: '1',
    })
    expect(body.message).toMatch(/wiped/)
  }
  // A node that has no log cannot tell whether a checkpoint is from another log.
  expect((await ask(`${node.url}/events/subscription`, { headers: { 'last-event-id': '1@0c' } })).status).toBe(503)
  expect((await post(`${node.url}/streams/s`, '[{"type":"A","data":1}]')).status).toBe(503)
  expect(await ask(`${node.url}/cluster`)).toMatchObject({
    status: 200,
    body: { leader: null, nodes: [{ state: 'wiped', pid: process.pid }] },
  })
  expect((await ask(`${node.url}/health/live`)).status).toBe(200)
  await node.close()
})

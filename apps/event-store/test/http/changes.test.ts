/**
 * Tests cluster changes over HTTP: which change is passed on to the log, and what the answer is if the change takes a
 * long time.
 */
import { LogError, StoreError } from '@synod/log'
import { TransportError } from '@synod/transport'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { Audit } from '../../src/node/access/audit.ts'
import { ask, configuration, post, serve, type Served } from './served.ts'

let served: Served
beforeAll(async () => void (served = await serve()))
afterAll(() => served?.close())

const address = { address: '10.0.0.4:7001', url: 'http://10.0.0.4:2113' }

test.each([
  ['switch', { consensus: 'x' }, { kind: 'switch', protocol: 'x' }],
  [
    'switch',
    { consensus: 'x', options: { b: 1, a: [2] }, acceptDurability: 'external' },
    { kind: 'switch', protocol: 'x', protocolOptions: '{"b":1,"a":[2]}', acceptDurability: 'external' },
  ],
  ['members', { add: { id: 'n4', ...address } }, { kind: 'add', node: 'n4', ...address }],
  ['members', { replace: 'n3' }, { kind: 'replace', node: 'n3' }],
  ['members', { remove: 'n3' }, { kind: 'remove', node: 'n3' }],
  ['members', { force: { without: ['n2', 'n3'] } }, { kind: 'force', without: ['n2', 'n3'] }],
  ['members', { force: {} }, { kind: 'force', without: [] }],
])('POST /cluster/%s with %j requests the matching change', async (path, body, change) => {
  expect(await post(`${served.operatingUrl}/cluster/${path}`, JSON.stringify(body))).toMatchObject({ status: 200, body: configuration })
  expect(served.changes.at(-1)).toEqual(change)
})

test.each([
  ['switch', '{}', /consensus/],
  ['switch', '{"consensus":"x","acceptDurability":"none"}', /acceptDurability/],
  ['switch', '{"consensus":"x","options":[]}', /options/],
  ['switch', '{"consensus":"x","option":{}}', /^the body: has the unknown key "option"$/],
  ['members', '{}', /one of add, replace, remove and force/],
  ['members', '{"add":{"id":"n4"}}', /add\.address/],
  ['members', '{"add":{"id":"N 4","address":"a:1","url":"http://a"}}', /add\.id/],
  ['members', '{"add":{"id":"n4","address":"a:1","url":"http://ada:hunter2@n4:2113"}}', /add\.url.*no user name or password/],
  ['members', '{"add":{"id":"n4","address":"nats://ada:hunter2@nats:4222/n4","url":"http://a"}}', /add\.address.*no user name or password/],
  ['members', '{"replace":"n3","remove":"n3"}', /one of add, replace, remove and force/],
  ['members', '{"force":{"without":"n3"}}', /force\.without/],
  ['members', '{"add":{"id":"n4","address":"a:1","url":"http://a/?b"}}', /add\.url.*no query/],
  ['switch', '{"consensus":"\\ud800"}', /consensus.*surrogate/],
  ['members', '{"add":{"id":"n4","address":"a\\ud800:1","url":"http://a"}}', /add\.address.*surrogate/],
  ['members', '{"add":{"id":"n4","address":"a:1","url":"http://a/\\ud800"}}', /add\.url.*surrogate/],
])('%s %s is refused with the name of the field, and does not reach the log', async (path, body, message) => {
  const before = served.changes.length
  const answer = await post(`${served.operatingUrl}/cluster/${path}`, body)
  expect(answer).toMatchObject({ status: 400, body: { code: 'invalid_argument', message: expect.stringMatching(message) as string } })
  expect(served.changes).toHaveLength(before)
})

test('an address that the transport refuses is an invalid argument', async () => {
  served.onReconfigure = () => Promise.reject(new TransportError('invalid_options', 'no host:port'))
  const answer = await post(`${served.operatingUrl}/cluster/members`, JSON.stringify({ add: { id: 'n4', ...address } }))
  expect(answer).toMatchObject({ status: 400, body: { code: 'invalid_argument', message: 'add.address: no host:port' } })
})

test.each([
  { code: 'disk_full', why: 'the disk is full', message: 'the store of this node has failed: the disk is full' },
  { code: 'closed', why: 'the store is closed', message: 'this node is stopping or restarting: ask another node' },
] as const)('a request gets 503 if the store reports $code, and does not count as a bug', async ({ code, why, message }) => {
  served.onReconfigure = () => Promise.reject(new StoreError(code, why))
  const answer = await post(`${served.operatingUrl}/cluster/members`, '{"force":{}}')
  expect(answer).toMatchObject({ status: 503, body: { code: 'unavailable', message } })
})

test('a change that takes long is answered within eight seconds, with its progress', async () => {
  served.onReconfigure = (signal) =>
    new Promise((_, reject) => {
      signal.addEventListener('abort', () => reject(new LogError('unavailable', 'n3 is 700 slots behind')))
    })
  const askedAt = performance.now()
  const answer = await post(`${served.operatingUrl}/cluster/members`, '{"replace":"n3"}')
  expect(answer).toMatchObject({ status: 503, body: { code: 'unavailable', message: 'n3 is 700 slots behind' } })
  expect(performance.now() - askedAt).toBeLessThan(8000)
})

test('a change is answered with its progress when the node stops', async () => {
  await using stopping = await serve()
  const { promise: begun, resolve: begin } = Promise.withResolvers<void>()
  stopping.onReconfigure = (signal) =>
    new Promise((_, reject) => {
      signal.addEventListener('abort', () => reject(new LogError('unavailable', 'n3 is 700 slots behind')))
      begin()
    })
  const answer = post(`${stopping.operatingUrl}/cluster/members`, '{"replace":"n3"}')
  await begun
  await Promise.all([stopping.close(), expect(answer).resolves.toMatchObject({ status: 503, body: { message: 'n3 is 700 slots behind' } })])
})

test.each([
  ['POST', '/cluster/switch'],
  ['POST', '/cluster/members'],
  ['PUT', '/cluster/limits'],
  ['PATCH', '/cluster/limits'],
  ['GET', '/metrics'],
])('%s %s at the client port is refused with the right address', async (method, path) => {
  const before = served.changes.length
  const answer = await ask(`${served.url}${path}`, { method, ...(method !== 'GET' && { body: '{"consensus":"x"}' }) })
  expect(answer).toMatchObject({
    status: 403,
    body: { code: 'operated_elsewhere', operating: served.operatingUrl, message: expect.stringContaining(served.operatingUrl) as string },
  })
  expect(served.changes).toHaveLength(before)
})

test.each(['{"__proto__":5}', '{"tagsMax":5,"unknown":5}'])('limits %s are refused, and nothing is set', async (body) => {
  const asked = vi.spyOn(served.store.limits, 'set')
  const answer = await ask(`${served.operatingUrl}/cluster/limits`, {
    method: 'PUT',
    body,
    headers: { 'content-type': 'application/json' },
  })
  expect(answer).toMatchObject({ status: 400, body: { code: 'invalid_argument' } })
  expect(asked).not.toHaveBeenCalled()
})

test('a request for a change is logged before the change begins, because it may complete after a 503', async () => {
  const operated = vi.fn<Audit['operated']>()
  await using own = await serve({}, { audit: { denied: () => undefined, operated } })
  own.onReconfigure = () => Promise.reject(new LogError('unavailable', `${operated.mock.calls.length} logged`))
  expect(await post(`${own.url}/cluster/members`, '{"remove":"n3"}')).toMatchObject({ status: 403 })
  expect(await post(`${own.operatingUrl}/cluster/members`, '{"remove":"n3"}')).toMatchObject({ status: 503, body: { message: '1 logged' } })
  expect(operated.mock.calls).toEqual([[{ name: '', address: '127.0.0.1', what: 'POST /cluster/members' }]])
})

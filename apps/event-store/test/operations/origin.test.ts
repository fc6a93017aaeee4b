/** Tests which requests a web page in a browser may send to a node that does not authenticate anyone. */
import { request } from 'node:http'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { nodeConfigSchema } from '../../src/config/node-config.ts'
import { serve, type Served } from '../http/served.ts'

let served: Served
beforeAll(async () => void (served = await serve({}, { otherMember: 'http://node-two:1' })))
afterAll(() => served?.close())

/** Returns the HTTP status and the error code. Uses `node:http`, because `fetch` cannot send all of these headers. */
function ask(method: string, path: string, headers: Record<string, string>, port = served.port): Promise<string> {
  return new Promise((resolve, reject) => {
    const sent = request({ port, host: '127.0.0.1', method, path, headers }, (response) => {
      let text = ''
      response.setEncoding('utf8').on('data', (chunk: string) => (text += chunk))
      response.on('end', () => {
        const { code } = (text.startsWith('{') ? JSON.parse(text) : {}) as { code?: string }
        resolve(`${response.statusCode} ${code ?? ''}`.trim())
      })
    })
    sent.on('error', reject)
    sent.end(method === 'POST' ? '[{"type":"A","data":1}]' : undefined)
  })
}

const own = (): string => `127.0.0.1:${served.port}`

describe('an append', () => {
  test.each([
    ['from curl', () => ({ 'content-type': 'application/x-www-form-urlencoded' })],
    ['from a service', () => ({ 'content-type': 'application/json', 'sec-fetch-mode': 'cors' })],
    ["from the user's own address bar", () => ({ 'sec-fetch-site': 'none' })],
    ['from a page served on this port', () => ({ origin: `http://${own()}`, 'sec-fetch-site': 'same-origin' })],
    ['from a page served by another member', () => ({ origin: 'http://node-two:1', 'sec-fetch-site': 'same-site' })],
  ])('%s is allowed', async (_who, headers) => {
    expect(await ask('POST', '/streams/s', headers())).toBe('201')
  })

  test.each([
    ['from a page on another site', { origin: 'https://elsewhere.example', 'content-type': 'text/plain' }],
    ['from a form without an origin', { origin: 'null', 'content-type': 'application/x-www-form-urlencoded' }],
    ['from a page on another port of localhost', { origin: 'http://localhost:5173', 'sec-fetch-site': 'same-site' }],
    ['from a page on another port of 127.0.0.1', { origin: 'http://127.0.0.1:3000' }],
    ['from a host name that only looks like this machine', { origin: 'http://localhost.elsewhere.example' }],
    ['from a page that hides its origin', { 'sec-fetch-site': 'cross-site' }],
    ['from a page on a sibling domain', { 'sec-fetch-site': 'same-site' }],
  ])('%s is refused', async (_who, headers) => {
    const before = served.store.appends.length
    expect(await ask('POST', '/streams/s', headers)).toBe('403 origin_not_allowed')
    expect(served.store.appends).toHaveLength(before)
  })
})

describe('a read', () => {
  test('from a page of another origin is refused, because even the timing would reveal which streams exist', async () => {
    expect(await ask('GET', '/streams/s', { 'sec-fetch-site': 'cross-site', 'sec-fetch-mode': 'no-cors' })).toBe('403 origin_not_allowed')
    expect(await ask('GET', '/events', { origin: 'http://localhost:5173', 'sec-fetch-site': 'same-site' })).toBe('403 origin_not_allowed')
  })

  test('is allowed if the user follows a link', async () => {
    const link = { 'sec-fetch-site': 'cross-site', 'sec-fetch-mode': 'navigate', 'sec-fetch-dest': 'document' }
    expect(await ask('GET', '/cluster', link)).toBe('200')
  })

  test.each(['iframe', 'frame', 'object', 'embed'])('into an <%s> is refused, because the page sees how it loads', async (element) => {
    const embedded = { 'sec-fetch-site': 'cross-site', 'sec-fetch-mode': 'navigate', 'sec-fetch-dest': element }
    expect(await ask('GET', '/streams/s', embedded)).toBe('403 origin_not_allowed')
  })
})

test('only pages of this cluster can open a client connection', async () => {
  const key = Buffer.alloc(16).toString('base64')
  const upgrade = { connection: 'Upgrade', upgrade: 'websocket', 'sec-websocket-version': '13', 'sec-websocket-key': key }
  for (const origin of ['https://elsewhere.example', 'http://localhost:5173'])
    expect(await ask('GET', '/connection', { ...upgrade, origin, 'sec-fetch-mode': 'navigate' })).toBe('403 origin_not_allowed')
  expect(await ask('GET', '/connection', { ...upgrade, host: 'elsewhere.example' })).toBe('403 host_not_allowed')
})

describe('a host name that could be used for DNS rebinding', () => {
  test.each(['elsewhere.example', 'elsewhere.example:2113', 'localhost.elsewhere.example', '127.0.0.1.elsewhere.example', 'x@127.0.0.1'])(
    '%j is refused on both ports',
    async (host) => {
      for (const port of [served.port, Number(new URL(served.operatingUrl).port)]) {
        expect(await ask('GET', '/cluster', { host }, port)).toBe('403 host_not_allowed')
        expect(await ask('POST', '/cluster/switch', { host, origin: `http://${host}` }, port)).toBe('403 host_not_allowed')
      }
    },
  )

  test.each(['localhost', 'LOCALHOST:2113', '127.0.0.1', '10.1.2.3:80', '[::1]', '[::1]:2113', 'node-two:1', 'node-two'])(
    '%s is not such a name',
    async (host) => {
      expect(await ask('GET', '/cluster', { host })).toBe('200')
    },
  )

  test('is allowed if the config lists it', async () => {
    await using listed = await serve({}, { hosts: ['events.internal'] })
    expect(await ask('GET', '/cluster', { host: 'events.internal:2113' }, listed.port)).toBe('200')
  })
})

test('pages of a listed origin may append', async () => {
  const http = nodeConfigSchema.shape.http
  expect(http.safeParse({ port: 1, origins: ['https://app.example/'] }).success).toBe(false)
  const { origins = [] } = http.parse({ port: 1, origins: ['https://app.example'] })
  await using listed = await serve({}, { origins })
  expect(await ask('POST', '/streams/s', { origin: 'https://app.example' }, listed.port)).toBe('201')
  expect(await ask('POST', '/streams/s', { origin: 'https://app.example:8443' }, listed.port)).toBe('403 origin_not_allowed')
})

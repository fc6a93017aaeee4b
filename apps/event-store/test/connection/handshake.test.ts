import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { request, type IncomingMessage } from 'node:http'
import type { Socket } from 'node:net'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { connectionPath, subprotocol, tokenSubprotocol } from '@synod/client-protocol'
import { post, serve, type Served } from '../http/served.ts'
import { FrameClient } from './frame-client.ts'

let served: Served
beforeAll(async () => void (served = await serve({}, { origins: ['https://app.example'] })))
afterAll(() => served.close())

const good = {
  connection: 'Upgrade',
  upgrade: 'websocket',
  'sec-websocket-version': '13',
  'sec-websocket-key': randomBytes(16).toString('base64'),
  'sec-websocket-protocol': subprotocol,
}

/** Returns the status of the answer, and its body if the handshake was refused. */
async function shake(
  headers: Record<string, string | undefined>,
  path = connectionPath,
): Promise<{ status: number; code?: unknown; message?: unknown }> {
  const all = Object.entries({ ...good, ...headers }).filter((entry): entry is [string, string] => entry[1] !== undefined)
  const asked = request({ port: served.port, host: '127.0.0.1', path, headers: Object.fromEntries(all), agent: false }).end()
  const answered = once(asked, 'response') as Promise<[IncomingMessage]>
  const upgraded = once(asked, 'upgrade') as Promise<[IncomingMessage, Socket]>
  answered.catch(() => {})
  upgraded.catch(() => {})
  const [response, socket] = await Promise.race([answered, upgraded])
  if (socket !== undefined) {
    socket.destroy()
    return { status: response.statusCode ?? 0 }
  }
  let body = ''
  for await (const chunk of response.setEncoding('utf8')) body += String(chunk)
  const { code, message } = JSON.parse(body) as { code: unknown; message: unknown }
  return { status: response.statusCode ?? 0, code, message }
}

describe('a handshake', () => {
  test('is accepted if it offers the subprotocol, alone or among others', async () => {
    expect(await shake({})).toEqual({ status: 101 })
    expect(await shake({ 'sec-websocket-protocol': `synod.v9, ${subprotocol}` })).toEqual({ status: 101 })
  })

  test('names the chosen subprotocol and no extension', async () => {
    await using client = await FrameClient.connect(served.port, { perMessageDeflate: true })
    expect(client.webSocket.protocol).toBe(subprotocol)
    expect(client.webSocket.extensions).toBe('')
  })

  test.each([
    ['no subprotocol', { 'sec-websocket-protocol': undefined }, 400, /offers none: this node speaks synod\.v1/],
    ['another subprotocol', { 'sec-websocket-protocol': 'synod.v2' }, 400, /offers "synod\.v2": this node speaks synod\.v1/],
    ['another subprotocol and a token', { 'sec-websocket-protocol': `synod.v2, ${tokenSubprotocol}abc` }, 400, /offers "synod\.v2": /],
    ['a malformed subprotocol', { 'sec-websocket-protocol': `${subprotocol}, a/b=` }, 400, /Sec-WebSocket-Protocol must be a list/],
    [
      'a repeated subprotocol',
      { 'sec-websocket-protocol': `${subprotocol}, ${subprotocol}` },
      400,
      /Sec-WebSocket-Protocol must be a list/,
    ],
    ['another version', { 'sec-websocket-version': '12' }, 400, /Sec-WebSocket-Version must be 13/],
    ['no key', { 'sec-websocket-key': undefined }, 400, /Sec-WebSocket-Key/],
    ['an invalid key', { 'sec-websocket-key': 'x' }, 400, /Sec-WebSocket-Key/],
    ['no upgrade', { upgrade: undefined, connection: 'close' }, 426, /WebSockets with subprotocol synod\.v1/],
    ['a Connection header that a proxy has changed', { connection: 'close' }, 426, /Connection: Upgrade.*proxy/],
    ['another upgrade', { upgrade: 'h2c' }, 426, /WebSockets with subprotocol synod\.v1/],
  ])('with %s is refused with the reason', async (_, headers, status, message) => {
    const answer = await shake(headers as Record<string, string | undefined>)
    expect(answer).toEqual({ status, code: 'invalid_argument', message: expect.stringMatching(message) as string })
  })

  test.each([`${connectionPath}?x=1`, `${connectionPath}?`, `http://localhost${connectionPath}`])('to %s is refused', async (url) => {
    expect(await shake({}, url)).toMatchObject({ status: 400, code: 'invalid_argument' })
  })

  test('on another path is an ordinary request', async () => {
    expect(await shake({}, '/nowhere')).toMatchObject({ status: 404, code: 'not_found' })
    expect(await shake({ upgrade: 'h2c' }, '/health/live')).toMatchObject({ status: 200 })
  })

  test('with a method other than GET gets 405', async () => {
    expect((await post(`${served.url}${connectionPath}`, '')).status).toBe(405)
  })
})

describe('a page in a browser', () => {
  test.each(['https://evil.example', 'http://127.0.0.1.evil.example', 'null', 'http://10.0.0.1:2113'])(
    'of %s gets no connection',
    async (origin) => {
      const answer = await shake({ origin })
      expect(answer).toMatchObject({ status: 403, code: 'origin_not_allowed', message: expect.stringContaining(origin) as string })
    },
  )

  test('of another site gets no connection, even without an origin', async () => {
    expect(await shake({ 'sec-fetch-site': 'cross-site' })).toMatchObject({ status: 403 })
  })

  test('gets no connection if its host name was rebound to this machine (DNS rebinding)', async () => {
    expect(await shake({ origin: 'http://rebound.example:2113', host: 'rebound.example:2113' })).toMatchObject({ status: 403 })
  })

  test('gets a connection if its origin is this port or is listed, but not from another port', async () => {
    for (const origin of [served.url, 'https://app.example']) expect(await shake({ origin })).toEqual({ status: 101 })
    expect(await shake({ origin: 'http://localhost:5173' })).toMatchObject({ status: 403 })
  })
})

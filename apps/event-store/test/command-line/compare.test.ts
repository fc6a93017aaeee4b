import { once } from 'node:events'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, test } from 'vitest'
import { runSynodHere } from './run-synod-here.ts'

/** Opens a server that answers like a node whose only event has this JSON text as its data. */
async function openNodeWith(data: string): Promise<Server> {
  const page = `{"events":[{"stream":"s","revision":0,"position":1,"id":"0a1b","type":"T","data":${data}}]}`
  const server = createServer((_, response) => response.end(page)).listen(0, '127.0.0.1')
  await once(server, 'listening')
  return server
}

test('compare distinguishes numbers that JavaScript rounds to the same value', async () => {
  await using one = await openNodeWith('9007199254740992')
  await using other = await openNodeWith('9007199254740993')
  const urls = [one, other].map((server) => `http://127.0.0.1:${(server.address() as AddressInfo).port}`)
  const { code, out } = await runSynodHere(['compare', ...urls, '--json'], urls)
  expect(out).toMatch(/"same":false,"position":1,.*9007199254740992.*9007199254740993/)
  expect(code).toBe(1)
})

test('compare says so if only one node has forgotten the data of an event', async () => {
  await using one = await openNodeWith('1')
  await using other = await openNodeWith('null,"forgotten":true')
  const urls = [one, other].map((server) => `http://127.0.0.1:${(server.address() as AddressInfo).port}`)
  const { out } = await runSynodHere(['compare', ...urls], urls)
  expect(out).toContain(`${urls[0]}: 1 s T 0a1b\n  ${urls[1]}: 1 s T 0a1b (forgotten)`)
})

test('compare continues where a node has run out of time among hidden events', async () => {
  await using one = await openNodeWith('1')
  await using other = createServer(({ url = '' }, response) => {
    const considered = url.includes('backward') ? 10 : 8
    if (url.includes('from=9&')) response.end('{"events":[{"stream":"s","revision":0,"position":9,"id":"0a1b","type":"T","data":1}]}')
    else response.writeHead(503).end(JSON.stringify({ code: 'unavailable', considered }))
  }).listen(0, '127.0.0.1')
  await once(other, 'listening')
  const urls = [one, other].map((server) => `http://127.0.0.1:${(server.address() as AddressInfo).port}`)
  expect((await runSynodHere(['compare', ...urls, '--timeout', '0.3'], urls)).out).toContain('the first difference is at position 1')
})

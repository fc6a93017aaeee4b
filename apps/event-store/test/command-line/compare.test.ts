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

test.for(['<html>Sign in</html>', '{}'])('compare says so if a URL answers with %s, which is not from a node', async (body) => {
  await using one = await openNodeWith('1')
  await using other = createServer((_, response) => response.end(body)).listen(0, '127.0.0.1')
  await once(other, 'listening')
  const urls = [one, other].map((server) => `http://127.0.0.1:${(server.address() as AddressInfo).port}`)
  const { code, err } = await runSynodHere(['compare', ...urls], urls)
  expect({ code, err }).toEqual({ code: 1, err: expect.stringMatching(/^error: \S+ did not answer like a Synod node: check the URL\n$/) })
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

/** Opens a server that answers like node n1 in a container, where the process id is always 1. */
async function openContainer(state: string, events: number): Promise<Server & { url: string }> {
  const all = Array.from({ length: events }, (_, at) => ({ stream: 's', revision: at, position: at + 1, id: '0a1b', type: 'T', data: 1 }))
  const node = { cluster: '00', id: 'n1', version: '0.1.0', pid: 1, operating: 'http://127.0.0.1:2213', state }
  const server = createServer(({ url = '' }, response) => {
    if (url === '/node') response.end(JSON.stringify({ ...node, decidedSlot: 0, appliedSlot: 0, position: events, appended: 0 }))
    else response.end(JSON.stringify({ events: url.includes('backward') ? all.slice(-1) : all }))
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  return Object.assign(server, { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` })
}

test('compare distinguishes an old copy in a container from its replacement, and says which of them has more events', async () => {
  await using old = await openContainer('diverged', 2)
  await using replacement = await openContainer('serving', 1)
  const compare = (...more: string[]) => runSynodHere(['compare', old.url, replacement.url, ...more], [])
  expect(await compare()).toMatchObject({ code: 0, out: `both have the same events up to position 1; ${old.url} has more\n` })
  expect(JSON.parse((await compare('--json')).out)).toEqual({ same: true, position: 1, hasMore: old.url })
})

test('compare with --from claims nothing about the positions that it skipped', async () => {
  await using old = await openContainer('diverged', 3)
  await using replacement = await openContainer('serving', 3)
  const compareFrom = (from: string) => runSynodHere(['compare', old.url, replacement.url, '--from', from], [])
  expect(await compareFrom('2')).toMatchObject({ code: 0, out: 'both have the same events from position 2 up to position 3\n' })
  expect(await compareFrom('4')).toMatchObject({ code: 2, out: '', err: expect.stringContaining('nothing was compared') })
})

test('compare says what to do if it cannot tell two copies of a node apart', async () => {
  await using one = await openContainer('serving', 1)
  await using other = await openContainer('serving', 1)
  const { code, err } = await runSynodHere(['compare', one.url, other.url], [])
  expect({ code, err }).toEqual({ code: 2, err: expect.stringMatching(/or copies of it.*another member/) as string })
})

/** Tests the client against a real node while the node's access file changes. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect, ForbiddenError, UnauthenticatedError, type Client } from '@synod/client'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { hashOfToken } from '../../src/node/access/token.ts'
import { openSoloNode, type SoloNode } from '../connection/solo-node.ts'

const folder = mkdtempSync(join(tmpdir(), 'synod-tokens-'))
const file = join(folder, 'access.json')
let token = 'first'
let node: SoloNode
let client: Client

function allow(...tokens: readonly string[]): void {
  const hashes = tokens.map(hashOfToken)
  writeFileSync(file, JSON.stringify({ names: { orders: { tokens: hashes, read: ['order-'], append: ['order-'], groups: ['orders'] } } }))
}

beforeAll(async () => {
  allow(token)
  node = await openSoloNode({ accessFile: file })
  client = connect({ nodes: [node.url], token: () => token })
})
afterAll(async () => {
  await client?.close()
  await node?.close()
  rmSync(folder, { recursive: true })
})

test('appends, subscriptions and consumers continue when the token is replaced', async () => {
  await client.groups.put('orders', { filter: { prefixes: ['order-'] } })
  const subscribed: unknown[] = []
  const consumed: unknown[] = []
  const ending = new AbortController()
  const subscribing = (async () => {
    for await (const message of client.subscribe({ signal: ending.signal }))
      if (message.kind === 'event') subscribed.push(message.event.data)
  })()
  const consuming = client.groups.handle('orders', async ({ data }) => void consumed.push(data), { signal: ending.signal })
  await client.append('order-1', { type: 'Added', data: 1 })
  await vi.waitFor(() => expect([subscribed, consumed]).toEqual([[1], [1]]), 20_000)
  token = 'second'
  allow(token)
  await vi.waitFor(() => expect(client.status().counters.connectionsLost).toBe(1), 20_000)
  await client.append('order-1', { type: 'Added', data: 2 })
  await vi.waitFor(
    () =>
      expect([subscribed, consumed]).toEqual([
        [1, 2],
        [1, 2],
      ]),
    20_000,
  )
  ending.abort()
  await Promise.allSettled([subscribing, consuming])
})

test('replacing the token while a handler is running does not count as a failed attempt', async () => {
  await client.append('order-2', { type: 'Added', data: 1 })
  await client.groups.put('orders-once', { filter: { prefixes: ['order-2'] }, partitions: 1, attemptsMax: 1 })
  const deliveries = client.groups.consume('orders-once')[Symbol.asyncIterator]()
  await deliveries.next()
  await expect.poll(async () => (await client.groups.get('orders-once')).why ?? '').toMatch(/handler started/)
  token = 'third'
  allow(token)
  await expect.poll(() => client.status().counters.connectionsLost).toBe(2)
  await expect.poll(async () => (await client.groups.get('orders-once')).generation).toBeGreaterThan(1)
  expect(await client.groups.get('orders-once')).toMatchObject({ parked: 0 })
  expect((await deliveries.next()).value).toMatchObject({ attempt: 1 })
  await deliveries.return?.()
})

test('an operation without its right fails at once, and says which right is missing', async () => {
  const refused = client.append('invoice-1', { type: 'Added', data: 1 })
  await expect(refused).rejects.toThrow(ForbiddenError)
  await expect(refused).rejects.toThrow('orders may not append to stream "invoice-1": its rights lack a matching prefix in "append"')
  await expect(client.streamInfo('invoice-1')).rejects.toThrow(ForbiddenError)
  await expect(client.subscribe({ stream: 'invoice-1' })[Symbol.asyncIterator]().next()).rejects.toThrow(ForbiddenError)
})

test('a client whose token was revoked gets an UnauthenticatedError', async () => {
  allow()
  await vi.waitFor(() => expect(client.status().counters.connectionsLost).toBe(3), 20_000)
  await expect(client.append('order-1', { type: 'Added', data: 3 })).rejects.toThrow(UnauthenticatedError)
  await expect(client.streamInfo('order-1')).rejects.toThrow(/this node does not know the token.*pass connect\(\) a valid one/)
})

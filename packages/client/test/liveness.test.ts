/** Checks that requests make progress if some node can serve them. The tests advance the client's clock themselves. */
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, beforeEach, expect, vi } from 'vitest'
import type { ScriptedNode } from './scripted/scripted-node.ts'
import { it, takeEvents, until } from './with-client.ts'

beforeEach(() => void vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] }))
afterEach(() => {
  vi.useRealTimers()
  vi.restoreAllMocks()
})

const event = { type: 'T', data: 1 }

/** Advances the client's clock until the condition is met, and returns how many seconds that took. */
async function secondsUntil(isMet: () => boolean): Promise<number> {
  for (let seconds = 0; seconds < 60; seconds += 0.25) {
    await sleep(3)
    if (isMet()) return seconds
    vi.advanceTimersByTime(250)
  }
  throw new Error('the condition was not met within a minute')
}

async function settled<T>(promise: Promise<T>): Promise<T> {
  let isSettled = false
  void Promise.allSettled([promise]).then(() => (isSettled = true))
  await secondsUntil(() => isSettled)
  return promise
}

/** Delays the node's events by five seconds. Pongs queue behind them, so the client hears nothing until then. */
function sendSlowly(node: ScriptedNode, kind: 'read' | 'subscribe'): void {
  node.intercept = (message, connection) => {
    if (message.kind !== kind) return true
    const transfer = setInterval(() => {
      clearInterval(transfer)
      connection.send({ kind: kind === 'read' ? 'page' : 'events', request: message.request, events: node.store.events, isEnd: false })
    }, 5000)
    return true
  }
}

it('a new subscription fails if its node hangs, although the connection was open', async ({ world }) => {
  const [node] = await world.nodes(1)
  const client = world.client([node], { readTimeout: 2000 })
  await client.append('a', event)
  node.hang()
  node.greets = false
  await expect(settled(takeEvents(client.subscribe(), 1))).rejects.toThrow('no node accepted a subscription within 2000 ms')
})

it('a new subscription does not fail if its first event needs longer than readTimeout to arrive', async ({ world }) => {
  const [node] = await world.nodes(1)
  const client = world.client([node], { readTimeout: 2000 })
  await client.append('a', event)
  sendSlowly(node, 'subscribe')
  expect(await settled(takeEvents(client.subscribe(), 1))).toHaveLength(1)
})

it.for(['read', 'subscribe'] as const)('an event that takes five seconds to arrive is delivered: %s', async (kind, { world }) => {
  const [node] = await world.nodes(1)
  const client = world.client([node])
  await client.append('a', event)
  sendSlowly(node, kind)
  const source = kind === 'read' ? client.readAll({ limit: 1 }) : client.subscribe()
  expect(await settled<unknown>(source[Symbol.asyncIterator]().next())).toMatchObject({ done: false })
  // After the answer, the client gives up on a silent node as quickly as before.
  const { connectionsLost } = client.status().counters
  expect(await secondsUntil(() => client.status().counters.connectionsLost > connectionsLost)).toBeLessThan(3.5)
})

it('an event that takes five seconds to arrive is delivered to a consumer, whose assignment arrives first', async ({ world }) => {
  const [node] = await world.nodes(1)
  const client = world.client([node])
  await client.append('a', event)
  const events = node.store.events.map((stored) => ({ ...stored, partition: 0, attempt: 1 }))
  node.intercept = (message, connection) => {
    if (message.kind !== 'consume') return true
    const { request } = message
    connection.send({ kind: 'assigned', request, generation: 1, partitions: [0] })
    const transfer = setInterval(() => {
      clearInterval(transfer)
      connection.send({ kind: 'groupEvents', request, generation: 1, events })
    }, 5000)
    return true
  }
  expect(await settled(client.groups.consume('g')[Symbol.asyncIterator]().next())).toMatchObject({ done: false })
})

it('a client connects to a node whose handshake takes seven seconds', async ({ world }) => {
  const [node] = await world.nodes(1)
  node.greets = false
  const client = world.client([node])
  const appended = client.append('a', event)
  let ticks = 0
  await secondsUntil(() => (ticks = client.status().connections.length > 0 ? ticks + 1 : 0) > 28)
  node.greets = true
  node.announce()
  expect(await appended).toMatchObject({ position: 1n })
})

it('a client that knows several nodes waits the full twelve seconds for a handshake', async ({ world }) => {
  const nodes = await world.nodes(2)
  for (const node of nodes) node.greets = false
  const client = world.client(nodes, { readTimeout: 120_000 })
  void client.streamInfo('a').catch(() => undefined)
  await secondsUntil(() => client.status().counters.connectionsFailed === 6)
  expect(client.status().lastProblem).toContain('it was silent for 12.25 s')
})

it('a handshake that hangs does not keep a refused request from reaching a third node', async ({ world }) => {
  const [first, hanging, third] = await world.nodes(3)
  const client = world.client([first])
  await client.append('a', event)
  hanging!.greets = false
  first.intercept = (message, connection) => {
    if (message.kind === 'append') connection.refuse(message.request, 'unavailable')
    return message.kind === 'append'
  }
  const appended = client.append('a', event)
  await until(() => expect(hanging!.handshakes).toBe(1))
  vi.advanceTimersByTime(250)
  expect(client.status().connections.map(({ url }) => url)).toContain(third!.url)
  await appended
})

it('a consumer that gets no events does not slow down later failovers', async ({ world }) => {
  const [node] = await world.nodes(1)
  const client = world.client([node])
  let isSilent = true
  node.intercept = (message, connection) => {
    if (message.kind !== 'consume') return isSilent
    connection.send({ kind: 'assigned', request: message.request, generation: 1, partitions: [0] })
    return true
  }
  client.groups
    .consume('g')
    [Symbol.asyncIterator]()
    .next()
    .catch(() => {})
  await secondsUntil(() => client.status().counters.connectionsLost === 1)
  isSilent = false
  let ticks = 0
  await secondsUntil(() => ticks++ === 60)
  isSilent = true
  expect(await secondsUntil(() => client.status().counters.connectionsLost === 2)).toBeLessThan(3.5)
})

it('a subscription reaches the one node that accepts it, however often it was refused before', async ({ world }) => {
  vi.spyOn(Math, 'random').mockReturnValue(0.99)
  const nodes = await world.nodes(3)
  const client = world.client(nodes)
  await client.append('a', event)
  for (const node of nodes) {
    node.intercept = (message, connection) => {
      if (message.kind === 'subscribe') connection.refuse(message.request, 'busy')
      return message.kind === 'subscribe'
    }
  }
  const taken = takeEvents(client.subscribe(), 1)
  await secondsUntil(() => client.status().counters.resumptions >= 6)
  // Only the leader accepts the subscription from now on, and it is the node that the client tries last.
  nodes[0].intercept = undefined
  expect(await settled(taken)).toHaveLength(1)
})

it('a consumer pauses before it joins again if its node keeps accepting it and then refusing it', async ({ world }) => {
  const [node] = await world.nodes(1)
  const client = world.client([node])
  // A real node behaves like this if it cannot read the group's next event.
  let canRead = false
  node.intercept = (message, connection) => {
    if (message.kind !== 'consume') return false
    connection.send({ kind: 'assigned', request: message.request, generation: 1, partitions: [0] })
    if (!canRead) connection.refuse(message.request, 'unavailable')
    return true
  }
  /** Waits for many round trips while the client's clock stands still, and then counts the consumer's joins. */
  const joins = async (): Promise<number> => {
    for (let trip = 0; trip < 10; trip++) await client.append('a', event)
    return node.messages('consume').length
  }
  const consumer = client.groups.consume('g')[Symbol.asyncIterator]()
  void consumer.next().catch(() => undefined)
  expect(await joins()).toBe(2)

  canRead = true
  vi.advanceTimersByTime(500)
  expect(await joins()).toBe(3)

  // The consumer has now stayed for a second, so the earlier refusals no longer count.
  vi.advanceTimersByTime(1000)
  for (const connection of node.connections) connection.refuse(node.messages('consume').at(-1)!.request, 'unavailable')
  expect(await joins()).toBe(4)
})

it('a node that is not serving does not make the client forget the other nodes', async ({ world }) => {
  const [first, second] = await world.nodes(2)
  const client = world.client([first])
  await client.append('a', event)
  // A node that is starting reports the members in its configuration file, which lacks those that were added later.
  first.members = [{ id: first.id, url: first.url }]
  first.isServing = false
  first.announce()
  await secondsUntil(() => !client.status().connections.some(({ url, isServing }) => url === first.url && isServing))
  expect(await settled(client.append('a', event))).toMatchObject({ position: 2n })
  expect(second!.messages('append')).toHaveLength(1)
})

import { once } from 'node:events'
import { connect, createServer, type AddressInfo } from 'node:net'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { afterEach, expect, vi } from 'vitest'
import { it, takeEvents } from './with-client.ts'

afterEach(() => vi.useRealTimers())

it('a request that a node has refused is sent again at once when the node serves again', async ({ world }) => {
  const [node] = await world.nodes(1)
  const client = world.client([node])
  await client.append('a', { type: 'T', data: 1 })
  const refused = new Promise<void>((resolve) => {
    node.intercept = (message, connection) => {
      if (message.kind !== 'append') return false
      connection.refuse(message.request, 'unavailable')
      resolve()
      return true
    }
  })
  // The timer that ends the client's pause before a retry never fires in this test.
  vi.useFakeTimers({ toFake: ['setTimeout'] })
  const appended = client.append('a', { type: 'T', data: 2 })
  await refused
  node.intercept = undefined
  for (const isServing of [false, true]) {
    node.isServing = isServing
    node.announce()
  }
  expect(await appended).toEqual({ position: 2n, revision: 1n, revisions: [1n] })
  expect(client.status().counters.retries).toBe(1)
  expect(await takeEvents(client.subscribe(), 2)).toHaveLength(2)
})

it('a load balancer is dialled again if it has chosen a node that does not serve', async ({ world, onTestFinished }) => {
  const nodes = await world.nodes(2)
  const cutOff = nodes[1]!
  cutOff.isServing = false
  // The client cannot reach the nodes at the addresses that they report.
  for (const node of nodes) node.members = nodes.map(({ id }) => ({ id, url: `http://127.0.0.1:1/${id}` }))
  let chosen = cutOff
  const balancer = createServer((outer) => {
    const inner = connect(Number(new URL(chosen.url).port), '127.0.0.1')
    chosen = nodes[0]
    outer.on('error', () => inner.destroy()).pipe(inner)
    inner.on('error', () => outer.destroy()).pipe(outer)
  })
  await once(balancer.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void balancer.close())

  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const client = world.client([], { nodes: [`http://127.0.0.1:${(balancer.address() as AddressInfo).port}`] })
  const appended = client.append('a', { type: 'T', data: 1 })
  // The node sends a message every second, so the client does not give up on it for being silent.
  for (let second = 0; second < 6; second++) {
    expect(client.status().counters.connectionsLost).toBe(0)
    const { framesReceived } = client.status().counters
    cutOff.announce()
    while (client.status().counters.framesReceived === framesReceived) await nextTurn()
    vi.advanceTimersByTime(1000)
  }
  expect(client.status().counters.connectionsLost).toBe(1)
  expect(await appended).toMatchObject({ position: 1n })
})

it('a node is not mistaken for a load balancer if it reports its URL in a different case', async ({ world }) => {
  const [node] = await world.nodes(1)
  node.isServing = false
  node.members = [
    { id: 'other', url: 'not a URL' },
    { id: node.id, url: node.url.toUpperCase() },
  ]
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const client = world.client([node])
  const appended = client.append('a', { type: 'T', data: 1 })
  for (let second = 0; second < 6; second++) {
    const { framesReceived } = client.status().counters
    node.announce()
    while (client.status().counters.framesReceived === framesReceived) await nextTurn()
    vi.advanceTimersByTime(1000)
  }
  expect(client.status().counters.connectionsLost).toBe(0)
  node.isServing = true
  node.announce()
  expect(await appended).toMatchObject({ position: 1n })
})

import { once } from 'node:events'
import { connect, createServer, type Server } from 'node:net'
import { freePort } from '@synod/local-servers'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { openSoloNode, type SoloNode } from '../connection/solo-node.ts'
import { openProxy } from '../fixtures/small-proxy.ts'
import { runSynodHere } from './run-synod-here.ts'
import { SynodProcess } from './run-synod.ts'

let node: SoloNode
let other: SoloNode
beforeAll(async () => {
  node = await openSoloNode()
  other = await openSoloNode({ cluster: '3b8f60d1c47e4a929d05e7a1f26c84b3' })
})
afterAll(() => Promise.all([node?.close(), other?.close()]))

/** Opens a server that passes connections on to the node. */
async function openDoor(port: number): Promise<Server> {
  const door = createServer((client) => {
    const inner = connect(node.port, '127.0.0.1')
    client.on('error', () => inner.destroy()).pipe(inner)
    inner.on('error', () => client.destroy()).pipe(client)
  })
  await once(door.listen(port, '127.0.0.1'), 'listening')
  return door
}

test.each([['status', '--once'], ['doctor'], ['members', 'list'], ['compare', 'the node', 'another node']])(
  '%s waits for a node as long as --timeout says',
  { timeout: 60_000 },
  async (...given) => {
    const port = await freePort()
    const url = `http://127.0.0.1:${port}`

    const words = given.map((word) => ({ 'the node': url, 'another node': other.url })[word] ?? word)
    const synod = new SynodProcess([...words, '--timeout', '40'], { SYNOD_NODES: url })
    await synod.until(({ err }) => err.includes('Still trying'))
    const door = await openDoor(port)
    const { code, out } = await synod.ended
    door.close()
    expect(out).toMatch(/n1|the same events/)
    expect(code).not.toBe(69)
  },
)

test.each([401, 502])('a command reports status %i from a proxy', async (status) => {
  using proxy = await openProxy(node.port, () => status)
  const { code, err } = await runSynodHere(['status', '--once'], [proxy.url])
  expect(code).toBe(69)
  expect(err).toContain(`(the response has status ${status})`)
})

test('status tries again if its second reading fails', async () => {
  let requests = 0
  using proxy = await openProxy(node.port, () => (++requests === 2 ? 502 : undefined))
  expect(await runSynodHere(['status', '--once', '--timeout', '40'], [proxy.url])).toMatchObject({ code: 0 })
  expect(requests).toBe(3)
})

test('compare tries again if a proxy cannot reach its node', async () => {
  const statuses = [502]
  using proxy = await openProxy(node.port, () => statuses.pop())
  const { code, out } = await runSynodHere(['compare', proxy.url, other.url, '--timeout', '40'], [])
  expect(out).toContain('the same events')
  expect(code).toBe(0)
})

test('a command says so if the node refuses the host name that a proxy has sent', async () => {
  using proxy = await openProxy(node.port, ({ headers }) => void (headers.host = 'upstream'))
  const { err } = await runSynodHere(['status', '--once'], [proxy.url])
  expect(err).toMatch(/"upstream" is not a host name of this cluster: .*http\.hosts/)
})

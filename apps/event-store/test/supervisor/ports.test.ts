import { once } from 'node:events'
import { createServer } from 'node:net'
import { reservePort, reservePortBlock } from '@synod/local-servers'
import { expect, onTestFinished, test } from 'vitest'
import { reserveNodePorts } from '../../src/supervisor/ports.ts'

const host = '127.0.0.1'
const nodes = ['n1', 'n2', 'n3']

async function firstPort(): Promise<number> {
  const block = await reservePortBlock()
  onTestFinished(() => block.release())
  return block.port
}

test.each([
  [1, 'node n2'],
  [51, 'the transport of node n2'],
  [101, 'the operating listener of node n2'],
])('if the first port plus %i is taken, the error says that it is for %s', async (above, what) => {
  const first = await firstPort()
  await using stranger = createServer().listen(first + above, host)
  await once(stranger, 'listening')
  await expect(reserveNodePorts(host, first, nodes)).rejects.toThrow(`port ${first + above} at ${host}, for ${what}, is in use`)
})

test('a database cannot take the port of a node that is not listening yet', async () => {
  const first = await firstPort()
  const reserved = await reserveNodePorts(host, first, nodes)
  // `firstPort` has already reserved the first port, so only the other ports prove that `reserveNodePorts` reserved
  // anything.
  for (const above of [0, 1, 2, 50, 52, 100, 102]) expect(await reservePort(first + above)).toBeUndefined()
  for (const port of reserved) port.release()
})

test('if two clusters start on the same ports at once, one is refused before its nodes listen', async () => {
  const first = await firstPort()
  const reserved = await reserveNodePorts(host, first, nodes)
  onTestFinished(() => reserved.forEach((port) => port.release()))
  await expect(reserveNodePorts(host, first, nodes)).rejects.toThrow(/is reserved by another process.*--port/)
})

test('all ports have to be below 65536', async () => {
  await expect(reserveNodePorts(host, 65_500, nodes)).rejects.toThrow('--port 65500: 3 nodes would need ports above 65535')
})

test('a port that `fetch` blocks is refused, because neither the command line nor a browser could reach the node', async () => {
  await expect(reserveNodePorts(host, 6664, nodes)).rejects.toThrow(/port 6665, for node n2, is blocked .* --port/)
})

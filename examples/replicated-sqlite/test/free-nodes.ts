import { once } from 'node:events'
import { createServer } from 'node:net'
import type { Cluster } from '@synod/example-replicated-sqlite'

/**
 * Returns three nodes with free ports. The ports are below the range that the system uses for outgoing connections, so
 * no such connection takes one of them.
 */
export async function freeNodes(): Promise<Cluster['nodes']> {
  const ports = new Set<number>()
  while (ports.size < 6) {
    const port = 11_000 + Math.floor(Math.random() * 1_000)
    if (await isFree(port)) ports.add(port)
  }
  const [one, two, three, ...http] = ports
  return Object.fromEntries([one, two, three].map((port, at) => [`n${at + 1}`, { address: `127.0.0.1:${port}`, httpPort: http[at]! }]))
}

async function isFree(port: number): Promise<boolean> {
  const server = createServer()
  try {
    await once(server.listen(port, '127.0.0.1'), 'listening')
    await once(server.close(), 'close')
    return true
  } catch {
    return false
  }
}

import { createServer } from 'node:net'

/**
 * Returns free addresses. Their ports are below the range that the system uses for outgoing connections, so no such
 * connection takes one of them.
 */
export async function freeAddresses(count: number): Promise<string[]> {
  const ports = new Set<number>()
  while (ports.size < count) {
    const port = 10_000 + Math.floor(Math.random() * 1_000)
    if (await isFree(port)) ports.add(port)
  }
  return [...ports].map((port) => `127.0.0.1:${port}`)
}

function isFree(port: number): Promise<boolean> {
  const { promise, resolve } = Promise.withResolvers<boolean>()
  const server = createServer()
  server.once('error', () => resolve(false))
  server.listen({ host: '127.0.0.1', port }, () => server.close(() => resolve(true)))
  return promise
}

import { createServer } from 'node:net'
import { randomInt } from 'node:crypto'
import { operatingPort } from '../config/operating-address.ts'
import { StartError } from './start-error.ts'

/** A cluster that `start` runs can be operated only from this machine, wherever its clients are. */
export const operatingHost = '127.0.0.1'

/**
 * Checks that the client ports of the nodes, starting at `base`, and their operating ports are free. @throws StartError
 * naming the first port that is taken, and the option to change it
 */
export async function requireFree(host: string, base: number, nodes: readonly string[]): Promise<void> {
  if (base + nodes.length - 1 > 65_535) throw new StartError(`--port ${base}: ${nodes.length} nodes would need ports above 65535`)
  for (const [index, id] of nodes.entries()) {
    await requireFreePort(host, base + index, `node ${id}`)
    await requireFreePort(operatingHost, operatingPort(base + index), `operating node ${id}`)
  }
}

async function requireFreePort(host: string, port: number, what: string): Promise<void> {
  const why = await tryListen(host, port)
  if (why === undefined) return
  const how = why === 'EADDRINUSE' ? 'is in use by another process' : `cannot be listened on (${why})`
  throw new StartError(`port ${port} at ${host}, for ${what}, ${how}: stop that process, or choose other ports with --port`)
}

/**
 * Returns each wanted port that is free and not reserved. Replaces every other port with one below the range that
 * systems use for outgoing connections.
 */
export async function transportPorts(host: string, wanted: readonly number[], reserved: readonly number[]): Promise<number[]> {
  const chosen: number[] = []
  for (const port of wanted) {
    let candidate = port
    for (
      let attempt = 0;
      candidate === 0 || reserved.includes(candidate) || chosen.includes(candidate) || (await tryListen(host, candidate)) !== undefined;
      attempt++
    ) {
      if (attempt === 200) throw new StartError(`no free port at ${host} for the transport: 200 were tried`)
      candidate = randomInt(20_000, 32_000)
    }
    chosen.push(candidate)
  }
  return chosen
}

/** Returns undefined if a server can listen on this port, and otherwise the code of the error. */
function tryListen(host: string, port: number): Promise<string | undefined> {
  return new Promise((resolve) => {
    const server = createServer()
    server.once('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? error.message))
    server.listen({ host, port, exclusive: true }, () => server.close(() => resolve(undefined)))
  })
}

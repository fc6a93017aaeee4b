import type { NodeConfig } from '../config/node-config.ts'
import { operatingPortOf } from '../config/operating-address.ts'

/**
 * If a listener could not be opened, returns an error that names the setting to change. Returns any other error
 * unchanged.
 */
export function explainListenError(error: Error, config: NodeConfig): Error {
  const { http, operating } = config
  const { code, port, address, hostname } = error as NodeJS.ErrnoException & { port?: number; address?: string; hostname?: string }
  const explained = (message: string): Error => Object.assign(new Error(message, { cause: error }), { code, syscall: 'listen' })
  const shared = sharedPort(error, config)
  if (shared !== undefined) return explained(shared)
  if (code === 'EADDRINUSE') {
    const how = port === http.port ? 'http.port, SYNOD_HTTP_PORT or --http-port' : 'operating.port or SYNOD_OPERATING_PORT'
    return explained(`port ${port} at ${address} is in use by another process: stop that one, or choose another with ${how}`)
  }
  const host = code === 'EADDRNOTAVAIL' ? address : hostname
  if (host !== http.host && host !== operating.host) return error
  const how = host === http.host ? 'http.host, SYNOD_HTTP_HOST or --http-host' : 'operating.host or SYNOD_OPERATING_HOST'
  return explained(`the node cannot listen on ${host} (${code}): set ${how} to an address of this machine`)
}

/** If a port is in use and the config gives it to two of this node's listeners, returns a message that says so. */
function sharedPort(error: Error, { id, peers, http, operating }: NodeConfig): string | undefined {
  // A transport wraps the system error in an error of its own.
  const { code, port } = (error.cause ?? error) as NodeJS.ErrnoException & { port?: number }
  if (code !== 'EADDRINUSE') return undefined
  const [first, second] = [
    ...(http.port === port ? ['http.port'] : []),
    ...(operatingPortOf({ operating, http }) === port ? ['operating.port'] : []),
    ...(peers[id]?.address.endsWith(`:${port}`) ? [`peers.${id}.address`] : []),
  ]
  return second && `port ${port} is set for both ${first} and ${second}: give each of them a port of its own`
}

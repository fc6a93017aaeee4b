/**
 * Finds a node's unprotected listeners. A listener is unprotected if other machines can reach it, and it either
 * requires no authentication or uses plain HTTP. A node with such a listener refuses to start, unless its config says
 * that something else protects the node.
 */
import { isLoopback } from './is-loopback.ts'
import type { NodeConfig } from './node-config.ts'

/** A setting that protects an address, as it is written in the config file. */
type Protection = '"tls": { "mode": "require" }' | '"tls": true in "http"' | '"access"'

export interface UnprotectedListener {
  readonly host: string
  readonly what: string
  readonly missing: readonly Protection[]
}

type Config = Pick<NodeConfig, 'id' | 'peers' | 'http' | 'operating' | 'tls' | 'access' | 'transport'>

export function unprotectedListeners(config: Config): readonly UnprotectedListener[] {
  const { http, operating, access } = config
  const missingForHttp: readonly Protection[] = [
    ...(http.tls === true ? [] : (['"tls": true in "http"'] as const)),
    ...(access === undefined ? (['"access"'] as const) : []),
  ]
  return [
    { host: http.host, what: 'HTTP', missing: missingForHttp },
    { host: operating.host, what: 'the operating listener', missing: missingForHttp },
    ...unauthenticatedHosts(config).map((host) => ({
      host,
      what: 'the port between nodes',
      missing: ['"tls": { "mode": "require" }'] as const,
    })),
  ].filter(({ host, missing }) => missing.length > 0 && !isLoopback(host))
}

/** Explains how to protect the node. `listeners` must not be empty. */
export function explainUnprotected(listeners: readonly UnprotectedListener[], configFile: string): string {
  const where = listeners.map(({ what, host }) => `${what} at ${host}`).join(', ')
  const missing = [...new Set(listeners.flatMap((listener) => listener.missing))].toSorted().join(', ')
  return `${configFile}: other machines can reach ${where}, and this node would not authenticate them. Create certificates and an access file:
  synod certificates authority --config ${configFile}
  synod certificates node --config ${configFile}
  synod access grant admin --all --config ${configFile}
and add to the config: ${missing} (docs/security.md). If something else protects the node, such as a proxy, add "insecure": true`
}

/**
 * Returns the hosts at which this node accepts peers without proof of identity. Any process that can reach one of these
 * hosts can pose as a member. With the NATS transport, the result is the hosts of the NATS servers. With any transport
 * other than TCP or NATS, the result is empty.
 */
export function unauthenticatedHosts({
  id,
  peers,
  tls,
  transport,
}: Pick<NodeConfig, 'id' | 'peers' | 'tls' | 'transport'>): readonly string[] {
  const address = peers[id]?.address
  if (address === undefined || tls.mode === 'require') return []
  if (transport.package === '@synod/transport-tcp')
    return [address.replace(/:\d+$/, ''), transport.options['listenHost']].filter((host) => typeof host === 'string')
  if (transport.package !== '@synod/transport-nats') return []
  const [, servers = ''] = /^nats:\/\/([^/]*)/.exec(address) ?? []
  return servers.split(',').map((server) => server.replace(/:\d+$/, ''))
}

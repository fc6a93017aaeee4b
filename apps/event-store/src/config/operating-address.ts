import { isLoopback } from './is-loopback.ts'
import type { NodeConfig } from './node-config.ts'

/**
 * The distance between a node's client port and its operating port. Nodes on one machine use up to 15 consecutive
 * client ports, so this distance keeps their operating ports clear of their client ports.
 */
const operatingPortOffset = 100
const portMax = 65_535

/** The default of `operating.port`. */
export function operatingPort(httpPort: number): number {
  return httpPort + operatingPortOffset > portMax ? httpPort - operatingPortOffset : httpPort + operatingPortOffset
}

/** The port of a node's operating listener: the one in its config, or else the default. */
export function operatingPortOf({ operating, http }: Pick<NodeConfig, 'operating' | 'http'>): number {
  return operating.port ?? operatingPort(http.port)
}

/**
 * The URL of the node's operating listener. If the listener accepts connections on all addresses, the result has the
 * same host as the node's client URL, so that other machines can use it.
 */
export function operatingUrl({ id, peers, operating, http }: Pick<NodeConfig, 'id' | 'peers' | 'operating' | 'http'>): string {
  const { host } = operating
  const isEverywhere = host === '0.0.0.0' || host === '::'
  const name = isEverywhere ? (URL.parse(peers[id]?.url ?? '')?.hostname ?? host) : hostForUrl(host)
  return `http${http.tls === true && !isLoopback(host) ? 's' : ''}://${name}:${operatingPortOf({ operating, http })}`
}

/** Puts an IPv6 address in brackets, so that a port can follow it. */
export function hostForUrl(host: string): string {
  return host.includes(':') ? `[${host}]` : host
}

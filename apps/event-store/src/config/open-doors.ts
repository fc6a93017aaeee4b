/**
 * Finds a node's open doors. An open door is an address that other machines can reach, and that either needs no
 * authentication or uses plain HTTP. A node with an open door refuses to start, unless its config says that something
 * else protects it.
 */
import { isLoopback } from './is-loopback.ts'
import type { NodeConfig } from './node-config.ts'
import { unprovenHosts } from './unproven-hosts.ts'

/** A setting that protects an address, as it is written in the config file. */
type Lock = '"tls": { "mode": "require" }' | '"tls": true in "http"' | '"access"'

export interface OpenDoor {
  readonly host: string
  readonly what: string
  readonly missing: readonly Lock[]
}

type Config = Pick<NodeConfig, 'id' | 'peers' | 'http' | 'operating' | 'tls' | 'access' | 'transport'>

export function openDoors(config: Config): readonly OpenDoor[] {
  const { http, operating, access } = config
  const ofClients: readonly Lock[] = [
    ...(http.tls === true ? [] : (['"tls": true in "http"'] as const)),
    ...(access === undefined ? (['"access"'] as const) : []),
  ]
  return [
    { host: http.host, what: 'HTTP', missing: ofClients },
    { host: operating.host, what: 'the operating listener', missing: ofClients },
    ...unprovenHosts(config).map((host) => ({
      host,
      what: 'the port between nodes',
      missing: ['"tls": { "mode": "require" }'] as const,
    })),
  ].filter(({ host, missing }) => missing.length > 0 && !isLoopback(host))
}

/** Explains how to protect the node. `doors` must not be empty. */
export function explainOpenDoors(doors: readonly OpenDoor[], configFile: string): string {
  const where = doors.map(({ what, host }) => `${what} at ${host}`).join(', ')
  const missing = [...new Set(doors.flatMap((door) => door.missing))].toSorted().join(', ')
  return `${configFile}: other machines can reach ${where}, and this node would not authenticate them. Create certificates and an access file:
  synod certificates authority --config ${configFile}
  synod certificates node --config ${configFile}
  synod access grant admin --all --config ${configFile}
and add to the config: ${missing} (docs/security.md). If something else protects the node, such as a proxy, add "insecure": true`
}

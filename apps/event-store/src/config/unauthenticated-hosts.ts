import type { NodeConfig } from './node-config.ts'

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

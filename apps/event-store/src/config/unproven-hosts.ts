import type { NodeConfig } from './node-config.ts'

/**
 * Returns the hosts at which a node trusts every process that claims to be a member. For NATS, these are the NATS
 * servers.
 */
export function unprovenHosts({ id, peers, tls, transport }: Pick<NodeConfig, 'id' | 'peers' | 'tls' | 'transport'>): readonly string[] {
  const address = peers[id]?.address
  if (address === undefined || tls.mode === 'require') return []
  if (transport.package === '@synod/transport-tcp') return [address.replace(/:\d+$/, '')]
  if (transport.package !== '@synod/transport-nats') return []
  const [, servers = ''] = /^nats:\/\/([^/]*)/.exec(address) ?? []
  return servers.split(',').map((server) => server.replace(/:\d+$/, ''))
}

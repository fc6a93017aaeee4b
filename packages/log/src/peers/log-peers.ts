import type { Bytes } from '@synod/codec'
import { TransportError } from '@synod/transport'
import type { Voter } from '../members/configuration.ts'
import { FrameRouter } from './frame-router.ts'
import { LogExchange, partBytesMax } from './log-exchange.ts'
import { PeerNetwork } from './peer-network.ts'
import type { CompleteOptions } from '../virtual-log-options.ts'

/**
 * The objects that a node uses to exchange messages about the log as a whole. These objects can be used even before the
 * node takes part in an epoch.
 */
export interface LogPeers {
  readonly router: FrameRouter
  readonly network: PeerNetwork
  readonly exchange: LogExchange
}

/**
 * Sets up messaging with the peers in the config. Each epoch's voters are added as peers when that epoch is opened.
 * `identity` is the identity of the log, or undefined if this node does not belong to a cluster yet.
 */
export function openLogPeers(
  options: Omit<CompleteOptions<unknown>, 'machine'>,
  identity: Bytes | undefined,
  incarnation: string,
  boot: number,
): LogPeers {
  const { self, transport, scheduler, nonce, peers, warn } = options
  const router = new FrameRouter(transport, scheduler, identity)
  if (warn !== undefined) {
    router.onUnknown = (node) => warn(`${self} has no address for ${node}, which is a member: add it to the peers in the config of ${self}`)
    router.onForeign = (node) =>
      warn(
        `${self} ignores ${node}, which belongs to another cluster: the two were founded separately, even if they have the same id. Compare the databases and the peers in the configs of ${self} and ${node}`,
      )
  }
  const network = new PeerNetwork({
    transport: router.open(0),
    self,
    incarnation,
    boot,
    nonce,
    identity,
    configuration: { epoch: 0, voters: [] },
    partBytesMax,
    warn,
  })
  for (const peer of peers) network.admit(peer)
  return { router, network, exchange: new LogExchange(network, scheduler, nonce) }
}

/**
 * Connects to these nodes. The address of a node may be in the config, in the log, or in both. If the node has moved,
 * either address may be out of date, so the transport tries both.
 */
export function connectNodes(
  { self, transport, addresses, warn }: Pick<CompleteOptions<unknown>, 'self' | 'transport' | 'addresses' | 'warn'>,
  network: PeerNetwork,
  nodes: readonly Pick<Voter, 'node' | 'address'>[],
): void {
  for (const { node, address } of nodes) {
    const candidates = new Set(
      [addresses?.get(node), /* @fault announced-address-ignored */ address].filter((known) => known !== undefined),
    )
    try {
      if (node !== self && candidates.size > 0) transport.connect(node, [...candidates])
    } catch (error) {
      // An invalid address causes only a warning. An address can become invalid if another node takes it over, or if
      // the cluster changes its transport. The address still stays in the log forever, so a fatal error would stop this
      // node again after each restart.
      if (!(error instanceof TransportError && error.code === 'invalid_options')) throw error
      warn?.(`${self} cannot connect to ${node}: ${error.message}. Correct the peers in the config of ${self}`)
    }
    network.admit(node)
  }
}

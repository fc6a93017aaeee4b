import type { Bytes } from '@synod/codec'
import { AddressBook } from './address-book.ts'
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
  readonly addressBook: AddressBook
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
  const { self, transport, scheduler, nonce, warn } = options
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
  return { router, network, addressBook: new AddressBook(options, network), exchange: new LogExchange(network, scheduler, nonce) }
}

/**
 * The Transport over TCP. There is one connection for each direction: a node connects to every peer to write its own
 * frames, and reads the peer's frames from the connection that the peer has opened. If two nodes shared a connection,
 * there would have to be rules for which node opens it, which connection is kept if both nodes open one, and what
 * happens to a second instance of a node. With two connections, each node reopens its own, and a fault in one direction
 * does not affect the other. The price is an additional socket for each pair of nodes, and TCP acknowledgements that
 * cannot share packets with data.
 *
 * With credentials, both connections use TLS 1.3, and each side proves with a certificate which node it is. If
 * certificates are not required yet, connections without TLS are also allowed.
 *
 * Frames sent from one callback leave together in one write. A frame is never kept for later. If there is no
 * connection, the frame is dropped, because it would be outdated by the time the connection is back.
 */
import { LinkedSignal } from '@synod/scheduler'
import type { Bytes, NodeId } from '@synod/codec'
import { checkNodeId, LinkedTransport, WarningThrottle, TransportError, type Credentials, type LinkState } from '@synod/transport'
import type { TransportFactory, TransportOptions } from '@synod/transport'
import { parseAddress, type Address } from './address.ts'
import { callBack } from './call-back.ts'
import { countersFromZero, peerCountersFromZero, type Counters, type PeerCounters } from './counters.ts'
import type { Hello, Verdict } from './greeting.ts'
import { Incoming } from './incoming.ts'
import { OutgoingLink } from './outgoing-link.ts'
import { parseTcpOptions, type TcpOptions } from './tcp-options.ts'

/**
 * The factory for the TCP transport. Addresses have the form `host:port`, and each node listens on its own address. See
 * `TcpOptions` for the options.
 */
export const transport: TransportFactory = {
  usesCredentials: true,
  async open(given) {
    const options = parseTcpOptions(given.options)
    const nodeAddresses = new Map([...given.addresses].map(([node, text]) => [checkNodeId(node), parseAddress(node, text)]))
    const opened = new TcpTransport(given, options)
    await opened.listen(nodeAddresses)
    return opened
  },
}

/** All connections of a node share these values. */
export interface LocalNode {
  readonly self: NodeId
  /** The identity of this node's log. Empty until the node has joined a cluster. */
  readonly logIdentity: Bytes
  readonly credentials: Credentials | undefined
  readonly options: TcpOptions
  readonly counters: Counters
}

class TcpTransport extends LinkedTransport<Address, OutgoingLink, PeerCounters> {
  readonly frameBytesMax: number
  protected readonly counts = countersFromZero()
  readonly #local: LocalNode
  /**
   * Warnings about the links to peers are rate-limited separately from warnings about incoming connections, which
   * anyone can open. This way, a flood of unwanted connections cannot suppress a warning about a peer.
   */
  readonly #peerWarning: WarningThrottle
  readonly #strangerWarning: WarningThrottle
  readonly #closing = new AbortController()
  #incoming: Incoming | undefined

  constructor(given: TransportOptions, options: TcpOptions) {
    super(given, options, peerCountersFromZero)
    this.frameBytesMax = options.frameBytesMax
    const { self, logIdentity = new Uint8Array(0), credentials } = given
    this.#local = { self, logIdentity, credentials, options, counters: this.counts }
    this.#peerWarning = new WarningThrottle(given.warn)
    this.#strangerWarning = new WarningThrottle(given.warn)
  }

  /**
   * Starts listening, and only then connects to the peers. The order matters, because each peer connects back to this
   * node to verify its greeting.
   */
  async listen(nodeAddresses: ReadonlyMap<NodeId, Address>): Promise<void> {
    const own = nodeAddresses.get(this.self)
    if (own === undefined) throw TransportError.noOwnAddress(this.self)
    const { listenHost: host = own.host } = this.#local.options
    this.#incoming = await Incoming.listen({
      ...this.#local,
      address: { ...own, host },
      outgoing: this.links,
      warn: (message) => this.#strangerWarning.warn(message),
      callBack: (greeted) => this.#callBack(greeted),
      onFrame: (from, frame) => this.deliver(from, frame),
    })
    this.start(nodeAddresses)
  }

  override disconnect(peer: NodeId): void {
    this.#incoming?.disconnect(peer)
    super.disconnect(peer)
  }

  protected parseAddress(peer: NodeId, text: string): Address {
    return parseAddress(peer, text)
  }

  protected open(
    peer: NodeId,
    addresses: readonly Address[],
    peerCounters: PeerCounters,
    onState: (state: LinkState) => void,
  ): OutgoingLink {
    return new OutgoingLink({ ...this.#local, peer, addresses, peerCounters, onState, warn: (message) => this.#peerWarning.warn(message) })
  }

  protected defer(flush: () => void): void {
    queueMicrotask(flush)
  }

  protected override tick(): void {
    super.tick()
    this.#incoming?.tick()
  }

  protected shutDown(): Promise<void> {
    this.#closing.abort()
    for (const link of this.links.values()) link.close()
    return this.#incoming?.close() ?? Promise.resolve()
  }

  /**
   * Connects back to a peer to confirm that it sent this greeting. The check times out after half of `greetingMsMax`,
   * which leaves enough time to answer the greeting.
   */
  #callBack(greeted: Hello): Promise<Verdict> {
    const { signal } = new LinkedSignal(this.#closing.signal, AbortSignal.timeout(Math.floor(this.#local.options.greetingMsMax / 2)))
    const addresses = this.links.get(greeted.from)?.addresses ?? []
    return callBack({ ...this.#local, greeted, addresses, signal })
  }
}

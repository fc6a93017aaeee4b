/**
 * A Transport sends frames between nodes. A frame is a sequence of bytes that the transport does not interpret. The
 * transport may lose, duplicate, delay and reorder frames, but it never alters or invents one. There are no remote
 * procedure calls and no guarantees of delivery, so the layers above must never wait for a frame without a timeout.
 */
import { recogniseByName, type Bytes, type NodeId } from '@synod/codec'

export interface Transport {
  /**
   * The largest frame that `send` accepts, in bytes. The layer above splits larger messages. The limit may change
   * between turns of the event loop, for example if the transport switches to another server.
   */
  readonly frameBytesMax: number
  /**
   * Makes a node a peer, or replaces the addresses of a peer. The peer listens at one of these addresses. They are
   * tried in turn, starting with the first, and an outdated address is not an error. An existing link to any of the
   * addresses is kept. Throws a TransportError `invalid_options` if none of the addresses is valid. If `peer` is this
   * node itself, the addresses are validated and nothing else happens, so callers can pass all members.
   */
  connect(peer: NodeId, addresses: readonly string[]): void
  /**
   * Removes a peer. Its link is closed, frames queued for it are dropped, and frames from it are ignored. Does nothing
   * if the node is unknown.
   */
  disconnect(peer: NodeId): void
  /**
   * Sends a frame without waiting. The bytes must not change afterwards. If the peer is unreachable or its queue is
   * full, the frame is dropped and counted. Throws a TransportError if the frame is larger than `frameBytesMax` or the
   * node is not a peer, because that is a bug in the caller.
   */
  send(to: NodeId, frame: Bytes): void
  /**
   * Sets the listener. There can be only one. Frames that arrive before it is set are dropped. Without `credentials`,
   * `from` is only the id that the sender claims to have. `frame` is never a Buffer (see `plainBytes`).
   */
  onFrame(listener: (from: NodeId, frame: Bytes) => void): void
  /**
   * Returns everything that has been counted since the transport was opened: `framesSent` (excluding frames that `send`
   * dropped), `framesReceived` (by the listener), one `dropped…` counter for each reason to drop a frame, and any other
   * counters. Counters never decrease, even when a peer is removed. Metrics look the counters up by name. For example,
   * `droppedQueueFull` is reported with the label `reason="queueFull"`.
   */
  counters(): Readonly<Record<string, number>>
  /**
   * Returns counters like those of `counters()`, but separately for each current peer (`framesSent`, `bytesSent`,
   * `framesReceived`, `dropped…`). Each peer also has four gauges: `linked` (1 if the peer seems to be reachable,
   * otherwise 0), `proven` (1 if it has also proven who it is), `queueBytes` and `queueBytesMax`. This method is
   * optional.
   */
  peerCounters?(): ReadonlyMap<NodeId, Readonly<Record<string, number>>>
  /**
   * Returns, for each peer, why the link to it could not be opened. A peer is listed only if something answered at its
   * address, or a server in between refused. A peer is no longer listed once the refusals stop. The text is meant for
   * operators. This method is optional.
   */
  refusals?(): ReadonlyMap<NodeId, string>
  /**
   * Resolves when all sockets and timers are closed. May be called again. Afterwards, `send`, `connect` and
   * `disconnect` do nothing.
   */
  close(): Promise<void>
}

export type LinkState = 'up' | 'down'

/**
 * How nodes prove their identity to each other: each node has a certificate that names it and was issued by the
 * cluster's own authority.
 */
export interface Credentials {
  /**
   * Whether peers without a certificate are refused. If false, they are accepted without any proof, so that the nodes
   * of a running cluster can get their certificates one by one.
   */
  readonly isRequired: boolean
  /** Returns the URI that names the node in its certificate. */
  nameOf(node: NodeId): string
  /** Returns the same object until the certificates are renewed. Call it for every new connection. */
  current(): Certificates
}

/** Certificates and the private key in PEM format. The field names are those that `node:tls` uses. */
export interface Certificates {
  readonly ca: string
  readonly cert: string
  readonly key: string
}

export interface TransportOptions {
  readonly self: NodeId
  /**
   * The address at which each member listens, including this node. Each transport defines its own form (`host:port` for
   * TCP). These are the initial peers; `connect` and `disconnect` change them later.
   */
  readonly addresses: ReadonlyMap<NodeId, string>
  /**
   * The identity of this node's log, up to 32 bytes. Absent until the node has joined a cluster. When two nodes
   * connect, a transport can compare the identities of their logs to report a wrong address. The comparison is
   * optional, because the layer above checks every frame.
   */
  readonly logIdentity?: Bytes
  /**
   * Passed only to a factory that sets `usesCredentials`. Without credentials, every peer is trusted to be who it
   * claims to be.
   */
  readonly credentials?: Credentials
  /** The config file's `transport.options`. The factory validates them and throws a TransportError. */
  readonly options?: unknown
  /**
   * Called with problems that only an operator can solve, such as a wrong address. The transport reports a persistent
   * problem only occasionally.
   */
  readonly warn?: (message: string) => void
  /**
   * Called when a peer becomes reachable or unreachable, even if `disconnect` caused the change. The same state is
   * never reported twice in a row. Never called after `close`. A transport without links never calls it.
   */
  readonly onLink?: (peer: NodeId, state: LinkState) => void
}

/** A transport package exports its factory under the name `transport`. */
export interface TransportFactory {
  /**
   * Whether the transport can prove which node a frame comes from. A node that has certificates only uses transports
   * that can do this.
   */
  readonly usesCredentials?: boolean
  open(options: TransportOptions): Promise<Transport>
}

/** Thrown by transports. The message says what to do. */
export class TransportError extends Error {
  static {
    recogniseByName(this, 'TransportError')
  }

  readonly code: 'address_in_use' | 'invalid_options' | 'frame_too_large' | 'unknown_peer' | 'unavailable'
  constructor(code: TransportError['code'], message: string, options?: ErrorOptions) {
    super(message, options)
    this.name = 'TransportError'
    this.code = code
  }

  static frameTooLarge(to: NodeId, frameBytes: number, frameBytesMax: number): TransportError {
    const message = `the frame to ${to} has ${frameBytes} bytes, but at most ${frameBytesMax} are allowed: split it first`
    return new TransportError('frame_too_large', message)
  }

  static noOwnAddress(self: NodeId): TransportError {
    return new TransportError('invalid_options', `${self} has no address: add one, or correct the node's id`)
  }

  static unknownPeer(self: NodeId, to: NodeId): TransportError {
    const why = to === self ? 'is this node itself' : 'has no address here'
    return new TransportError('unknown_peer', `${self} cannot send to ${to}, which ${why}: send to configured peers only`)
  }
}

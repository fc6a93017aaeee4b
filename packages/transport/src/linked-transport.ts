/**
 * The base class of transports that keep one link per peer. It manages the peers and their addresses, sends frames in
 * batches, delivers them to the listener, and counts them. A subclass opens the links and receives the frames.
 */
import { isNodeId, type Bytes, type NodeId } from '@synod/codec'
import type { LinkOptions } from './link-options.ts'
import { TransportError, type LinkState, type Transport, type TransportOptions } from './transport.ts'

/** Sends this node's frames to one peer. `A` is the type of an address. */
export interface Link<A> {
  readonly isUp: boolean
  /** Whether the peer has proven who it is. */
  readonly isProven: boolean
  /**
   * Tells the operator why the link could not be opened. It describes the latest failed attempt in which the peer
   * answered. Undefined while the link is up.
   */
  readonly refusal: string | undefined
  /** The number of bytes queued for the peer. */
  readonly queueBytes: number
  /**
   * Queues a frame, or drops it and counts the drop. Returns true if this is the first frame queued since the last
   * `flush`.
   */
  send(frame: Bytes): boolean
  flush(): void
  /** Called every `pingMs`. */
  tick(): void
  /**
   * Replaces the peer's addresses. Returns false if the address that the link currently uses is not among the new ones.
   * In that case, a new link is needed.
   */
  readdress(addresses: readonly A[]): boolean
  /**
   * Closes the link, because the peer was removed or has moved. Waiting frames are dropped. If the link was up,
   * `onLink` is called before this returns.
   */
  leave(): void
}

export abstract class LinkedTransport<A, L extends Link<A>, C extends { framesReceived: number }> implements Transport {
  abstract readonly frameBytesMax: number
  protected readonly self: NodeId
  protected readonly links = new Map<NodeId, L>()
  /** Counters that do not belong to a particular peer. */
  protected abstract readonly counts: { droppedNoListener: number }
  readonly #options: LinkOptions
  /** Returns the initial counters of a peer, which are all zero. */
  readonly #zero: () => C
  readonly #onLink: NonNullable<TransportOptions['onLink']>
  /**
   * Counters by peer. The counters of a removed peer are kept, because they are part of the totals and because the peer
   * may come back.
   */
  readonly #peerCounters = new Map<NodeId, C>()
  #ticker: NodeJS.Timeout | undefined
  #unflushed: L[] = []
  #listener: ((from: NodeId, frame: Bytes) => void) | undefined
  #closed: Promise<void> | undefined

  constructor({ self, onLink = () => {} }: TransportOptions, options: LinkOptions, zero: () => C) {
    this.self = self
    this.#onLink = onLink
    this.#options = options
    this.#zero = zero
  }

  /** Throws a TransportError `invalid_options` if this is not a valid address for the peer. */
  protected abstract parseAddress(peer: NodeId, text: string): A
  protected abstract open(peer: NodeId, addresses: readonly A[], counters: C, onState: (state: LinkState) => void): L
  /** Schedules `flush` to run soon, for example in a microtask. The frames sent until then form one batch. */
  protected abstract defer(flush: () => void): void
  protected abstract shutDown(): Promise<void>

  /** Opens the links to the initial peers. */
  protected start(nodeAddresses: ReadonlyMap<NodeId, A>): void {
    for (const [peer, address] of nodeAddresses) if (peer !== this.self) this.#link(peer, [address])
    this.#ticker = setInterval(() => this.tick(), this.#options.pingMs)
  }

  protected tick(): void {
    for (const link of this.links.values()) link.tick()
  }

  protected get isClosed(): boolean {
    return this.#closed !== undefined
  }

  /**
   * Passes a frame to the listener. Returns false if no more frames from this sender are wanted, because the transport
   * was closed or the peer was removed.
   */
  protected deliver(from: NodeId, frame: Bytes): boolean {
    if (this.isClosed || !this.links.has(from)) return false
    if (this.#listener === undefined) this.counts.droppedNoListener++
    else {
      this.#peerCounters.get(from)!.framesReceived++
      this.#listener(from, frame)
    }
    return true
  }

  connect(peer: NodeId, texts: readonly string[]): void {
    if (this.isClosed) return
    const addresses = this.#usableAddresses(checkNodeId(peer), texts)
    if (peer === this.self) return
    const former = this.links.get(peer)
    if (former?.readdress(addresses) === true) return
    this.#link(peer, addresses)
    former?.leave()
  }

  disconnect(peer: NodeId): void {
    const link = this.links.get(peer)
    if (this.isClosed || link === undefined) return
    this.links.delete(peer)
    link.leave()
  }

  send(to: NodeId, frame: Bytes): void {
    if (this.isClosed) return
    const link = this.links.get(to)
    if (link === undefined) throw TransportError.unknownPeer(this.self, to)
    if (frame.length > this.frameBytesMax) throw TransportError.frameTooLarge(to, frame.length, this.frameBytesMax)
    if (link.send(frame) && this.#unflushed.push(link) === 1) this.defer(() => this.#flush())
  }

  onFrame(listener: (from: NodeId, frame: Bytes) => void): void {
    this.#listener = listener
  }

  counters(): Readonly<Record<string, number>> {
    const sums: Record<string, number> = { ...this.#zero() }
    for (const counters of this.#peerCounters.values())
      for (const [name, count] of Object.entries<number>(counters)) sums[name] = (sums[name] ?? 0) + count
    return { ...this.counts, ...sums }
  }

  peerCounters(): ReadonlyMap<NodeId, Readonly<Record<string, number>>> {
    const { queueBytesMax } = this.#options
    return new Map(
      [...this.links].map(([peer, { isUp, isProven, queueBytes }]) => [
        peer,
        { ...this.#peerCounters.get(peer), linked: Number(isUp), proven: Number(isProven), queueBytes, queueBytesMax },
      ]),
    )
  }

  refusals(): ReadonlyMap<NodeId, string> {
    return new Map([...this.links].flatMap(([peer, { refusal }]) => (refusal === undefined ? [] : [[peer, refusal]])))
  }

  close(): Promise<void> {
    clearInterval(this.#ticker)
    this.#listener = undefined
    return (this.#closed ??= this.shutDown())
  }

  #link(peer: NodeId, addresses: readonly A[]): void {
    const counters = this.#peerCounters.get(peer) ?? this.#zero()
    this.#peerCounters.set(peer, counters)
    this.links.set(
      peer,
      this.open(peer, addresses, counters, (state) => {
        if (!this.isClosed) this.#onLink(peer, state)
      }),
    )
  }

  #flush(): void {
    const links = this.#unflushed
    this.#unflushed = []
    for (const link of links) link.flush()
  }

  /** Leaves out invalid addresses. If all of them are invalid, throws the error for the first one. */
  #usableAddresses(peer: NodeId, texts: readonly string[]): readonly A[] {
    const errors: Error[] = []
    const addresses = texts.flatMap((text) => {
      try {
        return [this.parseAddress(peer, text)]
      } catch (error) {
        errors.push(error as Error)
        return []
      }
    })
    if (addresses.length === 0) throw errors[0] ?? new TransportError('invalid_options', `${peer} has no address: give it one`)
    return addresses
  }
}

/** Throws a TransportError `invalid_options` if this is not a valid node id. */
export function checkNodeId(node: NodeId): NodeId {
  if (!isNodeId(node))
    throw new TransportError('invalid_options', `a node id must be 1 to 64 characters of a-z, 0-9 and -, not ${JSON.stringify(node)}`)
  return node
}

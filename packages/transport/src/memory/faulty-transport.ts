/**
 * Adds faults to any Transport: it loses, duplicates, delays and reorders the frames that this node sends, and cuts
 * links. Faults are applied at the sender. So in a cluster of real processes, each process has to add them to its own
 * transport. A frame without a fault is sent immediately and in order.
 *
 * Delayed frames are held here. A frame that would take their total size above `heldBytesMax` is dropped and counted,
 * as if a queue were full.
 */
import type { Bytes, NodeId } from '@synod/codec'
import { type Scheduler, systemScheduler } from '@synod/scheduler'
import { TransportError, type Transport, type TransportFactory } from '../transport.ts'
import type { Faults } from './faults.ts'

export interface FaultyTransportOptions {
  /** The node whose transport this is. */
  readonly self: NodeId
  readonly faults: Faults
  /**
   * The initial peers. A frame to any other node is refused immediately, even if a fault would otherwise have dropped
   * or delayed it.
   */
  readonly peers?: ReadonlySet<NodeId>
  /** Defaults to the system's clock and timers. */
  readonly scheduler?: Scheduler
  /**
   * The maximum total size of the delayed frames, in bytes. Each frame counts as its length plus 64. Default 256 MiB.
   */
  readonly heldBytesMax?: number
}

const heldOverheadBytes = 64

/** A delayed frame. */
interface Held {
  readonly to: NodeId
  readonly bytes: number
  readonly cancel: () => void
}

export function faultyTransport(inner: Transport, options: FaultyTransportOptions): Transport {
  return new FaultyTransport(inner, options)
}

/** Adds faults to every transport that the factory opens. */
export function faultyFactory(factory: TransportFactory, options: Omit<FaultyTransportOptions, 'self' | 'peers'>): TransportFactory {
  return {
    usesCredentials: factory.usesCredentials === true,
    async open(open) {
      const peers = new Set(open.addresses.keys())
      peers.delete(open.self)
      return faultyTransport(await factory.open(open), { ...options, self: open.self, peers })
    },
  }
}

class FaultyTransport implements Transport {
  /**
   * Forwards to the inner transport's `peerCounters`, if it has that method. The counters do not include the frames
   * that this wrapper drops.
   */
  readonly peerCounters?: NonNullable<Transport['peerCounters']>
  readonly refusals?: NonNullable<Transport['refusals']>
  readonly #inner: Transport
  readonly #self: NodeId
  readonly #faults: Faults
  readonly #peers: Set<NodeId> | undefined
  readonly #scheduler: Scheduler
  readonly #heldBytesMax: number
  readonly #held = new Set<Held>()
  /**
   * The time at which each link will finish transmitting its queued frames. Used only for links with a limited speed.
   */
  readonly #busyUntil = new Map<NodeId, number>()
  readonly #counts = {
    droppedByFault: 0,
    droppedByCut: 0,
    droppedHeldFull: 0,
    droppedByDisconnect: 0,
    doubledByFault: 0,
    delayedByFault: 0,
  }
  #heldBytes = 0
  #closed = false

  constructor(inner: Transport, { self, faults, peers, scheduler, heldBytesMax }: FaultyTransportOptions) {
    this.#inner = inner
    if (inner.peerCounters !== undefined) this.peerCounters = inner.peerCounters.bind(inner)
    if (inner.refusals !== undefined) this.refusals = inner.refusals.bind(inner)
    this.#self = self
    this.#faults = faults
    this.#peers = peers && new Set(peers)
    this.#scheduler = scheduler ?? systemScheduler
    this.#heldBytesMax = heldBytesMax ?? 256 * 1024 * 1024
  }

  get frameBytesMax(): number {
    return this.#inner.frameBytesMax
  }

  connect(peer: NodeId, addresses: readonly string[]): void {
    this.#inner.connect(peer, addresses)
    if (peer !== this.#self) this.#peers?.add(peer)
  }

  /** Also drops the delayed frames for this peer, because the inner transport would refuse them later. */
  disconnect(peer: NodeId): void {
    this.#inner.disconnect(peer)
    this.#peers?.delete(peer)
    for (const held of this.#held) {
      if (held.to !== peer) continue
      held.cancel()
      this.#release(held)
      this.#counts.droppedByDisconnect++
    }
  }

  send(to: NodeId, frame: Bytes): void {
    if (this.#closed) return
    if (!this.#faults.active) return this.#inner.send(to, frame)
    // Refuse what the inner transport would refuse. Otherwise a lost or delayed frame would hide a bug in the caller.
    if (this.#peers?.has(to) === false) throw TransportError.unknownPeer(this.#self, to)
    if (frame.length > this.frameBytesMax) throw TransportError.frameTooLarge(to, frame.length, this.frameBytesMax)
    const delays = this.#faults.deliveryDelays(this.#self, to, frame)
    if (delays.length === 0) this.#drop(to, frame)
    if (delays.length > 1) this.#counts.doubledByFault++
    for (const delay of delays) {
      const late = delay + this.#transmit(to, frame)
      if (late === 0) this.#inner.send(to, frame)
      else this.#hold(to, frame, late)
    }
  }

  onFrame(listener: (from: NodeId, frame: Bytes) => void): void {
    this.#inner.onFrame(listener)
  }

  counters(): Readonly<Record<string, number>> {
    return { ...this.#inner.counters(), ...this.#counts }
  }

  close(): Promise<void> {
    this.#closed = true
    for (const held of this.#held) {
      held.cancel()
      this.#release(held)
    }
    return this.#inner.close()
  }

  /** Returns how many milliseconds the link will need to carry this frame and those before it. */
  #transmit(to: NodeId, frame: Bytes): number {
    const ms = this.#faults.transmissionMs(this.#self, to, frame)
    if (ms === 0) return 0
    const now = this.#scheduler.now()
    const done = Math.max(now, this.#busyUntil.get(to) ?? 0) + ms
    this.#busyUntil.set(to, done)
    return done - now
  }

  #drop(to: NodeId, frame: Bytes): void {
    if (this.#faults.isCut(this.#self, to, frame)) this.#counts.droppedByCut++
    else this.#counts.droppedByFault++
  }

  #hold(to: NodeId, frame: Bytes, delay: number): void {
    const bytes = frame.length + heldOverheadBytes
    if (this.#heldBytes + bytes > this.#heldBytesMax) {
      this.#counts.droppedHeldFull++
      return
    }
    this.#heldBytes += bytes
    this.#counts.delayedByFault++
    const cancel = this.#scheduler.at(this.#scheduler.now() + delay, () => {
      this.#release(held)
      if (this.#faults.isCut(this.#self, to, frame)) this.#counts.droppedByCut++
      else this.#inner.send(to, frame)
    })
    const held = { to, bytes, cancel }
    this.#held.add(held)
  }

  #release(held: Held): void {
    this.#held.delete(held)
    this.#heldBytes -= held.bytes
  }
}

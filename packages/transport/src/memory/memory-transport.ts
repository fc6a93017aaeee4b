import { plainBytes, type Bytes, type NodeId } from '@synod/codec'
import { TransportError, type Transport } from '../transport.ts'

/** A frame in transit. `bytes` counts towards the queue limit of its link. */
export interface QueuedFrame {
  readonly from: MemoryTransport
  readonly to: NodeId
  /** The possible addresses of the receiver. */
  readonly addresses: readonly string[]
  readonly frame: Bytes
  readonly bytes: number
}

interface MemoryTransportOptions {
  readonly self: NodeId
  readonly addresses: ReadonlyMap<NodeId, string>
  readonly frameBytesMax: number
  readonly queueBytesMax: number
  readonly post: (queuedFrame: QueuedFrame) => void
  readonly leave: () => void
}

const frameOverheadBytes = 64

/** The transport of one node on an in-memory network. */
export class MemoryTransport implements Transport {
  readonly frameBytesMax: number
  readonly #options: MemoryTransportOptions
  /** The addresses of each peer. */
  readonly #addresses: Map<NodeId, readonly string[]>
  readonly #queuedBytes = new Map<NodeId, number>()
  readonly #counts = {
    framesSent: 0,
    framesReceived: 0,
    droppedQueueFull: 0,
    droppedUnreachable: 0,
    droppedWrongAddress: 0,
    droppedNoListener: 0,
    droppedFromStranger: 0,
  }
  #listener: ((from: NodeId, frame: Bytes) => void) | undefined
  #closed = false

  constructor(options: MemoryTransportOptions) {
    this.#options = options
    this.#addresses = new Map([...options.addresses].map(([node, address]) => [node, [address]]))
    this.#addresses.delete(options.self)
    this.frameBytesMax = options.frameBytesMax
  }

  get self(): NodeId {
    return this.#options.self
  }

  connect(peer: NodeId, addresses: readonly string[]): void {
    if (!this.#closed && peer !== this.self) this.#addresses.set(peer, addresses)
  }

  disconnect(peer: NodeId): void {
    if (!this.#closed) this.#addresses.delete(peer)
  }

  send(to: NodeId, frame: Bytes): void {
    if (this.#closed) return
    const { self, queueBytesMax, post } = this.#options
    const addresses = this.#addresses.get(to)
    if (addresses === undefined) throw TransportError.unknownPeer(self, to)
    if (frame.length > this.frameBytesMax) throw TransportError.frameTooLarge(to, frame.length, this.frameBytesMax)
    const bytes = frame.length + frameOverheadBytes
    const queued = (this.#queuedBytes.get(to) ?? 0) + bytes
    if (queued > queueBytesMax) {
      this.#counts.droppedQueueFull++
      return
    }
    this.#queuedBytes.set(to, queued)
    this.#counts.framesSent++
    post({ from: this, to, addresses, frame, bytes })
  }

  onFrame(listener: (from: NodeId, frame: Bytes) => void): void {
    this.#listener = listener
  }

  counters(): Readonly<Record<string, number>> {
    return { ...this.#counts }
  }

  close(): Promise<void> {
    if (!this.#closed) this.#options.leave()
    this.#closed = true
    return Promise.resolve()
  }

  /**
   * The network calls this on the sender's transport when a frame arrives. `found` contains the transports that listen
   * at the frame's addresses.
   */
  arrived(queuedFrame: QueuedFrame, found: readonly MemoryTransport[]): void {
    this.#queuedBytes.set(queuedFrame.to, (this.#queuedBytes.get(queuedFrame.to) ?? 0) - queuedFrame.bytes)
    const there = found.find(({ self }) => self === queuedFrame.to)
    if (found.length === 0) this.#counts.droppedUnreachable++
    else if (there === undefined) this.#counts.droppedWrongAddress++
    else there.#receive(this.self, queuedFrame.frame)
  }

  #receive(from: NodeId, frame: Bytes): void {
    if (!this.#addresses.has(from)) {
      this.#counts.droppedFromStranger++
      return
    }
    if (this.#listener === undefined) {
      this.#counts.droppedNoListener++
      return
    }
    this.#counts.framesReceived++
    this.#listener(from, plainBytes(frame))
  }
}

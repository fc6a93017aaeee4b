/**
 * Shares one transport between the current epoch's protocol and epoch 0. Epoch 0 is reserved for messages about the log
 * as a whole. If a frame comes from another epoch, either its sender or this node has missed a seal. Frames for an
 * epoch that this node has not opened yet are kept, up to a limit, so that the sender does not have to repeat them.
 */
import { type Bytes, hasAt, type NodeId, u32At } from '@synod/codec'
import { type Transport, TransportError } from '@synod/transport'
import type { Scheduler } from '@synod/scheduler'
import { identityBytes } from '../members/configuration.ts'
import { epochHashBytes, firstEpochHash } from '../epochs/epoch-chain.ts'
import type { Epoch } from '../slot.ts'

/** The part of a transport that a PeerNetwork needs. */
export type FramePort = Pick<Transport, 'frameBytesMax' | 'send' | 'onFrame'>

interface Listener {
  readonly epochHash: Bytes
  readonly receive: (from: NodeId, frame: Bytes) => void
}

interface EarlyFrame {
  readonly epoch: Epoch
  readonly from: NodeId
  readonly frame: Bytes
}

/** The offset of the log's identity in a frame. It follows the `version` and `group` fields (peer-network.ts). */
export const identityAt = 3
const epochAt = identityAt + identityBytes
const epochHashAt = epochAt + 4
const earlyFramesMax = 64
const earlyBytesMax = 4 * 1024 * 1024

export class FrameRouter {
  readonly #transport: FramePort
  readonly #scheduler: Scheduler
  readonly #identity: Bytes | undefined
  readonly #listeners = new Map<Epoch, Listener>()
  #current: Epoch = 0
  /** Frames from epochs later than the current one. */
  #early: EarlyFrame[] = []
  #earlyBytes = 0
  /**
   * Called with the sender of each frame that belongs to another epoch. This includes an epoch of another branch, which
   * may have the same number but a different hash.
   */
  onOtherEpoch: (from: NodeId, epoch: Epoch) => void = () => {}
  readonly #unknown = new Set<NodeId>()
  /** Called once for each voter whose address the transport does not know. */
  onUnknown: (to: NodeId) => void = () => {}
  readonly #foreign = new Set<NodeId>()
  /** Called once for each peer that belongs to another cluster. */
  onForeign: (from: NodeId) => void = () => {}

  /**
   * `identity` is the identity of the log. It is undefined if the node has no genesis record. Such a node accepts
   * frames from any cluster.
   */
  constructor(transport: FramePort, scheduler: Scheduler, identity: Bytes | undefined) {
    this.#transport = transport
    this.#scheduler = scheduler
    this.#identity = identity
    transport.onFrame((from, frame) => this.#onFrame(from, frame))
  }

  /**
   * Returns a port for the frames of an epoch. Setting the port's listener makes that epoch the current one. The
   * current epoch's listener also gets frames from other clusters, and frames from earlier, closed epochs, so that it
   * can count them as dropped. For `epochHash`, see `EpochRecord`.
   */
  open(epoch: Epoch, epochHash = firstEpochHash): FramePort {
    const transport = this.#transport
    return {
      get frameBytesMax() {
        return transport.frameBytesMax
      },
      send: (to, frame) => this.#send(to, frame),
      onFrame: (receive) => {
        this.#listeners.set(epoch, { epochHash, receive })
        this.#current = epoch
        // Deliver the frames that arrived early, but not until the next turn, because the listener is still being
        // constructed.
        this.#scheduler.defer(() => this.#deliverEarly())
      },
    }
  }

  /**
   * Sends a frame, or drops it if the transport has no address for the node. The addresses of founding members are only
   * in the config file, not in the log. If the config file lacks an address, that node counts as unreachable.
   */
  #send(to: NodeId, frame: Bytes): void {
    try {
      this.#transport.send(to, frame)
    } catch (error) {
      if (!(error instanceof TransportError && error.code === 'unknown_peer')) throw error
      if (this.#unknown.has(to)) return
      this.#unknown.add(to)
      this.onUnknown(to)
    }
  }

  close(epoch: Epoch): void {
    this.#listeners.delete(epoch)
  }

  #onFrame(from: NodeId, frame: Bytes): void {
    const isOurs =
      frame.length >= epochHashAt + epochHashBytes && (this.#identity === undefined || hasAt(frame, identityAt, this.#identity))
    if (!isOurs && !this.#foreign.has(from)) {
      this.#foreign.add(from)
      this.onForeign(from)
    }
    const epoch = isOurs ? u32At(frame, epochAt) : this.#current
    const listener = this.#listeners.get(epoch)
    const isSameEpochHash = !isOurs || listener === undefined || /* @fault branches-mix */ hasAt(frame, epochHashAt, listener.epochHash)
    if (listener !== undefined && isSameEpochHash) return listener.receive(from, frame)
    if (epoch > this.#current) this.#keepEarly({ epoch, from, frame })
    else if (isSameEpochHash) this.#listeners.get(this.#current)?.receive(from, frame)
    this.onOtherEpoch(from, epoch)
  }

  /**
   * Keeps a frame for an epoch that is not open yet. If there are too many, the oldest frames are dropped, because the
   * newest ones are the most likely to be useful.
   */
  #keepEarly(early: EarlyFrame): void {
    this.#early.push(early)
    this.#earlyBytes += early.frame.length
    while (this.#early.length > earlyFramesMax || this.#earlyBytes > earlyBytesMax) this.#earlyBytes -= this.#early.shift()!.frame.length
  }

  #deliverEarly(): void {
    const early = this.#early
    this.#early = []
    this.#earlyBytes = 0
    for (const { epoch, from, frame } of early) {
      if (epoch > this.#current || this.#listeners.has(epoch)) this.#onFrame(from, frame)
    }
  }
}

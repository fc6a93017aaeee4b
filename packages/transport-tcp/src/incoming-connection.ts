/**
 * A connection that another node has opened. It must begin with a greeting. The greeting names a member, and that
 * member must confirm that it sent the greeting (call-back.ts). After that, the connection carries the peer's frames.
 * This node writes only its answer to the greeting, and signs of life: single bytes that show that this node is
 * reading. It skips a sign of life if the previous one is still unsent. So nothing piles up in memory if the peer stops
 * reading.
 */
import type { Socket } from 'node:net'
import { type Bytes, MalformedError, type NodeId } from '@synod/codec'
import type { IdentityCheck } from '@synod/transport/tls'
import type { PeerCounters } from './counters.ts'
import { FrameParser } from './frame-parser.ts'
import { decodeHello, encodeAnswer, isSameLog, type Hello, type Verdict } from './greeting.ts'
import { signOfLife, type OutgoingLink } from './outgoing-link.ts'
import type { LocalNode } from './tcp-transport.ts'

/**
 * While frames are arriving, this node sends a sign of life at least this often, even if the peer does not ask for one.
 */
const signOfLifeMsMin = 100
/**
 * The peer sends probes at its own `pingMs` interval. The peer is considered dead when this many probes in a row have
 * failed to arrive.
 */
const pingsMissedMax = 3
const pingMsMax = 60_000

export interface IncomingConnectionOptions extends LocalNode {
  readonly checkIdentity: IdentityCheck
  /** This node's own links. There is one for each peer. */
  readonly outgoing: ReadonlyMap<NodeId, OutgoingLink>
  /** Asks the peer whether it really sent a greeting with this link id. */
  readonly callBack: (greeted: Hello) => Promise<Verdict>
  /** Records that a call-back about this link id got no answer. Returns true if that has happened before. */
  readonly noteUnanswered: (peer: NodeId, linkId: number) => boolean
  readonly warn: (message: string) => void
  /** Called when a greeting has arrived and is being confirmed. */
  readonly onGreeted: (from: NodeId) => void
  /** Called when the greeting has been confirmed. */
  readonly onWelcome: (from: NodeId) => void
  /** Returns false if the connection should deliver no more frames. */
  readonly onFrame: (from: NodeId, frame: Bytes) => boolean
  readonly onClose: () => void
}

export class IncomingConnection {
  readonly #parts: IncomingConnectionOptions
  readonly #socket: Socket
  #greeting: Bytes | undefined = new Uint8Array(0)
  #linkId: number | undefined
  #peerCounters: PeerCounters | undefined
  #parser: FrameParser | undefined
  #ticksSilentMax = Number.POSITIVE_INFINITY
  #ticksSilent = 0
  #pinged = false
  #signOfLifeAt = 0

  constructor(socket: Socket, options: IncomingConnectionOptions) {
    this.#parts = options
    this.#socket = socket
    socket.on('data', (chunk: Buffer) => this.#onData(chunk))
    // Nothing to do here: 'close' follows every error.
    socket.on('error', () => {})
    socket.once('close', options.onClose)
  }

  /**
   * The random link id in the peer's greeting. Undefined until the greeting has been accepted. If two connections have
   * different link ids, they come from different processes or different links.
   */
  get linkId(): number | undefined {
    return this.#linkId
  }

  /**
   * Called once per `pingMs` of this node. Closes the connection if the peer has been silent for too many ticks. The
   * connection counts ticks instead of measuring time, because this process may have been suspended. A suspension then
   * counts as only one tick, so the data that arrived in the meantime is read before the peer is considered dead.
   */
  tick(): void {
    if (++this.#ticksSilent > this.#ticksSilentMax) {
      this.#parts.counters.linksSilent++
      this.#socket.destroy()
    }
  }

  destroy(): void {
    this.#socket.destroy()
  }

  #onData(chunk: Bytes): void {
    if (this.#socket.destroyed) return
    this.#ticksSilent = 0
    const { counters } = this.#parts
    try {
      if (this.#greeting !== undefined) return this.#onGreeting(Buffer.concat([this.#greeting, chunk]))
      if (this.#parser === undefined) return
      if (this.#peerCounters !== undefined) this.#peerCounters.bytesReceived += chunk.length
      this.#parser.push(chunk)
      this.#sendSignOfLife()
    } catch (error) {
      if (!(error instanceof MalformedError)) throw error
      if (this.#parser === undefined) counters.strangersMalformed++
      else counters.framesMalformed++
      this.#socket.destroy()
    }
  }

  #onGreeting(bytes: Bytes): void {
    const greeted = decodeHello(bytes)
    this.#greeting = greeted === undefined ? bytes : undefined
    if (greeted === undefined) return
    const { greeting: hello } = greeted
    if (!hello.known) {
      this.#warn('by a node that runs a different version: upgrade the older of the two nodes')
      return this.#refuse('wrongVersion')
    }
    const verdict = this.#verdict(hello)
    if (hello.kind === 'question') return this.#end(verdict)
    if (verdict !== 'welcome') return this.#refuse(verdict)
    this.#socket.pause()
    this.#parts.onGreeted(hello.from)
    void this.#parts.callBack(hello).then((confirmed) => {
      if (this.#socket.destroyed) return
      // @fault greeting-unconfirmed
      if (confirmed === 'welcome') this.#welcome(hello, bytes.subarray(greeted.bytes))
      else this.#refuseImpostor(hello, confirmed)
    })
  }

  #welcome({ from, linkId, pingMs }: Hello, frames: Bytes): void {
    const { options, onWelcome } = this.#parts
    this.#answer('welcome')
    this.#linkId = linkId
    this.#peerCounters = this.#parts.outgoing.get(from)?.peerCounters
    this.#ticksSilentMax = Math.ceil((pingsMissedMax * Math.min(pingMs, pingMsMax)) / options.pingMs) + 1
    this.#parser = new FrameParser(options.frameBytesMax, {
      // The `onFrame` callback may have closed this connection. If so, the rest of the chunk is dropped.
      onFrame: (frame) => this.#parts.onFrame(from, frame) && !this.#socket.destroyed,
      onPing: () => {
        this.#pinged = true
      },
    })
    onWelcome(from)
    this.#socket.resume()
    this.#onData(frames)
  }

  #verdict({ kind, from, to, logIdentity, linkId }: Hello): Verdict {
    const { self, checkIdentity, outgoing } = this.#parts
    if (to !== self) {
      this.#warn(`by ${from}, which wanted to reach ${to}: correct the address of ${to} in the config of ${from}`)
      return 'wrongAddress'
    }
    if (!isSameLog(logIdentity, this.#parts.logIdentity)) {
      this.#warn(`by ${from}, which belongs to another cluster: correct the address of ${self} in its config`)
      return 'otherCluster'
    }
    const why = checkIdentity(from)
    // @fault certificate-unread
    if (why !== undefined) {
      this.#warn(`by ${from}: ${why}`)
      return 'unproven'
    }
    const link = outgoing.get(from)
    if (link === undefined) {
      this.#warn(`by ${from}, which is not a peer: add it to the config of ${self}, or correct the config of ${from}`)
      return 'notAPeer'
    }
    return kind === 'hello' || link.linkId === linkId ? 'welcome' : 'notYou'
  }

  #refuseImpostor({ from, linkId }: Hello, verdict: Verdict): void {
    if (verdict === 'notYou')
      this.#warn(
        `by a process that claims to be ${from}, but the real ${from} denies it: stop that process, which may be running on a copy of ${from}'s database`,
      )
    // One unanswered call-back may be harmless: the peer may have closed its transport just after its greeting. So warn
    // only if a second greeting with the same link id cannot be confirmed either.
    else if (this.#parts.noteUnanswered(from, linkId))
      this.#warn(
        `by ${from}, which does not answer at its known address: correct the address of ${from} in the config of ${this.#parts.self}`,
      )
    this.#refuse(verdict)
  }

  #refuse(verdict: Verdict): void {
    this.#parts.counters.strangersRefused++
    this.#end(verdict)
  }

  #end(verdict: Verdict): void {
    this.#answer(verdict)
    this.#socket.destroySoon()
  }

  #answer(verdict: Verdict): void {
    const { self, options } = this.#parts
    this.#socket.write(encodeAnswer({ verdict, self, frameBytesMax: options.frameBytesMax }))
  }

  #warn(by: string): void {
    this.#parts.warn(`${this.#parts.self} refused a connection from ${this.#socket.remoteAddress} ${by}`)
  }

  #sendSignOfLife(): void {
    const now = performance.now()
    const due = this.#pinged || now - this.#signOfLifeAt >= Math.min(signOfLifeMsMin, this.#parts.options.pingMs / 2)
    if (!due || this.#socket.writableLength > 0 || this.#socket.destroyed) return
    this.#pinged = false
    this.#signOfLifeAt = now
    this.#socket.write(Uint8Array.of(signOfLife))
  }
}

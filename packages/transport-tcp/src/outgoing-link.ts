/**
 * The connection to one peer, which is reopened whenever it fails. It carries frames only to the peer. The peer's
 * frames arrive on the connection that the peer opens (tcp-transport.ts explains why).
 *
 *   waiting ──timer──▶ dialling ──answer "welcome"──▶ up
 *      ▲──────────────────┴──── closed, refused, late, silent ────┘
 *
 * A peer may have several addresses, and some may be outdated. The addresses are tried in turn. If certificates are not
 * required yet, an address that does not answer with TLS is tried again without TLS.
 *
 * After its answer to the greeting, the peer regularly sends a byte to show that it is reading. Nothing else counts as
 * a sign of life, because the kernel continues to accept bytes for a dead peer for a long time.
 */
import { randomBytes } from 'node:crypto'
import type { Socket } from 'node:net'
import { type Bytes, MalformedError, type NodeId } from '@synod/codec'
import type { Credentials, Link, LinkState } from '@synod/transport'
import { explainTlsError } from '@synod/transport/tls'
import type { Address } from './address.ts'
import type { PeerCounters } from './counters.ts'
import { dial } from './dial.ts'
import { FrameBatch } from './frame-batch.ts'
import { decodeAnswer, encodeHello, greetingBytesMax, type Answer } from './greeting.ts'
import type { LocalNode } from './tcp-transport.ts'

const reconnectMsMin = 50
const reconnectMsMax = 1000
const probesMissedMax = 2
/** The byte that a peer sends to show that it is reading. */
export const signOfLife = 1

export interface OutgoingLinkOptions extends LocalNode {
  readonly peer: NodeId
  /** At least one address. The first one is the most likely to be right. */
  readonly addresses: readonly Address[]
  readonly peerCounters: PeerCounters
  readonly warn: (message: string) => void
  readonly onState: (state: LinkState) => void
}

export class OutgoingLink implements Link<Address> {
  readonly #parts: OutgoingLinkOptions
  /**
   * A random number that identifies this link. This node sends it in its greeting. The peer connects back to this node
   * and presents the number, to check that the greeting really came from here.
   */
  readonly linkId = randomBytes(6).readUIntBE(0, 6)
  #addresses: readonly Address[]
  /** The index of the address in use. */
  #turn = 0
  /** Whether the link connects without TLS, although this node has credentials. */
  #isPlain = false
  /** Whether the current attempt has failed in TLS, so that the next one tries the same address without TLS. */
  #isPlainNext = false
  #refusal: string | undefined
  /** True if an attempt was refused in the current round. A round tries each address once. */
  #isRefusedInRound = false
  #socket: Socket | undefined
  #retry: NodeJS.Timeout | undefined
  /** The bytes of the peer's answer to the greeting that have arrived so far. */
  #answer: Bytes = new Uint8Array(0)
  #up = false
  #closed = false
  #failures = 0
  #heard = false
  #probesMissed = 0
  #batch = new FrameBatch()
  #peerFrameBytesMax = 0

  constructor(options: OutgoingLinkOptions) {
    this.#parts = options
    this.#addresses = options.addresses
    this.#dial()
  }

  send(frame: Bytes): boolean {
    const { peerCounters: counters, options } = this.#parts
    if (!this.#up) {
      counters.droppedUnreachable++
      return false
    }
    if (frame.length > this.#peerFrameBytesMax) {
      counters.droppedTooLargeForPeer++
      return false
    }
    // @fault unbounded-send-queue
    if (this.queueBytes + FrameBatch.sizeOf(frame) > options.queueBytesMax) {
      counters.droppedQueueFull++
      return false
    }
    counters.framesSent++
    this.#batch.add(frame)
    return this.#batch.frames === 1
  }

  get isUp(): boolean {
    return this.#up
  }

  get isProven(): boolean {
    return this.#up && this.#parts.credentials !== undefined && !this.#isPlain
  }

  get peerCounters(): PeerCounters {
    return this.#parts.peerCounters
  }

  get addresses(): readonly Address[] {
    return this.#addresses
  }

  get refusal(): string | undefined {
    return this.#refusal
  }

  readdress(addresses: readonly Address[]): boolean {
    const turn = addresses.findIndex(({ text }) => text === this.#address.text)
    if (turn < 0) return false
    this.#addresses = addresses
    this.#turn = turn
    return true
  }

  get queueBytes(): number {
    return (this.#socket?.writableLength ?? 0) + this.#batch.bytes
  }

  /** Writes the collected frames, in one system call if the socket has room. */
  flush(): void {
    if (!this.#up) return
    const socket = this.#socket!
    this.#parts.peerCounters.bytesSent += this.#batch.bytes
    const parts = this.#batch.take()
    if (parts.length > 1) socket.cork()
    for (const part of parts) socket.write(part)
    if (parts.length > 1) socket.uncork()
  }

  tick(): void {
    if (!this.#up) return
    const { counters } = this.#parts
    if (this.#heard) {
      this.#probesMissed = 0
      this.#failures = 0
    } else if (++this.#probesMissed >= probesMissedMax) {
      counters.linksSilent++
      this.#socket!.destroy()
      return
    }
    this.#heard = false
    // Bytes that are already waiting to be sent serve as the probe, because the peer also sends signs of life while it
    // reads frames. Skip the ping, so that the queue does not grow while the peer is not reading.
    if (this.#socket!.writableLength > 0) return
    this.#batch.addPing()
    this.flush()
  }

  /**
   * Skips the rest of the wait before the next attempt to connect. Called when the peer has just connected to this
   * node.
   */
  reconnectNow(): void {
    if (this.#retry === undefined) return
    clearTimeout(this.#retry)
    this.#dial()
  }

  leave(): void {
    this.#closed = true
    this.#down()
    this.close()
  }

  /** Closes the link without calling `onState`, because this node is shutting down. */
  close(): void {
    this.#closed = true
    this.#up = false
    clearTimeout(this.#retry)
    this.#socket?.destroy()
  }

  get #address(): Address {
    return this.#addresses[this.#turn]!
  }

  #dial(): void {
    const { self, peer, logIdentity, options } = this.#parts
    this.#retry = undefined
    this.#answer = new Uint8Array(0)
    const credentials = this.#isPlain ? undefined : this.#parts.credentials
    const greeting = encodeHello({ kind: 'hello', from: self, to: peer, logIdentity, linkId: this.linkId, pingMs: options.pingMs })
    const socket = dial({ address: this.#address, peer, credentials, greeting })
    this.#socket = socket
    const late = setTimeout(() => socket.destroy(), options.greetingMsMax)
    socket.on('data', (chunk: Buffer) => {
      this.#onData(chunk)
      if (this.#up) clearTimeout(late)
    })
    // The first listener ignores all errors, because 'close' follows every error and counts the failure. The listener
    // for TLS errors is added only after 'connect', because an earlier error just means that the peer cannot be
    // reached.
    socket.on('error', () => {})
    if (credentials !== undefined) socket.once('connect', () => socket.on('error', (error) => this.#onTlsError(error, credentials)))
    socket.once('close', () => {
      clearTimeout(late)
      this.#onClose()
    })
  }

  /**
   * Chooses the next connection attempt, and schedules it. The attempt is delayed only if the link was up until now, or
   * if all addresses have been tried.
   */
  #onClose(): void {
    const wasUp = this.#up
    if (!wasUp && !this.#closed) this.#parts.counters.dialsFailed++
    this.#socket = undefined
    this.#isPlain = this.#isPlainNext
    this.#isPlainNext = false
    // Move to the next address only after a failed attempt. If an address has worked, the peer is likely to come back
    // on it.
    if (!wasUp && !this.#isPlain) this.#turn = (this.#turn + 1) % this.#addresses.length
    const isDelayed = wasUp || (!this.#isPlain && this.#turn === 0)
    if (isDelayed) this.#endRound()
    this.#down()
    if (this.#closed) return
    const pause = isDelayed ? Math.min(reconnectMsMax, reconnectMsMin * 2 ** this.#failures++) : 0
    // The random part prevents nodes that were started together from connecting in lockstep.
    this.#retry = setTimeout(() => this.#dial(), pause * (0.5 + Math.random() / 2))
  }

  /** Forgets the reason if no attempt was refused in this round, because the peer has probably gone down. */
  #endRound(): void {
    if (!this.#isRefusedInRound) this.#refusal = undefined
    this.#isRefusedInRound = false
  }

  #down(): void {
    this.#parts.peerCounters.droppedUnreachable += this.#batch.frames
    this.#batch = new FrameBatch()
    if (!this.#up) return
    this.#up = false
    this.#parts.counters.linksClosed++
    this.#parts.onState('down')
  }

  /**
   * Reports why a TLS handshake failed. If the peer does not answer with TLS and certificates are optional, makes the
   * next attempt connect without TLS instead.
   */
  #onTlsError(error: NodeJS.ErrnoException, { isRequired }: Credentials): void {
    if (this.#up) return
    const { peer } = this.#parts
    const why = explainTlsError(error, peer)
    if (why !== undefined) this.#refuse(why)
    else if (isRequired)
      this.#refuse(`the TLS handshake was cut off (${error.code}): start ${peer} if it is down, or else turn on tls in its config`)
    else this.#isPlainNext = true
  }

  #onData(chunk: Bytes): void {
    if (this.#closed || this.#socket?.destroyed !== false) return
    const signs = this.#up ? chunk : this.#onAnswer(chunk)
    if (signs === undefined) return
    this.#heard = true
    if (signs.some((byte) => byte !== signOfLife)) this.#refuse('another program answers there: correct the address')
  }

  /** Buffers the peer's answer to the greeting. Once the link is up, returns the bytes that follow the answer. */
  #onAnswer(chunk: Bytes): Bytes | undefined {
    // Copy at most twice `greetingBytesMax` from the chunk, because no valid answer is longer than that.
    this.#answer = Buffer.concat([this.#answer, chunk.subarray(0, greetingBytesMax * 2)])
    try {
      const greeted = decodeAnswer(this.#answer)
      if (greeted === undefined) return undefined
      const answer = greeted.greeting
      if (answer.verdict === 'welcome' && answer.self === this.#parts.peer) {
        this.#onWelcome(answer)
        return this.#answer.subarray(greeted.bytes)
      }
      this.#refuse(explainRefusal(answer, this.#parts))
    } catch (error) {
      if (!(error instanceof MalformedError)) throw error
      this.#refuse(`the answer cannot be decoded (${error.message}): correct the address, or upgrade the older of the two nodes`)
    }
    return undefined
  }

  #onWelcome({ frameBytesMax }: Answer): void {
    this.#up = this.#heard = true
    this.#refusal = undefined
    this.#probesMissed = 0
    this.#peerFrameBytesMax = frameBytesMax
    this.#parts.counters.linksOpened++
    this.#parts.onState('up')
    if (frameBytesMax < this.#parts.options.frameBytesMax)
      this.#warn(`it only accepts frames of up to ${frameBytesMax} bytes: set the same frameBytesMax on all nodes`)
  }

  #refuse(why: string): void {
    this.#parts.counters.dialsRejected++
    this.#refusal = why
    this.#isRefusedInRound = true
    this.#warn(why)
    this.#socket?.destroy()
  }

  #warn(what: string): void {
    const { self, peer, warn } = this.#parts
    warn(`${self} connected to ${this.#address.text} to reach ${peer}: ${what}`)
  }
}

/** Tells the operator why an answer to the greeting does not open the link, and what to do. */
function explainRefusal({ verdict, self: there }: Answer, { self, peer }: OutgoingLinkOptions): string {
  if (there !== peer || verdict === 'welcome' || verdict === 'wrongAddress')
    return `${there} answers there: correct the address of ${peer} in the config of ${self}`
  return {
    notAPeer: `${there} does not know ${self}: add ${self} to its config, or to the cluster if ${self} is new`,
    wrongVersion: `${there} runs a different version: upgrade the older of the two nodes`,
    otherCluster: `${there} belongs to another cluster: correct the address of ${peer} in the config of ${self}`,
    notYou: `${there} has found another process at the address of ${self}, so this process is probably running on a copy of ${self}'s database. Stop this process, or give it addresses that lead only to its own peers`,
    unproven: `${there} does not accept the certificate of ${self}, and its log says why`,
    notFound: `${there} cannot reach ${self} at its known address. If this continues, correct the address of ${self} in the config of ${there}`,
  }[verdict]
}

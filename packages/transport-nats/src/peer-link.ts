/**
 * Sends this node's frames to one peer. A NATS server does not say whether anybody receives a message. So the peer gets
 * a `hello` every `pingMs`, and frames are published only as long as the peer keeps answering. As with TCP, the two
 * directions are independent of each other.
 *
 * Bytes count as queued until the server has confirmed them, whether they are in this turn's batch, in the NATS client
 * or in a socket. `queueBytesMax` limits the queued bytes, so memory stays bounded if the server hangs.
 */
import { splitIntoBatches, type Bytes, type NodeId } from '@synod/codec'
import type { Link, LinkState } from '@synod/transport'
import type { PeerCounters } from './counters.ts'
import { handshakeMs, type Handshakes } from './handshakes.ts'
import { encodeBye, encodeFrames, encodeHello, frameCost, framesMax, overheadBytesMax, type Head } from './message.ts'
import type { NatsOptions } from './nats-options.ts'
import type { ServerConnection } from './server-connection.ts'
import type { Session } from './session.ts'

const probesMissedMax = 2
/**
 * Frames are packed into one message until it reaches this size or the server's limit. A message with a single frame
 * may be larger. A higher limit would not be faster, and it would waste memory: as long as the receiver holds on to one
 * small frame, the whole message stays in memory.
 */
const messageBytesMax = 64 * 1024

export interface PeerLinkOptions {
  readonly peer: NodeId
  /** The possible subjects of the peer. The first one is the most likely to be right. */
  readonly subjects: readonly string[]
  /** This node's own subject. */
  readonly answerTo: string
  /** Returns the head for a message to the peer. */
  readonly head: () => Head
  readonly options: NatsOptions
  readonly counters: PeerCounters
  readonly server: ServerConnection
  readonly onState: (state: LinkState) => void
  /** Undefined if this node has no credentials. */
  readonly handshakes: Handshakes | undefined
  /** Whether the peer must prove who it is before it gets any frames. */
  readonly isProofRequired: boolean
}

export class PeerLink implements Link<string> {
  readonly #parts: PeerLinkOptions
  #subjects: readonly string[]
  /** The index of the subject in use. */
  #turn = 0
  #batch: Bytes[] = []
  #batchBytes = 0
  /**
   * The number of bytes published on the current connection to the server, and how many of them the server has
   * confirmed.
   */
  #published = 0
  #confirmed = 0
  #up = false
  /** Encrypts the messages that are sent to the peer. Undefined until the peer has proven who it is. */
  #session: Session | undefined
  /** The instance of the peer that answered last (`instance` in message.ts). */
  #answeredBy = 0
  #answered = false
  #probesMissed = 0
  #refusal: string | undefined
  #ticksSinceRefusal = 0

  constructor(options: PeerLinkOptions) {
    this.#parts = options
    this.#subjects = options.subjects
    this.hello()
  }

  get counters(): PeerCounters {
    return this.#parts.counters
  }

  /** The subject on which this node currently expects the peer to listen. */
  get subject(): string {
    return this.#subjects[this.#turn]!
  }

  readdress(subjects: readonly string[]): boolean {
    const turn = subjects.indexOf(this.subject)
    if (turn < 0) return false
    this.#subjects = subjects
    this.#turn = turn
    return true
  }

  hasSubject(subject: string): boolean {
    return this.#subjects.includes(subject)
  }

  get refusal(): string | undefined {
    return this.#refusal
  }

  get isUp(): boolean {
    return this.#up
  }

  get isProven(): boolean {
    return this.#session !== undefined
  }

  get queueBytes(): number {
    return this.unconfirmedBytes + this.#batchBytes
  }

  /** The number of published bytes that the server has not confirmed. */
  get unconfirmedBytes(): number {
    return this.#published - this.#confirmed
  }

  send(frame: Bytes): boolean {
    if (!this.#up) {
      this.counters.droppedUnreachable++
      return false
    }
    if (this.queueBytes + frameCost(frame) > this.#parts.options.queueBytesMax) {
      this.counters.droppedQueueFull++
      return false
    }
    this.counters.framesSent++
    this.#batchBytes += frameCost(frame)
    return this.#batch.push(frame) === 1
  }

  /** Publishes the collected frames in as few messages as possible. */
  flush(): void {
    const frames = this.#batch
    this.#batch = []
    this.#batchBytes = 0
    const bytesMax = Math.min(messageBytesMax, this.#parts.server.payloadBytesMax - overheadBytesMax)
    for (const batch of splitIntoBatches(frames, framesMax, bytesMax, frameCost)) this.#publish(batch)
  }

  /**
   * Returns a function that marks everything published so far as confirmed. Call that function when the server has
   * confirmed those bytes.
   */
  mark(): () => void {
    const published = this.#published
    return () => {
      this.#confirmed = published
    }
  }

  /** Asks the peer to answer, and to prove who it is if it has not done so yet. */
  hello(): void {
    const { answerTo, handshakes, isProofRequired, peer } = this.#parts
    if (this.#session === undefined) handshakes?.begin(peer, this.subject)
    if (this.#session !== undefined || !isProofRequired) this.#send(encodeHello(this.#parts.head(), answerTo))
  }

  bye(): void {
    if (this.#up) this.#send(encodeBye(this.#parts.head()))
  }

  /**
   * Switches the link to the subject on which an instance of the peer says that it listens. The link may be on a wrong
   * subject, because it tries the possible subjects in turn while it is down, and an answer may arrive late.
   */
  onListening(instance: number, subject: string): void {
    const turn = this.#subjects.indexOf(subject)
    if (turn >= 0 && (!this.#up || instance === this.#answeredBy)) this.#turn = turn
  }

  onRefusal(why: string): void {
    if (this.#up) return
    this.#refusal = why
    this.#ticksSinceRefusal = 0
  }

  /**
   * Called when a handshake that the peer began has succeeded. If the link is down, or the peer is a new process, this
   * node begins its own handshake.
   */
  onHandshake(instance: number): void {
    if (this.#up && instance === this.#answeredBy) return
    this.#down()
    this.#parts.handshakes?.begin(this.#parts.peer, this.subject, true)
  }

  leave(): void {
    this.bye()
    this.#down()
  }

  /**
   * Probes the peer, and takes the link down after too many missed probes. The link counts ticks instead of measuring
   * time, because this process may have been suspended. A suspension then counts as only one tick, so the answers that
   * arrived in the meantime are read before the link gives up on the peer.
   */
  tick(): void {
    if (this.#up && !this.#answered && ++this.#probesMissed >= probesMissedMax) {
      this.counters.linksSilent++
      this.#down()
    }
    if (!this.#up) this.#turn = (this.#turn + 1) % this.#subjects.length
    this.#answered = false
    this.#expireRefusal()
    this.hello()
  }

  /**
   * Handles the peer's answer to a hello or a handshake. If the answer was encrypted, `session` is the session that
   * authenticated it.
   */
  onAnswer(instance: number, session: Session | undefined): void {
    // Ignore a plaintext answer once the peer has proven who it is. The real peer would have encrypted its answer, and
    // a plaintext answer could be from anyone.
    if (session === undefined && this.#session !== undefined) return
    this.#session = session
    this.#answeredBy = instance
    this.#answered = true
    this.#probesMissed = 0
    if (this.#up) return
    this.#up = true
    this.#refusal = undefined
    this.counters.linksOpened++
    this.#parts.onState('up')
  }

  /**
   * Takes the link down when the peer says `bye`. Then sends a hello immediately, because another instance of the peer
   * may already be running.
   */
  onBye(instance: number): void {
    if (!this.#up || instance !== this.#answeredBy) return
    this.#down()
    this.hello()
  }

  /** Drops the waiting frames, because the connection to the server is lost. */
  onServerDown(): void {
    this.#published = this.#confirmed = 0
    this.#refusal = undefined
    this.#down()
  }

  /**
   * Forgets the reason after two rounds without a refusal, because the peer has probably gone down. A round allows time
   * for one handshake on each of the peer's subjects.
   */
  #expireRefusal(): void {
    const ticksPerRound = this.#subjects.length * (Math.ceil(handshakeMs / this.#parts.options.pingMs) + 1)
    if (++this.#ticksSinceRefusal > 2 * ticksPerRound) this.#refusal = undefined
  }

  #down(): void {
    this.counters.droppedUnreachable += this.#batch.length
    this.#batch = []
    this.#batchBytes = 0
    this.#probesMissed = 0
    this.#session = undefined
    if (!this.#up) return
    this.#up = false
    this.counters.linksClosed++
    this.#parts.onState('down')
  }

  #send(message: Bytes): void {
    this.#parts.server.publish(this.subject, this.#encrypt(message))
  }

  #encrypt(message: Bytes): Bytes {
    return this.#session?.encrypt(message) ?? message
  }

  #publish(frames: readonly Bytes[]): void {
    const { server } = this.#parts
    const message = this.#encrypt(encodeFrames(this.#parts.head(), frames))
    if (server.publish(this.subject, message)) {
      this.#published += message.length
      this.counters.messagesSent++
      this.counters.bytesSent += message.length
    } else if (message.length > server.payloadBytesMax) this.counters.droppedTooLargeForServer += frames.length
    else this.counters.droppedUnreachable += frames.length
  }
}

/**
 * The TLS handshakes in which two nodes prove to each other who they are. As with TCP, each node begins a handshake for
 * its own outgoing messages. A handshake travels in ordinary messages, usually three. If one of these messages is lost,
 * the handshake times out after `handshakeMs`, and a new handshake begins.
 */
import { randomBytes } from 'node:crypto'
import { connect, type TLSSocket } from 'node:tls'
import type { NodeId } from '@synod/codec'
import type { Credentials } from '@synod/transport'
import { explainTlsError, tlsClientOptions, TlsServer, type IdentityCheck } from '@synod/transport/tls'
import type { Handshake, Message } from './message.ts'
import { MessageStream } from './message-stream.ts'
import { Session, sessionBytes } from './session.ts'

export const handshakeMs = 2_000
/**
 * The maximum number of unfinished handshakes that other nodes have begun. If there are more, the oldest one is
 * abandoned.
 */
const acceptedMax = 64

type HandshakeMessage = Extract<Message, { kind: 'handshake' }>

export interface HandshakesOptions {
  readonly credentials: Credentials
  /** This node's own NATS subject, to which peers send their replies. */
  readonly answerTo: string
  readonly send: (to: NodeId, subject: string, part: Handshake) => void
  /** Called when a handshake that this node has begun succeeds. */
  readonly onInitiated: (session: Session) => void
  /** Called when a handshake begun by a peer succeeds. `first` is the peer's first message. */
  readonly onAccepted: (session: Session, first: HandshakeMessage) => void
  /** Called when this node refuses the peer's certificate in a handshake that this node has begun. */
  readonly onPeerRejected: (peer: NodeId, why: string) => void
  readonly warn: (message: string) => void
}

interface Pending {
  readonly stream: MessageStream
  readonly timer: NodeJS.Timeout
}

interface Initiated extends Pending {
  readonly id: string
  readonly subject: string
  /** Whether the handshake is complete for this node. This node's last handshake message may not have been sent yet. */
  isDone: boolean
  /**
   * The id of the first process that answered (`instance` in message.ts). Later answers from any other process that
   * listens on the same subject are ignored.
   */
  instance?: number
}

interface Accepted extends Pending {
  readonly first: HandshakeMessage
}

export class Handshakes {
  readonly #parts: HandshakesOptions
  readonly #server: TlsServer
  readonly #initiated = new Map<NodeId, Initiated>()
  readonly #accepted = new Map<string, Accepted>()

  constructor(options: HandshakesOptions) {
    this.#parts = options
    this.#server = new TlsServer({
      credentials: options.credentials,
      onSecure: (socket, checkIdentity) => this.#onAccepted(socket, checkIdentity),
      onFailed: () => {}, // if the other node has rejected our certificate, it logs the reason
    })
  }

  /**
   * Begins a handshake with the peer. A handshake that is already in progress is normally left to continue. But an
   * unanswered handshake is replaced if it was sent to a different subject, or if `isThere` is true. `isThere` means
   * that the peer is known to be listening now, so its silence shows that it has missed the first message.
   */
  begin(peer: NodeId, subject: string, isThere = false): void {
    const former = this.#initiated.get(peer)
    if (former?.isDone === false && (former.instance !== undefined || (!isThere && former.subject === subject))) return
    if (former !== undefined) this.#end(this.#initiated, peer)
    const { credentials, answerTo, send, onInitiated, onPeerRejected, warn } = this.#parts
    const id = randomBytes(sessionBytes).toString('hex')
    const stream = new MessageStream((part) => send(peer, subject, { id, answerTo, part }))
    const begun: Initiated = { id, subject, stream, isDone: false, timer: setTimeout(() => this.#end(this.#initiated, peer), handshakeMs) }
    this.#initiated.set(peer, begun)
    // The TLS server name (SNI) carries the id, so that the other node can match the finished connection to its
    // handshake.
    const socket = connect({ socket: stream, ...tlsClientOptions(credentials, peer), servername: id })
    socket.on('error', (error) => {
      const why = explainTlsError(error, peer)
      if (why === undefined) return
      onPeerRejected(peer, why)
      warn(`tried to reach ${peer} at ${subject}: ${why}`)
    })
    socket.once('secureConnect', () => {
      begun.isDone = true
      onInitiated(new Session({ id, peer, socket, isInitiator: true }))
    })
  }

  receive(message: HandshakeMessage): void {
    const { id, from, answerTo, part, instance } = message
    const begun = this.#initiated.get(from)
    if (begun?.id === id) {
      begun.instance ??= instance
      if (begun.instance === instance) begun.stream.push(part)
    } else if (answerTo !== '') (this.#accepted.get(id) ?? this.#accept(message)).stream.push(part)
  }

  /** Ends all handshakes that are in progress. Called when their messages can no longer be delivered. */
  abandon(): void {
    for (const peer of this.#initiated.keys()) this.#end(this.#initiated, peer)
    for (const id of this.#accepted.keys()) this.#end(this.#accepted, id)
  }

  #accept(first: HandshakeMessage): Accepted {
    const { id, from, answerTo } = first
    const [oldest] = this.#accepted.keys()
    if (this.#accepted.size >= acceptedMax) this.#end(this.#accepted, oldest!)
    const stream = new MessageStream((part) => this.#parts.send(from, answerTo, { id, answerTo: '', part }))
    const accepted = { first, stream, timer: setTimeout(() => this.#end(this.#accepted, id), handshakeMs) }
    this.#accepted.set(id, accepted)
    this.#server.accept(stream)
    return accepted
  }

  #onAccepted(socket: TLSSocket, checkIdentity: IdentityCheck): void {
    socket.on('error', () => {})
    const id = String(socket.servername)
    const accepted = this.#accepted.get(id)
    if (accepted === undefined) return void socket.destroy()
    const { from } = accepted.first
    const why = checkIdentity(from)
    if (why === undefined) this.#parts.onAccepted(new Session({ id, peer: from, socket, isInitiator: false }), accepted.first)
    else this.#parts.warn(`refused ${from}: ${why}`)
    this.#end(this.#accepted, id)
  }

  #end<K>(pending: Map<K, Pending>, key: K): void {
    const { stream, timer } = pending.get(key)!
    clearTimeout(timer)
    pending.delete(key)
    stream.destroy()
  }
}

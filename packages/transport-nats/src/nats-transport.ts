/**
 * The Transport over NATS. Each node receives messages on a subject of its own, and publishes to the subjects of its
 * peers. Frames from the same turn of the event loop are sent together. They are published, not sent as requests,
 * because the NATS client would have to track the answer to every request. A frame is never kept for later: if the
 * server or the peer does not answer, the frame is dropped and counted.
 *
 * Three measures ensure that a node notices a hung server, and does not buffer much data for it. First, the NATS client
 * probes the server. Second, each node probes its peers, and limits the bytes that the server has not confirmed
 * (peer-link.ts). Third, if the server stops answering, the socket is closed immediately (@synod/nats-dial).
 */
import { randomBytes } from 'node:crypto'
import { type Bytes, MalformedError, type NodeId } from '@synod/codec'
import { checkNodeId, LinkedTransport, WarningThrottle, TransportError, type Credentials, type LinkState } from '@synod/transport'
import type { TransportFactory, TransportOptions } from '@synod/transport'
import { parseAddress, type Address } from './address.ts'
import { countersFromZero, peerCountersFromZero, type PeerCounters } from './counters.ts'
import { Handshakes } from './handshakes.ts'
import { LatestConnections } from './latest-connections.ts'
import { decodeMessage, encodeAnswer, encodeHandshake, overheadBytesMax, type Head, type Message, type Verdict } from './message.ts'
import { parseNatsOptions, type NatsOptions } from './nats-options.ts'
import { PeerLink } from './peer-link.ts'
import { ServerConnection } from './server-connection.ts'
import { Sessions } from './sessions.ts'
import type { Session } from './session.ts'

/** Addresses have the form `nats://host:port[,host:port…]/subject`. The options are those of `NatsOptions`. */
export const transport: TransportFactory = {
  usesCredentials: true,
  /**
   * Resolves when the first attempt to connect to a server has succeeded or failed. After a failure, the transport
   * keeps trying.
   */
  async open(given) {
    const options = parseNatsOptions(given.options)
    const nodeAddresses = new Map([...given.addresses].map(([node, text]) => [checkNodeId(node), parseAddress(node, text)]))
    requireOwnSubjects(nodeAddresses)
    const own = nodeAddresses.get(given.self)
    if (own === undefined) throw TransportError.noOwnAddress(given.self)
    const opened = new NatsTransport(given, options, own, nodeAddresses)
    await opened.server.attempted
    return opened
  },
}

/** The node asks the server to confirm receipt whenever this many bytes are unconfirmed, and also every `pingMs`. */
const confirmBytesMax = 256 * 1024
/**
 * The maximum number of refusals to send per `pingMs`. A hello or a handshake is refused if it is misaddressed or does
 * not come from a peer's subject.
 */
const refusalsMax = 16

type KnownMessage = Exclude<Message, { kind: 'otherVersion' }>
type Incoming<Kind extends Message['kind']> = Extract<Message, { kind: Kind }>
type Question = Incoming<'hello' | 'handshake'>

class NatsTransport extends LinkedTransport<string, PeerLink, PeerCounters> {
  readonly server: ServerConnection
  protected readonly counts = countersFromZero()
  readonly #subject: string
  readonly #options: NatsOptions
  /**
   * The number of unconfirmed bytes at which this node asks the server for a confirmation. It is `confirmBytesMax`, or
   * less if the queue would otherwise have no room left for the largest frame.
   */
  readonly #confirmBytes: number
  /** Identifies this instance of the node. */
  readonly #instance = randomBytes(6).readUIntBE(0, 6)
  readonly #throttle: WarningThrottle
  readonly #latestConnections = new LatestConnections()
  readonly #isProofRequired: boolean
  readonly #handshakes: Handshakes | undefined
  readonly #sessions = new Sessions()
  #isConfirming = false
  /** How many refusals this node has wanted to send since the last tick. */
  #refusalCount = 0

  constructor(given: TransportOptions, options: NatsOptions, own: Address, nodeAddresses: ReadonlyMap<NodeId, Address>) {
    super(given, options, peerCountersFromZero)
    this.#subject = own.subject
    this.#options = options
    this.#confirmBytes = Math.min(confirmBytesMax, (options.queueBytesMax - options.frameBytesMax) / 2)
    this.#throttle = new WarningThrottle(given.warn)
    this.server = new ServerConnection({
      self: this.self,
      address: own,
      options,
      counters: this.counts,
      throttle: this.#throttle,
      onUp: () => this.#onServerUp(),
      onDown: () => this.#onServerDown(),
      onMessage: (message) => this.#onMessage(message),
      onDenied: (subject) => this.#onDenied(subject),
    })
    this.#isProofRequired = given.credentials?.isRequired === true
    this.#handshakes = given.credentials && this.#prepareHandshakes(given.credentials)
    this.start(new Map([...nodeAddresses].map(([node, { subject }]) => [node, subject])))
  }

  get frameBytesMax(): number {
    return Math.min(this.#options.frameBytesMax, this.server.payloadBytesMax - overheadBytesMax)
  }

  /** If the NATS server refuses this node, no link can be opened, so the server's reason is reported for every peer. */
  override refusals(): ReadonlyMap<NodeId, string> {
    const { refusal } = this.server
    return refusal === undefined ? super.refusals() : new Map(this.links.keys().map((peer) => [peer, refusal]))
  }

  /**
   * Returns the NATS subject in a peer's address. The servers in the address are not needed, because this node
   * publishes through its own servers. Throws if another node has the same subject.
   */
  protected parseAddress(peer: NodeId, text: string): string {
    const { subject } = parseAddress(peer, text)
    if (subject === this.#subject && peer !== this.self) throw sharedSubject(this.self, peer, text)
    for (const [other, link] of this.links) if (other !== peer && link.subject === subject) throw sharedSubject(other, peer, text)
    return subject
  }

  protected open(peer: NodeId, subjects: readonly string[], counters: PeerCounters, onState: (state: LinkState) => void): PeerLink {
    return new PeerLink({
      peer,
      subjects,
      answerTo: this.#subject,
      head: () => this.#headTo(peer),
      options: this.#options,
      counters,
      server: this.server,
      onState,
      handshakes: this.#handshakes,
      isProofRequired: this.#isProofRequired,
    })
  }

  protected defer(flush: () => void): void {
    setImmediate(() => {
      flush()
      this.#confirm(this.#confirmBytes)
    })
  }

  protected override tick(): void {
    this.#refusalCount = 0
    super.tick()
    this.#confirm(1)
  }

  protected shutDown(): Promise<void> {
    for (const link of this.links.values()) link.bye()
    this.#handshakes?.abandon()
    return this.server.close()
  }

  /**
   * Asks the server to confirm what has been published, if at least `fromBytes` are unconfirmed. Only one such request
   * is in flight at a time. Bytes that are published in the meantime are covered by the next request.
   */
  #confirm(fromBytes: number): void {
    let unconfirmed = 0
    for (const link of this.links.values()) unconfirmed += link.unconfirmedBytes
    if (this.#isConfirming || unconfirmed === 0 || unconfirmed < fromBytes) return
    this.#isConfirming = true
    const marks = [...this.links.values()].map((link) => link.mark())
    this.server.confirm(() => {
      this.#isConfirming = false
      for (const mark of marks) mark()
      this.#confirm(this.#confirmBytes)
    })
  }

  #onServerUp(): void {
    this.#handshakes?.abandon()
    for (const link of this.links.values()) link.hello()
  }

  #onServerDown(): void {
    this.#isConfirming = false
    for (const link of this.links.values()) link.onServerDown()
  }

  #onDenied(subject: string): void {
    const why = `${this.self} may not publish to ${subject}: grant that permission on the NATS server`
    for (const link of this.links.values()) if (link.hasSubject(subject)) link.onRefusal(why)
  }

  #prepareHandshakes(credentials: Credentials): Handshakes {
    return new Handshakes({
      credentials,
      answerTo: this.#subject,
      send: (to, subject, part) => this.server.publish(subject, encodeHandshake(this.#headTo(to), part)),
      onInitiated: (session) => this.#sessions.add(session),
      onAccepted: (session, { from, to, answerTo, instance }) => {
        this.#sessions.add(session)
        this.#answer({ from, to, answerTo }, 'welcome', session)
        const link = this.links.get(from)
        link?.onListening(instance, answerTo)
        link?.onHandshake(instance)
      },
      onPeerRejected: (peer, why) => this.links.get(peer)?.onRefusal(why),
      warn: (message) => this.#throttle.warn(`${this.self} ${message}`),
    })
  }

  #onMessage(received: Bytes): void {
    if (this.isClosed) return
    const decrypted = this.#sessions.decrypt(received)
    if (decrypted === undefined) {
      this.counts.messagesUnproven++
      return
    }
    const message = this.#decode(decrypted.message)
    if (message === undefined) return
    const { session } = decrypted
    if (message.kind !== 'handshake' && !this.#isProven(message, session)) return this.#onUnproven(message)
    if (message.to !== this.self) return this.#onMisaddressed(message)
    const link = this.links.get(message.from)
    // Handle refusals before rejecting unknown senders. If this node has the wrong address for a peer, the refusal can
    // come from a node that is not a peer.
    if (message.kind === 'answer' && message.verdict !== 'welcome') return this.#onRefusal(message, message.verdict)
    if (link === undefined) return this.#onStranger(message)
    if (isQuestion(message) && !link.hasSubject(message.answerTo)) return this.#onImpostor(message)
    if (message.kind === 'frames') this.#onFrames(message, link, received.length)
    else if (message.kind === 'hello') this.#onHello(message, link, session)
    else if (message.kind === 'answer') link.onAnswer(message.instance, session)
    else if (message.kind === 'handshake') this.#handshakes?.receive(message)
    else link.onBye(message.instance)
  }

  /**
   * Whether the message proves who sent it, or needs no proof. A refusal needs none, because it only informs operators.
   */
  #isProven(message: KnownMessage, session: Session | undefined): boolean {
    if (session !== undefined) return session.peer === message.from
    return !this.#isProofRequired || (message.kind === 'answer' && message.verdict !== 'welcome')
  }

  #onUnproven({ from }: KnownMessage): void {
    this.counts.messagesUnproven++
    const what = `${this.self} gets messages on ${this.#subject} that do not prove that ${from} has sent them`
    const why = `${what}: turn on tls in the config of ${from}, or find out who else publishes there`
    // Do not overwrite an earlier reason. A peer whose certificate was refused might retry without TLS, and this
    // message would then hide the real cause.
    const link = this.links.get(from)
    if (link?.refusal === undefined || link.refusal === why) link?.onRefusal(why)
    this.#throttle.warn('unproven', why)
  }

  #decode(bytes: Bytes): KnownMessage | undefined {
    try {
      const message = decodeMessage(bytes)
      if (message.kind !== 'otherVersion') return message
      this.counts.messagesOfOtherVersion++
      this.#throttle.warn(
        'version',
        `${this.self} got a message with a different version on ${this.#subject}: upgrade the older of the two nodes`,
      )
    } catch (error) {
      if (!(error instanceof MalformedError)) throw error
      this.counts.messagesMalformed++
      const what = `${this.self} got a message on ${this.#subject} that is not from a node (${error.message})`
      this.#throttle.warn('malformed', `${what}: another program publishes there, so give the cluster subjects of its own`)
    }
    return undefined
  }

  #onFrames({ from, instance, connection, frames }: Incoming<'frames'>, link: PeerLink, bytes: number): void {
    link.counters.messagesReceived++
    link.counters.bytesReceived += bytes
    if (!this.#latestConnections.isFresh(from, instance, connection)) link.counters.droppedStale += frames.length
    else for (const frame of frames) if (!this.deliver(from, frame)) return
  }

  /**
   * Answers a `hello` message. The message shows that the peer is listening, so if the link to the peer is down, this
   * node sends its own `hello` immediately instead of waiting for the next tick.
   */
  #onHello(hello: Incoming<'hello'>, link: PeerLink, session: Session | undefined): void {
    this.#answer(hello, 'welcome', session)
    link.onListening(hello.instance, hello.answerTo)
    if (!link.isUp) link.hello()
  }

  #onMisaddressed(message: KnownMessage): void {
    this.counts.messagesMisaddressed++
    const what = `${this.self} gets messages for ${message.to} on ${this.#subject}`
    this.#throttle.warn('misaddressed', `${what}: correct the address of ${message.to} in the config of ${message.from}`)
    if (isQuestion(message)) this.#answer(message, 'wrongAddress')
  }

  #onStranger(message: KnownMessage): void {
    this.counts.messagesFromStrangers++
    const what = `${this.self} gets messages from ${message.from}, which is not a peer`
    this.#throttle.warn('stranger', `${what}: add it to the config of ${this.self}, or correct the config of ${message.from}`)
    if (isQuestion(message)) this.#answer(message, 'notAPeer')
  }

  /**
   * Refuses a process that has a peer's name, but does not listen on the peer's subject. Such a process may even have
   * the peer's certificate, if it runs on a copy of the peer's data. A refused process sends no frames, because it
   * waits for the answer `welcome` first.
   */
  #onImpostor(question: Question): void {
    const { from, answerTo } = question
    this.counts.messagesFromStrangers++
    const what = `${this.self} ignores a process on ${answerTo} that claims to be ${from}`
    this.#throttle.warn('copy', `${what}: stop it if it is a copy, or correct the address of ${from} in the config of ${this.self}`)
    this.#answer(question, 'notYou')
  }

  #answer({ from, to, answerTo }: Pick<Question, 'from' | 'to' | 'answerTo'>, verdict: Verdict, session?: Session): void {
    if (verdict !== 'welcome' && ++this.#refusalCount > refusalsMax) return
    const answer = encodeAnswer(this.#headTo(from), verdict, to)
    this.server.publish(answerTo, session?.encrypt(answer) ?? answer)
  }

  #headTo(to: NodeId): Head {
    return { from: this.self, to, instance: this.#instance, connection: this.counts.connectionsOpened }
  }

  #onRefusal({ from, wanted }: Incoming<'answer'>, verdict: Exclude<Verdict, 'welcome'>): void {
    const link = this.links.get(wanted)
    if (link === undefined) return
    const { self } = this
    const why = {
      notAPeer: `${from} does not know ${self}: add ${self} to its config, or to the cluster if ${self} is new`,
      wrongAddress: `${from} answered instead: correct the address of ${wanted} in the config of ${self}`,
      notYou: `${from} expects ${self} on another subject: stop this process if it is a copy, or correct the address of ${self} in the config of ${from}`,
    }[verdict]
    link.counters.linksMisdirected++
    link.onRefusal(why)
    this.#throttle.warn(`${verdict} for ${wanted}`, `${self} tried to reach ${wanted}: ${why}`)
  }
}

/** Whether the sender expects an answer. */
function isQuestion(message: KnownMessage): message is Question {
  return message.kind === 'hello' || (message.kind === 'handshake' && message.answerTo !== '')
}

/** Throws if two nodes have the same subject, because they would receive each other's frames. */
function requireOwnSubjects(nodeAddresses: ReadonlyMap<NodeId, Address>): void {
  const owners = new Map<string, NodeId>()
  for (const [node, { subject, text }] of nodeAddresses) {
    const owner = owners.get(subject)
    if (owner !== undefined) throw sharedSubject(owner, node, text)
    owners.set(subject, node)
  }
}

function sharedSubject(owner: NodeId, node: NodeId, address: string): TransportError {
  return new TransportError('invalid_options', `${owner} and ${node} have the same subject, ${address}: give each node its own`)
}

/**
 * One client's WebSocket. Each frame is decoded completely before any of it is used. A frame that cannot be decoded, or
 * breaks the protocol's rules, ends the connection. The outbox collects the answers, and sends them at the end of each
 * turn of the event loop.
 *
 * The connection also ends when the client goes away, stays silent for too long, stops reading for too long, or sends a
 * frame too slowly. It ends when the client's rights change or expire, when the node has no memory to spare for a large
 * frame, and when the node stops. If the node stops, it answers the open requests first.
 */
import { MalformedError, plainBytes, type Bytes } from '@synod/codec'
import { readClientFrame, unauthenticatedCode, type ClientMessage, type RequestNumber } from '@synod/client-protocol'
import { atMost, systemScheduler } from '@synod/scheduler'
import type { WebSocket } from 'ws'
import type { Caller } from '../access/caller.ts'
import { tooMuchInFlight } from '../http/bytes-in-flight.ts'
import { internalError, nodeStopping } from '../http/http-error.ts'
import { toHttpError } from '../http/to-http-error.ts'
import { FrameAppends } from './appends.ts'
import { Closing } from './closing.ts'
import type { ConnectionParts, SharedParts } from './connection-parts.ts'
import type { Topology } from './connection-server.ts'
import { FrameIntake } from './frame-intake.ts'
import { OpenRequests } from './open-requests.ts'
import { Outbox } from './outbox.ts'
import { PageSize } from './page-size.ts'
import { Reads } from './reads.ts'
import { Subscriptions } from './subscriptions.ts'

/** Why the node ended a connection. */
export type EndKind = 'malformed' | 'violation' | 'silent' | 'stalled' | 'overloaded' | 'slowFrame' | 'unauthenticated'

export interface ConnectionOptions {
  readonly caller: Caller
  readonly shared: SharedParts
  readonly onEnd: (kind: EndKind, why: string) => void
  readonly onRefused: (code: string) => void
  readonly onForbidden: (why: string) => void
  readonly onUnexpectedError: (error: unknown) => void
}

/**
 * When the connection stops, it waits for open requests to be answered. It waits at most `answerMillisecondsMax` plus
 * this grace period.
 */
const answerGraceMilliseconds = 250
/**
 * While a large frame is arriving, the node sends a pong at this interval. The client's own pings are stuck behind the
 * frame. Without these pongs, a client on a slow link would assume that the node is dead, and would send the frame
 * again on a new connection.
 */
const pongMilliseconds = 250

export class Connection {
  readonly #webSocket: WebSocket
  readonly #options: ConnectionOptions
  readonly #outbox: Outbox
  readonly #requests: OpenRequests
  readonly #parts: ConnectionParts
  /** The frames with appends that are not answered yet. */
  readonly #appends = new Set<FrameAppends>()
  readonly #reads: Reads
  readonly #subscriptions: Subscriptions
  readonly #intake: FrameIntake
  #isStopping = false
  #isEnded = false
  #closing: Closing | undefined
  #heardAt: number
  #pingedAt: number
  #pongedAt = 0

  constructor(webSocket: WebSocket, options: ConnectionOptions) {
    this.#webSocket = webSocket
    this.#options = options
    const { shared, caller } = options
    this.#heardAt = this.#pingedAt = shared.clock.now
    this.#requests = new OpenRequests(shared.limits.connectionRequestsMax)
    this.#outbox = new Outbox(webSocket, {
      bytesMax: shared.limits.connectionSendBytesMax,
      budget: shared.budget,
      traffic: shared.traffic,
      clock: shared.clock,
      onClogged: (isClogged) => this.#pause(isClogged),
      // The WebSocket would notice a broken connection only later, when it reads.
      onLost: () => this.#terminate(),
    })
    const refuse = (request: RequestNumber, error: unknown): void => this.#refuse(request, error)
    const pageSize = new PageSize((data) => {
      this.#outbox.flush()
      webSocket.ping(data)
    })
    this.#parts = { ...shared, caller, outbox: this.#outbox, requests: this.#requests, pageSize, refuse }
    this.#reads = new Reads(this.#parts)
    this.#subscriptions = new Subscriptions(this.#parts)
    this.#intake = new FrameIntake(shared.bytes, shared.clock)
    webSocket.on('message', (data, isBinary) => this.#onFrame(plainBytes(data as Buffer), isBinary))
    webSocket.on('ping', (data) => this.#intake.onPingOrPong(data.length))
    webSocket.on('pong', (data) => this.#intake.onPingOrPong(data.length))
    webSocket.on('pong', (data) => pageSize.onPong(data))
    webSocket.on('error', (error: Error & { code?: string }) => this.#onError(error))
    webSocket.on('close', () => this.#terminate())
    const onRightsChanged = (): void =>
      this.#end('unauthenticated', unauthenticatedCode, 'the rights or the token of this client have changed or expired')
    caller.ended.addEventListener('abort', onRightsChanged, { once: true })
    webSocket.once('close', () => caller.ended.removeEventListener('abort', onRightsChanged))
  }

  get counters(): { readonly requests: number; readonly subscriptions: number } {
    return { requests: this.#requests.size, subscriptions: this.#subscriptions.size }
  }

  get stalledSince(): number | undefined {
    return this.#outbox.stalledSince
  }

  /**
   * Called with the length of each chunk read from the socket. Any frames that the chunk completed have already been
   * handled.
   */
  onChunk(length: number): void {
    if (this.#isEnded) return this.#closing?.onChunk(length)
    const { now } = this.#options.shared.clock
    this.#heardAt = now
    if (!this.#intake.onChunk(length)) return this.#end('overloaded', 1013, tooMuchInFlight)
    if (now - Math.max(this.#intake.since ?? now, this.#pongedAt) < pongMilliseconds) return
    this.#pongedAt = now
    this.#outbox.add({ kind: 'pong' })
  }

  announce(topology: Topology): void {
    this.#outbox.add(topology)
  }

  /**
   * Ends the connection if the client is silent, does not read the data that it is sent, or sends a frame too slowly.
   * Must be called regularly.
   */
  check(): void {
    if (this.#isEnded) return
    const { clock, limits } = this.#options.shared
    const { connectionSilenceMillisecondsMax, subscriberStallMillisecondsMax, requestMillisecondsMax } = limits
    const { now } = clock
    const { stalledSince } = this.#outbox
    if (stalledSince !== undefined && now - stalledSince > subscriberStallMillisecondsMax) return this.drop('stalled')
    if (this.#intake.since !== undefined && now - this.#intake.since > requestMillisecondsMax)
      return this.#end('slowFrame', 1008, 'a frame did not arrive in time: send smaller ones')
    // While the node has paused reading from the socket, even a live client seems silent, so skip the check for
    // silence. The stall check above still detects a dead client, because a dead client stops reading.
    if (this.#webSocket.isPaused) return
    const silence = now - this.#heardAt
    if (silence > connectionSilenceMillisecondsMax) return this.drop('silent')
    if (silence > connectionSilenceMillisecondsMax / 3 && now - this.#pingedAt > connectionSilenceMillisecondsMax / 3) {
      this.#pingedAt = now
      this.#webSocket.ping()
    }
  }

  /**
   * Closes the connection without sending a message, because the client would not read it. If the connection has
   * already ended but its socket is still open, this frees the bytes that are waiting to be sent.
   */
  drop(kind: 'stalled' | 'silent'): void {
    if (!this.#isEnded) this.#options.onEnd(kind, kind === 'stalled' ? 'the client stopped reading' : 'the client stopped responding')
    this.#terminate()
  }

  /**
   * Stops the connection because the node is stopping: ends subscriptions, answers the other open requests, and closes.
   */
  async stop(): Promise<void> {
    this.#isStopping = true
    this.#subscriptions.endAll()
    // The wait has a time limit, because a read cannot be answered while its client accepts no data.
    await atMost(systemScheduler, this.#parts.limits.answerMillisecondsMax + answerGraceMilliseconds, this.#requests.empty())
    if (this.#webSocket.readyState === this.#webSocket.CLOSED) return
    const closed = new Promise<void>((resolve) => this.#webSocket.once('close', () => resolve()))
    this.#isEnded = true
    this.#close(1001, 'this node is stopping')
    await closed
  }

  #onFrame(frame: Bytes, isBinary: boolean): void {
    this.#intake.onFrame(frame.length)
    if (this.#isEnded) return
    this.#parts.traffic.framesIn++
    if (!isBinary) return this.#end('malformed', 1003, 'frames must be binary messages')
    let messages: ClientMessage[]
    try {
      messages = readClientFrame(frame)
    } catch (error) {
      if (!(error instanceof MalformedError)) throw error
      return this.#end('malformed', 1007, error.message)
    }
    const reused = this.#findReusedNumber(messages)
    if (reused !== undefined) return this.#end('violation', 1002, `request ${reused} is already open`)
    this.#dispatch(messages, frame.length)
  }

  /** Checks whether a new request uses a request number that is already taken. Returns the first such number. */
  #findReusedNumber(messages: readonly ClientMessage[]): RequestNumber | undefined {
    /** For each number that an earlier message of this frame has used or freed, records whether it is now taken. */
    const isTaken = new Map<RequestNumber, boolean>()
    for (const message of messages) {
      if (message.kind === 'cancel') isTaken.set(message.request, false)
      if (!opensRequest(message)) continue
      if (isTaken.get(message.request) ?? this.#requests.has(message.request)) return message.request
      isTaken.set(message.request, true)
    }
    return undefined
  }

  #dispatch(messages: readonly ClientMessage[], frameBytes: number): void {
    const appends = new FrameAppends(this.#parts, frameBytes, this.#appends)
    let isPinged = false
    for (const message of messages) {
      if (message.kind === 'ping') isPinged = true
      else if (message.kind === 'credit') this.#subscriptions.credit(message)
      else if (message.kind === 'begin' || message.kind === 'acknowledge' || message.kind === 'reject') this.#subscriptions.answer(message)
      else if (message.kind === 'cancel') this.#requests.cancel(message.request)
      else if (this.#isStopping) this.#refuse(message.request, nodeStopping())
      else if (message.kind === 'append') appends.propose(message)
      else if (message.kind === 'read' || message.kind === 'call') this.#reads.begin(message)
      else this.#subscriptions.begin(message)
    }
    appends.end()
    // One pong answers all pings of a frame.
    if (isPinged) this.#outbox.add({ kind: 'pong' })
  }

  /** Answers with the same error code and message as the HTTP API. */
  #refuse(request: RequestNumber, error: unknown): void {
    const known = toHttpError(error)
    if (known === undefined) this.#options.onUnexpectedError(error)
    const { code, message: text, details } = known ?? internalError()
    const message = text.toWellFormed()
    this.#options.onRefused(code)
    if (code === 'forbidden') this.#options.onForbidden(message)
    this.#outbox.add({ kind: 'refused', request, code, message, details: JSON.stringify(details) })
  }

  #pause(isPaused: boolean): void {
    if (isPaused) this.#webSocket.pause()
    else {
      this.#heardAt = this.#options.shared.clock.now
      this.#webSocket.resume()
    }
  }

  #end(kind: EndKind, code: number, why: string): void {
    if (this.#isEnded) return
    this.#isEnded = true
    this.#options.onEnd(kind, why)
    this.#close(code, why)
    this.#release()
  }

  /** Sends the waiting messages, then closes. */
  #close(code: number, why: string): void {
    this.#outbox.flush()
    this.#closing = new Closing(this.#webSocket, code, why)
  }

  /**
   * Handles errors below the level of frames, such as an invalid length or opcode. The WebSocket has already begun to
   * close with the right code, so it ignores the code that is given here.
   */
  #onError(error: Error & { code?: string }): void {
    if (error.code?.startsWith('WS_ERR_') === true) this.#end('malformed', 1002, error.message)
  }

  /** Discards everything that is waiting to be sent, and closes the socket at once if it is still open. */
  #terminate(): void {
    this.#isEnded = true
    this.#outbox.close()
    this.#release()
    this.#webSocket.terminate()
  }

  /** Cancels all open requests without answering them. */
  #release(): void {
    this.#requests.cancelAll()
    for (const appends of this.#appends) appends.abort()
    this.#intake.close()
  }
}

/** Whether the message opens a new request. */
function opensRequest(message: ClientMessage): message is Extract<ClientMessage, { request: RequestNumber }> {
  switch (message.kind) {
    case 'ping':
    case 'credit':
    case 'cancel':
    case 'begin':
    case 'acknowledge':
    case 'reject':
      return false
    default:
      return true
  }
}

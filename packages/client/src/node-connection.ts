/**
 * One WebSocket to one node, shared by all requests to it. Messages from the same turn of the event loop normally share
 * a frame, and answers are matched to requests by request number. A node that is silent for a second is pinged, and one
 * that stays silent for three seconds counts as lost. The requests that were open at that node may or may not have been
 * carried out. Each request decides for itself whether to retry. A connection that has ended is never used again.
 */
import {
  connectionPath,
  clientFrameWriter,
  messageStartMax,
  readNodeFrame,
  subprotocol,
  tokenSubprotocol,
  unauthenticatedCode,
} from '@synod/client-protocol'
import type { ClientMessage, NodeMessage } from '@synod/client-protocol'
import { messageOf } from '@synod/codec'
import type { ClientCounters } from './client-status.ts'
import type { ClusterConnections } from './cluster-connections.ts'
import type { Dispatcher } from './dispatcher.ts'
import { isRenewalDue } from './is-renewal-due.ts'
import { toReportedNode } from './options.ts'
import { tickMilliseconds } from './ticker.ts'

export type AnswerMessage = Extract<NodeMessage, { readonly request: number }>
export type Topology = Extract<NodeMessage, { readonly kind: 'topology' }>

/** A request that is open on a connection. Neither method may throw. */
export interface ConnectionRequest {
  /**
   * How many ticks of silence this request tolerates. The client always waits at least `silenceTicksMax`. A slow link
   * looks silent until a whole frame has arrived. So if the client gives up on a silent connection, the open requests
   * wait twice as long on the next one. Otherwise, a large answer might never arrive. The request resets the value to 0
   * when it no longer needs the extra time.
   */
  graceTicks: number
  onAnswer(message: AnswerMessage): void
  /** The connection is gone. If the request was not answered, it may or may not have been carried out. */
  onLost(): void
}

const pingTicks = 1000 / tickMilliseconds
const silenceTicksMax = 3000 / tickMilliseconds
/**
 * How many times the connection timeout may be doubled. Each failed attempt doubles it, because the handshake may just
 * have been slow. The maximum is low, because if an attempt's packets are lost, the client waits out the whole timeout
 * before it tries this address again.
 */
const handshakeDoublingsMax = 2
/**
 * How long the client stays connected to a node that is not serving, if the node is behind a load balancer. The wait
 * lets the node answer the requests that it accepted while it was serving. Then the client closes the connection,
 * because reconnecting through the load balancer may be its only way to reach another node. The client assumes a load
 * balancer if the address is not in the list of members.
 */
const balancedTicksMax = 5000 / tickMilliseconds
/** The time limit for the caller's token function to return a token. */
const tokenTicksMax = 10_000 / tickMilliseconds
/** The maximum `graceTicks` of a request. */
const graceTicksMax = 60_000 / tickMilliseconds
/**
 * A frame is sent after this many turns of the microtask queue without a new message. So if code awaits an answer and
 * immediately sends another request, that request still makes it into the frame that is being collected.
 */
const quietTurnsMax = 4
const requestNumberMax = 0xffff_ffff

/** Explains why a connection did not open. The platform gives no reason, so the message suggests the usual causes. */
function unreachable(url: string): string {
  const { location } = globalThis as { readonly location?: { readonly origin: string } }
  const { origin, protocol } = new URL(url)
  if (location && location.origin !== origin) return `it cannot be reached, or refuses pages of ${location.origin}: see its http.origins`
  return `it cannot be reached: is it running${protocol === 'https:' ? ', with a valid certificate' : ''}?`
}

export class NodeConnection {
  /** The address of the node's HTTP API. */
  readonly url: string
  /** Undefined until the node has sent its first message. The client sends nothing before that. */
  topology: Topology | undefined
  /** Whether the node closed the connection because it rejected the client's token, either at the start or later. */
  wasUnauthenticated = false
  /**
   * The sequence number of the newest topology message on this connection. The numbers come from one counter that all
   * connections share.
   */
  topologyNumber = 0
  /** How many ticks this connection has had no open request. The time for its handshake does not count. */
  idleTicks = 0
  /** How many ticks the node has been reporting that it is not serving. */
  notServingTicks = 0
  /** How many ticks have passed since the node last sent a frame, or since the attempt to connect began. */
  silentTicks = 0
  readonly #owner: ClusterConnections
  readonly #counters: ClientCounters
  /** Undefined while the client waits for its token. */
  #socket: WebSocket | undefined
  #requests = new Map<number, ConnectionRequest>()
  readonly #writer = clientFrameWriter()
  #isClosed = false
  #lastNumber = 0
  #isFlushing = false
  /** The frame's length when `#flushWhenQuiet` last looked at it. */
  #lengthSeen = 0
  #quietTurns = 0

  constructor(url: string, { connections, counters, settings }: Dispatcher) {
    this.url = url
    this.#owner = connections
    this.#counters = counters
    void this.#openWith(settings.token)
  }

  get isOpen(): boolean {
    return this.topology !== undefined && !this.#isClosed
  }

  get isServing(): boolean {
    return this.isOpen && this.topology?.isServing === true
  }

  get openRequests(): number {
    return this.#requests.size
  }

  /**
   * Registers a request and returns a new id for it, the request number. Answers with this number are routed to the
   * request until `release` is called.
   */
  open(request: ConnectionRequest): number {
    do this.#lastNumber = this.#lastNumber === requestNumberMax ? 1 : this.#lastNumber + 1
    while (this.#requests.has(this.#lastNumber))
    if (isRenewalDue(this.#lastNumber, this.#requests.size)) this.#requests = new Map(this.#requests)
    this.#requests.set(this.#lastNumber, request)
    this.idleTicks = 0
    return this.#lastNumber
  }

  release(number: number): void {
    this.#requests.delete(number)
  }

  /** Adds a message to the frame that is being collected in this turn of the event loop. */
  send(message: ClientMessage): void {
    if (this.#isClosed) return
    this.#writer.add(message)
    // The frame is full once it reaches `messageStartMax` bytes, because no message may begin past that offset.
    if (this.#writer.length >= messageStartMax) this.flush()
    else if (!this.#isFlushing) {
      this.#isFlushing = true
      this.#quietTurns = 0
      this.#lengthSeen = this.#writer.length
      queueMicrotask(this.#flushWhenQuiet)
    }
  }

  /** `failures` is the number of attempts in a row that have failed to connect to this address. */
  tick(failures: number): void {
    if (this.#isClosed) return
    this.silentTicks++
    if (this.isOpen && this.#requests.size === 0) this.idleTicks++
    if (this.topology?.isServing === false) this.notServingTicks++
    if (this.#socket === undefined) {
      if (this.silentTicks > tokenTicksMax) this.#end('the token function takes too long')
      return
    }
    const ticksMax = silenceTicksMax << Math.min(failures, handshakeDoublingsMax)
    if (this.silentTicks > ticksMax && [...this.#requests.values()].every(({ graceTicks }) => this.silentTicks > graceTicks)) {
      for (const request of this.#requests.values()) request.graceTicks = Math.min(2 * this.silentTicks, graceTicksMax)
      this.#end(`it was silent for ${(this.silentTicks * tickMilliseconds) / 1000} s`)
    } else if (this.notServingTicks > balancedTicksMax && !this.topology?.members.some(({ url }) => toReportedNode(url) === this.url)) {
      this.#end('it is not serving')
    } else if (this.isOpen && this.silentTicks % pingTicks === 0) this.send({ kind: 'ping' })
  }

  /** Closes a connection that is no longer needed. Requests that are still open are notified. */
  close(): void {
    this.flush()
    this.#end('this client closed the connection')
  }

  /** Sends the collected messages now. */
  flush(): void {
    this.#isFlushing = false
    if (this.#isClosed || this.#writer.length === 0) return
    const frame = this.#writer.take()
    this.#counters.framesSent++
    this.#counters.bytesSent += frame.length
    // The writer never uses a SharedArrayBuffer, but its type does not say so.
    this.#socket?.send(frame as Uint8Array<ArrayBuffer>)
  }

  async #openWith(getToken: (() => Promise<string>) | undefined): Promise<void> {
    let token: string | undefined
    try {
      // This `await` yields even if there is no token function, so a failure is never reported before the constructor
      // has returned.
      token = await getToken?.()
    } catch (error) {
      // The caller's function may reject with any value.
      return this.#end(`the token function failed: ${messageOf(error)}`)
    }
    if (this.#isClosed) return
    this.silentTicks = 0
    try {
      this.#open(token === undefined ? [subprotocol] : [subprotocol, tokenSubprotocol + token])
    } catch (error) {
      // This happens, for example, when a browser forbids an https page to connect to a node over plain http.
      this.#end((error as Error).message)
    }
  }

  #open(subprotocols: string[]): void {
    const socket = new WebSocket(`${this.url.replace(/^http/, 'ws')}${connectionPath}`, subprotocols)
    socket.binaryType = 'arraybuffer'
    socket.onmessage = ({ data }: { readonly data: unknown }) => this.#onFrame(data)
    socket.onerror = () => this.#end(this.topology === undefined ? unreachable(this.url) : 'the connection is broken')
    socket.onclose = ({ code, reason }) => {
      this.wasUnauthenticated = code === unauthenticatedCode
      this.#end(this.wasUnauthenticated ? reason : `it closed the connection (${code}${reason && `: ${reason}`})`)
    }
    this.#socket = socket
  }

  readonly #flushWhenQuiet = (): void => {
    if (!this.#isFlushing) return
    if (this.#writer.length !== this.#lengthSeen) {
      this.#lengthSeen = this.#writer.length
      this.#quietTurns = 0
    } else if (++this.#quietTurns >= quietTurnsMax) return this.flush()
    queueMicrotask(this.#flushWhenQuiet)
  }

  #onFrame(data: unknown): void {
    if (this.#isClosed) return
    this.silentTicks = 0
    if (!(data instanceof ArrayBuffer)) return this.#end('it sent a text frame')
    this.#counters.framesReceived++
    this.#counters.bytesReceived += data.byteLength
    let messages: NodeMessage[]
    try {
      messages = readNodeFrame(new Uint8Array(data))
    } catch (error) {
      return this.#end(`it sent a frame that cannot be decoded (${(error as Error).message})`)
    }
    for (const message of messages) {
      if (message.kind === 'topology') this.#onTopology(message)
      else if (message.kind !== 'pong') {
        // Ignore an answer with an unknown request number, because its request was cancelled.
        this.#requests.get(message.request)?.onAnswer(message)
      }
      // Handling the message may have closed this connection.
      if (this.#isClosed) return
    }
  }

  #onTopology(topology: Topology): void {
    const before = this.topology
    if (before === undefined) this.#counters.connectionsOpened++
    this.topology = topology
    if (topology.isServing) this.notServingTicks = 0
    this.#owner.onTopology(this, topology, before)
  }

  #end(problem: string): void {
    if (this.#isClosed) return
    this.#isClosed = true
    const socket = this.#socket
    if (socket !== undefined) {
      socket.onmessage = socket.onclose = null
      // Closing a socket that is still connecting raises an error event, which can be ignored.
      socket.onerror = () => undefined
      socket.close()
    }
    const requests = [...this.#requests.values()]
    this.#requests.clear()
    this.#owner.onClosed(this, `${this.url}: ${problem}`, requests)
  }
}

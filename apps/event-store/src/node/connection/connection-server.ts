/**
 * Accepts the connections of clients (docs/client-protocol.md), which are WebSockets on the port of the HTTP server.
 * Until it is accepted, a handshake is an ordinary HTTP request, and errors are reported in the form of the HTTP API.
 */
import type { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
import type { FastifyBaseLogger } from 'fastify'
import { connectionPath, frameBytesMax, subprotocol, tokenSubprotocol, unauthenticatedCode, type NodeMessage } from '@synod/client-protocol'
import { WarningThrottle } from '@synod/transport'
import { WebSocketServer, type WebSocket } from 'ws'
import { openAccess, type Access } from '../access/access.ts'
import type { Audit } from '../access/audit.ts'
import type { Caller } from '../access/caller.ts'
import { offeredSubprotocols } from '../access/credential.ts'
import { HttpError, invalidArgument, unavailable } from '../http/http-error.ts'
import type { App } from '../http/http-listener.ts'
import { toHttpError } from '../http/to-http-error.ts'
import { graceMilliseconds } from '../http/with-deadline.ts'
import type { NodeView } from '../node-view.ts'
import { AwakeClock } from './awake-clock.ts'
import { Closing } from './closing.ts'
import type { ServerParts, SharedParts } from './connection-parts.ts'
import { Connection, type EndKind } from './connection.ts'
import { Deadlines } from './deadlines.ts'
import { SendBudget } from './outbox.ts'

export interface ConnectionServerOptions extends ServerParts {
  readonly logger: Pick<FastifyBaseLogger, 'warn'>
  /** Access control. By default, every caller may do everything. */
  readonly access?: Access
  readonly audit?: Pick<Audit, 'denied'> | undefined
  readonly onRefused: (code: string) => void
}

/**
 * How often the server checks the clients' connections and polls the topology. Polling catches the changes that
 * `node.onChange` does not report.
 */
const checkMilliseconds = 100

export class ConnectionServer {
  readonly #options: ConnectionServerOptions
  readonly #server = new WebSocketServer({
    noServer: true,
    clientTracking: false,
    perMessageDeflate: false,
    maxPayload: frameBytesMax,
    handleProtocols: () => subprotocol,
  })
  readonly #shared: SharedParts
  /** Rate-limits warnings, so that misbehaving clients cannot flood the log. */
  readonly #throttle = new WarningThrottle(undefined, 10_000)
  readonly #connections = new Set<Connection>()
  readonly #ended: Record<EndKind, number> = {
    malformed: 0,
    violation: 0,
    silent: 0,
    stalled: 0,
    overloaded: 0,
    slowFrame: 0,
    unauthenticated: 0,
  }
  readonly #checkTimer: NodeJS.Timeout
  readonly #stopWatching: () => void
  #topology: Topology
  #opened = 0
  #isStopping = false

  constructor(options: ConnectionServerOptions) {
    const { node, limits, bytes, admitAppend, subscriptions } = options
    this.#options = options
    this.#shared = {
      node,
      limits,
      bytes,
      admitAppend,
      subscriptions,
      budget: new SendBudget(limits.sendBytesMax, () => this.#dropSlowest()),
      traffic: { framesIn: 0, framesOut: 0 },
      clock: new AwakeClock(2 * checkMilliseconds),
      answers: new Deadlines(limits.answerMillisecondsMax),
      graces: new Deadlines(graceMilliseconds),
    }
    this.#topology = topologyOf(node, false)
    this.#stopWatching = node.onChange(() => this.#checkTopology())
    this.#checkTimer = setInterval(() => this.#check(), checkMilliseconds).unref()
  }

  /** Adds a route for requests that arrive at the WebSocket path but are not valid handshakes. */
  route(app: App): void {
    app.get(
      connectionPath,
      {
        exposeHeadRoute: false,
        schema: {
          operationId: 'connect',
          // No credential is needed: real handshakes never reach this route, and the route only tells the caller how to
          // make a valid handshake.
          isOpen: true,
          summary: 'Opens a client connection: a WebSocket with the subprotocol synod.v1 (docs/client-protocol.md)',
          answers: { 101: { description: 'The connection is now a WebSocket.' } },
          refusals: [426, 503],
        },
      },
      (request, reply) => {
        const refusal = handshakeRefusal(request.raw) ?? unavailable('this node is stopping: connect to another one')
        if (refusal.status === 426) reply.raw.setHeader('upgrade', 'websocket')
        throw refusal
      },
    )
  }

  /** Whether the request can be passed to `upgrade`. If not, it is handled like any other HTTP request. */
  accepts(request: IncomingMessage): boolean {
    return !this.#isStopping && handshakeRefusal(request) === undefined
  }

  upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    const onError = (): void => void socket.destroy()
    socket.on('error', onError)
    this.#identify(request)
      .then((caller) => {
        socket.off('error', onError)
        if (socket.destroyed) return
        this.#server.handleUpgrade(request, socket, head, (webSocket) =>
          caller instanceof HttpError
            ? this.#refuse(webSocket, caller, addressOf(request), socket)
            : this.#open(webSocket, addressOf(request), socket, caller),
        )
      })
      .catch((error: unknown) => {
        socket.on('error', onError).destroy()
        this.#warn('unforeseen', 'a client connection could not be set up', { err: error })
      })
  }

  /** Returns the client's identity, or the error to refuse the client with. */
  async #identify(request: IncomingMessage): Promise<Caller | HttpError> {
    try {
      return await (this.#options.access ?? openAccess).identify(request)
    } catch (error) {
      const refusal = toHttpError(error)
      if (refusal !== undefined) return refusal
      this.#warn('unforeseen', 'the credential of a client could not be checked', { err: error })
      return new HttpError(500, 'internal', 'this node failed to check the credential: see its log')
    }
  }

  /**
   * Refuses a client by closing its WebSocket after the handshake. A browser does not tell a page why a handshake
   * failed, but it does pass on the reason why a WebSocket was closed.
   */
  #refuse(webSocket: WebSocket, { status, code, message }: HttpError, address: string, socket: Duplex): void {
    this.#options.onRefused(code)
    this.#options.audit?.denied({ name: '', address, what: 'a client connection' }, message)
    webSocket.on('error', () => webSocket.terminate())
    const closing = new Closing(webSocket, status === 401 ? unauthenticatedCode : 1011, message)
    socket.on('data', (chunk: Buffer) => closing.onChunk(chunk.length))
  }

  /** Returns the server's counters. The code in `node/metrics` depends on their names. */
  counters(): Readonly<Record<string, number>> {
    const { traffic, budget, limits } = this.#shared
    const open = { connections: this.#connections.size, requests: 0, subscriptions: 0 }
    for (const { counters } of this.#connections) {
      open.requests += counters.requests
      open.subscriptions += counters.subscriptions
    }
    const ended = Object.fromEntries(Object.entries(this.#ended).map(([kind, count]) => [`${kind}Ended`, count]))
    return { ...open, ...traffic, opened: this.#opened, sendBytes: budget.bytes, sendBytesMax: limits.sendBytesMax, ...ended }
  }

  /** Tells every client that this node is no longer serving, answers the open requests, and closes the connections. */
  async close(): Promise<void> {
    if (this.#isStopping) return
    this.#isStopping = true
    this.#checkTopology()
    await Promise.all([...this.#connections].map((connection) => connection.stop()))
    this.#stopWatching()
    clearInterval(this.#checkTimer)
    this.#shared.answers.close()
    this.#shared.graces.close()
  }

  #open(webSocket: WebSocket, address: string, socket: Duplex, caller: Caller): void {
    const connection = new Connection(webSocket, {
      caller,
      shared: this.#shared,
      onRefused: this.#options.onRefused,
      onEnd: (kind, why) => this.#onEnd(kind, why),
      onForbidden: (why) => this.#options.audit?.denied({ name: caller.name, address, what: 'a request on a client connection' }, why),
      onUnexpectedError: (error) => this.#warn('unforeseen', 'a request failed unexpectedly', { err: error }),
    })
    this.#opened++
    this.#checkTopology()
    this.#connections.add(connection)
    // This listener runs after the WebSocket's own listener, so any frames that this chunk completes have already been
    // delivered.
    socket.on('data', (chunk: Buffer) => connection.onChunk(chunk.length))
    webSocket.once('close', () => this.#connections.delete(connection))
    connection.announce(this.#topology)
    if (this.#isStopping) void connection.stop()
  }

  #onEnd(kind: EndKind, why: string): void {
    this.#ended[kind]++
    this.#warn(kind, `closed a client’s connection: ${why}`)
  }

  #warn(kind: EndKind | 'unforeseen', message: string, details?: { readonly err: unknown }): void {
    const suppressed = this.#throttle.tryEmit(kind)
    if (suppressed !== undefined) this.#options.logger.warn({ event: 'clientConnection', kind, suppressed, ...details }, message)
  }

  #check(): void {
    this.#shared.clock.check()
    if (this.#connections.size === 0) return
    this.#checkTopology()
    for (const connection of this.#connections) connection.check()
  }

  #checkTopology(): void {
    const topology = topologyOf(this.#options.node, this.#isStopping)
    if (isSameTopology(topology, this.#topology)) return
    this.#topology = topology
    for (const connection of this.#connections) connection.announce(topology)
  }

  /**
   * Called when too many bytes are waiting to be sent, in total over all connections. Closes the connection whose
   * client has gone longest without reading.
   */
  #dropSlowest(): boolean {
    let slowest: Connection | undefined
    for (const connection of this.#connections) {
      if ((connection.stalledSince ?? Infinity) < (slowest?.stalledSince ?? Infinity)) slowest = connection
    }
    slowest?.drop('stalled')
    return slowest !== undefined
  }
}

function addressOf({ socket }: IncomingMessage): string {
  return socket.remoteAddress ?? ''
}

const key = /^[A-Za-z0-9+/]{22}==$/
/** RFC 6455, section 4.1. */
const subprotocolName = /^[\w!#$%&'*+.^`|~-]+$/

/**
 * Checks that the request is a valid handshake of the client protocol. Returns the error if it is not, and undefined if
 * it is.
 */
function handshakeRefusal({ headers, method, url }: Pick<IncomingMessage, 'headers' | 'method' | 'url'>): HttpError | undefined {
  if (headers.upgrade?.toLowerCase() !== 'websocket') {
    return new HttpError(
      426,
      'invalid_argument',
      `this path accepts only WebSockets with subprotocol ${subprotocol}: see docs/client-protocol.md`,
    )
  }
  if (!/\bupgrade\b/i.test(headers.connection ?? ''))
    return new HttpError(426, 'invalid_argument', 'the header "Connection: Upgrade" is missing: configure your proxy to send it')
  if (method !== 'GET') return invalidArgument(`a handshake must be a GET, not ${method}`)
  if (url !== connectionPath) return invalidArgument(`the URL of a handshake must be exactly ${connectionPath}`)
  if (headers['sec-websocket-version'] !== '13') return invalidArgument('Sec-WebSocket-Version must be 13')
  if (!key.test(headers['sec-websocket-key'] ?? '')) return invalidArgument('Sec-WebSocket-Key must be 16 bytes in base64')
  const offered = offeredSubprotocols(headers)
  if (offered.includes(subprotocol)) {
    const isValid = offered.every((name) => subprotocolName.test(name)) && new Set(offered).size === offered.length
    return isValid
      ? undefined
      : invalidArgument('Sec-WebSocket-Protocol must be a list of different names, without spaces, /, = or other separators')
  }
  // Leave out the token, because the client may write the error to its log.
  const names = offered.filter((name) => !name.startsWith(tokenSubprotocol)).join(', ')
  const named = names === '' ? 'none' : JSON.stringify(names.slice(0, 128))
  return invalidArgument(`Sec-WebSocket-Protocol offers ${named}: this node speaks ${subprotocol}; use a client of this version`)
}

export type Topology = Extract<NodeMessage, { kind: 'topology' }>

/** The information that a client needs to choose a node. */
function topologyOf(node: NodeView, isStopping: boolean): Topology {
  const { leader, state } = node.status()
  return {
    kind: 'topology',
    cluster: node.cluster,
    log: node.log,
    node: node.id,
    members: node.members,
    ...(leader !== null && { leader }),
    isServing: state === 'serving' && !isStopping,
  }
}

/** Compares two topologies of the same node. */
function isSameTopology(left: Topology, right: Topology): boolean {
  return (
    left.log === right.log &&
    left.leader === right.leader &&
    left.isServing === right.isServing &&
    left.members.length === right.members.length &&
    left.members.every(({ id, url }, at) => id === right.members[at]?.id && url === right.members[at].url)
  )
}

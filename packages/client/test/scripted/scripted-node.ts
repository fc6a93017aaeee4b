/**
 * A node for the client's tests: a real WebSocket server with the real protocol, in front of a ScriptedStore. A test
 * can make it misbehave with `intercept`, which gets each message first. If `intercept` returns true, the node does not
 * handle the message.
 */
import { once } from 'node:events'
import { createServer, type Server } from 'node:http'
import type { AddressInfo, Socket } from 'node:net'
import { WebSocketServer, type WebSocket } from 'ws'
import {
  connectionPath,
  nodeFrameWriter,
  readClientFrame,
  subprotocol,
  tokenSubprotocol,
  unauthenticatedCode,
} from '@synod/client-protocol'
import type { ClientMessage, NodeMessage } from '@synod/client-protocol'
import { ScriptedStore } from './scripted-store.ts'
import { ScriptedSubscription } from './scripted-subscription.ts'

export class ScriptedConnection {
  readonly node: ScriptedNode
  readonly socket: WebSocket
  readonly subscriptions = new Map<number, ScriptedSubscription>()
  readonly #writer = nodeFrameWriter()
  #isFlushing = false

  constructor(node: ScriptedNode, socket: WebSocket) {
    this.node = node
    this.socket = socket
  }

  /** Adds a message to the current frame, which is sent in a microtask. */
  send(message: NodeMessage): void {
    this.#writer.add(message)
    if (this.#isFlushing) return
    this.#isFlushing = true
    queueMicrotask(() => {
      this.#isFlushing = false
      this.socket.send(this.#writer.take())
    })
  }

  refuse(request: number, code: string, details = '{}'): void {
    this.send({ kind: 'refused', request, code, message: `refused as ${code}`, details })
  }
}

export class ScriptedNode {
  readonly id: string
  readonly store: ScriptedStore
  readonly connections = new Set<ScriptedConnection>()
  /** All messages that the node received, in order, each with the number of its frame. */
  readonly received: { readonly frame: number; readonly message: ClientMessage }[] = []
  intercept: ((message: ClientMessage, connection: ScriptedConnection) => boolean) | undefined
  isServing = true
  leader: string | undefined
  /** The other nodes that this node reports. */
  members: readonly { readonly id: string; readonly url: string }[] = []
  cluster = 'c'
  /** The identity of the node's log. */
  log = '0c'
  greets = true
  /** The tokens that the node accepts. Undefined if it asks for none. */
  tokens: readonly string[] | undefined
  /** The tokens that clients have offered, in order. */
  readonly offered: (string | undefined)[] = []
  frames = 0
  handshakes = 0
  #server: Server | undefined
  readonly #sockets = new Set<Socket>()
  #isDown = false
  #port = 0

  constructor(id = 'n1', store = new ScriptedStore()) {
    this.id = id
    this.store = store
    this.leader = id
  }

  get url(): string {
    return `http://127.0.0.1:${this.#port}`
  }

  /** Starts the node. After a `kill()`, it answers at the same port as before. */
  async start(): Promise<this> {
    this.#isDown = false
    if (this.#server !== undefined) return this
    const server = createServer((_, response) => response.writeHead(426).end())
    server.on('connection', (socket) => {
      if (this.#isDown) return void socket.resetAndDestroy()
      this.#sockets.add(socket)
      socket.once('close', () => this.#sockets.delete(socket))
    })
    const webSockets = new WebSocketServer({ noServer: true, handleProtocols: () => subprotocol })
    server.on('upgrade', (request, socket, head) => {
      this.handshakes++
      if (request.url !== connectionPath) return void socket.destroy()
      webSockets.handleUpgrade(request, socket, head, (webSocket) => {
        const token = request.headers['sec-websocket-protocol']
          ?.split(/, */)
          .find((name) => name.startsWith(tokenSubprotocol))
          ?.slice(tokenSubprotocol.length)
        this.offered.push(token)
        if (this.tokens === undefined || this.tokens.includes(token ?? '')) this.#onConnection(webSocket)
        else webSocket.close(unauthenticatedCode, 'who are you?')
      })
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    this.#port = (server.address() as AddressInfo).port
    this.#server = server
    return this
  }

  /**
   * Resets all open connections, and every new one until the node is started again. The node keeps its port in the
   * meantime. Otherwise a node from another test could take the port and answer in its place.
   */
  kill(): void {
    this.#isDown = true
    for (const socket of this.#sockets) socket.resetAndDestroy()
    this.connections.clear()
  }

  /** Shuts the node down permanently and releases its port. */
  async end(): Promise<void> {
    this.kill()
    const server = this.#server
    this.#server = undefined
    if (server !== undefined) await new Promise((resolve) => server.close(resolve))
  }

  /** Makes the connections half-open: the sockets stay open, but the node neither reads nor writes. */
  hang(): void {
    for (const connection of this.connections) connection.socket.pause()
    this.intercept = () => true
  }

  /** Accepts only these tokens from now on, and closes the connections, as a node does when rights change. */
  replaceTokens(...tokens: readonly string[]): void {
    this.tokens = tokens
    for (const { socket } of this.connections) socket.close(unauthenticatedCode, 'the rights or the token were changed')
  }

  announce(): void {
    for (const connection of this.connections) this.#greet(connection)
  }

  messages<K extends ClientMessage['kind']>(kind: K): Extract<ClientMessage, { readonly kind: K }>[] {
    return this.received.flatMap(({ message }) => (message.kind === kind ? [message as Extract<ClientMessage, { readonly kind: K }>] : []))
  }

  #onConnection(socket: WebSocket): void {
    const connection = new ScriptedConnection(this, socket)
    this.connections.add(connection)
    socket.on('close', () => {
      this.connections.delete(connection)
      for (const subscription of connection.subscriptions.values()) subscription.end()
    })
    socket.on('message', (data: Buffer) => {
      this.frames++
      for (const message of readClientFrame(data)) this.#onMessage(message, connection)
    })
    if (this.greets) this.#greet(connection)
  }

  #greet(connection: ScriptedConnection): void {
    const { id, cluster, leader, isServing, url } = this
    const members = this.members.length > 0 ? this.members : [{ id, url }]
    connection.send({ kind: 'topology', cluster, log: this.log, node: id, members, ...(leader !== undefined && { leader }), isServing })
  }

  #onMessage(message: ClientMessage, connection: ScriptedConnection): void {
    this.received.push({ frame: this.frames, message })
    if (this.intercept?.(message, connection) === true) return
    switch (message.kind) {
      case 'append':
        if (!this.isServing) return connection.refuse(message.request, 'unavailable')
        return connection.send(this.store.append(message))
      case 'read':
        return connection.send(this.store.read(message))
      case 'subscribe':
        connection.subscriptions.set(message.request, new ScriptedSubscription(message, connection, this.store))
        return
      case 'credit':
        return connection.subscriptions.get(message.request)?.credit(message.bytes)
      case 'cancel':
        connection.subscriptions.get(message.request)?.end()
        connection.subscriptions.delete(message.request)
        return
      case 'ping':
        connection.send({ kind: 'pong' })
    }
  }
}

/** Starts several nodes that share one store and know each other. The first one is the leader. */
export async function startNodes(count: number): Promise<ScriptedNode[]> {
  const store = new ScriptedStore()
  const nodes = await Promise.all(Array.from({ length: count }, (_, index) => new ScriptedNode(`n${index + 1}`, store).start()))
  const members = nodes.map(({ id, url }) => ({ id, url }))
  for (const node of nodes) {
    node.members = members
    node.leader = 'n1'
  }
  return nodes
}

/**
 * Accepts connections and limits their number. At most `strangersMax` connections may be open without having sent a
 * greeting. If there are more, the oldest one is closed. So a flood of idle connections cannot keep out the peers,
 * which send their greetings immediately. A peer runs only one process at a time, so the connections of its previous
 * process are closed once a greeting from its new process has been confirmed. One process may have up to four
 * connections, because a broken network may leave old ones behind.
 */
import { createServer, type Server, type Socket } from 'node:net'
import { TransportError } from '@synod/transport'
import type { IdentityCheck } from '@synod/transport/tls'
import type { NodeId } from '@synod/codec'
import type { Address } from './address.ts'
import { keepAliveMs } from './dial.ts'
import { TlsAcceptor } from './tls-acceptor.ts'
import { IncomingConnection, type IncomingConnectionOptions } from './incoming-connection.ts'

const linksPerPeerMax = 4

export interface IncomingOptions extends Omit<
  IncomingConnectionOptions,
  'checkIdentity' | 'noteUnanswered' | 'onGreeted' | 'onWelcome' | 'onClose'
> {
  readonly address: Address
}

interface Stranger {
  readonly socket: Socket
  /** Closes the connection if its greeting is late. */
  readonly late: NodeJS.Timeout
}

export class Incoming {
  readonly #parts: IncomingOptions
  readonly #server: Server
  readonly #acceptor: TlsAcceptor
  /** Connections that have not sent a greeting yet, keyed by `originOf`. */
  readonly #strangers = new Map<string, Stranger>()
  /** Connections whose greeting has not been confirmed yet, by the node named in the greeting. */
  readonly #greeted = new Map<NodeId, Set<IncomingConnection>>()
  readonly #links = new Map<NodeId, Set<IncomingConnection>>()
  /** For each peer, the link id in the last greeting whose call-back (call-back.ts) got no answer. */
  readonly #unanswered = new Map<NodeId, number>()

  private constructor(options: IncomingOptions) {
    this.#parts = options
    this.#acceptor = new TlsAcceptor({
      credentials: options.credentials,
      onReady: (socket, checkIdentity) => this.#receive(socket, checkIdentity),
      onRefused: (why) => {
        // Do not count or report a handshake that failed because `close` cut it off.
        if (!this.#server.listening) return
        options.counters.strangersMalformed++
        options.warn(`${options.self} refused a connection ${why}`)
      },
    })
    this.#server = createServer({ noDelay: true, keepAlive: true, keepAliveInitialDelay: keepAliveMs }, (socket) => this.#accept(socket))
  }

  /**
   * Resolves when the server is listening. Throws a TransportError: `address_in_use`, or `unavailable` with the
   * system's reason.
   */
  static async listen(options: IncomingOptions): Promise<Incoming> {
    const incoming = new Incoming(options)
    const { promise, resolve, reject } = Promise.withResolvers<void>()
    incoming.#server.once('error', reject)
    incoming.#server.listen({ host: options.address.host, port: options.address.port, exclusive: true }, resolve)
    try {
      await promise
    } catch (error) {
      throw cannotListen(options, error)
    }
    incoming.#server.off('error', reject)
    // An error here may be temporary, such as too many open files. It is only counted, because the next connection may
    // succeed.
    incoming.#server.on('error', () => options.counters.acceptErrors++)
    return incoming
  }

  tick(): void {
    for (const links of this.#links.values()) for (const link of links) link.tick()
  }

  /** Closes the connections of a node that is no longer a peer, including those whose greeting is being confirmed. */
  disconnect(peer: NodeId): void {
    for (const admitted of [this.#greeted, this.#links]) {
      for (const connection of admitted.get(peer) ?? []) connection.destroy()
      admitted.delete(peer)
    }
  }

  close(): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>()
    this.#server.close(() => resolve())
    for (const { socket } of this.#strangers.values()) socket.destroy()
    for (const links of [...this.#greeted.values(), ...this.#links.values()]) for (const link of links) link.destroy()
    return promise
  }

  #accept(socket: Socket): void {
    const { counters, options } = this.#parts
    counters.accepted++
    if (this.#strangers.size >= options.strangersMax) {
      const [oldest] = this.#strangers
      counters.strangersEvicted++
      this.#forgetStranger(oldest![0])
      oldest![1].socket.destroy()
    }
    const origin = originOf(socket)
    const late = setTimeout(() => {
      counters.strangersLate++
      socket.destroy()
    }, options.greetingMsMax)
    this.#strangers.set(origin, { socket, late })
    // Nothing to do here: 'close' follows every error.
    socket.on('error', () => {})
    socket.once('close', () => {
      clearTimeout(late)
      // Delete the entry only if it is still this socket's. The other side may already have opened a new connection
      // from the same port, which has the same key.
      if (this.#strangers.get(origin)?.socket === socket) this.#strangers.delete(origin)
    })
    this.#acceptor.accept(socket)
  }

  /**
   * Starts to read from a new connection. With TLS, `socket` wraps the socket that was accepted, so it is a different
   * object, but `originOf` returns the same key for both.
   */
  #receive(socket: Socket, checkIdentity: IdentityCheck): void {
    const origin = originOf(socket)
    const connection = new IncomingConnection(socket, {
      ...this.#parts,
      checkIdentity,
      noteUnanswered: (peer, linkId) => {
        const isRepeated = this.#unanswered.get(peer) === linkId
        this.#unanswered.set(peer, linkId)
        return isRepeated
      },
      onGreeted: (from) => {
        this.#forgetStranger(origin)
        this.#admit(this.#greeted, from, connection)
      },
      onWelcome: (from) => this.#onWelcome(from, connection),
      onClose: () => this.#forget(connection),
    })
  }

  #forgetStranger(origin: string): void {
    clearTimeout(this.#strangers.get(origin)?.late)
    this.#strangers.delete(origin)
  }

  #onWelcome(from: NodeId, link: IncomingConnection): void {
    this.#greeted.get(from)?.delete(link)
    for (const former of this.#links.get(from) ?? []) if (former.linkId !== link.linkId) former.destroy()
    this.#admit(this.#links, from, link)
    this.#parts.outgoing.get(from)?.reconnectNow()
  }

  /** Adds a connection from a node. If the node has too many, the oldest one is closed. */
  #admit(admitted: Map<NodeId, Set<IncomingConnection>>, from: NodeId, connection: IncomingConnection): void {
    const connections = admitted.getOrInsertComputed(from, () => new Set())
    if (connections.size >= linksPerPeerMax) {
      const [oldest] = connections
      this.#parts.counters.linksSuperseded++
      connections.delete(oldest!)
      oldest!.destroy()
    }
    connections.add(connection)
  }

  #forget(connection: IncomingConnection): void {
    for (const admitted of [this.#greeted, this.#links]) for (const connections of admitted.values()) connections.delete(connection)
  }
}

/**
 * Returns a key that identifies the connection. It includes the local address, because one remote port can have
 * connections to several addresses of this machine.
 */
function originOf({ remoteAddress, remotePort, localAddress }: Socket): string {
  return `${remoteAddress}:${remotePort} ${localAddress}`
}

function cannotListen({ self, address, options }: IncomingOptions, cause: unknown): TransportError {
  const reason = cause instanceof Error && 'code' in cause ? cause.code : undefined
  if (reason === 'EADDRINUSE')
    return new TransportError(
      'address_in_use',
      `${self} cannot listen on ${address.text}: another process is already listening there: stop it, or change the address of ${self}`,
      { cause },
    )
  const what = options.listenHost === undefined ? 'its address' : `its listenHost, ${options.listenHost},`
  const advice = reason === 'EACCES' ? 'this process needs the permission to use that port' : `${what} must belong to this machine`
  const message = `${self} cannot listen on ${address.text} (${String(reason ?? cause)}): ${advice}`
  return new TransportError('unavailable', message, { cause })
}

/**
 * An attempt to connect with nats.js. The attempt's socket can be closed at any time.
 *
 * nats.js does not give access to its sockets, which causes two problems. First, an attempt cannot be cancelled while
 * it is connecting, for example to a suspended server, which accepts connections but does not answer. Second, after a
 * connection has been closed, the kernel still delivers the bytes that it has buffered, however old they are. So this
 * class closes the sockets itself. It gets them from Node, which reports each new socket on a diagnostics channel. The
 * asynchronous context shows which attempt a socket belongs to.
 *
 * Reconnecting is turned off, because nats.js would hold messages back in the meantime and deliver them late. To get a
 * new connection, make a new attempt.
 */
import { AsyncLocalStorage } from 'node:async_hooks'
import { subscribe } from 'node:diagnostics_channel'
import { Socket } from 'node:net'
import { connect, errors, type ConnectionOptions, type NatsConnection } from '@nats-io/transport-node'

export interface DialOptions {
  /** How often the server is probed, in milliseconds. After two unanswered probes, the server counts as silent. */
  readonly pingMs: number
  /** The time limit for connecting to one server, in milliseconds. */
  readonly dialMsMax: number
  /** The credentials for the server, if it needs any: either `user` and `password`, or `token`. */
  readonly user?: string
  readonly password?: string
  readonly token?: string
  /** Whether to refuse a server that does not offer TLS. By default, the server decides. */
  readonly requireTls?: boolean
  /** Whether to try the addresses of each host in random order. Default: false. */
  readonly shuffle?: boolean
}

/** A server counts as silent if it has not answered this many probes. */
export const unansweredProbesMax = 2
/** How long `close` waits for a server that has stopped reading. */
const closeMs = 100

const attempts = new AsyncLocalStorage<Attempt>()
let listening = false

export class Attempt {
  /** Rejects with the error from nats.js. Each server may take up to `dialMsMax`, plus the time for DNS lookups. */
  readonly connection: Promise<NatsConnection>
  readonly #sockets = new Set<Socket>()
  #opened: NatsConnection | undefined
  #over = false
  #abandoned = false

  /** Tries the servers in the given order. */
  constructor(servers: readonly string[], name: string, options: DialOptions) {
    listen()
    this.connection = attempts.run(this, () => this.#connect(servers, name, options))
  }

  /** Closes every socket immediately. Bytes that are still waiting in the socket or in the kernel are not sent. */
  abandon(): void {
    this.#abandoned = true
    for (const socket of this.#sockets) end(socket)
    // Also close the nats.js connection now. With TLS, nats.js writes to a second socket that wraps ours. If that
    // socket stayed open, its cancelled writes would raise an error after nats.js has removed its listeners, and the
    // unhandled error would end the process.
    void this.#opened?.close()
  }

  /**
   * Called for each new socket in this asynchronous context. Ignores sockets that are opened after the attempt has
   * ended, because later code in the same context may open unrelated sockets.
   */
  take(socket: Socket): void {
    if (this.#over) return
    this.#sockets.add(socket)
    socket.once('close', () => this.#sockets.delete(socket))
    // Node reports a new socket before connecting it. If we destroyed the socket now, it would connect anyway, so wait
    // for the next turn.
    if (this.#abandoned) setImmediate(() => end(socket))
  }

  async #connect(servers: readonly string[], name: string, options: DialOptions): Promise<NatsConnection> {
    const { user, password, token, requireTls, shuffle = false, dialMsMax, pingMs } = options
    // The option `closeTimeout` is not documented, so a test checks that it works.
    const settings: ConnectionOptions & { readonly closeTimeout: number } = {
      name,
      reconnect: false,
      noRandomize: !shuffle,
      ignoreClusterUpdates: true,
      noEcho: true,
      noAsyncTraces: true,
      timeout: dialMsMax,
      closeTimeout: closeMs,
      pingInterval: pingMs,
      // Allow one more probe, so that `PersistentConnection` gives up first. nats.js would not reset the socket.
      maxPingOut: unansweredProbesMax + 1,
      ...(user !== undefined && { user }),
      ...(password !== undefined && { pass: password }),
      ...(token !== undefined && { token }),
      ...(requireTls === true && { tls: {} }),
    }
    try {
      return (this.#opened = await this.#connectToAny(servers, settings))
    } catch (error) {
      this.abandon()
      throw error
    } finally {
      this.#over = true
    }
  }

  /** Dials one server at a time. Given the whole list, nats.js would report only the last error. */
  async #connectToAny(servers: readonly string[], settings: ConnectionOptions): Promise<NatsConnection> {
    let failure: unknown
    for (const server of servers) {
      try {
        return await connect({ ...settings, servers: [server] })
      } catch (error) {
        // A server's reason for refusing the client is more useful than the news that another server is down.
        if (failure === undefined || isUnreachable(failure)) failure = error
        if (this.#abandoned) break
      }
    }
    throw explainMissingTls(failure)
  }
}

/** Replaces the nats.js error for a server without TLS, because that error does not say what to do. */
function explainMissingTls(error: unknown): unknown {
  if (!(error instanceof errors.ConnectionError) || error.message !== "server does not support 'tls'") return error
  return new Error('the NATS server does not offer TLS, which this node requires: turn TLS on in the server', { cause: error })
}

/** Whether an attempt has failed with this error because no server has answered. */
export function isUnreachable(error: unknown): boolean {
  const cause = error instanceof errors.ConnectionError ? error.cause : error
  return error instanceof errors.TimeoutError || (cause instanceof Error && 'syscall' in cause)
}

function end(socket: Socket): void {
  if (socket.connecting || socket.destroyed) socket.destroy()
  else socket.resetAndDestroy()
}

function listen(): void {
  if (listening) return
  listening = true
  subscribe('net.client.socket', (message) => {
    const { socket } = message as { socket?: unknown }
    if (socket instanceof Socket) attempts.getStore()?.take(socket)
  })
}

/**
 * The connection of this node to its NATS servers. Without a connection, `publish` refuses messages, so that messages
 * are not queued and then sent when they are out of date.
 */
import { messageOf, type Bytes, type NodeId } from '@synod/codec'
import { isUnreachable, PersistentConnection } from '@synod/nats-dial'
import type { WarningThrottle } from '@synod/transport'
import { errors, type Msg, type NatsConnection } from '@nats-io/transport-node'
import type { Address } from './address.ts'
import type { Counters } from './counters.ts'
import type { NatsOptions } from './nats-options.ts'

/**
 * The lowest `max_payload` that a server may have. A server with a lower limit is not used, because the layer above
 * would have to split its data into too many frames.
 */
const payloadBytesMin = 8 * 1024
/** The default `max_payload` of a NATS server. */
const payloadBytesDefault = 1024 * 1024
/** The largest message that nats.js can read. */
const payloadBytesMax = 64 * 1024 * 1024

export interface ServerConnectionOptions {
  readonly self: NodeId
  readonly address: Address
  readonly options: NatsOptions
  readonly counters: Counters
  readonly throttle: WarningThrottle
  readonly onUp: () => void
  readonly onDown: () => void
  readonly onMessage: (message: Bytes) => void
  /** Called when the server has dropped a message, because this node's NATS user may not publish to the subject. */
  readonly onDenied: (subject: string) => void
}

export class ServerConnection {
  readonly #parts: ServerConnectionOptions
  readonly #connection: PersistentConnection
  #payloadBytes = payloadBytesDefault
  #refusal: string | undefined

  constructor(options: ServerConnectionOptions) {
    const { self, address, counters, throttle } = options
    this.#parts = options
    this.#connection = new PersistentConnection({
      name: `synod ${self}`,
      dial: options.options,
      servers: address.servers,
      onOpen: (connection) => this.#onOpen(connection),
      onClosed: () => {
        counters.connectionsClosed++
        options.onDown()
      },
      onFailed: (error) => this.#onFailed(error),
      onSilent: () => counters.connectionsSilent++,
      onServerError: (error, connection) => {
        counters.serverErrors++
        throttle.warn('server', `${self}: NATS at ${connection.getServer()} reports: ${error.message}`)
        if (error instanceof errors.PermissionViolationError && error.operation === 'publish') options.onDenied(error.subject)
      },
    })
  }

  /** Resolves when the first attempt to connect has succeeded or failed. */
  get attempted(): Promise<void> {
    return this.#connection.attempted
  }

  /**
   * The reason why this node cannot use a server, although the server answers. The reason is cleared when a connection
   * opens, or when no server answers.
   */
  get refusal(): string | undefined {
    return this.#refusal
  }

  /** The largest message that the most recently connected server accepts. */
  get payloadBytesMax(): number {
    return this.#payloadBytes
  }

  /** Returns false if there is no connection, or if the message is too large for the server. */
  publish(subject: string, message: Bytes): boolean {
    const connection = this.#connection.current
    if (connection === undefined || connection.isClosed()) return false
    // The server's operator can change the limit while the connection is open.
    if (!this.#adoptLimit(connection)) {
      void connection.close()
      return false
    }
    if (message.length > this.#payloadBytes) return false
    connection.publish(subject, message)
    return true
  }

  /**
   * Calls `taken` when the server has received everything that was published before this call. Does not call it if the
   * connection is lost first.
   */
  confirm(taken: () => void): void {
    const connection = this.#connection.current
    // A failed flush is ignored here, because `onDown` reports the lost connection.
    connection?.flush().then(
      () => this.#connection.current === connection && taken(),
      () => undefined,
    )
  }

  close(): Promise<void> {
    return this.#connection.close()
  }

  /** Adopts the server's limit on messages. If the limit is too low to be of use, warns and returns false instead. */
  #adoptLimit(connection: NatsConnection): boolean {
    const { self } = this.#parts
    const payloadBytes = payloadBytesOf(connection)
    if (payloadBytes < payloadBytesMin) {
      const server = `NATS at ${connection.getServer()}`
      this.#onRefusal('payload', `${self}: ${server} only accepts messages of up to ${payloadBytes} bytes: raise its max_payload`)
      return false
    }
    this.#payloadBytes = payloadBytes
    return true
  }

  #onOpen(connection: NatsConnection): boolean {
    const { counters, address, onUp } = this.#parts
    if (!this.#adoptLimit(connection)) return false
    this.#refusal = undefined
    counters.connectionsOpened++
    connection.subscribe(address.subject, { callback: (error, message) => this.#onMessage(connection, error, message) })
    onUp()
    return true
  }

  #onMessage(connection: NatsConnection, error: Error | null, message: Msg): void {
    const { self, address, onMessage } = this.#parts
    if (error !== null) {
      this.#onRefusal('subscribe', `${self} may not subscribe to ${address.subject} (${error.message}): grant that on the NATS server`)
      void connection.close()
      return
    }
    if (connection !== this.#connection.current) return
    try {
      onMessage(message.data)
    } catch (thrown) {
      // An error in a listener is a broken invariant, and must end the process. If it were thrown here, nats.js would
      // only print it.
      queueMicrotask(() => {
        throw thrown
      })
    }
  }

  #onFailed(error: unknown): void {
    const { counters, throttle, self, address } = this.#parts
    counters.dialsFailed++
    const servers = address.servers.join(', ')
    const failure = `${self} cannot connect to NATS at ${servers} (${messageOf(error)}), and keeps trying`
    this.#refusal = undefined
    if (error instanceof errors.AuthorizationError)
      this.#onRefusal(
        'credentials',
        `NATS at ${servers} refuses the credentials of ${self}: correct user, password or token in transport.options`,
      )
    else if (isUnreachable(error)) throttle.warn('dial', failure)
    else this.#onRefusal('dial', failure)
  }

  #onRefusal(kind: string, why: string): void {
    this.#refusal = why
    this.#parts.throttle.warn(kind, why)
  }
}

/** A limit that is not a whole number counts as zero. nats.js does not check what the server has announced. */
function payloadBytesOf({ info }: NatsConnection): number {
  const { max_payload: announced = payloadBytesDefault } = info ?? {}
  return Number.isInteger(announced) ? Math.min(announced, payloadBytesMax) : 0
}

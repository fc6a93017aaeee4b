/**
 * A connection to NATS servers. It is reopened whenever it is lost, and counts as lost if the server stops answering.
 *
 *   pausing ──▶ connecting ──▶ open
 *      ▲────────────┴─ lost, silent, refused ─┘
 *
 * Each attempt begins with the next server in the list. Otherwise, it would keep choosing a server that accepts the
 * client and then turns out to be unusable. For the same reason, retries shuffle the addresses of a host if it is the
 * only one in the list.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { NatsConnection } from '@nats-io/transport-node'
import { Attempt, unansweredProbesMax, type DialOptions } from './attempt.ts'

export interface PersistentConnectionOptions {
  /** The client's name, which the server shows. */
  readonly name: string
  readonly dial: Omit<DialOptions, 'shuffle'>
  /** The servers, in the order in which the first attempt tries them. */
  readonly servers: readonly string[]
  /** Called when a connection is open. Returns false if the connection cannot be used and has to be closed. */
  readonly onOpen: (connection: NatsConnection) => boolean
  /** Called when an open connection has been lost or closed. */
  readonly onClosed: (connection: NatsConnection) => void
  readonly onFailed: (error: unknown) => void
  /** Called when the server has stopped answering, just before the connection is closed. */
  readonly onSilent: () => void
  /** Called for errors that the server reports, such as a missing permission. */
  readonly onServerError?: (error: Error, connection: NatsConnection) => void
}

const pauseMsMin = 25
const pauseMsMax = 250
/** A connection that lasts this long resets the backoff: the pauses between attempts start at `pauseMsMin` again. */
const stableMs = 1000

export class PersistentConnection {
  readonly #options: PersistentConnectionOptions
  readonly #closing = new AbortController()
  readonly #firstAttempt = Promise.withResolvers<void>()
  readonly #running: Promise<void>
  #attempt: Attempt | undefined
  #current: NatsConnection | undefined

  constructor(options: PersistentConnectionOptions) {
    this.#options = options
    this.#running = this.#run()
  }

  /** The open connection, if there is one. */
  get current(): NatsConnection | undefined {
    return this.#current
  }

  /** Resolves when the first attempt to connect has succeeded or failed. */
  get attempted(): Promise<void> {
    return this.#firstAttempt.promise
  }

  /**
   * Closes the connection, and resolves when the socket is closed. Messages published in the current turn of the event
   * loop may still be sent.
   */
  async close(): Promise<void> {
    this.#closing.abort()
    if (this.#current === undefined) this.#attempt?.abandon()
    // nats.js writes published messages at the end of the current event loop turn. The `close` method of nats.js waits
    // briefly for that write, and then closes the socket.
    else await this.#current.close()
    await this.#running
  }

  async #run(): Promise<void> {
    const { signal } = this.#closing
    const { name, dial, servers, onFailed } = this.#options
    for (let failures = 0, first = 0; !signal.aborted; first = (first + 1) % servers.length) {
      const rotated = [...servers.slice(first), ...servers.slice(0, first)]
      const attempt = new Attempt(rotated, name, { ...dial, shuffle: servers.length === 1 && failures > 0 })
      this.#attempt = attempt
      const startedAt = performance.now()
      const connection = await attempt.connection.catch((error: unknown) => {
        if (!signal.aborted) onFailed(error)
      })
      if (connection !== undefined) await this.#serve(connection, attempt)
      this.#firstAttempt.resolve()
      failures = connection !== undefined && performance.now() - startedAt > stableMs ? 0 : failures + 1
      const pause = Math.min(pauseMsMax, pauseMsMin * 2 ** failures) * (0.5 + Math.random() / 2)
      // `close` aborts the sleep. The error can be ignored, because the loop condition then ends the loop.
      await sleep(pause, undefined, { signal }).catch(() => undefined)
    }
  }

  /** Resolves when the connection is lost or closed. */
  async #serve(connection: NatsConnection, attempt: Attempt): Promise<void> {
    const { onOpen, onClosed } = this.#options
    if (this.#closing.signal.aborted) return connection.close()
    this.#current = connection
    if (!onOpen(connection)) {
      this.#current = undefined
      return connection.close()
    }
    this.#firstAttempt.resolve()
    const watching = this.#watch(connection, attempt)
    await connection.closed()
    this.#current = undefined
    onClosed(connection)
    return watching
  }

  async #watch(connection: NatsConnection, attempt: Attempt): Promise<void> {
    for await (const status of connection.status()) {
      if (status.type === 'staleConnection' || (status.type === 'ping' && status.pendingPings > unansweredProbesMax)) {
        this.#options.onSilent()
        attempt.abandon()
      } else if (status.type === 'error') this.#options.onServerError?.(status.error, connection)
    }
  }
}

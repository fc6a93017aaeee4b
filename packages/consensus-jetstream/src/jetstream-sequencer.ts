/**
 * A sequencer that is backed by JetStream. It uses one connection to the NATS servers. The connection is dropped if the
 * server does not answer or cannot reach the stream's leader, and is reopened whenever it is lost.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { createInbox, PermissionViolationError, type Msg, type NatsConnection, type Subscription } from '@nats-io/transport-node'
import { messageOf, type Bytes } from '@synod/codec'
import { PersistentConnection } from '@synod/nats-dial'
import type { NatsServers } from '@synod/nats-dial/nats-url'
import { readStream, silenceMsMax } from './jetstream-reading.ts'
import { isAbsent, isDenied, isLeaderMissing, hasNoResponders, JetstreamStream, streamName } from './jetstream-stream.ts'
import type { JetstreamOptions } from './options.ts'
import { SequencerError, type SequencedMessage, type Sequencer, type SequencerFactory, type SequencerOptions } from './sequencer.ts'

const prepareRetryMs = 250
/** The default message size limit of a NATS server. Larger messages would not be faster. */
const messageBytesMax = 1024 * 1024
/**
 * A server with a lower limit is not used, because a message must have room for more than its header. The server
 * announces its limit before TLS begins, so an attacker can forge it.
 */
const payloadBytesMin = 1024
const unansweredMax = 4096
/**
 * How long a check keeps retrying after failures that are not caused by an election. For example, a new stream needs
 * a moment before it accepts messages. If there is an election, this time limit starts again when the election ends.
 */
const prepareMsMax = 5000
/**
 * How long a check keeps retrying during an election. NATS servers that have lost their leader elect a new one within
 * about ten seconds, and do not create streams until then.
 */
const electionMsMax = 30_000
/** If requests through one server fail to reach the stream's leader for this long, the node tries the next server. */
const leaderlessMsMax = 5000

interface Link {
  readonly connection: NatsConnection
  readonly stream: JetstreamStream
  /**
   * The published messages that the server has not answered yet. Maps each message's reply subject to the function to
   * call if the server refuses the message.
   */
  readonly published: Map<string, (why: string) => void>
  readonly inbox: string
  /** The subscription to the server's answers. It is closed if this node's NATS user lacks the permission for it. */
  answers?: Subscription
  /** When requests on this connection started failing to reach the stream's leader. */
  leaderlessSince?: number | undefined
}

export function jetstreamSequencers(options: JetstreamOptions, nats: NatsServers): SequencerFactory {
  return {
    mode: options.replicas === 1 ? 'R1 (no copy)' : `R${options.replicas}`,
    prepare: (configuration, signal) =>
      checkStream(new JetstreamSequencer({ configuration, self: 'prepare' }, options, nats), true, signal),
    // Accept any number of replicas, because an operator may have changed that number since the stream was created.
    verify: (configuration) =>
      checkStream(new JetstreamSequencer({ configuration, self: 'verify' }, { ...options, replicas: 1 }, nats), false).catch(
        (error: unknown) => {
          if (!isAbsent(error)) throw error
          throw new SequencerError('missing', `${messageOf(error)}: check that all nodes use the same NATS cluster`, { cause: error })
        },
      ),
    open: (opened) => new JetstreamSequencer(opened, options, nats),
  }
}

/** Checks that the stream can be used, and closes the sequencer. If `creates` is set, a missing stream is created. */
async function checkStream(sequencer: JetstreamSequencer, creates: boolean, signal?: AbortSignal): Promise<void> {
  const electionDeadline = performance.now() + electionMsMax
  let deadline = performance.now() + prepareMsMax
  try {
    for (; ; await sleep(prepareRetryMs)) {
      try {
        if (creates) await sequencer.newest(0)
        return await sequencer.check()
      } catch (error) {
        if (!(error instanceof SequencerError) || isDenied(error)) throw error
        const now = performance.now()
        // After an abort, stop waiting for an election, but let the check finish. On a slow link, the check can outlast
        // the request, and would never succeed if each request cancelled it.
        const isElecting = isLeaderMissing(error) && signal?.aborted !== true
        if (now > (isElecting ? electionDeadline : deadline)) throw error
        if (isElecting) deadline = now + prepareMsMax
      }
    }
  } finally {
    await sequencer.close()
  }
}

class JetstreamSequencer implements Sequencer {
  readonly #options: JetstreamOptions
  readonly #nats: NatsServers
  readonly #name: string
  readonly #connection: PersistentConnection
  #link: Link | undefined
  #why: string
  #replies = 0
  #reading = new AbortController()
  readonly #counters = { natsConnectionsOpened: 0, natsConnectionsSilent: 0, natsDialsFailed: 0, publishesRefused: 0 }

  constructor({ self, configuration }: Pick<SequencerOptions, 'self' | 'configuration'>, options: JetstreamOptions, nats: NatsServers) {
    this.#options = options
    this.#nats = nats
    const { servers } = nats
    this.#name = streamName(configuration)
    // Each node starts with a different server, to spread the load.
    const at =
      Math.max(
        0,
        configuration.voters.findIndex(({ node }) => node === self),
      ) % servers.length
    this.#why = `this node has not reached a NATS server at ${servers.join(', ')} yet`
    const { answerMsMax } = options
    this.#connection = new PersistentConnection({
      name: `synod ${self}`,
      dial: { pingMs: answerMsMax, dialMsMax: answerMsMax, ...nats.login },
      servers: [...servers.slice(at), ...servers.slice(0, at)],
      onOpen: (connection) => this.#onOpen(connection),
      onClosed: (connection) => this.#onClosed(connection),
      onFailed: (error) => this.#onFailed(error),
      onSilent: () => this.#counters.natsConnectionsSilent++,
      onServerError: (error) => this.#onServerError(error),
    })
  }

  get messageBytesMax(): number {
    return Math.min(this.#link?.connection.info?.max_payload ?? messageBytesMax, messageBytesMax)
  }

  get deliveryMsMax(): number {
    return silenceMsMax(this.#options.answerMsMax)
  }

  publish(messages: readonly Bytes[], onRefused: (why: string) => void): boolean {
    const link = this.#link
    if (link === undefined || link.connection.isClosed()) return false
    // The subscription closes with an error if this node's NATS user lacks the permission to subscribe. Subscribe
    // again, because the permission may have been granted since then. The error itself is ignored here, because
    // `newest` reports the missing permission.
    if (link.answers?.isClosed() ?? true)
      link.answers = link.connection.subscribe(`${link.inbox}.*`, {
        callback: (error, message) => (error === null ? this.#onAnswer(link.published, message) : undefined),
      })
    let isRefused = false
    const refuse = (why: string): void => {
      if (isRefused) return
      isRefused = true
      this.#counters.publishesRefused++
      onRefused(why)
    }
    for (const message of messages) {
      const reply = `${link.inbox}.${++this.#replies}`
      link.published.set(reply, refuse)
      // Limit the number of unanswered messages that are tracked, because a lost message never gets an answer.
      for (const oldest of link.published.keys()) {
        if (link.published.size <= unansweredMax) break
        link.published.delete(oldest)
      }
      link.connection.publish(this.#name, message, { reply })
    }
    return true
  }

  async newest(known: number): Promise<number> {
    const link = this.#linked()
    try {
      const newest = await link.stream.newest(known)
      link.leaderlessSince = undefined
      return newest
    } catch (error) {
      link.leaderlessSince = isLeaderMissing(error) || hasNoResponders(error) ? (link.leaderlessSince ?? performance.now()) : undefined
      const hasWaited = performance.now() - (link.leaderlessSince ?? Infinity) > leaderlessMsMax
      if (hasWaited && this.#nats.servers.length > 1) void link.connection.close()
      throw error
    }
  }

  async check(): Promise<void> {
    return this.#linked().stream.check()
  }

  async *read(from: number, signal: AbortSignal): AsyncIterable<readonly SequencedMessage[]> {
    const { connection, stream } = this.#linked()
    this.#reading = new AbortController()
    yield* readStream(connection, stream, from, signal, this.#reading.signal)
  }

  counters(): Readonly<Record<string, number>> {
    return { ...this.#counters, publishesUnanswered: this.#link?.published.size ?? 0 }
  }

  close(): Promise<void> {
    return this.#connection.close()
  }

  #linked(): Link {
    if (this.#link === undefined) throw new SequencerError('unavailable', this.#why)
    return this.#link
  }

  #onOpen(connection: NatsConnection): boolean {
    const payloadBytes = connection.info?.max_payload ?? messageBytesMax
    if (!Number.isInteger(payloadBytes) || payloadBytes < payloadBytesMin) {
      this.#why = `NATS at ${connection.getServer()} only accepts messages of up to ${payloadBytes} bytes: raise its max_payload`
      return false
    }
    this.#counters.natsConnectionsOpened++
    const { replicas, answerMsMax } = this.#options
    const stream = new JetstreamStream(connection, this.#name, replicas, answerMsMax)
    this.#link = { connection, stream, published: new Map(), inbox: createInbox() }
    return true
  }

  #onClosed(connection: NatsConnection): void {
    this.#link = undefined
    this.#why = `the connection to NATS at ${connection.getServer()} was lost`
  }

  /**
   * Handles the server's answer to a published message. Only refusals matter here, because an accepted message counts
   * only once it has been read back from the stream.
   */
  #onAnswer(published: Link['published'], message: Msg): void {
    const refuse = published.get(message.subject)
    published.delete(message.subject)
    const why = refusalIn(message)
    if (why !== undefined) refuse?.(why)
  }

  /**
   * Handles the errors that occur if this node's NATS user lacks one of two permissions. Without the permission to
   * publish to the stream, the published messages get no answer. Without the permission to reply to flow control
   * messages, the server stops delivering. In both cases, the server only reports an error on the connection.
   */
  #onServerError(error: Error): void {
    if (!(error instanceof PermissionViolationError)) return
    if (error.subject.startsWith('$JS.FC.')) this.#reading.abort(error.message)
    if (error.subject !== this.#name) return
    for (const refuse of this.#link?.published.values() ?? []) refuse(error.message)
    this.#link?.published.clear()
  }

  #onFailed(error: unknown): void {
    this.#counters.natsDialsFailed++
    this.#why = `this node cannot connect to any of the NATS servers ${this.#nats.servers.join(', ')} (${messageOf(error)})`
  }
}

/**
 * Returns the reason if this answer to a published message is a refusal from JetStream. Any program that subscribes to
 * the stream's subject can answer too, so the answer may have any form.
 */
export function refusalIn(answer: Msg): string | undefined {
  if (answer.headers?.code === 503) return 'no server accepts messages for the stream'
  try {
    const { error } = answer.json<{ readonly error?: { readonly code?: unknown; readonly description?: string } }>()
    return typeof error?.code === 'number' ? (error.description ?? 'the server gave no reason') : undefined
  } catch {
    return undefined // the answer is not a JSON object
  }
}

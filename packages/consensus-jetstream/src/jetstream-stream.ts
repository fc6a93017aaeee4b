/**
 * The stream of an epoch: its name, its settings, and how it is created. The stream keeps all messages, because any
 * node may have to read it from the beginning. Its settings forbid deleting individual messages.
 */
import { hash } from 'node:crypto'
import {
  AckPolicy,
  DeliverPolicy,
  DiscardPolicy,
  jetstreamManager,
  JetStreamApiCodes,
  JetStreamApiError,
  RetentionPolicy,
  StorageType,
  type ClusterInfo,
  type JetStreamManager,
  type StreamConfig,
} from '@nats-io/jetstream'
import { createInbox, headers, PermissionViolationError, RequestError, TimeoutError, type NatsConnection } from '@nats-io/transport-node'
import { messageOf } from '@synod/codec'
import type { Configuration } from '@synod/log'
import { SequencerError } from './sequencer.ts'

/**
 * Returns the name of the stream, which is also its only NATS subject. After an epoch has been ended by force, there
 * may be two epochs with the same number, in two branches of the log. Their streams have different names, because the
 * name includes a hash of the voters' incarnations.
 */
export function streamName({ cluster, epoch, voters }: Configuration): string {
  const incarnations = voters.map(({ node, incarnation }) => `${node} ${incarnation}`).toSorted()
  return `synod-${cluster}-${epoch}-${hash('sha256', incarnations.join(), 'hex').slice(0, 16)}`
}

const nanosecondsPerMs = 1_000_000

const requiredSettings = {
  storage: StorageType.File,
  retention: RetentionPolicy.Limits,
  discard: DiscardPolicy.New,
  max_msgs: -1,
  max_msgs_per_subject: -1,
  max_bytes: -1,
  max_age: 0,
  max_msg_size: -1,
  deny_delete: true,
  deny_purge: true,
} as const satisfies Partial<StreamConfig>

/** The settings of an ephemeral consumer, which is removed when its server or its reader goes away. */
const consumerSettings = {
  deliver_policy: DeliverPolicy.StartSequence,
  ack_policy: AckPolicy.None,
  max_deliver: 1,
  flow_control: true,
  mem_storage: true,
  num_replicas: 1,
} as const

export class JetstreamStream {
  readonly name: string
  readonly #connection: NatsConnection
  readonly #replicas: number
  readonly answerMsMax: number
  readonly #manager: Promise<JetStreamManager>

  constructor(connection: NatsConnection, name: string, replicas: number, answerMsMax: number) {
    this.name = name
    this.#connection = connection
    this.#replicas = replicas
    this.answerMsMax = answerMsMax
    this.#manager = jetstreamManager(connection, { checkAPI: false, timeout: answerMsMax })
    // Avoids an unhandled rejection. The error still reaches every caller that awaits the manager later.
    this.#manager.catch(() => undefined)
  }

  /** Implements `Sequencer.newest`. */
  async newest(known: number): Promise<number> {
    const manager = await this.#manager
    try {
      const { config, state, cluster } = await manager.streams.info(this.name)
      const wrong = mismatchedSetting(config)
      if (wrong !== undefined)
        throw new SequencerError('unavailable', `the stream ${this.name} may lose messages: correct the setting ${wrong}`)
      if (cluster !== undefined && !cluster.leader)
        throw new NoLeaderError(`the stream ${this.name} has no leader: check that a majority of its NATS servers are running`)
      if (state.last_seq < known && !isFromCurrentLeader(cluster, config.num_replicas))
        throw new NoLeaderError(`the NATS server that answers for the stream ${this.name} is behind`)
      return state.last_seq
    } catch (error) {
      if (!isMissing(error)) throw asSequencerError(error, `the leader of the stream ${this.name} does not answer`)
    }
    if (known === 0) return this.#create(manager).then(() => 0)
    if (await this.#isListed(manager)) throw new NoLeaderError(`the NATS server that answers for the stream ${this.name} cannot open it`)
    throw new SequencerError('missing', `there is no stream ${this.name}`)
  }

  /**
   * Confirms that the stream's leader answers, and that this node's NATS user may list, publish to and read the stream.
   * Rejects with a SequencerError, or with a RangeError if the stream has too few replicas.
   */
  async check(): Promise<void> {
    const manager = await this.#manager
    // Publish a message to test the permission. Its header names the wrong stream, so the server refuses the message,
    // and the stream does not change.
    const elsewhere = headers()
    elsewhere.set('Nats-Expected-Stream', 'none')
    const [{ config }] = await Promise.all([
      manager.streams.info(this.name),
      this.#connection.request(this.name, '', { headers: elsewhere, timeout: this.answerMsMax }),
      this.#isListed(manager),
    ]).catch((error: unknown) => {
      throw asSequencerError(error, `the stream ${this.name} cannot be used`)
    })
    if (config.num_replicas < this.#replicas)
      throw new RangeError(
        `the stream ${this.name} already exists with ${config.num_replicas} of ${this.#replicas} replicas: give it more replicas, or delete it if it is empty`,
      )
    // Create a consumer to test the permission to read. Nobody subscribes to the consumer's subject, so the server soon
    // removes the consumer.
    await this.deliver(1, createInbox(), 100)
  }

  /**
   * Asks the server to deliver the stream's messages to the NATS subject `subject`, starting at the sequence number
   * `from`. The server keeps sending as long as the subject has a subscriber.
   */
  async deliver(from: number, subject: string, heartbeatMs: number): Promise<void> {
    const manager = await this.#manager
    await manager.consumers
      .add(this.name, {
        ...consumerSettings,
        opt_start_seq: from,
        deliver_subject: subject,
        idle_heartbeat: heartbeatMs * nanosecondsPerMs,
        inactive_threshold: 10 * heartbeatMs * nanosecondsPerMs,
      })
      .catch((error: unknown) => {
        throw asSequencerError(error, `the stream ${this.name} cannot be read`)
      })
  }

  /**
   * Whether the stream exists. The answer "stream not found" proves nothing, because a server that cannot open its own
   * copy gives the same answer. So this method checks the list of streams, which comes only from the leader of the
   * whole NATS cluster.
   */
  async #isListed(manager: JetStreamManager): Promise<boolean> {
    try {
      return (await Array.fromAsync(manager.streams.names(this.name))).includes(this.name)
    } catch (error) {
      throw asSequencerError(error, `the NATS servers cannot confirm whether the stream ${this.name} exists`)
    }
  }

  /**
   * Creates the stream. Several nodes may do this at the same time: they request the same settings, so only one stream
   * is created.
   */
  async #create(manager: JetStreamManager): Promise<void> {
    const config = { ...requiredSettings, name: this.name, subjects: [this.name], num_replicas: this.#replicas }
    await manager.streams.add(config).catch((error: unknown) => {
      const servers =
        this.#replicas === 1
          ? 'a NATS server with JetStream'
          : `${this.#replicas} NATS servers in one cluster (one for each replica), with JetStream and enough storage`
      throw asSequencerError(error, `the stream ${this.name} cannot be created: it needs ${servers}`)
    })
  }
}

/** Returns the name of a stream setting that differs from `requiredSettings`, or undefined if there is none. */
function mismatchedSetting(config: StreamConfig): string | undefined {
  const names = Object.keys(requiredSettings) as (keyof typeof requiredSettings)[]
  // The `discard` policy does not matter, because a stream without limits never discards anything.
  return names.find((name) => name !== 'discard' && config[name] !== requiredSettings[name])
}

/**
 * A replica counts as being in contact with its leader if it has answered within this time. The leader sends a
 * heartbeat every second, and a replica starts an election after at least four seconds without one.
 */
const replicaSilenceMsMax = 3000

/**
 * Whether a description of the stream comes from a leader that is in contact with a majority of the replicas. The
 * following servers also send descriptions, but report the length of their own copy, which may be outdated:
 *
 * - every replica, while it knows of no leader;
 * - the server that is meant to lead a new or resized stream, for the first ten seconds;
 * - a leader that is cut off from the replicas, for up to twenty seconds.
 *
 * The description does not name its sender. But if it names a leader, it lists all replicas except the sender. So the
 * sender is the leader if the leader is missing from that list.
 */
export function isFromCurrentLeader(cluster: ClusterInfo | undefined, replicaCount: number): boolean {
  if (cluster === undefined) return true
  const { leader, replicas: others = [] } = cluster
  if (!leader || others.some(({ name }) => name === leader)) return false
  // `active` is the time since the replica last answered, or 0 if it never has.
  const inContact = others.filter(({ active }) => active > 0 && active < replicaSilenceMsMax * nanosecondsPerMs)
  // While a stream is being moved to other servers, it has more replicas than its settings say.
  return 1 + inContact.length > Math.max(replicaCount, 1 + others.length) / 2
}

/** Another server has answered instead of the stream's leader. */
class NoLeaderError extends SequencerError {
  constructor(message: string) {
    super('unavailable', message)
  }
}

function isMissing(error: unknown): boolean {
  return error instanceof JetStreamApiError && error.code === JetStreamApiCodes.StreamNotFound
}

/** The error code for "JetStream system temporarily unavailable". The library has no name for it. */
const clusterNotAvailable = 10008

/**
 * Whether the error means that no leader can be reached, because of an election or because the server is cut off from
 * the others. In that state another server answers in the leader's place, reports that JetStream is unavailable, or
 * lets the request time out.
 */
export function isLeaderMissing(error: unknown): boolean {
  if (error instanceof NoLeaderError) return true
  const cause = error instanceof SequencerError ? error.cause : undefined
  return cause instanceof TimeoutError || (cause instanceof JetStreamApiError && cause.code === clusterNotAvailable)
}

/** Whether the error means that no server has received the request. This happens if NATS runs without JetStream. */
export function hasNoResponders(error: unknown): boolean {
  return causesOf(error).some((cause) => cause instanceof RequestError && cause.isNoResponders())
}

/** Whether the error means that the NATS servers do not know the stream. */
export function isAbsent(error: unknown): boolean {
  return hasNoResponders(error) || causesOf(error).some(isMissing)
}

/** Whether the error was caused by a missing permission. */
export function isDenied(error: unknown): boolean {
  return causesOf(error).some((cause) => cause instanceof PermissionViolationError)
}

/** Returns the error, its cause, the cause of that, and so on. */
function causesOf(error: unknown): Error[] {
  return error instanceof Error ? [error, ...causesOf(error.cause)] : []
}

function asSequencerError(error: unknown, what: string): SequencerError {
  if (error instanceof SequencerError) return error
  return new SequencerError('unavailable', `${what} (${messageOf(error)})`, { cause: error })
}

/** The mixed load of a chaos run: which clients it consists of, and how they are stopped. */
import { connect } from '@synod/client'
import type { Random } from '@synod/simulator/random'
import type { Cluster } from '../machines/cluster.ts'
import { backUp } from './back-up.ts'
import { claim } from './claims.ts'
import { consume, definition, group } from './consume.ts'
import { follow } from './follow.ts'
import { History, type ChaosClient, type ChaosEvent } from './history.ts'
import { Pace } from './pace.ts'
import { retain } from './retention.ts'
import { write } from './writers.ts'

const writers = 6
const competitors = 2
const consumers = 2

export class Load {
  readonly history = new History()
  readonly #cluster: Cluster
  readonly #clients: readonly ChaosClient[]
  readonly #writing = new AbortController()
  readonly #reading = new AbortController()
  #writers: readonly Promise<void>[] = []
  #readers: readonly Promise<void>[] = []

  private constructor(cluster: Cluster) {
    this.#cluster = cluster
    this.#clients = cluster.urls.map(() => connect<ChaosEvent>({ nodes: cluster.urls }))
  }

  static async start(cluster: Cluster, random: Random, backups: string): Promise<Load> {
    const load = new Load(cluster)
    await load.#client(0).groups.put(group, definition)
    load.#start(random, backups)
    return load
  }

  /** Stops appending. Resolves once every append has been answered, or its writer has given up retrying it. */
  async endAppends(): Promise<void> {
    this.#writing.abort()
    await Promise.all(this.#writers)
  }

  /** The client that reads the state of the consumer group. */
  get client(): ChaosClient {
    return this.#client(0)
  }

  async stop(): Promise<void> {
    await this.endAppends()
    this.#reading.abort()
    await Promise.all(this.#readers)
    await Promise.all(this.#clients.map((client) => client.close()))
  }

  #start(random: Random, backups: string): void {
    const { history } = this
    const writing = this.#writing.signal
    const reading = this.#reading.signal
    const pace = (milliseconds: number): Pace => new Pace(milliseconds, writing)
    const names = { next: 1 }
    const several = (count: number, run: (at: number) => Promise<void>): Promise<void>[] =>
      Array.from({ length: count }, (_, at) => run(at))
    this.#writers = [
      ...several(writers, (at) => write(`writer${at}`, this.#client(at), history, random.named(`writer${at}`), pace(40))),
      ...several(competitors, (at) => claim(`claimer${at}`, this.#client(at), history, random.named(`claimer${at}`), pace(100), names)),
      retain('retainer', this.#client(2), history, random.named('retainer'), pace(100)),
      backUp(this.#cluster, backups, history, writing),
    ].map((running) => this.#watched(running))
    this.#readers = [
      follow(this.#client(1), history, reading),
      ...several(consumers, (at) => consume(`consumer${at}`, this.#client(at), history, random.named(`consumer${at}`), reading)),
    ].map((running) => this.#watched(running))
  }

  /**
   * Records a violation if a part of the load fails. That happens if a client throws an error that no fault explains,
   * if a backup is damaged, or if the last backup fails.
   */
  #watched(running: Promise<void>): Promise<void> {
    return running.catch(
      (error: unknown) => void this.history.unexplainedErrors.push(`client failed: ${(error as Error).stack ?? String(error)}`),
    )
  }

  #client(at: number): ChaosClient {
    return this.#clients[at % this.#clients.length]!
  }
}

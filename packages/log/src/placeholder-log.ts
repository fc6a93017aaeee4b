/**
 * The log of a node that takes no part in its cluster, but keeps running so that it can report why. There are three
 * possible reasons:
 *
 * - The store belongs to another node or cluster. The node leaves the store unchanged.
 * - The store was opened without its journal, and the node is waiting for the others to form a quorum
 *   (absent-journal.ts).
 * - The store has no genesis record, because it was wiped or never founded. Such a node must not vote: it may have
 *   forgotten a promise, and two such nodes could found a second cluster.
 *
 * Members can ask a node without a genesis record to join. The node then writes a genesis record with a new
 * incarnation, which has no vote yet, and restarts to learn what was decided (admission.ts). With the option
 * `founding`, such nodes can also found a new cluster (found-together.ts).
 */
import { asError, bytesEqual, type Bytes, decode, encode } from '@synod/codec'
import { repeat } from '@synod/scheduler'
import type { Change } from './members/change.ts'
import { configurationShape, hasVote, type Configuration } from './members/configuration.ts'
import { firstFormats, knownFormats } from './formats.ts'
import { founderShape, foundTogether, planShape, requireSamePlan, type Founding } from './members/found-together.ts'
import { openLogPeers, type LogPeers } from './peers/log-peers.ts'
import { answerMs, type LogExchange } from './peers/log-exchange.ts'
import { LogError, type LogSpace, type LogStatus, type OrderedLog, type Outcome } from './ordered-log.ts'
import { encodeJoined } from './members/admission.ts'
import { answerPrepare } from './members/protocol-check.ts'
import type { Slot } from './slot.ts'
import { drawIncarnation } from './members/incarnation.ts'
import type { CompleteOptions } from './virtual-log-options.ts'

/**
 * The delay between writing the genesis record and restarting. It gives the node time to send its answer to the `join`
 * request.
 */
const leaveMs = 100
const askPauseMs = 100

export class PlaceholderLog<O> implements OrderedLog<O> {
  readonly identity = ''
  readonly space: LogSpace = { reclaimableThrough: () => 0, pieces: () => [], reclaim: () => Promise.reject(this.#error()) }
  readonly #options: CompleteOptions<O>
  readonly #state: 'wiped' | 'foreign' | 'recovering'
  /** How far the log in the store reaches. */
  readonly #stored: Pick<LogStatus, 'epoch' | 'decided'>
  #why: string
  #exchange: LogExchange | undefined
  #stopAsking: (() => void) | undefined
  #isFounding = false
  #isClosed = false

  constructor(options: CompleteOptions<O>, state: 'wiped' | 'foreign' | 'recovering', why: string, stored = { epoch: 0, decided: 0 }) {
    this.#options = options
    this.#state = state
    this.#why = why
    this.#stored = stored
  }

  /** Waits until a peer confirms that it has a quorum. Then gives up the journal, and restarts the node. */
  awaitQuorum({ exchange, network }: LogPeers, giveUpJournal: () => Promise<unknown>): void {
    const { self, scheduler, onFailure } = this.#options
    this.#exchange = exchange
    this.#stopAsking = repeat(scheduler, 0, async () => {
      const answers = network.peers.map((peer) => exchange.ask(peer, 'quorum', new Uint8Array(0), answerMs))
      if ((await Promise.any(answers).catch(() => undefined)) === undefined) return askPauseMs
      const end = await giveUpJournal().then(
        () => new LogError('restart', `${self} is restarting to recover from the other nodes`),
        asError,
      )
      if (!this.#isClosed) onFailure(end)
      return undefined
    })
  }

  /**
   * Starts accepting `join` requests from members of this cluster. `boot` is the boot number of the node's store. If
   * the store has lost its data, `setBack` describes the loss.
   */
  awaitJoining(cluster: string, boot: number, setBack: string | undefined): void {
    const { self, nonce } = this.#options
    const incarnation = drawIncarnation(self, cluster, boot, nonce)
    const { exchange } = openLogPeers(this.#options, undefined, incarnation, boot)
    this.#exchange = exchange
    answerPrepare(exchange, this.#options)
    let joining: Promise<void> | undefined
    let joined: Bytes | undefined
    exchange.answer('join', async (_, question) => {
      const configuration = decode(configurationShape, question)
      if (configuration.cluster !== cluster)
        throw new LogError('refused', `it belongs to cluster ${cluster}, not to ${configuration.cluster}`)
      // Two clusters may have been founded with the same id. The node joins the one that asks first.
      if (!bytesEqual(question, (joined ??= question)))
        throw new LogError('refused', `it is already joining another cluster, which was founded with the same id ${cluster}`)
      joining ??= this.#join(incarnation, configuration)
      try {
        await joining
      } catch (error) {
        joining = joined = undefined
        throw error
      }
      return encodeJoined({ incarnation, applied: 0, formats: knownFormats(this.#options.machine) })
    })
    if (this.#options.founding === undefined) return
    if (setBack === undefined) return this.#found(cluster, incarnation, exchange, this.#options.founding)
    const lost = `it has lost its store (${setBack}). Connect it to its database. To found a new cluster instead, move its journal folder away and keep it, because it may have the only keys for personal data`
    this.#why = `${self} will not found a new cluster, because ${lost}. If the others have the events, run synod members replace ${self}.`
    exchange.answer('found', () => {
      throw new LogError('refused', lost)
    })
  }

  /**
   * Takes part in founding a new cluster. The member whose name sorts first leads the founding, and the other members
   * answer its requests.
   */
  #found(cluster: string, incarnation: string, exchange: LogExchange, founding: Founding): void {
    const { self, peers, scheduler, onFailure } = this.#options
    const plan = { ...founding, cluster, members: peers.toSorted() }
    this.#isFounding = true
    const wait = (why: string): void => {
      this.#why = `the store of ${self} is empty. A new cluster is founded when the stores of all members are empty: ${why}. If ${self} has lost its store, run synod members replace ${self}.`
    }
    exchange.answer('found', (_, question) => {
      requireSamePlan(plan, decode(planShape, question))
      return encode(founderShape, { incarnation })
    })
    const [first = self, ...others] = plan.members
    if (others.length === 0) this.#why = `the store of ${self} is empty, so ${self} is founding a new cluster`
    else wait(`${self} is waiting for ${first === self ? others.join(' and ') : first}`)
    if (first !== self) return
    foundTogether({ plan, self: { node: self, incarnation }, exchange, scheduler, onWaiting: wait })
      .then((configuration) => this.#join(incarnation, configuration))
      .catch((error: Error) => this.#isClosed || onFailure(error))
  }

  /** Writes the genesis record. Soon after that, the node restarts. */
  async #join(incarnation: string, configuration: Configuration): Promise<void> {
    const { self, scheduler, store, onFailure } = this.#options
    await store.writeGenesis({ node: self, incarnation, configuration })
    const how = hasVote(configuration, { node: self, incarnation }) ? 'with a vote' : 'as a learner'
    const restart = new LogError('restart', `${self} is restarting to join cluster ${configuration.cluster} ${how}`)
    scheduler.at(scheduler.now() + leaveMs, () => this.#isClosed || onFailure(restart))
  }

  propose(): Promise<Outcome<O>> {
    return Promise.resolve({ kind: 'never', why: 'notServing' })
  }

  read(): Promise<Slot> {
    return Promise.reject(this.#error())
  }

  reconfigure({ kind }: Change): Promise<Configuration> {
    if (kind !== 'force') return Promise.reject(this.#error())
    // Reject with `refused`, not `unavailable`. Unlike other changes, a forced end is meant for this particular node,
    // so retrying would not help.
    const why = `${this.#options.self} is ${this.#state}, so it has no log to continue: name a member that still has its store`
    return Promise.reject(new LogError('refused', this.#state === 'recovering' ? this.#why : why))
  }

  configuration(): undefined {}

  entries(): AsyncIterable<never> {
    return { [Symbol.asyncIterator]: () => ({ next: () => Promise.reject(this.#error()) }) }
  }

  slices(): Promise<Bytes[]> {
    return Promise.reject(this.#error())
  }

  status(): LogStatus {
    const nothing = { protocol: '', mode: '', formats: firstFormats, role: 'none', applied: 0, hash: '' }
    return { ...nothing, ...this.#stored, state: this.#state, why: this.#why, ...(this.#isFounding && { isFounding: true }) }
  }

  onStatus(): void {}

  counters(): Readonly<Record<string, number>> {
    return {}
  }

  answerSnapshot(): Promise<undefined> {
    return Promise.resolve(undefined)
  }

  stepDown(): Promise<void> {
    return Promise.resolve()
  }

  async close(): Promise<void> {
    this.#isClosed = true
    this.#stopAsking?.()
    this.#exchange?.close()
    await this.#options.transport.close()
    await this.#options.store.close()
  }

  #error(): LogError {
    return new LogError('unavailable', this.#why)
  }
}

/**
 * A loglet whose entries are ordered by a stream outside the cluster. Each node writes the entries from the stream into
 * its own store. An entry is decided once it is durable in that store. With the durability `quorumDisk`, it must also
 * be durable on a majority of the voters, so no acknowledged entry is lost if the stream loses its newest messages.
 *
 * With the durability `external`, a node also needs that majority, but only for a no-op at the start of the epoch.
 * Nodes may have been given unrelated streams by mistake, and only one of these streams can have a majority.
 *
 * If the stream has lost messages that this node has already read, the epoch is broken at this node. From then on, the
 * node reports this and takes no part in the epoch. It never withdraws entries that it has delivered.
 */
import { asError, unlessMalformed, type Bytes, type NodeId } from '@synod/codec'
import {
  LogError,
  noopEntry,
  type Capabilities,
  type DecidedEntry,
  type Index,
  type Loglet,
  type LogletOptions,
  type LogletStatus,
  type OfferOutcome,
} from '@synod/log'
import { DurableEntries } from '@synod/log/loglet-parts'
import { BarrierRounds } from './barrier-rounds.ts'
import { decodeHeader } from './entry-header.ts'
import { EntryOrder, type OrderedMessage } from './entry-order.ts'
import { EntryWriter } from './entry-writer.ts'
import { Publications } from './publications.ts'
import { replicaMessages, type ReplicaMessage } from './replica-message.ts'
import { Replicas } from './replicas.ts'
import type { Sequencer, SequencerFactory } from './sequencer.ts'
import { StreamFollower } from './stream-follower.ts'

export interface SequencedLogletOptions extends LogletOptions {
  readonly capabilities: Capabilities
  readonly sequencers: SequencerFactory
  readonly offerMsMax: number
}

const channel = 1
const tickMs = 100
const brokenKey = 'broken'
const unconfirmed = 'a majority of the voters has yet to confirm that this node reads the same stream'

export class SequencedLoglet implements Loglet {
  readonly #options: SequencedLogletOptions
  readonly #isQuorum: boolean
  readonly #sequencer: Sequencer
  readonly #order: EntryOrder
  readonly #entries: DurableEntries
  readonly #replicas: Replicas
  readonly #rounds: BarrierRounds
  readonly #publications: Publications
  readonly #follower: StreamFollower
  readonly #listeners: (() => void)[] = []
  readonly #writer: EntryWriter
  readonly #counters = { entriesRead: 0, malformed: 0 }
  /**
   * Whether this node is known to read the stream that a majority reads. The header of a decided entry proves this too,
   * because reading continues only in a stream that has the node's last message (entry-order.ts).
   */
  #isStreamConfirmed: boolean
  #broken: string | undefined
  #status: LogletStatus
  #cancelTick: () => void = () => {}
  #closed = false

  constructor(options: SequencedLogletOptions) {
    const { self, configuration, store, recovered, scheduler, network, boot, seed, sequencers, offerMsMax } = options
    this.#options = options
    this.#isQuorum = options.capabilities.durability === 'quorumDisk'
    const voters = configuration.voters.map(({ node }) => node)
    const peers = voters.filter((node) => node !== self)
    const last = recovered.window.at(-1)
    const stored = last?.index ?? recovered.decidedThrough
    this.#order = new EntryOrder(voters, stored, last?.header ?? recovered.decidedHeader)
    this.#entries = new DurableEntries(store, configuration.epoch, stored, recovered.decidedThrough)
    this.#isStreamConfirmed = recovered.decidedHeader !== undefined
    this.#writer = new EntryWriter({
      store,
      epoch: configuration.epoch,
      scheduler,
      savedThrough: recovered.decidedThrough,
      onWritten: (entries) => this.#onWritten(entries),
      onFailure: (error) => this.#fail(error),
    })
    this.#replicas = new Replicas({
      peers,
      scheduler,
      entries: this.#entries,
      send: this.#send,
      onChange: () => this.#advance(),
      decidesAlone: () => this.#decidesAlone,
      onBroken: (why) => this.#break(why),
    })
    this.#rounds = new BarrierRounds({ boot, peers, scheduler, durable: () => this.#entries.durable, send: this.#send })
    this.#sequencer = sequencers.open({ self, configuration, scheduler })
    this.#publications = new Publications({
      sequencer: this.#sequencer,
      publisher: { from: self, boot, nonce: seed },
      scheduler,
      offerMsMax,
    })
    this.#status = { role: 'replica', available: false, decidedHigh: this.#entries.released }
    this.#follower = new StreamFollower({
      sequencer: this.#sequencer,
      order: this.#order,
      scheduler,
      onTaken: (taken) => this.#onTaken(taken),
      onChange: () => this.#changed(),
      onBroken: (why) => this.#break(`the stream no longer has the messages that this node has read: ${why}`),
      onFailure: (error) => this.#fail(error),
    })
    network.on(channel, (from, body) => this.#onMessage(from, body))
    const broken = recovered.meta.get(brokenKey)
    // @fault stream-broken-epoch-forgotten
    if (broken !== undefined) this.#end(new TextDecoder().decode(broken))
    scheduler.defer(() => this.#tick())
  }

  offer(entry: Bytes): Promise<OfferOutcome> {
    // Refuse the entry if there is no majority, because it could not be acknowledged. If it were published, the log
    // would offer it again and again, and the stream would keep every copy.
    if (this.#closed || this.#broken !== undefined || !this.#status.available) return Promise.resolve('refused')
    return this.#publications.offer(entry)
  }

  barrier(): Promise<Index> {
    if (this.#closed) return Promise.reject(LogError.closed())
    if (this.#broken !== undefined) return Promise.reject(new LogError('unavailable', this.#broken))
    if (this.#isQuorum) return this.#rounds.barrier()
    return this.#decidesAlone ? this.#publications.marker() : Promise.reject(new LogError('unavailable', unconfirmed))
  }

  decided(from: Index): AsyncIterable<readonly DecidedEntry[]> {
    return this.#entries.read(from)
  }

  status(): LogletStatus {
    return this.#status
  }

  onStatus(listener: () => void): void {
    this.#listeners.push(listener)
  }

  /** Does nothing, because none of the nodes is a leader. */
  stepDown(): Promise<void> {
    return Promise.resolve()
  }

  counters(): Readonly<Record<string, number>> {
    return {
      ...this.#counters,
      ...this.#writer.counters(),
      ...this.#publications.counters(),
      ...this.#sequencer.counters(),
      barriersPending: this.#rounds.size,
      streamSequence: this.#order.sequence,
    }
  }

  async close(): Promise<void> {
    this.#stop()
    await Promise.all([this.#sequencer.close(), this.#follower.close()])
    await this.#writer.settled()
  }

  get #decidesAlone(): boolean {
    return !this.#isQuorum && /* @fault stream-trusted-without-majority */ this.#isStreamConfirmed
  }

  /** Returns the index to mark as decided in the store, given the index of the last entry there. */
  #decidedThrough(stored: Index): Index {
    return this.#decidesAlone ? stored : this.#entries.released
  }

  #stop(): void {
    if (this.#closed) return
    this.#closed = true
    this.#cancelTick()
    this.#follower.stop()
    this.#entries.close()
    this.#publications.fail(LogError.closed())
    this.#rounds.fail(LogError.closed())
    this.#writer.stopWaiting()
  }

  #tick(): void {
    if (this.#closed) return
    const { scheduler } = this.#options
    const { storedChain } = this.#order
    if (storedChain !== undefined && !this.#replicas.hasOwnChain) this.#replicas.onDurable(storedChain)
    this.#replicas.onTick()
    if (this.#broken === undefined && this.#follower.why === undefined) {
      this.#publications.probe()
      // The nodes need an entry in order to compare their streams.
      const isEmpty = this.#entries.durable === 0 && this.#counters.entriesRead === 0
      if (!this.#isQuorum && isEmpty && this.#publications.isIdle) void this.#publications.offer(noopEntry)
    }
    this.#writer.onTick(this.#decidedThrough(this.#entries.durable))
    this.#advance()
    this.#cancelTick = scheduler.at(scheduler.now() + tickMs, () => this.#tick())
  }

  #onTaken(taken: readonly OrderedMessage[]): Promise<void> | undefined {
    if (this.#closed || this.#broken !== undefined) return undefined
    const entries: DecidedEntry[] = []
    for (const { message, reached, decided } of taken) {
      if (decided !== undefined) entries.push(decided)
      this.#publications.onRead(message, reached, decided !== undefined)
    }
    const last = entries.at(-1)
    if (last === undefined) return undefined
    this.#counters.entriesRead += entries.length
    return this.#writer.write(entries, this.#decidedThrough(last.index))
  }

  #onWritten(entries: readonly DecidedEntry[]): void {
    if (this.#closed) return
    this.#entries.add(entries)
    this.#replicas.onDurable(decodeHeader(entries.at(-1)!.header).chain)
    this.#rounds.onDurable()
    this.#advance()
  }

  /**
   * Delivers the entries that have become decided, and reports a changed status. This continues even in a broken epoch,
   * because an operator who ends the epoch by force needs to see each node's progress.
   */
  #advance(): void {
    if (this.#closed) return
    const agreed = /* @fault stream-own-copy-is-enough */ this.#replicas.through
    if (agreed > 0 && this.#broken === undefined) this.#isStreamConfirmed = true
    const through = Math.max(agreed, this.#writer.decidedThrough)
    if (through > this.#entries.released) {
      this.#entries.release(through)
      this.#publications.release(through)
    }
    this.#changed()
  }

  #changed(): void {
    if (this.#closed) return
    const why = this.#unavailableReason()
    const decidedHigh = Math.max(this.#entries.released, this.#replicas.reported)
    const { available, why: before } = this.#status
    if (decidedHigh === this.#status.decidedHigh && why === before && available === (why === undefined)) return
    this.#status = {
      role: 'replica',
      available: why === undefined,
      decidedHigh,
      ...(why !== undefined && { why }),
      ...(this.#broken !== undefined && { isEpochBroken: true }),
    }
    if (available !== this.#status.available || why !== before) for (const listener of this.#listeners) listener()
  }

  #unavailableReason(): string | undefined {
    if (this.#broken !== undefined) return this.#broken
    const { why } = this.#follower
    const { refusal } = this.#publications
    // Report both problems, because a full stream can also cause failures in reading.
    if (refusal !== undefined) return `the stream refuses messages: ${refusal}${why === undefined ? '' : `. Also, ${why}`}`
    if (why !== undefined) return why
    if (!this.#decidesAlone && !this.#replicas.isMajorityHeard) {
      const { broken } = this.#replicas
      if (broken.length > 0)
        return `${broken.join(' and ')} found that the stream has lost entries: force a new epoch with synod members force`
      return 'fewer than a majority of the voters answer this node'
    }
    if (!this.#decidesAlone && !this.#replicas.isMajorityFollowing)
      return 'fewer than a majority of the voters receive the messages that this node reads from the stream'
    if (!this.#isQuorum && !this.#decidesAlone) return unconfirmed
    // This process may be a copy of a member, started at another address. Only the peers can detect that, because the
    // stream accepts entries from any process.
    if (this.#replicas.isUnanswered) return 'another voter must confirm that this node is not a copy, and none has answered yet'
    return undefined
  }

  #onMessage(from: NodeId, body: Bytes): void {
    if (this.#closed) return
    const message = unlessMalformed(() => replicaMessages.decode(body))
    if (message === undefined) this.#counters.malformed++
    else if (message.kind === 'report') this.#replicas.onReport(from, message)
    else if (message.kind === 'there') this.#rounds.onAnswer(from, message.round, message.index)
    else if (this.#broken === undefined) this.#send(from, { kind: 'there', round: message.round, index: this.#entries.durable })
  }

  readonly #send = (to: NodeId, message: ReplicaMessage): void => this.#options.network.send(to, channel, replicaMessages.encode(message))

  #break(what: string): void {
    if (this.#broken !== undefined || this.#closed) return
    const { self, configuration } = this.#options
    const { epoch } = configuration
    const why = `epoch ${epoch} is broken at ${self}: ${what}. This node no longer takes part in it. If the other nodes continue, replace this one. Otherwise force a new epoch on any node: synod members force ${self}`
    this.#end(why)
    this.#writer.persist([{ op: 'meta', epoch, key: brokenKey, value: new TextEncoder().encode(why) }])
    this.#changed()
  }

  #end(why: string): void {
    this.#broken = why
    this.#follower.stop()
    this.#publications.fail(new LogError('unavailable', why))
    this.#rounds.fail(new LogError('unavailable', why))
    this.#replicas.setBroken()
  }

  #fail(error: unknown): void {
    if (this.#closed) return
    this.#stop()
    this.#options.onFailure(asError(error))
  }
}

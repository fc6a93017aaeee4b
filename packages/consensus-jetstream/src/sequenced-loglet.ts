/**
 * A loglet whose entries are ordered by a stream outside the cluster. Each node writes the entries from the stream into
 * its own store. An entry is decided once it is durable in that store. With the durability `quorumDisk`, it must also
 * be durable on a majority of the voters, so no acknowledged entry is lost if the stream loses its newest messages.
 *
 * If the stream has lost messages that this node has already read, the epoch is broken at this node. From then on, the
 * node reports this and takes no part in the epoch. It never withdraws entries that it has delivered.
 */
import { asError, unlessMalformed, type Bytes, type NodeId } from '@synod/codec'
import {
  LogError,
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
import { StreamConfirmation } from './stream-confirmation.ts'
import { StreamFollower } from './stream-follower.ts'

export interface SequencedLogletOptions extends LogletOptions {
  readonly capabilities: Capabilities
  readonly sequencers: SequencerFactory
  readonly offerMsMax: number
}

const channel = 1
const tickMs = 100
const brokenKey = 'broken'
const voteKey = 'stream'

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
  /** Undefined if the stream needs no confirmation. */
  readonly #confirmation: StreamConfirmation | undefined
  readonly #listeners: (() => void)[] = []
  readonly #writer: EntryWriter
  readonly #counters = { entriesRead: 0, malformed: 0 }
  /** Why this node has stopped reading a stream that was not confirmed. Unlike `#broken`, this is not stored. */
  #distrust: string | undefined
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
    const header = last?.header ?? recovered.decidedHeader
    this.#order = new EntryOrder(voters, stored, header)
    this.#entries = new DurableEntries(store, configuration.epoch, stored, this.#isQuorum ? recovered.decidedThrough : stored)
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
      onDisagreement: (peer, index) => this.#onDisagreement(peer, index),
      onBroken: (peer) => this.#onPeerBroken(peer),
    })
    this.#rounds = new BarrierRounds({ boot, peers, scheduler, durable: () => this.#entries.durable, send: this.#send })
    this.#sequencer = sequencers.open({ self, configuration, scheduler })
    this.#publications = new Publications({
      sequencer: this.#sequencer,
      publisher: { from: self, boot, nonce: seed },
      scheduler,
      offerMsMax,
    })
    // No confirmation is needed with `quorumDisk`, where a majority confirms every entry. Nor is it needed if this node
    // has stored an entry, because the node then only reads from a stream that contains that entry (entry-order.ts).
    if (/* @fault stream-trusted-without-majority */ !this.#isQuorum && peers.length > 0 && header === undefined)
      this.#confirmation = new StreamConfirmation({
        self,
        voterCount: voters.length,
        vote: recovered.meta.get(voteKey),
        saveVote: (value, then) => this.#writer.persist([{ op: 'meta', epoch: configuration.epoch, key: voteKey, value }], then),
        publish: (bytes) => this.#publications.markerWith(bytes),
      })
    this.#status = { role: 'replica', available: false, decidedHigh: this.#entries.released }
    this.#follower = new StreamFollower({
      sequencer: this.#sequencer,
      order: this.#order,
      scheduler,
      onTaken: (taken) => this.#onTaken(taken),
      onChange: () => this.#changed(),
      onBroken: (why) => this.#onStreamLost(why),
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
    const why = this.#broken ?? this.#confirmation?.why
    if (why !== undefined) return Promise.reject(new LogError('unavailable', why))
    return this.#isQuorum ? this.#rounds.barrier() : this.#publications.marker()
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
    if (this.#broken === undefined && this.#follower.why === undefined) this.#publications.probe()
    this.#writer.onTick(this.#entries.released)
    this.#advance()
    this.#cancelTick = scheduler.at(scheduler.now() + tickMs, () => this.#tick())
  }

  #onTaken(taken: readonly OrderedMessage[]): Promise<void> | undefined {
    if (this.#closed || this.#broken !== undefined) return undefined
    const entries: DecidedEntry[] = []
    const wasConfirmed = this.#isConfirmed
    for (const { message, reached, decided } of taken) {
      if (!this.#isConfirmed && message.parts > 0) {
        // Either the entry's publisher had switched to an unrelated server, or the stream has lost the votes.
        this.#giveUpStream('it contains an entry that was published before a majority had voted for it')
        return undefined
      }
      if (!this.#isConfirmed) this.#confirmation?.onRead(message)
      if (decided !== undefined) entries.push(decided)
      this.#publications.onRead(message, reached, decided !== undefined)
    }
    if (!wasConfirmed) this.#changed()
    const last = entries.at(-1)
    if (last === undefined) return undefined
    this.#counters.entriesRead += entries.length
    return this.#writer.write(entries, this.#isQuorum ? this.#entries.released : last.index)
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
    // @fault stream-own-copy-is-enough
    const through = this.#isQuorum ? this.#replicas.through : this.#entries.durable
    if (through > this.#entries.released) {
      this.#entries.release(through)
      this.#publications.release(through)
    }
    this.#changed()
  }

  #changed(): void {
    if (this.#closed) return
    this.#vote()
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

  get #isConfirmed(): boolean {
    return this.#confirmation?.why === undefined
  }

  #vote(): void {
    // A node that has entries does not vote, because a majority has already confirmed the stream they came from.
    if (this.#isConfirmed || this.#entries.durable > 0) return
    if ((this.#broken ?? this.#distrust ?? this.#follower.why ?? this.#publications.refusal) === undefined) this.#confirmation?.step()
  }

  #unavailableReason(): string | undefined {
    const end = this.#broken ?? this.#distrust
    if (end !== undefined) return end
    const { why } = this.#follower
    const { refusal } = this.#publications
    // Report both problems, because a full stream can also cause failures in reading.
    if (refusal !== undefined) return `the stream refuses messages: ${refusal}${why === undefined ? '' : `. Also, ${why}`}`
    if (why !== undefined) return why
    if (this.#isQuorum && !this.#replicas.isMajorityHeard) {
      const { broken } = this.#replicas
      if (broken.length > 0)
        return `${broken.join(' and ')} found that the stream has lost entries: force a new epoch with synod members force`
      return 'fewer than a majority of the voters answer this node'
    }
    if (this.#isQuorum && !this.#replicas.isMajorityFollowing)
      return 'fewer than a majority of the voters receive the messages that this node reads from the stream'
    // This process may be a copy of a member, started at another address. Only the peers can detect that, because the
    // stream accepts entries from any process.
    if (this.#replicas.isUnanswered) return 'another voter must confirm that this node is not a copy, and none has answered yet'
    return this.#confirmation?.why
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

  #onDisagreement(peer: NodeId, index: Index): void {
    // With the durability `quorumDisk`, this node carries on as long as a majority of the voters, including this node,
    // may still have identical entries. Only the nodes in the minority treat the epoch as broken.
    if (this.#isQuorum && !this.#replicas.isInMinority) return
    this.#break(`${peer} and this node have read different entries, at or before index ${index}`)
  }

  /**
   * Called when a peer reports that the stream has lost messages. With the durability `external`, all nodes have to
   * stop, because a single node may have acknowledged the lost entries on its own.
   */
  #onPeerBroken(peer: NodeId): void {
    if (!this.#isQuorum) this.#break(`${peer} has read entries that the stream no longer has`)
  }

  #onStreamLost(why: string): void {
    if (this.#isConfirmed) this.#break(`the stream no longer has the messages that this node has read: ${why}`)
    else this.#giveUpStream(why)
  }

  /** The other nodes need not stop, because this node has acknowledged nothing from this stream. */
  #giveUpStream(why: string): void {
    this.#distrust = `this node cannot confirm its stream: ${why}. Check its NATS_URL, and restart it. If that does not help and the other nodes are serving, replace this node. Otherwise force a new epoch with synod members force`
    this.#follower.stop()
    this.#changed()
  }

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

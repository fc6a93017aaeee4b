/**
 * The runtime that hosts a protocol core as a loglet. Each input is passed to the core immediately. The core's writes
 * and messages are collected until the end of the event loop turn, and then handled together: one write to the store,
 * and one frame to each peer.
 *
 * Consensus is correct only if effects happen in the right order, and this file alone is responsible for that order. A
 * message leaves the node once the core's earlier writes are durable. The exception is a message that would remain true
 * even if a crash lost those writes. A decision is delivered when its slot is durable here and all earlier decisions
 * have been delivered.
 */
import {
  noopEntry,
  LogError,
  type DecidedEntry,
  type Index,
  type Loglet,
  type LogletOptions,
  type LogletStatus,
  type StoreOperation,
  type OfferOutcome,
} from '@synod/log'
import { asError, type Bytes, type NodeId } from '@synod/codec'
import { DurableEntries } from '@synod/log/loglet-parts'
import { tickMs } from './core-parts/core-settings.ts'
import { copyOf } from './core-parts/plain-data.ts'
import { Delivery } from './delivery.ts'
import { EntryExchange } from './entry-exchange.ts'
import { EntryReferenceCodec } from './entry-reference-codec.ts'
import { decodeBatch } from './message-batch.ts'
import type { Effect, Input, Protocol, ProtocolDefinition, Token } from './protocol.ts'
import { SendQueue } from './send-queue.ts'
import { VoterCatchUp } from './voter-catch-up.ts'

const stepDownMs = 1000
const messageChannel = 1
/**
 * While this many bytes are waiting for the disk, incoming messages that carry entries are dropped, as if they had been
 * lost. The node fetches the missed entries later, at its own pace. The limit is needed because a quorum does not wait
 * for the node with the slowest disk, so that node's backlog would otherwise grow until its store failed.
 */
const unwrittenBytesMax = 256 * 1024 * 1024

export class HostedLoglet<M> implements Loglet {
  readonly #options: LogletOptions
  readonly #core: Protocol<M>
  readonly #sendQueue: SendQueue
  readonly #decided: DurableEntries
  readonly #delivery: Delivery
  readonly #catchUp: VoterCatchUp
  readonly #entries: EntryExchange
  readonly #codec: EntryReferenceCodec<M>
  readonly #offers = new Map<number, (outcome: OfferOutcome) => void>()
  readonly #barriers = new Map<number, { readonly resolve: (index: Index) => void; readonly reject: (error: Error) => void }>()
  readonly #listeners: (() => void)[] = []
  readonly #counters = { persists: 0, writes: 0, messagesIn: 0, malformed: 0, elections: 0 }
  /** How many times the core has reported each kind of event. */
  readonly #traced = new Map<string, number>()
  #operations: StoreOperation[] = []
  #lastToken: Token = 0
  /** True if the core has emitted a `persist` since the last write. Even an empty one has to be reported as durable. */
  #isWriteDue = false
  #durableToken: Token = 0
  #unwrittenBytes = 0
  #turnScheduled = false
  #nextId = 0
  #status: LogletStatus = { role: 'follower', available: false, decidedHigh: 0 }
  #cancelTick: () => void = () => {}
  /** Wakes the caller that is waiting in `stepDown`. */
  #onNewLeader: () => void = () => {}
  readonly #outstanding = new Set<Promise<void>>()
  #closed = false

  constructor(definition: ProtocolDefinition<M>, options: LogletOptions) {
    this.#options = options
    const members = options.configuration.voters.map(({ node }) => node)
    const quorums = definition.quorums(members)
    quorums.check()
    this.#core = definition.open({
      self: options.self,
      epoch: options.configuration.epoch,
      boot: options.boot,
      members,
      quorums,
      recovered: options.recovered,
      seed: options.seed,
      noop: noopEntry,
      ...(options.configuration.firstLeader !== undefined && { firstLeader: options.configuration.firstLeader }),
    })
    this.#entries = new EntryExchange(options.network, options.scheduler)
    this.#codec = new EntryReferenceCodec(this.#core.codec, this.#entries)
    this.#sendQueue = new SendQueue(options.scheduler, (to, body) => options.network.send(to, messageChannel, body))
    const { decidedThrough } = options.recovered
    this.#decided = new DurableEntries(options.store, options.configuration.epoch, decidedThrough, decidedThrough)
    this.#delivery = new Delivery(this.#decided)
    this.#catchUp = new VoterCatchUp({
      ...options,
      entries: this.#entries,
      decided: this.#decided,
      learn: (entries) => {
        for (const entry of entries) this.#step({ kind: 'learn', ...entry })
        return this.#lastToken
      },
    })
    options.network.on(messageChannel, (from, body) => this.#onMessages(from, body))
    // The first tick has to wait until the caller has finished its own constructor.
    options.scheduler.defer(() => this.#tick())
  }

  offer(entry: Bytes): Promise<OfferOutcome> {
    if (this.#closed) return Promise.resolve('refused')
    const id = ++this.#nextId
    return new Promise((resolve) => {
      this.#offers.set(id, resolve)
      if (!this.#entries.policy.isLarge(entry)) return this.#step({ kind: 'offer', id, entry })
      void this.#entries.broadcast(entry).then(() => this.#step({ kind: 'offer', id, entry }))
    })
  }

  barrier(): Promise<Index> {
    if (this.#closed) return Promise.reject(LogError.closed())
    const id = ++this.#nextId
    return new Promise((resolve, reject) => {
      this.#barriers.set(id, { resolve, reject })
      this.#step({ kind: 'barrier', id })
    })
  }

  decided(from: Index): AsyncIterable<readonly DecidedEntry[]> {
    return this.#decided.read(from)
  }

  status(): LogletStatus {
    // This method is called for every append, so it creates a new object only if the decided index has changed.
    const { decidedHigh } = this.#core
    if (this.#status.decidedHigh !== decidedHigh) this.#status = { ...this.#status, decidedHigh }
    return this.#status
  }

  onStatus(listener: () => void): void {
    this.#listeners.push(listener)
  }

  async stepDown(): Promise<void> {
    const { configuration, self, scheduler } = this.#options
    if (this.#closed || this.#status.leader !== self || configuration.voters.length === 1) return
    await new Promise<void>((resolve) => {
      const cancel = scheduler.at(scheduler.now() + stepDownMs, resolve)
      this.#onNewLeader = () => {
        cancel()
        resolve()
      }
      this.#step({ kind: 'stepDown' })
    })
  }

  counters(): Readonly<Record<string, number>> {
    return {
      ...this.#counters,
      ...this.#sendQueue.counters(),
      ...this.#catchUp.counters(),
      ...this.#entries.counters(),
      ...Object.fromEntries([...this.#traced].map(([event, count]) => [`core_${event}`, count])),
      offersPending: this.#offers.size,
      barriersPending: this.#barriers.size,
    }
  }

  async close(): Promise<void> {
    // Send the messages that are being held back for batching. They may carry the last decisions, from which the
    // followers learn that the epoch has ended.
    if (!this.#closed) this.#sendQueue.stopLingering()
    this.#stop()
    await Promise.allSettled(this.#outstanding)
  }

  #stop(): void {
    if (this.#closed) return
    this.#closed = true
    this.#cancelTick()
    this.#sendQueue.close()
    this.#catchUp.close()
    this.#decided.close()
    for (const settle of this.#offers.values()) settle('abandoned')
    this.#offers.clear()
    for (const { reject } of this.#barriers.values()) reject(LogError.closed())
    this.#barriers.clear()
  }

  #tick(): void {
    if (this.#closed) return
    const { scheduler } = this.#options
    this.#step({ kind: 'tick', now: /* @fault timer-on-the-wall-clock */ scheduler.now() })
    this.#entries.onTick()
    if (!this.#closed) this.#cancelTick = scheduler.at(scheduler.now() + tickMs, () => this.#tick())
  }

  #onMessages(from: NodeId, body: Bytes): void {
    this.#catchUp.onHeard(from)
    const batch = decodeBatch(body)
    if (batch === undefined) {
      this.#counters.malformed++
      return
    }
    for (const encoded of batch) {
      try {
        this.#codec.decode(from, encoded, (message) => {
          if (this.#unwrittenBytes >= unwrittenBytesMax && hasEntries(message)) return
          this.#counters.messagesIn++
          this.#step({ kind: 'message', from, message })
        })
      } catch {
        // A malformed message is treated like a lost frame.
        this.#counters.malformed++
      }
    }
  }

  /**
   * Passes one input to the core. An error in the core means that an invariant is broken. In that case, the loglet
   * stops, and drops the writes and messages that it has collected in this event loop turn.
   */
  #step(input: Input<M>): void {
    if (this.#closed) return
    try {
      for (const effect of this.#core.step(input)) this.#onEffect(effect)
    } catch (error) {
      this.#fail(error)
      return
    }
    this.#scheduleTurn()
  }

  #onEffect(effect: Effect<M>): void {
    switch (effect.kind) {
      case 'persist':
        this.#counters.persists++
        this.#lastToken = effect.token
        this.#isWriteDue = true
        this.#operations.push(...effect.operations)
        // @fault reads-what-is-not-decided
        this.#delivery.onPersist(effect.token, effect.operations)
        return
      case 'send':
        this.#sendQueue.add({
          to: effect.to,
          encoded: this.#codec.encode(effect.message, effect.to),
          // @fault send-before-sync
          after: effect.reveals === 'nothing' ? 0 : this.#lastToken,
          mayWait: effect.mayWait === true,
        })
        return
      case 'decide':
        this.#delivery.onDecide({ index: effect.index, header: effect.header, entry: effect.entry })
        return
      case 'settle':
        this.#onSettle(effect.id, effect.outcome)
        return
      case 'readAt':
        this.#barriers.get(effect.id)?.resolve(effect.index)
        this.#barriers.delete(effect.id)
        return
      case 'role':
        if (effect.role === 'candidate' && this.#status.role !== 'candidate') this.#counters.elections++
        this.#status = {
          role: effect.role,
          available: effect.available,
          decidedHigh: this.#core.decidedHigh,
          ...(effect.leader === undefined ? {} : { leader: effect.leader }),
          ...(effect.why === undefined ? {} : { why: effect.why }),
        }
        if (effect.leader !== undefined && effect.leader !== this.#options.self) this.#onNewLeader()
        for (const listener of this.#listeners) listener()
        return
      case 'fetch':
        this.#catchUp.want(effect, effect.peer)
        return
      case 'trace':
        this.#traced.set(effect.event, (this.#traced.get(effect.event) ?? 0) + 1)
        return
    }
  }

  #onSettle(id: number, outcome: OfferOutcome): void {
    this.#offers.get(id)?.(outcome)
    this.#offers.delete(id)
    this.#barriers.get(id)?.reject(new LogError('unavailable', 'no quorum confirmed the read'))
    this.#barriers.delete(id)
  }

  #scheduleTurn(): void {
    if (this.#turnScheduled) return
    this.#turnScheduled = true
    this.#options.scheduler.defer(() => {
      this.#turnScheduled = false
      this.#endTurn()
    })
  }

  #endTurn(): void {
    if (this.#closed) return
    // Send first, so that peers write at the same time as this node.
    this.#sendQueue.release(this.#durableToken)
    if (this.#isWriteDue) this.#write()
    this.#delivery.release(this.#durableToken)
    this.#catchUp.onDurable(this.#durableToken)
  }

  #write(): void {
    const operations = this.#operations
    const token = this.#lastToken
    this.#isWriteDue = false
    this.#operations = []
    this.#counters.writes++
    const bytes = operations.reduce((sum, one) => sum + (one.op === 'slot' ? one.header.length + one.entry.length : 0), 0)
    this.#unwrittenBytes += bytes
    // @fault store-write
    const write = this.#options.store.write(operations).then(
      () => {
        if (this.#closed) return
        this.#unwrittenBytes -= bytes
        this.#durableToken = Math.max(this.#durableToken, token)
        this.#step({ kind: 'durable', token })
      },
      (error: unknown) => this.#fail(error),
    )
    this.#outstanding.add(write)
    void write.finally(() => this.#outstanding.delete(write))
  }

  #fail(error: unknown): void {
    if (this.#closed) return
    this.#stop()
    this.#options.onFailure(asError(error))
  }
}

function hasEntries(message: unknown): boolean {
  let length = 0
  copyOf(message, (bytes) => {
    length += bytes.length
    return bytes
  })
  return length > 0
}

/**
 * A protocol core with a simple runtime for tests. The simulated disk can lose writes that have not been synced.
 * Outgoing messages wait until earlier writes are durable.
 */
import { bytesEqual } from '@synod/codec'
import type { RecoveredEpoch, StoredSlot, StoreOperation, OfferOutcome } from '@synod/log'
import { canonicalText } from '../core-parts/plain-data.ts'
import type { Effect, Input, Protocol, ProtocolDefinition } from '../protocol.ts'
import type { Quorums } from '../quorums.ts'
import type { Oracle } from './oracle.ts'

export const noop = new Uint8Array([1, 0])

export interface Packet<M> {
  readonly from: string
  readonly to: string
  readonly message: M
}

export interface LabHooks<M> {
  onPacket(packet: Packet<M>): void
  onPersist(node: LabNode<M>): void
  onFetch(node: LabNode<M>, from: number, to: number, peer: string | undefined): void
}

interface Read {
  readonly deliveredBefore: number
  index?: number
}

export class LabNode<M> {
  readonly id: string
  readonly definition: ProtocolDefinition<M>
  readonly quorums: Quorums
  readonly oracle: Oracle<M>
  readonly hooks: LabHooks<M>
  readonly meta = new Map<string, Uint8Array>()
  readonly slots = new Map<number, StoredSlot>()
  decidedThrough = 0
  boot = 0
  seed = 0
  /** The member that should lead a new cluster (`ProtocolOptions.firstLeader`). */
  firstLeader: string | undefined
  core: Protocol<M> | undefined
  /** Writes that are not durable yet. */
  writes: { token: number; operations: readonly StoreOperation[] }[] = []
  #held: { after: number; packets: Packet<M>[] }[] = []
  #lastToken = 0
  #durable = 0
  #lastId = 0
  #decided = new Map<number, Uint8Array>()
  #tokens = new Map<number, number>()
  /** The last index that was delivered in order. `open` resets it to `decidedThrough`. */
  delivered = 0
  /** All slots that were delivered, in this boot or an earlier one. */
  readonly #rowsDelivered = new Map<number, Uint8Array>()
  offers = new Map<number, 'open' | OfferOutcome>()
  reads = new Map<number, Read>()
  role: Extract<Effect<M>, { kind: 'role' }> | undefined
  traces: string[] = []

  constructor(id: string, definition: ProtocolDefinition<M>, members: readonly string[], oracle: Oracle<M>, hooks: LabHooks<M>) {
    this.id = id
    this.definition = definition
    this.quorums = definition.quorums(members)
    this.oracle = oracle
    this.hooks = hooks
  }

  open(): this {
    this.boot++
    this.writes = []
    this.#held = []
    this.#lastToken = this.#durable = 0
    // As in production, ids are unique only within one boot. A core must not mistake an answer meant for an earlier
    // boot for one meant for the current boot.
    this.#lastId = 0
    this.#decided = new Map()
    this.#tokens = new Map()
    this.delivered = this.decidedThrough
    this.offers = new Map()
    this.reads = new Map()
    this.role = undefined
    const window = [...this.slots.values()]
      .filter(({ index }) => index > this.decidedThrough)
      .toSorted((left, right) => left.index - right.index)
    const decidedHeader = this.slots.get(this.decidedThrough)?.header
    const recovered: RecoveredEpoch = {
      epoch: 1,
      meta: new Map(this.meta),
      decidedThrough: this.decidedThrough,
      window,
      ...(decidedHeader !== undefined && { decidedHeader }),
    }
    const { members } = this.quorums
    this.core = this.definition.open({
      self: this.id,
      epoch: 1,
      boot: this.boot,
      members,
      quorums: this.quorums,
      recovered,
      seed: this.seed + this.boot,
      ...(this.firstLeader !== undefined && { firstLeader: this.firstLeader }),
      noop,
    })
    return this
  }

  /** Returns an independent copy, which reports to the given oracle and hooks. */
  fork(oracle: Oracle<M>, hooks: LabHooks<M>): LabNode<M> {
    const copy = new LabNode(this.id, this.definition, this.quorums.members, oracle, hooks)
    for (const [key, value] of this.meta) copy.meta.set(key, value)
    for (const [index, slot] of this.slots) copy.slots.set(index, slot)
    for (const [index, entry] of this.#rowsDelivered) copy.#rowsDelivered.set(index, entry)
    copy.decidedThrough = this.decidedThrough
    copy.boot = this.boot
    copy.seed = this.seed
    copy.firstLeader = this.firstLeader
    copy.core = this.core?.fork()
    copy.writes = [...this.writes]
    copy.#held = [...this.#held]
    copy.#lastToken = this.#lastToken
    copy.#durable = this.#durable
    copy.#lastId = this.#lastId
    copy.#decided = new Map(this.#decided)
    copy.#tokens = new Map(this.#tokens)
    copy.delivered = this.delivered
    copy.offers = new Map(this.offers)
    copy.reads = new Map([...this.reads].map(([id, read]) => [id, { ...read }]))
    copy.role = this.role
    copy.traces = [...this.traces]
    return copy
  }

  /** Returns the whole state as text: the core, the disk, and the writes and messages that are still waiting. */
  digest(): string {
    const { id, boot, meta, slots, decidedThrough, delivered, writes, offers, reads } = this
    const state = { id, boot, meta, slots, decidedThrough, delivered, writes, offers, reads, held: this.#held }
    return `${canonicalText(state, (text) => text)} ${this.core?.digest() ?? 'down'}`
  }

  /** Whether the node knows the decision for this slot. */
  knows(index: number): boolean {
    return index <= this.delivered || this.#decided.has(index)
  }

  get running(): Protocol<M> {
    if (this.core === undefined) throw new Error(`${this.id} is down`)
    return this.core
  }

  /** Crashes the node. The first `survive` outstanding writes still reach the disk. */
  crash(survive = 0): void {
    for (const { operations } of this.writes.slice(0, survive)) this.#apply(operations)
    this.core = undefined
    this.writes = []
    this.#held = []
  }

  step(input: Input<M>): void {
    for (const effect of this.running.step(input)) this.#onEffect(effect)
    this.#deliver()
  }

  offer(entry: Uint8Array): number {
    const id = ++this.#lastId
    this.offers.set(id, 'open')
    this.step({ kind: 'offer', id, entry })
    return id
  }

  barrier(): number {
    const id = ++this.#lastId
    this.reads.set(id, { deliveredBefore: this.oracle.deliveredHigh })
    this.step({ kind: 'barrier', id })
    return id
  }

  /** Makes the first `count` outstanding writes durable, by default all of them. */
  sync(count = this.writes.length): void {
    const done = this.writes.splice(0, count)
    const last = done.at(-1)
    if (last === undefined) return
    for (const { operations } of done) this.#apply(operations)
    this.#durable = last.token
    this.step({ kind: 'durable', token: last.token })
    while (this.#held[0] !== undefined && this.#held[0].after <= this.#durable) this.#release(this.#held.shift()!.packets)
    this.#deliver()
  }

  /** Returns the decided slots that this node sends when a peer asks for them. */
  serve(from: number, to: number): StoredSlot[] {
    const served: StoredSlot[] = []
    for (let index = from; index <= Math.min(to, this.delivered); index++) served.push(this.slots.get(index)!)
    return served
  }

  #apply(operations: readonly StoreOperation[]): void {
    for (const operation of operations) {
      if (operation.op === 'meta') this.meta.set(operation.key, operation.value)
      else if (operation.op === 'slot') this.#putRow(operation)
      else if (operation.op === 'decidedThrough') this.decidedThrough = Math.max(this.decidedThrough, operation.index)
      else this.#truncate(operation.index)
    }
    for (let index = 1; index <= this.decidedThrough; index++)
      if (!this.slots.has(index)) throw new Error(`decidedThrough ${this.decidedThrough} despite a gap at ${index}`)
    this.oracle.onDurable(this.id, operations)
  }

  #truncate(from: number): void {
    for (const index of this.slots.keys()) {
      if (index < from) continue
      if (this.#rowsDelivered.has(index)) throw new Error(`${this.id} delivered index ${index} and truncates from ${from}`)
      this.slots.delete(index)
    }
  }

  /**
   * Checks that a delivered entry is never overwritten, not even after a restart, because other nodes may read it from
   * this node.
   */
  #putRow(row: StoredSlot): void {
    const before = this.#rowsDelivered.get(row.index)
    if (before !== undefined && !bytesEqual(before, row.entry)) throw new Error(`${this.id} delivered index ${row.index} and overwrites it`)
    this.slots.set(row.index, row)
  }

  #onEffect(effect: Effect<M>): void {
    switch (effect.kind) {
      case 'persist':
        if (effect.token !== this.#lastToken + 1) throw new Error(`token ${effect.token} after ${this.#lastToken}`)
        this.#lastToken = effect.token
        this.writes.push(effect)
        for (const operation of effect.operations) if (operation.op === 'slot') this.#tokens.set(operation.index, effect.token)
        this.hooks.onPersist(this)
        return
      case 'send': {
        if (effect.to.includes(this.id) || effect.to.length === 0) throw new Error(`invalid recipients: [${effect.to.join()}]`)
        const packets = effect.to.map((to) => ({ from: this.id, to, message: effect.message }))
        const after = effect.reveals === 'nothing' ? 0 : this.#lastToken
        if (after > this.#durable) this.#held.push({ after, packets })
        else this.#release(packets)
        return
      }
      case 'decide':
        this.oracle.onDecide(this.id, effect.index, effect.entry)
        if (effect.index > this.delivered) this.#decided.set(effect.index, effect.entry)
        return
      case 'settle':
        if (this.offers.get(effect.id) === 'open') this.offers.set(effect.id, effect.outcome)
        else if (effect.outcome !== 'refused' || !this.reads.delete(effect.id)) throw new Error(`${effect.id} was settled twice`)
        return
      case 'readAt': {
        const read = this.reads.get(effect.id)
        if (read === undefined || read.index !== undefined) throw new Error(`read ${effect.id} was answered twice`)
        this.oracle.onReadAt(effect.index, read.deliveredBefore)
        read.index = effect.index
        return
      }
      case 'role':
        this.role = effect
        return
      case 'fetch':
        this.hooks.onFetch(this, effect.from, effect.to, effect.peer)
        return
      case 'trace':
        this.traces.push(effect.event)
    }
  }

  #release(packets: readonly Packet<M>[]): void {
    for (const packet of packets) {
      this.oracle.onRelease(this.id, packet.message, packet.to)
      this.hooks.onPacket(packet)
    }
  }

  #deliver(): void {
    while (this.#decided.has(this.delivered + 1) && (this.#tokens.get(this.delivered + 1) ?? 0) <= this.#durable) {
      this.delivered++
      this.#rowsDelivered.set(this.delivered, this.slots.get(this.delivered)!.entry)
      this.#decided.delete(this.delivered)
    }
    this.oracle.deliveredHigh = Math.max(this.oracle.deliveredHigh, this.delivered)
  }
}

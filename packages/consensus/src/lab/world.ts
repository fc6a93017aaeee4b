/**
 * A cluster in virtual time, with network and disk faults. Everything is determined by the seed and by the calls to the
 * world's methods. `fork` copies a world, so that a program can return to it later, and continue in a different way.
 */
import { drawRandom, type Bytes, type NodeId, type RandomState } from '@synod/codec'
import type { Index, StoredSlot, OfferOutcome } from '@synod/log'
import { TimerHeap, type Timed } from '@synod/scheduler/virtual'
import { canonicalText } from '../core-parts/plain-data.ts'
import type { ProtocolDefinition } from '../protocol.ts'
import type { Quorums } from '../quorums.ts'
import { LabNode, type Packet } from './lab-node.ts'
import { Oracle } from './oracle.ts'

/**
 * Something that travels between two nodes: a message from the consensus core, or decided entries that the runtime
 * fetches from a peer.
 */
export type Payload<M> =
  /** `bytes` is the length of the encoded message. */
  | { readonly kind: 'message'; readonly message: M; readonly bytes: number }
  | { readonly kind: 'fetch'; readonly from: Index; readonly to: Index }
  /**
   * The reply to a `fetch`. `slots` contains the first slots of the requested range. `to` is the last slot that was
   * requested.
   */
  | { readonly kind: 'entries'; readonly slots: readonly StoredSlot[]; readonly to: Index }

/** A message in transit between two nodes. */
export interface Flight<M> {
  readonly id: number
  readonly from: NodeId
  readonly to: NodeId
  readonly payload: Payload<M>
  readonly sentAt: number
  readonly arrivesAt: number
  /**
   * True if the message has passed the middle of its link, which is the point at which a cut takes effect. Such a
   * message will arrive even if its sender has crashed.
   */
  readonly isPastMiddle: boolean
  /** The sender's boot. */
  readonly boot: number
}

/** An entry that was offered to a node. */
export interface Proposal {
  readonly node: NodeId
  readonly id: number
  readonly entry: Bytes
  /** The node's answer. `crashed` means that it crashed before it could answer. */
  readonly outcome: 'open' | OfferOutcome | 'crashed'
}

/** How the links and the disks behave. Each duration is a random value between the two given bounds. */
export interface Conditions {
  readonly messageMs: readonly [number, number]
  readonly writeMs: readonly [number, number]
  /** True if messages between the same two nodes keep their order. */
  readonly keepsOrder: boolean
  /** The chance that a message from a core is lost. `loss` and `duplicate` do not affect fetches or their replies. */
  readonly loss: number
  readonly duplicate: number
}

export const calm: Conditions = { messageMs: [0.2, 2.2], writeMs: [0.1, 3.1], keepsOrder: false, loss: 0, duplicate: 0 }

export interface WorldOptions<M> {
  readonly definition: ProtocolDefinition<M>
  readonly members: readonly NodeId[]
  readonly seed: number
  /** Creates the oracle. The default oracle checks the rules that apply to every protocol. */
  readonly oracle?: (quorums: Quorums) => Oracle<M>
  /** The member that should lead first, if the protocol has a leader. */
  readonly firstLeader?: NodeId
  /** How the links and disks behave. Defaults to `calm`. */
  readonly conditions?: Conditions
}

type Event<M> = Timed &
  (
    | { readonly kind: 'tick'; readonly node: NodeId; readonly boot: number }
    /** Makes the writes up to this token durable. */
    | { readonly kind: 'sync'; readonly node: NodeId; readonly boot: number; readonly token: number }
    | { readonly kind: 'flight'; readonly flight: Flight<M> }
  )
type NewEvent<M> = Event<M> extends infer E ? (E extends Timed ? Omit<E, 'order'> : never) : never

const tickMs = [20, 30] as const
/**
 * The maximum extra delay that some duplicated messages get. It is long enough for an election to take place before
 * such a message arrives.
 */
const veryLateMs = 3_000
const fetchedMax = 64
const proposalsMax = 16

export class World<M> {
  readonly nodes = new Map<NodeId, LabNode<M>>()
  readonly oracle: Oracle<M>
  conditions: Conditions
  /** The links that are cut, in the form `from>to`. */
  readonly cuts = new Set<string>()
  /** The nodes whose disks do not answer. */
  readonly stalled = new Set<NodeId>()
  /** Returns true for packets that the network should drop. */
  drop: (packet: Packet<M>) => boolean = () => false
  readonly #options: WorldOptions<M>
  readonly #random: RandomState
  readonly #events = new TimerHeap<Event<M>>()
  /** How many milliseconds each node's clock is ahead of the world's time. */
  readonly #skew = new Map<NodeId, number>()
  #now = 0
  #count = 0
  #proposals: readonly Proposal[] = []

  /** Starts a cluster at time 0, with empty disks. If `before` is given, the new world is a copy of it instead. */
  constructor(options: WorldOptions<M>, before?: World<M>) {
    const { definition, members, seed, firstLeader, conditions = calm } = options
    this.#options = options
    this.conditions = before?.conditions ?? conditions
    this.#random = { state: before === undefined ? (seed * 2_654_435_761) >>> 0 : before.#random.state }
    this.oracle = before?.oracle.fork() ?? options.oracle?.(definition.quorums(members)) ?? new Oracle()
    const hooks = {
      onPacket: (packet: Packet<M>): void => this.#onPacket(packet),
      onPersist: (node: LabNode<M>): void => this.#write(node),
      onFetch: (node: LabNode<M>, from: Index, to: Index, peer: NodeId | undefined): void => this.#fetch(node, from, to, peer),
    }
    if (before !== undefined) {
      for (const [id, node] of before.nodes) this.nodes.set(id, node.fork(this.oracle, hooks))
      for (const event of before.#events.all) this.#events.push(event)
      for (const cut of before.cuts) this.cuts.add(cut)
      for (const id of before.stalled) this.stalled.add(id)
      this.drop = before.drop
      this.#skew = before.#skew
      this.#now = before.#now
      this.#count = before.#count
      this.#proposals = before.#proposals
      return
    }
    for (const id of members) {
      const node = new LabNode(id, definition, members, this.oracle, hooks)
      node.seed = Math.floor(this.random() * 2 ** 31)
      node.firstLeader = firstLeader
      this.nodes.set(id, node)
      this.#skew.set(id, Math.floor(this.random() * 1e6))
      this.start(id)
    }
  }

  get now(): number {
    return this.#now
  }

  get members(): readonly NodeId[] {
    return this.#options.members
  }

  get up(): LabNode<M>[] {
    return [...this.nodes.values()].filter((node) => node.core !== undefined)
  }

  get leader(): LabNode<M> | undefined {
    return this.up.findLast((node) => node.role?.role === 'leader')
  }

  /** The messages in transit, in the order in which they were sent. */
  get flights(): readonly Flight<M>[] {
    return this.#events.all
      .flatMap((event) => (event.kind === 'flight' && this.#isStillInFlight(event.flight) ? [event.flight] : []))
      .toSorted((left, right) => left.id - right.id)
  }

  /** The most recent proposals that were made with `offer`, in the order in which they were made. */
  get proposals(): readonly Proposal[] {
    return this.#proposals.map((proposal) =>
      proposal.outcome === 'open' ? { ...proposal, outcome: this.node(proposal.node).offers.get(proposal.id) ?? 'open' } : proposal,
    )
  }

  /** The time of the next event, or Infinity if there is none. */
  get nextAt(): number {
    return this.#events.next?.time ?? Number.POSITIVE_INFINITY
  }

  node(id: NodeId): LabNode<M> {
    const node = this.nodes.get(id)
    if (node === undefined) throw new RangeError(`${id} is not one of the members ${this.members.join(', ')}`)
    return node
  }

  isCut(one: NodeId, other: NodeId): boolean {
    return this.cuts.has(`${one}>${other}`)
  }

  /** Returns a number in [0, 1). */
  random(): number {
    return drawRandom(this.#random)
  }

  /** Returns an independent copy of the world. The copy's oracle checks only the rules that apply to every protocol. */
  fork(): World<M> {
    return new World(this.#options, this)
  }

  /**
   * Runs until the condition holds, but for no longer than `ms`. Returns whether the condition holds. Throws if the
   * nodes break a rule.
   */
  run(ms: number, until?: () => boolean): boolean {
    return this.runTo(this.#now + ms, until)
  }

  runTo(time: number, until: () => boolean = () => false): boolean {
    while (this.nextAt <= time) {
      if (until()) return true
      // Look up the next event only now, because the `until` callback may have scheduled an earlier one.
      const event = this.#events.next!
      this.#events.pop()
      this.#now = event.time
      this.#onEvent(event)
    }
    this.#now = Math.max(this.#now, time)
    return until()
  }

  offer(id: NodeId, entry: Bytes): this {
    const proposal: Proposal = { node: id, id: this.node(id).offer(entry), entry, outcome: 'open' }
    this.#proposals = [...this.#proposals, proposal].slice(-proposalsMax)
    return this
  }

  /**
   * Crashes a node. Everything that is not on its disk is lost, except that the first `survive` outstanding writes
   * still reach the disk. Messages that the node has sent are also lost, unless they have passed the middle of their
   * link.
   */
  crash(id: NodeId, survive = 0): this {
    this.#proposals = this.proposals.map((proposal) =>
      proposal.node === id && proposal.outcome === 'open' ? { ...proposal, outcome: 'crashed' } : proposal,
    )
    this.node(id).crash(survive)
    return this
  }

  start(id: NodeId): this {
    this.#tick(this.node(id).open())
    return this
  }

  cut(one: NodeId, other: NodeId): this {
    this.cuts.add(`${one}>${other}`).add(`${other}>${one}`)
    return this
  }

  reconnect(one: NodeId, other: NodeId): this {
    this.cuts.delete(`${one}>${other}`)
    this.cuts.delete(`${other}>${one}`)
    return this
  }

  unstall(id: NodeId): void {
    if (this.stalled.delete(id)) this.#write(this.node(id))
  }

  /** Ends all faults except `drop`, and starts the nodes that are down. */
  heal(): void {
    this.conditions = calm
    this.cuts.clear()
    for (const [id, node] of this.nodes) {
      this.unstall(id)
      if (node.core === undefined) this.start(id)
    }
  }

  /**
   * Returns the state as text. Two worlds with the same text will behave in the same way, provided that they also have
   * the same options, `conditions` and `drop`.
   */
  digest(): string {
    const events = this.#events.all.toSorted((left, right) => left.order - right.order)
    const state = { now: this.#now, random: this.#random, cuts: this.cuts, stalled: this.stalled, events }
    return [canonicalText(state, (text) => text), ...[...this.nodes.values()].map((node) => node.digest())].join('\n')
  }

  #push(event: NewEvent<M>): void {
    this.#events.push({ ...event, order: this.#count++ })
  }

  #onEvent(event: Event<M>): void {
    if (event.kind === 'flight') return this.#onFlight(event.flight)
    const node = this.node(event.node)
    if (node.core === undefined || node.boot !== event.boot) return
    if (event.kind === 'tick') this.#tick(node)
    else if (!this.stalled.has(node.id)) node.sync(node.writes.filter(({ token }) => token <= event.token).length)
  }

  #tick(node: LabNode<M>): void {
    this.#push({ time: this.#now + this.#draw(tickMs), kind: 'tick', node: node.id, boot: node.boot })
    node.step({ kind: 'tick', now: this.#now + this.#skew.get(node.id)! })
  }

  #write({ id, boot, writes }: LabNode<M>): void {
    const last = writes.at(-1)
    if (last !== undefined)
      this.#push({ time: this.#now + this.#draw(this.conditions.writeMs), kind: 'sync', node: id, boot, token: last.token })
  }

  #onPacket(packet: Packet<M>): void {
    const { from, to, message } = packet
    const { loss, duplicate } = this.conditions
    if (this.drop(packet) || this.random() < loss) return
    const { codec } = this.node(from).running
    const bytes = codec.encode(message)
    do {
      const lateMs = this.random() < duplicate * 0.2 ? this.random() * veryLateMs : 0
      this.#launch(from, to, { kind: 'message', message: codec.decode(bytes), bytes: bytes.length }, lateMs)
    } while (this.random() < duplicate)
  }

  #fetch({ id }: LabNode<M>, from: Index, to: Index, peer: NodeId | undefined): void {
    const others = this.members.filter((other) => other !== id)
    const other = peer ?? others[Math.floor(this.random() * others.length)]
    if (other !== undefined) this.#launch(id, other, { kind: 'fetch', from, to })
  }

  #launch(from: NodeId, to: NodeId, payload: Payload<M>, lateMs = 0): void {
    const { messageMs, keepsOrder } = this.conditions
    const earlier = keepsOrder ? this.flights.filter((flight) => flight.from === from && flight.to === to) : []
    const [id, sentAt, { boot }] = [this.#count++, this.#now, this.node(from)]
    const arrivesAt = Math.max(sentAt + this.#draw(messageMs) + lateMs, ...earlier.map((flight) => flight.arrivesAt))
    const flight = { id, from, to, payload, sentAt, arrivesAt, isPastMiddle: false, boot }
    this.#push({ time: (sentAt + arrivesAt) / 2, kind: 'flight', flight })
  }

  /**
   * Whether the message still exists. A message is lost if its sender crashed before the message passed the middle of
   * the link.
   */
  #isStillInFlight({ from, boot, isPastMiddle }: Flight<M>): boolean {
    const sender = this.node(from)
    return isPastMiddle || (sender.core !== undefined && sender.boot === boot)
  }

  #onFlight(flight: Flight<M>): void {
    const { from, to, payload, arrivesAt, isPastMiddle } = flight
    if (!isPastMiddle) {
      if (this.#isStillInFlight(flight) && !this.isCut(from, to))
        this.#push({ time: arrivesAt, kind: 'flight', flight: { ...flight, isPastMiddle: true } })
      return
    }
    const node = this.node(to)
    if (node.core === undefined) return
    if (payload.kind === 'message') node.step({ kind: 'message', from, message: payload.message })
    else if (payload.kind === 'fetch') {
      const slots = node.serve(payload.from, Math.min(payload.to, payload.from + fetchedMax - 1))
      if (slots.length > 0) this.#launch(to, from, { kind: 'entries', slots, to: payload.to })
    } else {
      for (const slot of payload.slots) node.step({ kind: 'learn', ...slot })
      const next = payload.slots.at(-1)!.index + 1
      if (next <= payload.to) this.#fetch(node, next, payload.to, from)
    }
  }

  #draw([least, most]: readonly [number, number]): number {
    return least + this.random() * (most - least)
  }
}

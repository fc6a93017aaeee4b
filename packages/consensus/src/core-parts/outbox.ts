/**
 * Collects the effects of one step, in order. Also collects the messages that the node sends to itself, such as its own
 * promises and votes. A promise or a vote counts only once it is durable, even if it is the node's own. So these
 * messages are held here until the write has finished.
 */
import type { Effect, ProtocolOptions, Token } from '../protocol.ts'
import type { Index, StoreOperation, OfferOutcome } from '@synod/log'
import type { NodeId } from '@synod/codec'
import { largeEntryDelayMs } from './large-entry-delay.ts'

export interface Clock {
  /** The time of the last tick in milliseconds, or 0 before the first tick. */
  now: number
}

/** The objects that all parts of a core share. `S` is the type of the settings that a part needs. */
export interface CoreParts<M, S> {
  readonly options: ProtocolOptions
  readonly settings: S
  readonly clock: Clock
  readonly outbox: Outbox<M>
}

export interface OutboxState<M> {
  lastToken: Token
  durableToken: Token
  /**
   * When the disk last made progress, which is when a write last became durable. It is also set to the current time
   * when a write starts while no others are outstanding.
   */
  progressAt: number
  /** Large writes that have not completed yet. They get extra time, because they are slow even on a healthy disk. */
  largeWrites: { token: Token; bytes: number }[]
  /**
   * The last decided index that was written to disk. `persistedAt` is the time of the most recent write of any kind.
   */
  persistedThrough: Index
  persistedAt: number
  /**
   * Messages from the node to itself that are waiting for a write to become durable, ordered by the token of that
   * write.
   */
  waiting: { token: Token; message: M }[]
  /**
   * The effects of the current step. Before the first step, this holds the effects for the decisions that were
   * recovered from disk.
   */
  effects: Effect<M>[]
  /** The last reported role. */
  reportedRole: Role | undefined
}

/** The role of a node. Operators see it, and nodes use it to choose which peer to ask. */
export type Role = Omit<Extract<Effect<never>, { kind: 'role' }>, 'kind'>

const persistDecidedMs = 1_000
const largeWriteBytesMin = 64 * 1024

/** Throws a RangeError if the node is not a member. */
export function startOutbox<M>({ members, recovered, self }: ProtocolOptions): OutboxState<M> {
  if (!members.includes(self)) throw new RangeError(`${self} is not one of the members ${members.join(', ')}`)
  const { decidedThrough } = recovered
  return {
    lastToken: 0,
    durableToken: 0,
    progressAt: 0,
    largeWrites: [],
    persistedThrough: decidedThrough,
    persistedAt: 0,
    waiting: [],
    effects: [],
    reportedRole: undefined,
  }
}

export class Outbox<M> {
  /** Messages from the node to itself that can be handled now. */
  readonly local: M[] = []
  readonly self: NodeId
  readonly others: readonly NodeId[]
  readonly #epoch: number
  readonly #state: OutboxState<M>
  readonly #clock: Clock

  constructor(options: ProtocolOptions, state: OutboxState<M>, clock: Clock) {
    this.self = options.self
    this.others = options.members.filter((member) => member !== options.self)
    this.#epoch = options.epoch
    this.#state = state
    this.#clock = clock
  }

  /** Writes the operations, together with the decided index if it has risen. */
  persist(operations: readonly StoreOperation[], decidedThrough: Index): void {
    const state = this.#state
    const all = [...operations]
    if (decidedThrough > state.persistedThrough) all.push({ op: 'decidedThrough', epoch: this.#epoch, index: decidedThrough })
    state.persistedThrough = Math.max(state.persistedThrough, decidedThrough)
    state.persistedAt = this.#clock.now
    if (state.lastToken === state.durableToken) state.progressAt = this.#clock.now
    state.lastToken++
    let bytes = 0
    for (const operation of operations) if (operation.op === 'slot' && operation.isEntryThere !== true) bytes += operation.entry.length
    if (bytes >= largeWriteBytesMin) state.largeWrites.push({ token: state.lastToken, bytes })
    state.effects.push({ kind: 'persist', token: state.lastToken, operations: all })
  }

  onDurable(token: Token): void {
    const state = this.#state
    if (token <= state.durableToken) return
    state.durableToken = token
    state.progressAt = this.#clock.now
    state.largeWrites = state.largeWrites.filter((write) => write.token > token)
    const due = state.waiting.findIndex((answer) => answer.token > token)
    for (const { message } of state.waiting.splice(0, due === -1 ? state.waiting.length : due)) this.local.push(message)
  }

  /**
   * Whether the disk is stuck: writes are outstanding, and none has become durable within `limitMs`. Large writes get
   * extra time.
   */
  isStalled(limitMs: number): boolean {
    const { durableToken, largeWrites, lastToken, progressAt } = this.#state
    if (lastToken === durableToken || this.#clock.now - progressAt <= limitMs) return false
    return (
      this.#clock.now - progressAt >
      limitMs + /* @fault large-writes-take-no-time */ largeEntryDelayMs(largeWrites.reduce((sum, { bytes }) => sum + bytes, 0))
    )
  }

  /** Persists the decided index in a write of its own if there have been no other writes for a while. */
  onTick(decidedThrough: Index): void {
    const { persistedAt, persistedThrough } = this.#state
    if (persistedThrough < decidedThrough && this.#clock.now - persistedAt >= persistDecidedMs) this.persist([], decidedThrough)
  }

  /**
   * Sends a message that reveals persisted state. The message leaves the node only when everything persisted so far is
   * durable.
   */
  answer(to: NodeId, message: M): void {
    const state = this.#state
    if (to !== this.self) state.effects.push({ kind: 'send', to: [to], message })
    else if (state.durableToken === state.lastToken) this.local.push(message)
    else state.waiting.push({ token: state.lastToken, message })
  }

  /**
   * Sends a message without waiting for the disk. The message must remain true, or do no harm, even if this node
   * crashes and loses its last writes.
   */
  send(to: readonly NodeId[], message: M): void {
    const away = to.filter((node) => node !== this.self)
    if (away.length > 0) this.#state.effects.push({ kind: 'send', to: away, message, reveals: 'nothing' })
    if (away.length < to.length) this.local.push(message)
  }

  /**
   * Like `send`, but only for other nodes. The message may be delayed briefly, so that it can share a network frame
   * with the next message. By default, it goes to all other nodes.
   */
  sendSoon(message: M, to = this.others): void {
    if (to.length > 0) this.#state.effects.push({ kind: 'send', to, message, reveals: 'nothing', mayWait: true })
  }

  emit(effect: Exclude<Effect<M>, { kind: 'send' | 'persist' | 'settle' | 'readAt' | 'role' }>): void {
    this.#state.effects.push(effect)
  }

  trace(event: string, data: Readonly<Record<string, unknown>>): void {
    this.#state.effects.push({ kind: 'trace', event, data })
  }

  /** Reports the outcome of an offer, or refuses a barrier (see the `settle` effect in protocol.ts). */
  settle(id: number, outcome: OfferOutcome): void {
    this.#state.effects.push({ kind: 'settle', id, outcome })
  }

  /** Answers a read barrier with an index, or refuses the barrier if `index` is undefined. */
  settleRead(id: number, index?: Index): void {
    this.#state.effects.push(index === undefined ? { kind: 'settle', id, outcome: 'refused' } : { kind: 'readAt', id, index })
  }

  /**
   * Ends a step and returns its effects, including the role if it has changed. A node whose disk has been stuck for
   * `stalledMs` is reported as unavailable.
   */
  take(role: Role, stalledMs: number): readonly Effect<M>[] {
    const state = this.#state
    const now: Role = this.isStalled(stalledMs) ? { ...role, available: false, why: 'its own store is not responding' } : role
    const { effects, reportedRole } = state
    if (
      reportedRole?.role !== now.role ||
      reportedRole.leader !== now.leader ||
      reportedRole.available !== now.available ||
      reportedRole.why !== now.why
    ) {
      state.reportedRole = now
      effects.push({ kind: 'role', ...now })
    }
    state.effects = []
    return effects
  }
}

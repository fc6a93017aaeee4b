/**
 * The first member is the chair, and gives every entry its index. An entry is chosen when a majority has it on disk. No
 * other node assigns indexes, so there are no ballots and no elections, and two entries never compete for one index.
 * The price is that nothing is decided while the chair is down. Nothing is lost either, and the cluster continues when
 * the chair is back.
 */
import type { Bytes, NodeId } from '@synod/codec'
import type { Effect, Input, Protocol, ProtocolOptions, Token } from '@synod/consensus'
import { copyOf, digestOf, largeEntryDelayMs } from '@synod/consensus/core-parts'
import type { Index, StoreOperation } from '@synod/log'
import { codec, type ChairMessage } from './messages.ts'

const beatMs = 100
/**
 * A node that has been silent for this long counts as unreachable. An offer or barrier fails if it gets no answer in
 * this time. Large entries get extra time.
 */
const timeoutMs = 2_000
/**
 * The maximum number of undecided entries at the chair. It also limits how many offers and barriers may wait at each
 * node.
 */
const waitingMax = 1_024
/** Limits the bytes resent to one member per heartbeat. The entry that crosses the limit is still sent. */
const resentBytesMax = 4 * 2 ** 20
/** The header of every slot in the store. It only contains the version of the format. */
const header: Bytes = new Uint8Array([1])

/** Identifies the offer or barrier for which an entry was written, so that the chair can answer it. */
interface Question {
  readonly by: NodeId
  readonly boot: number
  readonly id: number
}

type State = ReturnType<typeof recover>

/**
 * Builds this node's state from what was recovered from the store. The state is plain data, so it can be copied for
 * `fork` and written as text for `digest`.
 */
function recover({ self, recovered: { decidedThrough, window } }: ProtocolOptions) {
  const last = window.at(-1)?.index ?? decidedThrough
  return {
    now: 0,
    beatAt: 0,
    isAvailable: undefined as boolean | undefined,
    /**
     * This node has all entries up to `last`. The entries up to `decided` are decided, and have been handed to the
     * runtime and removed from `held`.
     */
    decided: decidedThrough,
    last,
    held: new Map<Index, { readonly entry: Bytes; readonly asked?: Question }>(window.map(({ index, entry }) => [index, { entry }])),
    /** The highest index that the chair has reported as decided. This node may not have that entry yet. */
    known: decidedThrough,
    token: 0,
    /** Writes in progress. When one is durable, this node has every index up to `through` on disk. */
    writes: [] as { readonly token: Token; readonly through: Index }[],
    /**
     * Only the chair uses the next two fields. `stored` maps each member to the last index on its disk. `sentBefore` is
     * the last index that was sent before the previous heartbeat.
     */
    stored: new Map([[self, last]]),
    sentBefore: last,
    heardAt: new Map<NodeId, number>(),
    /** The offers and barriers of this node that wait for an answer. */
    waiting: new Map<number, { readonly kind: 'offer' | 'barrier'; readonly until: number }>(),
  }
}

export class Chair implements Protocol<ChairMessage> {
  readonly codec = codec
  readonly #options: ProtocolOptions
  readonly #state: State
  readonly #chair: NodeId
  readonly #isChair: boolean
  readonly #others: readonly NodeId[]
  #effects: Effect<ChairMessage>[] = []

  constructor(options: ProtocolOptions, state = recover(options)) {
    this.#options = options
    this.#state = state
    this.#chair = options.members[0]!
    this.#isChair = options.self === this.#chair
    this.#others = options.members.filter((member) => member !== options.self)
  }

  get decidedHigh(): Index {
    return Math.max(this.#state.decided, this.#state.known)
  }

  fork(): Protocol<ChairMessage> {
    return new Chair(this.#options, copyOf(this.#state))
  }

  digest(rename?: (node: NodeId) => NodeId): string {
    return digestOf(this.#state, this.#options.members, rename)
  }

  step(input: Input<ChairMessage>): readonly Effect<ChairMessage>[] {
    this.#effects = []
    if (input.kind === 'tick') this.#onTick(input.now)
    else if (input.kind === 'message') this.#onMessage(input.from, input.message)
    else if (input.kind === 'offer') this.#ask(input.kind, input.id, input.entry)
    // The simplest linearizable read: offer a no-op. Its index is higher than that of any entry acknowledged so far.
    else if (input.kind === 'barrier') this.#ask(input.kind, input.id, this.#options.noop)
    else if (input.kind === 'durable') this.#onDurable(input.token)
    else if (input.kind === 'learn') this.#onLearn(input.index, input.entry)
    // The input `stepDown` is ignored, because no other node can lead.
    this.#decide()
    return this.#effects
  }

  #ask(kind: 'offer' | 'barrier', id: number, entry: Bytes): void {
    const { isAvailable, waiting, now } = this.#state
    if (isAvailable !== true || waiting.size >= waitingMax) return void this.#effects.push({ kind: 'settle', id, outcome: 'refused' })
    waiting.set(id, { kind, until: now + timeoutMs + largeEntryDelayMs(entry.length) })
    this.#send([this.#chair], { kind: 'offer', boot: this.#options.boot, id, entry })
  }

  #onMessage(from: NodeId, message: ChairMessage): void {
    const state = this.#state
    state.heardAt.set(from, state.now)
    if (message.kind === 'offer') {
      const { boot, id, entry } = message
      // If the chair already holds `waitingMax` entries, the offer is dropped like a lost frame. The sender times out
      // and tries again.
      if (this.#isChair && state.held.size < waitingMax) this.#hold(entry, { by: from, boot, id })
    } else if (message.kind === 'done') {
      if (message.boot === this.#options.boot) this.#onDone(message.id, message.index)
    } else if (message.kind === 'stored') {
      if (message.through > state.last)
        throw new Error(
          `${from} has index ${message.through}, but the chair has assigned none above ${state.last}: the store of the chair was set back`,
        )
      state.stored.set(from, Math.max(state.stored.get(from) ?? 0, message.through))
    } else {
      if (message.kind === 'decided') state.known = Math.max(state.known, message.through)
      else if (message.index === state.last + 1) this.#hold(message.entry)
      this.#send([from], { kind: 'stored', through: state.last })
    }
  }

  #onDone(id: number, index: Index): void {
    const question = this.#state.waiting.get(id)
    if (!this.#state.waiting.delete(id)) return
    this.#effects.push(question?.kind === 'barrier' ? { kind: 'readAt', id, index } : { kind: 'settle', id, outcome: 'offered' })
  }

  #onLearn(index: Index, entry: Bytes): void {
    if (this.#isChair || index !== this.#state.last + 1) return
    this.#state.known = Math.max(this.#state.known, index)
    this.#hold(entry)
  }

  #onDurable(token: Token): void {
    const { writes, stored } = this.#state
    while (writes[0] !== undefined && writes[0].token <= token) stored.set(this.#options.self, writes.shift()!.through)
  }

  #onTick(now: number): void {
    const state = this.#state
    state.now = now
    const isHeard = (member: NodeId): boolean => now - (state.heardAt.get(member) ?? Number.NEGATIVE_INFINITY) < timeoutMs
    const present = new Set([this.#options.self, ...this.#others.filter(isHeard)])
    const isAvailable = this.#isChair ? this.#options.quorums.phase2(present) : present.has(this.#chair)
    if (isAvailable !== state.isAvailable)
      this.#effects.push({ kind: 'role', role: this.#isChair ? 'leader' : 'follower', leader: this.#chair, available: isAvailable })
    state.isAvailable = isAvailable
    for (const [id, { kind, until }] of state.waiting)
      if (until <= now && state.waiting.delete(id))
        this.#effects.push({ kind: 'settle', id, outcome: kind === 'offer' ? 'abandoned' : 'refused' })
    if (now - state.beatAt < beatMs) return
    state.beatAt = now
    if (this.#isChair) this.#beat()
    else if (state.known > state.last) this.#effects.push({ kind: 'fetch', from: state.last + 1, to: state.known, peer: this.#chair })
  }

  /** The heartbeat. Reports what is decided, and resends entries that a member should have acknowledged by now. */
  #beat(): void {
    const { decided, stored, held, sentBefore, last, writes } = this.#state
    this.#send(this.#others, { kind: 'decided', through: decided })
    // Resend nothing while this node's disk is behind. `store` messages are held back until earlier writes are durable,
    // so they would pile up if the disk were stuck.
    if (writes[0] !== undefined && writes[0].through <= sentBefore) return
    for (const member of this.#others) {
      let bytes = 0
      for (let index = Math.max(stored.get(member) ?? 0, decided) + 1; index <= sentBefore && bytes < resentBytesMax; index++) {
        const { entry } = held.get(index)!
        this.#send([member], { kind: 'store', index, entry })
        bytes += entry.length
      }
    }
    this.#state.sentBefore = last
  }

  /** Writes the entry at the next index. Once the write is durable, the chair also sends the entry to the others. */
  #hold(entry: Bytes, asked?: Question): void {
    const state = this.#state
    const { epoch } = this.#options
    const index = ++state.last
    state.held.set(index, asked === undefined ? { entry } : { entry, asked })
    const operations: StoreOperation[] = [{ op: 'slot', epoch, index, header, entry }]
    if (state.decided > 0) operations.push({ op: 'decidedThrough', epoch, index: state.decided })
    this.#effects.push({ kind: 'persist', token: ++state.token, operations })
    state.writes.push({ token: state.token, through: index })
    if (this.#isChair) this.#send(this.#others, { kind: 'store', index, entry })
  }

  #decide(): void {
    const state = this.#state
    const before = state.decided
    while (state.decided < state.last && this.#isDecided(state.decided + 1)) {
      const index = ++state.decided
      const { entry, asked } = state.held.get(index)!
      state.held.delete(index)
      this.#effects.push({ kind: 'decide', index, header, entry })
      if (asked !== undefined) this.#send([asked.by], { kind: 'done', boot: asked.boot, id: asked.id, index })
    }
    if (this.#isChair && state.decided > before) this.#send(this.#others, { kind: 'decided', through: state.decided })
  }

  #isDecided(index: Index): boolean {
    const { stored, known } = this.#state
    if (!this.#isChair) return index <= known
    return this.#options.quorums.phase2(new Set(this.#options.members.filter((member) => (stored.get(member) ?? 0) >= index)))
  }

  #send(to: readonly NodeId[], message: ChairMessage): void {
    if (to.includes(this.#options.self)) return this.#onMessage(this.#options.self, message)
    if (to.length === 0) return
    // `store` and `stored` imply that data is on this node's disk, so they must wait for the write. The other messages
    // stay true even after a crash, so they can be sent at once.
    const isAboutDisk = message.kind === 'store' || message.kind === 'stored'
    this.#effects.push({ kind: 'send', to, message, ...(!isAboutDisk && { reveals: 'nothing' }) })
  }
}

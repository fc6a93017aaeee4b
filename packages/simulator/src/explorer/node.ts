/**
 * A node of an exploration: a core, its disk, and its pending writes. It is immutable, because each step is taken on a
 * copy. Writes and messages are handled as in `hosted-loglet.ts`: writes are applied in order, a message waits for the
 * writes emitted before it, and a restarted node recovers only what was durable.
 */
import { type Bytes, bytesEqual, bytesToHex, hexToBytes, type NodeId } from '@synod/codec'
import type { Effect, Input, Protocol, ProtocolDefinition } from '@synod/consensus'
import type { Index, StoredSlot, StoreOperation } from '@synod/log'
import type { SpecificationEvent } from '../specification/specification-event.ts'
import { waitMs, type Disk, type ExploredCore, type SpecifiedNode, type SpecifiedSteps } from './explored-core.ts'

export type NodeInput =
  | { readonly kind: 'message'; readonly from: NodeId; readonly message: unknown }
  | { readonly kind: 'offer'; readonly value: number }
  /** Time passes for this node until all its timeouts have expired. */
  | { readonly kind: 'wait' }
  /** The oldest write becomes durable, and the messages that waited for it are sent. */
  | { readonly kind: 'sync' }
  /** The node crashes, and restarts from its durable data. */
  | { readonly kind: 'restart' }
  /** The runtime fetched a decision from a peer. */
  | ({ readonly kind: 'learn' } & Decision)

export interface NodeSetting {
  readonly definition: ProtocolDefinition<unknown>
  readonly explored: ExploredCore<unknown>
  /** Translates the core's steps into events of the specification. Undefined if the core has no specification. */
  readonly specified: SpecifiedSteps<unknown> | undefined
  readonly members: readonly NodeId[]
  readonly slots: number
  /** The maximum number of rounds that one node may begin. */
  readonly rounds: number
  readonly splitsSyncAndSend: boolean
  /**
   * True if the disk is ever read, either after a crash or to compare it with the specification. If false, nodes that
   * differ only in their disks count as equal.
   */
  readonly isDiskRead: boolean
  /**
   * `clockMs` is the time at which the clocks begin, and `seed` seeds the random generators. The result of an
   * exploration must not depend on either.
   */
  readonly clockMs: number
  readonly seed: number
}

interface Sent {
  readonly to: readonly NodeId[]
  readonly message: unknown
}

export interface Decision {
  readonly index: Index
  readonly value: string
  readonly header: Bytes
}

export interface NodeOutcome {
  readonly after: ExploredNode
  readonly sent: readonly Sent[]
  readonly decided: readonly Decision[]
  /** The steps of the node as events of the specification, in order. Empty if the core has no specification. */
  readonly events: readonly SpecificationEvent[]
  /** True if the node exceeded the bounds, so the search does not continue from this step. */
  readonly isOutOfBounds: boolean
  /** Says which rule of the Protocol port the node broke, if it broke one. */
  readonly broken: string | undefined
}

interface Write {
  readonly token: number
  readonly operations: readonly StoreOperation[]
  readonly waiting: Sent[]
}

interface WritableDisk extends Disk {
  readonly meta: Map<string, Bytes>
  readonly slots: Map<Index, StoredSlot>
  decidedThrough: Index
}

interface NodeData {
  readonly id: NodeId
  readonly boot: number
  readonly core: Protocol<unknown>
  readonly disk: WritableDisk
  readonly writes: Write[]
  now: number
  isLeader: boolean
  /** The number of entries that the node was offered since its last start. A refused offer does not count. */
  offers: number
  /** The slots whose decisions the node has reported since its last start. */
  known: ReadonlySet<Index>
}

export const noop: Bytes = new TextEncoder().encode('noop')
export const entryOf = (value: number): Bytes => new TextEncoder().encode(`v${value}`)

export class ExploredNode {
  readonly #setting: NodeSetting
  readonly #data: NodeData

  private constructor(setting: NodeSetting, data: NodeData) {
    this.#setting = setting
    this.#data = data
  }

  /** Starts a node from the contents of its disk. On the first start, the disk is empty. */
  static start(
    setting: NodeSetting,
    id: NodeId,
    boot = 1,
    disk: WritableDisk = { meta: new Map(), slots: new Map(), decidedThrough: 0 },
  ): NodeOutcome {
    const { definition, explored, members, seed, clockMs } = setting
    const window = [...disk.slots.values()]
      .filter(({ index }) => index > disk.decidedThrough)
      .toSorted((left, right) => left.index - right.index)
    const header = disk.slots.get(disk.decidedThrough)?.header
    const recovered = {
      epoch: 1,
      meta: new Map(disk.meta),
      decidedThrough: disk.decidedThrough,
      window,
      ...(header && { decidedHeader: header }),
    }
    const core = definition.open({ self: id, epoch: 1, boot, members, quorums: definition.quorums(members), recovered, seed, noop })
    const stepper = new NodeStepper(setting, {
      id,
      boot,
      core,
      disk,
      writes: [],
      now: clockMs,
      isLeader: false,
      offers: 0,
      known: new Set(),
    })
    stepper.step({ kind: 'tick', now: clockMs })
    for (const from of members)
      if (from !== id) for (const message of explored.greetings(boot)) stepper.step({ kind: 'message', from, message })
    return ExploredNode.#outcome(setting, stepper)
  }

  static #outcome(setting: NodeSetting, stepper: NodeStepper): NodeOutcome {
    if (!setting.splitsSyncAndSend) stepper.syncAll()
    const { data, sent, decided, events, isOutOfBounds, broken } = stepper
    return { after: new ExploredNode(setting, data), sent, decided, events, isOutOfBounds, broken }
  }

  get id(): NodeId {
    return this.#data.id
  }

  get boot(): number {
    return this.#data.boot
  }

  get offers(): number {
    return this.#data.offers
  }

  /** True if the node can be offered another entry. */
  get isOpen(): boolean {
    const { isLeader, offers } = this.#data
    return offers < this.#setting.slots && (isLeader || !this.#setting.explored.hasLeader)
  }

  get hasWrites(): boolean {
    return this.#data.writes.length > 0
  }

  /** True if the node has reported this slot's decision since its last start. */
  knows(index: Index): boolean {
    return this.#data.known.has(index)
  }

  encode(message: unknown): string {
    return bytesToHex(this.#data.core.codec.encode(message))
  }

  take(input: NodeInput): NodeOutcome {
    const { id, boot } = this.#data
    const disk = { ...this.#data.disk, meta: new Map(this.#data.disk.meta), slots: new Map(this.#data.disk.slots) }
    if (input.kind === 'restart') return ExploredNode.start(this.#setting, id, boot + 1, disk)
    const writes = this.#data.writes.map((write) => ({ ...write, waiting: [...write.waiting] }))
    const stepper = new NodeStepper(this.#setting, { ...this.#data, disk, writes, core: this.#data.core.fork() })
    if (input.kind === 'wait') stepper.wait()
    else if (input.kind === 'offer') stepper.offer(input.value)
    else if (input.kind === 'sync') stepper.sync()
    else if (input.kind === 'learn')
      stepper.step({ kind: 'learn', index: input.index, header: input.header, entry: hexToBytes(input.value) })
    else stepper.step(input)
    return ExploredNode.#outcome(this.#setting, stepper)
  }

  /**
   * Returns the node's clock and the core's complete digest, including times. This tells apart nodes that have the same
   * `text`.
   */
  exactText(): string {
    return `${this.#data.now} ${this.#data.core.digest()}`
  }

  /** Returns a key for comparing nodes. Nodes with the same key will always behave in the same way. */
  text(rename: (node: NodeId) => NodeId, renamed: (message: unknown) => unknown): string {
    const { id, boot, core, disk, writes, offers, known } = this.#data
    const { explored, isDiskRead } = this.#setting
    const operationText = (operation: StoreOperation): string =>
      Object.values(operation)
        .map((value) => (value instanceof Uint8Array ? bytesToHex(value) : value))
        .join(' ')
    const writesText = writes.map(({ operations, waiting }) =>
      [
        ...(isDiskRead ? operations.map(operationText) : []),
        ...waiting.map(({ to, message }) => `${to.map(rename).toSorted().join()} ${this.encode(renamed(message))}`),
      ].join('+'),
    )
    const onDisk = isDiskRead
      ? [
          disk.decidedThrough,
          ...[...disk.meta].map(([key, value]) => `${key}=${bytesToHex(value)}`).toSorted(),
          ...[...disk.slots.values()].map(({ index, header, entry }) => `${index}=${bytesToHex(header)}/${bytesToHex(entry)}`).toSorted(),
        ]
      : []
    const own = `${rename(id)} ${boot} ${offers} ${[...known].toSorted((left, right) => left - right).join()}`
    // The core identifies its writes by tokens. Remove the tokens from the digest. Only the order of the pending writes
    // matters, not the values of their tokens.
    const digest = explored.normalizeDigest(core.digest(rename))
    return [own, onDisk.join(), writes.length, writesText.join(), digest.replaceAll(/\w+Token:\d+/g, '')].join('\n')
  }
}

class NodeStepper {
  readonly #setting: NodeSetting
  readonly data: NodeData
  readonly sent: Sent[] = []
  readonly decided: Decision[] = []
  readonly events: SpecificationEvent[] = []
  readonly #answers: Input<unknown>[] = []
  isOutOfBounds = false
  broken: string | undefined

  constructor(setting: NodeSetting, data: NodeData) {
    this.#setting = setting
    this.data = data
  }

  /** Processes the input, and then any immediate answers from peers. */
  step(input: Input<unknown>): void {
    const inputs = [input]
    for (let next = inputs.shift(); next !== undefined; next = inputs.shift()) {
      for (const effect of this.data.core.step(next)) this.#onEffect(effect)
      inputs.push(...this.#answers.splice(0))
    }
  }

  offer(value: number): void {
    this.data.offers++
    this.step({ kind: 'offer', id: this.data.offers, entry: entryOf(value) })
  }

  /**
   * Lets the node's timeouts expire. This may take two ticks, because a node sometimes only notices a condition at the
   * first tick, and acts on it at the second.
   */
  wait(): void {
    for (let ticks = 0; ticks < 2 && this.sent.length === 0 && this.data.writes.length === 0; ticks++)
      this.step({ kind: 'tick', now: (this.data.now += waitMs) })
  }

  syncAll(): void {
    while (this.data.writes.length > 0) this.sync()
  }

  sync(): void {
    const write = this.data.writes.shift()
    if (write === undefined) return
    this.#note(this.#setting.specified?.written(this.#specifiedNode, write.operations))
    for (const operation of write.operations) this.#apply(operation)
    for (const sent of write.waiting) this.#release(sent)
    this.step({ kind: 'durable', token: write.token })
  }

  #onEffect(effect: Effect<unknown>): void {
    const { data } = this
    switch (effect.kind) {
      case 'persist':
        data.writes.push({ token: effect.token, operations: effect.operations, waiting: [] })
        return
      case 'send': {
        const last = data.writes.at(-1)
        if (effect.reveals === 'nothing' || last === undefined) this.#release(effect)
        // Sending a message twice is the same as sending it once.
        else if (!last.waiting.some((sent) => this.#isSame(sent, effect))) last.waiting.push({ to: effect.to, message: effect.message })
        return
      }
      case 'decide':
        if (!this.#isWritten(effect.index, effect.entry))
          this.#break(`it decides index ${effect.index} with an entry that it never wrote there`)
        if (effect.index > this.#setting.slots) return
        data.known = new Set([...data.known, effect.index])
        this.decided.push({ index: effect.index, value: bytesToHex(effect.entry), header: effect.header })
        this.#note([{ kind: 'learned', node: data.id, index: effect.index, value: bytesToHex(effect.entry) }])
        return
      case 'settle':
        if (effect.outcome === 'refused') data.offers--
        return
      case 'role':
        data.isLeader = effect.role === 'leader'
        return
      case 'fetch':
      case 'readAt':
      case 'trace':
    }
  }

  #isSame(left: Sent, right: Sent): boolean {
    const { codec } = this.data.core
    return left.to.join() === right.to.join() && bytesEqual(codec.encode(left.message), codec.encode(right.message))
  }

  #release({ to, message }: Sent): void {
    const { explored, slots, rounds } = this.#setting
    const how = explored.classify(message, slots)
    if (how === 'beyond') this.isOutOfBounds = true
    if (how === 'lost' || how === 'beyond' || (how === 'refusal' && rounds === 1)) return
    this.#note(this.#setting.specified?.sent(this.#specifiedNode, message))
    if (how === 'sent' || how === 'refusal') this.sent.push({ to, message })
    else this.#answers.push(...to.flatMap((from) => how.map((answer) => ({ kind: 'message', from, message: answer }) as const)))
  }

  #apply(operation: StoreOperation): void {
    const { disk } = this.data
    switch (operation.op) {
      case 'meta':
        disk.meta.set(operation.key, operation.value)
        return
      case 'decidedThrough':
        for (let index = disk.decidedThrough + 1; index <= operation.index; index++)
          if (!disk.slots.has(index))
            this.#break(`it says that everything is decided up to ${operation.index}, but wrote nothing at ${index}`)
        disk.decidedThrough = Math.max(disk.decidedThrough, operation.index)
        return
      case 'truncateFrom':
        if (operation.index <= disk.decidedThrough) this.#break(`it truncates decided slots, starting at ${operation.index}`)
        for (const index of disk.slots.keys()) if (index >= operation.index) disk.slots.delete(index)
        return
      case 'slot': {
        const { index, header, entry } = operation
        const before = disk.slots.get(index)
        if (index <= disk.decidedThrough && before !== undefined && !bytesEqual(before.entry, entry))
          this.#break(`it overwrites the decision of index ${index}`)
        disk.slots.set(index, { index, header, entry })
      }
    }
  }

  get #specifiedNode(): SpecifiedNode {
    const { id, disk, known } = this.data
    return { id, members: this.#setting.members, disk, knows: (index) => known.has(index) || index <= disk.decidedThrough }
  }

  /** Records specification events, except for those that concern slots outside the exploration. */
  #note(seen: readonly SpecificationEvent[] | string | undefined): void {
    if (typeof seen === 'string') this.#break(seen)
    else if (this.#setting.specified !== undefined)
      this.events.push(...(seen ?? []).filter((event) => !('index' in event) || (event.index ?? 0) <= this.#setting.slots))
  }

  /** True if the node's last write at this index has this entry, whether the write is durable or not. */
  #isWritten(index: Index, entry: Bytes): boolean {
    const slots = this.data.writes.flatMap(({ operations }) => operations.filter((operation) => operation.op === 'slot'))
    const last = slots.findLast((slot) => slot.index === index) ?? this.data.disk.slots.get(index)
    return last !== undefined && bytesEqual(last.entry, entry)
  }

  #break(what: string): void {
    this.broken ??= `${this.data.id}: ${what}`
  }
}

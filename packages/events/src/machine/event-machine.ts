/**
 * The replicated state machine of the event store. Its answer to a command is a verdict. A verdict depends only on the
 * commands that were applied before it, in log order. In particular, it does not depend on the timing of flushes or on
 * what is cached.
 *
 * All events are numbered by position, and the events of each stream are numbered by revision. Neither sequence has
 * gaps. A refused command changes nothing, except that its idempotency key is remembered. When a command is applied,
 * everything needed for its verdict is in memory: event ids, idempotency keys and the terms of the newest events are
 * always kept there, and `prefetch` has loaded the streams.
 */
import { MalformedError, type Bytes } from '@synod/codec'
import type { CommandAt, Envelope, MachinePeers, MachineSnapshots, Slot, StateMachine } from '@synod/log'
import { systemScheduler, type Scheduler } from '@synod/scheduler'
import { Wakeups } from './wakeups.ts'
import { AppendJudge } from '../append/append-judge.ts'
import { commandKind, commandVersion, kindReader, type CommandKind, type CommandPart } from './command-kinds.ts'
import { ConditionWindow } from '../append/condition-window.ts'
import { RecentKeys } from './recent-keys.ts'
import { checkEventMachineLimits, eventMachineLimits, type EventMachineLimits } from './event-machine-limits.ts'
import { Flusher } from './flusher.ts'
import { GroupPart, type GroupsView } from '../groups/group-part.ts'
import { IdempotencyKeys } from './idempotency-keys.ts'
import { LimitsPart } from '../limits/cluster-limits.ts'
import { PostingsIndex } from '../read-side/postings-index.ts'
import { ReadSideError, rebuildHint, type ReadSide } from '../read-side/read-side.ts'
import { RetentionClock } from '../retention/retention-clock.ts'
import { RetentionJudge } from '../retention/retention-judge.ts'
import { SlotBuilder } from './slot-builder.ts'
import { decodeSlotIndex, loadShortHashes } from '../read-side/slot-index.ts'
import { StreamTable } from './stream-table.ts'
import type { KeyStore } from '../subjects/key-store.ts'
import { NodeKeys } from '../subjects/node-keys.ts'
import { snapshotsWithKeys } from '../subjects/tree-pages.ts'
import { SubjectsPart, type SubjectState } from '../subjects/subjects-part.ts'
import { Tail } from './tail.ts'
import type { Verdict } from './verdict.ts'
import type { Visibility } from './visibility.ts'

/** How many rows are requested at a time when the read side is read in bulk. */
const loadRows = 4096

interface EventMachineOptions {
  readonly readSide: ReadSide
  /**
   * Where this node keeps the keys of personal data. By default, it keeps them only in memory, and asks the other nodes
   * for them each time it starts.
   */
  readonly keys?: KeyStore | undefined
  readonly limits?: Partial<EventMachineLimits>
  readonly scheduler?: Scheduler
  /**
   * Returns random bytes for keys and encryption. Only simulations set this. By default, the bytes come from
   * `node:crypto`.
   */
  readonly drawBytes?: ((length: number) => Bytes) | undefined
  /**
   * Called when the read side or the store for `keys` has failed. The node must then stop. This may be called more than
   * once. After a failure of the read side, nothing more is flushed, and `prefetch` rejects with the same error.
   */
  readonly onFailure?: (error: Error) => void
}

/** The parts of the state machine that readers use: memory for the newest events, and the read side for the rest. */
export interface EventIndex {
  readonly streams: StreamTable
  readonly tail: Tail
  readonly wakeups: Wakeups
  readonly postings: PostingsIndex
  readonly visibility: Visibility
  readonly groups: GroupsView
  readonly limits: Pick<LimitsPart, 'effective'>
  readonly subjects: Pick<SubjectsPart, 'hasKeys' | 'keyVersionOf'>
  readonly keys: Pick<NodeKeys, 'key' | 'offer' | 'draw'>
  readonly readSide: ReadSide
  readonly scheduler: Scheduler
}

export interface EventMachine extends Required<StateMachine<Verdict>> {
  /** Used by `openEventStore` and `startReclaiming` in this package. */
  readonly index: EventIndex
  /** The results of ticks: retention time, pending claims of missed time, and how far all voters have flushed. */
  readonly ticks: Pick<RetentionClock, 'horizon' | 'time' | 'hasClaims' | 'reclaimable'>
  /** Says whether, and how often, this node has to propose ticks. Used by `startTicking` in this package. */
  readonly retention: Pick<RetentionJudge, 'hidesNothing' | 'shortestAgeSeconds'>
  /** The last applied position. */
  position(): number
  /**
   * Returns the state machine's counters. Their names matter: the node's metrics look up some counters by name, and
   * export the rest with the name as a label.
   */
  counters(): Readonly<Record<string, number>>
  /** Flushes everything that has been applied so far. */
  flush(): Promise<void>
}

/** Creates the event store's state machine. Throws a RangeError if a limit is invalid. */
export function createEventMachine(options: EventMachineOptions): EventMachine {
  return new Machine(options)
}

/** A command that `prefetch` has decoded, or the error if the command is malformed. */
type Decoded = { readonly part: CommandPart<unknown>; readonly command: unknown } | MalformedError

class Machine implements EventMachine {
  readonly commandVersion = /* @fault newest-command-version */ commandVersion
  readonly snapshots: MachineSnapshots
  readonly index: EventIndex
  readonly ticks: RetentionClock
  readonly retention: RetentionJudge
  readonly #limits: EventMachineLimits
  readonly #ids: RecentKeys
  readonly #keys: IdempotencyKeys
  readonly #nodeKeys: NodeKeys
  readonly #flusher: Flusher
  readonly #builder: SlotBuilder
  /** The newest events, against which the conditions of appends are checked. */
  readonly #window: ConditionWindow
  readonly #parts: Readonly<Record<CommandKind, CommandPart<unknown>>>
  /**
   * The commands that `prefetch` decoded, in the order in which they will be applied. `#passed` counts those that have
   * already been applied or that the log has skipped.
   */
  #prefetched: readonly Envelope[] = []
  readonly #decoded: (Decoded | undefined)[] = []
  #passed = 0
  #closing: Promise<void> | undefined

  constructor({ readSide, keys, limits = {}, scheduler = systemScheduler, drawBytes, onFailure = () => {} }: EventMachineOptions) {
    this.#limits = checkEventMachineLimits({ ...eventMachineLimits, ...limits })
    const forgotten = new Map<string, SubjectState>()
    const nodeKeys = new NodeKeys({ store: keys, forgotten, scheduler, drawBytes, onFailure })
    this.#nodeKeys = nodeKeys
    const snapshots: MachineSnapshots = {
      take: async (onPage) => {
        await this.flush()
        return readSide.takeSnapshot(onPage)
      },
      checkHeader: (header) => readSide.checkSnapshot(header, this.#settings()),
      restore: (name, header) => readSide.restore(name, header, this.#settings()),
    }
    this.snapshots = snapshotsWithKeys(snapshots, nodeKeys)
    const streams = new StreamTable(readSide, this.#limits.streamCacheMax, this.#limits.knownStreamsMax)
    const tail = new Tail(streams, this.#limits.tailBytesMax)
    this.#ids = new RecentKeys(this.#limits.idWindow)
    this.#keys = new IdempotencyKeys(this.#limits.keysMax)
    this.#window = new ConditionWindow(this.#limits.conditionWindow)
    const builder = new SlotBuilder(tail, this.#window)
    this.#builder = builder
    const postings = new PostingsIndex(readSide, this.#window, this.#limits.knownTermsMax)
    this.ticks = new RetentionClock(readSide, builder)
    const wakeups = new Wakeups(scheduler)
    const visibility = new RetentionJudge(streams, this.ticks, readSide, builder, (stream) => wakeups.onTombstoned(stream))
    this.retention = visibility
    const subjects = new SubjectsPart(readSide, builder, nodeKeys, forgotten)
    const groups = new GroupPart(readSide, builder)
    const limitsPart = new LimitsPart(readSide, builder)
    this.#parts = {
      append: new AppendJudge({ streams, ids: this.#ids, keys: this.#keys, builder, postings, visibility, window: this.#window, subjects }),
      retention: this.retention,
      tick: this.ticks,
      group: groups,
      limits: limitsPart,
      subject: subjects,
    }
    this.#flusher = new Flusher({ readSide, tail, streams, postings, scheduler, limits: this.#limits, onFailure })
    this.index = { streams, tail, wakeups, postings, visibility, groups, limits: limitsPart, subjects, keys: nodeKeys, readSide, scheduler }
  }

  connect(peers: MachinePeers): void {
    this.#nodeKeys.connect(peers)
  }

  async open(): Promise<Slot> {
    const mark = await this.index.readSide.open(this.#settings(), (error) => this.#flusher.fail(error))
    this.index.postings.restart(mark.position)
    this.index.streams.restart(mark.streams)
    this.index.tail.restart(mark.position)
    await this.#flusher.open(mark)
    await this.#loadEvents(mark.position)
    await this.#loadKeys()
    for (const part of Object.values(this.#parts)) await part.open?.()
    void this.index.streams.preloadNames().catch((error: unknown) => {
      // Stop if a stream's row is missing, because the next append would create that stream again. Other errors do no
      // harm, because a stream that was not preloaded is looked up when it is needed.
      if (error instanceof ReadSideError && error.code === 'damaged') this.#flusher.fail(error)
    })
    return mark.slot
  }

  position(): number {
    return this.index.tail.head
  }

  flushed(): Slot {
    return this.#flusher.mark.slot
  }

  flushedHash(): Bytes | undefined {
    return this.#flusher.hash
  }

  async sync(): Promise<void> {
    await this.index.readSide.sync?.()
  }

  accepting(): boolean {
    return this.#flusher.accepting()
  }

  counters(): Readonly<Record<string, number>> {
    return {
      ...this.#flusher.counters(),
      ...this.index.streams.counters(),
      ...this.index.postings.counters(),
      ...this.ticks.counters(),
      ...this.index.readSide.counters(),
      ...this.#nodeKeys.counters(),
      position: this.index.tail.head,
      tailBytes: this.index.tail.bytes,
      eventIdBytes: this.#ids.bytes,
      idempotencyKeys: this.#keys.size,
    }
  }

  prefetch(commands: readonly Envelope[]): Promise<void> | undefined {
    this.#prefetched = commands
    this.#decoded.length = this.#passed = 0
    this.index.streams.beginBatch()
    let missing: Set<string> | undefined
    const waits: Promise<void>[] = []
    for (const command of commands) {
      // An unknown command is skipped here. `apply` halts when it reaches that command.
      const decoded = this.#decode(command)
      this.#decoded.push(decoded)
      if (decoded === undefined || decoded instanceof MalformedError) continue
      for (const stream of decoded.part.streamsOf?.(decoded.command) ?? [])
        if (!this.index.streams.prepare(stream)) (missing ??= new Set()).add(stream)
      const preparing = decoded.part.prepare?.(decoded.command)
      if (preparing !== undefined) waits.push(preparing)
    }
    const room = this.#flusher.room()
    if (room !== undefined) waits.push(room)
    if (missing !== undefined) waits.push(this.index.streams.load([...missing]))
    return waits.length < 2 ? waits[0] : Promise.all(waits).then(() => {})
  }

  apply(command: Envelope, at: CommandAt): Verdict {
    const decoded = this.#takeDecoded(command) ?? this.#decode(command) ?? this.#unknown(command, at.slot)
    this.#builder.begin(at)
    if (decoded instanceof MalformedError) return { kind: 'malformed', why: decoded.message }
    return decoded.part.judge(command, decoded.command, at)
  }

  slotApplied(slot: Slot, hash: Bytes): void {
    const ended = this.#builder.end(slot)
    if (ended === undefined) {
      this.#flusher.onApplied(slot, hash)
      return
    }
    const { events } = ended
    if (events.offsets.length > 0) this.index.tail.push(events)
    const [streams, terms] = [this.index.streams.takeCreated(), this.index.postings.takeListed()]
    this.#flusher.onApplied(slot, hash, { ...ended, hash, streams, terms, keysDropped: this.#keys.dropped })
    if (events.offsets.length > 0) this.index.wakeups.onApplied(events)
  }

  flush(): Promise<void> {
    return this.#flusher.drain()
  }

  close(): Promise<void> {
    this.#closing ??= this.#close()
    return this.#closing
  }

  async #close(): Promise<void> {
    await this.#nodeKeys.close()
    // A failed flush was already reported to `onFailure`. The log still has everything that was not flushed.
    const isFlushed = await this.#flusher.drain().then(
      () => true,
      () => false,
    )
    try {
      // Make the flushes durable, because the log may delete the flushed slots once the state machine is closed.
      if (isFlushed) await this.sync()
    } finally {
      await this.index.readSide.close()
    }
  }

  /** Returns the limits that affect verdicts, as text. These limits are the same on every node and never change. */
  #settings(): string {
    const { idWindow, keysMax, conditionWindow } = this.#limits
    return `idWindow=${idWindow} keysMax=${keysMax} conditionWindow=${conditionWindow}`
  }

  /**
   * Returns the command as `prefetch` decoded it, or undefined if it was not prefetched. Commands are applied in the
   * order in which they were prefetched, but the log may skip some.
   */
  #takeDecoded(command: Envelope): Decoded | undefined {
    const at = this.#prefetched.indexOf(command, this.#passed)
    if (at < 0) return undefined
    this.#passed = at + 1
    return this.#decoded[at]
  }

  /** Decodes a command. Returns undefined if this build does not know the command. */
  #decode(command: Envelope): Decoded | undefined {
    const kind = commandKind(command)
    if (kind === undefined) return undefined
    const part = this.#parts[kind]
    try {
      return { part, command: part.decode(kindReader(command), command.blobs.length) }
    } catch (error) {
      if (error instanceof MalformedError) return error
      throw error
    }
  }

  #unknown({ version, body }: Envelope, slot: Slot): never {
    const what = version === commandVersion ? `kind ${body[0]}` : `version ${version}`
    throw new Error(`slot ${slot} holds a command of ${what}, which this build does not know: update this node`)
  }

  /** Loads the ids of the last `idWindow` events, and the terms of the last `conditionWindow` events. */
  async #loadEvents(head: number): Promise<void> {
    const { idWindow, conditionWindow } = this.#limits
    const [firstId, firstTerms] = [
      Math.max(1, head - idWindow + 1),
      Math.max(1, head - /* @fault condition-window-empty-after-a-start */ conditionWindow + 1),
    ]
    this.#ids.restart(firstId)
    this.#window.restart(firstTerms)
    for (let next = Math.min(firstId, firstTerms); next <= head;) {
      const end = Math.min(head, next + loadRows - 1)
      for (const row of await this.index.readSide.slotsHolding(next, end)) {
        const index = decodeSlotIndex(row)
        const { ids, bytes, streamNumbers, revisions } = index
        for (let event = Math.max(next, firstId) - row.firstPosition; event < row.count; event++)
          this.#ids.add(bytes, ids[event] ?? 0, streamNumbers[event] ?? 0, revisions[event] ?? 0)
        loadShortHashes(index, firstTerms - row.firstPosition, this.#window)
        next = row.firstPosition + row.count
      }
    }
  }

  async #loadKeys(): Promise<void> {
    for (let above = 0; ;) {
      const rows = await this.index.readSide.keys(above, loadRows)
      for (const row of rows) this.#keys.load(row)
      if (rows.length < loadRows) break
      above = rows.at(-1)?.sequence ?? above
    }
    const { missing } = this.#keys
    if (missing > 0) throw new ReadSideError('damaged', `the read side has lost ${missing} of its idempotency keys: ${rebuildHint}`)
  }
}

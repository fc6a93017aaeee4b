/**
 * A simple model of retention. After each command, it hides the visible events of each stream, oldest first, until it
 * reaches one that the rules keep. It never makes an event visible again.
 *
 * Ages are exact for the first 2,048 seconds of retention time. After that, the production code merges older ticks to
 * save memory, but the model does not. The model also never adds time that was missed in an outage (`missed-time.ts`).
 */
import type { CommandBodies } from '@synod/events'
import type { Expected } from '@synod/event-record'
import { isAsExpected } from './history.ts'

/** An event in a stream. */
export interface StreamEvent {
  readonly position: number
  readonly revision: number
  /**
   * The position at which the log ended when the event was hidden. Undefined if the event is visible. Readers that have
   * seen a later position must not see the event.
   */
  hiddenAfter?: number
  /** The slot of the command that hid the event. */
  hiddenIn?: number
  /** The stream's maximum age, if the event was hidden only because it had reached that age. Otherwise undefined. */
  hiddenAtAgeMs?: number
  /** The slot of the command that appended the event. */
  appendedIn?: number
}

type RetentionCommand = CommandBodies['retention']
type Metadata = Extract<RetentionCommand, { op: 'setMetadata' }>['metadata']

/** The effect of a change on a stream. */
export interface StreamChange {
  readonly op: RetentionCommand['op']
  readonly metadata: Metadata
  readonly state: string
  /** The first revision that is visible after the change. If none is visible, the last revision plus one. */
  readonly first: number
}

interface StreamState {
  metadata: Metadata
  /** True if the stream was deleted and has not been used since. */
  isDeleted: boolean
  isTombstoned: boolean
  readonly changes: StreamChange[]
  /** The events by revision. */
  readonly events: StreamEvent[]
  /** The number of hidden events. They are always the first ones. */
  hidden: number
}

/** A point in retention time, and the last position that a node had applied by then. */
interface Moment {
  readonly time: number
  readonly head: number
}

/**
 * The values that a voter's process reported in its last tick. Here, `time` is the reading of the process's monotonic
 * clock, not retention time.
 */
interface TickReport extends Moment {
  readonly nonce: number
  /**
   * The clock reading from which this process measures elapsed time. It is reset whenever retention time advances. A
   * process in the majority that caused the advance measures from its last reported reading. Any other process measures
   * from the first tick that it sends after applying the advance. Until that tick, `from` is undefined.
   */
  from: number | undefined
}

/**
 * The model remembers at most one tick per interval of this length. In addition, the very first advance of retention
 * time is increased by this amount.
 */
const tickMs = 1000

export class RetentionModel {
  readonly #streams = new Map<string, StreamState>()
  /** The streams whose retention was ever changed. */
  readonly #changed = new Set<StreamState>()
  readonly #lastTicks = new Map<string, TickReport>()
  #slot = 0
  readonly #ticks: Moment[] = []
  #now: Moment = { time: 0, head: 0 }

  /** Called before the commands of a slot. */
  begin(slot: number): void {
    this.#slot = slot
  }

  /**
   * Returns the last revision as clients see it: -1 if the stream does not exist, or was deleted and not used since.
   */
  lastRevision(stream: string): number {
    const kept = this.#streams.get(stream)
    return kept === undefined || kept.isDeleted ? -1 : kept.events.length - 1
  }

  isAsExpected(stream: string, expected: Expected): boolean {
    return isAsExpected(expected, this.nextRevision(stream) - 1, this.isDeleted(stream))
  }

  isTombstoned(stream: string): boolean {
    return this.#streams.get(stream)?.isTombstoned ?? false
  }

  isDeleted(stream: string): boolean {
    return this.#streams.get(stream)?.isDeleted ?? false
  }

  /** Returns the changes made to a stream, oldest first. */
  changesOf(stream: string): readonly StreamChange[] {
    return this.#streams.get(stream)?.changes ?? []
  }

  /** Returns the revision that the next event of the stream will have. */
  nextRevision(stream: string): number {
    return this.#stream(stream).events.length
  }

  append(stream: string, event: StreamEvent): void {
    const kept = this.#stream(stream)
    kept.isDeleted = false
    event.appendedIn = this.#slot
    kept.events.push(event)
  }

  /** Applies a retention command, and returns the answer as text. `head` is the last position before the command. */
  change(command: RetentionCommand, head: number): string {
    const kept = this.#stream(command.stream)
    const { op } = command
    if (kept.isTombstoned) return op === 'tombstone' ? answer(kept) : 'retention streamTombstoned'
    if (op !== 'setMetadata') {
      if (kept.events.length === 0) return 'retention streamNotFound'
      if (op === 'delete' && kept.isDeleted && Object.keys(kept.metadata).length === 0) return answer(kept)
      if (!this.isAsExpected(command.stream, command.expected))
        return `retention wrongExpectedRevision ${this.lastRevision(command.stream)}`
      kept.isDeleted = true
      kept.isTombstoned = op === 'tombstone'
      kept.metadata = {}
    } else kept.metadata = command.metadata
    this.#changed.add(kept)
    this.hide(head)
    kept.changes.push({ op, metadata: kept.metadata, state: stateOf(kept), first: kept.hidden })
    return answer(kept)
  }

  /**
   * Applies a tick. Each voter measures how much time has passed since retention time last advanced. It does so by
   * comparing the clock readings in two ticks from the same process. Retention time advances by the largest amount that
   * a majority of the voters have measured.
   */
  tick({ node, nonce, clock, time, position, voters }: CommandBodies['tick'], head: number): void {
    const known = this.#lastTicks.get(node)
    const from = known?.nonce === nonce ? known.from : undefined
    this.#lastTicks.set(node, { nonce, time: clock, head: position, from: from ?? (time === this.#now.time ? clock : undefined) })
    for (const other of this.#lastTicks.keys()) if (!voters.includes(other)) this.#lastTicks.delete(other)
    const seen = voters.map((voter) => this.#seen(voter))
    const ms = seen.toSorted((left, right) => left - right)[Math.floor((voters.length - 1) / 2)] ?? 0
    if (ms > 0) {
      const counted = voters.flatMap((voter, at) => (seen[at]! >= ms ? (this.#lastTicks.get(voter) ?? []) : []))
      for (const report of this.#lastTicks.values()) report.from = counted.includes(report) ? report.time : undefined
      this.#now = { time: this.#now.time + ms, head: Math.max(this.#now.head, Math.min(...counted.map((report) => report.head))) }
    }
    const last = this.#ticks.at(-1) ?? { time: 0, head: 0 }
    if (this.#now.head > last.head && second(this.#now.time) > second(last.time)) this.#ticks.push(this.#now)
    this.hide(head)
  }

  /**
   * Hides the events that the retention rules no longer keep. Called after each command. `head` is the last position
   * before the command.
   */
  hide(head: number): void {
    for (const kept of this.#changed) {
      const expiredThrough = this.#expiredThrough(kept.metadata)
      for (let event = kept.events[kept.hidden]; event !== undefined; event = kept.events[kept.hidden]) {
        const isKept = isRetained(event, kept)
        if (isKept && event.position > expiredThrough) break
        if (isKept) event.hiddenAtAgeMs = (kept.metadata.maxAgeSeconds ?? 0) * 1000
        event.hiddenAfter = head
        event.hiddenIn = this.#slot
        kept.hidden++
      }
    }
  }

  #expiredThrough({ maxAgeSeconds }: Metadata): number {
    if (maxAgeSeconds === undefined) return 0
    return this.#ticks.findLast(({ time }) => time <= this.#now.time - maxAgeSeconds * 1000)?.head ?? 0
  }

  #seen(voter: string): number {
    const { time = 0, from } = this.#lastTicks.get(voter) ?? {}
    if (from === undefined) return 0
    return time - from + (this.#now.time === 0 ? tickMs : 0)
  }

  #stream(name: string): StreamState {
    return this.#streams.getOrInsertComputed(name, () => ({
      metadata: {},
      isDeleted: false,
      isTombstoned: false,
      changes: [],
      events: [],
      hidden: 0,
    }))
  }
}

/** True if no retention rule hides the event. The maximum age is not checked here. */
function isRetained({ revision }: StreamEvent, { metadata, isDeleted, events }: StreamState): boolean {
  const { maxCount = Infinity, truncateBefore = 0 } = metadata
  return !isDeleted && revision >= truncateBefore && revision >= events.length - maxCount
}

function stateOf({ isTombstoned, isDeleted, events }: StreamState): string {
  if (isTombstoned) return 'tombstoned'
  if (events.length === 0) return 'absent'
  return isDeleted ? 'deleted' : 'open'
}

function answer(kept: StreamState): string {
  return `retention changed ${kept.changes.length} ${stateOf(kept)}`
}

function second(time: number): number {
  return Math.floor(time / tickMs)
}

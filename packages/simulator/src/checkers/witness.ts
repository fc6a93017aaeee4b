/**
 * The final log, indexed for the checks. The appends are numbered from 0 in the order of the log. An append of several
 * events has only one number.
 */
import type { WitnessEvents } from './history.ts'
import type { Violation } from './violation.ts'

export interface WitnessAppend {
  readonly identity: string
  readonly stream: string
  readonly count: number
  /** The revision of the last event of the append. */
  readonly revision: number
  readonly position: number
  /** True if this is the first append to its stream after the stream was deleted. */
  readonly isFirstAfterDelete: boolean
}

export class Witness {
  readonly events: WitnessEvents
  readonly appends: readonly WitnessAppend[]
  /** Errors in the log itself: duplicated or torn appends, and gaps in revisions. */
  readonly violations: readonly Violation[]
  readonly #appendIndexes = new Map<string, number>()
  /** For each event, the index in `appends` of the append that wrote it. Looked up by position - 1. */
  readonly #byPosition: Uint32Array
  /** For each event, the index in `appends` of the append that wrote it. Looked up by stream and revision. */
  readonly #byStream = new Map<string, number[]>()
  /** For each stream with hidden events, the time at which each of them was hidden, by revision. */
  readonly #hidden = new Map<string, number[]>()

  constructor(events: WitnessEvents) {
    this.events = events
    for (const { stream, hiddenAfter, hiddenSince = -Infinity } of events) {
      if (hiddenAfter === undefined) continue
      const hiddenInStream = this.#hidden.get(stream)
      if (hiddenInStream === undefined) this.#hidden.set(stream, [hiddenSince])
      else hiddenInStream.push(hiddenSince)
    }
    this.#byPosition = new Uint32Array(events.length)
    const appends: WitnessAppend[] = []
    const violations: Violation[] = []
    for (let at = 0; at < events.length;) {
      const end = this.#endOfAppend(at, violations)
      const last = events[end - 1]
      if (last === undefined) break
      const isFirstAfterDelete = events[at]?.isFirstAfterDelete === true
      const appendIndex = appends.length
      if (this.#appendIndexes.has(last.identity)) {
        const message = `append ${last.identity} is at position ${at + 1}, and also before that, at ${appends[this.#appendIndexes.get(last.identity) ?? 0]?.position}`
        violations.push({ kind: 'duplicated', message })
      } else this.#appendIndexes.set(last.identity, appendIndex)
      appends.push({
        identity: last.identity,
        stream: last.stream,
        count: end - at,
        revision: last.revision,
        position: end,
        isFirstAfterDelete,
      })
      this.#byPosition.fill(appendIndex, at, end)
      this.#addRevisions(at, end, appendIndex, violations)
      at = end
    }
    this.appends = appends
    this.violations = violations
  }

  /** Returns the index of an append in `appends`, or -1 if the append is not in the log. */
  appendIndexOf(identity: string): number {
    return this.#appendIndexes.get(identity) ?? -1
  }

  /** Returns the index in `appends` of the append that wrote the event at this position. */
  appendIndexAt(position: number): number {
    return this.#byPosition[position - 1] ?? -1
  }

  /**
   * Returns the index in `appends` of the append that wrote this revision. Undefined if the stream has no such
   * revision.
   */
  appendIndexOfRevision(stream: string, revision: number): number | undefined {
    return this.#byStream.get(stream)?.[revision]
  }

  get hasHiddenEvents(): boolean {
    return this.#hidden.size > 0
  }

  /** True if some node had hidden the event before the time `by`, in which case a read is allowed to omit it. */
  isHidden(position: number, by: number): boolean {
    const { hiddenAfter, hiddenSince = -Infinity } = this.events[position - 1] ?? {}
    return hiddenAfter !== undefined && hiddenSince < by
  }

  /** True if a node that has reached the position `reached` must omit the event. */
  isHiddenAt(position: number, reached: number): boolean {
    return (this.events[position - 1]?.hiddenAfter ?? Infinity) < reached
  }

  /**
   * Returns the position of the first event, starting at `position`, that no node had hidden before the time `by`. A
   * read is not allowed to omit that event. Returns Infinity if there is no such event.
   */
  nextKept(position: number, by: number): number {
    let next = Math.max(1, position)
    while (next <= this.events.length && this.isHidden(next, by)) next++
    return next > this.events.length ? Infinity : next
  }

  /** Like `nextKept`, but for the revisions of a stream. */
  nextKeptRevision(stream: string, revision: number, by: number): number {
    const hidden = this.#hidden.get(stream) ?? []
    let next = Math.max(0, revision)
    while ((hidden[next] ?? Infinity) < by) next++
    return next < (this.#byStream.get(stream)?.length ?? 0) ? next : Infinity
  }

  #endOfAppend(from: number, violations: Violation[]): number {
    const first = this.events[from]
    let end = from
    for (; end < this.events.length; end++) {
      const event = this.events[end]
      if (event?.identity !== first?.identity || (end > from && event?.ordinal === 0)) break
      if (event?.ordinal === end - from && event.stream === first?.stream) continue
      violations.push({
        kind: 'torn',
        message: `event ${event?.ordinal} of append ${event?.identity} is at position ${end + 1}, where its event ${end - from} should be`,
      })
    }
    return Math.max(end, from + 1)
  }

  #addRevisions(from: number, end: number, appendIndex: number, violations: Violation[]): void {
    for (let at = from; at < end; at++) {
      const event = this.events[at]
      if (event === undefined) continue
      const appendIndexes = this.#byStream.getOrInsertComputed(event.stream, () => [])
      if (event.revision !== appendIndexes.length)
        violations.push({
          kind: 'misplaced',
          message: `position ${at + 1} is revision ${event.revision} of ${event.stream}, which had ${appendIndexes.length} events`,
        })
      appendIndexes.push(appendIndex)
    }
  }
}

/**
 * Applies or refuses retention commands, and decides which events are hidden (visibility.ts).
 *
 * If a deleted stream is deleted again, the answer is the same as for the first deletion. Once a stream has a
 * tombstone, every retention command for it except another `tombstone` is refused. Hidden events stay hidden: before
 * metadata is replaced, the state records which events the old metadata hides. All other events are subject to the new
 * metadata alone.
 *
 *   cell retention/used = streams with a maxAge u53 · shortestAgeSeconds u53
 */
import type { CommandAt, Envelope } from '@synod/log'
import type { CommandPart } from '../machine/command-kinds.ts'
import type { Verdict } from '../machine/verdict.ts'
import { encodeCell, readCell } from '../read-side/cells.ts'
import type { ReadSide } from '../read-side/read-side.ts'
import type { SlotBuilder } from '../machine/slot-builder.ts'
import type { StreamState } from '../machine/stream-state.ts'
import type { StreamTable } from '../machine/stream-table.ts'
import type { Hidden, Visibility } from '../machine/visibility.ts'
import { HiddenHistory } from './hidden-history.ts'
import type { RetentionClock } from './retention-clock.ts'
import { readRetentionCommand, type RetentionCommand, type RetentionVerdict } from './retention-command.ts'
import { noMetadata, type StoredMetadata } from './stream-metadata.ts'
import { encodeRetentionState, keepsEverything, retentionCell, type RetentionState } from './retention-state.ts'

const usedCell = 'retention/used'
const hidesNone: Hidden = { belowRevision: 0, throughPosition: 0 }
/** How many changes `HiddenHistory` remembers. If more are made during a read, the read may see some of them. */
const rememberedChanges = 32_768

export class RetentionJudge implements CommandPart<RetentionCommand>, Visibility {
  readonly decode = readRetentionCommand
  readonly #streams: StreamTable
  readonly #clock: RetentionClock
  readonly #readSide: ReadSide
  readonly #builder: SlotBuilder
  readonly #onTombstoned: (stream: string) => void
  readonly #history = new HiddenHistory(rememberedChanges)
  /** How many streams have a `maxAge`. */
  #agedStreams = 0
  #shortestAgeSeconds = 0

  constructor(
    streams: StreamTable,
    clock: RetentionClock,
    readSide: ReadSide,
    builder: SlotBuilder,
    onTombstoned: (stream: string) => void,
  ) {
    this.#streams = streams
    this.#clock = clock
    this.#readSide = readSide
    this.#builder = builder
    this.#onTombstoned = onTombstoned
  }

  /** A lower bound for the `maxAge` of all streams, in seconds. 0 if no stream has one. */
  get shortestAgeSeconds(): number {
    return this.#shortestAgeSeconds
  }

  async open(): Promise<void> {
    const used = await readCell(this.#readSide, usedCell, (reader) => ({ agedStreams: reader.u53(), shortestAgeSeconds: reader.u53() }))
    if (used === undefined) return
    this.#agedStreams = used.agedStreams
    this.#shortestAgeSeconds = used.shortestAgeSeconds
    this.#streams.restoreRetention()
  }

  streamsOf({ stream }: RetentionCommand): Iterable<string> {
    return [stream]
  }

  judge(_envelope: Envelope, command: RetentionCommand, at: CommandAt): Verdict {
    const state = this.#streams.get(command.stream)
    if (state === undefined) throw new Error(`stream ${JSON.stringify(command.stream)} was not prefetched`)
    return command.op === 'setMetadata' ? this.#setMetadata(state, command, at) : this.#delete(state, command, at)
  }

  get hidesNothing(): boolean {
    return !this.#streams.hasRetention
  }

  get version(): number {
    return this.#history.version
  }

  hiddenIn(state: StreamState): Hidden {
    const { retention, revision } = state
    if (retention === keepsEverything) return hidesNone
    const { maxCount = Infinity, maxAgeSeconds, truncateBefore = 0 } = retention.metadata
    const below = Math.max(retention.belowRevision, truncateBefore, revision - maxCount + 1)
    const through = maxAgeSeconds === undefined ? 0 : this.#clock.horizon(maxAgeSeconds * 1000)
    return { belowRevision: Math.min(below, revision + 1), throughPosition: Math.max(retention.throughPosition, through) }
  }

  async hiddenInNamed(names: ReadonlySet<string>, asOf = Infinity): Promise<ReadonlyMap<string, Hidden>> {
    const found = await this.#streams.findRetained(names)
    return new Map(found.entries().map(([name, state]) => [name, this.#history.at(name, asOf) ?? this.hiddenIn(state)]))
  }

  beforeAppend(state: StreamState): void {
    if (state.retention.metadata.maxCount !== undefined) this.#history.add(state.name, this.hiddenIn(state))
  }

  #setMetadata(state: StreamState, { metadata }: Extract<RetentionCommand, { op: 'setMetadata' }>, at: CommandAt): RetentionVerdict {
    const { retention } = state
    if (retention.isTombstoned) return refused('streamTombstoned')
    const hidden = this.hiddenIn(state)
    return this.#change(state, { ...retention, /* @fault hidden-event-comes-back */ ...hidden, metadata }, at)
  }

  #delete(
    state: StreamState,
    { op, expected }: Extract<RetentionCommand, { op: 'delete' | 'tombstone' }>,
    at: CommandAt,
  ): RetentionVerdict {
    const { retention, revision } = state
    const isTombstone = op === 'tombstone'
    if (retention.isTombstoned) return isTombstone ? changed(state) : refused('streamTombstoned')
    if (revision < 0) return refused('streamNotFound')
    const last = state.actualRevision
    if (!isTombstone && last < 0 && retention.metadata === noMetadata) return changed(state)
    if (!state.isAsExpected(expected)) return { kind: 'retention', outcome: 'wrongExpectedRevision', actual: last }
    const { throughPosition } = this.hiddenIn(state)
    const deleted = { belowRevision: revision + 1, throughPosition, deletedRevision: revision, isTombstoned: isTombstone }
    const verdict = this.#change(state, { ...retention, ...deleted, metadata: noMetadata }, at)
    if (isTombstone) this.#onTombstoned(state.name)
    return verdict
  }

  #change(state: StreamState, retention: Omit<RetentionState, 'version'>, { slot }: CommandAt): RetentionVerdict {
    const next: RetentionState = { ...retention, version: state.retention.version + 1 }
    this.#use(state.retention.metadata, next.metadata)
    this.#history.add(state.name, this.hiddenIn(state))
    this.#streams.retain(state, next, slot)
    this.#builder.cell(retentionCell(state.name), encodeRetentionState(next))
    return changed(state)
  }

  /** Updates `usedCell`. Must be called before `retain`, so that the very first change writes the cell. */
  #use(before: StoredMetadata, after: StoredMetadata): void {
    const [wasUsed, aged, shortest] = [this.#streams.hasRetention, this.#agedStreams, this.#shortestAgeSeconds]
    this.#agedStreams += Number(after.maxAgeSeconds !== undefined) - Number(before.maxAgeSeconds !== undefined)
    if (this.#agedStreams === 0) this.#shortestAgeSeconds = 0
    else if (after.maxAgeSeconds !== undefined) this.#shortestAgeSeconds = Math.min(after.maxAgeSeconds, shortest || Infinity)
    if (wasUsed && aged === this.#agedStreams && shortest === this.#shortestAgeSeconds) return
    this.#builder.cell(
      usedCell,
      encodeCell((writer) => writer.u53(this.#agedStreams).u53(this.#shortestAgeSeconds)),
    )
  }
}

function changed(state: StreamState): RetentionVerdict {
  return { kind: 'retention', outcome: 'changed', version: state.retention.version, state: state.status }
}

function refused(outcome: 'streamNotFound' | 'streamTombstoned'): RetentionVerdict {
  return { kind: 'retention', outcome }
}

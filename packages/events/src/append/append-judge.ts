/**
 * Decides by fixed rules whether each append succeeds (its verdict), and updates everything that later verdicts depend
 * on: keys, ids, streams and postings. Adds the new events to the slot's builder.
 *
 * The verdict depends on these questions, in this order:
 *
 * 1. Was the idempotency key used before?
 * 2. Are the event ids in their streams already?
 * 3. Is a stream tombstoned?
 * 4. Was a subject forgotten after its data in this append was encrypted?
 * 5. Does the append refer to a position that this log has not reached?
 * 6. Does the condition have to be looked up again?
 * 7. Is an expected revision, a check or the condition violated? All violations are reported at once.
 * 8. Has an event that must be visible been hidden?
 * 9. Did the lookup of the condition hit its limit without reaching a definite result?
 * 10. Would the cluster have too many streams?
 */
import { u32At, unlessMalformed, type Bytes } from '@synod/codec'
import { hasSubject, recordIdOffset, recordTagsAt, encryptedData, type EventPlace, type EncryptedData } from '@synod/event-record'
import type { Envelope } from '@synod/log'
import { readAppendCommand, type AppendCommand, type CommandWrite, type Condition } from './append-command.ts'
import type { CommandPart } from '../machine/command-kinds.ts'
import { shortHashOf, type ConditionWindow } from './condition-window.ts'
import { mapPacked } from './map-packed.ts'
import type { RecentKeys } from '../machine/recent-keys.ts'
import type { IdempotencyKeys } from '../machine/idempotency-keys.ts'
import type { PostingsIndex } from '../read-side/postings-index.ts'
import type { SlotBuilder } from '../machine/slot-builder.ts'
import type { StreamState } from '../machine/stream-state.ts'
import type { StreamTable } from '../machine/stream-table.ts'
import type { SubjectsPart } from '../subjects/subjects-part.ts'
import { appendVerdicts, type AppendVerdict, type Verdict } from '../machine/verdict.ts'
import { isVisible, type Visibility } from '../machine/visibility.ts'

type Violation = Extract<Verdict, { kind: 'violated' }>['revisions'][number]

/**
 * These verdicts are not stored under an idempotency key, because they say nothing about the caller's request itself.
 * The node that received the append proposes it again.
 */
type Unanswered = Extract<Verdict, { kind: 'conditionOutdated' | 'keyOutdated' }>
type JudgedAppend = AppendVerdict | Unanswered

/** The state that `AppendJudge` reads and changes. */
interface AppendState {
  readonly streams: StreamTable
  readonly ids: RecentKeys
  readonly keys: IdempotencyKeys
  readonly builder: SlotBuilder
  readonly postings: PostingsIndex
  readonly visibility: Visibility
  readonly window: ConditionWindow
  readonly subjects: Pick<SubjectsPart, 'isCurrent' | 'onLogged'>
}

export class AppendJudge implements CommandPart<AppendCommand> {
  readonly decode = readAppendCommand
  readonly #streams: StreamTable
  readonly #ids: RecentKeys
  readonly #keys: IdempotencyKeys
  readonly #builder: SlotBuilder
  readonly #postings: PostingsIndex
  readonly #visibility: Visibility
  readonly #window: ConditionWindow
  readonly #subjects: AppendState['subjects']
  /** The offset of the tags in each event of the command that is being evaluated. */
  readonly #tagsAt: number[] = []
  /**
   * For each event of the current command, the position of an earlier event with the same id in the same stream, or 0
   * if there is none.
   */
  readonly #positions: number[] = []

  constructor({ streams, ids, keys, builder, postings, visibility, window, subjects }: AppendState) {
    this.#streams = streams
    this.#ids = ids
    this.#keys = keys
    this.#builder = builder
    this.#postings = postings
    this.#visibility = visibility
    this.#window = window
    this.#subjects = subjects
  }

  streamsOf({ writes, checks, condition, visible }: AppendCommand): readonly string[] {
    const streams = mapPacked(writes, ({ stream }) => stream)
    if (checks !== undefined) for (const { stream } of checks) streams.push(stream)
    if (this.#visibility.hidesNothing) return streams
    if (visible !== undefined) for (const { stream } of visible) streams.push(stream)
    if (typeof condition?.found === 'object') streams.push(condition.found.stream)
    return streams
  }

  judge({ principal, blobs }: Envelope, append: AppendCommand): Verdict {
    for (let event = 0; event < blobs.length; event++) {
      const tagsAt = recordTagsAt(blobs[event]!)
      if (tagsAt === 0) return { kind: 'malformed', why: 'an event is not a valid record of version 1' }
      this.#tagsAt[event] = tagsAt
    }
    const encrypted = this.#encrypted(blobs)
    if (encrypted === undefined) return { kind: 'malformed', why: 'the data of a subject is not encrypted' }
    // Record that the encrypted data is in the log. It stays there even if the append is a retry or is refused.
    for (const data of encrypted) this.#subjects.onLogged(data)
    const { key } = append
    if (key === undefined) return this.#judgeEvents(append, blobs, encrypted)
    const known = this.#keys.answer(principal, key.key, key.digest)
    if (known === 'other') return { kind: 'keyReused' }
    if (known !== undefined) return appendVerdicts.decode(known)
    const verdict = this.#judgeEvents(append, blobs, encrypted)
    if (isAnswer(verdict)) {
      this.#builder.key(this.#keys.remember(principal, key.key, key.digest, appendVerdicts.encode(verdict)))
    }
    return verdict
  }

  #judgeEvents(append: AppendCommand, blobs: readonly Bytes[], encrypted: readonly EncryptedData[]): JudgedAppend {
    const states = mapPacked(append.writes, ({ stream }) => this.#state(stream))
    // @fault repeated-append
    const before = this.#appendedBefore(append, blobs, states)
    if (before !== undefined) return before
    const tombstoned = this.#visibility.hidesNothing ? -1 : states.findIndex((state) => state.isTombstoned)
    if (tombstoned >= 0) return { kind: 'streamTombstoned', write: tombstoned }
    if (!encrypted.every((data) => this.#subjects.isCurrent(data))) return { kind: 'keyOutdated' }
    return this.#refusal(append, states) ?? this.#append(append.writes, blobs, states)
  }

  /**
   * Returns the encrypted data of each event that has a subject. Returns undefined if any of these events has data that
   * is not encrypted.
   */
  #encrypted(blobs: readonly Bytes[]): readonly EncryptedData[] | undefined {
    const encrypted: EncryptedData[] = []
    for (let event = 0; event < blobs.length; event++) {
      if (!hasSubject(blobs[event]!)) continue
      const data = unlessMalformed(() => encryptedData(blobs[event]!, this.#tagsAt[event]!))
      if (data === undefined) return undefined
      encrypted.push(data)
    }
    return encrypted
  }

  #refusal({ writes, checks, condition, visible }: AppendCommand, states: readonly StreamState[]): JudgedAppend | undefined {
    // A position beyond the end of this log must have come from a different log. Check this before the expected
    // revisions: if those also come from the other log, they can only match by coincidence.
    let newest = condition === undefined ? 0 : Math.max(condition.after, condition.through)
    if (visible !== undefined) for (const { position } of visible) newest = Math.max(newest, position)
    // @fault condition-after-what-is-not-there
    if (newest > this.#builder.head) return { kind: 'unknownPosition', position: newest, head: this.#builder.head }
    // @fault condition-judged-before-ordering
    if (condition !== undefined && this.#isOutdated(condition)) return { kind: 'conditionOutdated' }
    let revisions = this.#violationsOf(writes, states, 0)
    if (checks !== undefined) {
      const checked = mapPacked(checks, ({ stream }) => this.#state(stream))
      revisions = revisions.concat(this.#violationsOf(checks, checked, writes.length))
    }
    const match = typeof condition?.found === 'object' ? condition.found.position : 0
    if (revisions.length > 0 || match > 0) return { kind: 'violated', revisions, position: match }
    const hidden = visible?.findIndex((place) => this.#isHidden(place)) ?? -1
    // @fault decided-on-what-is-hidden
    if (hidden >= 0) return { kind: 'eventHidden', index: hidden }
    if (condition?.found === 'tooBroad') return { kind: 'conditionTooBroad' }
    return this.#streams.hasRoomFor(states) ? undefined : { kind: 'tooManyStreams' }
  }

  /** Returns true if the result of the condition's lookup may be outdated. */
  #isOutdated({ after, items, through, found }: Condition): boolean {
    if (found === 'tooBroad') return false
    if (found !== undefined) return /* @fault condition-trusts-what-is-hidden */ this.#isHidden(found)
    const shortHash = (kind: 'type' | 'tag') => (text: string) => shortHashOf(this.#postings.termOf(kind, text))
    const hashed = items.map(({ types, tags }) => ({ types: types.map(shortHash('type')), tags: tags.map(shortHash('tag')) }))
    return this.#window.mayMatch(hashed, Math.max(after, through))
  }

  #isHidden({ stream, revision, position }: EventPlace): boolean {
    if (this.#visibility.hidesNothing) return false
    // If the stream's state is not loaded, the stream has no hidden events. `streamsOf` omits a stream only if no event
    // in the store was hidden when the batch was prefetched (`hidesNothing`). If a command had hidden events of this
    // stream since then, it would have loaded the state.
    const state = this.#streams.get(stream)
    return state !== undefined && !isVisible(this.#visibility.hiddenIn(state), revision, position)
  }

  /**
   * Returns the verdict if the event ids alone decide it, or undefined if all ids are new and distinct. The append is a
   * retry if all its events are already in their streams, in the same order. It is a conflict if only some of them are
   * there, if their order differs, or if it uses an id twice for one stream.
   */
  #appendedBefore({ writes }: AppendCommand, blobs: readonly Bytes[], states: readonly StreamState[]): AppendVerdict | undefined {
    const positions = this.#positions
    let known = -1
    for (let write = 0, event = 0; write < writes.length; write++) {
      for (const end = event + writes[write]!.count; event < end; event++) {
        positions[event] = this.#ids.find(blobs[event]!, recordIdOffset, states[write]!.number)
        if (known < 0 && positions[event]! > 0) known = event
      }
    }
    if (known >= 0) return this.#retried(writes, blobs, known)
    const duplicate = findDuplicateId(writes, blobs)
    return duplicate && { kind: 'eventIdConflict', id: idOf(blobs[duplicate.second]!) }
  }

  /**
   * Decides whether an append is a retry or a conflict. `known` is the index, within the append, of an event whose id
   * already exists in its stream.
   */
  #retried(writes: readonly CommandWrite[], blobs: readonly Bytes[], known: number): AppendVerdict {
    const positions = this.#positions
    const revisions: number[] = []
    let [event, before] = [0, 0]
    for (const { count } of writes) {
      for (const end = event + count; event < end; event++) {
        const position = positions[event]!
        if (position <= before) return { kind: 'eventIdConflict', id: idOf(blobs[position > 0 ? event : known]!) }
        before = position
      }
      revisions.push(this.#ids.revision(before))
    }
    return { kind: 'appended', position: before, revisions }
  }

  #append(writes: readonly CommandWrite[], blobs: readonly Bytes[], states: readonly StreamState[]): AppendVerdict {
    let event = 0
    const revisions = mapPacked(writes, ({ count }, write) => {
      const state = states[write]
      if (state === undefined) throw new Error(`write ${write} has no stream`)
      if (state.number === 0) this.#streams.create(state)
      this.#visibility.beforeAppend(state)
      for (const end = event + count; event < end; event++) {
        const blob = blobs[event]
        if (blob === undefined) throw new Error(`event ${event} of ${blobs.length} is missing`)
        this.#postings.addEvent(this.#builder.head + 1, state, blob, this.#tagsAt[event]!)
        this.#builder.event(state, ++state.revision, blob)
        this.#ids.add(blob, recordIdOffset, state.number, state.revision)
      }
      return state.revision
    })
    return { kind: 'appended', position: this.#builder.head, revisions }
  }

  /**
   * Returns a violation for each expected revision that is not met. `first` is the index of `expectations[0]` in the
   * combined list of the append's writes and checks.
   */
  #violationsOf(
    expectations: readonly Pick<CommandWrite, 'expected'>[],
    states: readonly StreamState[],
    first: number,
  ): readonly Violation[] {
    const violations: Violation[] = []
    for (let at = 0; at < expectations.length; at++) {
      const state = states[at]!
      // @fault expected-checked-before-ordering
      if (!state.isAsExpected(expectations[at]!.expected)) violations.push({ index: first + at, actual: state.actualRevision })
    }
    return violations
  }

  #state(stream: string): StreamState {
    const state = this.#streams.get(stream)
    if (state === undefined)
      throw new Error(
        `stream ${JSON.stringify(stream)} was not prefetched: every command must be part of the last prefetch before it is applied`,
      )
    return state
  }
}

function isAnswer(verdict: JudgedAppend): verdict is AppendVerdict {
  return verdict.kind !== 'conditionOutdated' && verdict.kind !== 'keyOutdated'
}

/**
 * Two events in one append that have the same id and go to the same stream. `first` and `second` are their indexes,
 * counted from 0 across all writes of the append.
 */
interface DuplicateId {
  readonly stream: string
  readonly first: number
  readonly second: number
}

/**
 * Finds the first event that has the same id as an earlier event of the same stream. Ignores records for which `counts`
 * is false.
 */
export function findDuplicateId(
  writes: readonly CommandWrite[],
  records: readonly Bytes[],
  counts: (record: Bytes) => boolean = () => true,
): DuplicateId | undefined {
  if (records.length < 2 || !mayHaveDuplicate(records, counts)) return undefined
  const indexes = new Map<string, number>()
  let event = 0
  for (const { stream, count } of writes) {
    for (const end = event + count; event < end; event++) {
      if (!counts(records[event]!)) continue
      const key = String.fromCharCode(...idOf(records[event]!)) + stream
      const first = indexes.get(key)
      if (first !== undefined) return { stream, first, second: event }
      indexes.set(key, event)
    }
  }
  return undefined
}

/** Returns a copy of the record's id. */
function idOf(record: Bytes): Bytes {
  return record.slice(recordIdOffset, recordIdOffset + 16)
}

/**
 * A random odd factor for hashing ids. The hashes go into a Set, and a Set always puts a given number in the same
 * bucket. So with a fixed factor, a client could choose ids that all land in one bucket.
 */
const factor = crypto.getRandomValues(new Int32Array(1))[0]! | 1

/**
 * A quick check for duplicate ids that compares their 32-bit hashes. This is much faster than comparing the ids, and
 * rules out duplicates for nearly every append.
 */
function mayHaveDuplicate(records: readonly Bytes[], counts: (record: Bytes) => boolean): boolean {
  const hashes = new Set<number>()
  for (const record of records) {
    if (!counts(record)) continue
    let hash = 0
    for (let at = recordIdOffset; at < recordIdOffset + 16; at += 4) hash = Math.imul(hash ^ u32At(record, at), factor)
    if (hashes.has(hash)) return true
    hashes.add(hash)
  }
  return false
}

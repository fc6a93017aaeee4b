/**
 * A simple state machine that executes the decided log again. It determines which commands are executed, and what their
 * results are. It decodes commands with the production code, but has an independent implementation of the rules for
 * retries, keys, ids and expected revisions.
 */
import { bytesToHex } from '@synod/codec'
import { decodeRecordBody, recordTagsAt, encryptedData, subjectFormOf } from '@synod/event-record'
import { readCommand, type CommandBodies, type Verdict } from '@synod/events'
import type { Entry, EntryId, Envelope } from '@synod/log'
import { toVersion1 } from '../world/next-build.ts'
import { matchesItem } from './matching.ts'
import { RetentionModel, type StreamEvent, type StreamChange } from './retention-model.ts'
import { SubjectModel, type EventSubject } from './subject-model.ts'

export interface LogModelLimits {
  readonly idWindow: number
  readonly keysMax: number
  readonly conditionWindow: number
}

/**
 * An answer that the model expects from the state machine, as text. `verdictText` converts the real state machine's
 * Verdict to the same format.
 */
export type ModelAnswer = string

type AppendCommand = CommandBodies['append']
type Condition = NonNullable<AppendCommand['condition']>

/** Tracks which of one node's entries have been executed in the current epoch. */
interface Executed {
  /** The highest boot number among the node's executed entries. */
  readonly boot: number
  highest: number
  /**
   * The entry numbers below `highest` that were skipped. An entry with one of these numbers is still executed if it
   * arrives late. Only the highest `overtakenMax` numbers are kept.
   */
  overtaken: readonly number[]
}

/** An event in the log, together with its position. */
export interface ModelEvent extends StreamEvent {
  readonly stream: string
  readonly type: string
  readonly tags: readonly string[]
  readonly record: Uint8Array
  /** Undefined if the event has no subject. */
  readonly subject: EventSubject | undefined
  /** True if this is the first event after its stream was deleted. */
  readonly isFirstAfterDelete: boolean
}

type Labelled = Pick<ModelEvent, 'type' | 'tags' | 'record' | 'subject'> & { readonly id: string }

const idOffset = 9
const overtakenMax = 64

export class LogModel {
  readonly #limits: LogModelLimits
  #epoch = 1
  readonly #executed = new Map<string, Executed>()
  /** All entries that were ever executed. */
  readonly #everExecuted = new Set<string>()
  readonly #retention = new RetentionModel()
  readonly subjects = new SubjectModel()
  /** Events by id and stream. */
  readonly #ids = new Map<string, ModelEvent>()
  readonly #events: ModelEvent[] = []
  readonly #keys = new Map<string, { readonly digest: string; readonly answer: ModelAnswer }>()
  #head = 0

  constructor(limits: LogModelLimits) {
    this.#limits = limits
  }

  get events(): readonly ModelEvent[] {
    return this.#events
  }

  /** Returns the changes to a stream's retention. The first change created version 1. */
  changesOf(stream: string): readonly StreamChange[] {
    return this.#retention.changesOf(stream)
  }

  /**
   * Applies a slot, and returns the answer to each executed command, keyed by the command's index in the slot. The
   * answer is undefined for commands that this model does not cover: those that change a consumer group or the
   * cluster's limits.
   */
  applySlot(slot: number, entry: Entry): ReadonlyMap<number, ModelAnswer | undefined> {
    const answers = new Map<number, ModelAnswer | undefined>()
    if (entry.kind === 'seal' && entry.next.epoch === this.#epoch + 1) {
      this.#epoch++
      this.#executed.clear()
    }
    if (entry.kind !== 'commands' || !this.#isNew(entry.id)) return answers
    this.#retention.begin(slot)
    entry.commands.forEach((command, at) => answers.set(at, this.#execute(command)))
    return answers
  }

  /**
   * True if the entry has to be executed. No entry is executed twice, not even if it is decided again in a later epoch.
   * The model remembers all entries, so it notices if the production code has forgotten one.
   */
  #isNew({ node, boot, nonce, number }: EntryId): boolean {
    // Include the nonce, because the boot number alone does not identify a process: a node with a new store counts its
    // boots from the beginning again.
    const name = `${node} ${nonce} ${boot} ${number}`
    if (this.#everExecuted.has(name) || !this.#isInTime(node, boot, number)) return false
    this.#everExecuted.add(name)
    return true
  }

  #isInTime(node: string, boot: number, number: number): boolean {
    const known = this.#executed.get(node)
    if (known !== undefined && boot < known.boot) return false
    const executed = known?.boot === boot ? known : { boot, highest: 0, overtaken: [] }
    this.#executed.set(node, executed)
    if (number <= executed.highest) {
      const isAwaited = executed.overtaken.includes(number)
      executed.overtaken = executed.overtaken.filter((other) => other !== number)
      return isAwaited
    }
    const between = Array.from({ length: number - executed.highest - 1 }, (_, at) => executed.highest + 1 + at)
    executed.overtaken = [...executed.overtaken, ...between].slice(-overtakenMax)
    executed.highest = number
    return true
  }

  #execute(envelope: Envelope): ModelAnswer | undefined {
    const command = readCommand(toVersion1(envelope))
    switch (command?.kind) {
      case 'append':
        return this.#executeAppend(envelope, command.body)
      case 'retention':
        return this.#retention.change(command.body, this.#head)
      case 'tick':
        this.#retention.tick(command.body, this.#head)
        return 'retention ticked'
      case 'subject':
        this.subjects.change(command.body)
        return `subjects ${this.#head}`
      default:
        return undefined
    }
  }

  #executeAppend(command: Envelope, asked: AppendCommand): ModelAnswer {
    const { key } = asked
    const events = command.blobs.map((blob) => {
      const { type, tags } = decodeRecordBody(blob)
      const subject = subjectFormOf(blob) === 'none' ? undefined : encryptedData(blob, recordTagsAt(blob))
      return { type, tags, record: blob, subject, id: bytesToHex(blob.subarray(idOffset, idOffset + 16)) }
    })
    for (const { subject } of events) if (subject !== undefined && this.subjects.isCurrent(subject)) this.subjects.add(subject)
    if (key === undefined) return this.#append(asked, events)
    const name = JSON.stringify([command.principal, key.key])
    const known = this.#keys.get(name)
    const digest = bytesToHex(key.digest)
    if (known !== undefined) return known.digest === digest ? known.answer : 'keyReused'
    const answer = this.#append(asked, events)
    if (answer === 'conditionOutdated' || answer === 'keyOutdated') return answer
    this.#keys.set(name, { digest, answer })
    const [oldest] = this.#keys.keys()
    if (this.#keys.size > this.#limits.keysMax && oldest !== undefined) this.#keys.delete(oldest)
    return answer
  }

  #append(asked: AppendCommand, events: readonly Labelled[]): ModelAnswer {
    const streams = asked.writes.flatMap(({ stream, count }) => Array.from({ length: count }, () => stream))
    const ids = events.map(({ id }, at) => `${id} in ${streams[at]}`)
    const found = ids.map((id) => this.#recognised(id))
    const known = found.findIndex((event) => event !== undefined)
    if (known >= 0) {
      const wrong = found.findIndex((event, at) => event === undefined || event.position <= (found[at - 1]?.position ?? 0))
      if (wrong >= 0) return `eventIdConflict ${events[found[wrong] === undefined ? known : wrong]?.id}`
      return appended(
        asked,
        found.flatMap((event) => event ?? []),
      )
    }
    const twice = ids.findIndex((id, at) => ids.indexOf(id) < at)
    if (twice >= 0) return `eventIdConflict ${events[twice]?.id}`
    const tombstonedAt = asked.writes.findIndex(({ stream }) => this.#retention.isTombstoned(stream))
    if (tombstonedAt >= 0) return `streamTombstoned ${tombstonedAt}`
    const subjects = events.flatMap(({ subject }) => subject ?? [])
    if (!subjects.every((subject) => this.subjects.isCurrent(subject))) return 'keyOutdated'
    const refused = this.#refusal(asked)
    if (refused !== undefined) return refused
    const before = this.#head
    const stored = events.map(({ type, tags, record, subject }, at) => {
      const stream = streams[at] ?? ''
      const [isFirstAfterDelete, revision] = [this.#retention.isDeleted(stream), this.#retention.nextRevision(stream)]
      const event = { type, tags, record, subject, stream, revision, position: ++this.#head, isFirstAfterDelete }
      this.#retention.append(stream, event)
      this.#ids.set(ids[at] ?? '', event)
      this.#events.push(event)
      return event
    })
    this.#retention.hide(before)
    return appended(asked, stored)
  }

  /**
   * Returns the reason to refuse the append, if there is one. If expected revisions are wrong and the condition also
   * matches an event, one answer reports both.
   */
  #refusal({ writes, checks = [], condition, visible = [] }: AppendCommand): ModelAnswer | undefined {
    const newest = Math.max(condition?.after ?? 0, condition?.through ?? 0, ...visible.map(({ position }) => position))
    if (newest > this.#head) return `unknownPosition ${newest} ${this.#head}`
    if (condition !== undefined && this.#isOutdated(condition)) return 'conditionOutdated'
    const wrong = [...writes, ...checks].flatMap(({ stream, expected }, index) => {
      return this.#retention.isAsExpected(stream, expected) ? [] : [`${index}:${this.#retention.lastRevision(stream)}`]
    })
    // The node searched for matches before it proposed the append. The model searches again, to check the result.
    const match = condition === undefined ? 0 : this.#newestMatch(condition)
    if (wrong.length === 0 && match === 0) {
      const hidden = visible.findIndex(({ position }) => this.#events[position - 1]?.hiddenAfter !== undefined)
      if (hidden >= 0) return `eventHidden ${hidden}`
      return condition?.found === 'tooBroad' ? 'conditionTooBroad' : undefined
    }
    return `violated ${wrong.join(' ')} ${match}`
  }

  /**
   * The node searched for events that match the condition before it proposed the append. Returns true if that search is
   * outdated, and has to be repeated.
   */
  #isOutdated({ after, items, through, found }: Condition): boolean {
    if (found === 'tooBroad') return false
    if (found !== undefined) return this.#events[found.position - 1]?.hiddenAfter !== undefined
    const since = Math.max(after, through)
    if (since < this.#head - this.#limits.conditionWindow) return true
    return this.#events.slice(since).some((event) => items.some((item) => matchesItem(event, item)))
  }

  /**
   * Returns the position of the newest visible event that matches the condition, or 0 if there is none. If the node's
   * own search found a match, only the positions that the node searched (up to `through`) are considered.
   */
  #newestMatch({ after, items, through, found }: Condition): number {
    if (found === 'tooBroad') return 0
    for (let position = found === undefined ? this.#head : through; position > after; position--) {
      const event = this.#events[position - 1]!
      if (event.hiddenAfter === undefined && items.some((item) => matchesItem(event, item))) return position
    }
    return 0
  }

  #recognised(id: string): ModelEvent | undefined {
    const event = this.#ids.get(id)
    return event !== undefined && event.position > this.#head - this.#limits.idWindow ? event : undefined
  }
}

/** Returns the answer to a successful append. `events` are the events of all its writes, in order. */
function appended({ writes }: AppendCommand, events: readonly ModelEvent[]): ModelAnswer {
  let end = 0
  const revisions = writes.map(({ count }) => events[(end += count) - 1]?.revision)
  return `appended ${events.at(-1)?.position} ${revisions.join(' ')}`
}

export function verdictText(verdict: Verdict): ModelAnswer {
  switch (verdict.kind) {
    case 'appended':
      return `appended ${verdict.position} ${verdict.revisions.join(' ')}`
    case 'violated':
      return `violated ${verdict.revisions.map(({ index, actual }) => `${index}:${actual}`).join(' ')} ${verdict.position}`
    case 'eventIdConflict':
      return `eventIdConflict ${bytesToHex(verdict.id)}`
    case 'keyReused':
      return 'keyReused'
    case 'malformed':
      return `malformed ${verdict.why}`
    case 'unknownPosition':
      return `unknownPosition ${verdict.position} ${verdict.head}`
    case 'eventHidden':
      return `eventHidden ${verdict.index}`
    case 'streamTombstoned':
      return `streamTombstoned ${verdict.write}`
    case 'retention':
      return retentionText(verdict)
    case 'conditionTooBroad':
    case 'conditionOutdated':
    case 'limitsSet':
    case 'keyOutdated':
    case 'tooManyStreams':
    case 'tooManySubjects':
      return verdict.kind
    case 'subjects':
      return `subjects ${verdict.position}`
    case 'group':
      // Answers are compared between nodes as text.
      return JSON.stringify(verdict, (_, value: unknown) => (value instanceof Uint8Array ? bytesToHex(value) : value))
  }
}

function retentionText(verdict: Extract<Verdict, { kind: 'retention' }>): ModelAnswer {
  if (verdict.outcome === 'changed') return `retention changed ${verdict.version} ${verdict.state}`
  return verdict.outcome === 'wrongExpectedRevision' ? `retention wrongExpectedRevision ${verdict.actual}` : `retention ${verdict.outcome}`
}

/**
 * Handles an append on the node that receives it. This node validates the append (append-request.ts), looks for an
 * event that matches its condition, and proposes the append. Every node then reaches the same verdict
 * (append-judge.ts), and this node converts the verdict into a result or an error.
 */
import type { Bytes } from '@synod/codec'
import { formatUuid, hasSubject, type Appended, type AppendViolation } from '@synod/event-record'
import type { Envelope } from '@synod/log'
import { checkAppend, type CheckedAppend } from './append-request.ts'
import { encodeAppendCommand, type Condition } from './append-command.ts'
import type { AppendRequest } from '../event-store.ts'
import { ConditionFailedError, EventStoreError, failRead, unknownPosition, WrongExpectedRevisionError } from '../event-store-error.ts'
import type { Verdict } from '../machine/verdict.ts'
import type { StoreParts } from '../open-event-store.ts'
import { commandVersion } from '../machine/command-kinds.ts'
import { streamsMax } from '../machine/stream-table.ts'
import { termCount } from '../read/event-filter.ts'
import { checkAborted } from '../read/event-reader.ts'
import { eventLimits } from '../limits/event-limits.ts'
import { Semaphore } from '../semaphore.ts'

/** The maximum number of times that the condition of one append is looked up. */
const lookupsMax = 5
/**
 * The maximum number of attempts to encrypt and propose one append. Another attempt is needed if a subject is forgotten
 * in the meantime.
 */
const attemptsMax = 5
/**
 * If more than this many events were applied during a lookup, the lookup is extended to cover them. This leaves only a
 * few events to compare with the condition when the append is applied.
 */
const comparedMax = 1024
/**
 * The maximum number of short lookups that run at the same time. Further lookups wait for their turn, because each one
 * may hold many postings in memory.
 */
const lookupsAtOnceMax = 256
/**
 * The maximum number of long lookups that run at the same time. If hundreds of them shared the processor, they could
 * all time out, and so could all their retries.
 */
const longLookupsAtOnceMax = 16
/** A lookup is long if it needs more than this many steps (filtered-positions.ts) per type or tag of its condition. */
const shortStepsPerTerm = 256
/** A lookup is also long if its condition has more than this many types and tags. */
const shortTermsMax = 32

interface AppendOptions {
  readonly signal?: AbortSignal
}

export class StoreAppends {
  readonly #parts: StoreParts
  readonly #conditions: ConditionLookup
  readonly #now: () => number
  readonly #drawId: () => Bytes

  constructor(parts: StoreParts, now: () => number, drawId: () => Bytes) {
    this.#parts = parts
    this.#conditions = new ConditionLookup(parts)
    this.#now = now
    this.#drawId = drawId
  }

  async append(request: AppendRequest, options: AppendOptions): Promise<Appended> {
    this.#parts.proposer.checkOpen()
    const recordedAt = Math.max(0, Math.floor(this.#now()))
    const checked = checkAppend(request, this.#parts.limits, { recordedAt, drawId: this.#drawId })
    const verdict =
      checked.command.condition === undefined
        ? await this.#propose(checked, options)
        : await this.#proposeOnCondition(checked, checked.command.condition, options)
    return appendAnswer(verdict, request)
  }

  #propose(append: CheckedAppend, options: AppendOptions): Promise<Verdict> {
    return append.records.some(hasSubject)
      ? this.#proposeEncrypted(append, options)
      : this.#parts.proposer.propose(envelopeOf(append), options)
  }

  /**
   * Encrypts personal data and proposes the append. If a subject is forgotten before the append is applied, retries
   * with that subject's next encryption key.
   */
  async #proposeEncrypted(append: CheckedAppend, options: AppendOptions): Promise<Verdict> {
    for (let attempts = 0; attempts < attemptsMax; attempts++) {
      const records = await this.#parts.subjects.encrypt(append.records, options)
      const verdict = await this.#parts.proposer.propose(envelopeOf({ ...append, records }), options)
      if (verdict.kind !== 'keyOutdated') return verdict
    }
    throw new EventStoreError('busy', `a subject was forgotten during each of ${attemptsMax} attempts: nothing was written; try again`)
  }

  /**
   * Looks for an event that matches the condition, and then proposes the append. Between the lookup and the verdict,
   * another append may add an event that could match. In that case, the lookup is repeated.
   */
  async #proposeOnCondition({ command, ...append }: CheckedAppend, given: Condition, options: AppendOptions): Promise<Verdict> {
    let condition = given
    for (let lookups = 0; lookups < lookupsMax; lookups++) {
      condition = await this.#conditions.lookUp(condition, options.signal)
      const verdict = await this.#propose({ ...append, command: { ...command, condition } }, options)
      if (verdict.kind !== 'conditionOutdated') return verdict
    }
    throw new EventStoreError(
      'busy',
      `events that may match the condition were appended during each of ${lookupsMax} attempts: nothing was written; try again in a moment`,
    )
  }
}

/**
 * Looks up the newest visible event that matches an append's condition. The lookup runs before the append is proposed,
 * and covers all events that this node has applied. When the append is applied, the condition only has to be compared
 * with later events (condition-window.ts).
 */
class ConditionLookup {
  readonly #parts: StoreParts
  readonly #short: Semaphore
  readonly #long: Semaphore

  constructor(parts: StoreParts) {
    this.#parts = parts
    this.#short = new Semaphore(parts.machine.index.scheduler, lookupsAtOnceMax)
    this.#long = new Semaphore(parts.machine.index.scheduler, longLookupsAtOnceMax)
  }

  /**
   * Searches for a matching event, and returns the condition with the search result filled in. If an earlier lookup
   * found nothing, the search resumes where that lookup stopped. On failure, rejects with an EventStoreError.
   */
  async lookUp(condition: Condition, signal: AbortSignal | undefined): Promise<Condition> {
    const terms = Math.max(1, termCount(condition.items))
    // Looking up a term uses part of the scan limit, even in an empty store. So the limit is raised in proportion if
    // the condition has more terms than the default `conditionTermsMax`.
    const scanMax = this.#parts.limits.scanEventsMax * Math.max(1, terms / eventLimits.conditionTermsMax)
    const shortScanMax = Math.min(scanMax, terms * shortStepsPerTerm)
    try {
      if (terms <= shortTermsMax) {
        const result = await this.#short.run(() => this.#lookUp(condition, shortScanMax, signal), signal)
        if (result.found !== 'tooBroad' || shortScanMax === scanMax) return result
        // The lookup has turned out to be long, so it starts again with the full limit.
      }
      return await this.#long.run(() => this.#lookUp(condition, scanMax, signal), signal)
    } catch (error) {
      if (error instanceof EventStoreError && error.code === 'aborted')
        throw new EventStoreError('aborted', 'the append was aborted while its condition was looked up: nothing was written')
      return failRead(error)
    }
  }

  async #lookUp(condition: Condition, scanMax: number, signal: AbortSignal | undefined): Promise<Condition> {
    // The append may have timed out, or the store may have closed, while this lookup was waiting.
    checkAborted({ signal })
    this.#parts.proposer.checkOpen()
    const { after, items, found } = condition
    // An item with no types and no tags matches every event, which makes the other items irrelevant.
    const filter = items.every(({ types, tags }) => types.length + tags.length > 0) ? { items } : {}
    const page = { backward: true, limit: 1, bytesMax: 1, scanMax, signal }
    for (let from = found === undefined ? Math.max(after, condition.through) : after; ;) {
      const through = this.#parts.machine.position()
      // @fault condition-after-one-late-range
      if (from < through) {
        const { found: matches, next } = await this.#parts.reader.find(filter, {
          from: /* @fault condition-first-position */ from + 1,
          to: through,
          ...page,
        })
        const [match] = matches
        if (match !== undefined) {
          const { stream, revision, position } = match
          return { ...condition, through, found: { stream, revision, position } }
        }
        if (next > from) return { ...condition, through, found: 'tooBroad' }
      }
      if (this.#parts.machine.position() - through <= comparedMax) return { ...condition, through, found: undefined }
      from = Math.max(from, through)
    }
  }
}

function envelopeOf({ principal, command, records }: CheckedAppend): Envelope {
  return { version: commandVersion, principal, body: encodeAppendCommand(command), blobs: records }
}

/** Converts the verdict into the result of the append. Throws an EventStoreError if the append was refused. */
function appendAnswer(verdict: Verdict, request: AppendRequest): Appended {
  switch (verdict.kind) {
    case 'appended':
      return { position: verdict.position, revision: verdict.revisions.at(-1)!, revisions: verdict.revisions }
    case 'violated':
      throw violationError(verdict, request)
    case 'conditionTooBroad':
      throw new EventStoreError(
        'condition_too_broad',
        'checking the condition would mean looking at too many events: nothing was written; use a later `after`, or a rarer tag',
      )
    case 'unknownPosition':
      throw unknownPosition(verdict.position, verdict.head)
    case 'eventHidden': {
      const { stream, revision } = request.visible?.[verdict.place] ?? {}
      throw new EventStoreError(
        'event_hidden',
        `event ${revision} of stream ${JSON.stringify(stream)} has been hidden since it was read, by a deletion or by retention: nothing was written; read again and decide again`,
      )
    }
    case 'streamTombstoned':
      throw new EventStoreError(
        'stream_tombstoned',
        `stream ${JSON.stringify(request.writes[verdict.write]?.stream)} was permanently deleted (tombstoned): nothing was written; use another stream`,
      )
    case 'tooManyStreams':
      throw new EventStoreError(
        'too_large',
        `a cluster can have at most ${streamsMax} streams, including deleted ones: nothing was written; append to streams that already exist`,
      )
    case 'eventIdConflict':
      throw new EventStoreError(
        'event_id_conflict',
        `event id ${formatUuid(verdict.id)} is already in its stream, and this request is not a retry of the append that used it: nothing was written; use new ids`,
      )
    case 'keyReused':
      throw new EventStoreError(
        'idempotency_key_reused',
        `idempotency key ${JSON.stringify(request.idempotencyKey)} was already used for another request: nothing was written; use a new key`,
      )
    case 'malformed':
      throw new EventStoreError('invalid_argument', `nothing was written: ${verdict.why}`)
    case 'conditionOutdated':
    case 'retention':
    case 'group':
    case 'limitsSet':
    case 'keyOutdated':
    case 'subjects':
    case 'tooManySubjects':
      throw new Error(`an append was answered with a verdict of ${verdict.kind}`)
  }
}

function violationError({ revisions, position }: Extract<Verdict, { kind: 'violated' }>, request: AppendRequest): EventStoreError {
  const { writes, checks = [] } = request
  const violations = revisions.map(({ place, actual }): Extract<AppendViolation, { kind: 'revision' }> => {
    const { stream, expected = 'any' } = writes[place] ?? checks[place - writes.length] ?? { stream: '' }
    return { kind: 'revision', stream, expected, actual: actual < 0 ? 'noStream' : actual }
  })
  const [first] = violations
  if (first === undefined) return new ConditionFailedError(position)
  const all = position === 0 ? violations : [...violations, { kind: 'condition', position } as const]
  return new WrongExpectedRevisionError(first.stream, first.expected, first.actual, all)
}

/**
 * Handles an append on the node that receives it. This node validates the append (append-request.ts), looks for an
 * event that matches its condition (condition-lookup.ts), and proposes the append. Every node then reaches the same
 * verdict (append-judge.ts), and this node converts the verdict into a result or an error.
 */
import type { Bytes } from '@synod/codec'
import { formatUuid, hasSubject, type Appended, type AppendViolation } from '@synod/event-record'
import type { Envelope } from '@synod/log'
import { checkAppend, type CheckedAppend } from './append-request.ts'
import { encodeAppendCommand, type Condition } from './append-command.ts'
import { ConditionLookup } from './condition-lookup.ts'
import type { AppendRequest } from '../event-store.ts'
import { ConditionFailedError, EventStoreError, unknownPosition, WrongExpectedRevisionError } from '../event-store-error.ts'
import type { Verdict } from '../machine/verdict.ts'
import type { StoreParts } from '../open-event-store.ts'
import { commandVersion } from '../machine/command-kinds.ts'
import { streamsMax } from '../machine/stream-table.ts'

/** The maximum number of times that the condition of one append is looked up. */
const lookupsMax = 5
/**
 * The maximum number of attempts to encrypt and propose one append. Another attempt is needed if a subject is forgotten
 * in the meantime.
 */
const attemptsMax = 5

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
      const { stream, revision } = request.visible?.[verdict.index] ?? {}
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
        `event id ${formatUuid(verdict.id)} is already in its stream, and this request is not a retry of the append that used it: nothing was written. Use new ids for new events. A retry is recognised only if every event has an id, or if the request has an idempotency key`,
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
  const violations = revisions.map(({ index, actual }): Extract<AppendViolation, { kind: 'revision' }> => {
    const { stream, expected = 'any' } = writes[index] ?? checks[index - writes.length] ?? { stream: '' }
    return { kind: 'revision', stream, expected, actual: actual < 0 ? 'noStream' : actual }
  })
  const [first] = violations
  if (first === undefined) return new ConditionFailedError(position)
  const all = position === 0 ? violations : [...violations, { kind: 'condition', position } as const]
  return new WrongExpectedRevisionError(first.stream, first.expected, first.actual, all)
}

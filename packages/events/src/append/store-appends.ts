/**
 * Validates an append, looks for an event that matches its condition, and proposes the append. Then converts the
 * verdict into a result or an error.
 */
import type { Bytes } from '@synod/codec'
import { hasSubject, type Appended } from '@synod/event-record'
import { appendAnswer } from './append-answer.ts'
import { checkAppend, envelopeOf, type CheckedAppend } from './append-request.ts'
import type { Condition } from './condition.ts'
import { ConditionLookup } from './condition-lookup.ts'
import type { AppendRequest } from '../event-store.ts'
import { EventStoreError } from '../event-store-error.ts'
import type { Verdict } from '../machine/verdict.ts'
import type { StoreParts } from '../store-parts.ts'

/** The maximum number of times that the condition of one append is looked up. */
const lookupsMax = 5
/**
 * The maximum number of attempts to encrypt and propose one append. Another attempt is needed if a subject is forgotten
 * in the meantime.
 */
const attemptsMax = 5

interface Signalled {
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

  async append(request: AppendRequest, options: Signalled): Promise<Appended> {
    this.#parts.proposing.checkOpen()
    const recordedAt = Math.max(0, Math.floor(this.#now()))
    const checked = checkAppend(request, this.#parts.limits, { recordedAt, drawId: this.#drawId })
    const verdict =
      checked.command.condition === undefined
        ? await this.#propose(checked, options)
        : await this.#proposeOnCondition(checked, checked.command.condition, options)
    return appendAnswer(verdict, request)
  }

  #propose(append: CheckedAppend, options: Signalled): Promise<Verdict> {
    return append.records.some(hasSubject)
      ? this.#proposeSealed(append, options)
      : this.#parts.proposing.propose(envelopeOf(append), options)
  }

  /**
   * Encrypts personal data and proposes the append. If a subject is forgotten before the append is applied, retries
   * with that subject's next encryption key.
   */
  async #proposeSealed(append: CheckedAppend, options: Signalled): Promise<Verdict> {
    for (let attempts = 0; attempts < attemptsMax; attempts++) {
      const records = await this.#parts.subjects.seal(append.records, options)
      const verdict = await this.#parts.proposing.propose(envelopeOf({ ...append, records }), options)
      if (verdict.kind !== 'keyOutdated') return verdict
    }
    throw new EventStoreError('busy', `a subject was forgotten during each of ${attemptsMax} attempts: nothing was written; try again`)
  }

  /**
   * Looks for an event that matches the condition, and then proposes the append. Between the lookup and the verdict,
   * another append may add an event that could match. In that case, the lookup is repeated.
   */
  async #proposeOnCondition({ command, ...append }: CheckedAppend, given: Condition, options: Signalled): Promise<Verdict> {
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

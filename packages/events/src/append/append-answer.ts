/** Translates the verdict on an append into an answer for the caller. */
import { formatUuid, type Appended, type AppendViolation } from '@synod/event-record'
import type { AppendRequest } from '../event-store.ts'
import { ConditionFailedError, EventStoreError, unknownPosition, WrongExpectedRevisionError } from '../event-store-error.ts'
import { streamsMax } from '../machine/stream-table.ts'
import type { Verdict } from '../machine/verdict.ts'

/** Converts the verdict into the result of the append. Throws an EventStoreError if the append was refused. */
export function appendAnswer(verdict: Verdict, request: AppendRequest): Appended {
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

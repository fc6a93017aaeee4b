/**
 * An append in progress. An append is identified by the ids of its events, which are generated before the first
 * attempt. A node that sees the same ids again gives the same answer as the first time. The client can therefore retry
 * until a node gives a final answer or the append times out.
 *
 * Not every refusal is final. An attempt is in doubt if its connection was lost before the answer came, or if the node
 * did not know the outcome. Such an attempt may be carried out even after a later attempt was refused. So a refusal
 * that follows an attempt in doubt is usually reported as an unknown outcome.
 *
 * The following refusals are final even after an attempt in doubt. Their causes persist, unless events are hidden in
 * the meantime. So the earlier attempt would be refused for the same reason:
 *
 * - The stream exists although `noStream` was expected.
 * - The stream is already past the expected revision, or is tombstoned.
 * - An event id conflicts with a stored event.
 * - An event matches the condition.
 * - An event that the append lists in `visible` has been hidden.
 */
import type { ClientMessage } from '@synod/client-protocol'
import { formatUuid, recordIdOffset } from '@synod/event-record'
import type { ClientCounters } from './client-status.ts'
import { BusyError, UnavailableError, WrongExpectedRevisionError, type ClientError } from './client-error.ts'
import type { AnswerMessage } from './node-connection.ts'
import { PendingRequest, type RequestOptions } from './pending-request.ts'
import type { AppendViolation, Appended } from './vocabulary.ts'

export type AppendMessage = Omit<Extract<ClientMessage, { readonly kind: 'append' }>, 'kind' | 'request'>

export class PendingAppend extends PendingRequest<Appended> {
  readonly #message: AppendMessage
  readonly #counters: ClientCounters

  constructor(message: AppendMessage, options: RequestOptions, counters: ClientCounters) {
    super(options)
    this.#message = message
    this.#counters = counters
  }

  message(request: number): ClientMessage {
    return { ...this.#message, kind: 'append', request }
  }

  override fail(error: unknown): boolean {
    const isFirst = super.fail(error)
    if (isFirst) this.#counters.appendsFailed++
    return isFirst
  }

  timeoutError(why: string): ClientError {
    const mayHappen = this.isInDoubt || this.connection !== undefined
    if (!mayHappen && this.wasBusy) {
      return new BusyError(`the nodes were too busy to take the append ${why}, and nothing was written: append less at a time`)
    }
    return this.#unavailable(`no node answered the append ${why}`, mayHappen)
  }

  override deny(error: ClientError): void {
    this.fail(
      this.isInDoubt && !isFinal(error)
        ? this.#unavailable(`the append was refused (${error.message}), but an earlier attempt may still be carried out`, true, error)
        : error,
    )
  }

  protected accept(answer: AnswerMessage): boolean {
    if (answer.kind !== 'appended' || answer.revisions.length !== this.#message.writes.length) return false
    const revisions = answer.revisions.map(BigInt)
    this.#counters.appended++
    this.settle({ position: BigInt(answer.position), revision: revisions.at(-1)!, revisions })
    return true
  }

  #unavailable(what: string, outcomeUnknown: boolean, cause?: Error): UnavailableError {
    const records = this.#message.writes.flatMap((write) => write.records)
    const eventIds = records.map((record) => formatUuid(record, recordIdOffset))
    const next = outcomeUnknown
      ? 'the outcome is unknown: append the same events with the same ids (eventIds) again; they are stored only once'
      : 'nothing was written: append again'
    return new UnavailableError(`${what}; ${next}`, { outcomeUnknown, eventIds }, cause && { cause })
  }
}

/**
 * Whether the error is final. A final error means that the earlier attempts at the same append can no longer succeed
 * either.
 */
function isFinal(error: ClientError): boolean {
  if (error instanceof WrongExpectedRevisionError) return error.violations.some(isFinalViolation)
  return ['event_id_conflict', 'condition_failed', 'event_hidden', 'stream_tombstoned'].includes(error.code)
}

function isFinalViolation(violation: AppendViolation): boolean {
  if (violation.kind === 'condition') return true
  const { expected, actual } = violation
  if (actual === 'noStream') return false
  return expected === 'noStream' || (typeof expected === 'bigint' && actual > expected)
}

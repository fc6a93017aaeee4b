/** Proposes the commands of all operations to the log, and turns a missing verdict into an error for the caller. */
import type { Bytes } from '@synod/codec'
import type { Envelope, OrderedLog, Outcome } from '@synod/log'
import { checkPrincipal } from './check-arguments.ts'
import { EventStoreError, shuttingDown } from './event-store-error.ts'
import { commandVersion } from './machine/command-kinds.ts'
import type { Verdict } from './machine/verdict.ts'
import type { ChangeOptions } from './event-store.ts'

/** The proposer counts as backlogged while at least this many proposed events are waiting for a verdict. */
const pendingEventsMax = 65_536

export class Proposer {
  readonly #log: OrderedLog<Verdict>
  #closed = false
  #pendingEvents = 0

  constructor(log: OrderedLog<Verdict>) {
    this.#log = log
  }

  get isBacklogged(): boolean {
    return this.#pendingEvents >= pendingEventsMax
  }

  counters(): Readonly<Record<string, number>> {
    return { pendingEvents: this.#pendingEvents, pendingEventsMax }
  }

  close(): void {
    this.#closed = true
  }

  checkOpen(): void {
    if (this.#closed) throw shuttingDown()
  }

  /** Proposes a command without events, given as its encoded body. Throws if the principal is invalid. */
  change(body: Bytes, { principal = '', signal }: ChangeOptions): Promise<Verdict> {
    checkPrincipal(principal)
    return this.propose({ version: commandVersion, principal, body, blobs: [] }, signal === undefined ? {} : { signal })
  }

  /** Proposes the command and returns the state machine's verdict. On failure, rejects with an EventStoreError. */
  async propose(command: Envelope, options: { readonly signal?: AbortSignal }): Promise<Verdict> {
    this.checkOpen()
    this.#pendingEvents += command.blobs.length
    try {
      const outcome = await this.#log.propose(command, options)
      if (outcome.kind !== 'answered') throw outcomeError(outcome)
      return outcome.output
    } finally {
      this.#pendingEvents -= command.blobs.length
    }
  }
}

function outcomeError(outcome: Exclude<Outcome<Verdict>, { kind: 'answered' }>): EventStoreError {
  if (outcome.kind === 'unknown') {
    return new EventStoreError(
      'unavailable',
      `the outcome is unknown (${outcome.why}): the request may have been carried out; an append is safe to repeat with the same event ids or the same idempotency key`,
    )
  }
  if (outcome.why === 'busy') return new EventStoreError('busy', 'this node is overloaded: nothing was written; try again in a moment')
  if (outcome.why === 'tooLarge')
    return new EventStoreError('too_large', 'the request is larger than the log accepts in one slot: nothing was written; split it')
  if (outcome.why === 'newFormat')
    return new EventStoreError(
      'unavailable',
      'a node of the cluster may run an older version, which does not support this request: nothing was written; upgrade every node first',
    )
  return new EventStoreError('unavailable', 'this node cannot append now: nothing was written; try again, here or at another node')
}

/**
 * The follow-ups of a reactor. Each one is scheduled by an event in a stream that only the reactor uses. When a
 * follow-up is due, every instance tries to append it, together with a `FollowUpAppended` event that marks it as done.
 * A condition lets only the first append succeed. The stream contains the whole state; instances only keep a copy of
 * it.
 */
import {
  ClientClosedError,
  ConditionFailedError,
  EventHiddenError,
  EventIdConflictError,
  ForbiddenError,
  handleEvent,
  StreamNotFoundError,
  StreamTombstonedError,
  withMetadata,
  type Client,
  type EventSchemas,
  type NewEvent,
  type RecordedEvent,
  type StreamWrite,
} from '@synod/client'
import { checkFollowUp, EventCodec, messageOf, parseJsonExactly, type EventStoreClient } from '@synod/client/internal'
import { toReporter } from './background-work.ts'
import { idempotencyKey } from './idempotency-key.ts'
import { MessageQueue } from './message-queue.ts'
import { OpenFollowUps, postpone, type FollowUp, type FollowUpEvent } from './open-follow-ups.ts'

const anySchema = { '~standard': { version: 1, vendor: 'synod', validate: (value: unknown) => ({ value }) } } as const

/** If a client has schemas and its reactors schedule follow-ups, add these schemas to its `events`. */
export const followUpEvents: Readonly<Record<FollowUpEvent['type'], EventSchemas[string]>> = {
  FollowUpScheduled: anySchema,
  FollowUpAppended: anySchema,
}

const streamPrefix = 'follow-ups-'

/** Whether a reactor has appended this event only to keep track of a follow-up. */
export function isBookkeeping({ stream, type }: Pick<RecordedEvent, 'stream' | 'type'>): boolean {
  return stream.startsWith(streamPrefix) && Object.hasOwn(followUpEvents, type)
}

/**
 * Follow-ups are read with this codec instead of the client's. A follow-up must be appended exactly as it was stored,
 * and the client's `parseJson` may round numbers or return values that are not JSON.
 */
const exactCodec = new EventCodec({ parseJson: parseJsonExactly })

/** How many messages are read ahead. */
const queueMax = 500
/** The longest single wait for the next follow-up to become due. A newly scheduled follow-up ends the wait early. */
const waitMsMax = 60_000
/**
 * The minimum number of old events that are hidden in one go. There is a minimum because hiding events takes an entry
 * in the log.
 */
const hiddenMin = 1000n

export class FollowUps {
  readonly #client: Client
  readonly #reactor: string
  readonly #stream: string
  readonly #onError: (error: Error) => void

  constructor(client: Client, reactor: string, onError?: (error: Error) => void) {
    this.#client = client
    this.#reactor = reactor
    this.#onError = toReporter(onError)
    this.#stream = streamPrefix + reactor
  }

  /** Schedules a follow-up. Has no effect if a follow-up with this id was scheduled before. */
  async schedule(id: string, due: Date, stream: string, event: NewEvent): Promise<void> {
    checkFollowUp(stream, event, due)
    const tags = [tagOf(id)]
    const { subject } = event
    const data = { due: due.toISOString(), stream, event }
    // The scheduling event contains the follow-up's data. It gets the same subject as the follow-up, so that both are
    // forgotten together.
    const scheduled = { type: 'FollowUpScheduled', id, tags, data, ...(subject !== undefined && { subject }) }
    const condition = { failIfEventsMatch: { items: [{ types: ['FollowUpScheduled'], tags }] } }
    await ignoreDuplicate(this.#client.append({ writes: [{ stream: this.#stream, events: scheduled }], condition }))
  }

  /** Appends follow-ups when they are due, until the signal aborts. Calls `succeeded` after each pass. */
  async run(signal: AbortSignal, succeeded: () => void): Promise<void> {
    const messages = (this.#client as EventStoreClient).subscribe({ stream: this.#stream, signal }, exactCodec)
    const queue = new MessageQueue(messages, queueMax)
    const open = new OpenFollowUps()
    let hasCaughtUp = false
    while (!signal.aborted) {
      const wait = hasCaughtUp ? open.nextDue() - Date.now() : Infinity
      for (const message of await queue.take(queueMax, Math.min(Math.max(wait, 0), waitMsMax))) {
        if (message.kind === 'event') open.add(message.event as RecordedEvent<FollowUpEvent>)
        if (message.kind !== 'caughtUp' || hasCaughtUp) continue
        hasCaughtUp = true
        await this.#hide(open, signal)
      }
      if (!hasCaughtUp) continue
      await this.#appendAll(open, signal)
      succeeded()
    }
  }

  /**
   * Appends all follow-ups that are due, until the signal aborts. A follow-up that fails is postponed, so that it does
   * not delay the others.
   */
  async #appendAll(open: OpenFollowUps, signal: AbortSignal): Promise<void> {
    const failures: unknown[] = []
    for (const followUp of open.due(Date.now())) {
      if (signal.aborted) return
      try {
        await handleEvent(this.#stream, followUp.scheduled, () => withMetadata(causeOf(followUp), () => this.#append(followUp, signal)))
        open.done(followUp.scheduled.id)
      } catch (error) {
        if (signal.aborted || error instanceof ClientClosedError) throw error
        failures.push(error)
        postpone(followUp)
      }
    }
    if (failures.length === 0) return
    const [cause] = failures
    const reason = messageOf(cause)
    const what = `the reactor ${this.#reactor} could not append ${failures.length} of its follow-ups`
    this.#onError(new Error(`${what} and will try again: ${reason}`, { cause }))
  }

  async #append({ scheduled, stream, event }: FollowUp, signal: AbortSignal): Promise<void> {
    if (await this.#isForgotten(scheduled, signal)) return
    try {
      await this.#markAsDone(scheduled, [{ stream, events: { id: scheduled.id, ...event } }], signal)
    } catch (error) {
      // If the target stream is tombstoned, or already has an event with the follow-up's id, append only the event that
      // marks the follow-up as done.
      if (!(error instanceof StreamTombstonedError || error instanceof EventIdConflictError)) throw error
      await this.#markAsDone(scheduled, [], signal)
    }
  }

  /** Appends `writes` together with a `FollowUpAppended` event, unless the follow-up is already marked as done. */
  #markAsDone(scheduled: FollowUp['scheduled'], writes: readonly StreamWrite[], signal: AbortSignal): Promise<void> {
    const { id } = scheduled
    const tags = [tagOf(id)]
    const appended = { type: 'FollowUpAppended', id: idempotencyKey(id, 'appended'), tags, data: { followUp: id } }
    const request = {
      writes: [...writes, { stream: this.#stream, events: appended }],
      condition: { failIfEventsMatch: { items: [{ types: ['FollowUpAppended'], tags }] } },
      // The scheduling event is hidden only after the follow-up has been appended. So if that event is hidden, the
      // follow-up was already appended, although this instance may not know it yet.
      visible: [scheduled],
    }
    return ignoreDuplicate(this.#client.append(request, { signal }))
  }

  /**
   * Reads the scheduling event again to check whether its subject has been forgotten in the meantime. The subject can
   * still be forgotten between this check and the append, because no condition can test for that
   * (docs/personal-data.md).
   */
  async #isForgotten({ subject, revision }: FollowUp['scheduled'], signal: AbortSignal): Promise<boolean> {
    if (subject === undefined) return false
    try {
      for await (const event of this.#client.readStream(this.#stream, { from: revision, limit: 1, signal })) return event.forgotten === true
    } catch (error) {
      // If the stream was deleted, the scheduling event is hidden, and `#markAsDone` appends nothing.
      if (!(error instanceof StreamNotFoundError)) throw error
    }
    return false
  }

  async #hide(open: OpenFollowUps, signal: AbortSignal): Promise<void> {
    const truncateBefore = open.keptFrom
    if (truncateBefore - open.first < hiddenMin) return
    try {
      await this.#client.setStreamMetadata(this.#stream, { truncateBefore }, { signal })
    } catch (error) {
      // Carry on if the client lacks the `manage` right for the stream. Hiding only saves space, and follow-ups work
      // without it.
      if (!(error instanceof ForbiddenError)) throw error
    }
  }
}

/**
 * Returns the `causationId` for a follow-up. It refers to the event that the reactor handled, not to the
 * `FollowUpScheduled` event.
 */
function causeOf({ scheduled }: FollowUp): { readonly causationId?: unknown } {
  const { causationId } = (scheduled.metadata ?? {}) as { readonly causationId?: unknown }
  return { causationId }
}

function tagOf(id: string): string {
  return `follow-up:${id}`
}

/** Waits for an append. Ignores errors that indicate that the same events have already been appended. */
async function ignoreDuplicate(appending: Promise<unknown>): Promise<void> {
  try {
    await appending
  } catch (error) {
    const isDone = error instanceof ConditionFailedError || error instanceof EventHiddenError
    if (!isDone) throw error
  }
}

/**
 * An iterator over the messages of a subscription. If its connection is lost, the subscription continues on another
 * one, after the last position received. Received events that the reader has not taken yet stay in the buffer. So no
 * event is missed or delivered twice. If a node sends an event at or before the last position received, that is a
 * protocol violation.
 *
 * A stored event may be upcast to several events, which are its parts. For every part except the last, the checkpoint
 * contains the position before the stored event and the number of parts delivered so far. For example, `16@5ca1…+1`
 * means position 16 of the log `5ca1…`, plus one part of the next event. A reader that resumes there gets only the
 * remaining parts. The checkpoint of a part has no fingerprint. A notice (a message other than an event) can also have
 * a checkpoint that counts parts, and that checkpoint does have a fingerprint.
 *
 * The node may send events only while it has credit, which is measured in bytes. The client grants new credit as the
 * reader takes events. So a slow reader buffers at most `subscriptionBytesMax` plus one frame, and does not hold up
 * other requests on the connection.
 */
import { checkpointText, type Checkpoint, type ClientMessage, type Selection, type Start } from '@synod/client-protocol'
import { describePlace, fingerprintOf, type StoredRecord } from '@synod/event-record'
import type { SubscriptionStart } from './arguments.ts'
import type { SubscriptionMessage } from './client.ts'
import type { Dispatcher } from './dispatcher.ts'
import type { EventCodec } from './event-codec.ts'
import type { RecordedEvent } from './event-types.ts'
import { LongRequest } from './long-request.ts'
import type { AnswerMessage } from './node-connection.ts'
import type { SignalOption } from './signal-option.ts'

export type SubscriptionRange = SignalOption & Selection & SubscriptionStart

/** A message of a subscription other than an event. */
type Notice = Exclude<SubscriptionMessage, { readonly kind: 'event' }>

export class EventSubscription extends LongRequest<SubscriptionMessage> {
  readonly #range: SubscriptionRange
  readonly #codec: EventCodec
  /** The received messages, in order. The reader has already taken those before the index `#at`. */
  #buffer: (StoredRecord | Notice)[] = []
  #at = 0
  /**
   * The checkpoint up to which all wanted events have been received. Undefined before the first message, unless the
   * subscription started after a position.
   */
  #received: Checkpoint | undefined
  #lastRevision = -1

  constructor(range: SubscriptionRange, codec: EventCodec, dispatcher: Dispatcher) {
    super({ what: 'a subscription', names: { stream: range.stream }, signal: range.signal }, dispatcher)
    this.#range = range
    this.#codec = codec
    if (range.start.kind === 'afterPosition') this.#received = range.start
  }

  protected message(request: number, creditBytes: number): ClientMessage {
    const { stream, filter, start: first } = this.#range
    const start: Start = this.#received === undefined ? first : { kind: 'afterPosition', ...this.#received }
    return { kind: 'subscribe', request, stream, filter: filter && this.#codec.upcasting.widen(filter), start, creditBytes }
  }

  protected onMessage(answer: AnswerMessage): void {
    switch (answer.kind) {
      case 'events':
        return this.#onEvents(answer.events)
      case 'caughtUp':
      case 'checkpoint':
      case 'fellBehind': {
        const reached = { position: answer.position, log: this.#log, fingerprint: answer.fingerprint }
        // A notice may arrive while the subscription is still at its starting position. If the reader had already taken
        // parts of the next event, the notice's checkpoint must count those parts.
        const resumePoint = toResumePoint(reached, this.#partsTakenAfter(answer.position))
        const notice: Notice =
          answer.kind === 'fellBehind'
            ? { kind: answer.kind, ...resumePoint, lag: BigInt(answer.lag) }
            : { kind: answer.kind, ...resumePoint }
        return this.#onNotice(notice, reached)
      }
      default:
        this.violate(`it answered with a message of kind ${answer.kind}`)
    }
  }

  protected take(): readonly SubscriptionMessage[] | Promise<readonly SubscriptionMessage[]> | undefined {
    const item = this.#buffer[this.#at]
    if (item === undefined) return undefined
    this.#at++
    // Remove the taken items in one batch, once they make up half of the array.
    if (this.#at * 2 >= this.#buffer.length) {
      this.#buffer = this.#buffer.slice(this.#at)
      this.#at = 0
    }
    if ('kind' in item) return [item]
    this.giveCredit(item.record.length)
    const checkpoint = { position: item.position, log: this.#received?.log, fingerprint: fingerprintOf(item.record) }
    const events = this.#codec.decode(item, this.#range.filter)
    return events instanceof Promise
      ? events.then((decoded) => this.#toMessages(decoded, checkpoint))
      : this.#toMessages(events, checkpoint)
  }

  protected dropBuffer(): void {
    this.#buffer = []
    this.#at = this.bufferedBytes = 0
  }

  /** Creates the messages for one stored event. `events` is the result of upcasting it. */
  #toMessages(events: readonly RecordedEvent[], checkpoint: Checkpoint): readonly SubscriptionMessage[] {
    const before = { position: checkpoint.position - 1, log: checkpoint.log }
    // This runs for every event. `map`, `slice` and object spread would make a new process replay more slowly.
    const messages: SubscriptionMessage[] = []
    for (let at = this.#partsTakenAfter(before.position); at < events.length; at++) {
      const { position, checkpoint: text } = at === events.length - 1 ? toResumePoint(checkpoint, 0) : toResumePoint(before, at + 1)
      messages.push({ kind: 'event', event: events[at]!, position, checkpoint: text })
    }
    return messages
  }

  /**
   * A subscription may start partway through a stored event. If that event is the one after `position`, returns how
   * many of its parts the reader already has. Otherwise, returns 0.
   */
  #partsTakenAfter(position: number): number {
    const { start, partsTaken } = this.#range
    return start.kind === 'afterPosition' && start.position === position ? partsTaken : 0
  }

  #onEvents(events: readonly StoredRecord[]): void {
    const { stream } = this.#range
    for (const stored of events) {
      const { position, revision } = stored
      const isOfStream = stream === undefined || (stored.stream === stream && revision > this.#lastRevision)
      if (position <= this.#position || !isOfStream) {
        return this.violate(`it sent position ${position}, ${describePlace(stored)}, after position ${this.#position}`)
      }
      // Only the last event of the message needs a fingerprint here. A message always arrives whole, so the
      // subscription never has to resume in the middle of a message.
      this.#received = { position, log: this.#log, fingerprint: stored === events.at(-1) ? fingerprintOf(stored.record) : undefined }
      if (stream !== undefined) this.#lastRevision = revision
      this.#buffer.push(stored)
      this.bufferedBytes += stored.record.length
    }
    this.onBuffered(events.length)
  }

  #onNotice(notice: Notice, reached: Checkpoint): void {
    if (reached.position < this.#position) return this.violate(`it reported position ${reached.position} after position ${this.#position}`)
    if (notice.kind !== 'fellBehind') this.#received = reached
    // Among consecutive notices, keep only the newest of each kind.
    for (let at = this.#buffer.length - 1; at >= this.#at; at--) {
      const item = this.#buffer[at]
      if (item === undefined || !('kind' in item)) break
      if (item.kind === notice.kind) this.#buffer.splice(at, 1)
    }
    this.#buffer.push(notice)
    this.wakeReader()
  }

  /** Identifies the connected node's log. Undefined if there is no connection, or the node has not named its log. */
  get #log(): string | undefined {
    return this.connection?.topology?.log || undefined
  }

  get #position(): number {
    return this.#received?.position ?? 0
  }
}

/**
 * Returns the position and the checkpoint of a message. `parts` counts the delivered parts of the next stored event.
 */
function toResumePoint(reached: Checkpoint, parts: number): Pick<SubscriptionMessage, 'position' | 'checkpoint'> {
  return { position: BigInt(reached.position), checkpoint: checkpointText(reached) + (parts > 0 ? `+${parts}` : '') }
}

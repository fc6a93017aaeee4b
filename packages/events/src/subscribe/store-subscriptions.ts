/** Keeps track of the open subscriptions, and works out where each new one starts. */
import { fingerprintOf, type EventFilter, type StoredRecord } from '@synod/event-record'
import { EventStoreError, invalid, failRead, shuttingDown } from '../event-store-error.ts'
import { checkInteger, checkStreamName } from '../check-arguments.ts'
import { CheckpointClock } from './checkpoint-clock.ts'
import { checkFilter } from '../read/event-filter.ts'
import type { SubscribeOptions, SubscriptionMessage } from '../event-store.ts'
import { interruptible } from '../interruptible.ts'
import { PageBudget } from './page-budget.ts'
import type { StoreParts } from '../open-event-store.ts'
import { Subscription, type SubscriptionParts, type SubscriptionRange } from './subscription.ts'
import { deliveriesPerTurn, sizeCost, TurnBudget } from '../turn-budget.ts'
import type { EventReader } from '../read/event-reader.ts'

/** The default `room` function. It reports room for one byte, so the reader gets one event at a time. */
const oneEvent = (): number => 1
/**
 * Limits how many subscriptions are opened in one turn of the event loop. When another node fails, thousands of its
 * subscribers may reconnect to this node at once.
 */
const subscriptionsOpenedPerTurn = 256
/**
 * The reason that is passed to `abort`. Without a reason, each call would create its own error with a stack trace,
 * which is slow.
 */
const ended = new Error('the subscription has ended')

export class StoreSubscriptions {
  readonly #parts: SubscriptionParts
  readonly #barrier: StoreParts['barrier']
  readonly #subjects: StoreParts['subjects']
  readonly #opening: TurnBudget
  /**
   * Limits deliveries per turn, separately from the budget for reading pages. Many readers may become ready for a
   * message at once, even if their pages were read in different turns.
   */
  readonly #delivering: TurnBudget
  /** The open subscriptions, which `close` ends. */
  readonly #subscriptions = new Set<AbortController>()
  #isClosed = false

  constructor({ machine: { index }, limits, reader, barrier, subjects }: StoreParts) {
    const clock = new CheckpointClock(index.scheduler, () => index.tail.head, limits)
    const turns = new TurnBudget(index.scheduler, deliveriesPerTurn)
    this.#parts = { index, reader, limits, clock, turns, budget: new PageBudget(limits.subscriptionBytesMax) }
    this.#barrier = barrier
    this.#subjects = subjects
    this.#opening = new TurnBudget(index.scheduler, subscriptionsOpenedPerTurn)
    this.#delivering = new TurnBudget(index.scheduler, deliveriesPerTurn)
  }

  subscribe(options: SubscribeOptions): AsyncIterable<SubscriptionMessage> {
    if (this.#isClosed) throw shuttingDown()
    const { stream, from, after, filter } = options
    const { limits } = this.#parts
    if (stream !== undefined) checkStreamName(stream, limits)
    if (stream !== undefined && filter !== undefined)
      throw invalid('a filter only applies to a subscription to all streams: give stream or filter, not both')
    if (from !== undefined) checkInteger('from', from)
    if (after !== undefined) checkInteger('after.position', after.position)
    if (from !== undefined && after !== undefined) throw invalid('give from or after, not both')
    const checked = filter === undefined ? {} : checkFilter(filter, limits)
    const ending = new AbortController()
    return interruptible(this.#messages(options, Object.keys(checked).length === 0 ? undefined : checked, ending), () =>
      ending.abort(ended),
    )
  }

  counters(): Readonly<Record<string, number>> {
    const { subscriptionsMax } = this.#parts.limits
    return { subscriptions: this.#subscriptions.size, subscriptionsMax, ...this.#parts.budget.counters() }
  }

  close(): void {
    this.#isClosed = true
    for (const subscription of this.#subscriptions) subscription.abort(ended)
  }

  async *#messages(
    options: SubscribeOptions,
    filter: EventFilter | undefined,
    ending: AbortController,
  ): AsyncGenerator<SubscriptionMessage, void, undefined> {
    if (this.#isClosed) throw shuttingDown()
    const { room = oneEvent, releaseRoom, signal, after } = options
    const { subscriptionsMax } = this.#parts.limits
    if (this.#subscriptions.size >= subscriptionsMax) {
      throw new EventStoreError(
        'busy',
        `this node has ${subscriptionsMax} subscriptions, which is its limit: subscribe at another node, or end some subscriptions`,
      )
    }
    const abort = (): void => ending.abort(ended)
    signal?.addEventListener('abort', abort)
    if (signal?.aborted === true) abort()
    this.#subscriptions.add(ending)
    let subscription: Subscription | undefined
    try {
      await this.#opening.spend(1, ending.signal)
      const untilCurrent = this.#barrier.untilCurrent(ending.signal)
      const range = { ...(await this.#rangeOf(options, ending.signal)), filter }
      const fingerprints = new Fingerprints(this.#parts.reader)
      if (after?.fingerprint !== undefined) await fingerprints.require(after.position, after.fingerprint)
      subscription = new Subscription(this.#parts, range, { room, releaseRoom }, ending.signal, untilCurrent)
      for (;;) {
        const message = subscription.ready() ?? (await subscription.next())
        const turn = this.#delivering.spend(
          message?.kind === 'events' ? message.events.length + sizeCost(message.events) : 0,
          ending.signal,
        )
        if (turn !== undefined) await turn
        if (message === undefined || ending.signal.aborted) return
        if (message.kind === 'events') {
          fingerprints.onDelivered(message.events.at(-1)!)
          yield this.#subjects.decryptMessage(message, ending.signal)
        } else yield { ...message, fingerprint: await fingerprints.at(message.position) }
      }
    } catch (error) {
      if (!ending.signal.aborted) failRead(error)
    } finally {
      subscription?.close()
      this.#subscriptions.delete(ending)
      signal?.removeEventListener('abort', abort)
      abort() // ends `untilCurrent`, which may still be waiting
    }
  }

  /**
   * Returns where the subscription begins. If this node lags behind, the call first waits until the node has reached
   * the requested position or revision. Rejects if the log does not have that position or revision.
   */
  async #rangeOf({ stream, from = 0, after }: SubscribeOptions, signal: AbortSignal): Promise<SubscriptionRange> {
    if (stream === undefined) {
      const first = after === undefined ? Math.max(1, from) : /* @fault subscription-resumes-one-late */ after.position + 1
      await this.#barrier.requirePosition(first - 1, signal, after?.position ?? from)
      return { stream, from: first, considered: first - 1 }
    }
    if (after === undefined) {
      await this.#barrier.requireRevisionBefore(stream, from, signal)
      return { stream, from, considered: 0 }
    }
    await this.#barrier.requirePosition(after.position, signal)
    const { index, reader } = this.#parts
    const state = await index.streams.find(stream)
    return { stream, from: await reader.revisionAfter(state, after.position), considered: after.position }
  }
}

/**
 * If a cluster loses its last events, new events take their positions. A subscriber that had saved one of those
 * positions would then skip new events. So a checkpoint also contains the fingerprint of the event at its position, and
 * a subscription resumes only if that event is still there (docs/decisions/0084).
 *
 * This class finds the fingerprints for one subscription, in ascending order of positions. It remembers the last one,
 * because a notice such as `checkpoint` usually has the same position as the message before it.
 */
class Fingerprints {
  readonly #reader: EventReader
  #position = 0
  #fingerprint: string | undefined

  constructor(reader: EventReader) {
    this.#reader = reader
  }

  onDelivered({ position, record }: StoredRecord): void {
    this.#position = position
    this.#fingerprint = fingerprintOf(record)
  }

  /** Returns undefined for position 0, and if the node no longer has the event. */
  async at(position: number): Promise<string | undefined> {
    // @fault fingerprint-of-an-earlier-event
    if (position !== this.#position) this.#fingerprint = await this.#reader.fingerprint(position)
    this.#position = position
    return this.#fingerprint
  }

  /** Rejects with an EventStoreError `unknown_position` if the event at this position has a different fingerprint. */
  async require(position: number, saved: string): Promise<void> {
    const found = await this.at(position)
    // @fault fingerprint-ignored
    if (found !== undefined && found !== saved) throw replacedEvent(position)
  }
}

/** The error for a checkpoint whose event is no longer the one at its position. */
function replacedEvent(position: number): EventStoreError {
  return new EventStoreError(
    'unknown_position',
    `the cluster has lost the checkpoint's event, and a different event now has position ${position}: start again from the beginning, and rebuild whatever was built from the events`,
  )
}

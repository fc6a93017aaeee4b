/**
 * A subscription reads pages from its cursor to the end, and then waits for new events. Past and new events are read in
 * the same way, so there is no switch-over at which events could be lost. Pages of recent events are read from memory
 * (tail.ts), and older pages from storage. The next page from storage is read ahead (`PageAhead`). So a slow reader
 * holds at most two pages in memory. Even these are dropped if the pages of all subscriptions take too much memory
 * (page-budget.ts).
 *
 * A subscription works in rounds: find the current end; read pages up to there and deliver them; send the notices that
 * are due (`caughtUp`, `checkpoint`); wait. Before it looks for the end, it takes a ticket, which fires when an event
 * for this subscription is applied (wakeups.ts). Until the ticket fires, all newly applied events are irrelevant to
 * this subscription, so it skips them without reading them. A filtered subscription therefore costs nothing while no
 * events match. It still sends checkpoints, and continues at the event that fires its ticket.
 *
 * `caughtUp` is sent when the subscription reaches a fixed target: the end as it was when the subscription began or
 * last fell behind. The target is fixed because the subscription might never reach a moving end. Once there, the
 * subscription counts as caught up while no more than `fellBehindEvents` events are waiting for it.
 *
 * This node may lag behind when the subscription begins. So the first target is only chosen once the node has
 * everything that was acknowledged before the subscription began (`untilCurrent`). Events are delivered in the
 * meantime, but only up to the first event with personal data, because its subject may already have been forgotten.
 */
import { hasSubject, type EventFilter, type StoredRecord } from '@synod/event-record'
import { untilAborted, within } from '@synod/scheduler'
import type { Ticket } from '../machine/wakeups.ts'
import type { CheckpointClock } from './checkpoint-clock.ts'
import type { EventIndex } from '../machine/event-machine.ts'
import type { EventLimits } from '../limits/event-limits.ts'
import type { EventReader, ScanResult } from '../read/event-reader.ts'
import type { SubscriptionMessage } from '../event-store.ts'
import { EventStoreError, tombstoned } from '../event-store-error.ts'
import { PageAhead, type Delivery, type PageBudget, type PageSource } from './page-budget.ts'
import type { StreamState } from '../machine/stream-state.ts'
import { pageCost, type TurnBudget } from '../turn-budget.ts'

export interface SubscriptionRange {
  /** If undefined, the subscription is for all streams. */
  readonly stream?: string | undefined
  /** A filter as `checkFilter` returns it. Only set if there is no `stream`. If undefined, every event passes. */
  readonly filter?: EventFilter | undefined
  /** The first revision or position to deliver. It either exists already, or is the next one to be appended. */
  readonly from: number
  /**
   * The subscription has nothing to deliver at or before this position, so its first checkpoint is never lower. The
   * node has already applied the position.
   */
  readonly considered: number
}

/** The objects that all subscriptions of a node share. */
export interface SubscriptionParts {
  readonly index: EventIndex
  readonly reader: EventReader
  readonly budget: PageBudget
  readonly turns: TurnBudget
  readonly clock: CheckpointClock
  readonly limits: EventLimits
}

/** See the options of the same names in SubscribeOptions. */
interface ReaderRoom {
  readonly room: () => number | Promise<number>
  readonly releaseRoom: (() => void) | undefined
}

interface End {
  /** The stream's last revision (-1 if there is no such stream), or the head if the subscription is for all streams. */
  readonly last: number
  /** The last position across all streams. It is read just before `last` is read. */
  readonly head: number
}

const nothing: readonly StoredRecord[] = []
/**
 * How long a subscription may withhold personal data while it is unknown whether this node is up to date. After that,
 * the subscription fails. This limit is longer than `cutOffMs` (read-barrier.ts).
 */
const withheldMsMax = 30_000

export class Subscription {
  readonly #parts: SubscriptionParts
  readonly #range: SubscriptionRange
  readonly #client: ReaderRoom
  readonly #signal: AbortSignal
  readonly #leaveClock: () => void
  readonly #resume = (): void => this.#wake?.()
  readonly #onFired = (): void => {
    this.#hasFired = true
    this.#resume()
  }
  readonly #onAbort = (): void => {
    // Unregister from the checkpoint clock now, because `close` is only called if the reader asks for another message.
    this.#leaveClock()
    this.#resume()
  }
  #phase: 'findEnd' | 'page' | 'report' | 'wait' = 'findEnd'
  #wake: (() => void) | undefined
  #ticket: Ticket | undefined
  #hasFired = false
  /** The most recent end that `#findEnd` found. */
  #end: End = { last: -1, head: 0 }
  #delivery: Delivery | undefined
  readonly #ahead: PageAhead
  /** The pending call of the reader's `room` function. Undefined if there is none. */
  #pendingRoom: Promise<number> | undefined
  readonly #outbox: SubscriptionMessage[] = []
  /** The cursor: the first revision or position that was neither delivered nor skipped. */
  #next: number
  /** The last position that the subscription has considered. Every event up to here was either delivered or skipped. */
  #considered: number
  #checkpointed: number
  #hasSentCheckpoint = false
  #isCheckpointDue = false
  /**
   * True if everything up to the end has been delivered and reported, and the subscription is waiting for its ticket to
   * fire.
   */
  #isIdle = false
  /**
   * The revision or position that the cursor must pass for the subscription to count as caught up. Undefined once it
   * has caught up. `Infinity` until the first target is chosen.
   */
  #target: number | undefined = Infinity
  #isCurrent = false
  /** The revision or position of the first event with personal data that was read before `untilCurrent` resolved. */
  #withheldFrom = Infinity

  /**
   * `untilCurrent` resolves when this node has applied everything that was acknowledged before the subscription began.
   * It also resolves if the node is unable to check this.
   */
  constructor(parts: SubscriptionParts, range: SubscriptionRange, client: ReaderRoom, signal: AbortSignal, untilCurrent: Promise<unknown>) {
    this.#parts = parts
    this.#ahead = new PageAhead(parts.budget)
    this.#range = range
    this.#client = client
    this.#signal = signal
    this.#next = range.from
    this.#considered = range.considered
    this.#checkpointed = range.considered
    this.#leaveClock = parts.clock.enter(this)
    signal.addEventListener('abort', this.#onAbort)
    void untilCurrent.then(() => {
      this.#isCurrent = true
      this.#resume()
    })
  }

  /** The position of the last checkpoint that was sent. */
  get checkpointed(): number {
    return this.#checkpointed
  }

  checkpointDue(): void {
    this.#isCheckpointDue = true
    if (this.#isIdle) this.#resume()
  }

  /**
   * Returns the next message synchronously, if one is available. This avoids creating a promise for each event of a
   * page.
   */
  ready(): SubscriptionMessage | undefined {
    if (this.#signal.aborted) return undefined
    if (this.#outbox.length > 0) return this.#outbox.shift()
    const { held } = this.#delivery ?? {}
    while (held?.hasMore === true && this.#pendingRoom === undefined) {
      const room = this.#client.room()
      if (typeof room === 'number') {
        const events = this.#moveCursorPast(held.take(room))
        if (events.length > 0) return { kind: 'events', events }
      } else this.#pendingRoom = room
    }
    return undefined
  }

  /**
   * Waits for the next message. Call it when `ready` returns nothing, and never while another call is pending. Resolves
   * with undefined if the subscription was aborted.
   */
  async next(): Promise<SubscriptionMessage | undefined> {
    while (!this.#signal.aborted) {
      const message = this.ready()
      if (message !== undefined) return message
      switch (this.#phase) {
        case 'findEnd':
          await this.#findEnd()
          break
        case 'page': {
          const delivery = this.#delivery
          const events =
            delivery === undefined
              ? await this.#deliver()
              : this.#pendingRoom === undefined
                ? this.#finish(delivery)
                : await this.#more(delivery, this.#pendingRoom)
          if (events.length > 0 && !this.#signal.aborted) return { kind: 'events', events }
          break
        }
        case 'report':
          this.#report()
          break
        case 'wait':
          await this.#wait()
      }
    }
    return undefined
  }

  close(): void {
    this.#signal.removeEventListener('abort', this.#onAbort)
    this.#leaveClock()
    this.#ticket?.cancel()
    this.#delivery?.held.release()
    this.#delivery = undefined
    this.#ahead.drop()
  }

  get #mustChooseFirst(): boolean {
    // @fault caught-up-with-a-lagging-node
    return this.#isCurrent && this.#target === Infinity
  }

  async #findEnd(): Promise<void> {
    const choosesFirst = this.#mustChooseFirst
    // Take the ticket before looking for the end. If an event is applied between finding the end and starting to wait,
    // the ticket still fires.
    this.#takeTicket()
    const { stream } = this.#range
    const { tail, streams, visibility } = this.#parts.index
    // Read the head before the stream's state. An event that is applied between the two reads is then above `head`, so
    // it is not wrongly marked as considered.
    const { head } = tail
    // `get` saves an `await` if the stream is in memory, as it always is after a new event has woken the subscription.
    const state = stream === undefined ? undefined : (streams.get(stream) ?? (await streams.find(stream)))
    if (state?.isTombstoned === true) throw tombstoned(state.name)
    const last = state?.revision ?? head
    if (state !== undefined && !visibility.hidesNothing) {
      const firstVisible = await this.#parts.reader.firstVisible(state)
      this.#next = Math.max(this.#next, Math.min(last + 1, firstVisible))
    }
    this.#end = { last, /* @fault subscription-claims-what-it-has-not-seen */ head }
    const waiting = last - this.#next + 1
    if (choosesFirst) this.#target = last
    else if (this.#target === undefined && waiting > this.#parts.limits.fellBehindEvents) {
      this.#target = last
      this.#outbox.push({ kind: 'fellBehind', position: this.#considered, lag: waiting })
    }
    this.#phase = waiting > 0 ? 'page' : 'report'
  }

  /**
   * Takes a new ticket if the previous one has fired. Also skips the events that are already known to be irrelevant to
   * this subscription.
   */
  #takeTicket(): void {
    const { wakeups, tail } = this.#parts.index
    const { stream } = this.#range
    const ticket = this.#ticket
    if (this.#isIdle && stream === undefined) this.#next = Math.max(this.#next, ticket?.position ?? tail.head + 1)
    this.#isIdle = false
    this.#hasFired = false
    if (ticket !== undefined && ticket.position === undefined) return
    ticket?.cancel()
    this.#ticket = wakeups.ticket(this.#range, this.#onFired)
  }

  /** Returns the first events of the next page. */
  async #deliver(): Promise<readonly StoredRecord[]> {
    const { index, budget, turns, limits } = this.#parts
    const { stream } = this.#range
    if (this.#isWithheld(this.#next)) await this.#waitUntilCurrent()
    const turn = turns.spend(pageCost + Math.min(this.#end.last - this.#next + 1, limits.subscriptionPageEventsMax))
    if (turn !== undefined) await turn
    if (this.#signal.aborted) return nothing
    // Wait until the reader has room before reading the page. This avoids holding a page for a reader that is not
    // consuming events.
    const room = this.#client.room()
    const bytesMax = typeof room === 'number' ? room : await untilAborted(this.#signal, room, 0)
    if (this.#signal.aborted) return nothing
    const state = stream === undefined ? undefined : (index.streams.get(stream) ?? (await index.streams.find(stream)))
    // With `maxCount`, appends during the waits above may have hidden all events up to the old end. So move the end
    // forward to include the new events.
    if (state?.retention.metadata.maxCount !== undefined) this.#end = { ...this.#end, last: state.revision }
    // At the end of the log, no page is read ahead. `reading` is then undefined, which saves an `await`.
    const reading = this.#ahead.take(this.#next)
    const ahead = reading && (await reading)
    if (ahead !== undefined) {
      this.#delivery = ahead
      this.#readAhead(state, ahead.next)
      // If the page's events have been dropped from memory, this returns no events, and the page is read again.
      return this.#moveCursorPast(ahead.held.take(bytesMax))
    }
    const held = await budget.take(this.#source(state, this.#next), this.#signal)
    if (held === undefined) return nothing
    this.#delivery = { held, next: this.#next }
    const { events, next } = await this.#page(state, this.#next)
    this.#delivery = { held, next }
    const first = held.fill(events, bytesMax)
    this.#readAhead(state, next)
    return this.#moveCursorPast(first)
  }

  /** Starts reading ahead the page that begins at `from`, but only if that page has to be read from storage. */
  #readAhead(state: StreamState | undefined, from: number): void {
    if (from > this.#end.last || this.#isWithheld(from)) return
    if (this.#source(state, from) === 'store') this.#ahead.begin(from, () => /* @fault personal-data-read-ahead */ this.#page(state, from))
  }

  /** Returns the next events of the page, once the reader has room for them. */
  async #more({ held }: Delivery, room: Promise<number>): Promise<readonly StoredRecord[]> {
    held.finishTaken()
    const bytesMax = await untilAborted(this.#signal, room, 0)
    this.#pendingRoom = undefined
    return this.#signal.aborted ? nothing : this.#moveCursorPast(held.take(bytesMax))
  }

  /** Releases the current page, and advances the cursor past it if all its events were delivered. */
  #finish({ held, next }: Delivery): readonly StoredRecord[] {
    held.release()
    this.#client.releaseRoom?.()
    this.#delivery = undefined
    // If the end of a stream's page was hidden, newer events may have replaced it, or the stream may have been
    // tombstoned. So look at the stream again. Sending `caughtUp` now could make the stream seem empty.
    this.#phase = this.#range.stream !== undefined && !held.isEvicted && this.#next < next ? 'findEnd' : 'report'
    // Move the cursor past the page only if all its events were delivered. If the page was dropped from memory before
    // that, the remaining events are read again.
    if (!held.isEvicted) this.#next = Math.max(this.#next, next)
    if (this.#range.stream === undefined) this.#considered = Math.max(this.#considered, this.#next - 1)
    return nothing
  }

  #moveCursorPast(events: readonly StoredRecord[]): readonly StoredRecord[] {
    const last = events.at(-1)
    if (last === undefined) return nothing
    this.#next = this.#placeOf(last) + 1
    this.#considered = last.position
    return events
  }

  #placeOf({ position, revision }: StoredRecord): number {
    return this.#range.stream === undefined ? position : revision
  }

  /** Puts the notices that are due at the end of a round into the outbox. */
  #report(): void {
    const { last, head } = this.#end
    const hasReached = this.#next > last
    this.#phase = hasReached ? 'wait' : 'findEnd'
    if (hasReached) this.#considered = Math.max(this.#considered, head)
    if (this.#target !== undefined && this.#next > this.#target) {
      this.#target = undefined
      this.#outbox.push({ kind: 'caughtUp', position: this.#considered })
      this.#isCheckpointDue = true
    }
    this.#reportCheckpoint()
    this.#isIdle = hasReached
  }

  #reportCheckpoint(): void {
    // A subscription that starts at a revision has no position until it has delivered an event or reached the end. If
    // it sent position 0 as a checkpoint, the subscriber would resume at the beginning of the stream.
    if (this.#considered === 0 && this.#range.stream !== undefined && this.#range.from > 0) return
    const isDue = this.#isCheckpointDue || this.#considered - this.#checkpointed >= this.#parts.limits.checkpointEventsMax
    this.#isCheckpointDue = false
    if (!isDue || (this.#considered <= this.#checkpointed && this.#hasSentCheckpoint)) return
    this.#hasSentCheckpoint = true
    this.#checkpointed = this.#considered
    this.#outbox.push({ kind: 'checkpoint', position: this.#considered })
  }

  /**
   * Waits until an event for this subscription is applied or a checkpoint is due. The wait also ends when
   * `untilCurrent` resolves, because the subscription can then choose the position at which it will send `caughtUp`.
   */
  async #wait(): Promise<void> {
    if (!this.#hasFired && !this.#mustChooseFirst && !this.#isCheckpointDue) await this.#sleep()
    if (this.#isCheckpointDue) {
      // The subscription can skip all events before the one that fired the ticket, because none of them is for it.
      // @fault checkpoint-beyond-a-match
      const passed = this.#ticket?.position === undefined ? this.#parts.index.tail.head : this.#ticket.position - 1
      this.#considered = Math.max(this.#considered, passed)
      this.#reportCheckpoint()
    }
    if (this.#hasFired || this.#mustChooseFirst) this.#phase = 'findEnd'
  }

  #isWithheld(place: number): boolean {
    return !this.#isCurrent && place >= this.#withheldFrom
  }

  /**
   * Waits until this node is up to date, but fails after `withheldMsMax`. A node without a vote may never find out
   * whether it is up to date.
   */
  async #waitUntilCurrent(): Promise<void> {
    const { scheduler } = this.#parts.index
    await within(scheduler, withheldMsMax, async (late) => {
      while (!this.#isCurrent && !this.#signal.aborted) {
        if (late.aborted)
          throw new EventStoreError(
            'unavailable',
            'this node may lag behind, so it cannot deliver personal data: subscribe at another node',
          )
        await untilAborted(late, this.#sleep(), undefined)
      }
    })
  }

  /** Resolves at the next call of `#resume`. */
  #sleep(): Promise<void> {
    return new Promise((resolve) => (this.#wake = resolve))
  }

  /** Returns whether the page that starts at `from` is read from memory or from storage. */
  #source(state: StreamState | undefined, from: number): PageSource {
    const { tail, postings } = this.#parts.index
    const first =
      state?.firstRecentRevision ?? (this.#range.filter === undefined ? tail.first : Math.max(tail.first, postings.flushedPosition + 1))
    return from >= first ? 'memory' : 'store'
  }

  /** Reads a page. While this node may lag behind, the page ends before the first event with personal data. */
  async #page(state: StreamState | undefined, from: number): Promise<ScanResult> {
    const page = await this.#scan(state, from)
    const at = /* @fault lagging-node-delivers-personal-data */ this.#isCurrent
      ? -1
      : page.events.findIndex(({ record }) => hasSubject(record))
    if (at < 0) return page
    this.#withheldFrom = this.#placeOf(page.events[at]!)
    return { events: page.events.slice(0, at), next: this.#withheldFrom }
  }

  /**
   * Reads a page, going no further than the end that `#findEnd` last found. Depending on the subscription, the page
   * contains the events of one stream, all events, or the events that pass the filter.
   */
  #scan(state: StreamState | undefined, from: number): Promise<ScanResult> {
    const { limits, budget, reader } = this.#parts
    const { subscriptionPageEventsMax: limit, subscriptionPageBytesMax, scanEventsMax: scanMax } = limits
    const { filter } = this.#range
    const { last } = this.#end
    const bytesMax = Math.min(subscriptionPageBytesMax, budget.share)
    if (filter !== undefined) return reader.filtered(filter, { from, to: last, backward: false, bytesMax, limit, scanMax })
    const to = Math.min(last, from + limit - 1)
    if (state === undefined) return reader.all({ from, to, backward: false, bytesMax, limit, scanMax: limit })
    return reader.stream(state, { from, to, backward: false, bytesMax })
  }
}

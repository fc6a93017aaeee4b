/**
 * An iterator over the events of a read. It requests the next page when half of the current one has been taken. So it
 * holds at most two pages, and little is wasted if the reader stops early. The next page begins after the last event of
 * the previous one, or, for a filtered read, after the last position that the node scanned. Events or pages that are
 * out of order are an error.
 */
import type { Page, PageParameters } from '@synod/client-protocol'
import { describePlace, type StoredRecord } from '@synod/event-record'
import { abortable } from './abortable.ts'
import { ProtocolViolationError } from './client-error.ts'
import type { Dispatcher } from './dispatcher.ts'
import type { EventCodec } from './event-codec.ts'
import type { RecordedEvent } from './event-types.ts'
import type { PageRequest } from './page-request.ts'

/** The maximum number of events requested in one page. */
const pageEventsMax = 1024
/**
 * The size of the first page. It is smaller than later pages, so that a reader that wants only a few events does not
 * have to wait for a large page.
 */
const firstPageEvents = 256

/**
 * A read of any number of pages. `limit` is the maximum number of stored events that the caller gets. A limit of
 * Infinity reads to the end.
 */
export interface ReadRange extends PageParameters {
  readonly signal: AbortSignal | undefined
  /** Called with each event that the client leaves out, in its stored form. */
  readonly onLeftOut?: ((event: RecordedEvent) => void) | undefined
}

export class EventReading implements AsyncIterator<RecordedEvent, undefined, undefined> {
  readonly #range: ReadRange
  readonly #codec: EventCodec
  readonly #dispatcher: Dispatcher
  /**
   * Returns the number by which the read is ordered: an event's revision when reading a stream, and its position when
   * reading all events.
   */
  readonly #place: (stored: StoredRecord) => number
  /** 1 for a forward read, and -1 for a backward read. */
  readonly #step: number
  /** Events that were decoded but not taken yet. A stored event can become several events. */
  readonly #decoded: RecordedEvent[] = []
  #page: readonly StoredRecord[] = []
  #at = 0
  /** The last revision or position that the received pages cover. Undefined before the first page. */
  #reached: number | undefined
  /**
   * The position that a node must have applied before it sends the next page. Otherwise, a lagging node could leave a
   * gap.
   */
  #atLeast: number | undefined
  /** Whether the node said that there are no more events. */
  #isAtEnd = false
  /** The page that was requested and has not been received yet. */
  #requested: PageRequest | undefined
  /** The maximum number of events in the requested page. */
  #requestedMax = 0
  /**
   * How many more stored events the caller wants, beyond those already received. Received events that were skipped do
   * not count towards the limit.
   */
  #left: number
  #leftOut = 0
  #taken = 0
  #isOver = false

  constructor(range: ReadRange, codec: EventCodec, dispatcher: Dispatcher) {
    this.#range = range
    this.#codec = codec
    this.#dispatcher = dispatcher
    this.#step = range.direction === 'forward' ? 1 : -1
    this.#left = range.limit
    this.#atLeast = range.atLeast
    this.#place = range.stream === undefined ? ({ position }) => position : ({ revision }) => revision
  }

  /**
   * The last revision or position that the read covers so far. This includes the events that the client leaves out, and
   * those that the node has skipped because they do not match the filter.
   */
  get reached(): bigint | undefined {
    return this.#reached === undefined ? undefined : BigInt(this.#reached)
  }

  /** Whether everything available has been received. */
  get isAtEnd(): boolean {
    return this.#isAtEnd
  }

  async next(): Promise<IteratorResult<RecordedEvent, undefined>> {
    try {
      for (;;) {
        const value = this.#decoded.shift()
        if (value !== undefined) return { done: false, value }
        if (this.#isOver) return { done: true, value: undefined }
        this.#range.signal?.throwIfAborted()
        const stored = this.#page[this.#at]
        if (stored === undefined) {
          await this.#awaitNextPage()
          continue
        }
        this.#at++
        if (this.#at * 2 >= this.#page.length) this.#requestNextPage()
        const decoded = this.#codec.decode(stored, this.#range.filter)
        const events = decoded instanceof Promise ? await abortable(decoded, this.#range.signal) : decoded
        this.#decoded.push(...(this.#step > 0 ? events : events.toReversed()))
        // A stored event counts towards the limit only if the caller gets at least one event from it.
        if (events.length === 0) {
          this.#left++
          this.#leftOut++
          this.#range.onLeftOut?.(this.#codec.decodeAsStored(stored))
        } else if (++this.#taken === this.#range.limit) this.#stopAfter(stored)
      }
    } catch (error) {
      this.#end()
      throw error
    }
  }

  return(): Promise<IteratorResult<RecordedEvent, undefined>> {
    this.#decoded.length = 0
    this.#end()
    return Promise.resolve({ done: true, value: undefined })
  }

  #requestNextPage(): void {
    if (this.#requested !== undefined || this.#left <= 0 || this.#isOver || this.#isAtEnd) return
    const { stream, filter, signal } = this.#range
    const reached = this.#reached
    const from = reached === undefined ? this.#range.from : reached + this.#step
    // Stop if a backward read has already reached the first event.
    if (reached !== undefined && from! < (stream === undefined ? 1 : 0)) return
    // If many events are being skipped, request larger pages, so that each page still yields enough events.
    const limit = Math.min(Math.max(this.#left, this.#leftOut), reached === undefined ? firstPageEvents : pageEventsMax)
    this.#requestedMax = limit
    const parameters = { ...this.#range, filter: filter && this.#codec.upcasting.widen(filter), from, limit, atLeast: this.#atLeast }
    this.#requested = this.#dispatcher.read(parameters, signal)
    // Prevent an unhandled rejection. The reader still gets the error when it needs this page. If it stops reading
    // before then, the error does not matter.
    this.#requested.promise.catch(() => undefined)
  }

  async #awaitNextPage(): Promise<void> {
    this.#requestNextPage()
    const requested = this.#requested
    if (requested === undefined) return this.#end()
    const page = await requested.promise.catch((error: unknown) => {
      if (this.#requested === requested) throw error
    })
    // The read has ended in the meantime, or a concurrent call of next() has already taken this page.
    if (page === undefined || this.#requested !== requested) return
    this.#requested = undefined
    const { events } = page
    if (events.length > this.#requestedMax)
      throw new ProtocolViolationError(`a node answered a read of at most ${this.#requestedMax} events with ${events.length}`)
    for (const stored of events) this.#follow(stored)
    this.#reach(page)
    this.#page = events
    this.#at = 0
    this.#left -= events.length
  }

  /** Checks that an event of the new page comes after the previous event, and records it as the last event received. */
  #follow(stored: StoredRecord): void {
    const { stream, direction } = this.#range
    const place = this.#place(stored)
    const before = this.#reached
    const isAfter = before === undefined || (place - before) * this.#step > 0
    if (!isAfter || (stream !== undefined && stored.stream !== stream)) {
      throw new ProtocolViolationError(
        `a node answered a ${direction} read with ${describePlace(stored)}, position ${stored.position}, which is out of order`,
      )
    }
    this.#reached = place
  }

  /** Notes where the page ends, so that the next one begins there. */
  #reach({ events, considered, isEnd }: Page): void {
    this.#isAtEnd = isEnd
    this.#atLeast = Math.max(this.#atLeast ?? 0, considered ?? 0, ...events.map(({ position }) => position))
    if (considered === undefined) return
    const { direction } = this.#range
    const before = this.#reached
    const wentBack = before !== undefined && (considered - before) * this.#step < 0
    // Reject an empty page that makes no progress. Otherwise the client would request the same page forever.
    const madeNoProgress = before === considered && events.length === 0 && !isEnd
    if (wentBack || madeNoProgress) {
      throw new ProtocolViolationError(
        `a node answered a ${direction} query with ${considered} as the last position considered, after ${before}`,
      )
    }
    this.#reached = considered
  }

  /** Ends the read because the caller has as many events as it wanted. The page may have more. */
  #stopAfter(stored: StoredRecord): void {
    if (this.#at < this.#page.length) {
      this.#isAtEnd = false
      this.#reached = this.#place(stored)
    }
    this.#end()
  }

  #end(): void {
    this.#isOver = true
    this.#page = []
    // Cancel the request. No error object is needed, because `#awaitNextPage` ignores the failure of a request that is
    // no longer wanted.
    this.#requested?.fail(undefined)
    this.#requested = undefined
  }
}

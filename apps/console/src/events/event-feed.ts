/**
 * Supplies the events that the console shows in an event list. Reads the newest events backward, and then adds new
 * events as they arrive. If the user has paused the list or scrolled down, the list does not move, and new events are
 * only counted until the user resumes it.
 */
import { StreamNotFoundError, StreamTombstonedError } from '@synod/client'
import { messageOf } from '@synod/codec'
import { jsonIncludes } from '../parts/json-text.ts'
import { pause } from '../parts/pause.ts'
import { client, type StoredEvent } from '../store.ts'
import { toFilter, type EventCriteria } from './event-criteria.ts'
import { charactersMax, EventWindow, sizeOf } from './event-window.ts'

const pageEvents = 200
/** A text search reads at most this many events, and then waits for the user to ask for more. */
const searchedEvents = 20_000
/**
 * If the page falls more than this many events behind, it skips ahead to the newest ones instead of showing them all.
 */
const lagMax = 20_000n
const redrawMilliseconds = 100
/** After working for this long, the feed yields, so that the browser can draw and respond to the user. */
const turnMilliseconds = 10
const retryMilliseconds = 1000

export class EventFeed {
  readonly #criteria: EventCriteria
  readonly #onChange: () => void
  readonly #stopping = new AbortController()
  #live = new EventWindow()
  #still: EventWindow | undefined
  #redraw: ReturnType<typeof setTimeout> | undefined
  #turnBegan = 0
  /**
   * The position of the newest event when the list was loaded. Reads wait until their node has reached this position,
   * because a node that is behind would leave a gap in the list.
   */
  #atLeast = 0n
  #received = 0
  #rate = { at: performance.now(), received: 0, perSecond: 0 }
  /** The number of events that have arrived since the list stopped moving. */
  missed = 0
  /** The number of events that are not in the list because they arrived faster than the page could read them. */
  skipped = 0n
  isReading = false
  isFollowing = false
  /** Whether the stream was deleted for good. It cannot be read again, so the feed has ended. */
  isTombstoned = false
  /** Whether the first page has been read. */
  isLoaded = false
  problem: string | undefined

  constructor(criteria: EventCriteria, onChange: () => void) {
    this.#criteria = criteria
    this.#onChange = onChange
  }

  get events(): EventWindow {
    return this.#still ?? this.#live
  }

  get isStill(): boolean {
    return this.#still !== undefined
  }

  /** New events per second, over the last second or more. */
  get rate(): number {
    const seconds = (performance.now() - this.#rate.at) / 1000
    if (seconds >= 1) {
      this.#rate = {
        at: performance.now(),
        received: this.#received,
        perSecond: Math.round((this.#received - this.#rate.received) / seconds),
      }
    }
    return this.#rate.perSecond
  }

  start(): void {
    void this.#run()
  }

  stop(): void {
    clearTimeout(this.#redraw)
    this.#stopping.abort()
  }

  /** Pauses the list, so that new events do not change it. */
  hold(): void {
    if (this.#still !== undefined) return
    this.#still = this.#live.copy()
    this.missed = 0
    this.#onChange()
  }

  /** Shows the newest events again. */
  resume(): void {
    if (this.#still === undefined) return
    this.#still = undefined
    this.#onChange()
  }

  /** Adds older events at the end of the list. */
  async readOlder(): Promise<void> {
    if (this.isReading || !this.isLoaded || this.events.isComplete || this.events.isFull) return
    this.hold()
    const { events } = this
    const end = events.searchedDownTo ?? this.#placeOf(events.oldest)
    if (end === undefined || end <= this.#firstPlace) events.isComplete = true
    else await this.#attempt(() => this.#readBackward(events, end - 1n))
    this.#onChange()
  }

  get #firstPlace(): bigint {
    return this.#criteria.stream === undefined ? 1n : 0n
  }

  #placeOf(event: StoredEvent | undefined): bigint | undefined {
    return this.#criteria.stream === undefined ? event?.position : event?.revision
  }

  async #run(): Promise<void> {
    const { signal } = this.#stopping
    while (!signal.aborted && !this.isTombstoned) {
      await this.#attempt(() => this.#loadAndFollow(signal))
      this.isFollowing = false
      if (this.#criteria.before !== undefined && this.isLoaded) return
      this.#onChange()
      if (this.problem !== undefined) await pause(retryMilliseconds)
    }
  }

  /** Runs a step. If it fails, remembers the reason. */
  async #attempt(step: () => Promise<void>): Promise<void> {
    try {
      await step()
      this.problem = undefined
    } catch (error) {
      if (error instanceof StreamTombstonedError) this.isTombstoned = true
      if (!this.#stopping.signal.aborted) this.problem = messageOf(error)
    }
  }

  async #loadAndFollow(signal: AbortSignal): Promise<void> {
    const { stream, before } = this.#criteria
    const { end, position = 0n } = await this.#findEnd()
    this.#atLeast = position
    const live = new EventWindow()
    live.isComplete = end < this.#firstPlace
    if (!live.isComplete) await this.#readBackward(live, before === undefined || before > end ? end : before)
    this.#live = live
    if (!this.isLoaded && this.isStill) this.#still = live.copy()
    this.isLoaded = true
    this.problem = undefined
    this.isFollowing = before === undefined
    this.#onChange()
    if (before !== undefined) return
    const where = stream === undefined ? { filter: toFilter(this.#criteria) } : { stream }
    for await (const message of client.subscribe({ ...where, from: end + 1n, signal })) {
      if (message.kind === 'fellBehind' && message.lag > lagMax) {
        this.skipped += message.lag
        return
      }
      if (message.kind === 'event') this.#add(message.event)
      await this.#yieldIfDue()
    }
  }

  #add(event: StoredEvent): void {
    if (!this.#matches(event)) return
    this.#live.addNewest(event)
    this.#received++
    if (this.#still !== undefined) this.missed++
    this.#redraw ??= setTimeout(() => {
      this.#redraw = undefined
      this.#onChange()
    }, redrawMilliseconds)
  }

  /**
   * Finds the end of the list. `end` is the last revision if the list shows one stream, and otherwise the last
   * position. If there are no events, the last revision is -1 and the last position is 0. `position` is the position of
   * the last visible event.
   */
  async #findEnd(): Promise<{ readonly end: bigint; readonly position?: bigint | undefined }> {
    const { stream } = this.#criteria
    const { signal } = this.#stopping
    if (stream === undefined) {
      for await (const { position } of client.readAll({ direction: 'backward', limit: 1, consistency: 'local', signal }))
        return { end: position, position }
      return { end: 0n }
    }
    try {
      const { lastRevision, lastEvent } = await client.streamInfo(stream, { consistency: 'local', signal })
      return { end: lastRevision, position: lastEvent?.position }
    } catch (error) {
      if (error instanceof StreamNotFoundError) return { end: -1n }
      throw error
    }
  }

  /** Adds a page of older events, starting at the revision or position `from`. */
  async #readBackward(events: EventWindow, from: bigint): Promise<void> {
    const { stream, text } = this.#criteria
    const options = { from, direction: 'backward', consistency: 'local', atLeast: this.#atLeast, signal: this.#stopping.signal } as const
    const limited = { ...options, limit: text === '' ? pageEvents : searchedEvents }
    const found: StoredEvent[] = []
    let read = 0
    let characters = 0
    const isPageFull = (): boolean => found.length === pageEvents || characters >= charactersMax
    this.isReading = true
    this.#onChange()
    try {
      const source =
        stream === undefined ? client.readAll({ ...limited, filter: toFilter(this.#criteria) }) : client.readStream(stream, limited)
      for await (const event of source) {
        read++
        events.searchedDownTo = this.#placeOf(event)
        if (this.#matches(event)) {
          found.push(event)
          characters += sizeOf(event)
        }
        if (isPageFull()) break
        await this.#yieldIfDue()
      }
    } catch (error) {
      // Retention may have hidden all events of the stream.
      if (!(error instanceof StreamNotFoundError)) throw error
    } finally {
      this.isReading = false
      // Keep the events that were found, even after a failure. The next read continues below `searchedDownTo`, so it
      // would not find them again.
      events.addOlder(found)
    }
    events.isComplete = read < limited.limit && !isPageFull()
  }

  #matches({ data, metadata }: StoredEvent): boolean {
    const { text } = this.#criteria
    return text === '' || [data, metadata].some((payload) => typeof payload === 'string' && jsonIncludes(payload, text))
  }

  async #yieldIfDue(): Promise<void> {
    if (performance.now() - this.#turnBegan < turnMilliseconds) return
    await pause(0)
    this.#turnBegan = performance.now()
  }
}

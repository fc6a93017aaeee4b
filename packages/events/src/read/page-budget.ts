/**
 * Limits the memory that all subscriptions of a node take together. A page is a copy of what the log has, so it can be
 * dropped and read again: above `subscriptionBytesMax`, the page whose reader has taken nothing for the longest time is
 * dropped. The events that a reader is working on cannot be dropped. If these alone exceed the budget, a subscription
 * has to wait before it reads a page, until another subscription moves on or ends. The more pages there are, the fewer
 * bytes are read into each, so that dropping stays rare.
 *
 * Pages that are still being read are not counted yet. At most `storeReadsMax` pages are read from storage at a time,
 * and others wait their turn. Pages from memory are available at once, so they do not wait.
 */
import type { RecordedEvent } from '../event-store.ts'

/**
 * The maximum number of pages that are read from storage at the same time. More reads would only keep their rows in
 * memory while they wait for a connection of the read side.
 */
const storeReadsMax = 16
/** The approximate memory that an event takes in addition to its record. */
const eventBytes = 256

export type PageSource = 'memory' | 'store'

export class PageBudget {
  readonly #bytesMax: number
  readonly #pages = new Set<HeldPage>()
  /** The pages that can be dropped. The one whose reader has taken nothing for the longest time comes first. */
  readonly #evictable = new Set<HeldPage>()
  readonly #waiting = { memory: new Set<() => void>(), store: new Set<() => void>() }
  #bytes = 0
  #storeReads = 0
  #evicted = 0

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax
  }

  /**
   * Resolves with a page to fill when it is this reader's turn. The reader must release the page in any case. Resolves
   * with undefined if aborted.
   */
  async take(source: PageSource, signal: AbortSignal): Promise<HeldPage | undefined> {
    if (signal.aborted) return undefined
    if (this.#admits(source)) return this.#begin(source)
    const { promise, resolve } = Promise.withResolvers<HeldPage | undefined>()
    const admit = (): void => resolve(this.#begin(source))
    const leave = (): void => {
      if (this.#waiting[source].delete(admit)) resolve(undefined)
    }
    this.#waiting[source].add(admit)
    signal.addEventListener('abort', leave)
    try {
      return await promise
    } finally {
      signal.removeEventListener('abort', leave)
    }
  }

  /**
   * Returns a page to read from storage before its reader needs it. Returns undefined unless at least half of the
   * memory budget is free and fewer than half of the allowed storage reads are running.
   */
  takeAhead(): HeldPage | undefined {
    return this.#bytes * 2 <= this.#bytesMax && this.#storeReads * 2 < storeReadsMax ? this.#begin('store') : undefined
  }

  counters(): Readonly<Record<string, number>> {
    const pagesWaiting = this.#waiting.memory.size + this.#waiting.store.size
    return { pages: this.#pages.size, pagesWaiting, pageBytes: this.#bytes, pageBytesMax: this.#bytesMax, pagesLetGo: this.#evicted }
  }

  /** How many bytes one page may have at the moment. */
  get share(): number {
    return Math.max(1, Math.floor(this.#bytesMax / Math.max(1, this.#pages.size)))
  }

  #admits(source: PageSource): boolean {
    return this.#bytes <= this.#bytesMax && (source === 'memory' || this.#storeReads < storeReadsMax)
  }

  #begin(source: PageSource): HeldPage {
    let isReading = source === 'store'
    if (isReading) this.#storeReads++
    const page: HeldPage = new HeldPage((bytes) => {
      if (isReading) this.#storeReads--
      isReading = false
      this.#changed(page, bytes)
    })
    this.#pages.add(page)
    return page
  }

  #changed(page: HeldPage, bytes: number): void {
    this.#bytes += bytes
    this.#evictable.delete(page)
    if (page.isReleased) this.#pages.delete(page)
    else if (page.hasMore) this.#evictable.add(page)
    for (const oldest of this.#evictable) {
      if (this.#bytes <= this.#bytesMax) break
      this.#evictable.delete(oldest)
      this.#bytes -= oldest.evict()
      this.#evicted++
    }
    for (const source of ['memory', 'store'] as const) {
      for (const admit of this.#waiting[source]) {
        if (!this.#admits(source)) break
        this.#waiting[source].delete(admit)
        admit()
      }
    }
  }
}

/** A page that belongs to one reader. */
export class HeldPage {
  /** Called with the change in bytes when the page is filled, whenever events are taken, and when it is released. */
  readonly #onChange: (bytes: number) => void
  #events: readonly RecordedEvent[] = []
  #taken = 0
  #inHand: readonly RecordedEvent[] = []
  #bytes = 0
  #isReleased = false

  constructor(onChange: (bytes: number) => void) {
    this.#onChange = onChange
  }

  get isReleased(): boolean {
    return this.#isReleased
  }

  /** True if there are events that have not been taken yet. */
  get hasMore(): boolean {
    return this.#taken < this.#events.length
  }

  /**
   * Fills the page with what was read, and takes the first events, as `take` does. The reader gets these events even if
   * the budget is exceeded, so that it always makes progress.
   */
  fill(events: readonly RecordedEvent[], bytesMax: number): readonly RecordedEvent[] {
    this.#events = events
    this.#taken = 0
    const first = this.#next(bytesMax)
    this.#bytes = bytesOf(events)
    this.#onChange(this.#bytes)
    return first
  }

  /** Fills the page with what was read ahead. It can be dropped before its reader takes anything. */
  keep(events: readonly RecordedEvent[]): void {
    this.#events = events
    this.#bytes = bytesOf(events)
    this.#onChange(this.#bytes)
  }

  /**
   * Returns the next events, and stops once their total size reaches `bytesMax`. Returns at least one event, unless
   * nothing is left of the page.
   */
  take(bytesMax: number): readonly RecordedEvent[] {
    if (!this.hasMore) return []
    const events = this.#next(bytesMax)
    this.#onChange(0)
    return events
  }

  /** Called when the reader has finished the events that it took, but does not take more yet. */
  finishTaken(): void {
    this.#inHand = []
    // All bytes of the page count until none of its events are left, because the events share memory.
    if (this.#events.length > 0) return
    this.#onChange(-this.#bytes)
    this.#bytes = 0
  }

  /** Drops everything but the events that the reader is working on. Returns how many bytes that freed. */
  evict(): number {
    const kept = bytesOf(this.#inHand)
    const gone = this.#bytes - kept
    this.#events = []
    this.#bytes = kept
    return gone
  }

  release(): void {
    this.#isReleased = true
    this.#events = []
    this.#inHand = []
    this.#onChange(-this.#bytes)
    this.#bytes = 0
  }

  #next(bytesMax: number): readonly RecordedEvent[] {
    const from = this.#taken
    let bytes = 0
    do bytes += this.#events[this.#taken++]?.record.length ?? 0
    while (bytes < bytesMax && this.hasMore)
    this.#inHand = this.#events.slice(from, this.#taken)
    return this.#inHand
  }
}

/** Returns how much memory the events keep alive. */
function bytesOf(events: readonly RecordedEvent[]): number {
  const buffers = new Set<ArrayBufferLike>()
  let bytes = events.length * eventBytes
  let last: ArrayBufferLike | undefined
  for (const { record } of events) {
    const { buffer } = record
    if (buffer === last) continue // neighbours usually share a buffer
    last = buffer
    if (buffers.has(buffer)) continue
    buffers.add(buffer)
    bytes += buffer.byteLength
  }
  return bytes
}

/**
 * Limits the total memory of a node's subscriptions. A page is only a copy of data in the log, so it can be dropped and
 * read again. When the total exceeds `subscriptionBytesMax`, the page whose reader has gone longest without taking
 * events is dropped. The events that a reader is working on cannot be dropped. If those events alone exceed the budget,
 * no new page is read until some reader has finished with its events, or its subscription has ended. New pages get
 * smaller as the number of pages grows, so pages rarely have to be dropped.
 *
 * Pages that are still being read are not counted yet. At most `storeReadsMax` pages are read from storage at a time,
 * and further reads wait their turn. Pages from memory are available immediately, so they do not wait.
 */
import type { StoredRecord } from '@synod/event-record'
import type { ScanResult } from '../read/event-reader.ts'

/**
 * The maximum number of pages that are read from storage at the same time. Additional reads would not help: they would
 * only hold their rows in memory while waiting for a connection to the read side.
 */
const storeReadsMax = 16
/** The approximate memory that an event takes in addition to its record. */
const eventBytes = 256

export type PageSource = 'memory' | 'store'

export class PageBudget {
  readonly #bytesMax: number
  readonly #pages = new Set<HeldPage>()
  /** The pages that can be dropped. The first is the page whose reader has gone longest without taking events. */
  readonly #evictable = new Set<HeldPage>()
  readonly #waiting = { memory: new Set<() => void>(), store: new Set<() => void>() }
  #bytes = 0
  #storeReads = 0
  #evicted = 0

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax
  }

  /**
   * Waits for this reader's turn, and then resolves with an empty page to fill. The reader must always release the
   * page. Resolves with undefined if aborted.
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
   * Returns a page for reading ahead from storage, but only if there is spare capacity: at least half of the memory
   * budget must be free, and fewer than half of the allowed storage reads may be running. Otherwise returns undefined.
   */
  takeAhead(): HeldPage | undefined {
    return this.#bytes * 2 <= this.#bytesMax && this.#storeReads * 2 < storeReadsMax ? this.#begin('store') : undefined
  }

  counters(): Readonly<Record<string, number>> {
    const pagesWaiting = this.#waiting.memory.size + this.#waiting.store.size
    return { pages: this.#pages.size, pagesWaiting, pageBytes: this.#bytes, pageBytesMax: this.#bytesMax, pagesEvicted: this.#evicted }
  }

  /** The current size limit for one page, in bytes: an equal share of the budget. */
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
class HeldPage {
  /**
   * Called when the page is filled, whenever events are taken, and when the page is released. The argument is the
   * change in the page's size, in bytes.
   */
  readonly #onChange: (bytes: number) => void
  #events: readonly StoredRecord[] = []
  #taken = 0
  #inUse: readonly StoredRecord[] = []
  #bytes = 0
  #isReleased = false
  #isEvicted = false

  constructor(onChange: (bytes: number) => void) {
    this.#onChange = onChange
  }

  get isReleased(): boolean {
    return this.#isReleased
  }

  /** True if the page was dropped before its reader had taken all of its events. */
  get isEvicted(): boolean {
    return this.#isEvicted
  }

  /** True if there are events that have not been taken yet. */
  get hasMore(): boolean {
    return this.#taken < this.#events.length
  }

  /**
   * Fills the page with the events that were read, and returns the first batch of them. `bytesMax` limits the batch, as
   * in `take`. The reader gets this batch even if the budget is exceeded, so it always makes progress.
   */
  fill(events: readonly StoredRecord[], bytesMax: number): readonly StoredRecord[] {
    this.#events = events
    this.#taken = 0
    const first = this.#next(bytesMax)
    this.#bytes = bytesOf(events)
    this.#onChange(this.#bytes)
    return first
  }

  /**
   * Fills the page with events that were read ahead. The page may be dropped before its reader has taken any of them.
   */
  keep(events: readonly StoredRecord[]): void {
    this.#events = events
    this.#bytes = bytesOf(events)
    this.#onChange(this.#bytes)
  }

  /**
   * Returns the next events, and stops once their total size reaches `bytesMax`. Returns at least one event, unless
   * nothing is left of the page.
   */
  take(bytesMax: number): readonly StoredRecord[] {
    if (!this.hasMore) return []
    const events = this.#next(bytesMax)
    this.#onChange(0)
    return events
  }

  /** Called when the reader has finished processing the events that it took, but is not yet taking more. */
  finishTaken(): void {
    this.#inUse = []
    // The page's events share memory, so the whole page counts against the budget until it is dropped or released.
    if (this.#events.length > 0) return
    this.#onChange(-this.#bytes)
    this.#bytes = 0
  }

  /** Drops everything but the events that the reader is working on. Returns how many bytes that freed. */
  evict(): number {
    const kept = bytesOf(this.#inUse)
    const gone = this.#bytes - kept
    this.#isEvicted = true
    this.#events = []
    this.#bytes = kept
    return gone
  }

  release(): void {
    this.#isReleased = true
    this.#events = []
    this.#inUse = []
    this.#onChange(-this.#bytes)
    this.#bytes = 0
  }

  #next(bytesMax: number): readonly StoredRecord[] {
    const from = this.#taken
    let bytes = 0
    do bytes += this.#events[this.#taken++]?.record.length ?? 0
    while (bytes < bytesMax && this.hasMore)
    this.#inUse = this.#events.slice(from, this.#taken)
    return this.#inUse
  }
}

/** Returns how much memory the events keep alive. */
function bytesOf(events: readonly StoredRecord[]): number {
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

interface Reading {
  readonly held: HeldPage
  readonly from: number
  /**
   * Resolves with undefined if reading ahead failed. In that case, the page is read again when it is needed. If that
   * read fails too, the subscription gets the error.
   */
  readonly page: Promise<Delivery | undefined>
}

/**
 * A page that has been read. Nothing except `held` may refer to the page's events. Otherwise, dropping the page would
 * not free their memory.
 */
export interface Delivery {
  readonly held: HeldPage
  /** Where to continue when the whole page has been delivered. */
  readonly next: number
}

/**
 * Reads the next page of a subscription while the one before it is being delivered, so that the database, the node and
 * the client work at the same time. The page is only used if it begins exactly at the subscription's cursor. If the
 * rest of the previous page was dropped from memory, the cursor is further back, and the dropped events have to be read
 * again first.
 */
export class PageAhead {
  readonly #budget: PageBudget
  #reading: Reading | undefined

  constructor(budget: PageBudget) {
    this.#budget = budget
  }

  /** Begins to read a page, unless memory is short. `from` is its first revision or position. */
  begin(from: number, read: () => Promise<ScanResult>): void {
    this.drop()
    const held = this.#budget.takeAhead()
    if (held !== undefined) this.#reading = { held, from, page: keep(held, read) }
  }

  /**
   * Returns the page that begins at `next`, if it was read ahead. The page's events may have been dropped from memory
   * since they were read.
   */
  take(next: number): Promise<Delivery | undefined> | undefined {
    // @fault page-ahead-out-of-turn
    if (this.#reading?.from !== next) {
      this.drop()
      return undefined
    }
    const { page } = this.#reading
    this.#reading = undefined
    return page
  }

  drop(): void {
    this.#reading?.held.release()
    this.#reading = undefined
  }
}

async function keep(held: HeldPage, read: () => Promise<ScanResult>): Promise<Delivery | undefined> {
  try {
    const { events, next } = await read()
    if (!held.isReleased) held.keep(events)
    return { held, next }
  } catch {
    // Release the page at once. Until it is released, it counts as a running read, and its reader may be slow to come
    // back.
    held.release()
    return undefined
  }
}

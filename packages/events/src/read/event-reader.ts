/**
 * Reads pages of events across the boundary between memory and the read side. A page covers a contiguous range of
 * revisions or positions, or the positions that pass a filter. The part that is in the tail (tail.ts) is taken from
 * memory first, synchronously. Anything older than the tail is in the read side, because events leave the tail only
 * after they are flushed. So a concurrent flush causes neither a gap nor a duplicate. Finally, hidden events are
 * removed, and the records of the older events are read from the log.
 *
 * A page reports how far the read got, as a position or a revision. It may hold fewer events than asked for, or none,
 * if many are hidden or few pass the filter.
 */
import { fingerprintedBytes, fingerprintOf, prefixMatcher, type EventFilter, type StoredRecord } from '@synod/event-record'
import { StoreError, type OrderedLog } from '@synod/log'
import { nextTurn } from '@synod/scheduler'
import type { EventIndex } from '../machine/event-machine.ts'
import { withRecords, type LocatedEvent } from './event-payloads.ts'
import { checkAborted } from '../event-store-error.ts'
import { FilteredPositions } from './filtered-positions.ts'
import { locatePositions, locateRange, withStreamNames } from './locate-events.ts'
import type { ReadMeter } from './read-permits.ts'
import { ReadSideError, slotsAtMax } from '../read-side/read-side.ts'
import type { StreamState } from '../machine/stream-state.ts'
import { isVisible } from '../machine/visibility.ts'
import { TurnBudget } from '../turn-budget.ts'

interface Page extends Partial<ReadMeter> {
  /** The range from `from` to `to` includes both ends, and is never empty. */
  readonly from: number
  readonly to: number
  readonly backward: boolean
  /** The maximum size of the page. It is exceeded only if the first event alone is larger. */
  readonly bytesMax: number
  /**
   * Aborts the read. The signal is checked after each chunk of positions, and after waiting for a later turn of the
   * event loop.
   */
  readonly signal?: AbortSignal | undefined
  /**
   * The value of `Visibility.version` when the read began. If it is given, events that are hidden later stay in the
   * page.
   */
  readonly asOf?: number | undefined
}

/** A request for a page whose range is given in positions rather than revisions. */
export interface ScanPage extends Page {
  /** The maximum number of events that the page may hold. */
  readonly limit: number
  /**
   * Limits the work done for one page. The page ends after this many positions have been scanned, even if it is still
   * empty. With a filter, the limit applies to the steps of the scan (filtered-positions.ts) instead of its positions.
   */
  readonly scanMax: number
}

export interface ScanResult {
  readonly events: readonly StoredRecord[]
  /**
   * The first position that has not been looked at, in the direction of the page. If the whole range was looked at,
   * this is just beyond its end.
   */
  readonly next: number
}

/** The maximum number of positions that `all` reads in one chunk. It also yields after this many positions. */
const chunkEvents = 4096
/** Limits the total size of the pages that are filled in one turn, because their records may have to be copied. */
const pageKibibytesPerTurn = 8192

export class EventReader {
  readonly #index: EventIndex
  readonly #filling: TurnBudget
  readonly #log: Pick<OrderedLog<unknown>, 'slices'>
  /**
   * The fingerprints that are being read from storage, by position. After a restart, thousands of subscriptions may ask
   * for the same one at once.
   */
  readonly #fingerprintReads = new Map<number, Promise<string | undefined>>()

  constructor(index: EventIndex, log: Pick<OrderedLog<unknown>, 'slices'>) {
    this.#index = index
    this.#log = log
    this.#filling = new TurnBudget(index.scheduler, pageKibibytesPerTurn)
  }

  /**
   * Returns the visible events of a range of revisions, which must lie within the stream. In the result, `next` is a
   * revision rather than a position.
   */
  async stream(state: StreamState, page: Page): Promise<ScanResult> {
    const { from, to, backward } = page
    page.charge?.(to - from + 1)
    const first = state.firstRecentRevision
    const upper = this.#fromTail(page, Math.max(from, first), (revision) => state.recentPosition(revision))
    const isEnough = from >= first || (backward && fills(upper, page))
    if (!isEnough) page.beforeDatabase?.()
    const ascending = isEnough ? upper : (await this.#streamRows(state, from, Math.min(to, first - 1))).concat(upper)
    const next = backward ? (ascending[0]?.revision ?? from) - 1 : (ascending.at(-1)?.revision ?? to) + 1
    const found = this.#index.visibility.hidesNothing ? ascending : await this.#visible(ascending, page.asOf)
    return this.#cut(backward ? found.toReversed() : found, next, page, 'revision')
  }

  /**
   * Returns the first visible revision, or the last revision plus one if none is visible. Since positions ascend within
   * a stream, a binary search finds the first event that `maxAge` does not hide.
   */
  async firstVisible(state: StreamState): Promise<number> {
    const { visibility } = this.#index
    if (visibility.hidesNothing) return 0
    const { belowRevision, throughPosition } = visibility.hiddenIn(state)
    return throughPosition === 0 ? belowRevision : this.revisionAfter(state, throughPosition, belowRevision)
  }

  /**
   * Returns the first revision at or above `low` whose event comes after `position`. If there is none, returns the last
   * revision plus one.
   */
  async revisionAfter(state: StreamState, position: number, low = 0): Promise<number> {
    let [first, end] = [low, state.revision + 1]
    // This is a binary search, except that it tries `low` first, because `low` is usually the answer.
    for (let middle = first; first < end; middle = Math.floor((first + end) / 2)) {
      if ((await this.#positionOf(state, middle)) > position) end = middle
      else first = middle + 1
    }
    return first
  }

  /** Returns the visible events of a range, which must lie between 1 and the head. */
  async all(page: ScanPage): Promise<ScanResult> {
    const { from, to, backward, limit, scanMax } = page
    let found: LocatedEvent[] = []
    let sinceYield = 0
    for (let [left, next, least] = [scanMax, backward ? to : from, 1]; ; least = Math.min(1024, least * 64)) {
      const count = Math.min(left, chunkEvents, Math.max(limit - found.length, least))
      const chunk = backward
        ? { ...page, from: Math.max(from, next - count + 1), to: next }
        : { ...page, from: next, to: Math.min(to, next + count - 1) }
      page.charge?.(chunk.to - chunk.from + 1)
      const range = this.#range(chunk)
      const ascending = Array.isArray(range) ? range : await range
      next = backward ? (ascending[0]?.position ?? chunk.from) - 1 : (ascending.at(-1)?.position ?? chunk.to) + 1
      const visible = this.#index.visibility.hidesNothing ? ascending : await this.#visible(ascending, page.asOf)
      // @fault stream-page
      const shown = backward ? visible.toReversed() : visible
      checkAborted(page.signal)
      found = found.length === 0 ? shown : found.concat(shown)
      left -= count
      if (found.length >= limit || (found.length > 0 && fills(found, page)) || left <= 0 || next < from || next > to)
        return this.#cut(found, next, page)
      sinceYield += count
      if (sinceYield < chunkEvents) continue
      // Let other work run, because skipping hidden events in memory never waits for I/O.
      await nextTurn(this.#index.scheduler)
      sinceYield = 0
    }
  }

  /** Returns the events of a range that pass a filter and are visible. The range must lie between 1 and the head. */
  async filtered(filter: EventFilter, page: ScanPage): Promise<ScanResult> {
    const { found, next } = await this.find(filter, page)
    return this.#cut(found, next, page)
  }

  /** Like `filtered`, but does not add the records, and may return more events than the page can hold. */
  async find(filter: EventFilter, page: ScanPage): Promise<{ readonly found: LocatedEvent[]; readonly next: number }> {
    const { from, to, backward, limit, scanMax, charge } = page
    const { postings, scheduler, visibility } = this.#index
    const positions = new FilteredPositions({ postings, scheduler, filter, range: { from, to, backward }, stepsMax: scanMax, charge })
    const passes = filter.prefixes === undefined ? undefined : prefixMatcher(filter.prefixes)
    let found: LocatedEvent[] = []
    for (let wanted = limit; ;) {
      const taken = await positions.take(wanted)
      charge?.(taken.length)
      const located = await this.#locate(taken, page)
      const shown = await this.#visible(passes === undefined ? located : located.filter(({ stream }) => passes(stream)), page.asOf)
      checkAborted(page.signal)
      found = found.length === 0 ? shown : found.concat(shown)
      if (found.length >= limit || positions.isOver || fills(found, page)) return { found, next: positions.next }
      // The page is not full yet, because few events match the filter's prefixes or many are hidden. Take more
      // positions at a time.
      wanted = Math.min(1024, Math.max(limit - found.length, wanted * 2, passes === undefined && visibility.hidesNothing ? 1 : 64))
    }
  }

  /**
   * Returns the fingerprint of the event at a position between 1 and the head, even if the event is hidden. Returns
   * undefined if its record has been reclaimed, or is damaged and cannot be repaired.
   */
  async fingerprint(position: number): Promise<string | undefined> {
    const { tail } = this.#index
    if (position >= tail.first) return fingerprintOf(tail.event(position).record)
    const reads = this.#fingerprintReads
    const read = reads.get(position) ?? this.#readFingerprint(position).finally(() => reads.delete(position))
    reads.set(position, read)
    return read
  }

  /**
   * Handles events whose records the log did not return. Returns false if they are all hidden by now. Otherwise, asks
   * the log to repair the record of the first visible event, and returns true. The caller must then read the records
   * again. Throws if the record cannot be restored, because readers would see a gap.
   */
  async repairMissing(missing: LocatedEvent[]): Promise<boolean> {
    const [gone] = await this.#visible(missing)
    if (gone === undefined) return false
    const [record] = await this.#log.slices([gone], { mustExist: true })
    if (record !== undefined || (await this.#visible([gone])).length === 0) return true
    const { position, revision, stream, slot } = gone
    throw new ReadSideError(
      'damaged',
      `event ${position} (revision ${revision} of ${JSON.stringify(stream)}) is missing from this node's log (slot ${slot}), although it is not hidden: if another node can read the event, replace this node; otherwise, see "Missing events" in docs/backups.md`,
    )
  }

  async #readFingerprint(position: number): Promise<string | undefined> {
    const located = locatePositions(await this.#index.readSide.slotsHolding(position, position), [position])
    try {
      const [start] = await this.#log.slices(located.map(({ slot, offset }) => ({ slot, offset, length: fingerprintedBytes })))
      return start && fingerprintOf(start)
    } catch (error) {
      // Do not fail, because that would block subscribers that need only the events after this one. The log already
      // warns about the damaged slot.
      if (error instanceof StoreError && error.code === 'damaged') return undefined
      throw error
    }
  }

  /** Returns events from memory in ascending order, and stops when the page is full. */
  #fromTail({ to, backward, bytesMax }: Page, from: number, positionOf: (at: number) => number): LocatedEvent[] {
    const found: LocatedEvent[] = []
    let bytes = 0
    const step = backward ? -1 : 1
    for (let at = backward ? to : from; at >= from && at <= to && bytes <= bytesMax; at += step) {
      const event = this.#index.tail.event(positionOf(at))
      bytes += event.length
      found.push(event)
    }
    return backward ? found.reverse() : found
  }

  async #positionOf(state: StreamState, revision: number): Promise<number> {
    if (revision >= state.firstRecentRevision) return state.recentPosition(revision)
    const [row] = await this.#index.readSide.streamEvents(state.number, revision, revision)
    return row?.position ?? 0
  }

  /**
   * Returns the events of a page's range in ascending order. If the page fills up, the result may cover only part of
   * the range.
   */
  #range(page: Page): LocatedEvent[] | Promise<LocatedEvent[]> {
    const { from, to, backward } = page
    const { first } = this.#index.tail
    const upper = this.#fromTail(page, Math.max(from, first), (position) => position)
    if (from >= first || (backward && fills(upper, page))) return upper
    page.beforeDatabase?.()
    return this.#flushedRange(page, Math.min(to, /* @fault hand-over */ first - 1)).then((lower) =>
      !backward && fills(lower, page) ? lower : lower.concat(upper),
    )
  }

  /**
   * Locates the events at these positions. The result is in the same order as `positions`: ascending, or descending for
   * a backward page.
   */
  async #locate(positions: readonly number[], { backward, beforeDatabase }: Page): Promise<LocatedEvent[]> {
    const { first: firstRecent } = this.#index.tail
    const upper: LocatedEvent[] = positions
      .filter((position) => position >= firstRecent)
      .map((position) => this.#index.tail.event(position))
    if (upper.length === positions.length) return upper
    beforeDatabase?.()
    const below = positions.filter((position) => /* @fault filtered-hand-over */ position < firstRecent)
    const ascending = backward ? below.toReversed() : below
    const lower: LocatedEvent[] = []
    for (let at = 0; at < ascending.length; at += slotsAtMax) {
      const wanted = ascending.slice(at, at + slotsAtMax)
      const [first, last] = [wanted[0]!, wanted.at(-1)!]
      const { readSide } = this.#index
      const rows = last - first < 2 * wanted.length ? await readSide.slotsHolding(first, last) : await readSide.slotsAt(wanted)
      lower.push(...(await withStreamNames(this.#index.streams, locatePositions(rows, wanted))))
    }
    return backward ? upper.concat(lower.reverse()) : lower.concat(upper)
  }

  /** Removes hidden events. If `asOf` (a `Visibility.version`) is given, keeps those that were hidden after it. */
  async #visible(found: LocatedEvent[], asOf?: number): Promise<LocatedEvent[]> {
    const { visibility } = this.#index
    if (visibility.hidesNothing || found.length === 0) return found
    const hidden = await visibility.hiddenInNamed(new Set(found.map(({ stream }) => stream)), asOf)
    if (hidden.size === 0) return found
    return found.filter(({ stream, revision, position }) => isVisible(hidden.get(stream), revision, position))
  }

  /**
   * Truncates the found events to fit the page's `limit` and `bytesMax`, and adds their records. `found` must be sorted
   * in the direction of the page. It must contain all visible events that the scan passed before it reached `next`.
   * `unit` says whether `next` is a position or a revision.
   */
  #cut(
    found: LocatedEvent[],
    next: number,
    page: Page & { readonly limit?: number },
    unit: 'position' | 'revision' = 'position',
  ): ScanResult | Promise<ScanResult> {
    const { limit = Infinity, bytesMax, backward } = page
    const kept = cut(found.length > limit ? found.slice(0, limit) : found, bytesMax)
    const last = kept.at(-1)
    const isCut = kept.length < found.length && last !== undefined
    const end = isCut ? last[unit] + (backward ? -1 : 1) : next
    const kibibytes = recordBytes(kept) >> 10
    page.charge?.(kibibytes)
    const turn = this.#filling.spend(kibibytes, page.signal)
    return turn?.then(() => this.#fill(kept, end, page.onRepair)) ?? this.#fill(kept, end, page.onRepair)
  }

  #fill(found: LocatedEvent[], next: number, onRepair?: () => void): ScanResult | Promise<ScanResult> {
    const events = withRecords(this.#log, found, onRepair)
    return Array.isArray(events) ? { events, next } : this.#fetched(found, events, next, onRepair)
  }

  /** Waits for the records to be fetched. A record may be missing only if its event is now hidden. */
  async #fetched(found: LocatedEvent[], fetching: Promise<StoredRecord[]>, next: number, onRepair?: () => void): Promise<ScanResult> {
    const events = await fetching
    if (events.length === found.length) return { events, next }
    onRepair?.()
    const here = new Set(events.map(({ position }) => position))
    if (await this.repairMissing(found.filter(({ position }) => !here.has(position)))) return this.#fill(found, next)
    // Some events were hidden and reclaimed during the read. Remove all hidden events, so that no stream has a gap.
    return this.#fill(await this.#visible(found), next)
  }

  async #streamRows(state: StreamState, from: number, to: number): Promise<LocatedEvent[]> {
    const rows = await this.#index.readSide.streamEvents(state.number, from, to)
    return rows.map((row) => ({ ...row, stream: state.name }))
  }

  /**
   * Returns the flushed events at the positions from `from` to `to`, in ascending order. Stops early if the page is
   * full.
   */
  async #flushedRange({ from, backward, bytesMax }: Page, to: number): Promise<LocatedEvent[]> {
    const rows = await this.#index.readSide.slotsHolding(from, to)
    return withStreamNames(this.#index.streams, locateRange(rows, { from, to, backward, bytesMax }))
  }
}

function recordBytes(found: readonly LocatedEvent[]): number {
  return found.reduce((sum, { length }) => sum + length, 0)
}

function fills(found: readonly LocatedEvent[], { bytesMax }: Pick<Page, 'bytesMax'>): boolean {
  return recordBytes(found) > bytesMax
}

function cut(found: LocatedEvent[], bytesMax: number): LocatedEvent[] {
  let bytes = 0
  const end = found.findIndex(({ length }) => (bytes += length) > bytesMax)
  return end < 0 ? found : found.slice(0, Math.max(1, end))
}

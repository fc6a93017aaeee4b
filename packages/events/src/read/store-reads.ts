/**
 * Reads a stream, all events, or the events that pass a filter, with the consistency that the caller asks for. Hidden
 * events are left out, and personal data is decrypted.
 */
import { defaultStreamOrder, directions, streamOrders, type StoredRecord } from '@synod/event-record'
import { checkConsistency, checkCount, checkInteger, checkStreamName, checkText, readEventsMax } from '../check-arguments.ts'
import { EventStoreError, invalid, failRead, tombstoned, UnfinishedReadError } from '../event-store-error.ts'
import { checkFilter } from './event-filter.ts'
import type { ScanPage, ScanResult } from './event-reader.ts'
import type { ListStreamsOptions, QueryOptions, QueryPage, ReadOptions, StreamInfo, StreamInfoOptions, StreamPage } from '../event-store.ts'
import { formatLimits } from '../limits/event-limits.ts'
import type { StoreParts } from '../open-event-store.ts'
import type { StreamState } from '../machine/stream-state.ts'
import { parseChangeCursor, StreamList } from './stream-list.ts'
import { ReadPermits } from './read-permits.ts'
import { sizeCost, TurnBudget } from '../turn-budget.ts'

/** The maximum number of streams in a page of the stream list. Each stream's last event has to be looked up. */
const listedStreamsMax = 1024
/**
 * Limits the total number of events requested by the reads that begin in one turn of the event loop. Many reads find
 * far fewer events than they request.
 */
const requestedEventsPerTurn = 65_536
/**
 * Limits the total number of events that reads return in one turn. The callers may still have to encode the events as
 * JSON, which is slow.
 */
const readEventsPerTurn = 4096

type PageOptions = Omit<ScanPage, 'from' | 'to' | 'scanMax'>

export class StoreReads {
  readonly #parts: StoreParts
  readonly #list: StreamList
  readonly #building: TurnBudget
  readonly #answering: TurnBudget
  readonly #permits: ReadPermits

  constructor(parts: StoreParts) {
    this.#parts = parts
    this.#list = new StreamList(parts.machine.index, parts.log, parts.reader)
    this.#building = new TurnBudget(parts.machine.index.scheduler, requestedEventsPerTurn)
    this.#answering = new TurnBudget(parts.machine.index.scheduler, readEventsPerTurn)
    this.#permits = new ReadPermits(parts.machine.index.scheduler)
  }

  async readStream(stream: string, options: ReadOptions): Promise<readonly StoredRecord[]> {
    checkStreamName(stream, this.#parts.limits)
    this.#checkRead(options)
    await this.#waitForState(options)
    await this.#turnToBuild(options)
    const { from = 0, signal } = options
    const { events } = await this.#readPage(options, async (page) => {
      let state = await this.#stream(stream)
      // The revision just before `from` has to exist. `from` itself need not exist yet, because a reader that has
      // reached the end of the stream continues at the next revision.
      if (from - 1 > state.revision) {
        await this.#parts.barrier.requireRevisionBefore(stream, from, signal)
        state = await this.#stream(stream)
      }
      return this.#streamPage(state, options.from, page)
    })
    return events
  }

  async readAll(options: ReadOptions): Promise<readonly StoredRecord[]> {
    this.#checkRead(options)
    await this.#waitForState(options, options.from)
    await this.#turnToBuild(options)
    const head = this.#parts.machine.position()
    const { events, considered } = await this.#skipHidden(options)
    if (events.length > 0 || this.#parts.machine.position() === head) return events
    // The read found nothing, but events were appended while it ran. The last visible event may have expired or been
    // reclaimed in that time, so read the new events too.
    if (options.direction !== 'backward') return (await this.#skipHidden({ ...options, from: considered + 1 })).events
    return (options.from ?? Infinity) <= head ? [] : (await this.#skipHidden(options)).events
  }

  async query(options: QueryOptions): Promise<QueryPage> {
    this.#checkRead(options)
    const filter = checkFilter(options.filter, this.#parts.limits)
    await this.#waitForState(options, options.from)
    await this.#turnToBuild(options)
    return this.#scanPage(options, (page) => this.#parts.reader.filtered(filter, { ...page, scanMax: this.#parts.limits.scanEventsMax }))
  }

  async streamInfo(stream: string, options: StreamInfoOptions): Promise<StreamInfo> {
    checkStreamName(stream, this.#parts.limits)
    this.#checkRead({ ...options, limit: 1 })
    await this.#waitForState(options)
    const { lastEvent, ...info } = await this.#info(stream, options).catch(failRead)
    if (lastEvent === undefined) return info
    const [decrypted] = await this.#parts.subjects.decryptPage([lastEvent], options.signal).catch(failRead)
    return { ...info, lastEvent: decrypted! }
  }

  async listStreams(options: ListStreamsOptions): Promise<StreamPage> {
    this.#checkRead(options)
    checkCount('limit', options.limit, listedStreamsMax)
    const { prefixes = [], order = defaultStreamOrder(prefixes), cursor, limit, signal, atLeast = 0 } = options
    const { streamNameBytesMax } = this.#parts.limits
    for (const prefix of prefixes) checkText('prefix', prefix, streamNameBytesMax)
    if (cursor !== undefined) checkText('cursor', cursor, formatLimits.streamNameBytesMax)
    if (!streamOrders.includes(order)) throw invalid(`order must be ${streamOrders.join(' or ')}, not ${String(order)}`)
    const page = { prefixes: prefixes.length === 0 ? [''] : prefixes, limit, ...(signal !== undefined && { signal }) }
    if (order === 'name') {
      await this.#waitForState(options)
      return this.#listPage(() => this.#list.byName(cursor ?? '', page), signal)
    }
    const parsed = cursor === undefined ? undefined : parseChangeCursor(cursor)
    await this.#waitForState({ ...options, atLeast: Math.max(atLeast, parsed?.head ?? 0) })
    return this.#listPage(() => this.#list.byLastChange(parsed, page), signal)
  }

  async #info(stream: string, options: StreamInfoOptions): Promise<StreamInfo> {
    const state = await this.#stream(stream)
    const lastRevision = state.revision
    const page = { backward: true, limit: 1, bytesMax: Infinity, signal: options.signal }
    const [lastEvent] = (await this.#streamPage(state, lastRevision, page)).events
    // An append may have hidden the last event in the meantime (`maxCount`). The stream then has a new last event.
    if (lastEvent === undefined && (await this.#stream(stream)).revision > lastRevision) return this.#info(stream, options)
    const firstRevision = await this.#parts.reader.firstVisible(state)
    // Events may have been appended or hidden while `lastEvent` and `firstRevision` were being read. To keep the
    // answer consistent, describe the stream as of `lastEvent`.
    const length = lastEvent === undefined ? 0 : lastRevision - Math.min(firstRevision, lastRevision) + 1
    return { stream, firstRevision: lastRevision - length + 1, lastRevision, length, ...(lastEvent !== undefined && { lastEvent }) }
  }

  async #stream(stream: string): Promise<StreamState> {
    const state = await this.#parts.machine.index.streams.find(stream)
    if (state.isTombstoned) throw tombstoned(stream)
    if (state.actualRevision < 0) throw new EventStoreError('stream_not_found', `there is no stream ${JSON.stringify(stream)}`)
    return state
  }

  async #streamPage(state: StreamState, from: number | undefined, page: PageOptions): Promise<Pick<ScanResult, 'events'>> {
    for (let before = -1; ;) {
      const last = state.revision
      const first = await this.#parts.reader.firstVisible(state)
      const range = pageRange(first, last, from, page)
      if (range === undefined || first === before) return { events: [] }
      const { events } = await this.#parts.reader.stream(state, { ...range, ...page })
      // Return the page unless it is empty. An empty page means that all its events expired or were reclaimed in the
      // meantime. There may be more events, so try again.
      if (events.length > 0) return { events }
      before = first
      // Look up the stream's state again. The old `state` may be a temporary object, which does not reflect the change
      // that hid the events.
      state = await this.#parts.machine.index.streams.find(state.name)
    }
  }

  #turnToBuild({ limit, signal }: ReadOptions): Promise<void> | undefined {
    return this.#building.spend(Math.min(limit, this.#parts.machine.position()), signal)
  }

  /** Reads pages across all streams until it finds a page with visible events, or reaches the end. */
  async #skipHidden(options: ReadOptions): Promise<QueryPage> {
    const backward = options.direction === 'backward'
    const scanMax = Math.max(options.limit, this.#parts.limits.scanEventsMax)
    let considered: number | undefined
    let asOf: number | undefined
    const scan = (page: Omit<ScanPage, 'scanMax'>): Promise<ScanResult> => {
      // An append during the read may hide older events (`maxCount`). A backward read never reaches the newly appended
      // events, so it must still return the older ones. All its pages therefore use the `asOf` of the first page.
      if (!backward || considered === undefined) asOf = page.asOf
      return this.#parts.reader.all({ ...page, scanMax, asOf })
    }
    try {
      for (let rest = options; ;) {
        const result = await this.#scanPage(rest, scan)
        // An empty page does not mean that the read is finished: its events are hidden, and more events may follow.
        if (result.events.length > 0 || result.isEnd) return result
        considered = result.considered
        rest = { ...options, from: backward ? considered - 1 : considered + 1 }
      }
    } catch (error) {
      // Report how far the read got, so that the caller can continue from there. A retry from the start would run out
      // of time at the same position again.
      if (considered !== undefined && options.signal?.aborted === true) throw new UnfinishedReadError(considered, backward)
      throw error
    }
  }

  /** Reads a page of the positions between `options.from` and the end of the log, or its start for a backward read. */
  #scanPage(options: ReadOptions, scan: (page: Omit<ScanPage, 'scanMax'>) => Promise<ScanResult>): Promise<QueryPage> {
    return this.#readPage(options, async (page) => {
      const { backward } = page
      const head = this.#parts.machine.position()
      const range = allRange(head, backward, options)
      if (range.from > range.to) return { events: [], considered: backward ? Math.min(1, head) : head, isEnd: true }
      const { events, next } = await scan({ ...range, ...page })
      return { events, considered: backward ? next + 1 : next - 1, isEnd: next < range.from || next > range.to }
    })
  }

  /**
   * Builds a page, waits for this read's turn to answer, and decrypts personal data. `build` is called again if
   * the read had to wait for a permit. Decryption holds no permit, so that it does not delay reads of other events.
   */
  async #readPage<R extends Pick<ScanResult, 'events'>>(options: ReadOptions, build: (page: PageOptions) => Promise<R>): Promise<R> {
    const { direction, limit, signal } = options
    const bytesMax = Math.min(options.bytesMax ?? Infinity, this.#parts.limits.pageBytesMax)
    try {
      const result = await this.#permits.run(async (meter) => {
        this.#parts.proposer.checkOpen()
        const asOf = this.#parts.machine.index.visibility.version
        const built = await build({ backward: direction === 'backward', limit, bytesMax, signal, asOf, ...meter })
        await this.#answering.spend(built.events.length + sizeCost(built.events), signal)
        return built
      }, signal)
      return { ...result, events: await this.#parts.subjects.decryptPage(result.events, signal) }
    } catch (error) {
      return failRead(error)
    }
  }

  /** Listing streams always counts as a large read. */
  #listPage(list: () => Promise<StreamPage>, signal: AbortSignal | undefined): Promise<StreamPage> {
    return this.#permits.run(({ charge }) => {
      this.#parts.proposer.checkOpen()
      charge(Infinity)
      return list().catch(failRead)
    }, signal)
  }

  /** Throws if an option is invalid. */
  #checkRead({ from, direction = 'forward', limit, consistency, atLeast, signal }: ReadOptions): void {
    this.#parts.proposer.checkOpen()
    checkCount('limit', limit, readEventsMax)
    if (from !== undefined) checkInteger('from', from)
    if (atLeast !== undefined) checkInteger('atLeast', atLeast)
    if (!directions.includes(direction)) throw invalid(`direction must be ${directions.join(' or ')}, not ${String(direction)}`)
    checkConsistency(consistency)
    if (signal?.aborted === true) throw new EventStoreError('aborted', 'the read was aborted before it began')
  }

  /**
   * Waits until everything that the read has to see is applied here. For a read across all streams, `from` is the
   * position at which the read starts, and this method also waits for the position just before it. `from` itself need
   * not exist yet, because a reader that has reached the end continues at the next position.
   */
  async #waitForState({ consistency, atLeast = 0, signal }: StreamInfoOptions, from = 0): Promise<void> {
    await this.#parts.barrier.linearize(consistency, signal)
    // @fault at-least-does-not-wait
    await this.#parts.barrier.requirePosition(Math.max(atLeast, from - 1), signal, Math.max(atLeast, from))
  }
}

/**
 * Returns the range of positions that the read still has to cover: from its starting point to the head, or back to
 * position 1 for a backward read. If nothing is left, `from` is above `to`.
 */
function allRange(head: number, backward: boolean, { from }: ReadOptions): { readonly from: number; readonly to: number } {
  return backward ? { from: 1, to: Math.min(head, from ?? head) } : { from: Math.max(1, from ?? 1), to: head }
}

/** Returns the page's range of revisions, clamped to `first` and `last`, or undefined if that range is empty. */
function pageRange(
  first: number,
  last: number,
  from: number | undefined,
  { backward, limit }: PageOptions,
): { readonly from: number; readonly to: number } | undefined {
  const start = backward ? Math.min(last, from ?? last) : Math.max(first, from ?? first)
  const range = backward ? { from: Math.max(first, start - limit + 1), to: start } : { from: start, to: Math.min(last, start + limit - 1) }
  return range.from > range.to || start < first ? undefined : range
}

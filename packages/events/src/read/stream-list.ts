/**
 * Lists the streams that have visible events, by their last change or by name, in pages. The work for each page is
 * limited.
 *
 * When the list is ordered by last change, all pages describe the streams as they were when the first page was read. So
 * a stream that changes while the caller goes through the pages is neither missed nor listed twice. There is one
 * exception. Each stream is found through its last event as of the first page. If retention later hides that event, the
 * stream may be missed.
 */
import { unlessMalformed } from '@synod/codec'
import { prefixMatcher, recordTimeBytes, recordTimeOf, type ListedStream } from '@synod/event-record'
import type { OrderedLog } from '@synod/log'
import { nextTurn } from '@synod/scheduler'
import { checkAborted, invalid } from '../event-store-error.ts'
import type { ListStreamsOptions, StreamPage } from '../event-store.ts'
import type { EventIndex } from '../machine/event-machine.ts'
import { ReadSideError, rebuildHint, type StreamName } from '../read-side/read-side.ts'
import type { LocatedEvent } from './event-payloads.ts'
import type { EventReader } from './event-reader.ts'
import { lastChanges } from './last-changes.ts'

/**
 * The maximum number of steps per page when listing by last change. Steps measure the cost of walking through the log
 * (last-changes.ts).
 */
const walkStepsMax = 65_536
/**
 * When listing by name, no further names are fetched for a page once this many streams have been looked at. The page
 * may not be full by then, because many streams may have no visible events.
 */
const namesMax = 4096
/** The minimum number of names that are fetched at a time. */
const namesMin = 256

/** Where a page begins when listing by last change. As text, it consists of the three numbers, separated by dots. */
interface ChangeCursor {
  /** The list describes the streams as of this position. */
  readonly head: number
  /** The streams whose last event is above this position were on earlier pages. */
  readonly through: number
  /**
   * How many streams the walk through the log has not reached yet, including streams without visible events. When this
   * reaches 0, the list ends, even if the walk has not got to the start of the log.
   */
  readonly left: number
}

/** A request for one page of the list. `prefixes` is never empty. */
type Page = Pick<ListStreamsOptions, 'limit' | 'signal'> & { readonly prefixes: readonly string[] }

export class StreamList {
  readonly #index: EventIndex
  readonly #log: Pick<OrderedLog<unknown>, 'slices'>
  readonly #reader: EventReader

  constructor(index: EventIndex, log: Pick<OrderedLog<unknown>, 'slices'>, reader: EventReader) {
    this.#index = index
    this.#log = log
    this.#reader = reader
  }

  /**
   * Lists streams by their last change, newest first. The page begins at `cursor`, or at the newest event if `cursor`
   * is undefined.
   */
  async byLastChange(cursor: ChangeCursor | undefined, { prefixes, limit, signal }: Page): Promise<StreamPage> {
    const head = cursor?.head ?? this.#index.tail.head
    const through = cursor?.through ?? head
    let left = cursor?.left ?? this.#index.streams.count
    const found: LocatedEvent[] = []
    const passes = prefixMatcher(prefixes)
    let next = through
    for await (const changes of lastChanges(this.#index, { head, through, stepsMax: walkStepsMax })) {
      checkAborted(signal)
      const { events } = changes
      found.push(...(await this.#visible(events.filter(({ stream }) => passes(stream)))))
      const last = found[limit - 1]
      next = last === undefined ? changes.next : last.position - 1
      left -= last === undefined ? events.length : events.filter(({ position }) => position > next).length
      if (last !== undefined || left <= 0) break
      // Let other work run, because walking over the events in memory never waits for I/O.
      await nextTurn(this.#index.scheduler)
    }
    return this.#toPage(found.slice(0, limit), next > 0 && left > 0 ? `${head}.${next}.${left}` : undefined)
  }

  /** Returns the streams whose names come after `after`. */
  async byName(after: string, { prefixes, limit, signal }: Page): Promise<StreamPage> {
    const found: LocatedEvent[] = []
    const ranges = rangesAfter(after, prefixes)
    for (let [last, looked] = [after, 0]; ;) {
      const [prefix] = ranges
      if (prefix === undefined) return this.#toPage(found)
      // Fetching one extra name shows whether there is another page.
      const wanted = Math.max(namesMin, limit + 1 - found.length)
      const names = await streamNames(this.#index, prefix, last, wanted)
      found.push(...(await this.#visible(await this.#lastEvents(names))))
      checkAborted(signal)
      if (found.length > limit) return this.#toPage(found.slice(0, limit), found[limit - 1]?.stream)
      last = names.at(-1)?.name ?? last
      if (names.length < wanted) ranges.shift()
      looked += names.length
      if (looked >= namesMax) return this.#toPage(found, last)
    }
  }

  async #lastEvents(names: readonly StreamName[]): Promise<readonly LocatedEvent[]> {
    const { streams, tail, readSide } = this.#index
    const recent = new Map<string, LocatedEvent>()
    for (const { name } of names) {
      const state = streams.get(name)
      if (state !== undefined && state.recentCount > 0) recent.set(name, tail.event(state.recentPosition(state.revision)))
    }
    // The other streams have no event in memory, so their last events must be looked up in the read side.
    const others = names.filter(({ name }) => !recent.has(name))
    const rows = others.length === 0 ? [] : await readSide.lastEvents(others.map(({ number }) => ({ streamNumber: number, revisionMax })))
    const flushed = new Map(others.map(({ name }, at) => [name, { ...rows[at]!, stream: name }]))
    return names.map(({ name }) => recent.get(name) ?? flushed.get(name)!)
  }

  /**
   * Leaves out the streams without visible events. The oldest events are hidden first, so it is enough to look at a
   * stream's last event. The check uses the stream's current revision, not the revision in `found`. This matters for a
   * stream with `maxCount`. A later append can hide the event that was found, but it also adds a visible one, so the
   * stream must still be listed.
   */
  async #visible(found: readonly LocatedEvent[]): Promise<readonly LocatedEvent[]> {
    const { streams, visibility } = this.#index
    if (visibility.hidesNothing || found.length === 0) return found
    const retained = await streams.findRetained(new Set(found.map(({ stream }) => stream)))
    return found.filter(({ stream, position }) => {
      const state = retained.get(stream)
      if (state === undefined) return true
      const { belowRevision, throughPosition } = visibility.hiddenIn(state)
      return belowRevision <= state.revision && position > throughPosition
    })
  }

  /** Builds a page from the last event of each listed stream. */
  async #toPage(found: readonly LocatedEvent[], cursor?: string): Promise<StreamPage> {
    const flushed = found.filter(({ record }) => record === undefined)
    // Only the beginning of each record is read, so large events cost no more than small ones.
    const heads =
      flushed.length === 0 ? [] : await this.#log.slices(flushed.map(({ slot, offset }) => ({ slot, offset, length: recordTimeBytes })))
    const missing = flushed.filter((_, at) => heads[at] === undefined)
    if (missing.length > 0 && (await this.#reader.repairMissing(missing))) return this.#toPage(found, cursor)
    const headOf = new Map(flushed.map((event, at) => [event, heads[at]]))
    const streams: ListedStream<number>[] = []
    for (const event of found) {
      const { stream, revision, position, record = headOf.get(event) } = event
      // If a record is still missing, its event was hidden and reclaimed in the meantime. Leave that stream out.
      if (record !== undefined) streams.push({ stream, revision, position, recordedAt: timeOf(event, record) })
    }
    return { streams, ...(cursor !== undefined && { cursor }) }
  }
}

/**
 * Returns the prefixes that could still match a name after `after`, sorted in the same order as names. If one prefix
 * begins with another, the longer one is left out, because the shorter one already covers its names.
 */
function rangesAfter(after: string, prefixes: readonly string[]): string[] {
  return [...new Set(prefixes)]
    .filter((prefix) => prefixes.every((other) => other === prefix || !prefix.startsWith(other)))
    .filter((prefix) => after.startsWith(prefix) || compareNames(prefix, after) > 0)
    .toSorted(compareNames)
}

const revisionMax = Number.MAX_SAFE_INTEGER

function timeOf({ position, slot, offset }: LocatedEvent, record: Uint8Array): number {
  const time = unlessMalformed(() => recordTimeOf(record))
  if (time !== undefined) return time
  throw new ReadSideError('damaged', `event ${position} is not at offset ${offset} of slot ${slot}: ${rebuildHint}`)
}

/**
 * Parses the `cursor` of a page that was ordered by last change. Throws an EventStoreError if the text is not such a
 * cursor.
 */
export function parseChangeCursor(cursor: string): ChangeCursor {
  const numbers = /^\d{1,16}\.\d{1,16}\.\d{1,16}$/.test(cursor) ? cursor.split('.').map(Number) : []
  const [head = -1, through = 0, left = 0] = numbers
  if (through <= head && numbers.every(Number.isSafeInteger)) return { head, through, left }
  throw invalid(
    `cursor is ${JSON.stringify(cursor.slice(0, 64))}, but must come from the previous page of a list with the same order and prefix`,
  )
}

/**
 * Returns the first `limit` streams whose names begin with `prefix` and sort after `after`. The read side has an index
 * on names. The newest streams are not in that index yet, so the streams in memory are searched too. Names are sorted
 * by their UTF-8 bytes, as in the read side.
 */
async function streamNames(
  { streams, readSide }: Pick<EventIndex, 'streams' | 'readSide'>,
  prefix: string,
  after: string,
  limit: number,
): Promise<readonly StreamName[]> {
  // Look in memory first. That way, a stream that is flushed between the two lookups is found twice instead of being
  // missed.
  const recent = new FirstNames(limit)
  for (const stream of streams.unflushed())
    if (stream.name.startsWith(prefix) && compareNames(stream.name, after) > 0) recent.add({ number: stream.number, name: stream.name })
  const flushed = await readSide.streamsWith(prefix, after, limit)
  const all = new Map([...flushed, ...recent.take()].map((stream) => [stream.number, stream]))
  return all.size === flushed.length ? flushed : [...all.values()].toSorted(byName).slice(0, limit)
}

/** Keeps the names that sort first. It avoids sorting all names, since there may be a hundred thousand. */
class FirstNames {
  readonly #limit: number
  #first: StreamName[] = []
  /** A name that sorts after this one cannot be among the first `limit` names. */
  #last: string | undefined

  constructor(limit: number) {
    this.#limit = limit
  }

  add(stream: StreamName): void {
    if (this.#last !== undefined && compareNames(stream.name, this.#last) > 0) return
    this.#first.push(stream)
    if (this.#first.length < 2 * this.#limit) return
    this.#first = this.take()
    this.#last = this.#first.at(-1)?.name
  }

  take(): StreamName[] {
    return this.#first.toSorted(byName).slice(0, this.#limit)
  }
}

function byName(left: StreamName, right: StreamName): number {
  return compareNames(left.name, right.name)
}

/** Compares two strings by their UTF-8 bytes without encoding them. */
export function compareNames(left: string, right: string): number {
  const length = Math.min(left.length, right.length)
  for (let at = 0; at < length; at++) {
    const [one, other] = [left.charCodeAt(at), right.charCodeAt(at)]
    if (one !== other) return rank(one) - rank(other)
  }
  return left.length - right.length
}

/** Ranks surrogates above all other UTF-16 code units, because they encode the highest code points. */
function rank(code: number): number {
  return code >= 0xd800 && code < 0xe000 ? code + 0x1_0000 : code
}

/** Faults that wrap the event store. A planted fault's `replacement` expression calls them as `decorators.name($)`. */
import { contentMatches, decodeRecordBody, streamMatches, type StoredRecord } from '@synod/event-record'
import { WrongExpectedRevisionError, type EventStore, type OpenedEventStore } from '@synod/events'
import { isAsExpected } from '../checkers/history.ts'

/** Appends the first write of a request, and then the other writes in a second command. */
export function splitsWrites(store: OpenedEventStore): OpenedEventStore {
  const append: EventStore['append'] = async (request, options) => {
    const [first, ...rest] = request.writes
    if (first === undefined || rest.length === 0) return store.append(request, options)
    const { revisions } = await store.append({ ...request, writes: [first] }, options)
    const { principal } = request
    const writes = rest.map((write) => ({ ...write, expected: 'any' as const }))
    const second = await append({ writes, ...(principal !== undefined && { principal }) }, options)
    return { ...second, revisions: [...revisions, ...second.revisions] }
  }
  return { ...store, append }
}

/** Appends each record of a write in its own command. */
export function splitsRecords(store: OpenedEventStore): OpenedEventStore {
  const append: EventStore['append'] = async (request, options) => {
    const [write, ...rest] = request.writes
    if (write === undefined || rest.length > 0 || write.records.length < 2 || request.idempotencyKey !== undefined)
      return store.append(request, options)
    await append({ ...request, writes: [{ ...write, records: write.records.slice(0, -1) }] }, options)
    return store.append({ ...request, writes: [{ ...write, records: write.records.slice(-1), expected: 'any' }] }, options)
  }
  return { ...store, append }
}

/** Checks expected revisions against this node's state, before the append has its place in the log. */
export function checksExpectedRevisionsFirst(store: OpenedEventStore): OpenedEventStore {
  return {
    ...store,
    async append(request, options) {
      for (const { stream, expected = 'any' } of request.writes) {
        const actual = await lastRevisionOf(store, stream)
        if (!isAsExpected(expected, actual)) throw new WrongExpectedRevisionError(stream, expected, actual < 0 ? 'noStream' : actual)
      }
      return store.append(request, options)
    },
  }
}

/**
 * Reads a full page first, and filters it afterwards. If the page is then no longer full, it is reported as the last
 * page.
 */
export function filtersAfterLimit(store: OpenedEventStore): OpenedEventStore {
  return {
    ...store,
    async query({ filter, ...options }) {
      const page = await store.query({ ...options, filter: {} })
      const events = page.events.filter(
        ({ stream, record }) => streamMatches(filter, stream) && contentMatches(filter, decodeRecordBody(record)),
      )
      return { ...page, events, isEnd: page.isEnd || events.length < options.limit }
    },
  }
}

/** Shows the first event of an append to readers of the newest events, before the append is decided. */
export function showsUndecidedEvent(store: OpenedEventStore): OpenedEventStore {
  let undecided: StoredRecord | undefined
  return {
    ...store,
    async append(request, options) {
      const { stream, records } = request.writes[0]!
      const revision = (await lastRevisionOf(store, stream)) + 1
      undecided = { stream, revision, position: store.position() + 1, record: records[0]! }
      return store.append(request, options).finally(() => (undecided = undefined))
    },
    async readAll(options) {
      const shown = options.direction === 'backward' && options.from === undefined ? undecided : undefined
      const events = await store.readAll(options)
      return shown === undefined ? events : [shown, ...events].slice(0, options.limit)
    },
  }
}

/** Returns -1 if the stream cannot be read, for example because it does not exist. */
function lastRevisionOf(store: EventStore, stream: string): Promise<number> {
  return store.streamInfo(stream, { consistency: 'local' }).then(
    ({ lastRevision }) => lastRevision,
    () => -1,
  )
}

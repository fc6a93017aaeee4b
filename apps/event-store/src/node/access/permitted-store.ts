/**
 * The event store, restricted to the rights of one caller. Every client request passes through here, whether it came
 * over HTTP or over a client connection, so no check can be forgotten. Rights are checked before anything is proposed,
 * not when a command is applied. So a command has the same outcome on every node, even if their access files differ.
 */
import { defaultStreamOrder, type EventFilter, type StoredRecord } from '@synod/event-record'
import type {
  AppendRequest,
  EventStore,
  QueryOptions,
  QueryPage,
  StreamRetention,
  SubscribeOptions,
  SubscriptionMessage,
} from '@synod/events'
import { LinkedSignal } from '@synod/scheduler'
import { filteredPage } from '../http/filtered-page.ts'
import type { Caller } from './caller.ts'
import { permittedGroups } from './permitted-groups.ts'
import { narrowed } from './rights.ts'

/** Restricts the store to the caller's rights. If there is no access control, returns the store unwrapped. */
export function permittedStore(store: EventStore, caller: Caller): EventStore {
  const { rights } = caller
  if (rights === undefined) return store
  const readsAll = rights.read.includes('')
  const narrowedFilter = (filter: EventFilter): EventFilter => {
    if (readsAll) return filter
    const prefixes = narrowed(rights.read, filter.prefixes)
    // If the caller is not allowed to read any of the requested streams, refuse the request. The empty list must not be
    // passed on, because a filter with no prefixes matches all streams.
    if (prefixes.length === 0) caller.requireName('read', filter.prefixes?.[0] ?? '')
    return { ...filter, prefixes }
  }
  const charged = async <T extends readonly StoredRecord[]>(read: Promise<T>): Promise<T> => {
    const events = await read
    caller.chargeRead(events)
    return events
  }
  const query = async (options: QueryOptions): Promise<QueryPage> => {
    caller.spend(0)
    const page = await store.query({
      ...caller.limitPage(options),
      filter: /* @fault filter-not-narrowed */ narrowedFilter(options.filter),
    })
    caller.chargeRead(page.events)
    return page
  }
  return {
    async append(request, options) {
      requireAppend(caller, request)
      caller.spend(request.writes.reduce((sum, { records }) => sum + bytesOf(records), 0))
      return store.append({ ...request, principal: caller.name }, options)
    },
    async readStream(stream, options) {
      caller.requireName('read', stream)
      caller.spend(0)
      return charged(store.readStream(stream, caller.limitPage(options)))
    },
    async readAll(options) {
      if (!readsAll) return (await filteredPage({ query }, { ...options, filter: {} })).events
      caller.spend(0)
      return charged(store.readAll(caller.limitPage(options)))
    },
    query,
    async streamInfo(stream, options) {
      caller.requireName('read', stream)
      caller.spend(0)
      const info = await store.streamInfo(stream, options)
      if (info.lastEvent !== undefined) caller.chargeRead([info.lastEvent])
      return info
    },
    async listStreams(options) {
      caller.spend(0)
      const { prefixes = [], order = defaultStreamOrder(prefixes) } = options
      return store.listStreams({ ...options, order, prefixes: narrowedFilter({ prefixes }).prefixes ?? [] })
    },
    subscribe: ({ stream, filter = {}, ...options }) =>
      permittedSubscription(store, caller, () => {
        if (stream === undefined) return { ...options, filter: narrowedFilter(filter) }
        caller.requireName('read', stream)
        return { ...options, stream }
      }),
    retention: permittedRetention(store.retention, caller),
    groups: permittedGroups(store.groups, caller, rights),
    limits: {
      get: (options) => store.limits.get(options),
      async set(limits, options) {
        caller.require('operate')
        return store.limits.set(limits, { ...options, principal: caller.name })
      },
      async update(limits, options) {
        caller.require('operate')
        return store.limits.update(limits, { ...options, principal: caller.name })
      },
    },
    subjects: {
      async forget(subject, options) {
        // A subject's events can be in any stream, so the caller needs the `manage` right for all streams.
        caller.requireAll('manage', 'forget a subject')
        caller.spend(0)
        return store.subjects.forget(subject, { ...options, principal: caller.name })
      },
    },
    position: () => store.position(),
    close: () => store.close(),
  }
}

function requireAppend(caller: Caller, { writes, checks = [], condition, visible = [] }: AppendRequest): void {
  for (const { stream } of writes) caller.requireName('append', stream)
  // `checks` and `visible` require the right to read, because their outcome reveals something about the streams.
  for (const { stream } of [/* @fault checks-of-others */ ...checks, ...visible]) caller.requireName('read', stream)
  // A condition matches events in any stream, so the caller needs the right to read all streams.
  if (condition !== undefined) caller.requireAll('read', 'append with a condition')
}

/**
 * A subscription that ends when the caller's rights change. The client then has to subscribe again with its new rights.
 */
async function* permittedSubscription(
  store: EventStore,
  caller: Caller,
  permit: () => SubscribeOptions,
): AsyncGenerator<SubscriptionMessage> {
  const { signal, ...options } = permit()
  caller.spend(0)
  using ending = new LinkedSignal(caller.ended, signal)
  for await (const message of store.subscribe({ ...options, signal: ending.signal })) {
    if (message.kind === 'events') caller.chargeDelivered(message.events)
    yield message
  }
}

function permittedRetention(retention: StreamRetention, caller: Caller): StreamRetention {
  const principal = caller.name
  return {
    async setMetadata(stream, metadata, options) {
      caller.requireName('manage', stream)
      caller.spend(0)
      return retention.setMetadata(stream, metadata, { ...options, principal })
    },
    async metadata(stream, options) {
      caller.requireName('read', stream)
      caller.spend(0)
      return retention.metadata(stream, options)
    },
    async delete(stream, options) {
      caller.requireName('manage', stream)
      caller.spend(0)
      return retention.delete(stream, { ...options, principal })
    },
  }
}

function bytesOf(records: readonly Uint8Array[]): number {
  return records.reduce((sum, { length }) => sum + length, 0)
}

import type { OpenedEventStore } from '../open-event-store.ts'
import type { RecordedEvent } from '../event-store.ts'
import type { StoreSubjects } from './store-subjects.ts'

/**
 * Wraps the store so that it decrypts the data of its events. Decryption happens as late as possible, because events
 * that were read ahead may wait a long time for a slow subscriber. If their subject is forgotten in that time, they
 * must be delivered without their data.
 */
export function openedEvents(store: OpenedEventStore, subjects: Pick<StoreSubjects, 'openBatch' | 'openPage'>): OpenedEventStore {
  const { groups } = store
  return {
    ...store,
    readStream: async (stream, options) => subjects.openPage(await store.readStream(stream, options), options.signal),
    readAll: async (options) => subjects.openPage(await store.readAll(options), options.signal),
    async query(options) {
      const page = await store.query(options)
      const events = subjects.openPage(page.events, options.signal)
      return { ...page, events: events instanceof Promise ? await events : events }
    },
    async streamInfo(stream, options) {
      const { lastEvent, ...info } = await store.streamInfo(stream, options)
      return lastEvent === undefined ? info : { ...info, lastEvent: (await subjects.openBatch([lastEvent]))[0]! }
    },
    subscribe: (options) => opened(store.subscribe(options), subjects),
    groups: {
      put: (group, definition, options) => groups.put(group, definition, options),
      delete: (group, options) => groups.delete(group, options),
      get: (group) => groups.get(group),
      list: (options) => groups.list(options),
      replay: (group, options) => groups.replay(group, options),
      async parked(group, options) {
        const parked = await groups.parked(group, options)
        const events = await subjects.openPage(parked.map(({ event }) => event))
        return parked.map((each, at) => ({ ...each, event: events[at]! }))
      },
      consume(group, options) {
        const consumer = groups.consume(group, options)
        return {
          messages: () => opened(consumer.messages(), subjects),
          begin: (generation, positions) => consumer.begin(generation, positions),
          acknowledge: (generation, positions) => consumer.acknowledge(generation, positions),
          reject: (generation, position, rejection, reason) => consumer.reject(generation, position, rejection, reason),
        }
      },
    },
  }
}

function opened<M extends { readonly kind: string; readonly events?: readonly RecordedEvent[] }>(
  messages: AsyncIterable<M>,
  subjects: Pick<StoreSubjects, 'openBatch'>,
): AsyncIterable<M> {
  return {
    [Symbol.asyncIterator]() {
      const iterator = messages[Symbol.asyncIterator]()
      return {
        async next() {
          const taken = await iterator.next()
          if (taken.done === true || taken.value.events === undefined) return taken
          try {
            const events = subjects.openBatch(taken.value.events)
            return { done: false, value: { ...taken.value, events: events instanceof Promise ? await events : events } }
          } catch (error) {
            // Close the source iterator here, because `for await` does not call `return` when `next` throws.
            await iterator.return?.()
            throw error
          }
        },
        ...(iterator.return !== undefined && { return: (value?: unknown) => iterator.return!(value) }),
      }
    },
  }
}

import { EventStoreError, type EventStore, type ReadOptions } from '@synod/events'
import type { NodeMetrics } from './node-metrics.ts'

/**
 * Wraps a store to time its appends and reads, whether they come over HTTP or a client connection. Subscriptions are
 * not timed. Instead, the HTTP server counts how many are open.
 */
export function measuredStore(store: EventStore, metrics: Pick<NodeMetrics, 'appended' | 'appendedConditionally' | 'read'>): EventStore {
  const timed = <T>(what: 'stream' | 'all', { consistency }: Pick<ReadOptions, 'consistency'>, read: () => Promise<T>): Promise<T> => {
    const begun = performance.now()
    const page = read()
    const onEnd = (outcome: string): void => metrics.read(what, consistency, outcome, performance.now() - begun)
    page.then(
      () => onEnd('ok'),
      (error: unknown) => onEnd(codeOf(error)),
    )
    return page
  }
  return {
    ...store,
    append(request, options) {
      const begun = performance.now()
      const appended = store.append(request, options)
      const onEnd = (outcome: string): void => {
        metrics.appended(outcome, performance.now() - begun)
        if (request.condition !== undefined) metrics.appendedConditionally(outcome)
      }
      appended.then(
        () => onEnd('appended'),
        (error: unknown) => onEnd(codeOf(error)),
      )
      return appended
    },
    readStream: (stream, options) => timed('stream', options, () => store.readStream(stream, options)),
    readAll: (options) => timed('all', options, () => store.readAll(options)),
    query: (options) => timed('all', options, () => store.query(options)),
    streamInfo: (stream, options) => timed('stream', options, () => store.streamInfo(stream, options)),
    listStreams: (options) => timed('all', options, () => store.listStreams(options)),
  }
}

function codeOf(error: unknown): string {
  return error instanceof EventStoreError ? error.code : 'internal'
}

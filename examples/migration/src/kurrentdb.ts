/** Reads events from KurrentDB or EventStoreDB, using that database's own client library. */
import { metadataWith, type OldStore } from './copy-events.ts'

interface Position {
  readonly commit: bigint
  readonly prepare: bigint
}

/** The part of `KurrentDBClient` (from @kurrent/kurrentdb-client) that this example needs. */
export interface KurrentClient {
  readAll(options: { fromPosition: Position | 'start' }): AsyncIterable<{
    readonly event?: {
      readonly id: string
      readonly streamId: string
      readonly type: string
      readonly data: unknown
      readonly metadata?: unknown
      readonly created: Date
      readonly position?: Position
    }
  }>
}

export function kurrentStore(client: KurrentClient): OldStore {
  return async function* (after) {
    const [commit = 0n, prepare = 0n] = after?.split('/').map(BigInt) ?? []
    for await (const { event } of client.readAll({ fromPosition: after === undefined ? 'start' : { commit, prepare } })) {
      // Skip system events, whose types or streams begin with $: links, statistics and settings.
      if (event?.position === undefined || event.type.startsWith('$') || event.streamId.startsWith('$')) continue
      const place = `${event.position.commit}/${event.position.prepare}`
      if (place === after) continue // a read begins with the event at the position
      const { id, streamId, type, data, metadata, created } = event
      if (hasUnsafeInteger([data, metadata]))
        throw new Error(`event ${id} of stream ${streamId} has a number that may have been rounded: see docs/migrating-from-kurrentdb.md`)
      // KurrentDB's client returns the text itself if it cannot parse it.
      if (typeof data === 'string')
        throw new Error(
          `event ${id} of stream ${streamId} has data that is not valid JSON, or is a string: see docs/migrating-from-kurrentdb.md`,
        )
      yield { place, stream: streamId, event: { id, type, data, metadata: metadataWith(created, metadata, place) } }
    }
  }
}

/** KurrentDB's client parses JSON into JavaScript numbers, so it rounds integers beyond 2^53, such as 64-bit ids. */
function hasUnsafeInteger(value: unknown): boolean {
  if (typeof value === 'number') return Math.abs(value) > Number.MAX_SAFE_INTEGER
  return typeof value === 'object' && value !== null && !(value instanceof Uint8Array) && Object.values(value).some(hasUnsafeInteger)
}

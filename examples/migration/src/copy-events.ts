/**
 * Copies events to Synod, in the order of the old store and with their ids. Each append also records how far the copy
 * has got, in a stream of its own. So the copy can be interrupted and continued, and no event is stored twice, even if
 * two copies run at the same time by mistake: the second one fails.
 */
import type { Client, NewEvent, StreamWrite } from '@synod/client'

export interface OldEvent {
  /** The event's position in the old store, as a string. */
  readonly place: string
  readonly stream: string
  readonly event: NewEvent
}

/** Returns the events after the position `after`, or from the beginning, up to the current end of the old store. */
export type OldStore = (after: string | undefined) => AsyncIterable<OldEvent>

/** The stream that records the progress. Delete it when the migration is done. */
export const progressStream = 'migration'

/** One append takes up to 256 writes and 8 MiB. */
const writesMax = 255
const charactersMax = 2 * 1024 * 1024

/** Returns the number of copied events. Run it again to copy those that were appended in the meantime. */
export async function copyEvents(client: Client, store: OldStore): Promise<number> {
  const { streams } = await client.listStreams({ prefix: progressStream, limit: 1 })
  let after: string | undefined
  let expected: bigint | 'noStream' = 'noStream'
  if (streams[0]?.stream === progressStream) {
    for await (const { revision, data } of client.readStream(progressStream, { direction: 'backward', limit: 1 })) {
      after = (data as { place: string }).place
      expected = revision
    }
  }
  let copied = 0
  let writes: StreamWrite[] = []
  let characters = 0
  let place = ''
  const append = async (): Promise<void> => {
    const progress = { stream: progressStream, expected, events: { type: 'Copied', data: { place } } }
    expected = (await client.append({ writes: [...writes, progress] })).revision
    copied += writes.length
    writes = []
    characters = 0
  }
  for await (const { place: next, stream, event } of store(after)) {
    const length = JSON.stringify(event).length
    if (writes.length === writesMax || (writes.length > 0 && characters + length > charactersMax)) await append()
    writes.push({ stream, events: event })
    characters += length
    place = next
  }
  if (writes.length > 0) await append()
  return copied
}

/** Keeps the old time as `recordedAt` in the metadata, because the store gives each event a new time. */
export function metadataWith(time: Date, metadata: unknown): object {
  if (metadata instanceof Uint8Array) return metadataWith(time, Buffer.from(metadata).toString('base64'))
  const isRecord = metadata === undefined || (typeof metadata === 'object' && !Array.isArray(metadata))
  return { ...(isRecord ? metadata : { metadata }), recordedAt: time.toISOString() }
}

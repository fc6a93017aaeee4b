/**
 * Copies events to Synod, keeping their ids and their order in the old store. Each append also records the progress of
 * the migration in a separate stream. So the migration can be interrupted and resumed, and no event is stored twice. If
 * two migrations run at the same time by mistake, one of them fails.
 */
import type { Client, NewEvent, StreamWrite } from '@synod/client'

interface OldEvent {
  /** The event's position in the old store, as a string. */
  readonly place: string
  readonly stream: string
  readonly event: NewEvent
}

/** Returns the events after the position `after`, or from the beginning, up to the current end of the old store. */
export type OldStore = (after: string | undefined) => AsyncIterable<OldEvent>

/** The stream that records the progress. Delete it when the migration is done. */
const progressStream = 'migration'

/**
 * By default, an append can have up to 256 writes and 8 MiB. One of the writes is needed to record the progress.
 * `charactersMax` is well below 8 MiB, because a character takes up to three bytes.
 */
const writesMax = 255
const charactersMax = 2 * 1024 * 1024

/**
 * Copies the events that have not been copied yet, and returns how many there were. Call it again to copy the events
 * that were appended to the old store in the meantime. `source` names the old store. It is saved with the progress, so
 * it must not contain a password.
 */
export async function copyEvents(client: Client, store: OldStore, source: string): Promise<number> {
  const { streams } = await client.listStreams({ prefix: progressStream, limit: 1 })
  let after: string | undefined
  let expected: bigint | 'noStream' = 'noStream'
  if (streams[0]?.stream === progressStream) {
    for await (const { revision, data } of client.readStream(progressStream, { direction: 'backward', limit: 1 })) {
      const saved = data as { source: string; place: string }
      if (saved.source !== source)
        throw new Error(
          `a copy from ${saved.source} has begun. If ${source} is the same database, continue under its former address: starting again could store events twice. Otherwise finish that copy first, and then delete the stream ${progressStream}`,
        )
      after = saved.place
      expected = revision
    }
  }
  let copied = 0
  let writes: StreamWrite[] = []
  let characters = 0
  let place = ''
  const append = async (): Promise<void> => {
    const progress = { stream: progressStream, expected, events: { type: 'Copied', data: { source, place } } }
    expected = (await client.append({ writes: [...writes, progress] })).revision
    copied += writes.length
    writes = []
    characters = 0
  }
  for await (const { place: next, stream, event } of store(after)) {
    if (stream === progressStream) throw new Error(`the old store has a stream named ${stream}: rename it in the code that reads the store`)
    const length = JSON.stringify(event).length
    if (writes.length === writesMax || (writes.length > 0 && characters + length > charactersMax)) await append()
    writes.push({ stream, events: event })
    characters += length
    place = next
  }
  if (writes.length > 0) await append()
  return copied
}

/** Saves the event's original time as `recordedAt` in the metadata, because Synod gives each event a new time. */
export function metadataWith(time: Date, metadata: unknown): object {
  if (metadata instanceof Uint8Array) return metadataWith(time, Buffer.from(metadata).toString('base64'))
  const isRecord = metadata === undefined || (typeof metadata === 'object' && !Array.isArray(metadata))
  const fields = { ...(isRecord ? metadata : { metadata }) }
  if ('recordedAt' in fields)
    throw new Error('the metadata of an event already has recordedAt: choose another name for the time in metadataWith')
  return { ...fields, recordedAt: time.toISOString() }
}

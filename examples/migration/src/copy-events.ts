/**
 * Copies events to Synod, keeping their ids and their order in the old store. Each append also records the progress of
 * the migration in a separate stream. So the migration can be interrupted and resumed, and no event is stored twice. If
 * two migrations run at the same time by mistake, one of them fails.
 */
import {
  EventIdConflictError,
  InvalidArgumentError,
  TooLargeError,
  WrongExpectedRevisionError,
  type Client,
  type NewEvent,
} from '@synod/client'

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
  const append = async (events: readonly OldEvent[]): Promise<void> => {
    const last = events.at(-1)
    if (last === undefined) return
    const writes = events.map(({ stream, event }) => ({ stream, events: event }))
    const progress = { stream: progressStream, expected, events: { type: 'Copied', data: { source, place: last.place } } }
    try {
      expected = (await client.append({ writes: [...writes, progress] })).revision
      copied += events.length
    } catch (cause) {
      if (cause instanceof WrongExpectedRevisionError) throw new Error('another copy is running: let it finish', { cause })
      if (!(cause instanceof InvalidArgumentError || cause instanceof TooLargeError || cause instanceof EventIdConflictError)) throw cause
      if (events.length === 1) throw new Error(explain(cause, last), { cause })
      // Nothing was written. Appending the events one at a time shows which of them is refused.
      for (const event of events) await append([event])
    }
  }
  let batch: OldEvent[] = []
  let characters = 0
  for await (const old of store(after)) {
    const { stream, event } = old
    if (stream === progressStream) throw new Error(`the old store has a stream named ${stream}: rename it in the code that reads the store`)
    const length = JSON.stringify(event).length
    if (batch.length === writesMax || characters + length > charactersMax) {
      await append(batch)
      batch = []
      characters = 0
    }
    batch.push(old)
    characters += length
  }
  await append(batch)
  return copied
}

/** Says which event of the old store was refused, and what to do about it. */
function explain(refusal: Error, { place, stream }: OldEvent): string {
  const what = `the event at position ${place} of stream ${JSON.stringify(stream)}`
  if (refusal instanceof EventIdConflictError)
    return `${what} has an id that is already in that stream. Either another copy is running or has finished, or the old store has this id twice. Do not give it a new id unless the old store has the id twice`
  const raise = refusal instanceof TooLargeError ? 'raise the limit with synod limits, or ' : ''
  return `${what} was refused (${refusal.message}): ${raise}change the event in the code that reads the store. Then copy again`
}

/** Saves the event's original time as `recordedAt` in the metadata, because Synod gives each event a new time. */
export function metadataWith(time: Date, metadata: unknown, place: string): object {
  if (Number.isNaN(time.getTime()))
    throw new Error(`the event at position ${place} has no valid time: give it one in the code that reads the store`)
  if (metadata instanceof Uint8Array) return metadataWith(time, Buffer.from(metadata).toString('base64'), place)
  const isRecord = metadata === undefined || (typeof metadata === 'object' && !Array.isArray(metadata))
  const fields = { ...(isRecord ? metadata : { metadata }) }
  if ('recordedAt' in fields)
    throw new Error(`the metadata at position ${place} already has recordedAt: choose another name for the time in metadataWith`)
  return { ...fields, recordedAt: time.toISOString() }
}

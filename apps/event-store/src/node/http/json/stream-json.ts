/** The JSON form of stream properties and metadata, for HTTP and for client connections. */
import type { StreamMetadata, StreamMetadataState } from '@synod/event-record'
import type { StreamInfo, StreamPage } from '@synod/events'
import { z } from 'zod'
import { encodeEvent } from './event-json.ts'
import { recordedEventShape } from './event-shapes.ts'
import { integerFrom, positionShape, revisionShape } from './json-shapes.ts'

export const metadataShape = z
  .strictObject(
    {
      maxCount: integerFrom(1).exactOptional().describe('Keep only this many of the newest events.'),
      maxAgeSeconds: integerFrom(1).exactOptional().describe('Hide events that are older than this (docs/retention.md).'),
      truncateBefore: revisionShape.exactOptional().describe('Hide events below this revision. Hidden events do not come back.'),
      custom: z.record(z.string(), z.unknown(), 'must be an object').exactOptional().describe('Any fields of your own.'),
    },
    'must be {maxCount?, maxAgeSeconds?, truncateBefore?, custom?}',
  )
  .meta({
    id: 'StreamMetadata',
    description: 'How long the events of a stream are kept. If a field is absent, that limit does not apply.',
  }) satisfies z.ZodType<StreamMetadata>

export const metadataStateShape = z
  .object({
    stream: z.string(),
    metadata: metadataShape,
    version: integerFrom(0).describe('How often the metadata was changed or the stream was deleted. 0 if neither has ever happened.'),
    state: z
      .enum(['absent', 'open', 'deleted', 'tombstoned'])
      .describe('The name of a `deleted` stream can be used again, and its revisions continue. The name of a `tombstoned` stream cannot.'),
  })
  .meta({ id: 'StreamMetadataState' }) satisfies z.ZodType<StreamMetadataState>

export const streamInfoShape = z
  .object({
    stream: z.string(),
    firstRevision: revisionShape.describe('The first visible revision. It is `lastRevision` + 1 if all events are hidden.'),
    lastRevision: revisionShape,
    length: integerFrom(0).describe('The number of visible events.'),
    lastEvent: recordedEventShape.exactOptional().describe('The last event. Absent if no event is visible.'),
  })
  .meta({ id: 'StreamInfo' }) satisfies z.ZodType<Omit<StreamInfo, 'lastEvent'>>

/** Encodes a `streamInfoShape` as UTF-8. */
export function encodeStreamInfo({ stream, firstRevision, lastRevision, length, lastEvent }: StreamInfo): Buffer {
  const head = JSON.stringify({ stream, firstRevision, lastRevision, length })
  if (lastEvent === undefined) return Buffer.from(head)
  return Buffer.concat([Buffer.from(`${head.slice(0, -1)},"lastEvent":`), encodeEvent(lastEvent), Buffer.from('}')])
}

const listedStreamShape = z
  .object({
    stream: z.string(),
    revision: revisionShape,
    position: positionShape,
    recordedAt: z.iso.datetime().describe('When the last event was appended, by the clock of the node that received it.'),
  })
  .meta({ id: 'ListedStream', description: 'A stream, with the revision, position and time of its last event.' })

export const streamPageShape = z
  .object({
    streams: z.array(listedStreamShape),
    cursor: z
      .string()
      .exactOptional()
      .describe('Where the next page begins. Absent only at the end of the list. Earlier pages can be short or even empty.'),
  })
  .meta({ id: 'StreamPage' })

/** Turns a page into a `streamPageShape`. */
export function toStreamPageJson({ streams, ...rest }: StreamPage): z.infer<typeof streamPageShape> {
  return { streams: streams.map(({ recordedAt, ...stream }) => ({ ...stream, recordedAt: new Date(recordedAt).toISOString() })), ...rest }
}

/** The JSON shapes of events, both in the HTTP API and in the lines that the command-line tool reads or prints. */
import { z } from 'zod'
import { listOf, positionShape, revisionShape, textShape, wellFormedShape } from './json-shapes.ts'

const base64 = z.string('must be base64').meta({ contentEncoding: 'base64' }).exactOptional()
const contentType = wellFormedShape.exactOptional()

const payload = {
  data: z.unknown().exactOptional().describe('Any JSON value, including null. It is kept byte for byte.'),
  dataBase64: base64.describe('Bytes in place of `data`.'),
  contentType: contentType.describe('The media type of the bytes in `dataBase64`. The default is application/octet-stream.'),
  metadata: z.unknown().exactOptional().describe('Any JSON value. null means no metadata.'),
  metadataBase64: base64.describe('Bytes in place of `metadata`.'),
  metadataContentType: contentType.describe('The media type of the bytes in `metadataBase64`. The default is application/octet-stream.'),
}

export const proposedEventShape = z
  .strictObject(
    {
      id: z
        .guid('must be a UUID')
        // Reject an all-zero id. The store would replace it with a random id, so a retry would store the event again.
        .refine((id) => /[^0-]/.test(id), 'must not be all zeros: give each event its own UUID, or leave the id out')
        .exactOptional()
        .describe(
          'If every event has an id, you can retry the append, and it is written only once. The node generates an id if there is none.',
        ),
      type: textShape,
      ...payload,
      tags: listOf(wellFormedShape, 'must be an array of strings').exactOptional(),
      subject: textShape
        .exactOptional()
        .describe('The person whom the data is about. The data is stored encrypted until `forgetSubject`. It becomes the first tag.'),
    },
    'must be an object',
  )
  .meta({ id: 'ProposedEvent', oneOf: [{ required: ['data'] }, { required: ['dataBase64'] }] })

export type ProposedEvent = z.infer<typeof proposedEventShape>

export const eventFields = Object.keys(proposedEventShape.shape)

export const recordedEventShape = z
  .strictObject({
    stream: z.string(),
    revision: revisionShape,
    position: positionShape,
    id: z.guid(),
    type: z.string(),
    ...payload,
    tags: z.array(z.string()),
    subject: z.string().exactOptional().describe('The person whom the data is about. Absent if the event has no subject.'),
    forgotten: z.literal(true).exactOptional().describe('In place of `data`, if the subject was forgotten.'),
    principal: z.string().exactOptional().describe('The name of whoever appended the event. Absent without access control.'),
    recordedAt: z.iso
      .datetime()
      .describe('The time of the append by the clock of the node that received it. For information only: do not order events by it.'),
  })
  .meta({
    id: 'RecordedEvent',
    allOf: [
      { oneOf: [{ required: ['data'] }, { required: ['contentType', 'dataBase64'] }, { required: ['forgotten'] }] },
      { oneOf: [{ required: ['metadata'] }, { required: ['metadataContentType', 'metadataBase64'] }] },
    ],
  })

/** An event as the HTTP API returns it. */
export type EventJson = z.infer<typeof recordedEventShape>

export const pageShape = z
  .object({ events: z.array(recordedEventShape) })
  .meta({ id: 'Page', description: 'Only an empty page means that there are no more events.' })

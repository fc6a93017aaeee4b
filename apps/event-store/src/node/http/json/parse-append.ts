/**
 * Parses the bodies of appends, and encodes their events as records. JSON data is kept byte for byte. Errors name the
 * write, the event and the field.
 */
import type { Bytes } from '@synod/codec'
import { encodeRecord, parseUuid } from '@synod/event-record'
import { clusterLimitsMax, type AppendRequest } from '@synod/events'
import { z } from 'zod'
import { hintOf } from '../../../config/nearest-name.ts'
import { eventFields, proposedEventShape, type ProposedEvent } from './event-shapes.ts'
import { bytesOf } from './payload-fields.ts'
import { invalidArgument, tooLarge, type HttpError } from '../http-error.ts'
import { parseBody, refuseRepeatedKeys, refuseShape, textsOf } from './json-body.ts'
import { membersOfObject, membersOfObjects, type JsonMember } from './json-members.ts'
import { expectedShape, itemsShape, listOf, parseShape, positionShape, revisionShape, textShape } from './json-shapes.ts'

const eventsMax = clusterLimitsMax.requestEventsMax
/** A placeholder id. If an event has this id, the store generates a real one. */
const noId = new Uint8Array(16)

const eventsForm = 'an array of {id?, type, data, metadata?, tags?, subject?}'
const appendForm =
  '{writes: [{stream, expected?, events}], checks?: [{stream, expected}], condition?: {failIfEventsMatch: {items}, after?}, visible?: [{stream, revision, position}]}'

const tooMany = (count: number): string => `the append has ${count} events, but at most ${eventsMax} are allowed: split it`

/** Refuses an overly long list as too large, before any time is spent on validating its items. */
function countFirst<S extends z.ZodArray>(items: S) {
  return z.preprocess((given, context) => {
    if (!Array.isArray(given) || given.length <= eventsMax) return given
    context.addIssue({ code: 'custom', message: tooMany(given.length), params: { isTooLarge: true } })
    return z.NEVER
  }, items)
}

export const eventsShape = countFirst(
  listOf(proposedEventShape, { error: ({ input }) => (input === undefined ? 'is missing' : `must be ${eventsForm}`) })
    .min(1, 'is empty: an append needs at least one event')
    .meta({ maxItems: eventsMax }),
)

export const appendShape = z
  .strictObject(
    {
      writes: countFirst(
        listOf(
          z.strictObject(
            { stream: textShape, expected: expectedShape.exactOptional(), events: eventsShape },
            'must be {stream, expected?, events}',
          ),
          'must be an array of {stream, expected?, events}',
        ).min(1, 'must have at least one write'),
      ).describe('The events are stored in this order. Several writes may have the same stream.'),
      checks: listOf(
        z.strictObject({ stream: textShape, expected: expectedShape }),
        'must be an array of {stream, expected}',
      ).exactOptional(),
      condition: z
        .strictObject({
          failIfEventsMatch: z.strictObject(
            { items: itemsShape.min(1, 'must have at least one item') },
            'must be {items: [{types?, tags?}]}',
          ),
          after: positionShape.exactOptional().describe('Only events after this position count. By default all events count.'),
        })
        .exactOptional(),
      visible: listOf(
        z.strictObject({ stream: textShape, revision: revisionShape, position: positionShape }),
        'must be an array of {stream, revision, position}',
      )
        .exactOptional()
        .describe('Events that the caller has read. Nothing is written if one of them has been hidden since.'),
    },
    `must be ${appendForm}`,
  )
  .meta({ id: 'AppendRequest', description: '`expected` describes the state of a stream before the append.' })

/** Parses the body of `POST /append`. @throws HttpError 400 `invalid_argument`, 413 `too_large` */
export function parseAppend(body: Bytes, jsonDepthMax: number): AppendRequest {
  const { writes, ...rest } = shaped(appendShape, parseBody(body, jsonDepthMax, appendForm, 'append'))
  const count = writes.reduce((sum, { events }) => sum + events.length, 0)
  if (count > eventsMax) throw tooLarge(tooMany(count))
  const members = membersOfObject(body)
  // The keys of the writes are checked below, so that the events are not scanned an extra time.
  refuseRepeatedKeys(members, ['writes'])
  const writeMembers = membersOfObjects(textsOf(members).get('writes') ?? body)
  return {
    writes: writes.map(({ events, ...head }, write) => {
      const texts = textsOf(writeMembers[write] ?? [], (key, what) => invalidArgument(`writes.${write}.${key} ${what}`))
      return { ...head, records: toRecords(events, texts.get('events') ?? body, write) }
    }),
    ...rest,
  }
}

/** Parses the body of `POST /streams/{stream}`, which only has events. @throws HttpError 400 `invalid_argument`, 413 */
export function parseEvents(body: Bytes, jsonDepthMax: number): Bytes[] {
  return toRecords(shaped(eventsShape, parseBody(body, jsonDepthMax, eventsForm, 'append')), body, undefined)
}

/** Like `checkShape`, but an error gives the location of an invalid event in the form `write 1: event 0: type`. */
function shaped<T>(shape: z.ZodType<T>, value: unknown): T {
  const parsed = parseShape(shape, value)
  if (parsed.success) return parsed.data
  const [issue] = parsed.error.issues
  const { path = [] } = issue ?? {}
  if (issue?.code === 'custom' && issue.params?.isTooLarge === true) throw tooLarge(issue.message)
  const isInWrite = path[0] === 'writes' && path[2] === 'events'
  const [event, field] = isInWrite ? path.slice(3) : path
  if (issue === undefined || (!isInWrite && typeof event !== 'number')) throw refuseShape(issue, '')
  const write = isInWrite ? Number(path[1]) : undefined
  if (event === undefined) throw invalidArgument(`write ${write}: events ${issue.message}`, { write })
  const unknown = issue.code === 'unrecognized_keys' ? (issue.keys[0] ?? '') : undefined
  if (unknown === undefined) throw wrongEvent(write, Number(event), String(field ?? ''), issue.message)
  throw wrongEvent(write, Number(event), unknown.slice(0, 64), `is unknown; ${hintOf(unknown, eventFields, 'an event has')}`)
}

/**
 * Returns the error for an invalid event. `field` is empty if the problem is not in a particular field. `write` is
 * undefined if the body is only a list of events.
 */
function wrongEvent(write: number | undefined, event: number, field: string, what: string): HttpError {
  const prefix = write === undefined ? '' : `write ${write}: `
  const details = { ...(write !== undefined && { write }), event, ...(field !== '' && { field }) }
  return invalidArgument(`${prefix}event ${event}${field === '' ? '' : `: ${field}`} ${what}`, details)
}

/** Encodes the events as records. `bytes` is the JSON text that `events` was parsed from. */
function toRecords(events: readonly ProposedEvent[], bytes: Bytes, write: number | undefined): Bytes[] {
  return membersOfObjects(bytes).map((members, index) =>
    toRecord(events[index]!, members, (field, what) => wrongEvent(write, index, field, what)),
  )
}

function toRecord(event: ProposedEvent, members: readonly JsonMember[], refuse: (field: string, what: string) => HttpError): Bytes {
  const texts = textsOf(members, refuse)
  const [dataBytes, metadataBytes] = [bytesOf(event, 'data', refuse), bytesOf(event, 'metadata', refuse)]
  // Null metadata means the same as no metadata. Answers show both as null.
  const metadataText = event.metadata === null ? undefined : texts.get('metadata')
  const content = {
    type: event.type,
    data: dataBytes?.bytes ?? texts.get('data')!,
    contentType: dataBytes?.contentType,
    metadata: metadataBytes?.bytes ?? metadataText,
    metadataContentType: metadataBytes?.contentType,
    tags: event.tags,
    subject: event.subject,
  }
  return encodeRecord(content, event.id === undefined ? noId : (parseUuid(event.id) ?? noId), 0)
}

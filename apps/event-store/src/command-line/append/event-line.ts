/** One line of the input of `append`: a JSON object. Unknown keys are rejected, so that a misspelt key is noticed. */
import { createHash } from 'node:crypto'
import type { Expected, NewEvent } from '@synod/client'
import { parseJsonExactly } from '@synod/codec'
import { formatUuid, type Expected as ExpectedJson } from '@synod/event-record'
import { z } from 'zod'
import { hintOf } from '../../config/nearest-name.ts'
import { proposedEventShape, type ProposedEvent } from '../../node/http/json/event-shapes.ts'
import { textsOf } from '../../node/http/json/json-body.ts'
import { membersOfObject } from '../../node/http/json/json-members.ts'
import { bytesOf } from '../../node/http/json/payload-fields.ts'
import { expectedShape } from '../../node/http/json/json-shapes.ts'

export interface EventLine {
  /** The line's number in the input, from 1. */
  readonly number: number
  /** The size of the line in UTF-8. */
  readonly bytes: number
  readonly stream: string
  readonly expected: Expected
  readonly event: NewEvent
}

/** Describes what is wrong with a line. */
export class LineError extends Error {
  readonly code = 'invalid_argument'
}

const name = z.string('must be a non-empty string').min(1, 'must be a non-empty string')
/** Events that were read from a store have these keys. The keys are ignored, because the store assigns new values. */
const ignored = z.unknown().optional()
const lineShape = proposedEventShape.safeExtend({
  stream: name,
  type: name,
  expected: expectedShape.nullish(),
  revision: ignored,
  position: ignored,
  principal: ignored,
  recordedAt: ignored,
  forgotten: z.undefined('cannot be appended: the data of this event was forgotten, so leave out its line').optional(),
})
const keys = Object.keys(lineShape.shape)

/** @throws LineError */
export function parseEventLine(text: string, number: number, source: string): EventLine {
  let line: unknown
  try {
    line = parseJsonExactly(text)
  } catch (error) {
    throw new LineError(`it is not JSON: ${(error as Error).message.slice(0, 200)}`)
  }
  const parsed = lineShape.safeParse(line)
  if (!parsed.success) throw new LineError(problemWith(parsed.error.issues[0]))
  const bytes = Buffer.from(text)
  textsOf(membersOfObject(bytes), refuseField)
  const { stream, expected, ...event } = parsed.data
  return {
    number,
    bytes: bytes.length,
    stream,
    expected: toExpected(expected ?? 'any'),
    event: toNewEvent({ ...event, id: event.id ?? lineId(source, number, text) }, refuseField),
  }
}

function refuseField(field: string, what: string): LineError {
  return new LineError(`${field} ${what}`)
}

function problemWith(issue: z.core.$ZodIssue | undefined): string {
  if (issue?.code === 'unrecognized_keys') {
    const [key = ''] = issue.keys
    return `${JSON.stringify(key.slice(0, 64))} is unknown; ${hintOf(key, keys, 'a line has')}`
  }
  return `${issue?.path.join('.') || 'it'} ${issue?.message}`
}

/** Converts a proposed event into the client's `NewEvent`. `refuse` creates the error for an invalid field. */
export function toNewEvent(event: ProposedEvent, refuse: (field: string, what: string) => Error): NewEvent {
  const { id, type, tags, subject } = event
  const [data, metadata] = [bytesOf(event, 'data', refuse), bytesOf(event, 'metadata', refuse)]
  return {
    type,
    ...(data === undefined ? { data: event.data } : { data: data.bytes, contentType: data.contentType }),
    ...(metadata === undefined ? { metadata: event.metadata } : { metadata: metadata.bytes, metadataContentType: metadata.contentType }),
    ...(id !== undefined && { id }),
    ...(tags !== undefined && { tags }),
    ...(subject !== undefined && { subject }),
  }
}

export function toExpected(given: ExpectedJson = 'any'): Expected {
  return typeof given === 'number' ? BigInt(given) : given
}

/**
 * Derives an event id from the source, the line number and the text. So the same line of the same source gets the same
 * id in every run, and the store can recognise it as a retry.
 */
function lineId(source: string, number: number, text: string): string {
  const digest = createHash('sha256').update(`${source}\0${number}\0${text}`).digest()
  // Mark the id as a UUID of version 8, which RFC 9562 reserves for custom formats.
  digest[6] = ((digest[6] ?? 0) & 0x0f) | 0x80
  digest[8] = ((digest[8] ?? 0) & 0x3f) | 0x80
  return formatUuid(digest)
}

/**
 * Validates a caller's request and turns it into a command. Values from HTTP requests may not match their declared
 * TypeScript types.
 */
import { createHash } from 'node:crypto'
import { MalformedError, type Bytes } from '@synod/codec'
import {
  decodeRecordBody,
  hasSubject,
  recordIdOffset,
  stampRecord,
  subjectFormOf,
  whyDotSegment,
  whySystemName,
  withoutData,
  withPrincipal,
  type AppendCondition,
  type EventPlace,
  type RecordBody,
  type StreamCheck,
  type StreamWrite,
} from '@synod/event-record'
import { digestBytes, encodeAppendCommand, type AppendCommand, type CommandWrite, type Condition } from './append-command.ts'
import { checkExpected, checkInteger, checkName, checkPrincipal, checkStreamName, checkText, describe, refuse } from '../check-arguments.ts'
import { checkItems, termCount } from '../read/event-filter.ts'
import { invalid, tooLarge } from '../event-store-error.ts'
import { findDuplicateId } from './append-judge.ts'
import { mapPacked } from './map-packed.ts'
import { formatLimits, type EventLimits } from '../limits/event-limits.ts'
import type { AppendRequest } from '../event-store.ts'

/** Values that this node adds to a request. */
interface NodeValues {
  readonly recordedAt: number
  readonly drawId: () => Bytes
}

/** A validated request. The search for events that match its condition has not been run yet. */
export interface CheckedAppend {
  readonly principal: string
  readonly command: AppendCommand
  readonly records: readonly Bytes[]
}

const idBytes = 16
/** Matches a media type of at most 255 characters, with optional parameters. */
const mediaType = /^(?=.{3,255}$)[!#$&^\w.+-]+\/[!#$&^\w.+-]+( *;[ -~]*)?$/
const json = /^application\/json *(;|$)/i

/**
 * Validates the request, and then updates its records in place: each record gets the time, and an id if it has none.
 * Throws an EventStoreError `invalid_argument` or `too_large`. If the request has a principal, the result contains
 * copies of the records with the principal added.
 */
export function checkAppend(request: AppendRequest, limits: EventLimits, { recordedAt, drawId }: NodeValues): CheckedAppend {
  const { writes, checks, condition, visible, idempotencyKey, principal = '' } = request
  checkPrincipal(principal)
  if (!Array.isArray(writes) || writes.length === 0) throw invalid('writes must be a list of at least one write')
  const entries = writes.length + (checks?.length ?? 0)
  if (entries > limits.requestStreamsMax) throw tooLarge('writes and checks in a request', entries, limits.requestStreamsMax)
  const command: AppendCommand = {
    writes: mapPacked(writes, (write: StreamWrite, at) => checkWrite(write, at, limits)),
    checks: checks === undefined ? undefined : checkChecks(checks, limits),
    condition: condition === undefined ? undefined : checkCondition(condition, limits),
    visible: visible === undefined ? undefined : checkVisible(visible, limits),
  }
  const records = writes.length === 1 ? request.writes[0]!.records : request.writes.flatMap((write) => write.records)
  checkRecords(records, command.writes, limits)
  if (idempotencyKey !== undefined) checkName('idempotency key', idempotencyKey, limits.idempotencyKeyBytesMax)
  const key = idempotencyKey === undefined ? undefined : { key: idempotencyKey, digest: digest(command, records) }
  for (const record of records) {
    // @fault retry-with-a-new-identity
    if (!hasId(record)) record.set(drawId(), recordIdOffset)
    stampRecord(record, recordedAt)
  }
  return {
    principal,
    command: key === undefined ? command : { ...command, key },
    records: principal === '' ? records : records.map((record) => withPrincipal(record, principal)),
  }
}

function checkWrite(write: StreamWrite, at: number, limits: EventLimits): CommandWrite {
  if (typeof write !== 'object' || write === null) throw invalid(`write ${at} must be an object, not ${describe(write)}`)
  const { stream, expected = 'any', records } = write
  checkStreamName(stream, limits)
  refuse(whySystemName('stream', stream))
  refuse(whyDotSegment('stream', stream))
  checkExpected(expected)
  if (!Array.isArray(records) || records.length === 0)
    throw invalid(`the write to stream ${JSON.stringify(stream)} must have a list of at least one event`)
  return { stream, expected, count: records.length }
}

function checkChecks(checks: readonly StreamCheck[], limits: EventLimits): readonly StreamCheck[] {
  if (!Array.isArray(checks)) throw invalid('checks must be a list')
  return checks.map((check: StreamCheck, at) => {
    if (typeof check !== 'object' || check === null) throw invalid(`check ${at} must be an object, not ${describe(check)}`)
    const { stream, expected } = check
    checkStreamName(stream, limits)
    checkExpected(expected)
    return { stream, expected }
  })
}

/**
 * Validates the condition and converts it to the form used in commands. The search for matching events happens later.
 */
function checkCondition(condition: AppendCondition, limits: EventLimits): Condition {
  if (typeof condition !== 'object' || condition === null) throw invalid(`condition must be an object, not ${describe(condition)}`)
  const { failIfEventsMatch, after = 0 } = condition
  if (!Number.isSafeInteger(after) || after < 0)
    throw invalid(`condition.after must be a position (an integer from 0 to 2^53 - 1), not ${describe(after)}`)
  const items: unknown = (failIfEventsMatch as typeof failIfEventsMatch | null | undefined)?.items
  if (!Array.isArray(items) || items.length === 0)
    throw invalid('failIfEventsMatch must be {items: […]} with at least one item; an item without types and tags matches every event')
  if (items.length > limits.conditionItemsMax) throw tooLarge('items of a condition', items.length, limits.conditionItemsMax)
  const checked = checkItems('the condition', items, limits)
  const terms = termCount(checked)
  if (terms > limits.conditionTermsMax) throw tooLarge('types and tags of a condition', terms, limits.conditionTermsMax)
  return { after, items: checked, through: 0, found: undefined }
}

function checkVisible(visible: readonly EventPlace[], limits: EventLimits): readonly EventPlace[] {
  if (!Array.isArray(visible)) throw invalid('visible must be a list of events: {stream, revision, position}')
  if (visible.length > limits.requestVisibleMax) throw tooLarge('events that must be visible', visible.length, limits.requestVisibleMax)
  for (const place of visible as readonly EventPlace[]) {
    if (typeof place !== 'object' || place === null)
      throw invalid(`an event in visible must be {stream, revision, position}, not ${describe(place)}`)
    checkStreamName(place.stream, limits)
    checkInteger('the revision of an event in visible', place.revision)
    checkInteger('the position of an event in visible', place.position)
    if (place.position === 0) throw invalid('the position of an event in visible must be at least 1, because positions are counted from 1')
  }
  return visible
}

function checkRecords(records: readonly Bytes[], writes: readonly CommandWrite[], limits: EventLimits): void {
  if (records.length > limits.requestEventsMax) throw tooLarge('events in a request', records.length, limits.requestEventsMax)
  let bytes = 0
  let tags = 0
  for (const [at, record] of records.entries()) {
    const form = subjectFormOf(record)
    const body = bodyOf(record, at)
    bytes += checkEvent(body, at, limits)
    tags += body.tags.length
    if (form === 'encrypted' || form === 'forgotten')
      throw invalid(`event ${at} has no readable data, because it is encrypted or its subject was forgotten: leave it out`)
    if (bytes > limits.requestBytesMax) throw tooLarge('bytes of a request', bytes, limits.requestBytesMax)
    if (tags > limits.requestTagsMax) throw tooLarge('tags in a request', tags, limits.requestTagsMax)
  }
  checkDistinctIds(records, writes)
}

function bodyOf(record: Bytes, at: number): RecordBody {
  try {
    return decodeRecordBody(record)
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error
    throw invalid(`event ${at} is not a valid record: ${error.message}`)
  }
}

/**
 * Hashes the request before this node adds the time and missing ids. The data of events with a subject is left out,
 * because the hash stays in the log after the subject is forgotten. An attacker could otherwise guess the data, and use
 * the hash to confirm the guess.
 */
function digest(command: AppendCommand, records: readonly Bytes[]): Bytes {
  const hash = createHash('sha256').update(encodeAppendCommand(command))
  for (const record of records) hash.update((hasSubject(record) ? withoutData(record) : record).subarray(recordIdOffset))
  return hash.digest().subarray(0, digestBytes)
}

function hasId(record: Bytes): boolean {
  for (let at = recordIdOffset; at < recordIdOffset + idBytes; at++) if (record[at] !== 0) return true
  return false
}

/** Validates the event, and returns its size in bytes. */
function checkEvent(body: RecordBody, at: number, limits: EventLimits): number {
  const { type, data, contentType, metadata, metadataContentType, tags, subject, principal } = body
  if (principal !== undefined) throw invalid(`event ${at} must not have a principal, because the node sets it`)
  let bytes = checkName(`type of event ${at}`, type, limits.typeBytesMax)
  refuse(whySystemName(`type of event ${at},`, type))
  checkContentType(`contentType of event ${at}`, contentType)
  checkContentType(`metadataContentType of event ${at}`, metadataContentType)
  if (tags.length > limits.tagsMax) throw tooLarge(`tags of event ${at}`, tags.length, limits.tagsMax)
  for (const tag of tags) bytes += checkName(`a tag of event ${at}`, tag, limits.tagBytesMax)
  if (subject !== undefined) checkText(`subject of event ${at}`, subject, formatLimits.subjectBytesMax)
  refuse(whyDotSegment('subject', subject))
  bytes += data.length + (metadata?.length ?? 0)
  if (bytes > limits.eventBytesMax) throw tooLarge(`bytes of event ${at}`, bytes, limits.eventBytesMax)
  return bytes
}

/**
 * Refuses anything that is not a media type. Also refuses `application/json`, because JSON is declared by leaving out
 * the content type. `field` is the field name to use in error messages.
 */
function checkContentType(field: string, contentType: string | undefined): void {
  if (contentType === undefined) return
  if (typeof contentType !== 'string' || !mediaType.test(contentType)) throw invalid(`${field} must be a media type such as image/png`)
  if (json.test(contentType)) throw invalid(`${field} must be absent for JSON, which is the default`)
}

/**
 * Throws if the request uses the same event id twice for one stream. This is always a mistake, regardless of what the
 * stream contains. This case has its own error message, because reporting the id as already taken would mislead the
 * caller.
 */
function checkDistinctIds(records: readonly Bytes[], writes: readonly CommandWrite[]): void {
  const duplicate = findDuplicateId(writes, records, hasId)
  if (duplicate === undefined) return
  const { stream, first, second } = duplicate
  throw invalid(`events ${first} and ${second} of stream ${JSON.stringify(stream)} have the same id: each event needs its own`)
}

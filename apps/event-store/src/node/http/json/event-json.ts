/**
 * Builds JSON responses directly from the stored bytes. Data and metadata that are JSON text are copied without being
 * parsed, so that a number with twenty digits comes back as it was sent. Other bytes become base64. Reads and
 * subscriptions use the same encoding.
 */
import type { Bytes } from '@synod/codec'
import { decodeRecord, type StoredRecord } from '@synod/event-record'
import type { QueryPage } from '@synod/events'
import { bytesMembers } from './payload-fields.ts'

const lineFeed = 0x0a
const carriageReturn = 0x0d
const space = 0x20
const comma = Buffer.from(',')

/**
 * Encodes `{stream, revision, position, id, type, data, metadata, tags, subject?, principal?, recordedAt}` as UTF-8
 * without line breaks. Data or metadata that has a content type uses different JSON keys (see payload-fields.ts).
 * Forgotten data is replaced by `forgotten: true`.
 */
export function encodeEvent({ stream, revision, position, record }: StoredRecord): Buffer {
  const event = decodeRecord(record)
  const head =
    `{"stream":${JSON.stringify(stream)},"revision":${revision},"position":${position},` +
    `"id":${JSON.stringify(event.id)},"type":${JSON.stringify(event.type)},`
  const subject = event.subject === undefined ? '' : `"subject":${JSON.stringify(event.subject)},`
  const principal = event.principal === undefined ? '' : `"principal":${JSON.stringify(event.principal)},`
  const recordedAt = new Date(event.recordedAt).toISOString()
  const tail = `,"tags":${JSON.stringify(event.tags)},${subject}${principal}"recordedAt":"${recordedAt}"}`
  return Buffer.concat([
    Buffer.from(head),
    ...(event.forgotten ? [Buffer.from('"forgotten":true')] : payload('data', event.data, event.contentType)),
    comma,
    ...payload('metadata', event.metadata, event.metadataContentType),
    Buffer.from(tail),
  ])
}

function payload(field: 'data' | 'metadata', bytes: Bytes | undefined, contentType: string | undefined): readonly Buffer[] {
  if (bytes === undefined) return [Buffer.from(`"${field}":null`)]
  return contentType === undefined ? [Buffer.from(`"${field}":`), oneLine(bytes)] : [Buffer.from(bytesMembers(field, bytes, contentType))]
}

export function encodePage(events: readonly StoredRecord[]): Buffer {
  return encodeList('{"events":[', events.map(encodeEvent), ']}')
}

/** Encodes the result of a query, including `considered`, the position up to which the log was searched. */
export function encodeQueryPage({ events, considered, isEnd }: QueryPage): Buffer {
  return encodeList('{"events":[', events.map(encodeEvent), `],"considered":${considered},"isEnd":${isEnd}}`)
}

/** Joins JSON texts, with commas between them. */
export function encodeList(before: string, parts: readonly Buffer[], after: string): Buffer {
  const list: Buffer[] = [Buffer.from(before)]
  for (const [index, part] of parts.entries()) {
    if (index > 0) list.push(comma)
    list.push(part)
  }
  list.push(Buffer.from(after))
  return Buffer.concat(list)
}

/**
 * Puts JSON on one line. This is safe because JSON escapes line breaks inside strings, so a raw line break is always
 * white space and can be replaced with a space.
 */
function oneLine(json: Bytes): Buffer {
  const bytes = Buffer.from(json.buffer, json.byteOffset, json.byteLength)
  if (!bytes.includes(lineFeed) && !bytes.includes(carriageReturn)) return bytes
  return Buffer.from(bytes.map((byte) => (byte === lineFeed || byte === carriageReturn ? space : byte)))
}

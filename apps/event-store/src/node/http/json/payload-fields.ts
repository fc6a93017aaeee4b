/**
 * The fields that hold data and metadata in the JSON form of an event. Data that is JSON is under `data`. Other bytes
 * are under `dataBase64`, next to their `contentType`, so that no reader mistakes them for JSON. The same applies to
 * metadata.
 *
 * This module does not load zod, because the CLI commands that print events import it and should start quickly.
 */
import type { ProposedEvent } from './event-shapes.ts'

const payloadFields = {
  data: { json: 'data', base64: 'dataBase64', contentType: 'contentType' },
  metadata: { json: 'metadata', base64: 'metadataBase64', contentType: 'metadataContentType' },
} as const

export interface TypedBytes {
  readonly bytes: Buffer
  readonly contentType: string
}

/**
 * Returns an event's binary data or metadata. Returns undefined if that payload is JSON or absent. `refuse` creates the
 * error for an invalid field.
 */
export function bytesOf(
  event: Omit<ProposedEvent, 'type'>,
  payloadName: 'data' | 'metadata',
  refuse: (field: string, what: string) => Error,
): TypedBytes | undefined {
  const fields = payloadFields[payloadName]
  const { [fields.json]: json, [fields.base64]: text, [fields.contentType]: type } = event
  if (text === undefined) {
    if (type !== undefined) throw refuse(fields.contentType, `is for bytes in ${fields.base64}; ${fields.json} is always JSON`)
    if (payloadName === 'data' && json === undefined)
      throw refuse('data', 'is missing: it may be any JSON value, including null, or bytes in dataBase64')
    return undefined
  }
  if (json !== undefined) throw refuse(fields.base64, `and ${fields.json} cannot be combined`)
  const bytes = Buffer.from(text, 'base64')
  if (bytes.toString('base64') !== text) throw refuse(fields.base64, 'must be base64 with padding (RFC 4648, section 4)')
  return { bytes, contentType: type ?? 'application/octet-stream' }
}

/** Formats bytes and their content type as members of a JSON object, without the braces around them. */
export function bytesMembers(payloadName: 'data' | 'metadata', bytes: Uint8Array, type: string): string {
  const fields = payloadFields[payloadName]
  const text = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('base64')
  return `"${fields.contentType}":${JSON.stringify(type)},"${fields.base64}":"${text}"`
}

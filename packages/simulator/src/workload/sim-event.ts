/**
 * The events of the workload. Their data is JSON text that identifies the append: `"identity ordinal padding"`. An
 * event with a subject carries this text in its metadata instead, because its data may be forgotten.
 */
import { crc32 } from 'node:zlib'
import { bytesEqual, type Bytes } from '@synod/codec'
import {
  decodeRecord,
  encodeRecord,
  parseUuid,
  type EventToRecord,
  type RecordBody,
  type StoredRecord,
  type StreamWrite,
} from '@synod/event-record'
import type { SeenEvent } from '../checkers/history.ts'

/** The properties of an event that a filter can match, apart from its stream. */
export interface Labels {
  readonly type: string
  readonly tags: readonly string[]
}

/** An event of the workload. If it has no id, the node generates one. */
export interface SimEvent extends EventToRecord {
  readonly id?: string
  readonly data: Bytes
  readonly metadata?: Bytes
}

export interface SimWrite extends Omit<StreamWrite, 'records'> {
  readonly events: readonly SimEvent[]
}

const plain: Labels = { type: 'simulated', tags: [] }

export function simEvent(
  identity: string,
  ordinal: number,
  paddingBytes: number,
  id: string | undefined,
  { type, tags }: Labels = plain,
): SimEvent {
  const data = Buffer.from(`"${identity} ${ordinal} ${'x'.repeat(paddingBytes)}"`, 'latin1')
  return { type, data: new Uint8Array(data), ...(tags.length === 0 ? {} : { tags }), ...(id === undefined ? {} : { id }) }
}

/** Returns an event about a person. Its data is derived from its metadata, so that any reader can check the data. */
export function personalEvent(identity: string, subject: string): SimEvent {
  const { type, data: metadata } = simEvent(identity, 0, 0, undefined)
  return { type, subject, metadata, data: secretOf(metadata) }
}

/**
 * Checks an event's personal data. Returns `shown` if the data is intact, `forgotten` if the event is marked as
 * forgotten and has no data, and `wrong` in any other case.
 */
export function personalDataOf({ record }: Pick<StoredRecord, 'record'>): 'shown' | 'forgotten' | 'wrong' {
  const { data, metadata = data, forgotten = false } = decodeRecord(record)
  if (forgotten) return data.length === 0 ? 'forgotten' : 'wrong'
  return bytesEqual(data, secretOf(metadata)) ? 'shown' : 'wrong'
}

function secretOf(metadata: Bytes): Bytes {
  return new TextEncoder().encode(JSON.stringify({ about: Buffer.from(metadata).toString() }))
}

/** Encodes the events. Call it again for each attempt, because a node modifies the records in place. */
export function toWrite({ events, ...write }: SimWrite): StreamWrite {
  return { ...write, records: events.map((event) => encodeRecord(event, parseUuid(event.id ?? '') ?? new Uint8Array(16), 0)) }
}

export function seen({ record, position, stream, revision }: StoredRecord): SeenEvent {
  const event = decodeRecord(record)
  const { data, metadata: text = data, type, tags, id, recordedAt, principal } = event
  const [identity = '', ordinal = '0'] = Buffer.from(text.buffer, text.byteOffset + 1, Math.min(text.length - 1, 64))
    .toString('latin1')
    .split(' ')
  const origin = `${id} ${recordedAt} ${principal}`
  return { identity, ordinal: Number(ordinal), position, stream, revision, type, tags, content: contentOf(event), origin }
}

/** Returns a checksum of an event. It leaves out personal data, which `personalDataOf` checks. */
export function contentOf({ type, subject, tags = [], data, contentType, metadata, metadataContentType }: SimEvent | RecordBody): number {
  const labels = crc32(`${type} ${subject ?? tags.join()} ${contentType} ${metadataContentType} ${metadata?.length}`)
  const described = metadata === undefined ? labels : crc32(metadata, labels)
  return subject === undefined ? crc32(data, described) : described
}

/** Returns an event's id. `count` numbers the client's appends, and `at` is the event's index in its append. */
export function idOf(client: number, count: number, at: number): string {
  const hex = (value: number, digits: number): string => value.toString(16).padStart(digits, '0')
  return `${hex(client, 8)}-${hex(at, 4)}-4000-8000-${hex(count, 12)}`
}

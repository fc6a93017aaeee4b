/**
 * An event as bytes. The client encodes the event, except for an append over HTTP, where the receiving node does. After
 * that, only the proposing node changes it: the node adds the time, the id (if the client left it out), and the
 * client's name (if known). The node also encrypts the data of an event that has a subject. In a command, each event is
 * a blob of its own, so that it can be hashed and read on its own.
 *
 *   record = version u8 (1) · recordedAt u53 · id 16 bytes · content u8 (flags) · type string
 *            · [content type string, if flag 1] · data bytes
 *            · [[content type string, if flag 4] · metadata bytes, if flag 2] · [principal string, if flag 8]
 *            · tags count u32 · tag string…
 *
 * Bits 16 and 32 of the flags together hold a number, which is 0 if the event has no subject. Otherwise the event's
 * first tag is the subject, and the number says whether the data is plaintext (1), encrypted (2) or forgotten (3).
 * Encrypted data is only found in the log, and forgotten data is empty (personal-data.ts).
 *
 * Data and metadata are JSON in UTF-8 unless they have a content type. The id, the time and the type are at fixed
 * offsets. So the state machine can read the id and the type, and the proposing node can write the time, without
 * decoding the rest.
 *
 * If you add a flag or a version of the record, also add a new version of the command. Otherwise, newer nodes would
 * accept a record that older nodes reject as malformed.
 */
import { ByteReader, ByteWriter, fnv1a, MalformedError, putU32, u32At, type Bytes } from '@synod/codec'
import { formatUuid } from './uuid.ts'

const version = 1
/** The offset of the 16 bytes of the id in a record. */
export const recordIdOffset = 9
const recordedAtOffset = 1
/** The offset of the flags. */
export const contentOffset = 25
export const dataHasType = 1
const hasMetadata = 2
const metadataHasType = 4
const hasPrincipal = 8
/**
 * The bit offset of the two flag bits that describe the subject. Together, these two bits hold one of the values in
 * `subjectForms`.
 */
export const subjectShift = 4
export const subjectForms = { none: 0, plaintext: 1, encrypted: 2, forgotten: 3 } as const
const fixedBytes = 26
/**
 * The maximum number of tags in a record from a client. Nodes enforce a much lower limit of their own, and report that
 * lower limit in their error message.
 */
const tagsMax = 65_536
/** The offset of the type's length, which is followed by the type as UTF-8. */
export const recordTypeAt = fixedBytes

/** The data and metadata of an event. */
export interface EventPayload {
  readonly data: Bytes
  /** The media type of the data. Undefined for JSON. */
  readonly contentType?: string | undefined
  readonly metadata?: Bytes | undefined
  /** The media type of the metadata. Undefined if the metadata is JSON or absent. */
  readonly metadataContentType?: string | undefined
}

export interface EventToRecord extends Omit<EventPayload, 'data' | 'metadata'> {
  /** A string is encoded as UTF-8. The same applies to `metadata`. */
  readonly data: Bytes | string
  readonly metadata?: Bytes | string | undefined
  readonly type: string
  readonly tags?: readonly string[] | undefined
  /** The person whom the data is about. It becomes the event's first tag. */
  readonly subject?: string | undefined
}

/**
 * Encodes an event as a record. Small records share a buffer (`ByteWriter.brief`). Throws a RangeError if a string
 * contains a lone surrogate.
 */
export function encodeRecord(event: EventToRecord, id: Bytes, recordedAt: number): Bytes {
  const { type, data, contentType, metadata, metadataContentType, subject, tags: given = [] } = event
  const tags = subject === undefined ? given : [subject, ...given.filter((tag) => tag !== subject)]
  const typesLength = type.length + (contentType?.length ?? 0) + (metadataContentType?.length ?? 0)
  const tagBytes = tags.reduce((sum, tag) => sum + 4 + tag.length * 3, 0)
  const writer = ByteWriter.brief(fixedBytes + 24 + typesLength * 3 + data.length + (metadata?.length ?? 0) + tagBytes)
  const content =
    (contentType === undefined ? 0 : dataHasType) |
    (metadata === undefined ? 0 : hasMetadata | (metadataContentType === undefined ? 0 : metadataHasType)) |
    (subject === undefined ? 0 : subjectForms.plaintext << subjectShift)
  writer.u8(version).u53(recordedAt).raw(id).u8(content).string(type)
  if (contentType !== undefined) writer.string(contentType)
  writePayload(writer, data)
  if (metadata !== undefined) {
    if (metadataContentType !== undefined) writer.string(metadataContentType)
    writePayload(writer, metadata)
  }
  writer.u32(tags.length)
  for (const tag of tags) writer.string(tag)
  return writer.finish()
}

function writePayload(writer: ByteWriter, payload: Bytes | string): void {
  if (typeof payload === 'string') writer.string(payload)
  else writer.bytes(payload)
}

/**
 * Returns true if the bytes have the shape of a record. Strings are not decoded. The result is the same on every node.
 */
export function isRecord(bytes: Bytes): boolean {
  return recordTagsAt(bytes) > 0
}

/**
 * Returns the offset of a record's tags. The tags are the last part of a record: a count (u32), followed by the length
 * (u32) and text of each tag. Returns 0 if the bytes do not have the shape of a record. The contents of strings are not
 * checked.
 */
export function recordTagsAt(bytes: Bytes): number {
  if (bytes.length < fixedBytes || bytes[0] !== version) return 0
  const content = bytes[contentOffset]!
  if (!isContent(content)) return 0
  let at = fixedBytes
  at += 4 + u32(bytes, at)
  at += 4 + u32(bytes, at)
  // Every record has one field for the type, one for the data, and one for each optional part. Each field begins with
  // its length, so only the number of fields matters here, not their order. Most events are JSON without metadata, so
  // they have no optional parts.
  for (let left = partsBesidesData(content); left > 0; left--) at += 4 + u32(bytes, at)
  const tagsAt = at
  const tags = u32(bytes, at)
  at += 4
  if (tags * 4 > bytes.length || (tags === 0 && content >> subjectShift !== subjectForms.none)) return 0
  for (let tag = 0; tag < tags; tag++) at += 4 + u32(bytes, at)
  return at === bytes.length ? tagsAt : 0
}

/** The content of a record without the id and the time. */
export interface RecordBody extends EventPayload {
  readonly type: string
  readonly tags: readonly string[]
  /** The person whom the data is about. This is also the first tag. */
  readonly subject?: string
  /** Whether the subject was forgotten. If so, its data is gone, and `data` is empty. */
  readonly forgotten?: true
  /** The name of whoever appended the event. Undefined if the client did not have to authenticate. */
  readonly principal?: string | undefined
}

/** The whole content of a record. The event's stream, revision and position are not part of it. */
export interface EventContent extends RecordBody {
  readonly id: string
  /** Milliseconds since 1970, by the clock of the proposing node. */
  readonly recordedAt: number
}

/**
 * Writes the time into a record, in place. Clients leave the time as 0. Throws a MalformedError if the record is too
 * short.
 */
export function stampRecord(record: Bytes, recordedAt: number): void {
  if (record.length < fixedBytes) throw new MalformedError(`a record of ${record.length} bytes`)
  putU32(record, recordedAtOffset, Math.floor(recordedAt / 0x1_0000_0000))
  putU32(record, recordedAtOffset + 4, recordedAt >>> 0)
}

/**
 * Returns a copy of the record with the principal added. The principal is the name of whoever appends the event.
 * @throws MalformedError if the bytes are not a record, or if the record already has a principal
 */
export function withPrincipal(record: Bytes, principal: string): Bytes {
  const tagsAt = recordTagsAt(record)
  if (tagsAt === 0 || (record[contentOffset]! & hasPrincipal) !== 0) throw new MalformedError('not a record without a principal')
  const writer = new ByteWriter(record.length + 4 + principal.length * 3)
  const named = writer.raw(record.subarray(0, tagsAt)).string(principal).raw(record.subarray(tagsAt)).finish()
  named[contentOffset]! |= hasPrincipal
  return named
}

/** `recordTimeOf` needs only this many bytes from the beginning of a record. */
export const recordTimeBytes = recordedAtOffset + 8

/** Returns `recordedAt`. @throws MalformedError */
export function recordTimeOf(bytes: Bytes): number {
  const reader = new ByteReader(bytes)
  readVersion(reader)
  return reader.u53()
}

/** `fingerprintOf` needs only this many bytes from the beginning of a record. */
export const fingerprintedBytes = recordIdOffset + 16

/**
 * Returns the event's fingerprint: a 31-bit hash of its time and its id, in hexadecimal digits. A checkpoint contains
 * the fingerprint, so that a node notices if a different event is now at the checkpoint's position.
 */
export function fingerprintOf(record: Bytes): string {
  // One bit is dropped, because V8 formats a 31-bit number more than twice as fast as a 32-bit number.
  return (fnv1a(record, recordedAtOffset, fingerprintedBytes) >>> 1).toString(16)
}

/**
 * Decodes a record. The returned data and metadata are views into `bytes`. Throws a MalformedError if the bytes are not
 * a valid record.
 */
export function decodeRecord(bytes: Bytes): EventContent {
  const reader = new ByteReader(bytes)
  readVersion(reader)
  const recordedAt = reader.u53()
  reader.skip(16)
  // Add the id and the time to the body object in place, because copying the object would take longer than decoding it.
  const content = readBody(reader) as { -readonly [K in keyof EventContent]: EventContent[K] }
  content.id = formatUuid(bytes, recordIdOffset)
  content.recordedAt = recordedAt
  return content
}

/**
 * Like `decodeRecord`, but without id and time. Nodes use it to check the records of clients.
 * @throws MalformedError
 */
export function decodeRecordBody(bytes: Bytes): RecordBody {
  const reader = new ByteReader(bytes, tagsMax)
  readVersion(reader)
  reader.skip(contentOffset - 1)
  return readBody(reader)
}

function readVersion(reader: ByteReader): void {
  const format = reader.u8()
  if (format !== version) throw new MalformedError(`an event record has version ${format}, but this build only knows version ${version}`)
}

function isContent(flags: number): boolean {
  return flags < 64 && (flags & (hasMetadata | metadataHasType)) !== metadataHasType
}

/**
 * Returns how many optional parts a record has. There are four possible ones: the two content types, the metadata and
 * the principal.
 */
function partsBesidesData(flags: number): number {
  return (flags & 1) + ((flags >> 1) & 1) + ((flags >> 2) & 1) + ((flags >> 3) & 1)
}

/** Reads from the flags to the end of the record. */
function readBody(reader: ByteReader): RecordBody {
  const content = reader.u8()
  if (!isContent(content)) throw new MalformedError(`an event record has the invalid content flags ${content}`)
  const type = reader.name()
  const contentType = (content & dataHasType) === 0 ? undefined : reader.name()
  const data = reader.bytes()
  const metadataContentType = (content & metadataHasType) === 0 ? undefined : reader.name()
  const metadata = (content & hasMetadata) === 0 ? undefined : reader.bytes()
  const principal = (content & hasPrincipal) === 0 ? undefined : reader.name()
  const tags: string[] = []
  for (let left = reader.count(4); left > 0; left--) tags.push(reader.string())
  reader.end()
  const body = { type, contentType, data, metadataContentType, metadata, tags, principal }
  const form = content >> subjectShift
  if (form === subjectForms.none) return body
  const [subject] = tags
  if (subject === undefined) throw new MalformedError('an event record has a subject, but no tags')
  return form === subjectForms.forgotten ? { ...body, contentType: undefined, subject, forgotten: true } : { ...body, subject }
}

/**
 * Reads a u32. Returns NaN if the number would extend past the end of `bytes`. Any offset computed from NaN is also
 * NaN. So a truncated record fails the final check in `recordTagsAt`, which compares the offset with the record's
 * length.
 */
function u32(bytes: Bytes, at: number): number {
  return at + 4 <= bytes.length ? u32At(bytes, at) : Number.NaN
}

/**
 * Converts between a caller's events and stored records. An event is encoded once, when it is appended, and decoded
 * once, when the reader takes it. After decoding it is upcast, so it may become several events, or none. With schemas,
 * events are checked both when they are appended and when they are read. The store keeps the data that the caller gave,
 * not the schema's output, so a transforming schema is applied again at every read. The methods return promises only if
 * a schema is asynchronous.
 */
import type { StandardSchemaV1 } from '@standard-schema/spec'
import { decodeText, type Bytes } from '@synod/codec'
import {
  decodeRecord,
  describePlace,
  drawUuid,
  encodeRecord,
  parseUuid,
  type EventContent,
  type EventPlace,
  type StoredRecord,
} from '@synod/event-record'
import { toChoice, toNonEmptyText, toStrictObject, toText, toTexts, wrongArgument } from './arguments.ts'
import { InvalidArgumentError, ProtocolViolationError, SchemaError } from './client-error.ts'
import type { EventSchemas, RecordedEvent, Upcasters } from './event-types.ts'
import { EventUpcasting } from './event-upcasting.ts'
import { isBytes, isPlainJson, toJson } from './json.ts'
import type { ConnectOptions, SchemaOptions } from './options.ts'
import type { EventFilter } from './vocabulary.ts'
import { mergeMetadata, type AddedMetadata } from './with-metadata.ts'

/**
 * The keys that a new event may have. The keys after `subject` are allowed but ignored. Those from `stream` to
 * `recordedAt` let a caller append an event that it has read. `kind` lets a caller append events from the Emmett
 * library.
 */
const eventKeys = [
  'id',
  'type',
  'data',
  'contentType',
  'metadata',
  'metadataContentType',
  'tags',
  'subject',
  'stream',
  'revision',
  'position',
  'principal',
  'recordedAt',
  'kind',
] as const

/** An event that has not been checked yet. The caller may use plain JavaScript, so the fields can hold anything. */
type UncheckedEvent = { readonly [key in (typeof eventKeys)[number]]?: unknown }

/** An event in the JSON form of the HTTP API, parsed without rounding its numbers (see `parseJsonExactly`). */
export interface EventJson {
  readonly stream: string
  readonly revision: number
  readonly position: number
  readonly id: string
  readonly type: string
  readonly data?: unknown
  readonly dataBase64?: string
  readonly contentType?: string
  readonly metadata?: unknown
  readonly metadataBase64?: string
  readonly metadataContentType?: string
  readonly tags: readonly string[]
  readonly subject?: string
  readonly forgotten?: true
  readonly principal?: string
  readonly recordedAt: string
}

type EventIterator<T> = Required<Omit<AsyncIterator<T, undefined, undefined>, 'throw'>>

type Decoded = readonly RecordedEvent[] | Promise<readonly RecordedEvent[]>

/** The options of `connect` that concern events (options.ts). */
interface CodecOptions extends Partial<SchemaOptions<EventSchemas>>, Pick<ConnectOptions, 'parseJson'> {
  readonly upcast?: Upcasters | undefined
}

export class EventCodec {
  readonly upcasting: EventUpcasting
  /** A codec that upcasts in the same way, but has no schemas. It neither refuses nor skips undeclared types. */
  readonly unchecked: EventCodec
  readonly #schemas: EventSchemas | undefined
  readonly #skipsUndeclared: boolean
  readonly #parseJson: (text: string) => unknown

  constructor({ events, undeclared, upcast, parseJson = JSON.parse }: CodecOptions = {}) {
    this.upcasting = new EventUpcasting(upcast, events)
    this.unchecked = events === undefined ? this : new EventCodec({ upcast, parseJson })
    this.#schemas = events
    this.#skipsUndeclared = toChoice(undeclared, 'undeclared', ['refuse', 'skip']) === 'skip'
    this.#parseJson = parseJson
  }

  /**
   * Makes an iterable from iterators that use this codec. With schemas or upcasting, each call of `next` waits for the
   * previous one. Otherwise, an event could overtake one that is still being checked asynchronously, or a call could
   * wait for a new event while parts of a split event are still buffered.
   */
  iterable<T>(begin: () => EventIterator<T>): { [Symbol.asyncIterator](): EventIterator<T> } {
    return {
      [Symbol.asyncIterator]: () => {
        if (this.#schemas === undefined && this.upcasting.isEmpty) return begin()
        const iterator = begin()
        const take = () => iterator.next()
        let last: Promise<unknown> = Promise.resolve()
        return { next: () => (last = last.then(take, take)), return: () => iterator.return() }
      },
    }
  }

  /**
   * Encodes the events of an append, and generates missing ids. `metadata` is added to the metadata of each event.
   * @throws InvalidArgumentError, SchemaError. If the result is a promise, it may reject instead.
   */
  encode(events: readonly UncheckedEvent[], metadata?: AddedMetadata): readonly Bytes[] | Promise<readonly Bytes[]> {
    // Encode the events before checking them, because the caller may change an event while an asynchronous check is
    // running.
    const records = events.map((event, index) => toRecord(event, index, metadata))
    const schemas = this.#schemas
    if (schemas === undefined) return records
    const checks = checkAll(events, ({ type, data }, index) => {
      // Validate the data in the form that a reader will get. Otherwise, the schema could accept a Date now, and then
      // reject the stored string at every read.
      const read = isBytes(data) || (this.#parseJson === JSON.parse && isPlainJson(data)) ? data : this.#parseJson(JSON.stringify(data))
      return checkData(schemas, `event ${index}`, type as string, read, undefined)
    })
    return checks instanceof Promise ? checks.then(() => records) : records
  }

  /**
   * Returns the events that the caller gets for a stored event, usually just one. Events that do not pass the filter
   * are left out. Events of undeclared types are also left out, if the client is configured to skip them.
   * @throws SchemaError, ProtocolViolationError. If the result is a promise, it may reject instead.
   */
  decode(stored: StoredRecord, filter?: EventFilter): Decoded {
    return this.#toEvents(decoded(stored, this.#parseJson), filter)
  }

  /** Decodes an event as it is stored: it is neither upcast nor checked. @throws ProtocolViolationError */
  decodeAsStored(stored: StoredRecord): RecordedEvent {
    return decoded(stored, JSON.parse)
  }

  /** Decodes an event that is part of the answer to a call, in the JSON form of the HTTP API. */
  decodeJson(json: EventJson): Decoded {
    return this.#toEvents(this.decodeJsonAsStored(json))
  }

  decodeJsonAsStored(json: EventJson): RecordedEvent {
    const recordedAt = Date.parse(json.recordedAt)
    if (!Number.isFinite(recordedAt)) throw undecodable(json, new TypeError(`recorded at ${json.recordedAt}`))
    const parse = (value: unknown, base64: string | undefined): unknown =>
      base64 === undefined ? this.#parseJson(JSON.stringify(value)) : Uint8Array.fromBase64(base64)
    return toRecorded(
      json,
      { ...json, recordedAt },
      json.forgotten ? undefined : parse(json.data, json.dataBase64),
      json.metadata === null ? undefined : parse(json.metadata, json.metadataBase64),
    )
  }

  #toEvents(stored: RecordedEvent, filter?: EventFilter): Decoded {
    const events = this.upcasting.apply(stored, filter)
    const schemas = this.#schemas
    if (schemas === undefined) return events
    const { stream, revision, position } = stored
    const what = `the event at ${describePlace(stored)}`
    const wanted = this.#skipsUndeclared ? events.filter(({ type }) => Object.hasOwn(schemas, type)) : events
    // A forgotten event has no data to check.
    if (stored.forgotten) return wanted
    return checkAll(wanted, (event) => {
      const finish = (data: unknown): RecordedEvent => ({ ...event, data })
      const data = checkData(schemas, what, event.type, event.data, { stream, revision, position })
      return data instanceof Promise ? data.then(finish) : finish(data)
    }) as Decoded
  }
}

/** Validates the data against the schema for its event type, and returns the schema's output. */
function checkData(schemas: EventSchemas, what: string, type: string, data: unknown, at: SchemaError['at']): unknown {
  const schema = Object.hasOwn(schemas, type) ? schemas[type] : undefined
  if (schema === undefined) {
    const advice = at === undefined ? 'add it to events' : `add it to events or to upcast, or connect with undeclared: 'skip'`
    throw new SchemaError(`${what} is of type ${JSON.stringify(type)}, which is not declared: ${advice}`, type, [], at)
  }
  const finish = (result: StandardSchemaV1.Result<unknown>): unknown => {
    if (result.issues === undefined) return result.value
    throw new SchemaError(`the data of ${what} does not match the schema of ${type}: ${textOf(result.issues)}`, type, result.issues, at)
  }
  const result = schema['~standard'].validate(data)
  // The promise may belong to another realm, for example in Jest.
  return 'then' in result ? Promise.resolve(result).then(finish) : finish(result)
}

/** Returns the result of the check for each event. Returns a promise only if one of the checks does. */
function checkAll<E>(events: readonly E[], check: (event: E, index: number) => unknown): unknown[] | Promise<unknown[]> {
  const results = events.map((event, index) => {
    const result = check(event, index)
    // If a later check throws, nobody awaits this promise. Without a handler, its rejection would then end the process.
    if (result instanceof Promise) result.catch(() => undefined)
    return result
  })
  return results.some((result) => result instanceof Promise) ? Promise.all(results) : results
}

function toRecord(event: UncheckedEvent, index: number, added: AddedMetadata | undefined): Bytes {
  const { id, type, data, contentType, metadataContentType, tags, subject } = toStrictObject(event, `event ${index}`, eventKeys)
  const metadata = mergeMetadata(event.metadata, added)
  const idBytes = id === undefined ? drawUuid() : typeof id === 'string' ? parseUuid(id) : undefined
  // Reject an all-zero id. A node would replace it with a new random id on each attempt, so a retry would look like a
  // different append.
  if (!idBytes?.some((byte) => byte !== 0)) throw wrongArgument(`event ${index}: id`, 'a UUID that is not all zeros', id)
  const record = {
    type: toNonEmptyText(type, `event ${index}: type`),
    data: toPayload(data, index, 'data'),
    contentType: contentTypeOf(data, contentType, index, 'data'),
    // If `metadata` is null, the event has no metadata.
    metadata: metadata === undefined || metadata === null ? undefined : toPayload(metadata, index, 'metadata'),
    metadataContentType: contentTypeOf(metadata, metadataContentType, index, 'metadata'),
    tags: toTexts(tags, `event ${index}: tags`),
    subject: subject === undefined ? undefined : toNonEmptyText(subject, `event ${index}: subject`),
  }
  try {
    // The node replaces this time with its own. Only the events that `decide` returns show the client's time.
    return encodeRecord(record, idBytes, Math.max(0, Date.now()))
  } catch (cause) {
    // Data that was made with `JSON.rawJSON` may contain a lone surrogate.
    throw new InvalidArgumentError(`event ${index}: ${(cause as Error).message}`, { cause })
  }
}

/** Returns the content type of an event's data or metadata. Returns undefined for JSON, which has no content type. */
function contentTypeOf(value: unknown, contentType: unknown, index: number, field: string): string | undefined {
  const name = field === 'data' ? 'contentType' : 'metadataContentType'
  if (isBytes(value)) return contentType === undefined ? 'application/octet-stream' : toText(contentType, `event ${index}: ${name}`)
  if (contentType === undefined) return undefined
  throw new InvalidArgumentError(`event ${index}: ${name} is only allowed if ${field} is a Uint8Array; other values are stored as JSON`)
}

function toPayload(value: unknown, index: number, field: string): Bytes | string {
  return isBytes(value) ? value : toJson(value, `event ${index}: ${field}`)
}

function decoded(stored: StoredRecord, parseJson: (text: string) => unknown): RecordedEvent {
  try {
    const content = decodeRecord(stored.record)
    const { data, contentType, metadata, metadataContentType, forgotten } = content
    return toRecorded(
      stored,
      content,
      forgotten ? undefined : payloadOf(data, contentType, parseJson),
      metadata === undefined ? undefined : payloadOf(metadata, metadataContentType, parseJson),
    )
  } catch (cause) {
    throw undecodable(stored, cause as Error)
  }
}

/**
 * Parses a JSON payload, or copies the bytes of any other payload. Without the copy, the bytes would be a view into the
 * frame, and would keep the whole frame in memory.
 */
function payloadOf(bytes: Bytes, contentType: string | undefined, parseJson: (text: string) => unknown): unknown {
  return contentType === undefined ? parseJson(decodeText(bytes)) : bytes.slice()
}

function toRecorded(
  { stream, revision, position }: EventPlace,
  content: Omit<Partial<EventContent>, 'data' | 'metadata'> & Pick<EventContent, 'id' | 'type' | 'tags' | 'recordedAt'>,
  data: unknown,
  metadata: unknown,
): RecordedEvent {
  const { id, type, contentType, metadataContentType, tags, subject, forgotten, principal } = content
  const recordedAt = new Date(content.recordedAt)
  const event = { stream, revision: BigInt(revision), position: BigInt(position), id, type, data, metadata, tags, recordedAt }
  if (contentType === undefined && metadataContentType === undefined && subject === undefined && principal === undefined) return event
  return {
    ...event,
    ...(contentType !== undefined && { contentType }),
    ...(metadataContentType !== undefined && { metadataContentType }),
    ...(subject !== undefined && { subject }),
    ...(forgotten && { forgotten }),
    ...(principal !== undefined && { principal }),
  }
}

function undecodable(place: Pick<StoredRecord, 'stream' | 'revision'>, cause: Error): ProtocolViolationError {
  return new ProtocolViolationError(
    `the event at ${describePlace(place)} cannot be decoded (${cause.message}): it was written by a newer or different client`,
    { cause },
  )
}

function textOf(issues: readonly StandardSchemaV1.Issue[]): string {
  return issues
    .slice(0, 3)
    .map(({ path, message }) => {
      const keys = (path ?? []).map((part) => String(typeof part === 'object' ? part.key : part))
      return keys.length === 0 ? message : `${keys.join('.')}: ${message}`
    })
    .join('; ')
}

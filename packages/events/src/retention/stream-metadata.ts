/**
 * A stream's metadata: which settings are valid, and how they are stored in commands and cells.
 *
 *   metadata = flags u8 (1 maxCount, 2 maxAge, 4 truncateBefore, 8 custom) · maxCount u53 · maxAge u53 (seconds)
 *              · truncateBefore u53 · custom string (a JSON object)
 *
 * Each field is present only if its flag is set.
 */
import { MalformedError, type ByteReader, type ByteWriter } from '@synod/codec'
import type { StreamMetadata } from '@synod/event-record'
import { formatLimits, type EventLimits } from '../limits/event-limits.ts'
import { invalid, tooLarge, type EventStoreError } from '../event-store-error.ts'

/** Stream metadata in its stored form, in which the caller's `custom` metadata is kept as JSON text. */
export interface StoredMetadata extends Omit<StreamMetadata, 'custom'> {
  readonly custom?: string
}

/** The shared value for every stream that has no metadata. It is compared by identity. */
export const noMetadata: StoredMetadata = {}

/** The largest `maxAgeSeconds` that is still a safe integer when converted to milliseconds. */
const maxAgeSecondsMax = Math.floor(Number.MAX_SAFE_INTEGER / 1000)

const known: ReadonlySet<string> = new Set<keyof StreamMetadata>(['maxCount', 'maxAgeSeconds', 'truncateBefore', 'custom'])

/**
 * Validates a caller's metadata, and returns it in the form used in commands. Values that come from an HTTP request may
 * not match their declared types. Throws an EventStoreError `invalid_argument` or `too_large`.
 */
export function checkMetadata(metadata: StreamMetadata, limits: EventLimits): StoredMetadata {
  if (!isObject(metadata)) throw invalid('metadata must be an object with maxCount, maxAgeSeconds, truncateBefore or custom')
  const unknown = Object.keys(metadata).find((key) => !known.has(key))
  if (unknown !== undefined)
    throw invalid(
      `metadata has the unknown field ${JSON.stringify(unknown.slice(0, 64))}: the allowed fields are maxCount, maxAgeSeconds, truncateBefore and custom`,
    )
  const { maxCount, maxAgeSeconds, truncateBefore, custom } = metadata
  checkBetween('maxCount', maxCount, 1, Number.MAX_SAFE_INTEGER)
  checkBetween('maxAgeSeconds', maxAgeSeconds, 1, maxAgeSecondsMax)
  checkBetween('truncateBefore', truncateBefore, 0, Number.MAX_SAFE_INTEGER)
  return {
    ...(maxCount !== undefined && { maxCount }),
    ...(maxAgeSeconds !== undefined && { maxAgeSeconds }),
    ...(truncateBefore !== undefined && { truncateBefore }),
    ...(custom !== undefined && { custom: customText(custom, limits) }),
  }
}

function checkBetween(name: string, value: number | undefined, least: number, most: number): void {
  if (value === undefined || (Number.isSafeInteger(value) && value >= least && value <= most)) return
  throw invalid(`${name} must be an integer from ${least} to ${most}, not ${String(value).slice(0, 64)}; leave it out to set no limit`)
}

function customText(custom: unknown, { customMetadataBytesMax }: EventLimits): string {
  if (!isObject(custom)) throw notJson()
  const text = asJson(custom)
  const bytes = Buffer.byteLength(text)
  if (bytes > customMetadataBytesMax) throw tooLarge('bytes of custom metadata', bytes, customMetadataBytesMax)
  return text
}

function asJson(custom: object): string {
  try {
    const text: unknown = JSON.stringify(custom)
    // An object's `toJSON` may return anything.
    if (typeof text === 'string' && text.startsWith('{')) return text
  } catch {
    // The object has a cycle or a BigInt. The error is thrown below.
  }
  throw notJson()
}

function notJson(): EventStoreError {
  return invalid('custom must be a JSON object')
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

export function writeMetadata(writer: ByteWriter, { maxCount, maxAgeSeconds, truncateBefore, custom }: StoredMetadata): void {
  const flag = (value: unknown, bit: number): number => (value === undefined ? 0 : bit)
  writer.u8(flag(maxCount, 1) | flag(maxAgeSeconds, 2) | flag(truncateBefore, 4) | flag(custom, 8))
  for (const number of [maxCount, maxAgeSeconds, truncateBefore]) if (number !== undefined) writer.u53(number)
  if (custom !== undefined) writer.string(custom)
}

/** Decodes metadata. Throws a MalformedError if the bytes are invalid. Every node rejects exactly the same inputs. */
export function readMetadata(reader: ByteReader): StoredMetadata {
  const flags = reader.u8()
  if (flags > 15) throw new MalformedError(`metadata with flags ${flags}`)
  if (flags === 0) return noMetadata
  return {
    ...((flags & 1) !== 0 && { maxCount: within('maxCount', reader.u53(), Number.MAX_SAFE_INTEGER) }),
    ...((flags & 2) !== 0 && { maxAgeSeconds: within('maxAge', reader.u53(), maxAgeSecondsMax) }),
    ...((flags & 4) !== 0 && { truncateBefore: reader.u53() }),
    ...((flags & 8) !== 0 && { custom: readCustom(reader) }),
  }
}

/** Returns the metadata as the API shows it. */
export function toStreamMetadata({ custom, ...rest }: StoredMetadata): StreamMetadata {
  return custom === undefined ? rest : { ...rest, custom: JSON.parse(custom) as Record<string, unknown> }
}

function readCustom(reader: ByteReader): string {
  const text = reader.string(formatLimits.customMetadataBytesMax)
  if (!isJsonObject(text)) throw new MalformedError('custom metadata that is not a JSON object')
  return text
}

function isJsonObject(text: string): boolean {
  try {
    return isObject(JSON.parse(text))
  } catch {
    // Not JSON at all.
    return false
  }
}

function within(what: string, value: number, most: number): number {
  if (value < 1 || value > most) throw new MalformedError(`${what} ${value}`)
  return value
}

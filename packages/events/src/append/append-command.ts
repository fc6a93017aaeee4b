/**
 * An append, which is applied completely or not at all. The command's blobs are the events, in the order of the writes.
 *
 *   append = kind u8 · parts u8 (the sum of 1 checks, 2 condition, 4 visible, 8 key) · writes · each part, in this order
 *
 * If `checks` or `visible` is empty, that part is left out.
 *
 *   writes    = count u16 · [stream string · expected · events u32]…
 *   checks    = count u16 · [stream string · expected]…
 *   condition = after u53 · items count u16 · [types count u16 · type string… · tags count u16 · tag string…]…
 *               · through u53 · found u8 (0 nothing, 1 an event, 2 too broad) · if 1, a place
 *   visible   = count u16 · place…
 *   key       = key string · digest 16 bytes
 *   place     = stream string · revision u53 · position u53
 *   expected  = see `expectedShape` in @synod/event-record
 */
import { ByteWriter, MalformedError, type ByteReader, type Bytes } from '@synod/codec'
import { expectedShape, type AllLists, type EventPlace, type Expected, type QueryItem, type StreamCheck } from '@synod/event-record'
import { commandKinds } from '../machine/command-kinds.ts'
import { formatLimits } from '../limits/event-limits.ts'

export const digestBytes = 16
const parts = { checks: 1, condition: 2, visible: 4, key: 8 } as const
const allParts = 15
const none = [] as const

export interface CommandWrite {
  readonly stream: string
  readonly expected: Expected
  /** The number of events in this write. The command's blobs hold the records of all writes, write by write. */
  readonly count: number
}

/** The condition of an append, with the result of looking it up (condition-lookup.ts). */
export interface Condition {
  /** Events at or below this position do not count. If it is 0, all events count. */
  readonly after: number
  /** The items of the condition's query. There is at least one. */
  readonly items: readonly AllLists<QueryItem>[]
  /** The last position of the range that the lookup searched. 0 if the condition has not been looked up yet. */
  readonly through: number
  /**
   * The newest visible event that matched. `tooBroad` if the lookup reached its limit before it had found a match or
   * checked all events.
   */
  readonly found: EventPlace | 'tooBroad' | undefined
}

interface IdempotencyKey {
  readonly key: string
  /** A hash of the request. If the key was already used with a different digest, the append is refused. */
  readonly digest: Bytes
}

export interface AppendCommand {
  readonly writes: readonly CommandWrite[]
  readonly checks?: readonly StreamCheck[] | undefined
  readonly condition?: Condition | undefined
  /** The append is refused if any of these events has been hidden. */
  readonly visible?: readonly EventPlace[] | undefined
  readonly key?: IdempotencyKey | undefined
}

export function encodeAppendCommand({ writes, checks = none, condition, visible = none, key }: AppendCommand): Bytes {
  let bytes = 4 + (key === undefined ? 0 : 20 + key.key.length * 3) + (condition === undefined ? 0 : conditionBytes(condition))
  for (const { stream } of writes) bytes += 17 + stream.length * 3
  const writer = ByteWriter.brief(bytes)
  writer
    .u8(commandKinds.append)
    .u8(
      (checks.length === 0 ? 0 : parts.checks) +
        (condition === undefined ? 0 : parts.condition) +
        (visible.length === 0 ? 0 : parts.visible) +
        (key === undefined ? 0 : parts.key),
    )
  writer.u16(writes.length)
  for (const { stream, expected, count } of writes) {
    expectedShape.write(writer.string(stream), expected)
    writer.u32(count)
  }
  if (checks.length > 0) {
    writer.u16(checks.length)
    for (const { stream, expected } of checks) expectedShape.write(writer.string(stream), expected)
  }
  if (condition !== undefined) writeCondition(writer, condition)
  if (visible.length > 0) {
    writer.u16(visible.length)
    for (const place of visible) writePlace(writer, place)
  }
  if (key !== undefined) writer.string(key.key).raw(key.digest)
  return writer.finish()
}

/**
 * Decodes an append command, starting after its kind byte. Throws a MalformedError if the bytes are invalid. All nodes
 * reject exactly the same bytes.
 */
export function readAppendCommand(reader: ByteReader, blobs: number): AppendCommand {
  const present = reader.u8()
  if (present > allParts) throw new MalformedError(`an append with unknown parts: ${present}`)
  const command = {
    writes: readWrites(reader, blobs),
    checks: (present & parts.checks) === 0 ? undefined : readChecks(reader),
    condition: (present & parts.condition) === 0 ? undefined : readCondition(reader),
    visible: (present & parts.visible) === 0 ? undefined : readVisible(reader),
    key: (present & parts.key) === 0 ? undefined : readKey(reader),
  }
  reader.end()
  return command
}

function readWrites(reader: ByteReader, blobs: number): readonly CommandWrite[] {
  const count = reader.u16()
  if (count < 1 || count > formatLimits.writesMax) throw new MalformedError(`an append with ${count} writes`)
  const first = readWrite(reader)
  const writes = [first]
  let events = first.count
  for (let left = count - 1; left > 0; left--) {
    const write = readWrite(reader)
    events += write.count
    writes.push(write)
  }
  if (events !== blobs) throw new MalformedError(`${blobs} blobs for ${events} events`)
  return writes
}

function readWrite(reader: ByteReader): CommandWrite {
  const stream = readStream(reader)
  const expected = expectedShape.read(reader)
  const count = reader.u32()
  if (count === 0) throw new MalformedError('a write without events')
  return { stream, expected, count }
}

function readChecks(reader: ByteReader): readonly StreamCheck[] {
  const count = reader.u16()
  if (count < 1 || count > formatLimits.checksMax) throw new MalformedError(`an append with ${count} checks`)
  return Array.from({ length: count }, () => ({ stream: readStream(reader), expected: expectedShape.read(reader) }))
}

function readVisible(reader: ByteReader): readonly EventPlace[] {
  const count = reader.u16()
  if (count < 1 || count > formatLimits.visibleMax) throw new MalformedError(`${count} events that must be visible`)
  return Array.from({ length: count }, () => readPlace(reader))
}

function writePlace(writer: ByteWriter, { stream, revision, position }: EventPlace): void {
  writer.string(stream).u53(revision).u53(position)
}

function readPlace(reader: ByteReader): EventPlace {
  const place = { stream: readStream(reader), revision: reader.u53(), position: reader.u53() }
  if (place.position === 0) throw new MalformedError('an event at position 0')
  return place
}

function readStream(reader: ByteReader): string {
  const stream = reader.name(formatLimits.streamNameBytesMax)
  if (stream === '') throw new MalformedError('a stream without a name')
  return stream
}

function readKey(reader: ByteReader): IdempotencyKey {
  return { key: reader.string(formatLimits.idempotencyKeyBytesMax), digest: reader.raw(digestBytes) }
}

/** Returns the maximum number of bytes that the encoded condition takes if its lookup found no event. */
function conditionBytes({ items }: Condition): number {
  let bytes = 19
  for (const { types, tags } of items) {
    bytes += 4
    for (const type of types) bytes += 4 + type.length * 3
    for (const tag of tags) bytes += 4 + tag.length * 3
  }
  return bytes
}

function writeCondition(writer: ByteWriter, { after, items, through, found }: Condition): void {
  writer.u53(after).u16(items.length)
  for (const { types, tags } of items) {
    writer.u16(types.length)
    for (const type of types) writer.string(type)
    writer.u16(tags.length)
    for (const tag of tags) writer.string(tag)
  }
  writer.u53(through)
  if (found === undefined || found === 'tooBroad') writer.u8(found === undefined ? 0 : 2)
  else writePlace(writer.u8(1), found)
}

/** Decodes a condition. Throws a MalformedError if the bytes are invalid. */
function readCondition(reader: ByteReader): Condition {
  const after = reader.u53()
  const count = reader.u16()
  if (count < 1 || count > formatLimits.conditionItemsMax) throw new MalformedError(`a condition of ${count} items`)
  const items: AllLists<QueryItem>[] = []
  let terms = 0
  for (let left = count; left > 0; left--) {
    const item = { types: readTexts(reader), tags: readTexts(reader) }
    terms += item.types.length + item.tags.length
    if (terms > formatLimits.conditionTermsMax) throw new MalformedError(`a condition of ${terms} types and tags`)
    items.push(item)
  }
  return { after, items, through: reader.u53(), found: readFound(reader) }
}

function readFound(reader: ByteReader): Condition['found'] {
  const kind = reader.u8()
  if (kind > 2) throw new MalformedError(`an unknown result of a lookup: ${kind}`)
  if (kind !== 1) return kind === 0 ? undefined : 'tooBroad'
  return readPlace(reader)
}

function readTexts(reader: ByteReader): readonly string[] {
  const count = reader.u16()
  if (count === 0) return []
  if (count > formatLimits.conditionTermsMax) throw new MalformedError(`${count} types or tags`)
  const texts: string[] = []
  for (let left = count; left > 0; left--) {
    const text = reader.string(formatLimits.termBytesMax)
    if (text === '') throw new MalformedError('an empty type or tag')
    texts.push(text)
  }
  if (count > 1 && new Set(texts).size < count) throw new MalformedError('an item with the same type or tag twice')
  return texts
}

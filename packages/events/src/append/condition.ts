/**
 * The condition of an append as it is stored in the command, with the result of looking it up (condition-lookup.ts).
 *
 *   condition = after u53 · items count u16 · [types count u16 · type string… · tags count u16 · tag string…]…
 *               · through u53 · found u8 (0 nothing, 1 an event, 2 too broad) · [stream string · revision u53 · position u53] if 1
 */
import { MalformedError, type ByteReader, type ByteWriter } from '@synod/codec'
import type { AllLists, EventPlace, QueryItem } from '@synod/event-record'
import { formatLimits } from '../limits/event-limits.ts'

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

/** Returns the maximum number of bytes that the condition takes if no event was found. */
export function conditionBytes({ items }: Condition): number {
  let bytes = 19
  for (const { types, tags } of items) {
    bytes += 4
    for (const type of types) bytes += 4 + type.length * 3
    for (const tag of tags) bytes += 4 + tag.length * 3
  }
  return bytes
}

export function writeCondition(writer: ByteWriter, { after, items, through, found }: Condition): void {
  writer.u53(after).u16(items.length)
  for (const { types, tags } of items) {
    writer.u16(types.length)
    for (const type of types) writer.string(type)
    writer.u16(tags.length)
    for (const tag of tags) writer.string(tag)
  }
  writer.u53(through)
  if (found === undefined || found === 'tooBroad') writer.u8(found === undefined ? 0 : 2)
  else writer.u8(1).string(found.stream).u53(found.revision).u53(found.position)
}

/** Decodes a condition. Throws a MalformedError if the bytes are invalid. */
export function readCondition(reader: ByteReader): Condition {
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
  return { stream: reader.string(formatLimits.streamNameBytesMax), revision: reader.u53(), position: reader.u53() }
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

/**
 * The parts that messages are made of. `x?` is a bool, followed by x if it is true. `[x]…` is a u32 count, followed by
 * that many x. `·` separates consecutive fields, and `|` separates alternatives. Each alternative begins with its
 * number as a u8.
 *
 *   start     = 0 (beginning) | 1 · from u53 | 2 · after u53 · log? string · fingerprint? string
 *   item      = [type string]… · [tag string]…
 *   filter    = [item]… · [prefix string]… · [category string]…
 *   condition = [item]… · after? u53
 *   events    = [name string]… · [stream u32 (index into the names) · revision u53 · position u53 · record bytes · more]…
 *
 * `more` stands for the additional fields that some messages have for each event. In items and filters, an empty list
 * means the same as an absent one, and is decoded as absent.
 */
import { checked, list, MalformedError, optional, record, string, u53, type Shape } from '@synod/codec'
import type { AppendCondition, EventFilter, QueryItem, StoredRecord } from '@synod/event-record'
import type { Checkpoint } from './checkpoint.ts'
import type { Start } from './messages.ts'

const checkpoint = record<Checkpoint>({ position: u53, log: optional(string), fingerprint: optional(string) })

export const start: Shape<Start> = {
  write(writer, value) {
    if (value.kind === 'beginning') writer.u8(0)
    else if (value.kind === 'from') writer.u8(1).u53(value.from)
    else checkpoint.write(writer.u8(2), value)
  },
  read(reader) {
    const kind = reader.u8()
    if (kind > 2) throw new MalformedError(`unknown kind of subscription start: ${kind}`)
    if (kind === 0) return { kind: 'beginning' }
    if (kind === 1) return { kind: 'from', from: reader.u53() }
    return { kind: 'afterPosition', ...checkpoint.read(reader) }
  },
}

/** Names events that were delivered to a consumer in one generation of its group. */
export const deliveries = record<{ generation: number; positions: readonly number[] }>({ generation: u53, positions: list(u53, 8) })

/** A list that may be absent, in which case it is written as an empty list. */
export function optionalList<T>({ write, read }: Shape<readonly T[]>): Shape<readonly T[] | undefined> {
  return {
    write: (writer, values = []) => write(writer, values),
    read(reader) {
      const values = read(reader)
      return values.length === 0 ? undefined : values
    },
  }
}

const texts = optionalList(list(string, 4))
const items = list(record<QueryItem>({ types: texts, tags: texts }), 8)

export const filter = record<EventFilter>({ items: optionalList(items), prefixes: texts, categories: texts })

export const condition = record<AppendCondition>({
  failIfEventsMatch: record({ items: checked(items, ({ length }) => (length === 0 ? 'the condition has no items' : undefined)) }),
  after: optional(u53),
})

/** The combined size of the fields that precede each record in a message: stream, revision, position and length. */
export const storedRecordHeadBytes = 24

/** A list of stored events. Each stream name is written once, because many events belong to the same stream. */
export function storedEvents(): Shape<readonly StoredRecord[]>
/** `more` describes the additional fields that follow each record. `moreBytes` is the size of those fields. */
export function storedEvents<M extends object>(more: Shape<M>, moreBytes: number): Shape<readonly (StoredRecord & M)[]>
export function storedEvents(more?: Shape<object>, moreBytes = 0): Shape<readonly StoredRecord[]> {
  return {
    write(writer, events) {
      const nameIndexes = new Map<string, number>()
      for (const { stream } of events) if (!nameIndexes.has(stream)) nameIndexes.set(stream, nameIndexes.size)
      writer.u32(nameIndexes.size)
      for (const name of nameIndexes.keys()) writer.string(name)
      writer.u32(events.length)
      for (const event of events) {
        writer.u32(nameIndexes.get(event.stream)!).u53(event.revision).u53(event.position).bytes(event.record)
        more?.write(writer, event)
      }
    },
    read(reader) {
      const names: string[] = []
      for (let left = reader.count(4); left > 0; left--) names.push(reader.name())
      const events: StoredRecord[] = []
      for (let left = reader.count(storedRecordHeadBytes + moreBytes); left > 0; left--) {
        const nameIndex = reader.u32()
        const stream = names[nameIndex]
        if (stream === undefined)
          throw new MalformedError(`an event refers to stream name ${nameIndex}, but there are only ${names.length}`)
        const stored = { stream, revision: reader.u53(), position: reader.u53(), record: reader.bytes() }
        events.push(more === undefined ? stored : { ...stored, ...more.read(reader) })
      }
      return events
    },
  }
}

/** The events that the scripted nodes of a test share. A minimal store with correct revisions, positions and ids. */
import type { ClientMessage, NodeMessage } from '@synod/client-protocol'
import type { Bytes } from '@synod/codec'
import {
  decodeRecord,
  formatUuid,
  recordIdOffset,
  stampRecord,
  type EventFilter,
  type Expected,
  type QueryItem,
  type StoredRecord,
} from '@synod/event-record'

type AppendMessage = Extract<ClientMessage, { readonly kind: 'append' }>
type ReadMessage = Extract<ClientMessage, { readonly kind: 'read' }>

export class ScriptedStore {
  readonly events: StoredRecord[] = []
  readonly #streams = new Map<string, StoredRecord[]>()
  readonly #byId = new Map<string, StoredRecord>()
  readonly #listeners = new Set<() => void>()

  /** Called after each append. */
  onAppended(listener: () => void): void {
    this.#listeners.add(listener)
  }

  stream(name: string): readonly StoredRecord[] {
    return this.#streams.get(name) ?? []
  }

  append({ request, writes, checks = [], condition }: AppendMessage): NodeMessage {
    const known = writes.map(({ records }) => records.map((record) => this.#byId.get(idOf(record))))
    const last = known.at(-1)?.at(-1)
    if (known.every((events, at) => events.every((event) => event?.stream === writes[at]?.stream)) && last !== undefined)
      return { kind: 'appended', request, position: last.position, revisions: known.map((events) => events.at(-1)!.revision) }
    if (known.flat().some((event) => event !== undefined))
      return { kind: 'refused', request, code: 'event_id_conflict', message: 'ids', details: '{}' }
    const violations: unknown[] = []
    for (const { stream, expected } of [...writes, ...checks]) {
      const { length } = this.stream(stream)
      if (isAsExpected(expected, length)) continue
      violations.push({ kind: 'revision', stream, expected, actual: length === 0 ? 'noStream' : length - 1 })
    }
    const match =
      condition && this.events.find((event) => event.position > (condition.after ?? 0) && passes(event, condition.failIfEventsMatch))
    const code = violations.length > 0 ? 'wrong_expected_revision' : 'condition_failed'
    if (match !== undefined) violations.push({ kind: 'condition', position: match.position })
    if (violations.length > 0) return { kind: 'refused', request, code, message: 'no', details: JSON.stringify({ violations }) }
    const revisions = writes.map(({ stream, records }) => this.#write(stream, records))
    for (const listener of this.#listeners) listener()
    return { kind: 'appended', request, position: this.events.length, revisions }
  }

  /** Each page scans at most `scanMax` events. The limit is low so that tests also see pages without a match. */
  #query({ request, filter = {}, from, direction, limit }: ReadMessage, scanMax = 16): NodeMessage {
    const isForward = direction === 'forward'
    const events: StoredRecord[] = []
    let at = isForward ? Math.max(1, from ?? 1) : Math.min(from ?? this.events.length, this.events.length)
    let considered = isForward ? at - 1 : at + 1
    for (let scanned = 0; scanned < scanMax && events.length < limit; scanned++) {
      const event = this.events[at - 1]
      if (event === undefined) break
      if (passes(event, filter)) events.push(event)
      considered = at
      at += isForward ? 1 : -1
    }
    return { kind: 'page', request, events, considered, isEnd: this.events[at - 1] === undefined }
  }

  read(message: ReadMessage): NodeMessage {
    const { request, stream, filter, from, direction, limit } = message
    if (filter !== undefined) return this.#query(message)
    const all = stream === undefined ? this.events : this.stream(stream)
    if (stream !== undefined && all.length === 0) {
      return { kind: 'refused', request, code: 'stream_not_found', message: 'none', details: '{}' }
    }
    const first = Math.max(0, (from ?? 0) - (stream === undefined ? 1 : 0))
    const end = from === undefined ? all.length : first + 1
    const events = direction === 'forward' ? all.slice(first, first + limit) : all.slice(Math.max(0, end - limit), end).toReversed()
    return { kind: 'page', request, events, isEnd: events.length === 0 }
  }

  /** Returns the revision of the last event. */
  #write(stream: string, records: readonly Bytes[]): number {
    const events = this.#streams.get(stream) ?? []
    this.#streams.set(stream, events)
    for (const view of records) {
      const record = new Uint8Array(view) // a Buffer’s slice would share its bytes
      stampRecord(record, Date.parse('2026-11-23T09:00:00.000Z'))
      const event = { stream, revision: events.length, position: this.events.length + 1, record }
      events.push(event)
      this.events.push(event)
      this.#byId.set(idOf(record), event)
    }
    return events.length - 1
  }
}

/** Each record is decoded only once, because every condition is compared with all events. */
const decoded = new WeakMap<Bytes, ReturnType<typeof decodeRecord>>()

export function passes({ stream, record }: StoredRecord, { items = [], prefixes = [], categories = [] }: EventFilter): boolean {
  if (!decoded.has(record)) decoded.set(record, decodeRecord(record))
  const { type, tags } = decoded.get(record)!
  const matches = (item: QueryItem): boolean =>
    (item.types === undefined || item.types.includes(type)) && (item.tags ?? []).every((tag) => tags.includes(tag))
  return (
    (items.length === 0 || items.some(matches)) &&
    (prefixes.length === 0 || prefixes.some((prefix) => stream.startsWith(prefix))) &&
    (categories.length === 0 || categories.includes(stream.split('-')[0] ?? ''))
  )
}

function idOf(record: Bytes): string {
  return formatUuid(record.subarray(recordIdOffset, recordIdOffset + 16))
}

function isAsExpected(expected: Expected, length: number): boolean {
  if (expected === 'any') return true
  if (expected === 'noStream') return length === 0
  return expected === 'streamExists' ? length > 0 : expected === length - 1
}

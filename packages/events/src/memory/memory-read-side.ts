/**
 * A read side in memory, for tests and for trying things out. Its data is lost when the process ends, unless a test
 * passes the storage on to another read side.
 */
import type { Bytes } from '@synod/codec'
import type { MachineRestoration, MachineSnapshot, Slot } from '@synod/log'
import {
  ReadSideError,
  type Cell,
  type EventRow,
  type Flush,
  type KeyRow,
  type LastEventQuestion,
  type PostingsQuestion,
  type ReadSide,
  type ReadSideFactory,
  type ReadSideMark,
  type SlotRow,
  type SlotToFlush,
  type StreamName,
  type StreamRow,
} from '../read-side/read-side.ts'
import { selectPositions } from '../read-side/postings-index.ts'
import { checkSnapshotHeader, incomplete, snapshotHeader } from '../read-side/snapshot-header.ts'
import type { Term } from '../read-side/terms.ts'

/** The format of this read side's snapshots. */
const form = 'memory 2'
const rowsPerPage = 256

/** The data that would be on a disk. Opaque to callers. */
export interface MemoryReadSideStorage {
  owner: number
  settings: string | undefined
  mark: ReadSideMark
  readonly names: string[]
  readonly numbers: Map<string, number>
  readonly events: Map<number, EventRow[]>
  readonly slots: SlotRow[]
  keys: KeyRow[]
  /** The positions of the events that have each term, in ascending order. */
  readonly postings: Map<Term, number[]>
  readonly cells: Map<string, Cell>
  /** The pages of a snapshot that have arrived so far. Undefined once the restored read side has been opened. */
  restoring: { readonly name: string; readonly pages: Bytes[]; isFinished: boolean } | undefined
}

interface MemoryReadSideOptions {
  readonly storage?: MemoryReadSideStorage
}

export function memoryReadSideStorage(): MemoryReadSideStorage {
  return {
    owner: 0,
    settings: undefined,
    mark: { slot: 0, position: 0, streams: 0 },
    names: [],
    numbers: new Map(),
    events: new Map(),
    slots: [],
    keys: [],
    postings: new Map(),
    cells: new Map(),
    restoring: undefined,
  }
}

export function memoryReadSide({ storage = memoryReadSideStorage() }: MemoryReadSideOptions = {}): ReadSide {
  return new MemoryReadSide(storage)
}

export const readSide: ReadSideFactory = {
  create({ options }) {
    if (options !== undefined && JSON.stringify(options) !== '{}')
      throw new ReadSideError('invalid_options', 'the read side in memory takes no options')
    return memoryReadSide()
  },
}

class MemoryReadSide implements ReadSide {
  readonly #storage: MemoryReadSideStorage
  #owner = 0
  #closed = false

  constructor(storage: MemoryReadSideStorage) {
    this.#storage = storage
  }

  async open(settings: string): Promise<ReadSideMark> {
    const storage = this.#storage
    if (storage.restoring?.isFinished === false) throw incomplete(storage.restoring.name)
    storage.restoring = undefined
    storage.settings ??= settings
    if (storage.settings !== settings)
      throw new ReadSideError('other_settings', `the read side was created with ${storage.settings} and cannot be opened with ${settings}`)
    this.#owner = ++storage.owner
    return storage.mark
  }

  async flush(batch: Flush): Promise<void> {
    await this.#turn()
    const storage = this.#storage
    if (storage.owner !== this.#owner || JSON.stringify(storage.mark) !== JSON.stringify(batch.from)) {
      throw new ReadSideError('fenced', 'another process has opened this read side, or its mark is not where this process left it')
    }
    for (const { number, name } of batch.streams) {
      storage.names[number] = name
      storage.numbers.set(name, number)
      storage.events.set(number, [])
    }
    for (const slot of batch.slots) this.#addSlot(slot)
    storage.keys.push(...batch.keys)
    storage.keys = storage.keys.filter(({ sequence }) => sequence > batch.keysDropped)
    for (const { term, positions } of batch.postings) {
      const known = storage.postings.get(term)
      if (known === undefined) storage.postings.set(term, [...positions])
      else for (const position of positions) known.push(position)
    }
    for (const cell of batch.cells) {
      if (cell.value === null) storage.cells.delete(cell.key)
      else storage.cells.set(cell.key, cell)
    }
    storage.mark = batch.to
  }

  async streamsNamed(names: readonly string[]): Promise<readonly StreamRow[]> {
    await this.#turn()
    return names.flatMap((name) => {
      const number = this.#storage.numbers.get(name)
      if (number === undefined) return []
      return [{ number, name, revision: (this.#storage.events.get(number)?.length ?? 0) - 1 }]
    })
  }

  async streamsNumbered(numbers: readonly number[]): Promise<readonly StreamName[]> {
    await this.#turn()
    return numbers.map((number) => {
      const name = this.#storage.names[number]
      if (name === undefined) throw new ReadSideError('damaged', `stream ${number} has no row`)
      return { number, name }
    })
  }

  async streamsWith(prefix: string, after: string, limit: number): Promise<readonly StreamName[]> {
    await this.#turn()
    const streams = Array.from(this.#storage.numbers, ([name, number]) => ({ number, name }))
    return pageOfNames(streams, ({ name }) => name, prefix, after, limit)
  }

  async lastEvents(questions: readonly LastEventQuestion[]): Promise<readonly EventRow[]> {
    await this.#turn()
    return questions.map(({ streamNumber, revisionMax }) => {
      const events = this.#storage.events.get(streamNumber) ?? []
      const event = events[Math.min(revisionMax, events.length - 1)]
      if (event === undefined) throw new ReadSideError('damaged', `stream ${streamNumber} has no events`)
      return event
    })
  }

  async streamEvents(streamNumber: number, from: number, to: number): Promise<readonly EventRow[]> {
    await this.#turn()
    const rows = (this.#storage.events.get(streamNumber) ?? []).slice(from, to + 1)
    if (rows.length !== to - from + 1)
      throw new ReadSideError('damaged', `stream ${streamNumber} is missing revisions between ${from} and ${to}`)
    return rows
  }

  async slotsHolding(from: number, to: number): Promise<readonly SlotRow[]> {
    await this.#turn()
    const rows = this.#storage.slots.filter(({ firstPosition, count }) => firstPosition <= to && firstPosition + count > from)
    const [first, last] = [rows[0], rows.at(-1)]
    const covered = first !== undefined && last !== undefined && first.firstPosition <= from && last.firstPosition + last.count > to
    if (!covered) throw new ReadSideError('damaged', `some slots of positions ${from} to ${to} are missing`)
    return rows
  }

  async slotsAt(positions: readonly number[]): Promise<readonly SlotRow[]> {
    await this.#turn()
    const rows = new Set(
      positions.map((position) => {
        const row = this.#storage.slots.find(({ firstPosition, count }) => firstPosition <= position && position < firstPosition + count)
        if (row === undefined) throw new ReadSideError('damaged', `no slot holds position ${position}`)
        return row
      }),
    )
    return [...rows]
  }

  async slots(from: Slot, to: Slot, limit: number): Promise<readonly SlotRow[]> {
    await this.#turn()
    return this.#storage.slots.filter(({ slot }) => slot >= from && slot <= to).slice(0, limit)
  }

  async keys(above: number, limit: number): Promise<readonly KeyRow[]> {
    await this.#turn()
    return this.#storage.keys.filter(({ sequence }) => sequence > above).slice(0, limit)
  }

  async postingsOf(questions: readonly PostingsQuestion[]): Promise<readonly (readonly number[])[]> {
    await this.#turn()
    return questions.map((question) => selectPositions(this.#storage.postings.get(question.term) ?? [], question))
  }

  async terms(after: string): Promise<readonly Term[]> {
    await this.#turn()
    const remaining = [...this.#storage.postings.keys()].filter((term) => term > after).sort()
    // Each call sorts all remaining terms, so the pages are large in order to keep the number of calls low.
    return remaining.slice(0, Math.ceil(remaining.length / 2))
  }

  async cellsNamed(keys: readonly string[]): Promise<readonly Cell[]> {
    await this.#turn()
    return keys.flatMap((key) => this.#storage.cells.get(key) ?? [])
  }

  async cells(prefix: string, after: string, limit: number): Promise<readonly Cell[]> {
    await this.#turn()
    return pageOfNames([...this.#storage.cells.values()], ({ key }) => key, prefix, after, limit)
  }

  async takeSnapshot(onPage: (page: Bytes) => Promise<void>): Promise<MachineSnapshot> {
    await this.#turn()
    const { mark, settings = '' } = this.#storage
    let pages = pagesOf(this.#storage)
    for (const page of pages) await onPage(page)
    return {
      slot: mark.slot,
      header: snapshotHeader({ form, settings, mark }),
      page: async (pageNumber) => {
        const page = pages[pageNumber]
        if (page === undefined) throw new ReadSideError('closed', `the snapshot has no page ${pageNumber}, or was released`)
        return page
      },
      release: async () => {
        pages = []
      },
    }
  }

  slotsIn(page: Bytes): readonly SlotRow[] {
    return rowsOf(page).flatMap((row) => (row[0] === 'slot' ? [row[1]] : []))
  }

  checkSnapshot(header: Bytes, settings: string): void {
    checkSnapshotHeader(header, form, settings)
  }

  async restore(name: string, header: Bytes, settings: string): Promise<MachineRestoration> {
    const mark = checkSnapshotHeader(header, form, settings)
    const storage = this.#storage
    storage.owner++
    if (storage.restoring?.name !== name) storage.restoring = { name, pages: [], isFinished: false }
    const { restoring } = storage
    return {
      pages: restoring.pages.length,
      add: async (page) => {
        restoring.pages.push(page.slice())
      },
      finish: async () => {
        if (!restoring.isFinished) fill(storage, restoring.pages, mark, settings)
        restoring.isFinished = true
      },
      close: () => Promise.resolve(),
    }
  }

  counters(): Readonly<Record<string, number>> {
    return { readSideSlots: this.#storage.slots.length }
  }

  close(): Promise<void> {
    this.#closed = true
    return Promise.resolve()
  }

  #addSlot({ slot, firstPosition, count, index, streamNumbers, revisions, offsets, lengths }: SlotToFlush): void {
    this.#storage.slots.push({ slot, firstPosition, count, index })
    streamNumbers.forEach((number, event) => {
      const row = {
        revision: revisions[event] ?? 0,
        position: firstPosition + event,
        slot,
        offset: offsets[event] ?? 0,
        length: lengths[event] ?? 0,
      }
      this.#storage.events.get(number)?.push(row)
    })
  }

  /** Makes every answer asynchronous, as it would be with a database. */
  async #turn(): Promise<void> {
    if (this.#closed) throw new ReadSideError('closed', 'the read side was closed')
    await Promise.resolve()
  }
}

/**
 * Returns the first `limit` items whose names begin with `prefix` and sort after `after`. Names are compared by their
 * UTF-8 bytes.
 */
function pageOfNames<T>(items: readonly T[], nameOf: (item: T) => string, prefix: string, after: string, limit: number): readonly T[] {
  const [first, from] = [Buffer.from(prefix), Buffer.from(after)]
  return items
    .map((item) => ({ item, name: Buffer.from(nameOf(item)) }))
    .filter(({ name }) => name.subarray(0, first.length).equals(first) && name.compare(from) > 0)
    .toSorted((a, b) => a.name.compare(b.name))
    .slice(0, limit)
    .map(({ item }) => item)
}

type Row =
  | readonly ['stream', number, string, readonly EventRow[]]
  | readonly ['slot', SlotRow]
  | readonly ['key', KeyRow]
  | readonly ['postings', Term, readonly number[]]
  | readonly ['cell', Cell]

/** Returns the current contents of the storage as snapshot pages. */
function pagesOf({ names, events, slots, keys, postings, cells }: MemoryReadSideStorage): Bytes[] {
  const rows: Row[] = [
    ...Array.from(events, ([number, own]): Row => ['stream', number, names[number] ?? '', own]),
    ...slots.map((slot): Row => ['slot', slot]),
    ...keys.map((key): Row => ['key', key]),
    ...Array.from(postings, ([term, positions]): Row => ['postings', term, positions]),
    ...Array.from(cells.values(), (cell): Row => ['cell', cell]),
  ]
  return Array.from({ length: Math.ceil(rows.length / rowsPerPage) }, (_, page) =>
    Buffer.from(JSON.stringify(rows.slice(page * rowsPerPage, (page + 1) * rowsPerPage), bytesToText)),
  )
}

/**
 * A JSON replacer that writes bytes as text, so that equal rows produce equal pages. It reads the original value from
 * `this`, because a Buffer's own `toJSON` has already turned `value` into an object.
 */
function bytesToText(this: unknown, key: string, value: unknown): unknown {
  const own = (this as Record<string, unknown>)[key]
  return own instanceof Uint8Array ? { base64: Buffer.from(own).toString('base64') } : value
}

function textToBytes(_: string, value: unknown): unknown {
  const { base64 } = (value ?? {}) as { readonly base64?: unknown }
  return typeof base64 === 'string' ? new Uint8Array(Buffer.from(base64, 'base64')) : value
}

function rowsOf(page: Bytes): readonly Row[] {
  return JSON.parse(Buffer.from(page).toString(), textToBytes) as readonly Row[]
}

/** Replaces the contents of the storage with the contents of the snapshot pages. */
function fill(storage: MemoryReadSideStorage, pages: readonly Bytes[], mark: ReadSideMark, settings: string): void {
  const { names, numbers, events, slots, postings, cells } = storage
  names.length = slots.length = 0
  storage.keys = []
  for (const map of [numbers, events, postings, cells]) map.clear()
  for (const row of pages.flatMap(rowsOf)) {
    if (row[0] === 'stream') {
      names[row[1]] = row[2]
      numbers.set(row[2], row[1])
      events.set(row[1], [...row[3]])
    } else if (row[0] === 'slot') slots.push(row[1])
    else if (row[0] === 'key') storage.keys.push(row[1])
    else if (row[0] === 'postings') postings.set(row[1], [...row[2]])
    else cells.set(row[1].key, row[1])
  }
  storage.mark = mark
  storage.settings = settings
}

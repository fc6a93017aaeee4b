/** Converts the contents of an in-memory read side to snapshot pages, and back. */
import type { Bytes } from '@synod/codec'
import type { Cell, EventRow, KeyRow, ReadSideMark, SlotRow } from '../read-side/read-side.ts'
import type { Term } from '../read-side/terms.ts'
import type { MemoryReadSideStorage } from './memory-read-side.ts'

export const form = 'memory 2'

const rowsAPage = 256

type Row =
  | readonly ['stream', number, string, readonly EventRow[]]
  | readonly ['slot', SlotRow]
  | readonly ['key', KeyRow]
  | readonly ['postings', Term, readonly number[]]
  | readonly ['cell', Cell]

/** Returns the current contents of the storage as snapshot pages. */
export function pagesOf({ names, events, slots, keys, postings, cells }: MemoryReadSideStorage): Bytes[] {
  const rows: Row[] = [
    ...Array.from(events, ([number, own]): Row => ['stream', number, names[number] ?? '', own]),
    ...slots.map((slot): Row => ['slot', slot]),
    ...keys.map((key): Row => ['key', key]),
    ...Array.from(postings, ([term, positions]): Row => ['postings', term, positions]),
    ...Array.from(cells.values(), (cell): Row => ['cell', cell]),
  ]
  return Array.from({ length: Math.ceil(rows.length / rowsAPage) }, (_, page) =>
    Buffer.from(JSON.stringify(rows.slice(page * rowsAPage, (page + 1) * rowsAPage), bytesToText)),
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

export function rowsOf(page: Bytes): readonly Row[] {
  return JSON.parse(Buffer.from(page).toString(), textToBytes) as readonly Row[]
}

/** Replaces the contents of the storage with the contents of the snapshot pages. */
export function fill(storage: MemoryReadSideStorage, pages: readonly Bytes[], mark: ReadSideMark, settings: string): void {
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

/**
 * The pages of a snapshot. They are the output of COPY in its binary format, split at row boundaries, so that each page
 * is valid input for COPY on its own.
 *
 *   page = index of the table in `copiedTables` u8 · copySignature · rows · trailer
 */
import type { Bytes } from '@synod/codec'
import type { ReadSideMark, SlotRow } from '@synod/events'
import { copiedRows, copySignature, copyTrailer, endOfRow } from '@synod/postgres-schema'
import { damaged } from './row.ts'

const streamsTable = 'streams (number, name)'
const runsTable = 'runs (stream, count, revision, places)'
const slotsTable = 'slots (slot, first_position, count, index)'

/**
 * The tables in a snapshot and their columns, in COPY syntax. If this list changes, the snapshot's format identifier
 * (`form`) must change too.
 */
export const copiedTables = [
  streamsTable,
  runsTable,
  slotsTable,
  'keys (sequence, principal, key, digest, answer)',
  'postings (last, first, count, term, positions)',
  'cells (key, value)',
] as const

export const form = 'postgres 1'

/** Rows are added to a page until it reaches this size. */
const pageBytes = 1024 * 1024

/** Splits the output of one COPY (`chunks`) into pages. A chunk may end in the middle of a row. */
export async function* copyPages(table: number, chunks: AsyncIterable<Buffer>): AsyncIterable<Buffer> {
  let held = Buffer.alloc(0)
  /** The end of the last complete row in `held`. */
  let end = 0
  let isBegun = false
  const page = (): Buffer => Buffer.concat([Buffer.of(table), copySignature, held.subarray(0, end), copyTrailer])
  for await (const chunk of chunks) {
    held = Buffer.concat([held, chunk])
    if (!isBegun) {
      if (held.length < copySignature.length) continue
      held = held.subarray(copySignature.length)
      isBegun = true
    }
    for (let next = endOfRow(held, end); next !== undefined; next = endOfRow(held, end)) {
      end = next
      if (end < pageBytes) continue
      yield page()
      held = held.subarray(end)
      end = 0
    }
  }
  if (end > 0) yield page()
}

/**
 * Passes on the pages of a table, and then throws a ReadSideError `damaged` if streams or events were missing. Rows can
 * vanish without an error, because Postgres treats a disk page that is all zeros as empty.
 */
export async function* checkedPages(table: string, mark: ReadSideMark, pages: AsyncIterable<Buffer>): AsyncIterable<Buffer> {
  const countColumn = { [runsTable]: 1, [slotsTable]: 2 }[table]
  if (countColumn === undefined && table !== streamsTable) return yield* pages
  let found = 0
  for await (const page of pages) {
    for (const row of copiedRows(page, 1 + copySignature.length)) found += countColumn === undefined ? 1 : row[countColumn]!.readInt32BE()
    yield page
  }
  const [expected, what] = table === streamsTable ? [mark.streams, 'streams'] : [mark.position, 'events']
  if (found !== expected) throw damaged(`the table ${table.split(' ')[0]} has ${found} of ${expected} ${what}`)
}

/** Returns the rows of a page from the table `slots`. Returns an empty list for a page from any other table. */
export function slotsIn(page: Bytes): readonly SlotRow[] {
  const bytes = Buffer.from(page.buffer, page.byteOffset, page.length)
  if (copiedTables[bytes[0] ?? 0] !== slotsTable) return []
  return Array.from(copiedRows(bytes, 1 + copySignature.length), ([slot, firstPosition, count, index]) => ({
    slot: Number(slot!.readBigInt64BE()),
    firstPosition: Number(firstPosition!.readBigInt64BE()),
    count: count!.readInt32BE(),
    index: index!,
  }))
}

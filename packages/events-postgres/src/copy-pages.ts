/**
 * The pages of a snapshot. They are the output of COPY in its binary format, split at row boundaries, so that each page
 * is valid input for COPY on its own.
 *
 *   page = index of the table in `tableNames` u8 · copySignature · rows · trailer
 */
import type { Bytes } from '@synod/codec'
import type { SlotRow } from '@synod/events'
import { copiedRows, copySignature, copyTrailer, endOfRow } from '@synod/postgres-schema'
import { rowCounts } from './row-counts.ts'
import { tableColumns, tableNames, type TableName } from './tables.ts'

export const form = 'postgres 1'

/** Rows are added to a page until it reaches this size. */
const pageBytes = 1024 * 1024

/** Splits the output of one COPY (`chunks`) into pages. A chunk may end in the middle of a row. */
export async function* copyPages(table: TableName, chunks: AsyncIterable<Buffer>): AsyncIterable<Buffer> {
  let held = Buffer.alloc(0)
  /** The end of the last complete row in `held`. */
  let end = 0
  let isBegun = false
  const page = (): Buffer => Buffer.concat([Buffer.of(tableNames.indexOf(table)), copySignature, held.subarray(0, end), copyTrailer])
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

/** Counts the rows or the events in a page of this table (see `rowCounts`). */
export function countIn(table: TableName, page: Buffer): number {
  const isInEvents = rowCounts[table].unit === 'events'
  const column = tableColumns[table].indexOf('count')
  let count = 0
  for (const row of copiedRows(page, 1 + copySignature.length)) count += isInEvents ? row[column]!.readInt32BE() : 1
  return count
}

/** Returns the rows of a page from the table `slots`. Returns an empty list for a page from any other table. */
export function slotsIn(page: Bytes): readonly SlotRow[] {
  const bytes = Buffer.from(page.buffer, page.byteOffset, page.length)
  if (tableNames[bytes[0] ?? 0] !== 'slots') return []
  return Array.from(copiedRows(bytes, 1 + copySignature.length), ([slot, firstPosition, count, index]) => ({
    slot: Number(slot!.readBigInt64BE()),
    firstPosition: Number(firstPosition!.readBigInt64BE()),
    count: count!.readInt32BE(),
    index: index!,
  }))
}

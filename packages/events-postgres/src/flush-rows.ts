import type { Flush } from '@synod/events'
import { CopyBuffer } from './copy-buffer.ts'
import { postingRows } from './posting-rows.ts'
import { runRows } from './runs.ts'
import type { TableName } from './tables.ts'

export interface TableRows {
  readonly table: TableName
  readonly rows: CopyBuffer
}

/**
 * Turns a flush into rows, one table after another. A table may have no rows. Rows are created only when the caller
 * asks for them, and the rows for postings are yielded in several parts, because a flush may have very many postings.
 * So a large flush needs little memory at a time, and never blocks the event loop for long.
 */
export function* flushRows(flush: Flush): Iterable<TableRows> {
  yield { table: 'streams', rows: streams(flush) }
  yield { table: 'runs', rows: runRows(flush) }
  yield { table: 'slots', rows: slots(flush) }
  yield { table: 'keys', rows: keys(flush) }
  for (const rows of postingRows(flush.postings)) yield { table: 'postings', rows }
}

function streams({ streams: names }: Flush): CopyBuffer {
  const rows = new CopyBuffer(names.length * 48)
  for (const { number, name } of names) {
    rows.row(2)
    rows.integer(number)
    rows.text(name)
  }
  return rows
}

function slots({ slots: flushed }: Flush): CopyBuffer {
  const rows = new CopyBuffer(flushed.reduce((sum, { index }) => sum + 38 + index.length, 0))
  for (const { slot, firstPosition, count, index } of flushed) {
    rows.row(4)
    rows.bigint(slot)
    rows.bigint(firstPosition)
    rows.integer(count)
    rows.bytes(index)
  }
  return rows
}

function keys({ keys: known }: Flush): CopyBuffer {
  const rows = new CopyBuffer(known.length * 96)
  for (const { sequence, principal, key, digest, answer } of known) {
    rows.row(5)
    rows.bigint(sequence)
    rows.text(principal)
    rows.text(key)
    rows.bytes(digest)
    rows.bytes(answer)
  }
  return rows
}

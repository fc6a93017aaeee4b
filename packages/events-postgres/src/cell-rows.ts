/**
 * Stores each cell as a row. A flush replaces and removes a few of these rows in its transaction. Keys are stored as
 * bytes, so Postgres sorts them as bytes.
 */
import { splitIntoBatches } from '@synod/codec'
import type { Cell } from '@synod/events'
import type { ClientBase } from 'pg'
import { requireNamed, wrongRow } from './row.ts'

/**
 * Limits for one statement: the number of cells, and the total size of their values in bytes. A larger flush is split
 * into several statements. A value that exceeds the size limit gets a statement of its own.
 */
const statementCellsMax = 1024
const statementBytesMax = 1024 * 1024

/**
 * Writes the cells, and deletes those whose value is null. Returns the change in the number of rows. Must be called
 * inside the transaction of a flush.
 */
export async function writeCells(client: ClientBase, schema: string, cells: readonly Cell[]): Promise<number> {
  let added = 0
  const removed = cells.flatMap(({ key, value }) => (value === null ? [key] : []))
  for (const keys of splitIntoBatches(removed, statementCellsMax, statementBytesMax, () => 0)) {
    const { rows } = await client.query<Buffer[]>({
      text: `delete from "${schema}".cells where key = any($1::bytea[]) returning key`,
      values: [keys.map((key) => Buffer.from(key))],
      rowMode: 'array',
    })
    added -= requireNamed('cells', rows, keys).length
  }
  const written = cells.flatMap(({ key, value }) => (value === null ? [] : [{ key, value }]))
  for (const batch of splitIntoBatches(written, statementCellsMax, statementBytesMax, ({ value }) => value.length)) {
    // `xmax` is 0 only in the inserted rows, because `on conflict` locks a row before it updates it.
    const { rows } = await client.query<{ written: string; inserted: string }>(
      `with written as (insert into "${schema}".cells (key, value) select * from unnest($1::bytea[], $2::bytea[])
          on conflict (key) do update set value = excluded.value where cells.key = excluded.key returning xmax = 0 as is_new)
        select count(*) as written, count(*) filter (where is_new) as inserted from written`,
      [batch.map(({ key }) => Buffer.from(key)), batch.map(({ value }) => Buffer.from(value))],
    )
    if (Number(rows[0]?.written) !== batch.length) throw wrongRow('cells')
    added += Number(rows[0]?.inserted)
  }
  return added
}

/** Returns the exclusive end of the range of keys with this prefix. */
export function endOfPrefix(prefix: string): Buffer {
  const end = Buffer.from(prefix)
  // UTF-8 never contains the byte 255, so incrementing the last byte cannot overflow. For an empty prefix, the single
  // byte 255 serves as the end, because it sorts after every key.
  if (end.length === 0) return Buffer.of(255)
  end[end.length - 1]!++
  return end
}

/**
 * Stores each cell as a row. A flush replaces and removes a few of these rows in its transaction. Keys are stored as
 * bytes, so Postgres sorts them as bytes.
 */
import type { Bytes } from '@synod/codec'
import type { Cell } from '@synod/events'
import type { ClientBase } from 'pg'

/**
 * Limits for one statement: the number of cells, and the total size of their values in bytes. A larger flush is split
 * into several statements. A value that exceeds the size limit gets a statement of its own.
 */
const statementCellsMax = 1024
const statementBytesMax = 1024 * 1024

/** Writes the cells, and deletes those whose value is null. Must be called inside the transaction of a flush. */
export async function writeCells(client: ClientBase, schema: string, cells: readonly Cell[]): Promise<void> {
  const removed = cells.flatMap(({ key, value }) => (value === null ? [Buffer.from(key)] : []))
  for (let from = 0; from < removed.length; from += statementCellsMax)
    await client.query(`delete from "${schema}".cells where key = any($1::bytea[])`, [removed.slice(from, from + statementCellsMax)])
  for (const { keys, values } of statements(cells))
    await client.query(
      `insert into "${schema}".cells (key, value) select * from unnest($1::bytea[], $2::bytea[])
        on conflict (key) do update set value = excluded.value`,
      [keys, values],
    )
}

/** Splits the cells into batches, one per SQL statement. Cells without a value are skipped. */
function* statements(cells: readonly Cell[]): Iterable<{ readonly keys: readonly Buffer[]; readonly values: readonly Bytes[] }> {
  let [keys, values, bytes]: [Buffer[], Bytes[], number] = [[], [], 0]
  for (const { key, value } of cells) {
    if (value === null) continue
    if (keys.length === statementCellsMax || (keys.length > 0 && bytes + value.length > statementBytesMax)) {
      yield { keys, values }
      ;[keys, values, bytes] = [[], [], 0]
    }
    keys.push(Buffer.from(key))
    values.push(Buffer.from(value))
    bytes += value.length
  }
  if (keys.length > 0) yield { keys, values }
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

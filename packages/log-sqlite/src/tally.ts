/**
 * The checksum of a row cannot show that the row has vanished, or that an older version of it has come back. So the
 * table `node` has two sums, which are compared with the other tables when the store is opened:
 *
 * - `records` is the sum of the digests of all rows in the tables `epoch`, `value` and `piece`.
 * - `votes` is the sum of the ids of all undecided slots. Each version of a slot has a new id.
 *
 * A write only adds its own changes to the sums. Recomputing them from the tables would hide an earlier loss.
 */
import type { DatabaseSync } from 'node:sqlite'
import { crc32 } from 'node:zlib'

const records = Object.entries({ epoch: ['decided'], value: ['key', 'checksum'], piece: ['first', 'last', 'kept'] })

/**
 * These queries compute the sums from the tables. They use the same indexes as recovery, so a row that recovery cannot
 * find is missing from the sums too.
 */
export const votesFound = `SELECT coalesce(sum(id), 0) FROM epoch CROSS JOIN slot USING (epoch)
  WHERE slot BETWEEN decided + 1 AND ${Number.MAX_SAFE_INTEGER}`
export const recordsFound = records
  .map(([table, columns]) => `(SELECT coalesce(sum(${digest('found', columns)}), 0) FROM epoch CROSS JOIN ${table} found USING (epoch))`)
  .join(' + ')

/** Installs the triggers that update `records`. They exist only in this connection. */
export function keepTally(database: DatabaseSync): void {
  database.function('digest', { varargs: true, useBigIntArguments: true }, (...values) => BigInt(crc32((values as unknown[]).join('/'))))
  // `INSERT OR REPLACE` runs the triggers for the replaced row only if `recursive_triggers` is on.
  database.exec('PRAGMA temp_store = MEMORY; PRAGMA recursive_triggers = ON')
  const after = (event: string, table: string, change: string): void =>
    database.exec(`CREATE TEMP TRIGGER records_${event}_${table} AFTER ${event} ON main.${table}
      BEGIN UPDATE node SET records = records ${change} WHERE id = 1; END`)
  for (const [table, columns] of records) {
    after('INSERT', table, `+ ${digest('new', columns)}`)
    after('DELETE', table, `- ${digest('old', columns)}`)
    after('UPDATE', table, `+ ${digest('new', columns)} - ${digest('old', columns)}`)
  }
}

function digest(row: string, columns: readonly string[]): string {
  return `digest(${['epoch', ...columns].map((column) => `${row}.${column}`).join(', ')})`
}

/**
 * Says how many rows each table must have. Postgres treats a page of zeros as an empty page, so rows can vanish without
 * an error.
 *
 * The mark already has the number of streams and events, which covers the tables `streams`, `runs` and `slots`. For
 * each of the other tables, the mark's row has two columns, whose sum is the number of rows. Every flush updates
 * `<table>_added`. `<table>_base` is null until the table has been counted once (row-checker.ts). A restoration fills
 * the tables without counting, so the next `open` sets the `_base` columns to null again. The column `suspect` names
 * the table whose last count was wrong, if any.
 */
import { damaged } from './row.ts'
import type { TableName } from './tables.ts'

/**
 * Each table is counted in rows or in events. The number of events is the sum of the table's column `count`. `expected`
 * is an SQL expression over the mark's row.
 */
export const rowCounts: Readonly<Record<TableName, { readonly unit: 'rows' | 'events'; readonly expected: string }>> = {
  streams: { unit: 'rows', expected: 'streams' },
  runs: { unit: 'events', expected: 'position' },
  slots: { unit: 'events', expected: 'position' },
  keys: { unit: 'rows', expected: 'keys_base + keys_added' },
  postings: { unit: 'rows', expected: 'postings_base + postings_added' },
  cells: { unit: 'rows', expected: 'cells_base + cells_added' },
}

/** Throws a ReadSideError `damaged` if the count is wrong. `expected` is null if the table has never been counted. */
export function checkCount(table: TableName, found: number, expected: string | null): void {
  if (expected !== null && found !== Number(expected))
    throw damaged(`the table ${table} has ${found} ${rowCounts[table].unit} instead of ${expected}`)
}

import { plainBytes } from '@synod/codec'
import { ReadSideError, rebuildHint } from '@synod/events'
import type { TableName } from './tables.ts'

/** A row as pg returns it in `rowMode: 'array'`. */
export type Row = readonly (string | number | Buffer | null)[]

/** Returns a column value as bytes. Throws a ReadSideError `damaged` if the value has a different type. */
export function bytes(value: Row[number] | undefined): Uint8Array {
  if (!Buffer.isBuffer(value)) throw damaged('a binary column has no value, or one of the wrong type')
  return plainBytes(value)
}

export function text(value: Row[number] | undefined): string {
  return Buffer.from(bytes(value)).toString('utf8')
}

export function damaged(what: string): ReadSideError {
  return new ReadSideError('damaged', `the read side is damaged (${what}): ${rebuildHint}`)
}

/**
 * Returns the error for a lookup that found the wrong row. If a disk has filled a page with zeros, Postgres reuses the
 * page for new rows. The index entries of the lost rows then point to these new rows.
 */
export function wrongRow(table: TableName): ReadSideError {
  return damaged(`an index of the table ${table} points to the wrong row`)
}

/** Returns the rows. Throws `wrongRow` if a row's name (its first column) was not requested, or appears twice. */
export function requireNamed(table: TableName, rows: readonly Row[], names: readonly string[]): readonly Row[] {
  if (rows.length === 0) return rows
  const asked = new Set(names.map((name) => name.toWellFormed()))
  if (!rows.every(([name]) => asked.delete(text(name)))) throw wrongRow(table)
  return rows
}

/**
 * Returns the rows. Throws `wrongRow` unless all names start with `prefix`, come after `after`, and are in ascending
 * order.
 */
export function requireListed(table: TableName, rows: readonly Row[], prefix: string, after: string): readonly Row[] {
  const start = Buffer.from(prefix)
  let previous: Uint8Array = Buffer.from(after)
  for (const row of rows) {
    const name = bytes(row[0])
    if (!start.equals(name.subarray(0, start.length)) || Buffer.compare(name, previous) <= 0) throw wrongRow(table)
    previous = name
  }
  return rows
}

import { plainBytes } from '@synod/codec'
import { ReadSideError, rebuildHint } from '@synod/events'

/** A row as pg returns it in `rowMode: 'array'`. */
export type Row = readonly (string | number | Buffer | null)[]

/** Runs a prepared statement, which is identified by its name. */
export type Query = (name: string, statement: string, values: readonly unknown[]) => Promise<readonly Row[]>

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

import type { Bytes } from '@synod/codec'

/** Formats numbers as a Postgres array literal. Passing the array to pg directly would put each number in quotes. */
export function list(numbers: readonly number[]): string {
  return `{${numbers.join(',')}}`
}

/** Concatenates the fields of all rows. Also returns where each row begins, counted from 1 as in `substring`. */
export function pack(rows: readonly (readonly Bytes[])[]): { readonly bytes: Buffer; readonly starts: number[] } {
  let at = 1
  const starts = rows.map((fields) => {
    const start = at
    for (const { length } of fields) at += length
    return start
  })
  return { bytes: Buffer.concat(rows.flat(), at - 1), starts }
}

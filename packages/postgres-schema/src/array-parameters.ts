/** Formats values as a Postgres array literal. This is faster than passing the array to pg, which quotes each value. */
export function arrayLiteral(values: readonly (number | boolean)[]): string {
  return `{${values.join(',')}}`
}

/** Concatenates the fields of all rows. Also returns where each row begins, counted from 1 as in `substring`. */
export function packRows(rows: readonly (readonly Uint8Array[])[]): { readonly bytes: Buffer; readonly starts: number[] } {
  let at = 1
  const starts = rows.map((fields) => {
    const start = at
    for (const { length } of fields) at += length
    return start
  })
  return { bytes: Buffer.concat(rows.flat(), at - 1), starts }
}

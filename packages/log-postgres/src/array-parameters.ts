import type { Bytes } from '@synod/codec'

/** Formats numbers as a Postgres array literal. Passing the array to pg directly would put each number in quotes. */
export function list(numbers: readonly number[]): string {
  return `{${numbers.join(',')}}`
}

/** Concatenates the byte arrays. Also returns where each of them begins, counted from 1 as in `substring`. */
export function pack(pieces: readonly Bytes[]): { readonly bytes: Buffer; readonly starts: number[] } {
  let at = 1
  const starts = pieces.map((piece) => {
    const start = at
    at += piece.length
    return start
  })
  return { bytes: Buffer.concat(pieces, at - 1), starts }
}

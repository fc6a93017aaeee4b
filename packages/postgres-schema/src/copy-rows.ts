/**
 * Reads rows in the binary format of COPY (Postgres documentation, "COPY", File Formats): a signature, the rows, and a
 * trailer. A row consists of a field count, followed by the length and bytes of each field. COPY is used because `pg`
 * receives ordinary query results as text, where binary data takes twice the space. For both Postgres and Node,
 * converting to and from text would cost more than all the other work.
 */
import type pg from 'pg'
import { to as copyTo, type CopyToStreamQuery } from 'pg-copy-streams'
import { withClient } from './pool.ts'

export const copySignature = Buffer.from('PGCOPY\n\u{ff}\r\n\0\0\0\0\0\0\0\0\0', 'latin1')

export const copyTrailer = Buffer.of(255, 255)

/** The bytes of each field, as views into the output of COPY. A null field is undefined. */
export type CopiedRow = readonly (Buffer | undefined)[]

/** Returns the output of a `copy … to stdout` statement as a stream. Pass the stream to `client.query` to start it. */
export function copyOut(statement: string): CopyToStreamQuery {
  const copy = copyTo(statement) as CopyToStreamQuery & { _buffer: unknown; _parse(chunk: Buffer): boolean }
  // pg-copy-streams 7.0.0 keeps reading from the socket after the end of the COPY, and throws if another packet is
  // waiting there. The library sets `_buffer` to null when the COPY ends, and stops reading when `_parse` returns
  // false. So return false once `_buffer` is null.
  const parse = copy._parse.bind(copy)
  copy._parse = (chunk) => parse(chunk) && copy._buffer !== null
  return copy
}

/**
 * Runs a query without parameters on a connection from the pool, and returns its rows. Errors from pg are passed on.
 */
export function readRows(pool: pg.Pool, query: string): Promise<readonly CopiedRow[]> {
  return withClient(pool, async (client) => {
    const copy: CopyToStreamQuery & { callback?: () => void } = client.query(copyOut(`copy (${query}) to stdout (format binary)`))
    try {
      return [...copiedRows(Buffer.concat((await copy.toArray()) as Buffer[]), copySignature.length)]
    } finally {
      copy.callback?.() // without this call, pg reports a timeout
    }
  })
}

/** Yields the rows that begin at `from`. Stops before the trailer, or before an incomplete row. */
export function* copiedRows(output: Buffer, from: number): Iterable<CopiedRow> {
  for (let at = from, end = endOfRow(output, at); end !== undefined; at = end, end = endOfRow(output, at)) {
    const row: (Buffer | undefined)[] = []
    for (let field = at + 2; field < end;) {
      const length = output.readInt32BE(field)
      field += 4
      row.push(length < 0 ? undefined : output.subarray(field, field + length))
      field += Math.max(0, length)
    }
    yield row
  }
}

/**
 * Returns the end of the row that begins at `from`. Returns undefined if the row is incomplete, or if the trailer
 * begins there.
 */
export function endOfRow(output: Buffer, from: number): number | undefined {
  if (from + 2 > output.length) return undefined
  const fields = output.readInt16BE(from)
  if (fields < 0) return undefined
  let at = from + 2
  for (let field = 0; field < fields; field++) {
    if (at + 4 > output.length) return undefined
    at += 4 + Math.max(0, output.readInt32BE(at))
  }
  return at > output.length ? undefined : at
}

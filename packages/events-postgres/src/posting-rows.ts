/**
 * The rows of the table `postings`. A row has the positions that one flush added to a term, up to `postingsRowMax` of
 * them. So thousands of events of a few types need only a few rows. The key is (term, last position), so one index
 * lookup finds the row that holds a position, or else the first row after that position. The rows of a term do not
 * overlap.
 *
 *   positions = version u8 (1) · [difference from the previous position varint]…
 *
 * The list begins with the second position, because the first one is in the column `first`. If the row contains every
 * position from `first` to `last`, nothing follows the version.
 */
import { VarintReader, varintBytesMax, writeVarint } from '@synod/codec'
import { termBytes, type Postings, type ReadSideError, type Term } from '@synod/events'
import { CopyBuffer } from './copy-buffer.ts'
import { damaged } from './row.ts'

const version = 1
/**
 * The maximum number of positions in a row. A position usually takes one to three bytes, so a row fits into one
 * Postgres page. The limit also keeps reads small when only a few positions are needed.
 */
const postingsRowMax = 512
/**
 * The approximate number of terms whose rows are sent in one COPY. That is about half a megabyte if each term occurs
 * once.
 */
const copyTermsMax = 8192
/** The approximate size of a row without its positions. */
const rowBytes = 62

/**
 * Returns the rows in the order of the index, because Postgres inserts many rows much faster that way. Each buffer has
 * the rows of about `copyTermsMax` terms.
 */
export function* postingRows(postings: readonly Postings[]): Iterable<CopyBuffer> {
  let some: Postings[] = []
  for (const share of shares(postings)) {
    some = some.concat(share.sort((a, b) => (a.term < b.term ? -1 : 1)))
    if (some.length < copyTermsMax) continue
    yield rowsOf(some)
    some = []
  }
  if (some.length > 0) yield rowsOf(some)
}

/**
 * If there are many postings, splits them into buckets by the first byte of their term. Terms are hashes, so they
 * spread evenly, and each bucket is small and quick to sort. A bucket gets large only if a client deliberately chooses
 * texts whose hashes have the same first byte.
 */
function shares(postings: readonly Postings[]): Postings[][] {
  if (postings.length <= copyTermsMax) return [postings.slice()]
  const shares: Postings[][] = Array.from({ length: 256 }, () => [])
  for (const each of postings) shares[each.term.charCodeAt(0)]!.push(each)
  return shares
}

function rowsOf(postings: readonly Postings[]): CopyBuffer {
  const rows = new CopyBuffer(postings.reduce((sum, { positions }) => sum + rowBytes + positions.length * 2, 0))
  const bytes = new Uint8Array(1 + postingsRowMax * varintBytesMax)
  bytes[0] = version
  const term = new Uint8Array(termBytes)
  for (const { term: text, positions } of postings) {
    for (let byte = 0; byte < termBytes; byte++) term[byte] = text.charCodeAt(byte)
    for (let from = 0; from < positions.length; from += postingsRowMax) {
      const end = Math.min(positions.length, from + postingsRowMax)
      const [first, last] = [positions[from]!, positions[end - 1]!]
      let at = 1
      if (last - first !== end - from - 1)
        for (let next = from + 1; next < end; next++) at = writeVarint(bytes, at, positions[next]! - positions[next - 1]!)
      rows.row(5)
      rows.bigint(last)
      rows.bigint(first)
      rows.integer(end - from)
      rows.bytes(term)
      rows.bytes(bytes.subarray(0, at))
    }
  }
  return rows
}

/** A row as it is read from Postgres. Its positions are in ascending order. */
export interface PostingRow {
  readonly first: number
  readonly last: number
  readonly count: number
  readonly positions: Uint8Array
}

/** Returns the positions in ascending order. Throws a ReadSideError `damaged` if the row cannot be decoded. */
export function positionsOf(term: Term, row: PostingRow): number[] {
  const { first, last, count, positions: bytes } = row
  if (bytes[0] !== version || count < 1 || count > postingsRowMax) throw doesNotDecode(term, row)
  const positions = [first]
  if (bytes.length === 1) {
    for (let next = first + 1; next <= last && positions.length < count; next++) positions.push(next)
  } else {
    const reader = new VarintReader(bytes, 1)
    for (let position = first; positions.length < count; positions.push(position)) {
      const step = reader.next()
      if (!(step > 0)) throw doesNotDecode(term, row)
      position += step
    }
    if (reader.at !== bytes.length) throw doesNotDecode(term, row)
  }
  if (positions.length !== count || positions.at(-1) !== last) throw doesNotDecode(term, row)
  return positions
}

export function doesNotDecode(term: Term, { first, last }: PostingRow): ReadSideError {
  const hex = Buffer.from(term, 'latin1').toString('hex')
  return damaged(`the row of term ${hex} with positions ${first} to ${last} cannot be decoded`)
}

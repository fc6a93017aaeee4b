import { termOf, type Flush } from '@synod/events'

export const everything = { from: 1, to: Number.MAX_SAFE_INTEGER, backward: false, limit: 10_000 }
export const [term, other] = [termOf('type', 'of all'), termOf('type', 'of the second')]
const counter = 'flushes'

/**
 * Returns the n-th flush, which has one slot with three events of two streams, and postings of two terms. One cell
 * counts the flushes, and another one is alternately set and removed.
 */
export function flush(n: number): Flush {
  const at = (slots: number) => ({ slot: slots, position: slots * 3, streams: slots === 0 ? 0 : 2 })
  const slot = {
    slot: n,
    firstPosition: n * 3 - 2,
    count: 3,
    index: Uint8Array.of(n % 256),
    streamNumbers: Uint32Array.of(1, 2, 1),
    revisions: Float64Array.of(n * 2 - 2, n - 1, n * 2 - 1),
    offsets: Uint32Array.of(10, 20, 30),
    lengths: Uint32Array.of(5, 5, 5),
  }
  const streams =
    n === 1
      ? [
          { number: 1, name: 'one' },
          { number: 2, name: 'two' },
        ]
      : []
  return { from: at(n - 1), to: at(n), streams, slots: [slot], keys: [], keysDropped: 0, postings: postingsOf(n), cells: cellsOf(n) }
}

function postingsOf(n: number): Flush['postings'] {
  return [
    { term, positions: [n * 3 - 2, n * 3 - 1, n * 3] },
    { term: other, positions: [n * 3 - 2, n * 3] },
  ]
}

export function cellsOf(n: number): Flush['cells'] {
  return [
    { key: counter, value: Uint8Array.of(n) },
    { key: 'odd', value: n % 2 === 1 ? Uint8Array.of(n) : null },
  ]
}

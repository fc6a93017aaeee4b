import { u32At, type Bytes } from '@synod/codec'
import { recordIdOffset } from '@synod/event-record'
import type { CommandWrite } from './append-command.ts'

/**
 * A random odd factor for hashing ids. The hashes go into a Set, and a Set always puts a given number in the same
 * bucket. So with a fixed factor, a client could choose ids that all land in one bucket.
 */
const factor = crypto.getRandomValues(new Int32Array(1))[0]! | 1

/**
 * Two events in one append that have the same id and go to the same stream. `first` and `second` are their indexes,
 * counted from 0 across all writes of the append.
 */
interface DuplicateId {
  readonly stream: string
  readonly first: number
  readonly second: number
}

/**
 * Finds the first event that has the same id as an earlier event of the same stream. Ignores records for which `counts`
 * is false.
 */
export function findDuplicateId(
  writes: readonly CommandWrite[],
  records: readonly Bytes[],
  counts: (record: Bytes) => boolean = () => true,
): DuplicateId | undefined {
  if (records.length < 2 || !mayHaveDuplicate(records, counts)) return undefined
  const places = new Map<string, number>()
  let event = 0
  for (const { stream, count } of writes) {
    for (const end = event + count; event < end; event++) {
      if (!counts(records[event]!)) continue
      const key = String.fromCharCode(...idOf(records[event]!)) + stream
      const first = places.get(key)
      if (first !== undefined) return { stream, first, second: event }
      places.set(key, event)
    }
  }
  return undefined
}

/** Returns a copy of the record's id. */
export function idOf(record: Bytes): Bytes {
  return record.slice(recordIdOffset, recordIdOffset + 16)
}

/**
 * A quick check for duplicate ids that compares their 32-bit hashes. This is much faster than comparing the ids, and
 * rules out duplicates for nearly every append.
 */
function mayHaveDuplicate(records: readonly Bytes[], counts: (record: Bytes) => boolean): boolean {
  const hashes = new Set<number>()
  for (const record of records) {
    if (!counts(record)) continue
    let hash = 0
    for (let at = recordIdOffset; at < recordIdOffset + 16; at += 4) hash = Math.imul(hash ^ u32At(record, at), factor)
    if (hashes.has(hash)) return true
    hashes.add(hash)
  }
  return false
}

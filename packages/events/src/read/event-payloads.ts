/**
 * Loads the records (the encoded events) for the events that a read has found. Events that were found in memory already
 * have their records. The other records are read from the log.
 */
import type { Bytes } from '@synod/codec'
import { isRecord, type EventPlace, type StoredRecord } from '@synod/event-record'
import type { OrderedLog, Slot, SlotSlice } from '@synod/log'
import { rebuildHint, ReadSideError, type EventRow } from '../read-side/read-side.ts'

/**
 * Neighbouring records share a buffer of at most this size. The whole buffer stays in memory as long as one of its
 * records is in use. So this size must not be much larger than the batch of records that a reader takes at a time.
 */
const sharedBytesMax = 64 * 1024

/** An event that a read has found. `record` is set only if the event came from the in-memory tail. */
export interface LocatedEvent extends EventPlace, EventRow {
  readonly record?: Bytes
}

type SlicedLog = Pick<OrderedLog<unknown>, 'slices'>

/**
 * Returns the events with their records, in the order given. Events whose records were reclaimed are left out. The
 * result is synchronous if all events came from memory.
 */
export function withRecords(
  log: SlicedLog,
  found: readonly LocatedEvent[],
  onRepair?: () => void,
): StoredRecord[] | Promise<StoredRecord[]> {
  const records = found.map(({ record }) => record)
  if (records.every((record) => record !== undefined)) return withPayloads(found, records)
  return fetchRecords(log, found, records, onRepair).then(() => withPayloads(found, records))
}

/** Adds the missing records. Those that were reclaimed stay undefined. */
async function fetchRecords(
  log: SlicedLog,
  found: readonly LocatedEvent[],
  records: (Bytes | undefined)[],
  onRepair?: () => void,
): Promise<void> {
  const { slices, sliceOf } = slicesOf(found)
  const parts: readonly (Bytes | undefined)[] = await log.slices(slices, { onRepair })
  // A slice can span several records. If any bytes between them were reclaimed, the log returns nothing for the whole
  // slice. In that case, request each record separately.
  const again: number[] = []
  for (const [at, { offset, length, record }] of found.entries()) {
    if (record !== undefined) continue
    const slice = slices[sliceOf[at]!]!
    const from = offset - slice.offset
    records[at] = parts[sliceOf[at]!]?.subarray(from, from + length)
    if (records[at] === undefined && slice.length > length) again.push(at)
  }
  if (again.length === 0) return
  const alone = await log.slices(again.map((at) => ({ slot: found[at]!.slot, offset: found[at]!.offset, length: found[at]!.length })))
  for (const [index, at] of again.entries()) records[at] = alone[index]
}

/**
 * Pairs each event with its record. Events whose records were reclaimed are left out, because they have been hidden in
 * the meantime.
 */
function withPayloads(found: readonly LocatedEvent[], records: readonly (Bytes | undefined)[]): StoredRecord[] {
  // A slow reader may hold a page for a long time. The records are copied, so that they do not keep whole slots in
  // memory.
  const own = copySmallRecords(records)
  const events: StoredRecord[] = []
  for (let at = 0; at < found.length; at++) {
    const record = own[at]
    if (record !== undefined) events.push(recorded(found[at]!, record))
  }
  return events
}

interface MergedSlices {
  readonly slices: readonly SlotSlice[]
  /** For each event, the index of its slice in `slices`, or -1 if the event already has its record. */
  readonly sliceOf: readonly number[]
}

/** Merges neighbouring records in a slot into one slice, so that reading consecutive events takes few slices. */
function slicesOf(found: readonly LocatedEvent[]): MergedSlices {
  const slices: { slot: Slot; offset: number; length: number }[] = []
  const sliceOf = found.map(({ slot, offset, length, record }) => {
    if (record !== undefined) return -1
    const last = slices.at(-1)
    const from = Math.min(last?.offset ?? 0, offset)
    const bytes = Math.max((last?.offset ?? 0) + (last?.length ?? 0), offset + length) - from
    // Merge two records only if the gap between them is small. The events of a stream may be far apart in a large slot.
    if (last?.slot === slot && bytes <= Math.min(last.length + length + 512, sharedBytesMax)) {
      last.offset = from
      last.length = bytes
    } else slices.push({ slot, offset, length })
    return slices.length - 1
  })
  return { slices, sliceOf }
}

function recorded({ stream, revision, position, slot, offset, length }: LocatedEvent, record: Bytes): StoredRecord {
  if (isRecord(record)) return { stream, revision, position, record }
  throw new ReadSideError('damaged', `event ${position} (${length} bytes) is not at offset ${offset} of slot ${slot}: ${rebuildHint}`)
}

/**
 * Returns the same records, but copies those that are much smaller than their underlying buffer (a slot's entry, or the
 * network frame in which the entry arrived). The other records remain views. As a result, holding on to a record keeps
 * at most twice its size in memory, or 64 KiB if that is more.
 */
function copySmallRecords(records: readonly (Bytes | undefined)[]): readonly (Bytes | undefined)[] {
  let left = 0
  for (const record of records) if (record !== undefined && pins(record)) left += record.length
  if (left === 0) return records
  let shared = new Uint8Array(0)
  let at = 0
  return records.map((record) => {
    if (record === undefined || !pins(record)) return record
    if (at + record.length > shared.length) {
      shared = new Uint8Array(Math.max(record.length, Math.min(sharedBytesMax, left)))
      at = 0
    }
    shared.set(record, at)
    at += record.length
    left -= record.length
    return shared.subarray(at - record.length, at)
  })
}

function pins({ buffer, length }: Bytes): boolean {
  return buffer.byteLength > Math.max(sharedBytesMax, 2 * length)
}

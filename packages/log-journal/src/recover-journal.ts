/**
 * Reads the segments after a crash, a power cut or damage. If only the last record is torn, it was never acknowledged.
 * If an earlier record is missing, acknowledged writes are lost. A crash alone cannot leave such a gap, because each
 * record is written only after the previous one is durable.
 */
import { readFileSync, statSync } from 'node:fs'
import { isEndAt, nextRecord, recordAt, type FoundRecord } from './journal-record.ts'
import { headerBytes, saltOf, type SegmentHeader } from './segment-file.ts'

/** A segment in the folder. Every list of these is in the order in which the segments were begun. */
export interface FoundSegment {
  readonly path: string
  readonly header: SegmentHeader
}

export function hasRecords(segment: FoundSegment): boolean {
  return firstRecord(segment) !== undefined
}

/**
 * Yields the valid records of one journal in ascending order. Leaves out records that a previous owner wrote after
 * another process had taken over. Also leaves out damaged records, so the caller must look for gaps.
 *
 * The caller already has the records up to `known`, so reading starts with the file that should contain record
 * `known + 1`. After a long period under load, this skips nearly all files. The first file is read from its beginning,
 * so some known records may be yielded too.
 */
export function* journalRecords(
  segments: readonly FoundSegment[],
  known: number,
): Iterable<FoundRecord & { readonly segment: SegmentHeader }> {
  const first = segments.findLastIndex((segment) => (firstRecord(segment) ?? Infinity) <= known + 1)
  let last = 0
  for (const { path, header } of segments.slice(Math.max(0, first))) {
    // A record is void if a later boot began without it.
    const laterBoots = segments.filter((other) => other.header.boot > header.boot)
    const lastValid = Math.min(...laterBoots.map((other) => other.header.startsAfter))
    for (const record of recordsIn(readFileSync(path), saltOf(header))) {
      if (record.sequence > lastValid) break
      if (record.sequence <= last) continue
      last = record.sequence
      yield { ...record, segment: header }
    }
  }
}

/**
 * Whether the end of the journal is lost. `last` is the segment with the last record that was found. The end is lost if
 * `last` is too short, or if a later segment is missing or too short. The writer prepares the next segment in advance,
 * so a lost segment usually leaves a gap in the segment numbers: if segment 5 is lost, 4 and 6 remain. If segment 6 was
 * not ready yet, there is no gap. In that case, the end mark in segment 4 reveals the loss.
 */
export function isEndLost(segments: readonly FoundSegment[], last: SegmentHeader | undefined): boolean {
  const boot = segments.at(-1)?.header.boot
  const lastNumber = last?.boot === boot ? (last?.number ?? 0) : 0
  const fromLast = segments.filter(({ header }) => header.boot === boot && header.number >= lastNumber)
  const later = fromLast.filter(({ header }) => header.number > lastNumber)
  const final = fromLast.at(-1)
  return (
    later.some(({ header }, at) => header.number !== lastNumber + 1 + at) ||
    fromLast.some(({ path, header }) => statSync(path).size < header.bytes) ||
    (final !== undefined && hasSuccessor(final))
  )
}

/** Whether the writer continued in a later segment after this one. */
function hasSuccessor({ path, header }: FoundSegment): boolean {
  const segment = readFileSync(path)
  const salt = saltOf(header)
  let end = headerBytes
  for (const record of recordsIn(segment, salt)) end = record.end
  return isEndAt(segment, end, salt)
}

/**
 * Returns the segments of boots that wrote no records. They can be released once a later boot of `journal` has a
 * segment, because that segment's header makes their headers redundant. If another journal has any records, all its
 * segments are left out, because it may belong to a database that the node is not connected to at the moment.
 */
export function unusedSegments(segments: readonly FoundSegment[], journal: string): readonly FoundSegment[] {
  const groups = Map.groupBy(segments, ({ header }) => (header.journal === journal ? header.boot : header.journal))
  return [...groups.values()].filter((group) => !group.some(hasRecords)).flat()
}

export function lastBoot(segments: readonly FoundSegment[]): number {
  return Math.max(0, ...segments.map(({ header }) => header.boot))
}

/** Returns the sequence number of the first intact record in a segment. */
function firstRecord({ path, header }: FoundSegment): number | undefined {
  for (const { sequence } of recordsIn(readFileSync(path), saltOf(header))) return sequence
  return undefined
}

function* recordsIn(segment: Buffer, salt: number): Iterable<FoundRecord> {
  for (let at: number | undefined = headerBytes; at !== undefined;) {
    const record = recordAt(segment, at, salt)
    if (record !== undefined) yield record
    at = record === undefined ? nextRecord(segment, at + 1, salt) : record.end
  }
}

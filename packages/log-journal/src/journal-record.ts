/**
 * The format of the records. Each record has a number, and contains operations that became durable together.
 *
 *   record = magic u32 · body length u32 · checksum u32 · body      body = sequence u53 · count u32 · operations
 *   end    = magic u32 · checksum u32                               after the last record of a full segment
 *
 * The checksum also covers a salt, which is different for each segment (`saltOf`). So if a file is reused, its old
 * records are not mistaken for new ones.
 */
import { crc32 } from 'node:zlib'
import { ByteReader, ByteWriter, MalformedError, plainBytes, type Bytes } from '@synod/codec'
import type { Epoch, Index, StoreOperation } from '@synod/log'

/**
 * A range of reclaimed slots that was received from a peer. The contents of the slots were written directly to the
 * inner store. The journal records only the range.
 */
interface KeptRange {
  readonly op: 'kept'
  readonly epoch: Epoch
  readonly from: Index
  readonly to: Index
}

export type JournalOperation = StoreOperation | KeptRange

interface JournalRecord {
  readonly sequence: number
  readonly operations: readonly JournalOperation[]
}

const magic = 0x53_4a_52_31 // "SJR1"
/** The size of a record without its body. */
export const headBytes = 12
const kinds = { meta: 1, slot: 2, truncateFrom: 3, decidedThrough: 4, kept: 5 } as const

export function encodeRecord({ sequence, operations }: JournalRecord, salt: number): Bytes {
  const writer = new ByteWriter(headBytes + 12 + operations.reduce((sum, operation) => sum + encodedBytes(operation), 0))
  writer.u32(magic).u32(0).u32(0).u53(sequence).u32(operations.length)
  for (const operation of operations) writeOperation(writer, operation)
  const record = writer.finish()
  const view = new DataView(record.buffer, record.byteOffset, record.byteLength)
  view.setUint32(4, record.length - headBytes)
  view.setUint32(8, crc32(record.subarray(headBytes), salt))
  return record
}

export interface FoundRecord extends JournalRecord {
  /** The offset after the record. */
  readonly end: number
}

/** Returns the record at this offset, or undefined if there is none or if it is damaged. */
export function recordAt(segment: Buffer, at: number, salt: number): FoundRecord | undefined {
  if (at + headBytes > segment.length || segment.readUInt32BE(at) !== magic) return undefined
  const end = at + headBytes + segment.readUInt32BE(at + 4)
  if (end > segment.length) return undefined
  const body = segment.subarray(at + headBytes, end)
  if (crc32(body, salt) !== segment.readUInt32BE(at + 8)) return undefined
  const reader = new ByteReader(plainBytes(body))
  const sequence = reader.u53()
  const operations = Array.from({ length: reader.count(9) }, () => readOperation(reader))
  reader.end()
  return { sequence, operations, end }
}

/** Returns the offset of the next intact record, or undefined if there is none. */
export function nextRecord(segment: Buffer, from: number, salt: number): number | undefined {
  const mark = Buffer.alloc(4)
  mark.writeUInt32BE(magic)
  for (let at = segment.indexOf(mark, from); at >= 0; at = segment.indexOf(mark, at + 1))
    if (recordAt(segment, at, salt) !== undefined) return at
  return undefined
}

/** The length of the mark that follows the last record of a full segment. */
export const endBytes = 8
const endMagic = 0x53_4a_45_31 // "SJE1"

/**
 * Returns the end mark of a segment. The writer appends this mark after the last record, before it moves on to the next
 * segment. If the next segment is lost, this mark may be the only evidence that there was one.
 */
export function encodeEnd(salt: number): Bytes {
  const magic = new ByteWriter(4).u32(endMagic).finish()
  return new ByteWriter(endBytes).raw(magic).u32(crc32(magic, salt)).finish()
}

export function isEndAt(segment: Buffer, at: number, salt: number): boolean {
  return segment.subarray(at, at + endBytes).equals(encodeEnd(salt))
}

function encodedBytes(operation: JournalOperation): number {
  if (operation.op === 'slot') return 25 + operation.header.length + operation.entry.length
  return operation.op === 'meta' ? 17 + operation.key.length * 3 + operation.value.length : 25
}

function writeOperation(writer: ByteWriter, operation: JournalOperation): void {
  writer.u8(kinds[operation.op]).u53(operation.epoch)
  switch (operation.op) {
    case 'meta':
      writer.string(operation.key).bytes(operation.value)
      break
    case 'slot':
      writer.u53(operation.index).bytes(operation.header).bytes(operation.entry)
      break
    case 'kept':
      writer.u53(operation.from).u53(operation.to)
      break
    case 'truncateFrom':
    case 'decidedThrough':
      writer.u53(operation.index)
  }
}

function readOperation(reader: ByteReader): JournalOperation {
  const kind = reader.u8()
  const epoch = reader.u53()
  switch (kind) {
    case kinds.meta:
      return { op: 'meta', epoch, key: reader.string(), value: reader.bytes() }
    case kinds.slot:
      return { op: 'slot', epoch, index: reader.u53(), header: reader.bytes(), entry: reader.bytes() }
    case kinds.truncateFrom:
      return { op: 'truncateFrom', epoch, index: reader.u53() }
    case kinds.decidedThrough:
      return { op: 'decidedThrough', epoch, index: reader.u53() }
    case kinds.kept:
      return { op: 'kept', epoch, from: reader.u53(), to: reader.u53() }
    default:
      throw new MalformedError(`unknown kind of journal operation: ${kind}`)
  }
}

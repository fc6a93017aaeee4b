/**
 * A segment is a file of the journal. Before its first use, the file is filled with zeros and synced. So a record needs
 * only a single write, which does not change the size of the file. The record is durable when that write returns.
 *
 *   segment = magic u32 · checksum u32 · journal 16 · boot u53 · number u53 · startsAfter u53 · bytes u53 · records…
 *
 * `startsAfter` is the sequence number of the last valid record when this boot began. A record from an earlier boot is
 * void if its sequence number is above `startsAfter`. `bytes` is the size of the file when it was created, so a shorter
 * file has been truncated. The header is padded with zeros to 64 bytes.
 */
import { closeSync, constants, fdatasync, openSync, write } from 'node:fs'
import { promisify } from 'node:util'
import { crc32 } from 'node:zlib'
import { ByteWriter, type Bytes, decode, encode, hex, record, u53 } from '@synod/codec'

export interface SegmentHeader {
  /** The name of the journal: 32 hexadecimal digits. */
  readonly journal: string
  readonly boot: number
  readonly number: number
  readonly startsAfter: number
  readonly bytes: number
}

/** A file of the journal. A test can replace it with one that fails, stalls or tears a write. */
export interface SegmentFile {
  /** Resolves once the bytes are durable. */
  write(bytes: Bytes, at: number): Promise<void>
  close(): void
}

export const headerBytes = 64
const magic = 0x53_4a_53_32 // "SJS2"
const headerShape = record<SegmentHeader>({ journal: hex(16), boot: u53, number: u53, startsAfter: u53, bytes: u53 })
const writeFrom = promisify(write)
const sync = promisify(fdatasync)

/**
 * Opens a file whose writes are durable when they return. If the platform has a mode for this (O_DSYNC), the file is
 * opened in that mode. Otherwise, each write is followed by a sync.
 */
export function openSegment(path: string): SegmentFile {
  const flags = constants as typeof constants & { readonly O_DSYNC?: number }
  // On macOS, O_DSYNC leaves the bytes in the cache of the drive. Node's `fdatasync` flushes that cache (F_FULLFSYNC).
  const durable = process.platform === 'darwin' ? undefined : flags.O_DSYNC
  const file = openSync(path, flags.O_RDWR | (durable ?? 0))
  return {
    async write(bytes, at) {
      for (let done = 0; done < bytes.length;) {
        const { bytesWritten } = await writeFrom(file, bytes, done, bytes.length - done, at + done)
        done += bytesWritten
      }
      if (durable === undefined) await sync(file)
    },
    close: () => closeSync(file),
  }
}

export function encodeHeader(fields: SegmentHeader): Bytes {
  const body = encode(headerShape, fields)
  const header = new Uint8Array(headerBytes)
  header.set(new ByteWriter(headerBytes).u32(magic).u32(crc32(body)).raw(body).finish())
  return header
}

/** Returns undefined if these bytes are not the header of a segment, or if they are damaged. */
export function decodeHeader(segment: Buffer): SegmentHeader | undefined {
  if (segment.length < headerBytes) return undefined
  const body = segment.subarray(8, 56)
  if (segment.readUInt32BE(0) !== magic || crc32(body) !== segment.readUInt32BE(4)) return undefined
  return decode(headerShape, body)
}

/** Returns the initial value for the checksums of this segment's records. */
export function saltOf({ journal, boot, number }: Omit<SegmentHeader, 'bytes'>): number {
  return crc32(`${journal}/${boot}/${number}`)
}

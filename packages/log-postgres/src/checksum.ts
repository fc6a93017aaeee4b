import { crc32 } from 'node:zlib'
import type { Bytes } from '@synod/codec'
import type { Epoch, Index } from '@synod/log'

/**
 * Returns a checksum as a Postgres `integer`, which is signed. The checksum also covers the epoch and the index, so
 * that a row in the wrong place counts as damaged.
 */
export function slotChecksum(epoch: Epoch, index: Index, header: Bytes, entry: Bytes): number {
  return crc32(entry, crc32(header, crc32(`${epoch}/${index}/${header.length}/`))) | 0
}

/** The size of a block. It is part of the stored format. */
export const blockBytes = 1024

/**
 * Returns a four-byte checksum for each block of `bytes`, so that a part of a row can be checked without reading the
 * rest. The last block may be shorter. `offset` is where `bytes` begins in the slot's entry. Each checksum also covers
 * the place of its block.
 */
export function blockChecksums(epoch: Epoch, index: Index, offset: number, bytes: Bytes): Buffer {
  const checksums = Buffer.allocUnsafe(4 * Math.ceil(bytes.length / blockBytes))
  const seed = crc32(`${epoch}/${index}`) + offset
  for (let at = 0; at < bytes.length; at += blockBytes)
    checksums.writeUInt32BE(crc32(bytes.subarray(at, at + blockBytes), (seed + at) >>> 0), (4 * at) / blockBytes)
  return checksums
}

export function metaChecksum(epoch: Epoch, key: string, value: Bytes): number {
  return crc32(value, crc32(`${epoch}/${key}/`)) | 0
}

/** Returns the checksum of a row of `epochs`. If `through` is 0, the epoch has no row, and the result is 0. */
export function decidedChecksum(epoch: Epoch, through: Index): number {
  return through === 0 ? 0 : crc32(`${epoch}/${through}`) | 0
}

export function genesisChecksum(record: string): number {
  return crc32(record) | 0
}

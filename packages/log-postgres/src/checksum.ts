import { crc32 } from 'node:zlib'
import { nativeBytes, type Bytes } from '@synod/codec'
import type { Epoch, Index } from '@synod/log'

/**
 * Returns a checksum as a Postgres `integer`, which is signed. The checksum also covers the epoch and the index, so
 * that a row in the wrong place counts as damaged.
 */
export function slotChecksum(epoch: Epoch, index: Index, header: Bytes, entry: Bytes): number {
  return crc32(nativeBytes(entry), crc32(nativeBytes(header), crc32(`${epoch}/${index}/${header.length}/`))) | 0
}

export function metaChecksum(epoch: Epoch, key: string, value: Bytes): number {
  return crc32(nativeBytes(value), crc32(`${epoch}/${key}/`)) | 0
}

export function genesisChecksum(record: string): number {
  return crc32(record) | 0
}

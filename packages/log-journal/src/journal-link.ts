/**
 * Links the inner store to its journal. The store contains the name of the journal, and the number of the last record
 * that was copied into the store. Both are written in the same transaction as that record's contents. If the link does
 * not match the journal's files, then the store or the journal has lost data, or has been replaced by an older copy.
 */
import { ByteReader, ByteWriter, bytesToHex, hexToBytes, type Bytes } from '@synod/codec'
import type { StoreOperation } from '@synod/log'

/** The metadata key under which the link is stored, in epoch 0. It is hidden from users of the store. */
export const linkKey = 'journal'

export interface JournalLink {
  /** The name of the journal: 32 hexadecimal digits. */
  readonly journal: string
  /** The number of the last journal record that was copied into the store. */
  readonly sequence: number
}

export function linkOperation({ journal, sequence }: JournalLink): StoreOperation {
  const value = new ByteWriter(24).raw(hexToBytes(journal)).u53(sequence).finish()
  return { op: 'meta', epoch: 0, key: linkKey, value }
}

/** Throws a MalformedError if the bytes are invalid. */
export function decodeLink(value: Bytes): JournalLink {
  const reader = new ByteReader(value)
  const link = { journal: bytesToHex(reader.raw(16)), sequence: reader.u53() }
  reader.end()
  return link
}

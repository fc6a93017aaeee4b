/**
 * Links the inner store to its journal. The store contains the name of the journal, and the number of the last record
 * that was copied into the store. Both are written in the same transaction as that record's contents. If the link does
 * not match the journal's files, then the store or the journal has lost data, or has been replaced by an older copy.
 */
import { type Bytes, decode, encode, hex, record, u53 } from '@synod/codec'
import type { StoreOperation } from '@synod/log'

/** The metadata key under which the link is stored, in epoch 0. It is hidden from users of the store. */
export const linkKey = 'journal'

export interface JournalLink {
  /** The name of the journal: 32 hexadecimal digits. */
  readonly journal: string
  /** The number of the last journal record that was copied into the store. */
  readonly sequence: number
}

const linkShape = record<JournalLink>({ journal: hex(16), sequence: u53 })

export function linkOperation(link: JournalLink): StoreOperation {
  return { op: 'meta', epoch: 0, key: linkKey, value: encode(linkShape, link) }
}

/** Throws a MalformedError if the bytes are invalid. */
export function decodeLink(value: Bytes): JournalLink {
  return decode(linkShape, value)
}

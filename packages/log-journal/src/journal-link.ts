/**
 * Links the inner store to its journal. The store contains the name of the journal, and the number of the last record
 * that was copied into the store. Both are written in the same transaction as that record's contents. If the link does
 * not match the journal's files, then the store or the journal has lost data, or has been replaced by an older copy.
 */
import { decode, encode, hex, record, u53 } from '@synod/codec'
import type { Recovered, StoreOperation } from '@synod/log'

/** The metadata key under which the link is stored, in epoch 0. It is hidden from users of the store. */
export const linkKey = 'journal'

export interface JournalLink {
  /** The name of the journal: 32 hexadecimal digits. */
  readonly journal: string
  /** The number of the last journal record that was copied into the store. */
  readonly sequence: number
}

/** Replaces the link when the journal is turned off (without-journal.ts). */
interface EndedLink {
  /** The first boot in which the store was written without its journal. */
  readonly offSince: number
}

const linkShape = record<JournalLink>({ journal: hex(16), sequence: u53 })
const endedShape = record<EndedLink>({ offSince: u53 })
const endedBytes = 8

export function linkOperation(link: JournalLink | EndedLink): StoreOperation {
  return { op: 'meta', epoch: 0, key: linkKey, value: 'journal' in link ? encode(linkShape, link) : encode(endedShape, link) }
}

/** Returns undefined if the store has never had a journal. Throws a MalformedError if the link is invalid. */
export function storedLink({ epochs }: Recovered): JournalLink | EndedLink | undefined {
  const value = epochs.find(({ epoch }) => epoch === 0)?.meta.get(linkKey)
  return value && (value.length === endedBytes ? decode(endedShape, value) : decode(linkShape, value))
}

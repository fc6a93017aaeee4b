/**
 * Nodes send each other the log in pages. A page contains adjacent slots of one epoch: either complete slots, or what
 * was kept from reclaimed ones.
 */
import { bytes, list, MalformedError, messages, record, u53, type Bytes } from '@synod/codec'
import type { KeptEntry, StoredSlot } from '../log-store.ts'
import type { Epoch, IndexRange } from '../slot.ts'
import { checkKeptEntries } from '../store/store-operation-checker.ts'

export interface PageRange extends IndexRange {
  readonly epoch: Epoch
}

export type LogPage =
  /** `slots` contains every slot of the range. */
  | (PageRange & { readonly kind: 'whole'; readonly slots: readonly StoredSlot[] })
  | (PageRange & { readonly kind: 'reclaimed'; readonly entries: readonly KeptEntry[] })

const rangeFields = { epoch: u53, from: u53, to: u53 }
const part = record<KeptEntry['parts'][number]>({ offset: u53, bytes })
export const slotsShape = list(record<StoredSlot>({ index: u53, header: bytes, entry: bytes }), 16)
const pages = messages<LogPage>('log page', {
  whole: { ...rangeFields, slots: slotsShape },
  reclaimed: { ...rangeFields, entries: list(record<KeptEntry>({ index: u53, parts: list(part, 12) }), 12) },
})

export function encodeLogPage(page: LogPage): Bytes {
  return pages.encode(page)
}

/**
 * Throws a MalformedError if the bytes are invalid, or if the slots do not match the range. The returned slots are
 * views into `encoded`, not copies.
 */
export function decodeLogPage(encoded: Bytes): LogPage {
  const page = pages.decode(encoded)
  const { from, to } = page
  if (page.kind === 'reclaimed') {
    try {
      checkKeptEntries(page, page.entries)
    } catch (error) {
      throw new MalformedError(String(error))
    }
  } else if (page.slots.length !== to - from + 1 || page.slots.some(({ index }, at) => index !== from + at)) {
    throw new MalformedError(`a page does not contain the slots from ${from} to ${to}`)
  }
  return page
}

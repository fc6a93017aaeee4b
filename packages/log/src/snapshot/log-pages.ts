/**
 * Reads pages of the log from the store. A snapshot needs no copy of the pages, because decided entries never change. A
 * page can still change if its slots are reclaimed, or if a slot is repaired: the peer's copy has the same entry, but
 * may have a different header. To detect this, the sender checks each page against its hash in the manifest before
 * sending it.
 */
import { isReclaimed, pieceAt, readWithoutGaps, type LogStore } from '../log-store.ts'
import type { Epoch, Index } from '../slot.ts'
import type { LogPage, PageRange } from './log-page.ts'
import type { LogPageDigest } from './manifest.ts'

export type ReadableStore = Pick<LogStore, 'pieces' | 'read' | 'readKept'>

/**
 * Yields consecutive pages from `from` to `through`. Each page holds one batch as read from the store. Rejects with a
 * StoreError.
 */
export async function* logPages(store: ReadableStore, epoch: Epoch, through: Index, from: Index = 1): AsyncIterable<LogPage> {
  for (let next = from; next <= through;) {
    const piece = pieceAt(store, epoch, next)
    const range = { epoch, from: next, to: Math.min(piece?.to ?? through, through) }
    const pages = piece?.keptBytes === undefined ? wholePages(store, range) : reclaimedPages(store, range)
    try {
      for await (const page of pages) {
        yield page
        next = page.to + 1
      }
    } catch (error) {
      // The piece was reclaimed while it was being read. Continue with what was kept.
      if (!isReclaimed(error) || pieceAt(store, epoch, next)?.keptBytes === undefined) throw error
    }
  }
}

/**
 * Reads the slots of a page again. If they were reclaimed before this call, the page contains what was kept. Returns
 * undefined if they are reclaimed during the read.
 */
export async function readLogPage(store: ReadableStore, { epoch, from, to }: LogPageDigest): Promise<LogPage | undefined> {
  if (pieceAt(store, epoch, from)?.keptBytes !== undefined) {
    const entries = []
    for await (const batch of store.readKept(epoch, from, to)) entries.push(...batch)
    return { kind: 'reclaimed', epoch, from, to, entries }
  }
  try {
    const slots = []
    for await (const batch of store.read(epoch, from, to)) slots.push(...batch)
    return { kind: 'whole', epoch, from, to, slots }
  } catch (error) {
    if (isReclaimed(error)) return undefined
    throw error
  }
}

async function* wholePages(store: ReadableStore, { epoch, from, to }: PageRange): AsyncIterable<LogPage> {
  for await (const slots of readWithoutGaps(store, epoch, from, to))
    yield { kind: 'whole', epoch, from: slots[0]!.index, to: slots.at(-1)!.index, slots }
}

async function* reclaimedPages(store: ReadableStore, { epoch, from, to }: PageRange): AsyncIterable<LogPage> {
  let next = from
  for await (const entries of store.readKept(epoch, from, to)) {
    const last = entries.at(-1)?.index ?? next
    yield { kind: 'reclaimed', epoch, from: next, to: last, entries }
    next = last + 1
  }
  if (next <= to) yield { kind: 'reclaimed', epoch, from: next, to, entries: [] }
}

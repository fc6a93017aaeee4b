/**
 * The hashes of the log's pages, as they are listed in manifests. The hashes of a complete piece are remembered,
 * because its pages change only when it is reclaimed or repaired. So the next snapshot does not have to read the whole
 * log again.
 */
import type { Epoch, Index } from '../slot.ts'
import { encodeLogPage, type LogPage } from './log-page.ts'
import { logPages, type ReadableStore } from './log-pages.ts'
import { digestOf, type LogPageDigest } from './manifest.ts'

/** The target size of a page. Encoding and hashing such a page blocks the node for about 2 ms. */
const pageBytes = 1024 * 1024

interface HashedPiece {
  /** The `keptBytes` of the piece when it was hashed. If this number has changed, the hashes are outdated. */
  readonly keptBytes: number | undefined
  readonly pages: readonly LogPageDigest[]
}

export class LogPageHashes {
  readonly #store: ReadableStore
  /** The hashed pieces, by epoch and last index. */
  readonly #epochs = new Map<Epoch, Map<Index, HashedPiece>>()

  constructor(store: ReadableStore) {
    this.#store = store
  }

  /**
   * Returns the pages from the first slot of the epoch to `through`. Waits for `onHashed` after each page that had to
   * be read. Rejects with a StoreError.
   */
  async of(epoch: Epoch, through: Index, onHashed: () => Promise<void>): Promise<readonly LogPageDigest[]> {
    const parts: (readonly LogPageDigest[])[] = []
    const pieces = this.#store.pieces(epoch, through)
    // Reclaiming merges pieces, so the hashes of those that no longer exist are dropped.
    const ends = new Set(pieces.map(({ to }) => to))
    const hashed = new Map(Array.from(this.#epochs.get(epoch) ?? []).filter(([to]) => ends.has(to)))
    this.#epochs.set(epoch, hashed)
    let next = 1
    for (const { to, keptBytes } of pieces) {
      let piece = hashed.get(to)
      // Compare the first index too. When a piece is merged with the previous one, its last index and its `keptBytes`
      // may both stay the same.
      if (piece === undefined || piece.keptBytes !== keptBytes || piece.pages[0]?.from !== next) {
        piece = { keptBytes, pages: await this.#hash(epoch, next, to, onHashed) }
        hashed.set(to, piece)
      }
      parts.push(piece.pages)
      next = to + 1
    }
    parts.push(await this.#hash(epoch, next, through, onHashed))
    return parts.flat()
  }

  /**
   * Clears the cached hashes. Must be called if the hash of a page has changed, for example because a damaged slot was
   * repaired.
   */
  forget(): void {
    this.#epochs.clear()
  }

  async #hash(epoch: Epoch, from: Index, to: Index, onHashed: () => Promise<void>): Promise<readonly LogPageDigest[]> {
    const pages: LogPageDigest[] = []
    for await (const batch of logPages(this.#store, epoch, to, from))
      for (const page of split(batch)) {
        pages.push({ epoch, from: page.from, to: page.to, ...digestOf(encodeLogPage(page)) })
        await onHashed()
      }
    return pages
  }
}

/**
 * Splits a page into smaller pages. Each one ends as soon as its entries add up to at least `pageBytes`. A page of
 * reclaimed slots is not split, because it is rarely that large.
 */
function* split(page: LogPage): Iterable<LogPage> {
  if (page.kind === 'reclaimed') return yield page
  let [begin, bytes] = [0, 0]
  for (const [at, { index, entry }] of page.slots.entries()) {
    bytes += entry.length
    if (bytes < pageBytes && index < page.to) continue
    yield { ...page, from: page.from + begin, to: index, slots: page.slots.slice(begin, at + 1) }
    ;[begin, bytes] = [at + 1, 0]
  }
}

/**
 * The entries of one epoch that are durable in this node's store, without gaps. A loglet adds an entry when it is
 * durable, and calls `release` when the entry may be delivered. The newest entries are also kept in memory. A reader
 * that is further behind reads from the store.
 */
import type { Bytes } from '@synod/codec'
import { missingSlot, readSlot, readWithoutGaps, StoreError, type LogStore } from '../log-store.ts'
import type { DecidedEntry } from '../loglet.ts'
import type { Epoch, Index } from '../slot.ts'

const recentBytesMax = 16 * 1024 * 1024
/**
 * The maximum number of entries in memory. A limit on bytes is not enough, because a small entry's object overhead
 * takes more memory than its bytes.
 */
const recentSlotsMax = 16_384
const batchSlotsMax = 64
const batchBytesMax = 4 * 1024 * 1024

export class DurableEntries {
  readonly #store: Pick<LogStore, 'read'>
  readonly #epoch: Epoch
  /** The newest entries, without gaps. The last one has the index `#durable`. */
  readonly #recent = new Map<Index, DecidedEntry>()
  #recentBytes = 0
  #durable: Index
  #released: Index
  #wake: () => void = () => {}
  #closed = false

  constructor(store: Pick<LogStore, 'read'>, epoch: Epoch, durable: Index, released: Index) {
    this.#store = store
    this.#epoch = epoch
    this.#durable = durable
    this.#released = released
  }

  /** The index of the last durable entry. */
  get durable(): Index {
    return this.#durable
  }

  /** The index of the last entry that may be delivered. */
  get released(): Index {
    return this.#released
  }

  /** Adds entries that have become durable. The first one must directly follow the last durable entry. */
  add(entries: readonly DecidedEntry[]): void {
    for (const entry of entries) {
      this.#recent.set(entry.index, entry)
      this.#recentBytes += entry.entry.length
      this.#durable = entry.index
    }
    while (this.#recentBytes > recentBytesMax || this.#recent.size > recentSlotsMax) {
      const oldest = this.#oldest
      this.#recentBytes -= this.#recent.get(oldest)!.entry.length
      this.#recent.delete(oldest)
    }
  }

  release(through: Index): void {
    if (through <= this.#released) return
    this.#released = through
    this.#wake()
  }

  /** Returns undefined if the entry is no longer in memory. */
  recentHeader(index: Index): Bytes | undefined {
    return this.#recent.get(index)?.header
  }

  /** Reads an entry's header from the store. Returns undefined if the entry does not exist or was reclaimed. */
  async storedHeader(index: Index): Promise<Bytes | undefined> {
    try {
      return (await readSlot(this.#store, this.#epoch, index))?.header
    } catch (error) {
      // A StoreError can be ignored here: if the store has failed, its next write reports the error.
      if (!(error instanceof StoreError)) throw error
    }
    return undefined
  }

  /**
   * Yields entries as `release` makes them available, until `close` is called. Throws a StoreError if an entry is
   * missing from the store.
   */
  async *read(from: Index): AsyncIterable<readonly DecidedEntry[]> {
    let next = from
    while (!this.#closed) {
      if (next > this.#released) {
        await new Promise<void>((resolve) => (this.#wake = resolve))
        continue
      }
      for await (const batch of this.batches(next, this.#released)) {
        next += batch.length
        yield batch
        if (this.#closed) return
      }
    }
  }

  /** Yields the released entries in this range, from memory if they are still there, otherwise from the store. */
  async *batches(from: Index, to: Index): AsyncIterable<readonly DecidedEntry[]> {
    let next = from
    // @fault catch-up-serves-the-accepted
    const last = Math.min(to, this.#released)
    while (next <= last) {
      const recent = this.#recentFrom(next, last)
      if (recent.length > 0) {
        next += recent.length
        yield recent
        continue
      }
      const before = next
      // @fault catch-up-serves-the-accepted-stored
      for await (const batch of readWithoutGaps(this.#store, this.#epoch, next, Math.min(last, this.#oldest - 1))) {
        next += batch.length
        yield batch
      }
      // The loop would never end if an entry had been released without being added.
      if (next === before) throw missingSlot(this.#epoch, next)
    }
  }

  close(): void {
    this.#closed = true
    this.#wake()
  }

  /**
   * The lowest index that is still in memory. It is computed rather than read from the map, because finding the map's
   * first key would scan past all deleted keys.
   */
  get #oldest(): Index {
    return this.#durable + 1 - this.#recent.size
  }

  #recentFrom(from: Index, last: Index): DecidedEntry[] {
    const batch: DecidedEntry[] = []
    let bytes = 0
    for (let at = from; at <= last && batch.length < batchSlotsMax && bytes < batchBytesMax; at++) {
      const entry = this.#recent.get(at)
      if (entry === undefined) break
      batch.push(entry)
      bytes += entry.entry.length
    }
    return batch
  }
}

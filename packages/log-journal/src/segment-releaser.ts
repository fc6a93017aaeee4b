/**
 * Releases segments that are no longer needed. A segment is kept until a checkpoint of the inner store covers its
 * records, unless the journal grows beyond `bytesMax`. Before that checkpoint, the inner store can still lose the
 * records: if a part of its write-ahead log (WAL) is damaged, Postgres mistakes the damage for the end of the WAL, and
 * starts without an error.
 */
import type { LogStore } from '@synod/log'
import type { JournalFolder } from './journal-folder.ts'

interface FilledSegment {
  readonly path: string
  /** The number of the last record of the segment, or 0 for a segment of an earlier boot. */
  readonly last: number
  /**
   * The position in the inner store's write-ahead log (WAL) that a checkpoint must reach to cover this segment. It is
   * absent until record `last + 1` has been copied to the store, and is then set to the end of the WAL.
   */
  writtenTo?: number
}

const checkPauseMs = 1000

export class SegmentReleaser {
  readonly #store: Pick<LogStore, 'writeAheadLog'>
  readonly #folder: JournalFolder
  readonly #bytesMax: number
  readonly #filled: FilledSegment[]
  #checkedAt = -Infinity
  /** The inner store's last known checkpoint, from which it would read its WAL after a crash. */
  #neededFrom = 0
  #bytes = 0
  #failures = 0

  constructor(store: Pick<LogStore, 'writeAheadLog'>, folder: JournalFolder, bytesMax: number, former: readonly string[]) {
    this.#store = store
    this.#folder = folder
    this.#bytesMax = bytesMax
    this.#filled = former.map((path) => ({ path, last: 0 }))
  }

  /** The last measured total size of the journal's files. */
  get bytes(): number {
    return this.#bytes
  }

  /** The number of failed attempts to read the inner store's checkpoint or to release a segment. */
  get failures(): number {
    return this.#failures
  }

  /**
   * Called when a segment is full. The segment is kept at least until the record after `last` has been copied.
   * Otherwise, a crash while that next record is being written would leave a journal without any records, which looks
   * like an older copy of the journal.
   */
  onFilled(path: string, last: number): void {
    this.#filled.push({ path, last })
  }

  /**
   * Called when all records up to `sequence` have been copied to the inner store. Never rejects, because the copy has
   * succeeded. A failure is counted, and a later call tries again.
   */
  async onCopied(sequence: number): Promise<void> {
    if (performance.now() - this.#checkedAt < checkPauseMs) return
    this.#checkedAt = performance.now()
    try {
      const { writtenTo, neededFrom } = (await this.#store.writeAheadLog?.()) ?? { writtenTo: 0, neededFrom: 0 }
      for (const segment of this.#filled) if (segment.last < sequence) segment.writtenTo ??= writtenTo
      this.#neededFrom = neededFrom
    } catch {
      // The inner store has not reported the state of its WAL. Continue anyway, so that `bytesMax` is still enforced.
      this.#failures++
    }
    try {
      this.#release(sequence)
    } catch {
      this.#failures++
    }
  }

  #release(sequence: number): void {
    this.#bytes = this.#folder.bytes
    for (let oldest = this.#filled[0]; oldest !== undefined && oldest.last < sequence; oldest = this.#filled[0]) {
      if ((oldest.writtenTo ?? Infinity) > this.#neededFrom && this.#bytes <= this.#bytesMax) return
      this.#folder.release(oldest.path)
      this.#filled.shift()
      this.#bytes = this.#folder.bytes
    }
  }
}

/**
 * Releases segments that are no longer needed. A segment is kept until a checkpoint of the inner store covers its
 * records, unless the journal grows beyond `bytesMax`. Before that checkpoint, the inner store can still lose the
 * records: if a part of its write-ahead log (WAL) is damaged, Postgres mistakes the damage for the end of the WAL, and
 * starts without an error.
 */
import type { LogStore } from '@synod/log'
import type { JournalFolder } from './journal-folder.ts'
import { lastBoot, unusedSegments, type FoundSegment } from './recover-journal.ts'

interface FilledSegment {
  readonly path: string
  /**
   * The number of the last record of the segment. For a segment of an earlier boot, this is the last record of the
   * journal if that boot wrote it, and 0 otherwise.
   */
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
  readonly #filled: FilledSegment[] = []
  #checkedAt = -Infinity
  /** The inner store's last known checkpoint, from which it would read its WAL after a crash. */
  #neededFrom = 0
  #bytes = 0
  #failures = 0

  constructor(store: Pick<LogStore, 'writeAheadLog'>, folder: JournalFolder, bytesMax: number) {
    this.#store = store
    this.#folder = folder
    this.#bytesMax = bytesMax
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
   * Takes over the segments of earlier boots, once the new boot has a segment of its own. `sequence` is the last record
   * of the journal, which the inner store already has.
   *
   * Some segments are released at once, because a node that keeps failing before its first copy would otherwise fill
   * its disk. These are the unused segments, and the oldest ones if the journal exceeds `bytesMax`. The segments of the
   * last boot that wrote records are kept, for the reason given at `onFilled`.
   */
  onOpened(former: readonly FoundSegment[], journal: string, sequence: number): void {
    const unused = unusedSegments(former, journal)
    for (const { path } of unused) this.#folder.release(path, this.#bytesMax)
    const used = former.filter((segment) => !unused.includes(segment))
    const newest = lastBoot(used.filter(({ header }) => header.journal === journal))
    for (const { path, header } of used) this.onFilled(path, header.boot >= newest ? sequence : 0)
    this.#release(sequence)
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
      this.#folder.release(oldest.path, this.#bytesMax)
      this.#filled.shift()
      this.#bytes = this.#folder.bytes
    }
  }
}

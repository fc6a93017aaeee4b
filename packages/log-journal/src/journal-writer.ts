/**
 * Appends records to the journal, one at a time: each is durable before the next one is written. The next segment is
 * prepared in advance, so that a write rarely has to wait for it.
 */
import { statSync } from 'node:fs'
import type { Bytes } from '@synod/codec'
import { readAt } from '@synod/durable-files'
import { StoreError } from '@synod/log'
import { journalError } from './journal-error.ts'
import { encodeEnd, encodeRecord, endBytes, headBytes, type JournalOperation } from './journal-record.ts'
import type { Demand, JournalFolder, OpenSegment } from './journal-folder.ts'
import { headerBytes, type SegmentHeader } from './segment-file.ts'

interface JournalWriterOptions {
  readonly folder: JournalFolder
  readonly journal: string
  readonly boot: number
  /** The number of the last valid record that was written before this boot. */
  readonly startsAfter: number
  /** Called when a segment is full. `last` is the number of its last record. */
  readonly onFilled: (path: string, last: number) => void
}

export class JournalWriter {
  readonly #options: JournalWriterOptions
  #segment: OpenSegment
  #next: Promise<OpenSegment>
  #number = 1
  #at = headerBytes
  #sequence: number
  /** How urgently the next segment is needed. */
  #demand: Demand = 'later'

  private constructor(options: JournalWriterOptions, segment: OpenSegment) {
    this.#options = options
    this.#segment = segment
    this.#sequence = options.startsAfter
    this.#next = this.#begin(++this.#number)
  }

  static async begin(options: JournalWriterOptions): Promise<JournalWriter> {
    return new JournalWriter(options, await options.folder.begin({ ...headerOf(options), number: 1 }, () => 'now'))
  }

  /** The number of the last record that is durable. */
  get sequence(): number {
    return this.#sequence
  }

  /**
   * Whether the current segment was deleted, moved or replaced by a copy. Writes to its open file still succeed, but
   * the next boot would not find them.
   */
  get isGone(): boolean {
    try {
      return statSync(this.#segment.path).ino !== this.#segment.inode
    } catch {
      return true // the next boot could not open the file either
    }
  }

  /**
   * Resolves with the record's size once the record is durable. Rejects only with a StoreError, after which the journal
   * must not be used any more.
   */
  async append(operations: readonly JournalOperation[]): Promise<number> {
    const { folder } = this.#options
    const sequence = this.#sequence + 1
    let record = encodeRecord({ sequence, operations }, this.#segment.salt)
    try {
      if (this.#at + record.length + endBytes > this.#segment.bytes) {
        await this.#rotate(record.length)
        record = encodeRecord({ sequence, operations }, this.#segment.salt)
      }
      await this.#segment.file.write(record, this.#at)
      if (!folder.isOurs)
        throw new StoreError(
          'fenced',
          'another process has taken over the journal of this node: only one process may own it, so stop this one',
        )
      if (!this.#isFoundByPath(record) && this.isGone)
        throw new StoreError('unavailable', `the journal in ${folder.path} is gone: put it back if it was moved, then restart this node`)
    } catch (error) {
      throw journalError(error, folder.path)
    }
    this.#at += record.length
    this.#sequence = sequence
    return record.length
  }

  async close(): Promise<void> {
    this.#segment.file.close()
    this.#demand = 'never'
    await this.#next.then(
      ({ file }) => file.close(),
      () => {},
    )
  }

  /**
   * Whether the file at the segment's path contains the record that was just written. If so, the segment is not
   * gone. This check is cheaper than `isGone`, which calls `stat`. Since Linux 6.13, a `stat` makes the next write
   * update the file's timestamps, which made a durable write about 40 µs slower on ext4.
   */
  #isFoundByPath(record: Bytes): boolean {
    try {
      return readAt(this.#segment.path, this.#at, headBytes).equals(record.subarray(0, headBytes))
    } catch {
      return false // `isGone` decides, because the process may only have run out of file descriptors
    }
  }

  /** Ends the current segment, and continues in one that has room for a record of this size. */
  async #rotate(recordBytes: number): Promise<void> {
    const { file, path, salt } = this.#segment
    this.#demand = 'now'
    // If preparing the next segment failed, try again. The failure may have happened hours ago, so its cause, such as a
    // full disk, may be gone by now.
    const prepared = await this.#next.catch(() => (this.#next = this.#begin(this.#number)))
    const isTooSmall = headerBytes + recordBytes + endBytes > prepared.bytes
    const next = isTooSmall ? await this.#begin(++this.#number, recordBytes) : prepared
    this.#demand = 'later'
    await file.write(encodeEnd(salt), this.#at)
    file.close()
    this.#options.onFilled(path, this.#sequence)
    if (isTooSmall) {
      prepared.file.close()
      this.#options.onFilled(prepared.path, this.#sequence)
    }
    this.#segment = next
    this.#at = headerBytes
    this.#next = this.#begin(++this.#number)
  }

  #begin(number: number, recordBytes?: number): Promise<OpenSegment> {
    const begun = this.#options.folder.begin({ ...headerOf(this.#options), number }, () => this.#demand, recordBytes)
    // Ignore a failure here. The write that needs this segment tries again, and rejects if that attempt fails too.
    begun.catch(() => {})
    return begun
  }
}

function headerOf({ journal, boot, startsAfter }: JournalWriterOptions): Omit<SegmentHeader, 'number' | 'bytes'> {
  return { journal, boot, startsAfter }
}

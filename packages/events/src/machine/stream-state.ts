import type { Expected, StreamMetadataState } from '@synod/event-record'
import type { RecentTerm } from '../read-side/postings-index.ts'
import { keepsEverything, type RetentionState } from '../retention/retention-state.ts'

const none: number[] = []

/**
 * The state of a stream: its number, its last revision, its retention, and which of its events are in the tail
 * (tail.ts).
 */
export class StreamState {
  readonly name: string
  /**
   * The stream's numeric id. Streams are numbered from 1, in the order of their first appends. 0 if nothing has been
   * appended yet.
   */
  number: number
  /** The last revision; -1 if there is no such stream. */
  revision: number
  /**
   * Determines which of the stream's events are hidden (visibility.ts). Retention can also be set for a stream that
   * does not exist yet.
   */
  retention: RetentionState
  /**
   * The object that collects the unflushed postings of the stream's category (postings-index.ts). It is cached here to
   * save a lookup for each event. After a flush, another object may have taken its place.
   */
  category: RecentTerm | undefined = undefined
  /**
   * The positions of the stream's newest events. The first `#dropped` of them have left the tail, and the rest are
   * still in it.
   */
  #recent = none
  #dropped = 0

  constructor(name: string, number = 0, revision = -1, retention: RetentionState = keepsEverything) {
    this.name = name
    this.number = number
    this.revision = revision
    this.retention = retention
  }

  get status(): StreamMetadataState['state'] {
    if (this.retention.isTombstoned) return 'tombstoned'
    if (this.revision < 0) return 'absent'
    return this.revision === this.retention.deletedRevision ? 'deleted' : 'open'
  }

  /** True if nothing can ever be appended to the stream again. */
  get isTombstoned(): boolean {
    return this.retention.isTombstoned
  }

  /** The last revision as callers see it: -1 if there is no such stream, or if it was deleted and not used since. */
  get actualRevision(): number {
    return this.revision === this.retention.deletedRevision ? -1 : this.revision
  }

  /**
   * Checks the expected revision of an append or a deletion. A deleted stream counts as nonexistent until it is used
   * again. But revision numbers continue after a deletion, so an append may also expect the revision that the stream
   * had when it was deleted.
   */
  isAsExpected(expected: Expected): boolean {
    switch (expected) {
      case 'any':
        return true
      case 'noStream':
        return this.actualRevision < 0
      case 'streamExists':
        return this.actualRevision >= 0
      default:
        return this.revision === (expected satisfies number)
    }
  }

  get recentCount(): number {
    return this.#recent.length - this.#dropped
  }

  /** The revision of the stream's oldest event in the tail, or `revision + 1` if the stream has no events there. */
  get firstRecentRevision(): number {
    return this.revision - this.recentCount + 1
  }

  /** Returns the position of a revision that is in the tail. */
  recentPosition(revision: number): number {
    const position = this.#recent[this.#recent.length - 1 - (this.revision - revision)]
    if (position === undefined || revision < this.firstRecentRevision)
      throw new RangeError(`revision ${revision} of ${this.name} is not in the tail`)
    return position
  }

  pushRecent(position: number): void {
    if (this.#recent === none) this.#recent = []
    this.#recent.push(position)
  }

  /** Called when this stream's oldest event in the tail is evicted. */
  dropRecent(): void {
    this.#dropped++
    if (this.#dropped === this.#recent.length) {
      this.#recent = none
      this.#dropped = 0
    } else if (this.#dropped >= 64 && this.#dropped * 2 > this.#recent.length) {
      this.#recent = this.#recent.slice(this.#dropped)
      this.#dropped = 0
    }
  }
}

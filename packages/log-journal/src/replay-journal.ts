/**
 * Copies records from the journal into the inner store if they are missing there. If the journal and the store do not
 * match, the result says why. In that case, acknowledged writes may be missing, and the node must not vote with this
 * store.
 */
import type { LogStore, Recovered, StoreOperation } from '@synod/log'
import { linkOperation, storedLink, type JournalLink } from './journal-link.ts'
import { hasRecords, isEndLost, journalRecords, type FoundSegment } from './recover-journal.ts'
import { RecoveredState } from './recovered-state.ts'
import type { SegmentHeader } from './segment-file.ts'
import { copyBytesMax } from './unsaved-operations.ts'

export interface Replayed {
  readonly recovered: Recovered
  /** The journal that the node continues to write to, or undefined if the node must begin a new one. */
  readonly link: JournalLink | undefined
}

const unknownJournal = 'its database does not know its journal: the database is an older copy, or a different database'

export async function replayJournal(store: LogStore, opened: Recovered, segments: readonly FoundSegment[]): Promise<Replayed> {
  const state = new RecoveredState(opened)
  // Do not replay into a store that was set back. The store stops reporting `setBack` after any write, so its first
  // write must be the one that records the node's new incarnation.
  if (opened.setBack !== undefined) return { recovered: state.recovered(), link: undefined }
  const link = storedLink(opened)
  if (link === undefined || 'offSince' in link) {
    // A journal gets no records until the store contains the journal's name. So if there are records but the store has
    // no journal name, the store has lost data. Records from before the journal was turned off do not count.
    const isUnknown = segments.some((segment) => segment.header.boot >= (link?.offSince ?? 0) && hasRecords(segment))
    return { recovered: state.recovered(isUnknown ? unknownJournal : undefined), link: undefined }
  }
  const own = segments.filter(({ header }) => header.journal === link.journal)
  if (own.length === 0)
    return { recovered: { ...state.recovered('the journal that belongs to its database is gone'), isJournalAbsent: true }, link: undefined }
  const replay = new Replay(store, state, link)
  // Check whether a later boot has replaced this journal with a new one. The files of the replaced journal may still
  // exist, because they have not been released yet.
  const { boot } = own.at(-1)!.header
  const isReplaced = segments.some((segment) => segment.header.boot > boot && hasRecords(segment))
  const why = (await replay.run(own)) ?? (isReplaced ? unknownJournal : undefined)
  const recovered = { ...state.recovered(why), ...(replay.isOutdated && { isJournalAbsent: true }) }
  return { recovered, link: why === undefined ? replay.link : undefined }
}

class Replay {
  readonly #store: LogStore
  readonly #state: RecoveredState
  #link: JournalLink
  #batch: StoreOperation[] = []
  #bytes = 0
  /** The number of the last record that the store has, or that was replayed. */
  #reached: number
  /**
   * True if the store has newer records than the journal. This journal may then be an old copy, and the current journal
   * may be elsewhere.
   */
  isOutdated = false

  constructor(store: LogStore, state: RecoveredState, link: JournalLink) {
    this.#store = store
    this.#state = state
    this.#link = link
    this.#reached = link.sequence
  }

  get link(): JournalLink {
    return this.#link
  }

  /**
   * Replays the journal into the store. If records are missing, resolves with a description of the loss. Even in that
   * case, the records before the gap are written to the store, because the state that `open` returns includes them.
   */
  async run(segments: readonly FoundSegment[]): Promise<string | undefined> {
    const why = await this.#replay(segments)
    if (this.#reached > this.#link.sequence) await this.#save()
    return why
  }

  async #replay(segments: readonly FoundSegment[]): Promise<string | undefined> {
    // Each boot continues after the last record of the previous boot. Every segment header contains the number of that
    // record, even if the segment has no records yet.
    let last = segments.at(-1)!.header.startsAfter
    let lastSegment: SegmentHeader | undefined
    for (const { sequence, operations, segment } of journalRecords(segments, this.#reached)) {
      last = Math.max(last, sequence)
      lastSegment = segment
      // @fault journal-not-replayed
      if (sequence <= this.#reached) continue
      // @fault damaged-journal-believed-gap
      if (sequence > this.#reached + 1) return describeGap(this.#reached + 1, sequence - 1)
      if (operations.some((operation) => operation.op === 'kept' && this.#state.decidedThrough(operation.epoch) < operation.to))
        return 'its database has lost slots that came from a peer'
      for (const operation of operations) if (operation.op !== 'kept') this.#add(operation)
      this.#reached = sequence
      if (this.#bytes >= copyBytesMax) await this.#save()
    }
    // @fault damaged-journal-believed-end
    if (last > this.#reached) return describeGap(this.#reached + 1, last)
    // @fault lost-file-of-the-journal-believed
    if (isEndLost(segments, lastSegment)) return `files of its journal after record ${last} are missing or too short`
    this.isOutdated = last < this.#link.sequence
    if (this.isOutdated) return `its journal ends at record ${last}, but its database has record ${this.#link.sequence}`
    return undefined
  }

  #add(operation: StoreOperation): void {
    this.#state.apply(operation)
    this.#batch.push(operation)
    this.#bytes += operation.op === 'slot' ? operation.entry.length + operation.header.length : 64
  }

  async #save(): Promise<void> {
    const link = { ...this.#link, sequence: this.#reached }
    await this.#store.write([...this.#batch, linkOperation(link)])
    this.#link = link
    this.#batch = []
    this.#bytes = 0
  }
}

function describeGap(from: number, to: number): string {
  return `records ${from} to ${to} of its journal are damaged, or its database is so old that the journal no longer has them`
}

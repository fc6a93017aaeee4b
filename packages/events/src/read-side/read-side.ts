/**
 * The interface of a read side, which is a node's index of applied events. It is updated after the events have been
 * acknowledged. It contains no payloads, only the slot, the offset and the length of each record in the log. A flush
 * need not be durable when it resolves, because a node repeats lost flushes from its log. But flushes must take effect
 * in order, and each must update the data and the mark (ReadSideMark) atomically.
 *
 * The whole read side can be rebuilt from the log only as long as nothing has been reclaimed (docs/reclaiming.md). So
 * before a piece of the log is reclaimed, the flushes that cover it are made durable (`sync`).
 *
 * Only the mark and the cells are ever updated in place. For example, a stream has no field for its last revision,
 * which would have to be updated. That revision is read from the stream's last event instead.
 */
import { recogniseByName, type Bytes } from '@synod/codec'
import type { MachineRestoration, MachineSnapshot, Slot } from '@synod/log'
import type { Term } from './terms.ts'

/**
 * How far the read side has got: everything up to this mark is flushed. If all fields are zero, nothing has been
 * flushed.
 */
export interface ReadSideMark {
  readonly slot: Slot
  /** The position of the last flushed event. */
  readonly position: number
  /** The number of streams. They are numbered from 1, in the order of their first events. */
  readonly streams: number
}

export interface StreamName {
  readonly number: number
  readonly name: string
}

export interface StreamRow extends StreamName {
  /** The revision of the last flushed event. */
  readonly revision: number
}

/** Where to find an event of a stream. */
export interface EventRow {
  readonly revision: number
  readonly position: number
  readonly slot: Slot
  /** Where the event's record is in the slot's entry, in bytes. */
  readonly offset: number
  readonly length: number
}

export interface LastEventQuestion {
  readonly streamNumber: number
  /** Events with a higher revision are ignored. */
  readonly revisionMax: number
}

/** A slot with events. */
export interface SlotRow {
  readonly slot: Slot
  /** The position of the slot's first event. */
  readonly firstPosition: number
  /** The number of events in the slot. */
  readonly count: number
  /** The encoded SlotIndex (slot-index.ts). It is opaque to the read side, and has its own checksum. */
  readonly index: Bytes
}

/** A slot to flush. Each array has one element per event in the slot. */
export interface SlotToFlush extends SlotRow {
  readonly streamNumbers: Uint32Array
  readonly revisions: Float64Array
  readonly offsets: Uint32Array
  readonly lengths: Uint32Array
}

export interface KeyRow {
  /** The sequence number of this idempotency key. Keys are numbered from 1, in log order. */
  readonly sequence: number
  readonly principal: string
  readonly key: string
  readonly digest: Bytes
  readonly answer: Bytes
}

/** The positions of the events that have a given term (terms.ts). A flush has one Postings for each distinct term. */
export interface Postings {
  readonly term: Term
  /** The positions, in ascending order. Never empty. */
  readonly positions: readonly number[]
}

export interface PostingsQuestion {
  readonly term: Term
  /** The range of positions to search. Both ends are inclusive. */
  readonly from: number
  readonly to: number
  readonly backward: boolean
  /**
   * How many positions are wanted. The answer may contain more. It contains fewer only if no further positions exist.
   */
  readonly limit: number
}

/**
 * A key-value pair that holds machine state other than streams and events. The last value written wins; null removes
 * the cell.
 */
export interface Cell {
  /** At most `cellKeyBytesMax` bytes long when encoded as UTF-8. */
  readonly key: string
  readonly value: Bytes | null
}

export const cellKeyBytesMax = 2100

/** The maximum number of positions that one call of `slotsAt` may ask for. */
export const slotsAtMax = 256

/** The maximum number of questions in one call of `postingsOf`. */
export const questionsMax = 1024

export interface Flush {
  /**
   * The mark that the read side must be at before this flush. If it is at another mark, the flush rejects with
   * `fenced`.
   */
  readonly from: ReadSideMark
  readonly to: ReadSideMark
  /** The new streams, in ascending order. Their numbers run from `from.streams + 1` to `to.streams`. */
  readonly streams: readonly StreamName[]
  /** The slots, in ascending order. The positions of their events run from `from.position + 1` to `to.position`. */
  readonly slots: readonly SlotToFlush[]
  /** The new idempotency keys, in ascending order of their sequence numbers. */
  readonly keys: readonly KeyRow[]
  /** Idempotency keys up to this sequence number are dropped; 0 drops none. */
  readonly keysDropped: number
  /** The postings for the positions from `from.position + 1` to `to.position`. Each term appears once. */
  readonly postings: readonly Postings[]
  /** The cells to write. Each key may appear only once. */
  readonly cells: readonly Cell[]
}

export interface ReadSide {
  /**
   * Opens the read side and takes ownership of it. Any other process that has it open will fail at its next flush. The
   * first call to `open` stores `settings`, and every later call must pass the same settings. Rejects with a
   * ReadSideError on failure. If a later read finds that the read side has failed permanently, the read side must call
   * `onFailure`. Otherwise an idle node, which does not flush, would keep running although it cannot read.
   */
  open(settings: string, onFailure?: (error: ReadSideError) => void): Promise<ReadSideMark>
  /**
   * A flush is atomic, and only one may run at a time. If a flush rejects, nothing more may be flushed, because the
   * failed flush may or may not have taken effect.
   */
  flush(batch: Flush): Promise<void>
  /** Makes all flushes that finished before this call durable. Absent if a flush is durable when it resolves. */
  sync?(): Promise<void>
  /** Looks up streams by name, and returns them in any order. Streams that do not exist are left out. */
  streamsNamed(names: readonly string[]): Promise<readonly StreamRow[]>
  /**
   * Looks up the names of streams by their numbers, and returns them in any order. Rejects with `damaged` if a stream
   * is missing.
   */
  streamsNumbered(numbers: readonly number[]): Promise<readonly StreamName[]>
  /**
   * Returns up to `limit` streams whose names begin with `prefix` and sort after `after`. Names are compared by their
   * UTF-8 bytes, and returned in ascending order.
   */
  streamsWith(prefix: string, after: string, limit: number): Promise<readonly StreamName[]>
  /**
   * For each question, returns the stream's last event up to `revisionMax`. All questions are answered in one round
   * trip, in the order given. Rejects with `damaged` if a stream has no such event.
   */
  lastEvents(questions: readonly LastEventQuestion[]): Promise<readonly EventRow[]>
  /**
   * Returns the stream's events with the revisions from `from` to `to` (inclusive), in ascending order. Rejects with
   * `damaged` if any of them is missing.
   */
  streamEvents(streamNumber: number, from: number, to: number): Promise<readonly EventRow[]>
  /**
   * Returns the slots that hold the positions from `from` to `to`, in ascending order. Rejects with `damaged` if the
   * slots do not cover that whole range.
   */
  slotsHolding(from: number, to: number): Promise<readonly SlotRow[]>
  /**
   * Returns the slots that hold these positions, in ascending order and without duplicates. Takes one round trip. The
   * positions must ascend, and there may be at most `slotsAtMax` of them. Rejects with `damaged` if any slot is
   * missing.
   */
  slotsAt(positions: readonly number[]): Promise<readonly SlotRow[]>
  /**
   * Returns up to `limit` slots in the range from `from` to `to` (inclusive), in ascending order. Slots without events
   * are skipped.
   */
  slots(from: Slot, to: Slot, limit: number): Promise<readonly SlotRow[]>
  /** Returns up to `limit` idempotency keys whose sequence numbers are greater than `above`, in ascending order. */
  keys(above: number, limit: number): Promise<readonly KeyRow[]>
  /**
   * Answers up to 1,024 questions in one round trip, in the order given. Each answer lists a term's positions within a
   * range, in ascending order. If `backward` is set, they are in descending order from the end of the range. An answer
   * has at least `limit` positions, or all of them if there are fewer.
   */
  postingsOf(questions: readonly PostingsQuestion[]): Promise<readonly (readonly number[])[]>
  /**
   * Returns the next page of the terms that have postings, in ascending order and without duplicates. The page begins
   * with the first term that sorts after `after`. The read side chooses the size of a page, but a page is empty only if
   * no term is left.
   */
  terms(after: string): Promise<readonly Term[]>
  /** Looks up cells by key, and returns them in any order. Cells that do not exist are left out. */
  cellsNamed(keys: readonly string[]): Promise<readonly Cell[]>
  /**
   * Returns up to `limit` cells whose keys begin with `prefix` and sort after `after`. Keys are compared by their UTF-8
   * bytes, and returned in ascending order.
   */
  cells(prefix: string, after: string, limit: number): Promise<readonly Cell[]>
  /**
   * Like `take` of MachineSnapshots in @synod/log. Saves the state as of the last flush, in pages that only the same
   * kind of read side understands. Flushes and reads continue in the meantime. The header must be made by
   * `snapshotHeader` (snapshot-header.ts). No page may begin with the byte 255, because that byte marks the pages that
   * hold encryption keys (subjects/tree-pages.ts). If `onPage` rejects, this method rejects with the same error.
   */
  takeSnapshot(onPage: (page: Bytes) => Promise<void>): Promise<MachineSnapshot>
  /**
   * Throws the error with which `restore` would refuse this header (`checkSnapshotHeader` in snapshot-header.ts). This
   * method is called before `open`, and must not access the storage.
   */
  checkSnapshot(header: Bytes, settings: string): void
  /**
   * Restores a snapshot, like `restore` of MachineSnapshots. Must be called before `open`. Until the restoration is
   * finished, `open` rejects with `incomplete`. If the snapshot is from a read side with different settings, this
   * method rejects with `other_settings` and changes nothing.
   */
  restore(name: string, header: Bytes, settings: string): Promise<MachineRestoration>
  /**
   * Returns the slot rows that a snapshot page contains, in any order. Most pages have none. Does not access the
   * storage.
   */
  slotsIn(page: Bytes): readonly SlotRow[]
  /**
   * Returns the read side's counters. Their names matter: the node's metrics look up some counters by name, and export
   * the rest with the name as a label.
   */
  counters(): Readonly<Record<string, number>>
  /** Closes the read side, but lets a running flush finish. Idempotent. */
  close(): Promise<void>
}

/** A read-side package exports its factory under the name `readSide`. */
export interface ReadSideFactory {
  /**
   * Creates a read side with the `options` from the config file. Throws a ReadSideError `invalid_options` if they are
   * invalid. The storage is not touched before `open`.
   *
   * `node` names the node and its cluster. A durable read side records the first node that calls `open` or `restore`.
   * For any other node, both methods must then reject with `other_node`, and leave the data unchanged. Otherwise, a
   * node with a copied config file would overwrite a read side that may be impossible to rebuild.
   */
  create(options: { readonly options?: unknown; readonly node?: string }): ReadSide
}

/** Tells an operator what to do about a damaged read side. This text is appended to error messages. */
export const rebuildHint =
  'stop this node, rename its read side (by default, the schema synod_events), and start the node to rebuild it. Keep the old one until the node is serving, because a rebuild is impossible if part of the log was reclaimed (docs/reclaiming.md)'

export class ReadSideError extends Error {
  static {
    recogniseByName(this, 'ReadSideError')
  }

  readonly code:
    | 'fenced'
    /** The storage has lost flushes that it had not synced. The node repeats them when it next starts. */
    | 'flushes_lost'
    | 'damaged'
    /** A snapshot is being restored here, and the restoration is not finished. */
    | 'incomplete'
    | 'unavailable'
    | 'closed'
    | 'invalid_options'
    | 'unsafe_settings'
    | 'other_settings'
    | 'other_node'
    | 'unknown_version'
  constructor(code: ReadSideError['code'], message: string, options?: ErrorOptions) {
    super(message, options)
    this.name = 'ReadSideError'
    this.code = code
  }
}

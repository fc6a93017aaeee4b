/**
 * The interface of a read side, which is a node's index of applied events. It is updated after the events have been
 * acknowledged. It contains no payloads, only the slot, the offset and the length of each record in the log. Since it
 * can be rebuilt from the log, a flush need not be durable when it resolves. But flushes must take effect as a whole
 * and in order, each together with its mark.
 *
 * Nothing is ever updated except the mark and the cells. For example, no field holds the last revision of a stream,
 * because that revision can be read from the stream's last event.
 */
import type { Bytes } from '@synod/codec'
import type { MachineRestoration, MachineSnapshot, Slot } from '@synod/log'
import type { Term } from './terms.ts'

/**
 * How far the read side has got: everything up to this mark is flushed. If all fields are zero, nothing has been
 * flushed.
 */
export interface ReadSideMark {
  readonly slot: Slot
  /** The last position. */
  readonly position: number
  /** Streams are numbered from 1 to this number, in the order of their first events. */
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
  /** Later events are ignored. */
  readonly revisionMax: number
}

/** A slot with events. */
export interface SlotRow {
  readonly slot: Slot
  /** The position of its first event. */
  readonly firstPosition: number
  /** How many events it has. */
  readonly count: number
  /** Opaque to the read side, with a checksum of its own (slot-index.ts). */
  readonly index: Bytes
}

/** A slot to flush. The arrays are indexed by event. */
export interface SlotToFlush extends SlotRow {
  readonly streamNumbers: Uint32Array
  readonly revisions: Float64Array
  readonly offsets: Uint32Array
  readonly lengths: Uint32Array
}

export interface KeyRow {
  /** Counted from 1, in log order. */
  readonly sequence: number
  readonly principal: string
  readonly key: string
  readonly digest: Bytes
  readonly answer: Bytes
}

/** The positions of events with a term (terms.ts). A flush has one of these for each different term. */
export interface Postings {
  readonly term: Term
  /** Ascending. There is at least one. */
  readonly positions: readonly number[]
}

export interface PostingsQuestion {
  readonly term: Term
  /** Both are inclusive. */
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
  /** Text of at most `cellKeyBytesMax` bytes as UTF-8. */
  readonly key: string
  readonly value: Bytes | null
}

export const cellKeyBytesMax = 2100

/** The maximum number of positions that one call of `slotsAt` may ask for. */
export const slotsAtMax = 256

export interface Flush {
  /** The mark that the read side must have. Otherwise the flush is refused as `fenced`. */
  readonly from: ReadSideMark
  readonly to: ReadSideMark
  /** The streams numbered from.streams + 1 to to.streams, ascending. */
  readonly streams: readonly StreamName[]
  /** Ascending. Their events have the positions from.position + 1 to to.position. */
  readonly slots: readonly SlotToFlush[]
  /** Ascending. */
  readonly keys: readonly KeyRow[]
  /** Idempotency keys up to this sequence number are forgotten; 0 forgets none. */
  readonly keysForgotten: number
  /** The postings of the positions from.position + 1 to to.position, each term once. */
  readonly postings: readonly Postings[]
  /** Each key may appear only once. */
  readonly cells: readonly Cell[]
}

export interface ReadSide {
  /**
   * Takes over the read side: any other process that has it open fails at its next flush. The first opening remembers
   * `settings`, and every later one must pass the same settings. Rejects with a ReadSideError.
   */
  open(settings: string): Promise<ReadSideMark>
  /**
   * A flush is atomic, and only one may run at a time. If a flush rejects, nothing more may be flushed, because it may
   * or may not have taken effect.
   */
  flush(batch: Flush): Promise<void>
  /** Makes all flushes that finished before this call durable. Absent if a flush is durable when it resolves. */
  sync?(): Promise<void>
  /** Returns those of the named streams that exist, in any order. */
  streamsNamed(names: readonly string[]): Promise<readonly StreamRow[]>
  /** Returns the names in any order. Rejects with `damaged` if one is missing. */
  streamsNumbered(numbers: readonly number[]): Promise<readonly StreamName[]>
  /**
   * Returns the streams whose name begins with the prefix and comes after `after` in the order of UTF-8 bytes,
   * ascending, but at most `limit`.
   */
  streamsWith(prefix: string, after: string, limit: number): Promise<readonly StreamName[]>
  /**
   * For each question, returns the stream's last event up to `revisionMax`. The answers are in the order of the
   * questions, and take one round trip. Rejects with `damaged` if a stream has none.
   */
  lastEvents(questions: readonly LastEventQuestion[]): Promise<readonly EventRow[]>
  /**
   * Returns the revisions from `from` to `to`, inclusive and ascending. Rejects with `damaged`
   * unless all of them are there.
   */
  streamEvents(streamNumber: number, from: number, to: number): Promise<readonly EventRow[]>
  /**
   * Returns the slots from the one that holds position `from` to the one that holds `to`, ascending.
   * Rejects with `damaged` unless they cover everything in between.
   */
  slotsHolding(from: number, to: number): Promise<readonly SlotRow[]>
  /**
   * Returns the slots that hold these positions, each slot once, ascending, in one round trip. The positions must
   * ascend, and there may be at most `slotsAtMax`. Rejects with `damaged` unless all are there.
   */
  slotsAt(positions: readonly number[]): Promise<readonly SlotRow[]>
  /** Returns the slots from `from` to `to` (inclusive) that have events, in ascending order, but at most `limit`. */
  slots(from: Slot, to: Slot, limit: number): Promise<readonly SlotRow[]>
  /** Returns the idempotency keys above this sequence number, ascending, but at most `limit`. */
  keys(above: number, limit: number): Promise<readonly KeyRow[]>
  /**
   * Answers up to 1,024 questions in one round trip, in the order of the questions. An answer lists positions of a term
   * within a range: in ascending order or, if `backward` is set, in descending order from the end of the range. It
   * lists at least `limit` positions, or all if there are fewer.
   */
  postingsOf(questions: readonly PostingsQuestion[]): Promise<readonly (readonly number[])[]>
  /** Returns those of the named cells that exist, in any order. */
  cellsNamed(keys: readonly string[]): Promise<readonly Cell[]>
  /**
   * Returns the cells whose key begins with the prefix and comes after `after` in the order of UTF-8 bytes,
   * ascending, but at most `limit`.
   */
  cells(prefix: string, after: string, limit: number): Promise<readonly Cell[]>
  /**
   * Like `take` of MachineSnapshots in @synod/log. Saves the state as of the last flush, in pages that only the same
   * kind of read side understands. Flushes and reads continue in the meantime. The header must be made by
   * `snapshotHeader` (snapshot-header.ts). No page may begin with the byte 255, which marks the pages with keys
   * (subjects/node-keys.ts).
   */
  takeSnapshot(onPage: (page: Bytes) => Promise<void>): Promise<MachineSnapshot>
  /**
   * Like `restore` of MachineSnapshots. Must come before `open`, which is refused as `incomplete` until the
   * restoration is finished. Rejects with `other_settings`, and changes nothing, if the snapshot is from a
   * read side with other settings.
   */
  restore(name: string, header: Bytes, settings: string): Promise<MachineRestoration>
  /**
   * Returns the slot rows that a snapshot page contains, in any order. Most pages have none. Does not access the
   * storage.
   */
  slotsIn(page: Bytes): readonly SlotRow[]
  /** The names of the counters become metric labels. */
  counters(): Readonly<Record<string, number>>
  /** Lets a running flush finish. Idempotent. */
  close(): Promise<void>
}

/** A read-side package exports its factory under the name `readSide`. */
export interface ReadSideFactory {
  readonly name: string
  /**
   * `options` are those from the config file. Throws a ReadSideError `invalid_options`. The storage is not touched
   * before `open`.
   */
  create(options: { readonly options?: unknown }): ReadSide
}

/** Says what an operator can do about damage. Error messages end with it. */
export const rebuildHint =
  "drop this node's read side: it is rebuilt from the log, as long as no part of the log was reclaimed (docs/reclaiming.md)"

export class ReadSideError extends Error {
  readonly code:
    | 'fenced'
    | 'damaged'
    /** A snapshot is being restored here, and the restoration is not finished. */
    | 'incomplete'
    | 'unavailable'
    | 'closed'
    | 'invalid_options'
    | 'other_settings'
    | 'unknown_version'
  constructor(code: ReadSideError['code'], message: string, options?: ErrorOptions) {
    super(message, options)
    this.name = 'ReadSideError'
    this.code = code
  }
}

/**
 * Writes applied slots to the read side, after their commands have been acknowledged. Only one transaction runs at a
 * time, and the next batch is collected in the meantime. The number of unflushed events is limited. Above three
 * quarters of the limit, `accepting` returns false. At the limit, applying further slots has to wait.
 *
 * A failed flush is not retried, because it is unknown whether it took effect. Instead, the node stops. The read side
 * stores a mark that records how far it has been flushed. After a restart, the slots after that mark are applied again.
 */
import { asError, type Bytes } from '@synod/codec'
import type { Slot } from '@synod/log'
import type { Scheduler } from '@synod/scheduler'
import { encodeCell, readCell } from '../read-side/cells.ts'
import type { EventMachineLimits } from './event-machine-limits.ts'
import type { PostingsIndex } from '../read-side/postings-index.ts'
import type { Cell, ReadSide, ReadSideMark, SlotToFlush, StreamName } from '../read-side/read-side.ts'
import type { EndedSlot } from './slot-builder.ts'
import type { StreamTable } from './stream-table.ts'
import { slotBytes, type Tail } from './tail.ts'

/**
 * If the applied slots contain nothing to flush, a flush still runs after this many slots, just to advance the read
 * side's mark. There is no need to do this often, because such slots cost next to nothing to apply again after a
 * restart.
 */
const idleSlots = 4096

/** The cell that holds the hash of the log up to the mark's slot. Every flush updates it. */
const hashCell = 'log-hash'

/** A slot, and the hash of the log up to that slot. */
interface LogPoint {
  readonly slot: Slot
  readonly hash: Bytes
}

interface AppliedSlot extends EndedSlot {
  /** The hash of the log up to this slot. */
  readonly hash: Bytes
  readonly streams: readonly StreamName[]
  /**
   * How many of the slot's terms are new. A term is new if it does not occur in any earlier event that is waiting for a
   * flush.
   */
  readonly terms: number
  /**
   * Idempotency keys up to this sequence number had been dropped by the end of the slot. The read side must not
   * delete any later keys, or commands would get different verdicts when they are applied again after a restart.
   */
  readonly keysDropped: number
}

/**
 * The maximum total size of the events that are applied but not flushed yet. This limit is enforced in the same way as
 * `unflushedEventsMax`.
 */
const unflushedBytesMax = 48 * 1024 * 1024

interface FlusherOptions {
  readonly readSide: ReadSide
  readonly tail: Tail
  readonly streams: StreamTable
  readonly postings: PostingsIndex
  readonly scheduler: Scheduler
  readonly limits: EventMachineLimits
  readonly onFailure: (error: Error) => void
}

export class Flusher {
  readonly #options: FlusherOptions
  #mark: ReadSideMark = { slot: 0, position: 0, streams: 0 }
  #hash: Bytes | undefined
  #applied: LogPoint = { slot: 0, hash: new Uint8Array(0) }
  #waiting: AppliedSlot[] = []
  /** The number of unflushed rows and bytes, including those that the running flush is writing. */
  #rows = 0
  #bytes = 0
  #rowsWaiting = 0
  #running: Promise<void> | undefined
  #cancelTimer: (() => void) | undefined
  #room: PromiseWithResolvers<void> | undefined
  #failure: Error | undefined
  #flushes = 0
  #rowsFlushed = 0

  constructor(options: FlusherOptions) {
    this.#options = options
  }

  get mark(): ReadSideMark {
    return this.#mark
  }

  /** The hash of the log up to the mark. Undefined if the read side has none. */
  get hash(): Bytes | undefined {
    return this.#hash
  }

  counters(): Readonly<Record<string, number>> {
    const { unflushedEventsMax } = this.#options.limits
    const waiting = { unflushedEvents: this.#rows, unflushedEventsMax, unflushedBytes: this.#bytes, unflushedBytesMax }
    return { flushes: this.#flushes, flushedEvents: this.#rowsFlushed, ...waiting }
  }

  async open(mark: ReadSideMark): Promise<void> {
    this.#mark = mark
    this.#hash = await readCell(this.#options.readSide, hashCell, (reader) => reader.bytes())
    this.#applied = { slot: mark.slot, hash: this.#hash ?? new Uint8Array(0) }
  }

  accepting(): boolean {
    const { unflushedEventsMax } = this.#options.limits
    return this.#failure === undefined && this.#rows * 4 <= unflushedEventsMax * 3 && this.#bytes * 4 <= unflushedBytesMax * 3
  }

  /**
   * Returns undefined if there is room for more unflushed events. Otherwise returns a promise that resolves once there
   * is room. The promise rejects if flushing has failed.
   */
  room(): Promise<void> | undefined {
    if (this.#failure !== undefined) return Promise.reject(this.#failure)
    const { unflushedEventsMax } = this.#options.limits
    if (this.#rows < unflushedEventsMax && this.#bytes < unflushedBytesMax) return undefined
    this.#start()
    this.#room ??= Promise.withResolvers<void>()
    return this.#room.promise
  }

  /** Must be called for every slot, in order. `applied` is given if there is something to flush. */
  onApplied(slot: Slot, hash: Bytes, applied?: AppliedSlot): void {
    this.#applied = { slot, hash }
    if (applied !== undefined) {
      this.#waiting.push(applied)
      this.#rows += rowsOf(applied)
      this.#rowsWaiting += rowsOf(applied)
      this.#bytes += slotBytes(applied.events)
    }
    if (this.#running !== undefined) return
    if (this.#rowsWaiting >= this.#options.limits.flushEventsMax || slot - this.#mark.slot >= idleSlots) this.#start()
    else if (this.#waiting.length > 0) this.#startLater()
  }

  /** Flushes everything that was applied before the call. Rejects if flushing has failed. */
  async drain(): Promise<void> {
    const through = this.#applied.slot
    while (this.#failure === undefined && this.#mark.slot < through) {
      this.#start()
      await this.#running
    }
    if (this.#failure !== undefined) throw this.#failure
  }

  /** Stops flushing for good. Only the first failure counts. */
  fail(error: Error): void {
    if (this.#failure !== undefined) return
    this.#failure = error
    this.#room?.reject(error)
    this.#room = undefined
    // @fault failed-flush-is-not-reported
    this.#options.onFailure(error)
  }

  #startLater(): void {
    const { scheduler, limits } = this.#options
    this.#cancelTimer ??= scheduler.at(scheduler.now() + limits.flushDelayMs, () => this.#start())
  }

  #start(): void {
    if (this.#running !== undefined || this.#failure !== undefined) return
    this.#cancelTimer?.()
    this.#cancelTimer = undefined
    this.#running = this.#flush().then(
      () => this.#onFlushed(),
      (error: unknown) => this.#onFailed(asError(error)),
    )
  }

  async #flush(): Promise<void> {
    const { readSide, tail, streams, postings } = this.#options
    const batch = this.#take()
    const last = batch.at(-1)
    const created = batch.flatMap((applied) => applied.streams)
    const from = this.#mark
    // @fault flush-claims-what-waits
    const { slot, hash } = this.#waiting.length === 0 || last === undefined ? this.#applied : { slot: last.events.slot, hash: last.hash }
    const to: ReadSideMark = {
      slot,
      position: batch.reduce((position, { events }) => position + events.offsets.length, from.position),
      streams: from.streams + created.length,
    }
    await readSide.flush({
      from,
      to,
      streams: created,
      slots: batch.filter(({ events }) => events.offsets.length > 0).map(slotToFlush),
      // @fault key-table-not-flushed
      keys: batch.flatMap((applied) => applied.keys),
      keysDropped: last?.keysDropped ?? 0,
      postings: postings.between(from.position + 1, to.position),
      cells: [...lastCells(batch), { key: hashCell, value: encodeCell((writer) => writer.bytes(hash)) }],
    })
    this.#mark = to
    this.#hash = hash
    for (const applied of batch) {
      this.#rows -= rowsOf(applied)
      this.#bytes -= slotBytes(applied.events)
    }
    this.#flushes++
    this.#rowsFlushed += to.position - from.position
    tail.flushed(to.position)
    streams.flushed(to)
    postings.flushed(to.position)
  }

  #take(): readonly AppliedSlot[] {
    let [rows, count] = [0, 0]
    for (const applied of this.#waiting) {
      if (rows >= this.#options.limits.flushEventsMax) break
      rows += rowsOf(applied)
      count++
    }
    this.#rowsWaiting -= rows
    return this.#waiting.splice(0, count)
  }

  #onFlushed(): void {
    this.#running = undefined
    this.#room?.resolve()
    this.#room = undefined
    if (this.#rowsWaiting >= this.#options.limits.flushEventsMax) this.#start()
    else if (this.#waiting.length > 0) this.#startLater()
  }

  #onFailed(error: Error): void {
    this.#running = undefined
    this.fail(error)
  }
}

/**
 * Estimates how many rows a slot adds to a transaction. Each event, idempotency key and cell counts as one row. New
 * terms add rows only beyond an allowance of two per event. For example, 10 events with 25 new terms count as 15 rows:
 * 10 for the events, and 5 for the terms.
 */
function rowsOf({ events, terms, keys, cells }: AppliedSlot): number {
  const count = events.offsets.length
  return Math.max(count, terms - count) + keys.length + cells.size
}

/** Returns the last value of each cell. */
function lastCells(batch: readonly AppliedSlot[]): readonly Cell[] {
  const last = new Map<string, Cell>()
  for (const { cells } of batch) for (const [key, cell] of cells) last.set(key, cell)
  return [...last.values()]
}

function slotToFlush({ events, index }: AppliedSlot): SlotToFlush {
  const { slot, firstPosition, streams, revisions, offsets, lengths } = events
  const count = offsets.length
  const streamNumbers = new Uint32Array(count)
  for (let event = 0; event < count; event++) streamNumbers[event] = streams[event]!.number
  return { slot, firstPosition, count, index, streamNumbers, revisions, offsets, lengths }
}

/**
 * The replicated state of one partition of a group. An event is called "open" if it still has to be delivered. There
 * are two kinds of open events: replayed events that have not been settled since the replay, and events after the
 * position `settled` that have not been settled individually.
 */
import { list, record, u53, type Bytes, text } from '@synod/codec'
import { decodeCell, encodeCell } from '../read-side/cells.ts'
import { keyShape, positionsShape, type Failure, type PartitionReport } from './group-command.ts'
import { groupFormat } from './group-format.ts'

export interface Parked {
  readonly attempts: number
  /** A hash of the event's partition key (`PartitionKey.name`). Later events with the same key are parked too. */
  readonly key: string
  readonly stream: string
  readonly revision: number
  /** The generation in which it was parked. */
  readonly generation: number
  readonly reason: string
}

export const parkedShape = record<Parked>({
  attempts: u53,
  key: keyShape,
  stream: text(),
  revision: u53,
  generation: u53,
  reason: text(),
})

/** The encoding of a map from positions to numbers, as a list of pairs. */
const entriesShape = list<readonly [number, number]>(
  { write: (writer, [position, value]) => writer.u53(position).u53(value), read: (reader) => [reader.u53(), reader.u53()] },
  16,
)

/** The group settings that a partition needs in order to apply a report. */
interface SettleRules {
  readonly generation: number
  readonly attemptsMax: number
  /** Returns true if the group has room to park one more event. */
  readonly hasRoom: () => boolean
}

/** A read-only view of a partition's state. */
export interface PartitionView {
  /** Every event up to this position is settled, except for those in `replayed`. */
  readonly settled: number
  /** The positions after `settled` whose events have been settled individually. */
  readonly above: ReadonlySet<number>
  /** How many deliveries of an open event have failed, by position. */
  readonly attempts: ReadonlyMap<number, number>
  /**
   * Maps the position of each replayed event that is still open to the generation that began with its replay. The map
   * is sorted by position.
   */
  readonly replayed: ReadonlyMap<number, number>
  /** The parked events by position, in no particular order. */
  readonly parked: ReadonlyMap<number, Parked>
  /** The event at which the partition has stopped, because the group had no room to park it. 0 if there is none. */
  readonly stoppedAt: number
  isOpen(position: number): boolean
}

export class PartitionState implements PartitionView {
  settled: number
  stoppedAt = 0
  readonly above = new Set<number>()
  readonly attempts = new Map<number, number>()
  replayed = new Map<number, number>()
  readonly parked = new Map<number, Parked>()
  /** The positions at which a parked event was added or removed since the partition was last written. */
  readonly changed = new Set<number>()

  constructor(settled: number) {
    this.settled = settled
  }

  /**
   * How many events count towards the group's `parkedMax`. A replayed event still counts until it is settled. This
   * reserves room in case it has to be parked again.
   */
  get parkedOrReplayed(): number {
    return this.parked.size + this.replayed.size
  }

  isOpen(position: number): boolean {
    return this.replayed.has(position) || (position > this.settled && !this.above.has(position))
  }

  /**
   * Applies a report. Returns false, and changes nothing, if the partition would have to track too many individual
   * positions. Applying the same report again changes nothing.
   */
  settle({ through, settled, failures }: PartitionReport, rules: SettleRules): boolean {
    const room = groupFormat.settledAboveMax
    let added = 0
    for (const position of settled) if (position > Math.max(through, this.settled) && !this.above.has(position)) added++
    const failed = failures.filter(({ position }) => this.isOpen(position))
    const firstFailures = failed.filter(({ position }) => !this.attempts.has(position)).length
    if (this.above.size + added + failed.length > room) return false
    // Every replayed event may have an entry in `attempts` too, so the limit is raised by the number of replayed
    // events. That number is at most `parkedMax`.
    if (this.attempts.size + firstFailures > 2 * room + this.replayed.size) return false
    for (const position of settled) this.#settle(position)
    for (const failure of failures) this.#fail(failure, rules)
    this.#raise(through)
    if (this.stoppedAt > 0 && !this.isOpen(this.stoppedAt)) this.stoppedAt = 0
    return true
  }

  /** Replays parked events. Each is delivered before the other events with the same key. */
  replay(positions: readonly number[], generation: number): void {
    for (const position of positions) {
      this.parked.delete(position)
      this.changed.add(position)
      this.replayed.set(position, generation)
    }
    this.replayed = new Map([...this.replayed].toSorted(([a], [b]) => a - b))
  }

  /** Encodes everything but the parked events. */
  encode(): Bytes {
    return encodeCell((writer) => {
      writer.u53(this.settled).u53(this.stoppedAt)
      positionsShape.write(writer, [...this.above])
      entriesShape.write(writer, [...this.attempts])
      entriesShape.write(writer, [...this.replayed])
    })
  }

  /** Throws a ReadSideError if the bytes cannot be decoded. */
  static decode(key: string, bytes: Bytes): PartitionState {
    return decodeCell(key, bytes, (reader) => {
      const state = new PartitionState(reader.u53())
      state.stoppedAt = reader.u53()
      for (const position of positionsShape.read(reader)) state.above.add(position)
      for (const [position, attempts] of entriesShape.read(reader)) state.attempts.set(position, attempts)
      for (const [position, generation] of entriesShape.read(reader)) state.replayed.set(position, generation)
      return state
    })
  }

  #settle(position: number): void {
    // Even a parked event can be settled: its consumer may acknowledge it late, or retention may hide it.
    // @fault settled-event-stays-parked
    if (this.parked.delete(position)) this.changed.add(position)
    if (!this.isOpen(position)) return
    this.attempts.delete(position)
    if (!this.replayed.delete(position)) this.above.add(position)
  }

  #fail({ position, attempt, key, stream, revision, parks, reason }: Failure, { generation, attemptsMax, hasRoom }: SettleRules): void {
    // The event has already been acknowledged or parked, so this failure report is a duplicate.
    if (!this.isOpen(position)) return
    const attempts = Math.max(attempt, this.attempts.get(position) ?? 0)
    if (attempts > 0) this.attempts.set(position, attempts)
    if (!parks && attempts < attemptsMax) return
    if (!this.replayed.has(position) && !hasRoom()) {
      if (this.stoppedAt === 0 || position < this.stoppedAt) this.stoppedAt = position
      return
    }
    this.#settle(position)
    this.parked.set(position, { attempts, key, stream, revision, generation, reason })
    this.changed.add(position)
  }

  /** Raises `settled`, but never beyond an event that is known to be open. */
  #raise(through: number): void {
    let to = through
    for (const position of this.attempts.keys())
      if (position > this.settled && position <= to && !this.replayed.has(position)) to = position - 1
    if (this.stoppedAt > 0 && this.stoppedAt <= to && this.isOpen(this.stoppedAt)) to = this.stoppedAt - 1
    if (to <= this.settled) return
    this.settled = to
    for (const position of this.above) if (position <= to) this.above.delete(position)
  }
}

/**
 * Derives retention time from the clocks that voters report in their ticks.
 *
 * Retention time advances in steps, and only monotonic clocks advance it. A voter measures the time since the last step
 * as the difference between the clock readings in two of its ticks, which must come from the same process. No time may
 * be counted twice, so the measurement must not begin before the last step. The measurement begins either at the
 * voter's tick that was counted in that step, or at a tick that the voter proposed after applying the step. The length
 * of a step is the longest time that at least n - f of the n voters have measured, where f = floor((n - 1) / 2). So f
 * wrong clocks cannot make a step too long, and f voters that were just started, paused or cut off cannot make it too
 * short. If a voter has measured more time than the length of the step, the excess is dropped. If the excess were
 * carried over to the next step, it would count towards the age of events that were appended only later.
 *
 * Each point in retention time is stored with a position. This is the last position that all voters in the step had
 * applied when they read their clocks. So the events up to that position really existed at that time, and retention
 * time never makes an event older than a correct clock would.
 *
 * The steps do not count periods in which no majority of the voters was ticking, for example during an outage or a
 * network partition. missed-time.ts handles those periods.
 */
import type { ByteReader, ByteWriter, NodeId } from '@synod/codec'
import type { Slot } from '@synod/log'
import { majorityValue, MissedTime, readMoment, writeMoment, type Missed, type Moment } from './missed-time.ts'
import type { Tick } from './tick-command.ts'

/**
 * While retention time is still 0, each voter's first tick counts as this much elapsed time. So retention time advances
 * as soon as a majority has ticked once, and the events that already exist begin to age.
 */
const firstStepMs = 1000

interface VoterReport {
  readonly nonce: number
  readonly flushed: Slot
  readonly clock: number
  readonly position: number
  /**
   * The clock reading at which the voter began to measure the next step. Undefined if no measurement is running. A
   * later tick from this voter can start one.
   */
  readonly from: number | undefined
}

export class VoterClocks {
  #now: Moment = { time: 0, position: 0 }
  /**
   * The latest report of each voter. Only the voters listed in the last tick are kept, so the map's size is bounded.
   */
  #reports = new Map<NodeId, VoterReport>()
  #voters: readonly NodeId[] = []
  readonly #missed = new MissedTime()

  get now(): Moment {
    return this.#now
  }

  get hasClaims(): boolean {
    return this.#missed.hasClaims
  }

  flushedByAll(): Slot {
    return this.#voters.length === 0 ? 0 : Math.min(...this.#voters.map((voter) => this.#reports.get(voter)?.flushed ?? 0))
  }

  /**
   * Applies a tick. Returns the missed time that the tick added to retention time (missed-time.ts), or undefined if
   * there was none.
   */
  apply(tick: Tick): Missed | undefined {
    const { node, voters, nonce, flushed, clock, position } = tick
    const before = this.#reports.get(node)
    // @fault late-tick-begins-a-step
    const begins = tick.time === this.#now.time ? clock : undefined
    const from = before?.nonce === nonce ? (before.from ?? begins) : begins
    this.#reports = new Map(
      [...this.#reports, [node, { nonce, flushed, clock, position, from }] as const].filter(([voter]) => voters.includes(voter)),
    )
    this.#voters = voters
    const last = this.#now
    this.#step()
    const missed = this.#missed.apply(tick, last, this.#now)
    if (missed === undefined) return undefined
    this.#now = { ...this.#now, time: this.#now.time + missed.ms }
    // All measurements start over, because they may include some of the missed time.
    for (const [voter, report] of this.#reports) this.#reports.set(voter, { ...report, from: undefined })
    return missed
  }

  write(writer: ByteWriter): void {
    writeMoment(writer, this.#now).u8(this.#reports.size)
    for (const [node, { nonce, flushed, clock, position, from }] of this.#reports) {
      writer
        .string(node)
        .u53(nonce)
        .u53(flushed)
        .u53(clock)
        .u53(position)
        .bool(from !== undefined)
      if (from !== undefined) writer.u53(from)
    }
    writer.u8(this.#voters.length)
    for (const voter of this.#voters) writer.string(voter)
    this.#missed.write(writer)
  }

  read(reader: ByteReader): void {
    this.#now = readMoment(reader)
    for (let left = reader.u8(); left > 0; left--) {
      const [node, nonce, flushed, clock, position] = [reader.string(), reader.u53(), reader.u53(), reader.u53(), reader.u53()]
      this.#reports.set(node, { nonce, flushed, clock, position, from: reader.bool() ? reader.u53() : undefined })
    }
    this.#voters = Array.from({ length: reader.u8() }, () => reader.string())
    this.#missed.read(reader)
  }

  #step(): void {
    const ms = majorityValue(this.#voters.map((voter) => this.#seen(voter)))
    if (ms <= 0) return
    const counted = this.#voters.filter((voter) => this.#seen(voter) >= ms)
    const position = Math.min(...counted.map((voter) => this.#reports.get(voter)?.position ?? 0))
    for (const [voter, report] of this.#reports)
      this.#reports.set(voter, {
        ...report,
        from: counted.includes(voter) ? /* @fault time-counted-that-few-saw */ report.clock : undefined,
      })
    this.#now = { time: this.#now.time + ms, position: Math.max(this.#now.position, position) }
  }

  /** Returns the time that the voter has measured since the last step. */
  #seen(voter: NodeId): number {
    const { clock = 0, from } = this.#reports.get(voter) ?? {}
    if (from === undefined) return 0
    return clock - from + (this.#now.time === 0 ? firstStepMs : 0)
  }
}

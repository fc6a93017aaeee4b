/**
 * Retention time (voter-clocks.ts) stands still unless a majority of the voters is ticking, so it misses outages such
 * as a power cut. The missed time is added afterwards. It counts towards the age of events that were appended before
 * the gap, but not towards the age of later events.
 *
 * If a majority of the processes kept running, as in a network partition, their monotonic clocks have measured the gap,
 * and the missed time is added immediately. Otherwise only wall clocks can tell how long the gap was. Since hiding an
 * event cannot be undone, wall clocks are only trusted under these rules:
 * - A restarted node makes a *claim* of missed time. For example, if its wall clock advanced by five hours while the
 *   node was down, and retention time by one hour, it claims four hours. Setting the clock forward while the process
 *   runs adds nothing to the claim, and setting it back reduces the claim.
 * - All claims are dropped if one node kept running throughout, and its monotonic clock shows no gap.
 * - If a majority of the voters makes a claim, the claim is accepted once their processes have run for a day. This
 *   trial period gives operators time to correct wrong clocks. If a node restarts, its one-day wait starts over,
 *   because its clock may have changed.
 * - A claim of more than a year is never accepted, because it comes from a clock that was not set at all.
 */
import type { ByteReader, ByteWriter, NodeId } from '@synod/codec'
import type { Tick } from './tick-command.ts'

export interface Moment {
  /** Retention time, in milliseconds. */
  readonly time: number
  /** The events up to this position existed at that time. */
  readonly position: number
}

export function writeMoment(writer: ByteWriter, { time, position }: Moment): ByteWriter {
  return writer.u53(time).u53(position)
}

export function readMoment(reader: ByteReader): Moment {
  return { time: reader.u53(), position: reader.u53() }
}

/* These limits affect which events are hidden, so they are the same on every node and never change. */
const minuteMs = 60_000
/**
 * Missed time is only added if it is at least this long. Smaller gaps are normal: ticks are up to a minute apart, and
 * the clocks of the nodes may also differ by a minute.
 */
const missedMsMin = 10 * minuteMs
const trialMs = 24 * 60 * minuteMs
/**
 * How much longer to wait for the remaining voters once a majority has completed the trial period (`trialMs`). If a
 * clock in that majority is behind, the remaining voters can then outvote it.
 */
const lateMsMax = 10 * minuteMs
const missedMsMax = 366 * trialMs

/** A period of missed time: `ms` milliseconds passed between the event at `position` and the next event. */
export interface Missed {
  readonly position: number
  readonly ms: number
}

interface Witness {
  readonly nonce: number
  /**
   * The readings of the monotonic clock at this process's first tick (`firstClock`) and at its latest tick (`clock`).
   */
  readonly firstClock: number
  readonly clock: number
  /**
   * Retention time as measured by this process alone. If this value is ahead of the cluster's retention time by less
   * than `missedMsMin`, it is reset to the cluster's time.
   */
  readonly time: number
  /** The last position that the node had applied before `time` ran ahead of retention time. */
  readonly position: number
  /** The smallest and the largest amount by which the wall clock of this process was ahead of `time`. */
  readonly aheadMin: number
  readonly aheadMax: number
  /**
   * How far the wall clock was ahead of `time` before the node was restarted. The missed time that the node claims
   * is measured from this value. Undefined if the node claims no missed time. That is the case if no claims are
   * pending, or if the node's process was already running at the time recorded in `#absence`.
   */
  readonly aheadBefore: number | undefined
}

export class MissedTime {
  /**
   * Each voter's report about its clocks. Only the voters listed in the last tick are kept, so the size of the map is
   * bounded.
   */
  #witnesses = new Map<NodeId, Witness>()
  /**
   * The point in retention time just before a restarted node's first tick. Claims of missed time (see the top of this
   * file) refer to the time after this point. Undefined if no claims are pending.
   */
  #absence: Moment | undefined

  get hasClaims(): boolean {
    return this.#absence !== undefined
  }

  /**
   * Applies a tick, and returns the missed time to add, if any. `last` is the retention time before the tick, and `now`
   * is the retention time after it.
   */
  apply(tick: Tick, last: Moment, now: Moment): Missed | undefined {
    const { node, voters } = tick
    const before = this.#witnesses.get(node)
    const witness = merge(tick, before, this.#absence !== undefined, now)
    this.#witnesses = new Map([...this.#witnesses, [node, witness] as const].filter(([voter]) => voters.includes(voter)))
    if (witness.aheadBefore !== undefined) this.#absence ??= last
    // The node that sent this tick has restarted. Before the restart, it had measured a gap that was never added to
    // retention time, so its claim now includes that gap. Events that were appended after the gap must not be aged by
    // it. So apply the claims only to the events before the gap.
    if (this.#absence !== undefined && before !== undefined && before.nonce !== tick.nonce && before.time > last.time)
      this.#absence = { ...this.#absence, position: Math.min(this.#absence.position, before.position) }
    const seen = this.#missing(voters, now, () => 0)
    if (seen !== undefined) return seen
    if (witness.aheadBefore === undefined && /* @fault corrected-clocks-taken-for-an-outage */ witness.time - now.time < missedMsMin)
      this.#endAbsence(0)
    return this.#takeClaims(voters, now)
  }

  write(writer: ByteWriter): void {
    writer.u8(this.#witnesses.size)
    for (const [node, { nonce, firstClock, clock, time, position, aheadMin, aheadMax, aheadBefore }] of this.#witnesses) {
      writeMoment(writer.string(node).u53(nonce).u53(firstClock).u53(clock), { time, position })
        .u53(aheadMin)
        .u53(aheadMax)
        .bool(aheadBefore !== undefined)
      if (aheadBefore !== undefined) writer.u53(aheadBefore)
    }
    writer.bool(this.#absence !== undefined)
    if (this.#absence !== undefined) writeMoment(writer, this.#absence)
  }

  read(reader: ByteReader): void {
    for (let left = reader.u8(); left > 0; left--) {
      const [node, nonce, firstClock, clock, moment] = [reader.string(), reader.u53(), reader.u53(), reader.u53(), readMoment(reader)]
      const [aheadMin, aheadMax, aheadBefore] = [reader.u53(), reader.u53(), reader.bool() ? reader.u53() : undefined]
      this.#witnesses.set(node, { ...moment, nonce, firstClock, clock, aheadMin, aheadMax, aheadBefore })
    }
    this.#absence = reader.bool() ? readMoment(reader) : undefined
  }

  #witnessesOf(voters: readonly NodeId[]): readonly Witness[] {
    return voters.flatMap((voter) => this.#witnesses.get(voter) ?? [])
  }

  #takeClaims(voters: readonly NodeId[], now: Moment): Missed | undefined {
    if (this.#absence === undefined) return undefined
    const began = this.#absence.time
    // A voter's clock only counts if the voter has ticked again since the end of the trial period (`trialMs`).
    const hasRun = ({ aheadBefore, clock, firstClock, time }: Witness, ms: number): boolean =>
      time >= began + ms && (aheadBefore === undefined || /* @fault second-outage-shortens-the-trial */ clock - firstClock >= ms)
    const known = this.#witnessesOf(voters)
    const countAfter = (ms: number): number => known.filter((witness) => hasRun(witness, ms)).length
    if (countAfter(trialMs) < voters.length && countAfter(trialMs + lateMsMax) <= voters.length / 2) return undefined
    const missed = this.#missing(voters, now, (witness) => (hasRun(witness, trialMs) ? claimOf(witness) : 0))
    this.#endAbsence(missed?.ms ?? 0)
    return missed
  }

  /**
   * Returns how far retention time has fallen behind, according to a majority of the voters. Each voter's value is the
   * time that it has measured, plus what `claimed` returns for it. Returns undefined if the result is below
   * `missedMsMin`.
   */
  #missing(voters: readonly NodeId[], { time }: Moment, claimed: (witness: Witness) => number): Missed | undefined {
    const known = this.#witnessesOf(voters)
    const ahead = known.map((witness) => ({ witness, ms: witness.time + claimed(witness) - time }))
    const absent = Array.from({ length: voters.length - known.length }, () => 0)
    const ms = majorityValue([...absent, ...ahead.map((one) => one.ms)])
    if (ms < missedMsMin) return undefined
    const positions = ahead.flatMap((one) => {
      if (one.ms < ms) return []
      return claimed(one.witness) > 0 ? (this.#absence?.position ?? 0) : one.witness.position
    })
    return { position: Math.min(...positions), ms }
  }

  /**
   * Drops all pending claims of missed time. `ms` is the amount that was just added to retention time. The wall clocks
   * of the restarted nodes are now less far ahead of retention time, so their `aheadMin` and `aheadMax` are reduced by
   * `ms`.
   */
  #endAbsence(ms: number): void {
    if (this.#absence === undefined) return
    this.#absence = undefined
    for (const [node, witness] of this.#witnesses) {
      if (witness.aheadBefore === undefined) continue
      const [aheadMin, aheadMax] = [Math.max(0, witness.aheadMin - ms), Math.max(0, witness.aheadMax - ms)]
      this.#witnesses.set(node, { ...witness, aheadMin, aheadMax, aheadBefore: undefined })
    }
  }
}

function merge({ nonce, clock, time, position, wall }: Tick, before: Witness | undefined, isAbsence: boolean, now: Moment): Witness {
  if (before?.nonce !== nonce) {
    const ahead = Math.max(0, wall - time)
    const witness = { nonce, firstClock: clock, clock, time, position, aheadMin: ahead, aheadMax: ahead }
    // This is the voter's first tick on record, so there is no earlier wall-clock reading to base a claim on. If other
    // voters have claims pending, give this voter a claim of 0. If its `aheadBefore` were undefined, it would count as
    // a node that kept running, and all claims would be dropped.
    if (before === undefined) return { ...witness, aheadBefore: isAbsence ? ahead : undefined }
    return { ...witness, aheadBefore: before.aheadMax - claimOf(before) }
  }
  const measured = Math.max(time, before.time + clock - before.clock)
  const isAhead = measured - now.time >= missedMsMin
  const own = isAhead ? { time: measured, position: before.position } : { time: Math.min(measured, now.time), position }
  const ahead = Math.max(0, wall - own.time)
  return { ...before, clock, ...own, aheadMin: Math.min(before.aheadMin, ahead), aheadMax: Math.max(before.aheadMax, ahead) }
}

function claimOf({ aheadMin, aheadBefore }: Witness): number {
  const ms = aheadBefore === undefined ? 0 : aheadMin - aheadBefore
  return ms > 0 && ms <= missedMsMax ? ms : 0
}

/**
 * Returns the largest value that at least n - f of the n voters have reached, where f = floor((n - 1) / 2). For
 * example, with three or five voters, this is the median. Even if f values are far too high, the result is no higher
 * than the highest correct value.
 */
export function majorityValue(values: readonly number[]): number {
  return /* @fault one-clock-moves-retention-time */ values.toSorted((a, b) => a - b)[Math.floor((values.length - 1) / 2)] ?? 0
}

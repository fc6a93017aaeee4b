/**
 * To enforce `maxAge`, this file finds the last position that existed at a given time on the retention clock. Here, a
 * tick is a pair (time, position). It says that all events up to that position existed at that time. The age of an
 * event is counted from the first tick that included it, so the event may outlive `maxAge` by the interval between two
 * ticks.
 *
 * The list of ticks covers years in bounded memory, because its resolution gets coarser in proportion to age (as in
 * exponential histograms: Datar, Gionis, Indyk, Motwani, "Maintaining Stream Statistics over Sliding Windows", 2002).
 * Level n holds at most one tick for each bucket of 2^n seconds. When a tick is more than `bucketsMax` buckets old, it
 * moves to the next level. If its bucket on that level already has a tick, the two are merged, keeping the earlier time
 * and the later position. A merge can only raise the position that is found for a given time. So an event may be hidden
 * early, by less than a thousandth of its age, but a hidden event never comes back. The list only depends on the ticks
 * and their order, so it is the same on every node.
 */
import { firstWhere } from '@synod/codec'

/**
 * The width of a bucket on the first level. This constant and the next two affect which events are hidden, so they are
 * the same on every node and never change.
 */
const retentionTickMs = 1000
/** How many buckets a level has. */
const bucketsMax = 2048
/** The maximum number of levels, which is enough to cover 2^53 milliseconds. */
const levelsMax = 44

/**
 * Called when the list of ticks changes. The tick at `time` now has this position, or was removed if `position` is
 * undefined.
 */
export type HorizonChange = (time: number, position: number | undefined) => void

interface KeptTick {
  time: number
  position: number
}

/** The maximum number of ticks that are kept: every level has at most `bucketsMax + 1`. */
export const retentionTicksMax = levelsMax * (bucketsMax + 1)

export class AgeHorizon {
  /** The ticks of each level, ascending. All ticks of a level are younger than those of the next level. */
  readonly #levels: KeptTick[][] = [[]]
  readonly #onChange: HorizonChange

  constructor(onChange: HorizonChange) {
    this.#onChange = onChange
  }

  get size(): number {
    return this.#levels.reduce((size, level) => size + level.length, 0)
  }

  /** The youngest tick; all zero if there is none. */
  get last(): Readonly<KeptTick> {
    return this.#levels[0]?.at(-1) ?? { time: 0, position: 0 }
  }

  /**
   * Adds a tick, unless it has the same position as the youngest tick, or falls in the same second. Times and positions
   * must not decrease from call to call.
   */
  add(time: number, position: number): void {
    const { last } = this
    if (position <= last.position || bucket(time, 0) <= bucket(last.time, 0)) return
    this.#levels[0]!.push({ time, position })
    this.#onChange(time, position)
    this.#age(time)
  }

  /**
   * Called when the node starts. Restores the ticks that were reported to `onChange` earlier. `kept` must be in
   * ascending order.
   */
  restore(kept: readonly { readonly time: number; readonly position: number }[]): void {
    const youngest = kept.at(-1)?.time ?? 0
    this.#levels.length = 0
    this.#levels.push([])
    for (const { time, position } of kept) {
      let level = 0
      while (level < levelsMax - 1 && isTooOld(time, youngest, level)) level++
      while (this.#levels.length <= level) this.#levels.push([])
      this.#levels[level]!.push({ time, position })
    }
  }

  /**
   * Inserts `ms` milliseconds of missed time (missed-time.ts) after the tick with this position. All later ticks are
   * shifted by that amount.
   */
  insert(position: number, ms: number): void {
    const kept = this.#levels.toReversed().flat()
    // Ticks are stored by their time. Move the youngest first, so that no tick overwrites one that still has to move.
    for (const tick of kept.toReversed()) {
      if (tick.position <= position) break
      this.#onChange(tick.time, undefined)
      tick.time += ms
      this.#onChange(tick.time, tick.position)
    }
    this.restore(kept)
  }

  /** Returns the last position that existed at this time, or 0 if none is known. */
  at(time: number): number {
    const level = this.#levels.find((kept) => kept.length > 0 && kept[0]!.time <= time)
    if (level === undefined) return 0
    return level[firstWhere(1, level.length, (at) => level[at]!.time > time) - 1]!.position
  }

  #age(now: number): void {
    for (let level = 0; level < levelsMax - 1; level++) {
      const kept = this.#levels[level]
      if (kept === undefined) return
      const stay = kept.findIndex(({ time }) => !isTooOld(time, now, level))
      if (stay === 0 || kept.length === 0) continue
      const gone = kept.splice(0, stay < 0 ? kept.length : stay)
      if (this.#levels.length === level + 1) this.#levels.push([])
      for (const tick of gone) this.#moveTo(this.#levels[level + 1]!, level + 1, tick)
    }
  }

  #moveTo(kept: KeptTick[], level: number, tick: KeptTick): void {
    const last = kept.at(-1)
    if (last === undefined || bucket(last.time, level) !== bucket(tick.time, level)) {
      kept.push(tick)
      return
    }
    last.position = tick.position
    this.#onChange(last.time, last.position)
    this.#onChange(tick.time, undefined)
  }
}

function bucket(time: number, level: number): number {
  return Math.floor(time / (retentionTickMs * 2 ** level))
}

function isTooOld(time: number, now: number, level: number): boolean {
  return bucket(now, level) - bucket(time, level) > bucketsMax
}

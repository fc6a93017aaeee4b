/**
 * The history of a simulated cluster (a `World`). A timeline can return to any exact point in time: it keeps copies of
 * the world (keyframes) at regular intervals, and reruns the cores from the last keyframe before that point. Changing
 * the world at an earlier time discards all history after that time.
 */
import type { World } from './world.ts'

const keyframeMs = 100
/**
 * The maximum number of saved copies of the world. A copy is saved every 100 ms and at every change, so the copies
 * cover up to 100 seconds of virtual time.
 */
const keyframesMax = 1_000

export class Timeline<M> {
  /** The saved copies of the world, in chronological order. If several have the same time, the last one is used. */
  readonly #keyframes: World<M>[]
  /** The world that was returned last. If possible, `at` runs this world forward instead of starting at a keyframe. */
  #current: World<M>
  #end: number

  constructor(start: World<M>) {
    this.#keyframes = [start]
    this.#current = start
    this.#end = start.now
  }

  /** The earliest time that is still kept. */
  get start(): number {
    return this.#keyframes[0]!.now
  }

  /** The latest time that has been reached. */
  get end(): number {
    return this.#end
  }

  /** Returns the world at this time, or at `start` if that is later. */
  at(time: number): World<M> {
    for (let last = this.#keyframes.at(-1)!; last.now + keyframeMs <= time; last = this.#keyframes.at(-1)!)
      this.#keep(later(last, last.now + keyframeMs))
    const before = this.#keyframes.findLast(({ now }) => now <= time) ?? this.#keyframes[0]!
    const from = this.#current.now >= before.now && this.#current.now <= time ? this.#current : before
    this.#current = time > from.now ? later(from, time) : from
    this.#end = Math.max(this.#end, this.#current.now)
    return this.#current
  }

  /**
   * Applies `change` to a copy of the world as it was at `time`, and discards all later history. Returns the changed
   * world.
   */
  change(time: number, change: (world: World<M>) => World<M>): World<M> {
    const changed = change(this.at(time).fork())
    while (this.#keyframes.length > 1 && this.#keyframes.at(-1)!.now > changed.now) this.#keyframes.pop()
    this.#keep(changed)
    this.#current = changed
    this.#end = changed.now
    return changed
  }

  #keep(world: World<M>): void {
    this.#keyframes.push(world)
    if (this.#keyframes.length > keyframesMax) this.#keyframes.shift()
  }
}

function later<M>(world: World<M>, time: number): World<M> {
  const copy = world.fork()
  copy.runTo(time)
  return copy
}

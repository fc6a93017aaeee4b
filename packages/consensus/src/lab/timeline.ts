/**
 * The history of a world. It can return to any exact point in time, because it keeps copies of the world at regular
 * intervals, and runs the cores again from there. A change in the past replaces everything that came after it.
 */
import type { World } from './world.ts'

const checkpointMs = 100
/** A copy is kept for every 100 ms and for every change, so this covers up to 100 seconds of virtual time. */
const checkpointsMax = 1_000

export class Timeline<M> {
  /** In chronological order. If several checkpoints have the same time, the last one is used. */
  readonly #checkpoints: World<M>[]
  /** The last world that was requested. If possible, a request for a later time continues from this world. */
  #current: World<M>
  #end: number

  constructor(start: World<M>) {
    this.#checkpoints = [start]
    this.#current = start
    this.#end = start.now
  }

  /** The earliest time that is still kept. */
  get start(): number {
    return this.#checkpoints[0]!.now
  }

  /** The latest time that has been reached. */
  get end(): number {
    return this.#end
  }

  /** Returns the world at this time, or at `start` if that is later. */
  at(time: number): World<M> {
    for (let last = this.#checkpoints.at(-1)!; last.now + checkpointMs <= time; last = this.#checkpoints.at(-1)!)
      this.#keep(later(last, last.now + checkpointMs))
    const before = this.#checkpoints.findLast(({ now }) => now <= time) ?? this.#checkpoints[0]!
    const from = this.#current.now >= before.now && this.#current.now <= time ? this.#current : before
    this.#current = time > from.now ? later(from, time) : from
    this.#end = Math.max(this.#end, this.#current.now)
    return this.#current
  }

  /** Changes a copy of the world at this time, and forgets everything that came later. Returns the changed world. */
  change(time: number, change: (world: World<M>) => World<M>): World<M> {
    const changed = change(this.at(time).fork())
    while (this.#checkpoints.length > 1 && this.#checkpoints.at(-1)!.now > changed.now) this.#checkpoints.pop()
    this.#keep(changed)
    this.#current = changed
    this.#end = changed.now
    return changed
  }

  #keep(world: World<M>): void {
    this.#checkpoints.push(world)
    if (this.#checkpoints.length > checkpointsMax) this.#checkpoints.shift()
  }
}

function later<M>(world: World<M>, time: number): World<M> {
  const copy = world.fork()
  copy.runTo(time)
  return copy
}

/**
 * One process of a node, with its clock and its turns of the event loop. The clock has its own offset and rate. While
 * the process is paused, no turns run, but its clock keeps going. The process can die at any point, even in the middle
 * of a turn. A dead process can still call its ports (the disk and the network), but the calls have no effect.
 */
import type { Scheduler } from '@synod/scheduler'
import type { World } from './world.ts'

export interface Clock {
  readonly offsetMs: number
  /** The speed of the clock relative to true time. At 1, the clock does not drift. */
  readonly rate: number
}

/** Prevents a timer from firing early because of rounding. */
const roundingMs = 1e-6

export class SimProcess implements Scheduler {
  readonly world: World
  /** The name of this process. For example, `n1/3` is the third process of node n1. */
  readonly name: string
  readonly #clock: Clock
  readonly #onDeath = new Set<() => void>()
  #isAlive = true
  #waiting: (() => void)[] | undefined
  #callsLeft = Infinity
  #callsAfterWrite: number | undefined
  #dieAtCall: () => void = () => {}

  constructor(world: World, name: string, clock: Clock) {
    this.world = world
    this.name = name
    this.#clock = clock
  }

  get isAlive(): boolean {
    return this.#isAlive
  }

  get isPaused(): boolean {
    return this.#waiting !== undefined
  }

  now(): number {
    return this.world.now * this.#clock.rate + this.#clock.offsetMs
  }

  at(time: number, run: () => void): () => void {
    return this.world.at((time - this.#clock.offsetMs) / this.#clock.rate + roundingMs, run, this)
  }

  defer(run: () => void): void {
    this.world.defer(run, this)
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => void this.world.after(ms, resolve, this))
  }

  /**
   * Returns true if the callback `run` may run now. If the process is paused, returns false and queues `run` until the
   * process resumes.
   */
  runsNowOrDefers(run: () => void): boolean {
    if (!this.#isAlive) return false
    if (this.#waiting === undefined) return true
    this.#waiting.push(run)
    return false
  }

  pause(): void {
    this.#waiting ??= []
  }

  resume(): void {
    const waiting = this.#waiting ?? []
    this.#waiting = undefined
    for (const run of waiting) this.world.defer(run, this)
  }

  /**
   * Counts the process's sends and writes from now on, and calls `die` when the count reaches `calls`. For example, if
   * `calls` is 3, the first two take effect and the third does not. This lets a process die in the middle of a turn:
   * between two sends, or between a write and a send.
   */
  dieAfterCalls(calls: number, die: () => void): void {
    this.#callsLeft = calls
    this.#dieAtCall = die
  }

  /**
   * Like `dieAfterCalls`, but the count begins with the next write. This lets the process die before that write is
   * synced, possibly after it has sent messages that refer to the write.
   */
  dieAfterWrite(calls: number, die: () => void): void {
    this.#callsAfterWrite = calls
    this.#dieAtCall = die
  }

  /** Cancels `dieAfterCalls` and `dieAfterWrite`. */
  cancelDeath(): void {
    this.#callsLeft = Infinity
    this.#callsAfterWrite = undefined
  }

  /**
   * Counts one call to a port. A port must call this before it sends or writes anything. If the result is false, the
   * process is dead, and the port must do nothing.
   */
  survivesCall(isWrite = false): boolean {
    if (!this.#isAlive) return false
    if (isWrite && this.#callsAfterWrite !== undefined) {
      this.#callsLeft = this.#callsAfterWrite
      this.#callsAfterWrite = undefined
    }
    if (--this.#callsLeft > 0) return true
    this.#callsLeft = Infinity
    this.#dieAtCall()
    return this.#isAlive
  }

  onDeath(listener: () => void): () => void {
    this.#onDeath.add(listener)
    return () => this.#onDeath.delete(listener)
  }

  die(): void {
    if (!this.#isAlive) return
    this.#isAlive = false
    this.#waiting = undefined
    for (const listener of this.#onDeath) listener()
    this.#onDeath.clear()
  }
}

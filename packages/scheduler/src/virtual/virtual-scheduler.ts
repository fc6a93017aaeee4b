/**
 * A scheduler in virtual time. Nothing really waits: the clock jumps to the next timer. So minutes pass in an instant,
 * and a run of many nodes in one process depends only on its seed.
 */
import type { Scheduler } from '../scheduler.ts'
import { TimerHeap, type Timed } from './timer-heap.ts'

interface Timer extends Timed {
  run: (() => void) | undefined
}

export class VirtualScheduler implements Scheduler {
  #now = 0
  #order = 0
  #deferred: (() => void)[] = []
  /** A cancelled timer stays in the heap until its time comes. */
  readonly #timers = new TimerHeap<Timer>()

  now(): number {
    return this.#now
  }

  at(time: number, run: () => void): () => void {
    const timer: Timer = { time: Math.max(time, this.#now), order: this.#order++, run }
    this.#timers.push(timer)
    return () => {
      timer.run = undefined
    }
  }

  defer(run: () => void): void {
    this.#deferred.push(run)
  }

  /**
   * Runs deferred calls and timers until the condition holds. Promises settle in between. Returns false if `forMs` of
   * virtual time passed first, or if nothing was left to run.
   */
  async runUntil(condition: () => boolean, forMs: number): Promise<boolean> {
    const deadline = this.#now + forMs
    for (;;) {
      await settlePromises()
      if (condition()) return true
      if (this.#deferred.length > 0) {
        const turn = this.#deferred
        this.#deferred = []
        for (const run of turn) run()
        continue
      }
      const timer = this.#timers.next
      if (timer === undefined) return false
      if (timer.time > deadline) {
        this.#now = Math.max(this.#now, deadline)
        return false
      }
      this.#timers.pop()
      if (timer.run === undefined) continue
      this.#now = Math.max(this.#now, timer.time)
      timer.run()
    }
  }

  /** Lets this much virtual time pass. The clock stops earlier if nothing is left to run. */
  async run(forMs: number): Promise<void> {
    await this.runUntil(() => false, forMs)
  }
}

/** Waits for a real turn of the event loop. After that, everything that was waiting only for promises has run. */
function settlePromises(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve))
}

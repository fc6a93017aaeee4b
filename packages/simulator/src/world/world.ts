/**
 * Virtual time for many simulated processes in one real process. No real time is spent waiting: the clock jumps to the
 * next timer. Each simulated turn runs one task and then all pending promise callbacks, without a real turn of the
 * event loop. This works because a `nextTick` that is scheduled from a microtask waits until the microtask queue is
 * empty. A simulated turn takes about a microsecond, which is much less than a real turn with `setImmediate` takes.
 *
 * Tasks that belong to a process of a node run only while that process is alive. While the process is paused,
 * its tasks are queued in order.
 */
import { asError } from '@synod/codec'
import { TimerHeap, type Timed } from '@synod/scheduler/virtual'
import type { SimProcess } from './sim-process.ts'

interface Timer extends Timed {
  readonly simProcess: SimProcess | undefined
  run: (() => void) | undefined
}

/**
 * After this many simulated turns, the world yields to the real event loop, so that progress messages and signals are
 * handled.
 */
const turnsPerYield = 20_000

/** Used to queue microtasks: `resolved.then` is much faster than Node's `queueMicrotask`. */
const resolved = Promise.resolve()

export class World {
  #now = 0
  #order = 0
  #stamp = 0
  #turns = 0
  readonly #timers = new TimerHeap<Timer>()
  #deferred: { readonly simProcess: SimProcess | undefined; readonly run: () => void }[] = []
  #deferredAt = 0
  readonly #requests = new Set<AbortController>()
  /**
   * Called when a task throws an uncaught error, which would end a real process. `simProcess` is the simulated process
   * that the task belongs to, if any.
   */
  onCrash: (simProcess: SimProcess | undefined, error: unknown) => void = (_, error) => {
    throw error
  }

  /** Milliseconds since the start of the run. */
  get now(): number {
    return this.#now
  }

  get turns(): number {
    return this.#turns
  }

  /** The last value of `stamp()`. */
  get stamped(): number {
    return this.#stamp
  }

  /**
   * Returns the next number of a counter. Histories use these numbers to order events, even those at the same virtual
   * time.
   */
  stamp(): number {
    return ++this.#stamp
  }

  at(time: number, run: () => void, simProcess?: SimProcess): () => void {
    const timer: Timer = { time: Math.max(time, this.#now), order: this.#order++, simProcess, run }
    this.#timers.push(timer)
    return () => {
      timer.run = undefined
    }
  }

  after(ms: number, run: () => void, simProcess?: SimProcess): () => void {
    return this.at(this.#now + ms, run, simProcess)
  }

  /** Runs the task at the current virtual time, after the tasks that were deferred before it. */
  defer(run: () => void, simProcess?: SimProcess): void {
    this.#deferred.push({ simProcess, run })
  }

  /**
   * Returns an AbortController for a request to a node. Pass it to `forget` when the node has answered. A node that
   * dies never answers, so `end` aborts the remaining requests. Otherwise, their signals and listeners would stay in
   * memory after the run.
   */
  request(): AbortController {
    const aborting = new AbortController()
    this.#requests.add(aborting)
    return aborting
  }

  forget(request: AbortController): void {
    this.#requests.delete(request)
  }

  /** Ends the run. Aborts the requests that are still open, and lets the promises that were waiting for them settle. */
  async end(): Promise<void> {
    for (const request of this.#requests) request.abort('the run has ended')
    await new Promise((resolve) => setImmediate(resolve))
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => void this.after(ms, resolve))
  }

  /**
   * Runs the simulation until the condition holds, and then returns true. Returns false after `forMs`, or if nothing is
   * left to run.
   */
  runUntil(condition: () => boolean, forMs: number): Promise<boolean> {
    const deadline = this.#now + forMs
    return new Promise((resolve, reject) => {
      let turns = 0
      const turn = (): void => {
        try {
          if (condition()) return resolve(true)
          if (!this.#runNext(deadline)) return resolve(false)
        } catch (error) {
          return reject(asError(error))
        }
        if (++turns % turnsPerYield === 0) setImmediate(turn)
        else void resolved.then(whenSettled)
      }
      const whenSettled = (): void => process.nextTick(turn)
      void resolved.then(whenSettled)
    })
  }

  #runNext(deadline: number): boolean {
    const deferred = this.#deferred[this.#deferredAt]
    if (deferred !== undefined) {
      if (++this.#deferredAt === this.#deferred.length) {
        this.#deferred = []
        this.#deferredAt = 0
      }
      this.#run(deferred.run, deferred.simProcess)
      return true
    }
    for (;;) {
      const timer = this.#timers.next
      if (timer === undefined || timer.time > deadline) {
        this.#now = Math.max(this.#now, deadline)
        return false
      }
      this.#timers.pop()
      if (timer.run === undefined) continue
      this.#now = timer.time
      this.#run(timer.run, timer.simProcess)
      return true
    }
  }

  #run(run: () => void, simProcess: SimProcess | undefined): void {
    if (simProcess !== undefined && !simProcess.runsNowOrDefers(run)) return
    this.#turns++
    try {
      run()
    } catch (error) {
      this.onCrash(simProcess, error)
    }
  }
}

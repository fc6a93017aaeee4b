import type { Scheduler } from '@synod/scheduler'
import { abortedInQueue } from './event-store-error.ts'

/** A job that begins within this time has at least a second left, because requests time out after 3.5 s by default. */
const lateMs = 2500

/**
 * Limits the number of jobs that run at the same time. Further jobs wait, and begin in the order of their arrival.
 *
 * A job that has waited for `lateMs` is late, and begins only if all waiting jobs are late. Otherwise, in a lasting
 * overload, every job would begin just before its deadline, and none would finish.
 */
export class Semaphore {
  readonly #scheduler: Scheduler
  /** The waiting jobs, each with the time at which it becomes late. `release` moves the late ones to `#late`. */
  readonly #waiting = new Map<() => void, number>()
  readonly #late = new Set<() => void>()
  #free: number

  constructor(scheduler: Scheduler, jobsMax: number) {
    this.#scheduler = scheduler
    this.#free = jobsMax
  }

  /** Runs the job between `acquire` and `release`. */
  async run<T>(job: () => Promise<T>, signal: AbortSignal | undefined): Promise<T> {
    await this.acquire(signal)
    try {
      return await job()
    } finally {
      this.release()
    }
  }

  /**
   * Waits for a permit, which the caller must release. If no permit is free and the signal aborts, rejects with an
   * EventStoreError `aborted`.
   */
  async acquire(signal: AbortSignal | undefined): Promise<void> {
    if (this.tryAcquire()) return
    if (signal?.aborted === true) throw abortedInQueue()
    const { promise, resolve, reject } = Promise.withResolvers<void>()
    const leave = (): void => {
      if (this.#remove(resolve)) reject(abortedInQueue())
    }
    this.#waiting.set(resolve, this.#scheduler.now() + lateMs)
    signal?.addEventListener('abort', leave)
    await promise.finally(() => signal?.removeEventListener('abort', leave))
  }

  /** Takes a permit and returns true, unless none is free. */
  tryAcquire(): boolean {
    if (this.#free === 0) return false
    this.#free--
    return true
  }

  release(): void {
    const next = this.#next()
    if (next === undefined) return void this.#free++
    this.#remove(next)
    // The next job begins in a later turn of the event loop, because a job that needs no I/O may never yield.
    this.#scheduler.defer(next)
  }

  #next(): (() => void) | undefined {
    for (const [job, lateAt] of this.#waiting) {
      if (this.#scheduler.now() < lateAt) return job
      this.#waiting.delete(job)
      this.#late.add(job)
    }
    return this.#late.values().next().value
  }

  #remove(job: () => void): boolean {
    return this.#waiting.delete(job) || this.#late.delete(job)
  }
}

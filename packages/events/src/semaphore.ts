import type { Scheduler } from '@synod/scheduler'
import { abortedInQueue } from './event-store-error.ts'

/**
 * A job is late once it has waited this long. This is one second less than the default timeout of a node's requests.
 */
const lateMs = 2500

interface WaitingJob {
  readonly weight: number
  readonly lateAt: number
  readonly begin: () => void
}

/**
 * Limits the jobs that run at the same time. Each job has a weight, which is 1 by default. While the running jobs weigh
 * `weightMax` or more, further jobs wait. They begin in the order of their arrival.
 *
 * However, a job that has waited for `lateMs` is *late*, and goes behind all jobs that are not. Without this rule,
 * sustained overload would make every job begin just before its deadline, and none would finish. A job without a
 * signal has no deadline, so it is never late.
 */
export class Semaphore {
  readonly #scheduler: Scheduler
  readonly #waiting = new Set<WaitingJob>()
  readonly #late = new Set<WaitingJob>()
  #free: number

  constructor(scheduler: Scheduler, weightMax: number) {
    this.#scheduler = scheduler
    this.#free = weightMax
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
   * Waits for a permit, which the caller must release with the same weight. If no permit is free and the signal aborts,
   * rejects with an EventStoreError `aborted`.
   */
  async acquire(signal: AbortSignal | undefined, weight = 1): Promise<void> {
    if (this.tryAcquire(weight)) return
    if (signal?.aborted === true) throw abortedInQueue()
    const { promise, resolve, reject } = Promise.withResolvers<void>()
    const job = { weight, lateAt: signal === undefined ? Infinity : this.#scheduler.now() + lateMs, begin: resolve }
    const leave = (): void => {
      if (this.#remove(job)) reject(abortedInQueue())
    }
    this.#waiting.add(job)
    signal?.addEventListener('abort', leave)
    await promise.finally(() => signal?.removeEventListener('abort', leave))
  }

  /** Takes a permit and returns true, unless none is free. */
  tryAcquire(weight = 1): boolean {
    if (this.#free <= 0) return false
    this.#free -= weight
    return true
  }

  release(weight = 1): void {
    this.#free += weight
    for (let job = this.#next(); job !== undefined && this.tryAcquire(job.weight); job = this.#next()) {
      this.#remove(job)
      // The job begins in a later turn of the event loop, because a job that needs no I/O may never yield.
      this.#scheduler.defer(job.begin)
    }
  }

  #next(): WaitingJob | undefined {
    for (const job of this.#waiting) {
      if (this.#scheduler.now() < job.lateAt) return job
      this.#waiting.delete(job)
      this.#late.add(job)
    }
    return this.#late.values().next().value
  }

  #remove(job: WaitingJob): boolean {
    return this.#waiting.delete(job) || this.#late.delete(job)
  }
}

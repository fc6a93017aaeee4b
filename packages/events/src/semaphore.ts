import type { Scheduler } from '@synod/scheduler'
import { abortedInQueue } from './event-store-error.ts'

/** Limits the number of jobs that run at the same time. Further jobs wait, and begin in the order of their arrival. */
export class Semaphore {
  readonly #scheduler: Scheduler
  readonly #waiting = new Set<() => void>()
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
      if (this.#waiting.delete(resolve)) reject(abortedInQueue())
    }
    this.#waiting.add(resolve)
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
    const [next] = this.#waiting
    if (next === undefined) return void this.#free++
    this.#waiting.delete(next)
    // The next job begins in a later turn of the event loop, because a job that needs no I/O may never yield.
    this.#scheduler.defer(next)
  }
}

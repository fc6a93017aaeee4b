import type { Scheduler } from '@synod/scheduler'

/** Limits the number of jobs that run at the same time. Further jobs wait, and begin in the order of their arrival. */
export class Semaphore {
  readonly #scheduler: Scheduler
  readonly #waiting: (() => void)[] = []
  #free: number

  constructor(scheduler: Scheduler, jobsMax: number) {
    this.#scheduler = scheduler
    this.#free = jobsMax
  }

  async run<T>(job: () => Promise<T>): Promise<T> {
    if (this.#free > 0) this.#free--
    else await new Promise<void>((resolve) => this.#waiting.push(resolve))
    try {
      return await job()
    } finally {
      const next = this.#waiting.shift()
      // The next job begins in a later turn of the event loop, because a job that needs no I/O may never yield.
      if (next === undefined) this.#free++
      else this.#scheduler.defer(next)
    }
  }
}

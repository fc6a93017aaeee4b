/** Runs jobs one at a time, in the order in which they were added. A job that fails does not stop the later ones. */
export class JobQueue {
  #last: Promise<void> = Promise.resolve()

  /** Runs the job after all earlier jobs have ended. The caller gets its result, and has to handle its error. */
  run<T>(job: () => Promise<T>): Promise<T> {
    const running = this.#last.then(job)
    // `#last` ignores the error, so that later jobs still run. It also ignores the result, so that the queue does not
    // keep a large value in memory.
    this.#last = running.then(ignore, ignore)
    return running
  }

  /** Resolves when all jobs that were added before this call have ended. It never rejects. */
  settled(): Promise<void> {
    return this.#last
  }
}

function ignore(): void {}

/**
 * Limits the reads that run at the same time. If hundreds of large reads shared the processor, they would pause the
 * node, and they could all time out. Small reads could all time out too if they piled up in the database's queue
 * (docs/decisions/0086). Small reads from memory need no permit.
 */
import type { Scheduler } from '@synod/scheduler'
import { Semaphore } from '../semaphore.ts'

const largeReadsAtOnceMax = 16
/** A read is large if it costs more than this. The unit is the cost of one small event. */
const smallReadCostMax = 256
/**
 * Limits the total cost of the small reads that use the database at the same time. Each read is charged the cost that
 * it has run up when it first calls `beforeDatabase`. That cost excludes the size of its records, which is not known
 * yet.
 */
const databaseCostMax = 4096
/** The extra cost of a small read's database queries. It counts towards `databaseCostMax`. */
const queryCost = 8
/**
 * After this time, a read gives up its permit and continues without one. Otherwise, a few reads that wait for the
 * database or for a repair would block all others.
 */
const permitMs = 500

/** Interrupts a read that has to wait. The error is shared, because creating a stack trace is slow. */
const noPermit = new Error('all permits for reads are in use')

/** A read reports its work by calling these functions. The first two throw if the read has to wait. */
export interface ReadMeter {
  /** Adds to the read's cost. Locating an event costs 1, and so does loading a KiB of records. */
  readonly charge: (cost: number) => void
  /** Called before the read locates events that are no longer in memory. */
  readonly beforeDatabase: () => void
  /**
   * Called before the read waits for a repair. A small read then gives up its permit, because it holds little memory.
   */
  readonly onRepair: () => void
}

interface Permit {
  readonly semaphore: Semaphore
  readonly weight: number
}

export class ReadPermits {
  readonly #scheduler: Scheduler
  readonly #large: Permit
  readonly #database: Semaphore

  constructor(scheduler: Scheduler) {
    this.#scheduler = scheduler
    this.#large = { semaphore: new Semaphore(scheduler, largeReadsAtOnceMax), weight: 1 }
    this.#database = new Semaphore(scheduler, databaseCostMax)
  }

  /**
   * Runs a read. If the read turns out to need a permit and none is free, it is interrupted, and starts again once it
   * has the permit. So a waiting read holds no events in memory, and does not continue with an outdated range. A read
   * holds at most one permit, because the permit for a large read also covers the database.
   */
  async run<T>(read: (meter: ReadMeter) => Promise<T>, signal: AbortSignal | undefined): Promise<T> {
    let total = 0
    let needed: Permit | undefined
    let release: (() => void) | undefined
    const take = (permit: Permit): void => {
      release?.()
      needed = permit
      if (!permit.semaphore.tryAcquire(permit.weight)) throw noPermit
      release = this.#hold(permit)
    }
    const meter: ReadMeter = {
      charge: (cost) => {
        total += cost
        if (total > smallReadCostMax && needed !== this.#large) take(this.#large)
      },
      beforeDatabase: () => {
        if (needed === undefined) take({ semaphore: this.#database, weight: Math.ceil(total) + queryCost })
      },
      onRepair: () => {
        if (needed !== this.#large) release?.()
      },
    }
    for (;;) {
      try {
        return await read(meter)
      } catch (error) {
        if (error !== noPermit || needed === undefined) throw error
      } finally {
        release?.()
      }
      await needed.semaphore.acquire(signal, needed.weight)
      release = this.#hold(needed)
      total = 0
    }
  }

  /** Holds an acquired permit until the returned function is called, but for at most `permitMs`. */
  #hold({ semaphore, weight }: Permit): () => void {
    let isHeld = true
    const release = (): void => {
      cancel()
      if (isHeld) semaphore.release(weight)
      isHeld = false
    }
    const cancel = this.#scheduler.at(this.#scheduler.now() + permitMs, release)
    return release
  }
}

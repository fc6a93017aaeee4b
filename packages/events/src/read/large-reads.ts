/**
 * Limits the number of large reads that run at the same time. If hundreds of them shared the processor, they would
 * pause the node, and they could all time out (docs/decisions/0086).
 */
import type { Scheduler } from '@synod/scheduler'
import { Semaphore } from '../semaphore.ts'

const largeReadsAtOnceMax = 16
/** A read is large if it costs more than this. The unit is the cost of one small event. */
const smallReadCostMax = 256
/**
 * After this time, a read gives up its permit and continues without one. Otherwise, a few reads that wait for the
 * database or for a repair would block all other large reads.
 */
const permitMs = 500

/** Interrupts a read that has to wait. The error is shared, because creating a stack trace is slow. */
const noPermit = new Error('all permits for large reads are in use')

export class LargeReads {
  readonly #scheduler: Scheduler
  readonly #permits: Semaphore

  constructor(scheduler: Scheduler) {
    this.#scheduler = scheduler
    this.#permits = new Semaphore(scheduler, largeReadsAtOnceMax)
  }

  /**
   * Runs a read, which reports the cost of its work by calling `charge`. If the read turns out to be large and no
   * permit is free, `charge` throws. The read then starts again once it has a permit. So a waiting read holds no events
   * in memory, and does not continue with an outdated range.
   */
  async run<T>(read: (charge: (cost: number) => void) => Promise<T>, signal: AbortSignal | undefined): Promise<T> {
    let total = 0
    let release: (() => void) | undefined
    const charge = (cost: number): void => {
      total += cost
      if (total <= smallReadCostMax || release !== undefined) return
      if (!this.#permits.tryAcquire()) throw noPermit
      release = this.#hold()
    }
    try {
      return await read(charge)
    } catch (error) {
      if (error !== noPermit) throw error
      await this.#permits.acquire(signal)
      release = this.#hold()
      return await read(charge)
    } finally {
      release?.()
    }
  }

  /** Holds an acquired permit until the returned function is called, but for at most `permitMs`. */
  #hold(): () => void {
    let isHeld = true
    const release = (): void => {
      cancel()
      if (isHeld) this.#permits.release()
      isHeld = false
    }
    const cancel = this.#scheduler.at(this.#scheduler.now() + permitMs, release)
    return release
  }
}

/**
 * Linearizable reads. A read first needs a barrier (`Loglet.barrier`), which tells it how much of the log it must see.
 * Several reads can share one barrier. Reads that arrive while a barrier is under way wait for the next one, because a
 * barrier only covers reads that arrived before it was requested.
 */
import { LogError } from '../ordered-log.ts'
import type { Epoch, Slot } from '../slot.ts'
import type { LogParts } from '../log-parts.ts'

/**
 * The result of a barrier. A read has to see every slot up to `slot`. If the epoch ended at or before that slot, the
 * result is invalid (see `#isVoid`).
 */
interface BarrierResult {
  readonly epoch: Epoch
  readonly slot: Slot
}

interface Read {
  readonly signal: AbortSignal | undefined
  readonly resolve: (barrier: BarrierResult) => void
  readonly reject: (error: Error) => void
}

const retryMs = 25
/** The maximum number of reads that wait for a barrier. Further reads are refused as `busy`. */
const readsMax = 16_384

export class Reads {
  readonly #parts: LogParts
  #arrived: Read[] = []
  #waiting = 0
  /** The reads that have received their barrier and are waiting for the barrier's slot to be applied. */
  readonly #waiters = new Set<{ readonly slot: Slot; readonly wake: () => void }>()
  #closed: Error | undefined
  #isRunning = false
  readonly #counters = { barriers: 0, reads: 0 }

  constructor(parts: LogParts) {
    this.#parts = parts
  }

  /**
   * Resolves with the last slot that the read has to see, once this node has applied every slot up to that one. Rejects
   * with a LogError: `busy`, `aborted`, `closed`, or `unavailable` if there is no quorum and none is expected soon.
   */
  async read(signal: AbortSignal | undefined): Promise<Slot> {
    const { state, refusal } = this.#parts
    for (;;) {
      const why = refusal()
      if (why !== undefined) throw new LogError('unavailable', why)
      // @fault stale-read
      const barrier = await this.#nextBarrier(signal)
      // @fault read-does-not-wait
      while (!this.#isVoid(barrier) && state.slot < barrier.slot) await this.#waitFor(barrier.slot, signal)
      if (!this.#isVoid(barrier)) return barrier.slot
    }
  }

  /** Called when everything up to this slot has been applied. */
  onAdvance(applied: Slot): void {
    for (const { slot, wake } of this.#waiters) if (slot <= applied) wake()
  }

  /** Called when another epoch begins. A read may be waiting for a slot that the previous epoch will never deliver. */
  onEpoch(): void {
    for (const { wake } of this.#waiters) wake()
  }

  /** Rejects every read that is waiting for a slot. A later read is also rejected if it would have to wait. */
  close(error: Error): void {
    this.#closed = error
    for (const { wake } of this.#waiters) wake()
  }

  counters(): Readonly<Record<string, number>> {
    return { ...this.#counters, readsWaiting: this.#waiting, readsMax }
  }

  /**
   * Whether the barrier is unusable because its epoch ended at or before its slot. The next epoch may already have
   * acknowledged entries by the time the barrier was requested. A read that waited only for the barrier's slot would
   * miss them. Implements `IsVoid` in Epochs.tla.
   */
  #isVoid({ epoch, slot }: BarrierResult): boolean {
    const end = this.#parts.epochs.chain.endOf(epoch)
    return end !== undefined && /* @fault barrier-after-the-seal */ slot >= end
  }

  /** Resolves when the slot is applied, or when another epoch begins. */
  async #waitFor(slot: Slot, signal: AbortSignal | undefined): Promise<void> {
    if (this.#closed === undefined && signal?.aborted !== true) {
      const { promise, resolve } = Promise.withResolvers<void>()
      const waiter = { slot, wake: () => resolve() }
      this.#waiters.add(waiter)
      signal?.addEventListener('abort', waiter.wake)
      await promise
      signal?.removeEventListener('abort', waiter.wake)
      this.#waiters.delete(waiter)
    }
    if (this.#closed !== undefined) throw this.#closed
    if (signal?.aborted === true) throw new LogError('aborted', `aborted at slot ${this.#parts.state.slot} while waiting for slot ${slot}`)
  }

  async #nextBarrier(signal: AbortSignal | undefined): Promise<BarrierResult> {
    if (this.#waiting >= readsMax)
      throw new LogError('busy', `${readsMax} reads are already waiting for a quorum here: try again in a moment`)
    this.#counters.reads++
    this.#waiting++
    try {
      return await new Promise<BarrierResult>((resolve, reject) => {
        this.#arrived.push({ signal, resolve, reject })
        if (!this.#isRunning) this.#parts.scheduler.defer(() => void this.#round())
        this.#isRunning = true
      })
    } finally {
      this.#waiting--
    }
  }

  async #round(): Promise<void> {
    const { scheduler, refusal } = this.#parts
    const reads = this.#arrived.filter((read) => !abort(read))
    this.#arrived = []
    if (reads.length === 0) {
      this.#isRunning = false
      return
    }
    this.#counters.barriers++
    let failed = false
    try {
      const barrier = await this.#barrier()
      // @fault read-joins-an-older-barrier
      for (const read of reads) read.resolve(barrier)
    } catch (error) {
      failed = true
      const why = refusal()
      if (why !== undefined) for (const read of reads) read.reject(new LogError('unavailable', why, { cause: error }))
      else this.#arrived = reads.concat(this.#arrived)
    }
    if (this.#arrived.length === 0) this.#isRunning = false
    else if (failed) scheduler.at(scheduler.now() + retryMs, () => void this.#round())
    else scheduler.defer(() => void this.#round())
  }

  async #barrier(): Promise<BarrierResult> {
    const { running, chain } = this.#parts.epochs
    const { record, loglet } = running
    const { epoch } = record.configuration
    // A sealed epoch stays open until its last slots are applied, which can take long. Without this check, its barriers
    // would all be void, and the reads would request new ones in a busy loop.
    if (chain.endOf(epoch) !== undefined) throw new LogError('unavailable', `epoch ${epoch} has ended, and the next one is not open yet`)
    return { epoch, slot: record.base + (await loglet.barrier()) }
  }
}

function abort({ signal, reject }: Read): boolean {
  if (signal?.aborted !== true) return false
  reject(new LogError('aborted', 'the read was aborted before a quorum had answered'))
  return true
}

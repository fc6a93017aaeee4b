/**
 * The scrub slowly rereads all applied slots in an endless loop. Without it, the loss of old data on one disk could go
 * unnoticed until the peers had lost the same data. The store repairs damaged slots when they are read
 * (repairing-log-store.ts). After a restart, the scrub continues where it left off.
 */
import { ByteReader, ByteWriter } from '@synod/codec'
import { repeat, type Scheduler } from '@synod/scheduler'
import type { EpochChain, EpochRange } from '../epochs/epoch-chain.ts'
import { isReclaimed, pieceAt, StoreError, type OpenedStore, type Recovered } from '../log-store.ts'
import { logValue, writeLogValue } from '../store/log-values.ts'
import type { Slot } from '../slot.ts'
import { IrreparableError } from './repairer.ts'

interface ScrubOptions {
  readonly store: OpenedStore
  readonly recovered: Recovered
  readonly chain: () => EpochChain
  readonly applied: () => Slot
  readonly scheduler: Scheduler
  readonly bytesPerSecond: number
}

/** The key under which the scrub saves its progress: `#last` and `#through`, each as a u53. */
const scrubbedKey = 'scrubbed'
/** The scrub begins this long after the node starts, so that it does not compete with the work of starting up. */
const firstPauseMs = 10_000
const pauseMsMin = 100
/**
 * The pause after a failed repair. Repairs run one at a time, so the pause lets through the repairs that readers are
 * waiting for.
 */
const failurePauseMs = 60_000
/** The minimum time between the starts of two passes, unless the node restarts in between. */
const passMsMin = 24 * 3600 * 1000
/** The approximate size of one read. Larger reads would slow down appends. */
const readBytes = 128 * 1024
const readSlotsMax = 256
/** The progress is saved after this many bytes. */
const saveBytes = 256 * 1024 * 1024

export class Scrub {
  readonly #options: ScrubOptions
  readonly #counters = { scrubbedBytes: 0, scrubPasses: 0, scrubFailures: 0 }
  /** The last slot that the current pass has read. */
  #last: Slot
  /**
   * The slot at which the current pass ends, or 0 between passes. It is fixed when the pass begins, because a pass that
   * followed a growing log would never end.
   */
  #through: Slot
  /** The number of slots in the next read. */
  #slots = 16
  /** The number of slots to skip after the next failed repair. Reading a slot successfully resets it. */
  #skip = 1
  #unsavedBytes = 0
  #passBeganAt: number
  #closed = false
  readonly #end: () => void

  constructor(options: ScrubOptions) {
    this.#options = options
    const saved = new ByteReader(logValue(options.recovered, scrubbedKey) ?? new Uint8Array(16))
    this.#last = saved.u53()
    this.#through = saved.u53()
    this.#passBeganAt = options.scheduler.now()
    this.#end = options.bytesPerSecond > 0 ? repeat(options.scheduler, firstPauseMs, () => this.#stepOrSkip()) : () => {}
  }

  counters(): Readonly<Record<string, number>> {
    return { ...this.#counters, scrubbedThrough: this.#last }
  }

  close(): void {
    this.#closed = true
    this.#end()
  }

  /**
   * Runs `#step` to read the next slots. If a slot cannot be read, the next call skips that slot. A failed repair may
   * take half a minute, so after each further failure in a row, twice as many slots are skipped. The next pass checks
   * the skipped slots.
   */
  async #stepOrSkip(): Promise<number> {
    const before = this.#last
    try {
      const pauseMs = await this.#step()
      this.#skip = 1
      return pauseMs
    } catch (error) {
      // A store error needs no report here. If the repair has failed, the operator has already been warned. If the
      // store has failed, its next write reports the error.
      if (!(error instanceof StoreError)) throw error
      // The slots were reclaimed during the read, perhaps in order to repair them. The next step reads what was kept.
      if (isReclaimed(error)) return pauseMsMin
      this.#counters.scrubFailures++
      // The repair of an irreparable slot fails quickly, because the peers refuse at once. So the scrub can afford to
      // try the next slot soon, instead of skipping ahead.
      const isQuick = error instanceof IrreparableError
      if (isQuick || this.#last > before) this.#skip = 1
      this.#last = Math.min(this.#last + this.#skip, this.#through)
      this.#skip *= 2
      return isQuick ? pauseMsMin : failurePauseMs
    }
  }

  /** Reads the next slots. Resolves with the pause before the next call, in milliseconds. */
  async #step(): Promise<number> {
    const { chain, applied, bytesPerSecond, scheduler } = this.#options
    this.#through ||= applied()
    const [range] = chain().ranges(this.#last + 1, Math.min(applied(), this.#through, this.#last + this.#slots))
    if (range === undefined) {
      this.#counters.scrubPasses++
      this.#last = 0
      this.#through = 0
      await this.#save()
      const next = this.#passBeganAt + passMsMin
      this.#passBeganAt = Math.max(next, scheduler.now())
      return Math.max(pauseMsMin, next - scheduler.now())
    }
    const bytes = await this.#readAgain(range)
    this.#counters.scrubbedBytes += bytes
    this.#slots = Math.max(1, Math.min(readSlotsMax, Math.round((this.#slots * readBytes) / Math.max(bytes, readBytes / 4))))
    this.#unsavedBytes += bytes
    if (this.#unsavedBytes >= saveBytes) await this.#save()
    // Pause in proportion to the bytes read, but for at least `pauseMsMin`. At high rates, `pauseMsMin` would keep the
    // scrub below `bytesPerSecond`, so the minimum is never more than the pause for a normal read (`readBytes`).
    const msPerByte = 1000 / bytesPerSecond
    return Math.max(Math.min(pauseMsMin, readBytes * msPerByte), bytes * msPerByte)
  }

  /** Rereads a range of slots. Resolves with the number of bytes read. */
  async #readAgain({ epoch, base, from, to }: EpochRange): Promise<number> {
    const { store, applied } = this.#options
    const piece = pieceAt(store, epoch, from)
    let bytes = 0
    if (piece?.keptBytes === undefined) {
      // Stop reading at the end of the piece, because the next piece may have been reclaimed.
      for await (const batch of store.read(epoch, from, Math.min(to, piece?.to ?? to))) {
        this.#last = base + batch.at(-1)!.index
        for (const { header, entry } of batch) bytes += header.length + entry.length
      }
      return bytes
    }
    // If nothing was kept from this reclaimed piece, there is nothing to read, so skip to its end.
    const last = piece.keptBytes === 0 ? Math.min(piece.to, applied() - base) : Math.min(piece.to, to)
    if (piece.keptBytes > 0)
      for await (const batch of store.readKept(epoch, from, last))
        for (const { parts } of batch) for (const part of parts) bytes += part.bytes.length
    this.#last = base + last
    return bytes
  }

  async #save(): Promise<void> {
    this.#unsavedBytes = 0
    if (this.#closed) return
    await writeLogValue(this.#options.store, scrubbedKey, new ByteWriter(16).u53(this.#last).u53(this.#through).finish())
  }
}

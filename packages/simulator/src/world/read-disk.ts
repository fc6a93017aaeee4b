/**
 * The read side of one node. It is like the in-memory read side, but with delays and failing flushes. A crash can lose
 * some or all of the flushes that have not been synced, starting with the latest.
 */
import { ReadSideError, type Flush, type ReadSide } from '@synod/events'
import { memoryReadSide, memoryReadSideStorage, type MemoryReadSideStorage } from '@synod/events/memory'
import type { Bytes } from '@synod/codec'
import type { MachineRestoration } from '@synod/log'
import type { Random } from './random.ts'
import type { SimProcess } from './sim-process.ts'
import type { Tally } from './tally.ts'

export interface ReadDiskRates {
  readonly flushMsMean: number
  readonly readMsMean: number
  /**
   * `flushLossRate` is the share of crashes that lose flushes. `wholeLossRate` is the share of those crashes that lose
   * all unsynced flushes.
   */
  readonly flushLossRate: number
  readonly wholeLossRate: number
}

const healthyFlushMsMean = 2

export class ReadDisk {
  readonly #random: Random
  readonly #rates: ReadDiskRates
  readonly #tally: Tally
  #storage: MemoryReadSideStorage = memoryReadSideStorage()
  #flushes: Flush[] = []
  /**
   * The restored snapshot on top of which the flushes were applied. It survives every crash. Undefined if no snapshot
   * was restored.
   */
  #base: MemoryReadSideStorage | undefined
  /** The number of flushes that survived the last crash. Undefined if all did. */
  #kept: number | undefined
  /** The number of flushes that have been synced. */
  #synced = 0
  #isHealthy = false
  failsNext = false
  /** Called after a flush has failed. */
  onFailed: () => void = () => {}

  readonly #syncs: boolean

  /**
   * If `syncs` is false, the read side ignores requests to sync. It may then lose everything, and the node must rebuild
   * it from the log.
   */
  constructor(random: Random, rates: ReadDiskRates, tally: Tally, syncs: boolean) {
    this.#syncs = syncs
    this.#random = random
    this.#rates = rates
    this.#tally = tally
  }

  /** From now on, flushes are fast and do not fail, and reads take no time. */
  heal(): void {
    this.#isHealthy = true
    this.failsNext = false
  }

  crash(): void {
    const { flushLossRate, wholeLossRate } = this.#rates
    if (this.#flushes.length === 0 || !this.#random.chance(flushLossRate)) return
    this.#tally.add('readSidesLostFlushes')
    const kept = this.#random.chance(wholeLossRate) ? 0 : Math.max(0, this.#flushes.length - this.#random.integer(1, 8))
    this.#kept = Math.max(kept, this.#synced)
  }

  /** Saves the current state, and returns a function that restores it. */
  copy(): () => void {
    const [storage, flushes, base, kept, synced] = [
      structuredClone(this.#storage),
      [...this.#flushes],
      this.#base,
      this.#kept,
      this.#synced,
    ]
    return () => {
      this.#storage = storage
      this.#flushes = flushes
      this.#base = base
      this.#kept = kept
      this.#synced = synced
    }
  }

  wipe(): void {
    this.#base = undefined
    this.#flushes = []
    this.#storage = memoryReadSideStorage()
    this.#kept = undefined
    this.#synced = 0
  }

  /** Makes all flushes so far durable, unless the read side ignores syncs. */
  async sync(simProcess: SimProcess): Promise<void> {
    if (!this.#syncs) return
    if (!simProcess.survivesCall()) return new Promise(() => {})
    const flushed = this.#flushes.length
    await simProcess.sleep(this.flushMs())
    this.#synced = Math.max(this.#synced, flushed)
  }

  open(simProcess: SimProcess): ReadSide {
    return slowReadSide(this, simProcess)
  }

  /** Returns a read side with the content that survived the last crash. */
  async recover(settings: string): Promise<ReadSide> {
    if (this.#kept !== undefined) {
      const kept = this.#flushes.slice(0, this.#kept)
      this.#kept = undefined
      this.#flushes = []
      this.#storage = this.#base === undefined ? memoryReadSideStorage() : structuredClone(this.#base)
      const again = memoryReadSide({ storage: this.#storage })
      await again.open(settings)
      for (const flush of kept) await this.apply(again, flush)
    }
    return memoryReadSide({ storage: this.#storage })
  }

  async apply(readSide: ReadSide, flush: Flush): Promise<void> {
    await readSide.flush(flush)
    this.#flushes.push(flush)
  }

  /** Replaces the storage with a restored snapshot. */
  async restore(name: string, header: Bytes, settings: string): Promise<MachineRestoration> {
    // The snapshot replaces whatever survived the last crash.
    this.#kept = undefined
    const restoration = await memoryReadSide({ storage: this.#storage }).restore(name, header, settings)
    return {
      pages: restoration.pages,
      add: (page) => restoration.add(page),
      close: () => restoration.close(),
      finish: async () => {
        await restoration.finish()
        this.#base = structuredClone(this.#storage)
        this.#flushes = []
        this.#synced = 0
      },
    }
  }

  flushMs(): number {
    const { flushMsMean } = this.#rates
    return this.#random.exponential(this.#isHealthy ? Math.min(flushMsMean, healthyFlushMsMean) : flushMsMean)
  }

  readMs(): number {
    return this.#isHealthy || this.#rates.readMsMean === 0 ? 0 : this.#random.exponential(this.#rates.readMsMean)
  }

  takeFailure(): 'before' | 'after' | undefined {
    if (!this.failsNext) return undefined
    this.failsNext = false
    this.#tally.add('flushesFailed')
    return this.#random.chance(0.5) ? 'before' : 'after'
  }
}

/** The read side as one process of the node sees it. */
function slowReadSide(disk: ReadDisk, simProcess: SimProcess): ReadSide {
  let inner = memoryReadSide()
  const own: Partial<ReadSide> = {
    async open(settings) {
      inner = await disk.recover(settings)
      return inner.open(settings)
    },
    async flush(batch) {
      if (!simProcess.survivesCall()) return new Promise(() => {})
      await simProcess.sleep(disk.flushMs())
      const failure = disk.takeFailure()
      if (failure !== 'before') await disk.apply(inner, batch)
      if (failure === undefined) return
      disk.onFailed()
      throw new ReadSideError('unavailable', 'a flush failed: planted by the simulator')
    },
    sync: () => disk.sync(simProcess),
    takeSnapshot: (onPage) => inner.takeSnapshot(onPage),
    slotsIn: (page) => inner.slotsIn(page),
    checkSnapshot: (header, settings) => inner.checkSnapshot(header, settings),
    async restore(name, header, settings) {
      const restoration = await disk.restore(name, header, settings)
      const add = async (page: Bytes): Promise<void> => {
        if (!simProcess.survivesCall()) return new Promise(() => {})
        await simProcess.sleep(disk.flushMs())
        await restoration.add(page)
      }
      return { ...restoration, add }
    },
    counters: () => ({}),
    close: () => inner.close(),
  }
  type Ask = (...question: unknown[]) => Promise<unknown>
  /** Wraps a read so that both the request and the answer are delayed. The answer may be outdated when it arrives. */
  const slowly =
    (ask: Ask): Ask =>
    async (...question) => {
      const ms = disk.readMs()
      if (ms > 0) await simProcess.sleep(ms / 2)
      const answer = await ask.apply(inner, question)
      if (ms > 0) await simProcess.sleep(ms / 2)
      return answer
    }
  return new Proxy(inner, { get: (_, name) => Reflect.get(own, name) ?? slowly(Reflect.get(inner, name) as Ask) })
}

/**
 * The disk of one node, with a LogStore on it. A write is durable only when its sync has ended. All writes that are
 * waiting go into the next sync together.
 *
 * Power can fail at any moment. Synced data survives. Of the data that is being synced, a prefix may survive.
 * Everything else is lost. A sync may also be slow or fail. After a failed sync, it is unknown which data is durable,
 * so the store refuses all further calls.
 */
import { bytesToHex, type Bytes } from '@synod/codec'
import { EpochChain, StoreError, type Genesis, type LogStore, type StoredSlot } from '@synod/log'
import { MemoryDisk, type MemoryDiskCopy } from '@synod/log/memory'
import type { Random } from './random.ts'
import { DiskStore } from './disk-store.ts'
import { KeyDisk } from './key-disk.ts'
import type { SimProcess } from './sim-process.ts'
import type { Tally } from './tally.ts'
import type { World } from './world.ts'

export interface DiskRates {
  readonly syncMsMin: number
  readonly syncMsMean: number
  /** The fraction of syncs that are slow. A slow sync takes up to `slowSyncMsMax` longer than usual. */
  readonly slowSyncRate: number
  readonly slowSyncMsMax: number
  readonly readMsMean: number
  readonly readBatchBytesMax: number
  /** The speed at which a sync writes. 0 means that the size of the data does not affect how long a sync takes. */
  readonly bytesPerSecond: number
}

/** The upper limit on the mean sync time after `heal` has been called. */
const healthySyncMs = 5

/** The state of a disk at one moment. */
export interface DiskCopy {
  readonly content: MemoryDiskCopy
  readonly reclaimed: ReadonlySet<string>
  readonly genesis: Genesis | undefined
  readonly chain: EpochChain | undefined
  readonly incarnation: string | undefined
  readonly keys: ReadonlyMap<string, Bytes>
}

/**
 * A placeholder for the incarnation of a disk that was set back. It is used until the node starts a new incarnation.
 */
const noIncarnation = 'none'

export class Disk {
  readonly #world: World
  readonly #random: Random
  readonly #rates: DiskRates
  readonly #tally: Tally
  readonly #pieceBytes: number | undefined
  readonly keys: KeyDisk
  #disk: MemoryDisk
  /** Called with the original contents of the slots that were just reclaimed. */
  onReclaim: (slots: readonly StoredSlot[], mayBeRepair: boolean) => void = () => {}
  /** The reclaimed slots, by epoch and index. */
  #reclaimed = new Set<string>()
  #genesis: Genesis | undefined
  /**
   * If set, overrides the incarnation in the genesis record. If the journal can detect that the disk was set back, the
   * value is `noIncarnation` until the node starts a new incarnation.
   */
  #incarnation: string | undefined
  #chain: EpochChain | undefined
  #store: DiskStore | undefined
  #isHealthy = false
  #cancelSync: () => void = () => {}
  /** If set, the next sync fails with this error code. */
  failsNext: 'disk_full' | 'unavailable' | undefined
  /** Called after a sync has failed. */
  onFailed: () => void = () => {}
  /** No sync ends before this time. */
  stalledUntil = 0
  /** True if the simulator has ever wiped this disk, set it back or damaged it. */
  wasHarmed = false

  /**
   * `pieceBytes` is the size of the pieces that are reclaimed. If it is omitted, the default of `MemoryDisk` applies.
   */
  constructor(world: World, random: Random, rates: DiskRates, tally: Tally, pieceBytes?: number) {
    this.#pieceBytes = pieceBytes
    this.#disk = this.#emptyDisk()
    this.#world = world
    this.#random = random
    this.#rates = rates
    this.#tally = tally
    this.keys = new KeyDisk(random.named('keys'))
  }

  /** The content of the disk, for the final checks. */
  get content(): MemoryDisk {
    return this.#disk
  }

  writeGenesis(genesis: Genesis): void {
    this.#disk.writeGenesis(genesis)
    this.#genesis = genesis
  }

  /** The disk's current incarnation. Undefined while the disk belongs to no member. */
  get incarnation(): string | undefined {
    return this.#incarnation ?? this.#genesis?.incarnation
  }

  /** The chain of epochs that is stored on the disk. */
  get chain(): EpochChain | undefined {
    return this.#chain ?? (this.#genesis && EpochChain.begin(this.#genesis.configuration))
  }

  open(simProcess: SimProcess): LogStore {
    this.#store = new DiskStore({
      disk: this.#disk,
      simProcess,
      readMs: () => this.#readMs(),
      readBatchBytesMax: this.#rates.readBatchBytesMax,
      sync: (store) => this.#sync(store),
      onGenesis: (genesis) => this.writeGenesis(genesis),
      onChain: (chain) => void (this.#chain = EpochChain.decode(chain)),
      onIncarnation: (incarnation) =>
        void (this.#incarnation = incarnation.length === 0 ? undefined : bytesToHex(incarnation.subarray(0, 16))),
      onReclaim: (epoch, ofEpoch, mayBeRepair) => {
        const base = this.chain?.of(epoch)?.base ?? 0
        const slots = ofEpoch.map((slot) => ({ ...slot, index: base + slot.index }))
        this.#tally.add('pieces given back')
        this.#tally.add('slots given back', slots.length)
        for (const { index } of ofEpoch) this.#reclaimed.add(`${epoch}/${index}`)
        this.onReclaim(slots, mayBeRepair)
      },
      onKept: (epoch, { from, to }) => {
        for (let index = from; index <= to; index++) this.#reclaimed.add(`${epoch}/${index}`)
      },
    })
    return this.#store
  }

  /** From now on, syncs are fast and do not fail, and a stalled sync completes. */
  heal(): void {
    this.#isHealthy = true
    this.failsNext = undefined
    this.#cancelSync()
    if (this.#store !== undefined && this.#store.syncing.length > 0) this.#sync(this.#store)
  }

  /** Simulates a power failure. Called whenever the node's process ends, even after a clean stop. */
  crash(): void {
    const store = this.#store
    this.#store = undefined
    if (store === undefined) return
    const { syncing } = store
    if (syncing.length > 0 && this.#random.chance(0.5)) store.persist(syncing.slice(0, this.#random.integer(0, syncing.length)))
    this.#tally.add('writesDropped', store.waiting.length + syncing.length)
  }

  copy(): DiskCopy {
    const [reclaimed, keys] = [new Set(this.#reclaimed), new Map(this.keys.contents)]
    return { content: this.#disk.copy(), reclaimed, genesis: this.#genesis, chain: this.#chain, incarnation: this.#incarnation, keys }
  }

  /**
   * Sets the disk back to an older copy. `why` is the message with which the journal will report that acknowledged
   * writes are missing. Pass undefined if the journal is set back together with the rest of the disk, and so cannot
   * notice the loss.
   */
  setBack({ content, reclaimed, genesis, chain, incarnation, keys }: DiskCopy, why: string | undefined): void {
    this.crash()
    this.wasHarmed = true
    this.keys.setBack(keys)
    this.#disk.setBack(content, why)
    this.#reclaimed = new Set(reclaimed)
    this.#genesis = genesis
    this.#chain = chain
    this.#incarnation = why === undefined ? incarnation : noIncarnation
  }

  /** Makes some adjacent decided slots unreadable. */
  damage(random: Random): void {
    const decided = [...this.#disk.copy().epochs].filter(([, { decidedThrough }]) => decidedThrough > 0)
    if (decided.length === 0) return
    this.wasHarmed = true
    const [epoch, { decidedThrough }] = random.pick(decided)
    const first = random.integer(1, decidedThrough)
    for (let index = first; index <= Math.min(decidedThrough, first + random.integer(0, 20)); index++) this.#disk.damage(epoch, index)
  }

  /** True if the node will resume installing a snapshot at its next start. */
  get isInstalling(): boolean {
    return (this.#disk.meta(0).get('installing')?.length ?? 0) > 0
  }

  get isDamaged(): boolean {
    return this.#disk.isDamaged
  }

  wipe(): void {
    this.crash()
    this.wasHarmed = true
    this.keys.setBack()
    this.#incarnation = undefined
    this.#reclaimed.clear()
    this.#genesis = undefined
    this.#chain = undefined
    this.#disk = this.#emptyDisk()
  }

  /** True if the slot was reclaimed, at least in part. */
  wasReclaimed(slot: number): boolean {
    const { epoch, index } = this.chain?.locate(slot) ?? { epoch: 1, index: slot }
    return this.#reclaimed.has(`${epoch}/${index}`)
  }

  #emptyDisk(): MemoryDisk {
    return new MemoryDisk(this.#pieceBytes === undefined ? {} : { pieceBytes: this.#pieceBytes })
  }

  #sync(store: DiskStore): void {
    const { bytesPerSecond, syncMsMin, syncMsMean, slowSyncRate, slowSyncMsMax } = this.#rates
    let ms = this.#isHealthy
      ? this.#random.exponential(Math.min(syncMsMean, healthySyncMs))
      : syncMsMin + this.#random.exponential(syncMsMean)
    if (!this.#isHealthy && bytesPerSecond > 0) ms += (store.syncingBytes * 1000) / bytesPerSecond
    if (!this.#isHealthy && this.#random.chance(slowSyncRate)) {
      this.#tally.add('slowSyncs')
      ms += this.#random.unit() * slowSyncMsMax
    }
    this.#cancelSync = this.#world.at(Math.max(this.#world.now + ms, this.#isHealthy ? 0 : this.stalledUntil), () => this.#onSynced(store))
  }

  #onSynced(store: DiskStore): void {
    if (this.#store !== store) return
    const { failsNext } = this
    this.failsNext = undefined
    if (failsNext === undefined) return store.onSynced()
    this.#tally.add('syncsFailed')
    if (this.#random.chance(0.5)) store.persist(store.syncing)
    const what = failsNext === 'disk_full' ? 'no space left on this disk' : 'a sync failed'
    this.onFailed()
    store.onFailed(new StoreError(failsNext, `${what}: planted by the simulator`))
  }

  #readMs(): number {
    return this.#rates.readMsMean === 0 ? 0 : this.#random.exponential(this.#rates.readMsMean)
  }
}

/**
 * The LogStore on a simulated disk, for one process of a node. A write is durable only when its sync has ended. All
 * writes that are waiting go into the next sync together.
 */
import type { Bytes, NodeId } from '@synod/codec'
import {
  StoreError,
  type Genesis,
  type KeptEntry,
  type KeptSlot,
  type LogStore,
  type Piece,
  type Recovered,
  type Slice,
  type StoredSlot,
  type StoreOperation,
} from '@synod/log'
import { StoreOperationChecker, type IndexRange } from '@synod/log/store-parts'
import { MemoryDisk } from '@synod/log/memory'
import type { SimProcess } from './sim-process.ts'

interface Write {
  readonly operations: readonly StoreOperation[]
  readonly resolve: () => void
  readonly reject: (error: StoreError) => void
}

interface DiskStoreOptions {
  readonly disk: MemoryDisk
  readonly simProcess: SimProcess
  readonly readMs: () => number
  readonly readBatchBytesMax: number
  /** Starts to sync the writes in `store.syncing`. */
  readonly sync: (store: DiskStore) => void
  readonly onGenesis: (genesis: Genesis) => void
  /** `onChain` and `onIncarnation` are called when a new value of the meta key `chain` or `life` has become durable. */
  readonly onChain: (chain: Bytes) => void
  readonly onIncarnation: (incarnation: Bytes) => void
  /** `mayBeRepair` is true if the piece may have been rebuilt from the peers. */
  readonly onReclaim: (epoch: number, slots: readonly StoredSlot[], mayBeRepair: boolean) => void
  /**
   * Called when this store receives slots that a peer has reclaimed. Only the parts that the peer kept arrive, so the
   * slots count as reclaimed in this store too.
   */
  readonly onKept: (epoch: number, range: IndexRange) => void
}

export class DiskStore implements LogStore {
  readonly #options: DiskStoreOptions
  #boot = 0
  #checker = new StoreOperationChecker([])
  #failure: StoreError | undefined
  #closing: PromiseWithResolvers<void> | undefined
  waiting: Write[] = []
  syncing: readonly Write[] = []

  get syncingBytes(): number {
    const sizeOf = (operation: StoreOperation): number =>
      operation.op === 'slot' && operation.isEntryThere !== true ? operation.entry.length : 0
    return this.syncing.flatMap(({ operations }) => operations).reduce((sum, operation) => sum + sizeOf(operation), 0)
  }

  constructor(options: DiskStoreOptions) {
    this.#options = options
  }

  async genesis(): Promise<Genesis | undefined> {
    await this.#readDelay()
    return this.#options.disk.genesis
  }

  async writeGenesis(genesis: Genesis): Promise<void> {
    await this.#readDelay()
    this.#options.onGenesis(genesis)
  }

  async open(self: NodeId, cluster?: string, usedBoot?: number): Promise<Recovered> {
    await this.#readDelay()
    const recovered = this.#options.disk.takeOver(self, cluster, usedBoot)
    this.#boot = recovered.boot
    this.#checker = new StoreOperationChecker(recovered.epochs)
    return recovered
  }

  write(operations: readonly StoreOperation[]): Promise<void> {
    const { simProcess, sync } = this.#options
    const { promise, resolve, reject } = Promise.withResolvers<void>()
    if (!simProcess.survivesCall(true)) return promise
    if (this.#failure !== undefined) return Promise.reject(this.#failure)
    if (this.#boot === 0 || this.#closing !== undefined) return Promise.reject(new StoreError('closed', 'the store is not open'))
    try {
      this.#checker.check(operations)
    } catch (error) {
      return Promise.reject(error as Error)
    }
    this.waiting.push({ operations, resolve, reject })
    if (this.syncing.length === 0) {
      this.#begin()
      sync(this)
    }
    return promise
  }

  async *read(epoch: number, from: number, to: number): AsyncIterable<readonly StoredSlot[]> {
    for (let next = from; next <= to;) {
      await this.#readDelay()
      const batch = this.#options.disk.slots(epoch, next, to, this.#options.readBatchBytesMax)
      const last = batch.at(-1)
      if (last === undefined) return
      yield batch
      next = last.index + 1
    }
  }

  async slices(requests: readonly Slice[]): Promise<(Bytes | undefined)[]> {
    await this.#readDelay()
    return requests.map(({ epoch, index, offset, length }) => {
      const part = this.#options.disk.part(epoch, index, offset, length)
      if (part === null) throw new StoreError('missing', `slot ${index} of epoch ${epoch} is not here`)
      return part
    })
  }

  pieces(epoch: number, through: number): readonly Piece[] {
    return this.#options.disk.pieces(epoch, through)
  }

  async reclaim(epoch: number, piece: Piece, keep: AsyncIterable<readonly KeptSlot[]>): Promise<void> {
    this.#checker.beginReclaim(epoch, piece)
    const kept: KeptSlot[] = []
    for await (const batch of keep) kept.push(...batch)
    await this.#readDelay()
    const { disk, simProcess, onReclaim } = this.#options
    if (!simProcess.survivesCall(true)) return new Promise(() => {})
    // If the piece was reclaimed before, it contains only parts of its slots, and the archive already has the complete
    // slots.
    const whole = piece.keptBytes === undefined ? withoutDamage(disk).slots(epoch, piece.from, piece.to, Number.MAX_SAFE_INTEGER) : []
    // Only parts from a peer come with their bytes. But if the peers have kept nothing, a repair has no parts.
    const mayBeRepair = kept.length === 0 ? disk.isDamaged : kept.some(({ parts }) => parts[0]?.bytes !== undefined)
    disk.reclaim(this.#boot, epoch, piece, kept)
    onReclaim(epoch, whole, mayBeRepair)
  }

  async meta(epoch: number): Promise<ReadonlyMap<string, Bytes>> {
    await this.#readDelay()
    return this.#options.disk.meta(epoch)
  }

  async *readKept(epoch: number, from: number, to: number): AsyncIterable<readonly KeptEntry[]> {
    await this.#readDelay()
    const entries = this.#options.disk.kept(epoch, from, to)
    if (entries.length > 0) yield entries
  }

  async writeKept(epoch: number, range: IndexRange, entries: readonly KeptEntry[]): Promise<void> {
    this.#checker.beginKept(epoch, range, entries)
    await this.#readDelay()
    const { disk, simProcess, onKept } = this.#options
    if (!simProcess.survivesCall(true)) return new Promise(() => {})
    disk.writeKept(this.#boot, epoch, range, entries)
    onKept(epoch, range)
  }

  async repair(epoch: number, slots: readonly StoredSlot[]): Promise<void> {
    this.#checker.checkRepair(epoch, slots, this.pieces(epoch, Number.MAX_SAFE_INTEGER))
    await this.#readDelay()
    const { disk, simProcess } = this.#options
    if (!simProcess.survivesCall(true)) return new Promise(() => {})
    disk.apply(
      this.#boot,
      slots.map((slot) => ({ op: 'slot', epoch, ...slot })),
    )
  }

  counters(): Readonly<Record<string, number>> {
    return {}
  }

  close(): Promise<void> {
    this.#closing ??= Promise.withResolvers<void>()
    if (this.syncing.length === 0) this.#closing.resolve()
    return this.#closing.promise
  }

  persist(writes: readonly Write[]): void {
    const operations = writes.flatMap((write) => write.operations)
    this.#options.disk.apply(this.#boot, operations)
    for (const operation of operations) {
      if (operation.op !== 'meta' || operation.epoch !== 0) continue
      if (operation.key === 'chain') this.#options.onChain(operation.value)
      if (operation.key === 'life') this.#options.onIncarnation(operation.value)
    }
  }

  onSynced(): void {
    const { simProcess, sync } = this.#options
    const synced = this.syncing
    this.persist(synced)
    this.#begin()
    if (this.syncing.length > 0) sync(this)
    simProcess.world.defer(() => {
      for (const write of synced) write.resolve()
      if (this.syncing.length === 0) this.#closing?.resolve()
    }, simProcess)
  }

  onFailed(error: StoreError): void {
    this.#failure = error
    const failed = [...this.syncing, ...this.waiting]
    this.syncing = []
    this.waiting = []
    const { simProcess } = this.#options
    simProcess.world.defer(() => {
      for (const write of failed) write.reject(error)
      this.#closing?.resolve()
    }, simProcess)
  }

  #begin(): void {
    this.syncing = this.waiting
    this.waiting = []
  }

  /** Simulates the delay of a read. Rejects if the store has failed. Never settles if the process was killed. */
  async #readDelay(): Promise<void> {
    const { simProcess, readMs } = this.#options
    if (this.#failure !== undefined) throw this.#failure
    const ms = readMs()
    if (ms > 0) await simProcess.sleep(ms)
    if (!simProcess.isAlive) await new Promise(() => {})
  }
}

/** Returns the disk, or an intact copy if it is damaged. A store can reclaim a damaged slot without reading it. */
function withoutDamage(disk: MemoryDisk): MemoryDisk {
  if (!disk.isDamaged) return disk
  const intact = new MemoryDisk()
  intact.setBack(disk.copy())
  return intact
}

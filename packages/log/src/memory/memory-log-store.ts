/**
 * A LogStore in memory, for tests and simulations. It is asynchronous like a real one: a write becomes durable in a
 * later turn of the event loop, together with all other waiting writes. If the disk crashes before that, the waiting
 * writes are lost.
 */
import { splitIntoBatches, type Bytes, type NodeId } from '@synod/codec'
import type { Genesis } from '../members/configuration.ts'
import {
  missingSlice,
  StoreError,
  type KeptEntry,
  type KeptSlot,
  type LogStore,
  type Piece,
  type Recovered,
  type Slice,
  type StoredSlot,
  type StoreOperation,
} from '../log-store.ts'
import { MemoryDisk } from './memory-disk.ts'
import type { Epoch, Index, IndexRange } from '../slot.ts'
import { readInBatches } from '../store/read-in-batches.ts'
import { StoreOperationChecker } from '../store/store-operation-checker.ts'

interface MemoryLogStoreOptions {
  /**
   * Must call `run` at some later time. `run` makes the waiting writes durable. By default, `run` is called in the next
   * turn of the event loop.
   */
  readonly defer?: (run: () => void) => void
  /** The maximum number of bytes in one batch of `read`, unless a single slot is larger. Default 1 MiB. */
  readonly readBatchBytesMax?: number
}

/** Creates a store on this disk, or on a new one. */
export function memoryLogStore(disk: MemoryDisk = new MemoryDisk(), options: MemoryLogStoreOptions = {}): LogStore {
  return new MemoryLogStore(disk, options.defer ?? ((run) => void setImmediate(run)), options.readBatchBytesMax ?? 1024 * 1024)
}

interface WaitingWrite {
  readonly operations: readonly StoreOperation[]
  resolve(): void
  reject(error: StoreError): void
}

interface Opened {
  readonly boot: number
  /**
   * How many times the disk had crashed when this store was opened. If it has crashed again since, this store is dead.
   */
  readonly crashes: number
  readonly checker: StoreOperationChecker
}

class MemoryLogStore implements LogStore {
  readonly #disk: MemoryDisk
  readonly #defer: (run: () => void) => void
  readonly #readBatchBytesMax: number
  #opened: Opened | undefined
  #dead: StoreError | undefined
  #closed = false
  #waiting: WaitingWrite[] = []
  #writes = 0
  #flushes = 0
  #rowsWritten = 0

  constructor(disk: MemoryDisk, defer: (run: () => void) => void, readBatchBytesMax: number) {
    this.#disk = disk
    this.#defer = defer
    this.#readBatchBytesMax = readBatchBytesMax
  }

  async genesis(): Promise<Genesis | undefined> {
    this.#refuseClosed()
    return this.#disk.genesis
  }

  async writeGenesis(genesis: Genesis): Promise<void> {
    this.#refuseClosed()
    this.#disk.writeGenesis(genesis)
  }

  async open(self: NodeId, cluster?: string, usedBoot = 0): Promise<Recovered> {
    this.#refuseClosed()
    if (this.#opened !== undefined) throw new StoreError('fenced', 'this store is already open: create another one')
    const recovered = this.#disk.takeOver(self, cluster, usedBoot)
    this.#opened = { boot: recovered.boot, crashes: this.#disk.crashes, checker: new StoreOperationChecker(recovered.epochs) }
    return recovered
  }

  async write(operations: readonly StoreOperation[]): Promise<void> {
    this.#usable().checker.check(operations)
    const { promise, resolve, reject } = Promise.withResolvers<void>()
    this.#waiting.push({ operations: operations.map(copy), resolve, reject })
    if (this.#waiting.length === 1) this.#defer(() => this.#flush())
    return promise
  }

  read(epoch: Epoch, from: Index, to: Index): AsyncIterable<readonly StoredSlot[]> {
    return readInBatches(from, to, (next) => {
      this.#usable()
      return this.#disk.slots(epoch, next, to, this.#readBatchBytesMax)
    })
  }

  async slices(requests: readonly Slice[]): Promise<(Bytes | undefined)[]> {
    this.#usable()
    return requests.map((request) => {
      const part = this.#disk.part(request.epoch, request.index, request.offset, request.length)
      if (part !== null) return part
      throw missingSlice(request)
    })
  }

  pieces(epoch: Epoch, through: Index): readonly Piece[] {
    this.#usable()
    return this.#disk.pieces(epoch, through)
  }

  async reclaim(epoch: Epoch, piece: Piece, keep: AsyncIterable<readonly KeptSlot[]>): Promise<void> {
    this.#usable().checker.beginReclaim(epoch, piece)
    const kept: KeptSlot[] = []
    for await (const batch of keep) kept.push(...batch)
    this.#disk.reclaim(this.#usable().boot, epoch, piece, kept)
  }

  async meta(epoch: Epoch): Promise<ReadonlyMap<string, Bytes>> {
    this.#usable()
    return this.#disk.meta(epoch)
  }

  async *readKept(epoch: Epoch, from: Index, to: Index): AsyncIterable<readonly KeptEntry[]> {
    this.#usable()
    yield* splitIntoBatches(this.#disk.kept(epoch, from, to), Infinity, this.#readBatchBytesMax, ({ parts }) =>
      parts.reduce((sum, part) => sum + part.bytes.length, 0),
    )
  }

  async writeKept(epoch: Epoch, range: IndexRange, entries: readonly KeptEntry[]): Promise<void> {
    const { boot, checker } = this.#usable()
    checker.beginKept(epoch, range, entries)
    await new Promise<void>((resolve) => this.#defer(resolve))
    this.#usable()
    this.#disk.writeKept(boot, epoch, range, entries)
  }

  async repair(epoch: Epoch, slots: readonly StoredSlot[]): Promise<void> {
    const { boot, checker } = this.#usable()
    checker.checkRepair(epoch, slots, this.pieces(epoch, Number.MAX_SAFE_INTEGER))
    await new Promise<void>((resolve) => this.#defer(resolve))
    this.#usable()
    this.#disk.apply(
      boot,
      slots.map((slot) => copy({ op: 'slot', epoch, ...slot })),
    )
  }

  counters(): Readonly<Record<string, number>> {
    return { storage_bytes: this.#disk.bytes, writes: this.#writes, transactions: this.#flushes, rows_written: this.#rowsWritten }
  }

  async close(): Promise<void> {
    this.#closed = true
    this.#flush()
  }

  #flush(): void {
    const waiting = this.#waiting
    if (waiting.length === 0 || this.#opened === undefined) return
    this.#waiting = []
    this.#flushes++
    const operations = waiting.flatMap((write) => write.operations)
    try {
      this.#refuseCrashed(this.#opened.crashes)
      this.#disk.apply(this.#opened.boot, operations)
    } catch (error) {
      if (!(error instanceof StoreError)) throw error
      this.#dead = error
      for (const write of waiting) write.reject(error)
      return
    }
    this.#writes += waiting.length
    this.#rowsWritten += operations.length
    for (const write of waiting) write.resolve()
  }

  #refuseClosed(): void {
    if (this.#closed) throw new StoreError('closed', 'the store is closed: open another one on the same disk')
  }

  #refuseCrashed(crashes: number): void {
    if (crashes !== this.#disk.crashes) throw new StoreError('unavailable', 'the memory disk crashed: open another store on it')
  }

  #usable(): Opened {
    this.#refuseClosed()
    if (this.#dead !== undefined) throw this.#dead
    if (this.#opened === undefined) throw new StoreError('closed', 'the store is not open yet')
    this.#refuseCrashed(this.#opened.crashes)
    return this.#opened
  }
}

/**
 * Copies an operation together with its bytes. The disk needs its own copy, because the caller may reuse or release its
 * buffer.
 */
function copy(operation: StoreOperation): StoreOperation {
  if (operation.op === 'meta') return { ...operation, value: new Uint8Array(operation.value) }
  if (operation.op === 'slot') return { ...operation, header: new Uint8Array(operation.header), entry: new Uint8Array(operation.entry) }
  return operation
}

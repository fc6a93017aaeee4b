/**
 * A LogStore in one SQLite file, for nodes that have no database server. Consecutive writes share a transaction if the
 * caller does not await anything between them. SQLite works synchronously, so each transaction blocks the process until
 * it is on disk. If that takes too long, put `journaledLogStore` in front of this store. Writes then wait only for the
 * journal, which does not block the process. The copies from the journal to SQLite still block it, but only a few times
 * a second.
 */
import type { Bytes, NodeId } from '@synod/codec'
import {
  StoreError,
  type Epoch,
  type Genesis,
  type Index,
  type KeptEntry,
  type KeptSlot,
  type LogStore,
  type Piece,
  type Recovered,
  type Slice,
  type StoredSlot,
  type StoreOperation,
} from '@synod/log'
import {
  checkKept,
  noPieceError,
  fencedError,
  GroupCommit,
  KeptSizeChecker,
  missingSlice,
  missingSlot,
  payloadBytes,
  rangeOf,
  readInBatches,
  reclaimedError,
  StoreOperationChecker,
  type IndexRange,
} from '@synod/log/store-parts'
import { LogFile } from './log-file.ts'

export interface SqliteLogStoreOptions {
  /** The path of the file. It is created if it does not exist, but its folder must exist. */
  readonly file: string
  /** A new piece begins after this many bytes of headers and entries. Default 8 MiB. */
  readonly pieceBytes?: number
}

const transactionBytesMax = 16 * 1024 * 1024
const readBatchBytesMax = 4 * 1024 * 1024

/** Creates a store, without opening or creating its file yet. */
export function sqliteLogStore(options: SqliteLogStoreOptions): LogStore {
  return new SqliteLogStore(options)
}

interface Opened {
  readonly file: LogFile
  readonly boot: number
  readonly checker: StoreOperationChecker
}

class SqliteLogStore implements LogStore {
  readonly #options: SqliteLogStoreOptions
  readonly #commits: GroupCommit<StoreOperation>
  readonly #keptSizes = new KeptSizeChecker()
  #file: LogFile | undefined
  #opened: Opened | undefined
  #closing: Promise<void> | undefined

  constructor(options: SqliteLogStoreOptions) {
    this.#options = options
    this.#commits = new GroupCommit({
      transactionBytesMax,
      commit: async (operations) => this.#transaction(({ file }) => file.apply(operations)),
      onCommit: () => {},
    })
  }

  async genesis(): Promise<Genesis | undefined> {
    return this.#withFile((file) => file.genesis())
  }

  async writeGenesis(genesis: Genesis): Promise<void> {
    this.#withFile((file) => file.transaction(() => file.writeGenesis(genesis)))
  }

  async open(self: NodeId, cluster?: string, usedBoot = 0): Promise<Recovered> {
    return this.#withFile((file) => {
      if (this.#opened !== undefined) throw new StoreError('fenced', 'this store is already open: create another one')
      const recovered = file.transaction(() => file.takeOver(self, cluster, usedBoot))
      this.#opened = { file, boot: recovered.boot, checker: new StoreOperationChecker(recovered.epochs) }
      return recovered
    })
  }

  async write(operations: readonly StoreOperation[]): Promise<void> {
    this.#usable().checker.check(operations)
    return this.#commits.write(operations, payloadBytes(operations))
  }

  read(epoch: Epoch, from: Index, to: Index): AsyncIterable<readonly StoredSlot[]> {
    return readInBatches(from, to, (next) => this.#read((file) => file.slots(epoch, next, to, readBatchBytesMax)))
  }

  async slices(requests: readonly Slice[]): Promise<(Bytes | undefined)[]> {
    return this.#read((file) => {
      // Requests for parts of one slot usually follow each other, so the last slot is remembered.
      let last: { readonly epoch: Epoch; readonly index: Index; readonly parts: KeptEntry['parts'] } | undefined
      return requests.map((request) => {
        const { epoch, index, offset, length } = request
        if (last?.epoch !== epoch || last.index !== index) last = { epoch, index, parts: partsOf(file, epoch, index) }
        const bytes = rangeOf(last.parts, offset, length)
        if (bytes !== undefined) return bytes
        if (file.pieces.isReclaimed(epoch, index)) return undefined
        throw missingSlice(request)
      })
    })
  }

  pieces(epoch: Epoch, through: Index): readonly Piece[] {
    return this.#read((file) => file.pieces.through(epoch, through))
  }

  async reclaim(epoch: Epoch, piece: Piece, keep: AsyncIterable<readonly KeptSlot[]>): Promise<void> {
    this.#usable().checker.beginReclaim(epoch, piece)
    const kept: KeptSlot[] = []
    let last: Index = 0
    for await (const batch of keep) {
      last = checkKept(piece, batch, last)
      kept.push(...batch)
    }
    await this.#alone(({ file }) => {
      const entries = kept.map(({ index, parts }) => ({ index, parts: cut(file, epoch, index, parts) }))
      if (!file.pieces.reclaim(epoch, piece, sizeOf(entries))) throw noPieceError(epoch, piece)
      file.writeKept(epoch, piece.from, piece.to, entries)
    })
  }

  async meta(epoch: Epoch): Promise<ReadonlyMap<string, Bytes>> {
    return this.#read((file) => file.meta(epoch))
  }

  async *readKept(epoch: Epoch, from: Index, to: Index): AsyncIterable<readonly KeptEntry[]> {
    const pieces = this.pieces(epoch, Number.MAX_SAFE_INTEGER).filter((piece) => piece.to >= from && piece.from <= to)
    // Read the sizes of all pieces in one synchronous step, so that no reclaim can change the pieces in between.
    await Promise.all(
      pieces.map((piece) =>
        this.#keptSizes.check(epoch, piece, from, () => this.#read((file) => file.keptBytes(epoch, piece.from, piece.to))),
      ),
    )
    yield* readInBatches(from, to, (next) => this.#read((file) => file.kept(epoch, next, to, readBatchBytesMax)))
  }

  async writeKept(epoch: Epoch, range: IndexRange, entries: readonly KeptEntry[]): Promise<void> {
    this.#usable().checker.beginKept(epoch, range, entries)
    await this.#alone(({ file }) => {
      file.pieces.add(epoch, range, file.decided(epoch), sizeOf(entries))
      file.writeKept(epoch, range.from, range.to, entries)
      file.raiseDecided(epoch, range.to)
    })
  }

  async repair(epoch: Epoch, slots: readonly StoredSlot[]): Promise<void> {
    this.#usable().checker.checkRepair(epoch, slots, this.pieces(epoch, Number.MAX_SAFE_INTEGER))
    await this.#alone(({ file }) => {
      for (const slot of slots) file.writeSlot(epoch, slot)
    })
  }

  counters(): Readonly<Record<string, number>> {
    const counters = this.#commits.counters()
    try {
      return { ...counters, storage_bytes: this.#closing === undefined ? (this.#file?.bytes ?? 0) : 0 }
    } catch {
      // Leave out the size if the disk fails, so that the status of the node can still be shown.
      return counters
    }
  }

  close(): Promise<void> {
    this.#closing ??= this.#commits.idle().then(() => this.#file?.close())
    return this.#closing
  }

  /** Runs a transaction exclusively, so that it does not overlap with a transaction started by `write`. */
  #alone(work: (opened: Opened) => void): Promise<void> {
    this.#usable()
    return this.#commits.alone(async () => this.#transaction(work))
  }

  /**
   * Runs `work` in a transaction. Throws a StoreError or a RangeError. After a StoreError `fenced`, the store has
   * failed permanently.
   */
  #transaction(work: (opened: Opened) => void): void {
    const opened = this.#opened!
    try {
      opened.file.transaction(() => {
        const { boot } = opened.file
        if (boot !== opened.boot) throw this.#commits.fail(fencedError(opened.boot, boot))
        opened.file.tallyVotes(() => work(opened))
      })
    } catch (error) {
      throw this.#storeErrorOf(error)
    }
  }

  /** Calls `read` with the file if the store is open. Otherwise throws a StoreError. */
  #read<T>(read: (file: LogFile) => T): T {
    this.#usable()
    return this.#withFile(read)
  }

  /** Calls `work` with the file, which is opened on first use. The store itself need not be open. */
  #withFile<T>(work: (file: LogFile) => T): T {
    this.#refuseClosed()
    try {
      this.#file ??= new LogFile(this.#options.file, this.#options.pieceBytes ?? 8 * 1024 * 1024)
      return work(this.#file)
    } catch (error) {
      throw this.#storeErrorOf(error)
    }
  }

  #refuseClosed(): void {
    if (this.#closing !== undefined) throw new StoreError('closed', 'the store is closed: open another one on the same file')
  }

  #usable(): Opened {
    this.#refuseClosed()
    if (this.#commits.failure !== undefined) throw this.#commits.failure
    if (this.#opened === undefined) throw new StoreError('closed', 'the store is not open yet')
    return this.#opened
  }

  /** Converts an error from SQLite into a StoreError. */
  #storeErrorOf(error: unknown): unknown {
    if (!(error instanceof Error)) return error
    const { file } = this.#options
    const detail = `${file}: ${error.message}`
    const { code: kind } = error as NodeJS.ErrnoException
    // Node refuses to read an integer that is too large for a number. Only damage produces such an integer.
    if (kind === 'ERR_OUT_OF_RANGE') return new StoreError('damaged', `${detail}: replace this node`, { cause: error })
    if (kind !== 'ERR_SQLITE_ERROR') return error
    // The lowest byte is the primary result code of SQLite.
    const code = (error as Error & { errcode: number }).errcode & 0xff
    if (code === 13) return new StoreError('disk_full', `${detail}: free some space, then restart the node`, { cause: error })
    if (code === 11 || code === 26) return new StoreError('damaged', `${detail}: replace this node`, { cause: error })
    return new StoreError('unavailable', `${detail}: check the folder and its disk`, { cause: error })
  }
}

/**
 * Returns what is stored of an entry: the whole entry as a single part or, if its slot was reclaimed, the parts that
 * were kept.
 */
function partsOf(file: LogFile, epoch: Epoch, index: Index): KeptEntry['parts'] {
  if (file.pieces.isReclaimed(epoch, index)) return file.kept(epoch, index, index, Infinity)[0]?.parts ?? []
  return file.slots(epoch, index, index, Infinity).map(({ entry }) => ({ offset: 0, bytes: entry }))
}

function cut(file: LogFile, epoch: Epoch, index: Index, wanted: KeptSlot['parts']): KeptEntry['parts'] {
  const stored = wanted.every(({ bytes }) => bytes !== undefined) ? [] : partsOf(file, epoch, index)
  return wanted.map(({ offset, length, bytes: given }) => {
    const bytes = given ?? rangeOf(stored, offset, length)
    if (bytes !== undefined) return { offset, bytes }
    const isMissing = stored.length === 0 && !file.pieces.isReclaimed(epoch, index)
    throw isMissing ? missingSlot(epoch, index) : reclaimedError(epoch, index)
  })
}

function sizeOf(entries: readonly KeptEntry[]): number {
  return entries.reduce((sum, { parts }) => parts.reduce((inner, { bytes }) => inner + bytes.length, sum), 0)
}

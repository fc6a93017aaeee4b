/**
 * A LogStore that writes into a journal first. A write is acknowledged as soon as it is durable in the journal. Several
 * times a second, the new data is copied to the inner store, which holds the whole log. Until then, reads find the data
 * in memory.
 *
 * With the journal, a node notices if the end of its log is lost. If the inner store has lost its last commits, they
 * are restored from the journal. If that is impossible, `open` reports that the store was set back.
 */
import { randomBytes } from 'node:crypto'
import { join } from 'node:path'
import { splitIntoBatches, type Bytes } from '@synod/codec'
import {
  StoreError,
  type Epoch,
  type Genesis,
  type Index,
  type KeptEntry,
  type KeptSlot,
  type LogStore,
  type LogStoreOptions,
  type Piece,
  type Recovered,
  type Slice,
  type StoredSlot,
  type StoreOperation,
} from '@synod/log'
import {
  DiskSpace,
  GroupCommit,
  missingSlice,
  payloadBytes,
  readInBatches,
  StoreOperationChecker,
  type IndexRange,
} from '@synod/log/store-parts'
import { makeFolder } from '@synod/durable-files'
import { journalError } from './journal-error.ts'
import { JournalFolder, segmentsIn } from './journal-folder.ts'
import { linkKey, linkOperation } from './journal-link.ts'
import type { JournalOperation } from './journal-record.ts'
import { JournalWriter } from './journal-writer.ts'
import { lastBoot } from './recover-journal.ts'
import { replayJournal } from './replay-journal.ts'
import type { SegmentFile } from './segment-file.ts'
import { SegmentReleaser } from './segment-releaser.ts'
import { UnsavedOperations } from './unsaved-operations.ts'

export interface JournalOptions {
  /** A folder that only this journal uses, on a disk of this node. It is created if it does not exist. */
  readonly folder: string
  /**
   * A soft limit on the total size of the journal's files, including spare ones. Normally, a segment is kept until a
   * database checkpoint in the inner store covers its records. Above this limit, the oldest segments are released
   * earlier, as soon as the inner store has their records. The limit is checked by `open`, and after each copy. Default
   * 1 GiB.
   */
  readonly bytesMax?: number
  /** The size of a segment. Default 16 MiB. */
  readonly segmentBytes?: number
  /**
   * Locks a file until `release` is called or the process exits. Throws if another process has locked it. Without this
   * option, there is no lock, and the last process that opens the journal owns it.
   */
  readonly lock?: (file: string) => { release(): void }
  readonly onCommit?: LogStoreOptions['onCommit']
  readonly warn?: LogStoreOptions['warn']
  /** Lets a test use files that fail. */
  readonly openFile?: (path: string) => SegmentFile
}

interface Opened {
  readonly releaser: SegmentReleaser
  readonly writer: JournalWriter
  readonly checker: StoreOperationChecker
  readonly journal: string
}

/** The delay between a write and the next copy into the inner store, in milliseconds. */
const copyPauseMs = 100
/** Writes wait while more than this many bytes are in the journal but not yet in the inner store. */
const unsavedBytesMax = 64 * 1024 * 1024
/** The maximum number of bytes in one record, unless a single write is larger. */
const recordBytesMax = 4 * 1024 * 1024
const readBatchBytesMax = 4 * 1024 * 1024

export function journaledLogStore(inner: LogStore, options: JournalOptions): LogStore {
  return new JournaledLogStore(inner, options)
}

class JournaledLogStore implements LogStore {
  readonly #inner: LogStore
  readonly #options: JournalOptions
  readonly #unsaved = new UnsavedOperations()
  #opening: Promise<Recovered> | undefined
  #opened: Opened | undefined
  /** Kept apart from `#opened`, because the folder must also be closed if `open` has failed. */
  #folder: JournalFolder | undefined
  #lock: { release(): void } | undefined
  /**
   * Whether the inner store contains the name of this journal. If not, the next write goes directly to the inner store,
   * together with the name.
   */
  #isLinked = false
  #closing: Promise<void> | undefined
  readonly #commits: GroupCommit<JournalOperation>
  #lastWrite: Promise<void> | undefined
  #copying: Promise<void> | undefined
  #copyTimer: NodeJS.Timeout | undefined
  #copies = 0
  readonly #disk: DiskSpace

  constructor(inner: LogStore, options: JournalOptions) {
    this.#inner = inner
    this.#options = options
    this.#disk = new DiskSpace(() => options.folder)
    this.#commits = new GroupCommit({
      transactionBytesMax: recordBytesMax,
      commit: (operations) => this.#commit(operations),
      onCommit: options.onCommit ?? (() => {}),
    })
  }

  writeGenesis(genesis: Genesis): Promise<void> {
    return this.#inner.writeGenesis(genesis)
  }

  genesis(): Promise<Genesis | undefined> {
    return this.#inner.genesis()
  }

  async open(self: Genesis['node'], cluster?: string, usedBoot = 0): Promise<Recovered> {
    const { folder, lock } = this.#options
    try {
      await makeFolder(folder)
      this.#requireNotClosed()
      // The journal is locked before the inner store is opened. So if somebody starts this node twice, the second
      // process fails here, before it can take the store away from the first process.
      this.#lock = lock?.(join(folder, 'lock'))
      await this.#disk.measure()
      // Pass the highest boot number that the journal knows. If the database is an older copy, its own next number may
      // already have been used, and the peers would mistake this process for an old copy of the node. The database
      // saves the new number, so the number survives even if the journal is lost.
      const found = await this.#inner.open(self, cluster, Math.max(usedBoot, lastBoot(segmentsIn(folder))))
      this.#requireNotClosed()
      this.#opening = this.#openJournal(found)
      const recovered = await this.#opening
      this.#requireNotClosed()
      return recovered
    } catch (error) {
      throw journalError(error, folder)
    }
  }

  async #openJournal(found: Recovered): Promise<Recovered> {
    const folder = new JournalFolder(this.#options.folder, this.#options.segmentBytes, this.#options.openFile)
    this.#folder = folder
    const segments = segmentsIn(folder.path)
    const { recovered, link } = await replayJournal(this.#inner, found, segments)
    const journal = link?.journal ?? randomBytes(16).toString('hex')
    // Without a lock, another process may have opened the journal since `open` looked at the segments.
    const boot = Math.max(found.boot, lastBoot(segments) + 1)
    const releaser = new SegmentReleaser(this.#inner, folder, this.#options.bytesMax ?? 1024 ** 3)
    const writer = await JournalWriter.begin({
      folder,
      journal,
      boot,
      startsAfter: link?.sequence ?? 0,
      onFilled: (path, last) => releaser.onFilled(path, last),
    })
    this.#isLinked = link !== undefined
    this.#opened = { releaser, writer, journal, checker: new StoreOperationChecker(recovered.epochs) }
    releaser.onOpened(segments, journal, writer.sequence)
    return { ...recovered, boot }
  }

  async write(operations: readonly StoreOperation[]): Promise<void> {
    this.#usable().checker.check(operations)
    this.#lastWrite = this.#commits.write(operations, payloadBytes(operations))
    return this.#lastWrite
  }

  read(epoch: Epoch, from: Index, to: Index): AsyncIterable<readonly StoredSlot[]> {
    return readInBatches(from, to, async (next) => {
      this.#usable()
      // Read memory before the inner store. A slot is removed from memory as soon as the inner store has it. If the
      // inner store were read first, a slot that is copied between the two reads would be missed.
      const unsaved = this.#unsaved.slots(epoch, next, to)
      const saved = await firstBatch(this.#inner.read(epoch, next, Math.min(to, this.#unsaved.voidFrom(epoch) - 1)))
      return merged(saved, unsaved)
    })
  }

  async slices(requests: readonly Slice[]): Promise<(Bytes | undefined)[]> {
    this.#usable()
    const found = requests.map((request) => this.#unsavedSlice(request))
    const saved = requests.filter((_, at) => found[at] === undefined)
    if (saved.length === 0) return found
    const rest = (await this.#inner.slices(saved)).values()
    return found.map((part) => part ?? rest.next().value)
  }

  pieces(epoch: Epoch, through: Index): readonly Piece[] {
    this.#usable()
    return this.#inner.pieces(epoch, through)
  }

  async reclaim(epoch: Epoch, piece: Piece, keep: AsyncIterable<readonly KeptSlot[]>): Promise<void> {
    this.#usable().checker.beginReclaim(epoch, piece)
    await this.#copyEarlierWrites()
    await this.#inner.reclaim(epoch, piece, keep)
  }

  async meta(epoch: Epoch): Promise<ReadonlyMap<string, Bytes>> {
    this.#usable()
    const unsaved = this.#unsaved.meta(epoch)
    const values = new Map([...(await this.#inner.meta(epoch)), ...unsaved])
    if (epoch === 0) values.delete(linkKey)
    return values
  }

  async *readKept(epoch: Epoch, from: Index, to: Index): AsyncIterable<readonly KeptEntry[]> {
    this.#usable()
    yield* this.#inner.readKept(epoch, from, to)
  }

  async writeKept(epoch: Epoch, { from, to }: IndexRange, entries: readonly KeptEntry[]): Promise<void> {
    this.#usable().checker.beginKept(epoch, { from, to }, entries)
    await this.#copyEarlierWrites()
    await this.#inner.writeKept(epoch, { from, to }, entries)
    // These slots bypass the journal, so the journal cannot restore them. It only records their range, so that the node
    // notices on its next start if the slots have been lost.
    await this.#commits.write([{ op: 'kept', epoch, from, to }], 0)
  }

  async repair(epoch: Epoch, slots: readonly StoredSlot[]): Promise<void> {
    this.#usable().checker.checkRepair(epoch, slots, this.pieces(epoch, Number.MAX_SAFE_INTEGER))
    await this.#copyEarlierWrites()
    await this.#inner.repair(epoch, slots)
  }

  counters(): Readonly<Record<string, number>> {
    const { space } = this.#disk
    return {
      ...this.#inner.counters(),
      // These counters replace the inner store's counters of the same names, because a write waits for the journal's
      // commit, not for the inner store's.
      ...this.#commits.counters(),
      copies: this.#copies,
      journal_bytes: this.#opened?.releaser.bytes ?? 0,
      journal_gone: Number(this.#opened?.writer.isGone ?? false),
      journal_release_failures: this.#opened?.releaser.failures ?? 0,
      outstanding_bytes: this.#unsaved.bytes + this.#commits.outstandingBytes,
      outstanding_bytes_max: unsavedBytesMax,
      ...(space && { journal_disk_bytes: space.bytes, journal_disk_free_bytes: space.freeBytes }),
    }
  }

  close(): Promise<void> {
    this.#closing ??= this.#close()
    return this.#closing
  }

  async #close(): Promise<void> {
    try {
      await this.#commits.idle()
      if (this.#opened !== undefined && this.#commits.failure === undefined) await this.#copyAll()
    } catch {
      // The journal has everything that was acknowledged, so the warning below is enough.
    }
    if (this.#unsaved.bytes > 0)
      this.#options.warn?.('some acknowledged writes are only in the journal: keep the journal, so that the next start can copy them')
    clearTimeout(this.#copyTimer)
    await this.#inner.close()
    await Promise.allSettled([this.#opening])
    await this.#opened?.writer.close()
    this.#folder?.close()
    this.#lock?.release()
  }

  async #commit(operations: readonly JournalOperation[]): Promise<void> {
    const { writer, journal } = this.#opened!
    while (this.#unsaved.bytes > unsavedBytesMax) await this.#copyAll()
    const toSave = operations.filter((operation) => operation.op !== 'kept')
    if (this.#isLinked) {
      const bytes = await writer.append(operations).catch(async (error: unknown) => {
        // If the segment is gone, the latest acknowledged writes may exist only in memory. Copy them to the inner store
        // before this store fails.
        if (writer.isGone) await this.#copyAll()
        throw error
      })
      this.#unsaved.add(writer.sequence, toSave, bytes)
      this.#copyTimer ??= setTimeout(() => void this.#copyAll().catch(() => {}), copyPauseMs)
    } else if (operations.length === 0) {
      // An empty write must not link the store, because the next `open` would then forget that it was set back.
      await this.#inner.write([])
    } else {
      await this.#inner.write([...toSave, linkOperation({ journal, sequence: writer.sequence })])
      this.#isLinked = true
    }
  }

  /** Resolves when the inner store has every write that was made before the call, even if it was still pending. */
  async #copyEarlierWrites(): Promise<void> {
    await this.#lastWrite
    await this.#copyAll()
  }

  /** Resolves when the inner store has everything that was acknowledged before the call. */
  async #copyAll(): Promise<void> {
    // A copy that is already running may have begun before the latest write. So wait for it, and then copy again.
    await this.#copying
    this.#copying ??= this.#copy().finally(() => (this.#copying = undefined))
    await this.#copying
  }

  async #copy(): Promise<void> {
    clearTimeout(this.#copyTimer)
    this.#copyTimer = undefined
    for (const { sequence, operations } of this.#unsaved.copies()) {
      const { journal, releaser } = this.#opened!
      try {
        await this.#inner.write([...operations, linkOperation({ journal, sequence })])
      } catch (error) {
        throw this.#commits.fail(error as StoreError)
      }
      this.#unsaved.onCopied()
      this.#copies++
      await releaser.onCopied(sequence)
    }
  }

  #unsavedSlice({ epoch, index, offset, length }: Slice): Bytes | undefined {
    const slot = this.#unsaved.slot(epoch, index)
    if (slot === undefined && index < this.#unsaved.voidFrom(epoch)) return undefined
    if (slot === undefined || offset < 0 || offset + length > slot.entry.length) throw missingSlice({ epoch, index, offset, length })
    return slot.entry.subarray(offset, offset + length)
  }

  #requireNotClosed(): void {
    if (this.#closing !== undefined) throw new StoreError('closed', 'the store is closed: open another one on the same folder')
  }

  #usable(): Opened {
    this.#requireNotClosed()
    if (this.#commits.failure !== undefined) throw this.#commits.failure
    if (this.#opened === undefined) throw new StoreError('closed', 'the store is not open yet')
    return this.#opened
  }
}

async function firstBatch(batches: AsyncIterable<readonly StoredSlot[]>): Promise<readonly StoredSlot[]> {
  for await (const batch of batches) return batch
  return []
}

/**
 * Merges slots from the inner store with slots from memory, in ascending order. If `saved` is not empty, the result
 * never goes past the last slot in `saved`, because the inner store may have more slots after that batch. If a slot is
 * in both places, the copy in memory wins, because it is newer.
 */
function merged(saved: readonly StoredSlot[], unsaved: readonly StoredSlot[]): readonly StoredSlot[] {
  const through = saved.at(-1)?.index ?? Infinity
  const slots = new Map(saved.map((slot) => [slot.index, slot]))
  for (const slot of unsaved) if (slot.index <= through) slots.set(slot.index, slot)
  const sorted = [...slots.values()].toSorted((one, other) => one.index - other.index)
  const [batch = []] = splitIntoBatches(sorted, Infinity, readBatchBytesMax, ({ entry, header }) => entry.length + header.length)
  return batch
}

import type { DecidedEntry, Epoch, Index, OpenedStore, StoreOperation } from '@synod/log'
import type { Scheduler } from '@synod/scheduler'

export interface EntryWriterOptions {
  readonly store: OpenedStore
  readonly epoch: Epoch
  readonly scheduler: Scheduler
  /** The last index that is marked as decided in the store. */
  readonly savedThrough: Index
  /** Called when the entries are durable, in the order of the writes. */
  readonly onWritten: (entries: readonly DecidedEntry[]) => void
  readonly onFailure: (error: unknown) => void
}

const saveMs = 1000
/**
 * If more bytes than this are being written, reading from the stream pauses until the backlog has fallen to half of
 * this limit.
 */
const writingBytesMax = 32 * 1024 * 1024

/** Writes the entries of the stream into this node's store. */
export class EntryWriter {
  readonly #options: EntryWriterOptions
  readonly #writes = new Set<Promise<void>>()
  #count = 0
  #bytes = 0
  #savedThrough: Index
  #savedAt = 0
  #onRoom: () => void = () => {}

  constructor(options: EntryWriterOptions) {
    this.#options = options
    this.#savedThrough = options.savedThrough
  }

  /**
   * Writes the entries and the decided index. Returns undefined if the caller can write more immediately, and otherwise
   * a promise to wait for.
   */
  write(entries: readonly DecidedEntry[], decidedThrough: Index): Promise<void> | undefined {
    const { epoch, scheduler, onWritten } = this.#options
    const bytes = entries.reduce((sum, { entry }) => sum + entry.length, 0)
    const operations: StoreOperation[] = entries.map(({ index, header, entry }) => ({ op: 'slot', epoch, index, header, entry }))
    if (decidedThrough > this.#savedThrough) operations.push({ op: 'decidedThrough', epoch, index: decidedThrough })
    this.#savedThrough = decidedThrough
    this.#savedAt = scheduler.now()
    this.#count++
    this.#bytes += bytes
    this.persist(operations, () => {
      this.#bytes -= bytes
      if (this.#bytes <= writingBytesMax / 2) this.#onRoom()
      if (entries.length > 0) onWritten(entries)
    })
    return this.#bytes <= writingBytesMax ? undefined : new Promise((resolve) => (this.#onRoom = resolve))
  }

  /** Writes the decided index on its own if nothing has been written for a while. */
  onTick(decidedThrough: Index): void {
    if (decidedThrough > this.#savedThrough && this.#options.scheduler.now() - this.#savedAt >= saveMs) void this.write([], decidedThrough)
  }

  persist(operations: readonly StoreOperation[], then: () => void = () => {}): void {
    const { store, onFailure } = this.#options
    const write = store.write(operations).then(then).catch(onFailure)
    this.#writes.add(write)
    void write.finally(() => this.#writes.delete(write))
  }

  /** Unblocks a caller that is waiting for the promise from `write`. Called when no more entries will be written. */
  stopWaiting(): void {
    this.#onRoom()
  }

  async settled(): Promise<void> {
    await Promise.all(this.#writes)
  }

  counters(): Readonly<Record<string, number>> {
    return { writes: this.#count, writingBytes: this.#bytes }
  }
}

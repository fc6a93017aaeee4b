/**
 * Group commit: while a transaction is running, new writes wait. The waiting writes then share the next transaction, in
 * the order in which they were submitted. Every LogStore that writes to a disk can use this module.
 */
import { splitIntoBatches } from '@synod/codec'
import { StoreError, type StoreCommit, type StoreOperation } from '../log-store.ts'

interface GroupCommitOptions<O> {
  /** The maximum size of a transaction in bytes, unless a single write is larger. */
  readonly transactionBytesMax: number
  /**
   * The store fails if more than this many bytes are not durable yet. This limits memory use if a loglet keeps writing
   * while the disk hangs. Default 512 MiB.
   */
  readonly outstandingBytesMax?: number
  /**
   * Makes the operations durable as one transaction. May reject only with a StoreError. A rejection makes the store
   * fail permanently.
   */
  readonly commit: (operations: readonly O[]) => Promise<void>
  readonly onCommit: (commit: StoreCommit) => void
  /** Called once when the store fails permanently, before any write is rejected. */
  readonly onFailure?: () => void
}

interface WaitingWrite<O> {
  readonly operations: readonly O[]
  readonly bytes: number
  resolve(): void
  reject(error: StoreError): void
}

/** Returns the total size in bytes of the headers, entries and values that these operations carry. */
export function payloadBytes(operations: readonly StoreOperation[]): number {
  let bytes = 0
  for (const operation of operations) {
    if (operation.op === 'slot') bytes += operation.header.length + operation.entry.length
    else if (operation.op === 'meta') bytes += operation.value.length
  }
  return bytes
}

export class GroupCommit<O> {
  readonly #options: GroupCommitOptions<O> & { readonly outstandingBytesMax: number }
  #waiting: WaitingWrite<O>[] = []
  /** Jobs that must run between two transactions. */
  #jobs: (() => Promise<void>)[] = []
  #outstandingBytes = 0
  /** When the running transaction began. Undefined if there is none. */
  #begun: number | undefined
  #running: Promise<void> | undefined
  #failure: StoreError | undefined
  readonly #counters = { writes: 0, transactions: 0, bytes_written: 0 }

  constructor(options: GroupCommitOptions<O>) {
    this.#options = { outstandingBytesMax: 512 * 1024 * 1024, ...options }
  }

  /** The error with which the store failed permanently. Undefined while the store is working. */
  get failure(): StoreError | undefined {
    return this.#failure
  }

  /** The size of all writes that are not durable yet. */
  get outstandingBytes(): number {
    return this.#outstandingBytes
  }

  write(operations: readonly O[], bytes: number): Promise<void> {
    const { outstandingBytesMax } = this.#options
    if (this.#outstandingBytes > 0 && this.#outstandingBytes + bytes > outstandingBytesMax)
      this.fail(
        new StoreError(
          'unavailable',
          `more than outstandingBytesMax (${outstandingBytesMax}) bytes are waiting for the disk, which is too slow`,
        ),
      )
    if (this.#failure !== undefined) return Promise.reject(this.#failure)
    this.#outstandingBytes += bytes
    const { promise, resolve, reject } = Promise.withResolvers<void>()
    this.#waiting.push({ operations, bytes, resolve, reject })
    this.#running ??= this.#run()
    return promise
  }

  /**
   * Runs a job while no transaction is running. Writes that arrive in the meantime wait. The job does not run if the
   * store fails first, because the failed transaction may still reach the database.
   */
  alone(job: () => Promise<void>): Promise<void> {
    if (this.#failure !== undefined) return Promise.reject(this.#failure)
    const unlessFailed = (): Promise<void> => (this.#failure === undefined ? job() : Promise.reject(this.#failure))
    const done = new Promise<void>((resolve, reject) => this.#jobs.push(() => unlessFailed().then(resolve, reject)))
    this.#running ??= this.#run()
    return done
  }

  /**
   * Marks the store as permanently failed: from now on, every write rejects with this error. If the store had already
   * failed, the first error is kept instead. Returns the error that writes reject with.
   */
  fail(error: StoreError): StoreError {
    if (this.#failure === undefined) {
      this.#failure = error
      this.#options.onFailure?.()
      for (const write of this.#waiting.splice(0)) write.reject(error)
    }
    return this.#failure
  }

  counters(): Readonly<Record<string, number>> {
    return {
      ...this.#counters,
      commit_under_way_ms: this.#begun === undefined ? 0 : performance.now() - this.#begun,
      outstanding_bytes: this.#outstandingBytes,
      outstanding_bytes_max: this.#options.outstandingBytesMax,
    }
  }

  /** Resolves when no writes and no jobs are left. */
  async idle(): Promise<void> {
    while (this.#running !== undefined) await this.#running
  }

  async #run(): Promise<void> {
    while (this.#waiting.length > 0 || this.#jobs.length > 0) {
      for (const job of this.#jobs.splice(0)) await job()
      // Waits for one microtask, so that several consecutive writes by one caller share a transaction. There is no need
      // to wait for the end of the event loop turn, because callers already batch their writes per turn.
      await Promise.resolve()
      const group = this.#takeGroup()
      if (group.length > 0) await this.#commit(group)
    }
    this.#running = undefined
  }

  #takeGroup(): readonly WaitingWrite<O>[] {
    const [group = []] = splitIntoBatches(this.#waiting, Infinity, this.#options.transactionBytesMax, ({ bytes }) => bytes)
    return this.#waiting.splice(0, group.length)
  }

  async #commit(group: readonly WaitingWrite<O>[]): Promise<void> {
    const bytes = group.reduce((sum, write) => sum + write.bytes, 0)
    const begun = performance.now()
    this.#begun = begun
    try {
      await this.#options.commit(group.flatMap(({ operations }) => operations))
    } catch (error) {
      const reason = this.fail(error as StoreError)
      for (const write of group) write.reject(reason)
      return
    } finally {
      this.#begun = undefined
    }
    this.#counters.writes += group.length
    this.#counters.transactions++
    this.#counters.bytes_written += bytes
    this.#outstandingBytes -= bytes
    this.#options.onCommit({ milliseconds: performance.now() - begun, writes: group.length, bytes })
    for (const write of group) write.resolve()
  }
}

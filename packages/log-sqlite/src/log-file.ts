/**
 * The SQLite file of a store. All methods are synchronous. Those that write must be called in a `transaction`, which is
 * durable when it returns.
 *
 * SQLite does not verify its pages, so slots, kept parts, values, decided indexes, the boot number and the genesis
 * record have checksums. The sums in tally.ts reveal lost rows, and also cover the pieces.
 */
import { DatabaseSync, type StatementSync } from 'node:sqlite'
import { crc32 } from 'node:zlib'
import type { Bytes, NodeId } from '@synod/codec'
import {
  StoreError,
  type Epoch,
  type Genesis,
  type Index,
  type KeptEntry,
  type Recovered,
  type RecoveredEpoch,
  type StoredSlot,
  type StoreOperation,
} from '@synod/log'
import { reclaimedError, requireOwner, requireSameGenesis } from '@synod/log/store-parts'
import { Pieces } from './pieces.ts'
import { keepTally, recordsFound, votesFound } from './tally.ts'

/** Raise this number whenever the tables or their checksums change. */
const version = 3
/**
 * `AUTOINCREMENT` ensures that the id of a slot is never used again. Otherwise, an entry and its replacement could have
 * the same id. An outdated page could then bring back the old entry unnoticed: the entry's checksum would still be
 * valid, and the sum of the ids (tally.ts) would not change.
 */
const schema = `
  CREATE TABLE node (id INTEGER PRIMARY KEY, boot INTEGER NOT NULL, genesis TEXT, checksum INTEGER NOT NULL,
    records INTEGER NOT NULL, votes INTEGER NOT NULL) STRICT;
  INSERT INTO node VALUES (1, 0, NULL, ${checksumOf([0, null])}, 0, 0);
  CREATE TABLE epoch (epoch INTEGER PRIMARY KEY, decided INTEGER NOT NULL, checksum INTEGER NOT NULL) STRICT;
  CREATE TABLE value (epoch INTEGER, key TEXT, value BLOB NOT NULL, checksum INTEGER NOT NULL,
    PRIMARY KEY (epoch, key)) STRICT, WITHOUT ROWID;
  CREATE TABLE slot (epoch INTEGER, slot INTEGER, header BLOB NOT NULL, entry BLOB NOT NULL, checksum INTEGER NOT NULL,
    id INTEGER PRIMARY KEY AUTOINCREMENT, UNIQUE (epoch, slot)) STRICT;
  CREATE TABLE piece (epoch INTEGER, first INTEGER, last INTEGER NOT NULL, kept INTEGER, PRIMARY KEY (epoch, first)) STRICT, WITHOUT ROWID;
  CREATE TABLE part (epoch INTEGER, slot INTEGER, start INTEGER, bytes BLOB NOT NULL, checksum INTEGER NOT NULL,
    PRIMARY KEY (epoch, slot, start)) STRICT;
  PRAGMA user_version = ${version};`

type NodeRow = { boot: number; genesis: string | null; checksum: number }
type SlotRow = { slot: Index; header: Bytes; entry: Bytes; checksum: number }
type PartRow = { slot: Index; start: number; bytes: Bytes; checksum: number }

export class LogFile {
  readonly pieces: Pieces
  readonly #database: DatabaseSync
  readonly #statements = new Map<string, StatementSync>()
  /** The undecided slots that were found to be damaged during recovery. The first write after that deletes them. */
  #lost: { readonly epoch: Epoch; readonly index: Index }[] = []
  /** Whether recovery found that votes were damaged or missing, and nothing has been written since. */
  #isSetBack = false

  /** Throws a StoreError `unknown_version` if the file has a different version. May also throw a SQLite error. */
  constructor(path: string, pieceBytes: number) {
    this.#database = new DatabaseSync(path, { timeout: 5000 })
    this.pieces = new Pieces((text) => this.#sql(text), pieceBytes)
    try {
      // On a Mac, only `fullfsync` makes data durable. It has no effect elsewhere.
      this.#database.exec('PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA fullfsync = ON')
      this.transaction(() => {
        const { user_version: found } = this.#sql('PRAGMA user_version').get() as { user_version: number }
        if (found === 0) this.#database.exec(schema)
        else if (found !== version)
          throw new StoreError(
            'unknown_version',
            `${path} has version ${found}, but this build only knows version ${version}: use the build that wrote the file`,
          )
      })
      keepTally(this.#database)
    } catch (error) {
      this.close()
      throw error
    }
  }

  /**
   * Calls `work` in a transaction. Afterwards, either everything that `work` has written is durable, or none of it is
   * stored.
   */
  transaction<T>(work: () => T): T {
    this.#database.exec('BEGIN IMMEDIATE')
    try {
      const result = work()
      this.#database.exec('COMMIT')
      return result
    } catch (error) {
      if (this.#database.isTransaction) this.#database.exec('ROLLBACK')
      throw error
    }
  }

  /**
   * Calls `work`, and adds its changes to the sum of the votes. Every change to slots or decided indexes must be made
   * in such a call. Triggers could maintain the sum too, but they would nearly double the cost of writing a small slot.
   */
  tallyVotes(work: () => void): void {
    this.#sql(`UPDATE node SET votes = votes - (${votesFound})`).run()
    work()
    this.#sql(`UPDATE node SET votes = votes + (${votesFound})`).run()
  }

  get boot(): number {
    return this.#node().boot
  }

  get bytes(): number {
    return (this.#sql('SELECT page_count * page_size AS bytes FROM pragma_page_count, pragma_page_size').get() as { bytes: number }).bytes
  }

  genesis(): Genesis | undefined {
    const { genesis } = this.#node()
    return genesis === null ? undefined : (JSON.parse(genesis) as Genesis)
  }

  writeGenesis(genesis: Genesis): void {
    const found = this.genesis()
    if (found !== undefined) return requireSameGenesis(found, genesis)
    if (this.#sql('SELECT epoch FROM epoch LIMIT 1').get() !== undefined)
      throw new StoreError('already_founded', 'this store contains records but no genesis record: use an empty one')
    this.#writeNode(this.boot, JSON.stringify(genesis))
  }

  takeOver(self: NodeId, cluster: string | undefined, usedBoot: number): Recovered {
    const genesis = this.genesis()
    requireOwner(genesis, self, cluster)
    const matches = this.#sql(`SELECT records = ${recordsFound} AS records, votes = (${votesFound}) AS votes FROM node`).get()!
    if (matches['records'] !== 1)
      throw new StoreError('damaged', 'values, decided indexes or pieces of this store are missing or have changed: replace this node')
    this.#writeNode(Math.max(this.boot, usedBoot) + 1, this.#node().genesis)
    const rows = this.#sql('SELECT epoch FROM epoch ORDER BY epoch').all() as { epoch: Epoch }[]
    const epochs = rows.map(({ epoch }) => this.#recover(epoch, this.decided(epoch)))
    this.#isSetBack = this.#lost.length > 0 || matches['votes'] !== 1
    return {
      boot: this.boot,
      ...(genesis !== undefined && { genesis }),
      ...(this.#isSetBack && { setBack: 'slots that were not decided yet are damaged or missing' }),
      epochs: epochs.filter(({ meta, decidedThrough, window }) => meta.size > 0 || decidedThrough > 0 || window.length > 0),
    }
  }

  apply(operations: readonly StoreOperation[]): void {
    if (this.#isSetBack && operations.length > 0) {
      for (const { epoch, index } of this.#lost.splice(0)) this.#sql('DELETE FROM slot WHERE epoch = ? AND slot = ?').run(epoch, index)
      // The loss has been reported, so `tallyVotes` now starts again from the votes that are left.
      this.#sql('UPDATE node SET votes = 0').run()
      this.#isSetBack = false
    }
    for (const epoch of new Set(operations.map((operation) => operation.epoch)))
      this.#sql('INSERT OR IGNORE INTO epoch VALUES (?, 0, ?)').run(epoch, checksumOf([epoch, 0]))
    for (const operation of operations) this.#apply(operation)
  }

  /** Writes a slot without updating the pieces. */
  writeSlot(epoch: Epoch, { index, header, entry }: StoredSlot): void {
    this.#sql('INSERT OR REPLACE INTO slot VALUES (?, ?, ?, ?, ?, NULL)').run(
      epoch,
      index,
      header,
      entry,
      checksumOf([epoch, index], header, entry),
    )
  }

  /** Throws a StoreError `damaged` if a value has a wrong checksum. */
  meta(epoch: Epoch): ReadonlyMap<string, Bytes> {
    const rows = this.#sql('SELECT key, value, checksum FROM value WHERE epoch = ?').all(epoch)
    return new Map(
      (rows as { key: string; value: Bytes; checksum: number }[]).map(({ key, value, checksum }) => {
        if (checksumOf([epoch, key], value) === checksum) return [key, value]
        throw new StoreError('damaged', `the value ${key} of epoch ${epoch} fails its checksum: replace this node`)
      }),
    )
  }

  /**
   * Returns slots from `from` to `to`: as many as fit into `bytesMax`, but at least one if the range contains any.
   * Throws a StoreError `damaged` if a slot is damaged, or `reclaimed` if the scan reaches a reclaimed piece before
   * finding any slot.
   */
  slots(epoch: Epoch, from: Index, to: Index, bytesMax: number): StoredSlot[] {
    const gone = this.pieces.firstReclaimed(epoch, from, to)
    const found: StoredSlot[] = []
    let bytes = 0
    for (const row of this.#rows(epoch, from, Math.min(to, gone - 1))) {
      if (!ArrayBuffer.isView(row.header) || !ArrayBuffer.isView(row.entry)) throw damaged(epoch, row.slot)
      bytes += row.header.length + row.entry.length
      if (found.length > 0 && bytes > bytesMax) break
      if (!isIntact(epoch, row)) throw damaged(epoch, row.slot)
      found.push({ index: row.slot, header: row.header, entry: row.entry })
    }
    if (found.length === 0 && gone <= to) throw reclaimedError(epoch, gone)
    return found
  }

  /**
   * Returns the parts of entries that were kept when their slots were reclaimed. `bytesMax` limits the result as it
   * does in `slots`. Throws a StoreError `damaged` if a part has a wrong checksum.
   */
  kept(epoch: Epoch, from: Index, to: Index, bytesMax: number): KeptEntry[] {
    const found: { index: Index; parts: { offset: number; bytes: Bytes }[] }[] = []
    let size = 0
    const rows = this.#sql('SELECT slot, start, bytes, checksum FROM part WHERE epoch = ? AND slot BETWEEN ? AND ? ORDER BY slot, start')
    for (const { slot, start, bytes, checksum } of rows.iterate(epoch, from, to) as Iterable<PartRow>) {
      if (checksumOf([epoch, slot, start], bytes) !== checksum) throw damaged(epoch, slot)
      size += bytes.length
      if (found.at(-1)?.index !== slot) {
        if (found.length > 0 && size > bytesMax) break
        found.push({ index: slot, parts: [] })
      }
      found.at(-1)!.parts.push({ offset: start, bytes })
    }
    return found
  }

  /** Returns the total size of the parts that are stored for the slots `from` to `to`. */
  keptBytes(epoch: Epoch, from: Index, to: Index): number {
    const sum = this.#sql('SELECT total(length(bytes)) AS bytes FROM part WHERE epoch = ? AND slot BETWEEN ? AND ?')
    return (sum.get(epoch, from, to) as { bytes: number }).bytes
  }

  /** Replaces everything that is stored for the slots `from` to `to` with the kept parts in `entries`. */
  writeKept(epoch: Epoch, from: Index, to: Index, entries: readonly KeptEntry[]): void {
    for (const table of ['slot', 'part']) this.#sql(`DELETE FROM ${table} WHERE epoch = ? AND slot BETWEEN ? AND ?`).run(epoch, from, to)
    for (const { index, parts } of entries)
      for (const { offset, bytes } of parts)
        this.#sql('INSERT INTO part VALUES (?, ?, ?, ?, ?)').run(epoch, index, offset, bytes, checksumOf([epoch, index, offset], bytes))
  }

  /** Throws a StoreError `damaged` if the decided index has a wrong checksum. */
  decided(epoch: Epoch): Index {
    const row = this.#sql('SELECT * FROM epoch WHERE epoch = ?').get(epoch) as { decided: Index; checksum: number } | undefined
    if (row !== undefined && checksumOf([epoch, row.decided]) !== row.checksum)
      throw new StoreError('damaged', `the decided index of epoch ${epoch} fails its checksum: replace this node`)
    return row?.decided ?? 0
  }

  raiseDecided(epoch: Epoch, index: Index): void {
    if (index > this.decided(epoch))
      this.#sql('INSERT OR REPLACE INTO epoch VALUES (?, ?, ?)').run(epoch, index, checksumOf([epoch, index]))
  }

  close(): void {
    this.#database.close()
  }

  #node(): NodeRow {
    const row = this.#sql('SELECT boot, genesis, checksum FROM node WHERE id = 1').get() as NodeRow | undefined
    if (row !== undefined && checksumOf([row.boot, row.genesis]) === row.checksum) return row
    throw new StoreError('damaged', 'the boot number or the genesis record is missing or fails its checksum: replace this node')
  }

  #writeNode(boot: number, genesis: string | null): void {
    this.#sql('UPDATE node SET boot = ?, genesis = ?, checksum = ?').run(boot, genesis, checksumOf([boot, genesis]))
  }

  #recover(epoch: Epoch, decidedThrough: Index): RecoveredEpoch {
    const window: StoredSlot[] = []
    for (const row of this.#rows(epoch, decidedThrough + 1, Number.MAX_SAFE_INTEGER)) {
      // Only intact rows are recovered. If a row is damaged, this node has lost the vote that the slot contained.
      if (isIntact(epoch, row)) window.push({ index: row.slot, header: row.header, entry: row.entry })
      else this.#lost.push({ epoch, index: row.slot })
    }
    const reclaimedThrough = this.pieces.reclaimedThrough(epoch)
    return { epoch, meta: this.meta(epoch), decidedThrough, window, ...(reclaimedThrough > 0 && { reclaimedThrough }) }
  }

  #apply(operation: StoreOperation): void {
    const { epoch } = operation
    if (operation.op === 'meta') {
      const { key, value } = operation
      this.#sql('INSERT OR REPLACE INTO value VALUES (?, ?, ?, ?)').run(epoch, key, value, checksumOf([epoch, key], value))
    } else if (operation.op === 'slot') {
      this.pieces.onWrite(epoch, operation.index, operation.header.length + operation.entry.length)
      this.writeSlot(epoch, operation)
    } else if (operation.op === 'truncateFrom') {
      this.#sql('DELETE FROM slot WHERE epoch = ? AND slot >= ?').run(epoch, operation.index)
    } else {
      this.raiseDecided(epoch, operation.index)
    }
  }

  #rows(epoch: Epoch, from: Index, to: Index): Iterable<SlotRow> {
    const slots = this.#sql('SELECT slot, header, entry, checksum FROM slot WHERE epoch = ? AND slot BETWEEN ? AND ? ORDER BY slot')
    return slots.iterate(epoch, from, to) as Iterable<SlotRow>
  }

  #sql(text: string): StatementSync {
    return this.#statements.getOrInsertComputed(text, () => this.#database.prepare(text))
  }
}

/** The checksum also covers the row's `key`, so that a row with a wrong epoch or index counts as damaged. */
function checksumOf(key: readonly (number | string | null)[], ...contents: readonly Bytes[]): number {
  // Damage can change the type of a column. NaN is not equal to any stored checksum.
  if (!contents.every((bytes) => ArrayBuffer.isView(bytes))) return NaN
  return contents.reduce((sum, bytes) => crc32(bytes, sum), crc32(`${key.join('/')}/`))
}

function isIntact(epoch: Epoch, { slot, header, entry, checksum }: SlotRow): boolean {
  return checksumOf([epoch, slot], header, entry) === checksum
}

function damaged(epoch: Epoch, index: Index): StoreError {
  return new StoreError('damaged', `slot ${index} of epoch ${epoch} fails its checksum: repair it from a peer`)
}

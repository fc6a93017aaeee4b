/**
 * The LogStore port: the storage of one node. For each epoch, it stores slots and small values. It is independent of
 * the consensus protocol. A batch of operations is atomic (an idea from OmniPaxos). One process owns a store at a time.
 */
import { isDeepStrictEqual } from 'node:util'
import { recogniseByName, type Bytes, type NodeId } from '@synod/codec'
import type { Genesis } from './members/configuration.ts'
import type { Epoch, Index, IndexRange } from './slot.ts'

export type StoreOperation =
  /**
   * Saves a small value under a key, for example the promised ballot. It replaces the previous value. Epoch 0 is for
   * the values of the log itself.
   */
  | { readonly op: 'meta'; readonly epoch: Epoch; readonly key: string; readonly value: Bytes }
  /**
   * Writes a slot, decided or not. Earlier slots may still be missing, and the slot may be overwritten later. The
   * protocol decides what the header contains. `isEntryThere` means that the slot already holds this entry, or that an
   * earlier operation writes it there. This saves the store from writing a large entry twice.
   */
  | {
      readonly op: 'slot'
      readonly epoch: Epoch
      readonly index: Index
      readonly header: Bytes
      readonly entry: Bytes
      readonly isEntryThere?: true
    }
  /**
   * Removes the slot at this index and all later ones, as Raft does with a conflicting suffix. The index is always
   * above `decidedThrough`.
   */
  | { readonly op: 'truncateFrom'; readonly epoch: Epoch; readonly index: Index }
  /**
   * Records that every slot of the epoch up to this index holds its decided entry. Ignored if the index is lower than
   * the one already recorded.
   */
  | { readonly op: 'decidedThrough'; readonly epoch: Epoch; readonly index: Index }

export interface StoredSlot {
  readonly index: Index
  readonly header: Bytes
  readonly entry: Bytes
}

/** A part of a stored entry. */
export interface Slice {
  readonly epoch: Epoch
  readonly index: Index
  readonly offset: number
  readonly length: number
}

/**
 * A range of slots whose space is freed together. The pieces of an epoch are adjacent, and the first one begins at
 * index 1.
 */
export interface Piece extends IndexRange {
  /** How many bytes were kept when the piece was reclaimed. Absent if the piece has not been reclaimed. */
  readonly keptBytes?: number
}

/** The parts of an entry that must be kept when its slot is reclaimed. */
export interface KeptSlot {
  readonly index: Index
  /**
   * The byte ranges to keep: in ascending order, not empty, and without overlaps. `bytes` is present if this store
   * could not read its own copy of a part, and the part was fetched from a peer.
   */
  readonly parts: readonly { readonly offset: number; readonly length: number; readonly bytes?: Bytes }[]
}

/** The parts of an entry that were kept when its slot was reclaimed. */
export interface KeptEntry {
  readonly index: Index
  /** The kept parts: sorted by offset, not empty, and without overlaps. */
  readonly parts: readonly { readonly offset: number; readonly bytes: Bytes }[]
}

export interface LogStore {
  /**
   * Returns the record that `writeGenesis` wrote, or undefined in an empty store. Does not affect a process that has
   * the store open. Only allowed before `open`.
   */
  genesis(): Promise<Genesis | undefined>
  /**
   * Takes over the store. This increases `boot`, so that the next write by any other process fails. Throws a
   * StoreError: `wrong_node` or `wrong_cluster` (in which case nothing was changed), `unsafe_settings`,
   * `unknown_version`, `damaged`, or `unavailable`.
   *
   * The new `boot` is also higher than `usedBoot`. A journal passes the highest boot number that it knows, because the
   * store may be an older copy.
   */
  open(self: NodeId, cluster?: string, usedBoot?: number): Promise<Recovered>
  /**
   * Writes the genesis record into an empty store. Does nothing if the store already has the same record, apart from
   * `isRestored`. Throws a StoreError `already_founded` if the store contains anything else. A process that has the
   * store open sees the record the next time it opens the store.
   */
  writeGenesis(genesis: Genesis): Promise<void>
  /**
   * Writes a batch atomically, and resolves when it is durable. The caller may make further calls in the meantime: they
   * take effect in order, and the store may merge them. The caller must never modify the byte arrays that it passed in,
   * because the store may keep them.
   *
   * If a write rejects with a StoreError (`fenced`, `disk_full`, `unavailable`), the store is dead: every later call
   * rejects with the same error and writes nothing. An impossible operation, such as an index below 1 or a truncation
   * at or below `decidedThrough`, is a bug in the caller. It causes a RangeError, and nothing from the batch is
   * written.
   */
  write(operations: readonly StoreOperation[]): Promise<void>
  /**
   * Reads the existing slots from `from` to `to`, both inclusive, in ascending order and in batches of limited size.
   * Throws a StoreError: `damaged` if a slot has a wrong checksum, `reclaimed` when it reaches a reclaimed piece.
   */
  read(epoch: Epoch, from: Index, to: Index): AsyncIterable<readonly StoredSlot[]>
  /**
   * Returns parts of entries in the requested order. A part that was reclaimed, even partly, is undefined. Throws a
   * StoreError `missing` if a part does not exist, or `damaged` if it fails its checksum.
   */
  slices(requests: readonly Slice[]): Promise<(Bytes | undefined)[]>
  /**
   * Returns the pieces that end at or before `through`, in ascending order. Leaves out the last piece of the epoch,
   * because slots may still be added to it.
   */
  pieces(epoch: Epoch, through: Index): readonly Piece[]
  /**
   * Frees the space of a piece, except for the parts in `keep`. Afterwards, only these parts can be read. `slices`
   * returns them at their original offsets. The slots remain decided, but can never be read as a whole again. `keep`
   * must be in ascending order, and may leave out slots from which nothing is kept. The store reads `keep` while it
   * copies the parts. Afterwards, the store may merge the piece with its neighbours. A piece can be reclaimed again to
   * keep less.
   *
   * `piece` may also be the beginning of a piece that has not been reclaimed, including the last piece of the epoch.
   * The remaining slots then become a piece of their own. This may delay writes, so it is used only for repairs. A
   * slot after `piece` must already be durably decided.
   *
   * Atomic: if the promise rejects, the piece is either unchanged or reclaimed. Rejects with a StoreError: `reclaimed`
   * if a part to be kept was already reclaimed, `damaged` or `missing` if its slot has to be repaired first,
   * `unavailable` if the caller may try again. Rejects with a RangeError if there is no such piece. Also rejects with a
   * RangeError unless a slot after the piece is decided. The last decided slot must stay complete, because a node reads
   * it every time it starts.
   */
  reclaim(epoch: Epoch, piece: Piece, keep: AsyncIterable<readonly KeptSlot[]>): Promise<void>
  /** Returns the values that `meta` operations have saved in an epoch, by key. */
  meta(epoch: Epoch): Promise<ReadonlyMap<string, Bytes>>
  /**
   * Reads what was kept from the reclaimed slots `from` to `to`, both inclusive, in ascending order and in batches of
   * limited size. Leaves out slots from which nothing was kept. Throws a StoreError `damaged` if a part is damaged, or
   * if a piece has lost parts (see `KeptSizeChecker`).
   */
  readKept(epoch: Epoch, from: Index, to: Index): AsyncIterable<readonly KeptEntry[]>
  /**
   * Adds a range of slots that a peer has applied and then reclaimed. `from` and `to` are both inclusive. `entries`
   * contains the parts that the peer has kept. The result is the same as if this store had reclaimed these slots
   * itself, and every slot up to `to` counts as decided. Existing slots in the range are replaced, and slots after the
   * range remain. Atomic and durable. The caller must not write anything else at the same time. Throws a RangeError
   * unless `from` is above `decidedThrough` and the entries are in the range. Throws a StoreError in the same cases as
   * `write`.
   */
  writeKept(epoch: Epoch, range: IndexRange, entries: readonly KeptEntry[]): Promise<void>
  /**
   * Replaces damaged or missing decided slots with copies from a peer. The same damage may have made other slots
   * unreadable too, for example those on the same page of the disk. After this call, those other slots count as
   * missing, and can be repaired in the same way. Atomic and durable. Throws a RangeError if a slot is undecided or was
   * reclaimed. Throws a StoreError `unavailable` if the caller may try again.
   */
  repair(epoch: Epoch, slots: readonly StoredSlot[]): Promise<void>
  /**
   * Returns two positions in the database's write-ahead log, in bytes. `writtenTo` is its current end. `neededFrom` is
   * where the database starts reading it after a crash. A write that ended before `neededFrom` survives even if the end
   * of the write-ahead log is lost.
   */
  writeAheadLog?(): Promise<{ readonly writtenTo: number; readonly neededFrom: number }>
  /**
   * Returns the store's counters by name, such as the bytes used and the rows written. Some counters, such as
   * `storage_bytes`, have a metric of their own. The rest appear in `synod_package_number`, with their name as a label.
   */
  counters(): Readonly<Record<string, number>>
  /** Closes the store after all outstanding writes. Idempotent. */
  close(): Promise<void>
}

/** A running log and its loglets use only these methods. They cannot open, restore or repair the store. */
export type OpenedStore = Pick<LogStore, 'write' | 'read' | 'slices' | 'pieces' | 'reclaim' | 'meta' | 'readKept' | 'close'>

export interface LogStoreOptions {
  /** The `options` of the store in the config file. */
  readonly options?: unknown
  /** Called with warnings for the operator. By default, warnings are ignored. */
  readonly warn?: (message: string) => void
  /** Called after each durable transaction. */
  readonly onCommit?: (commit: StoreCommit) => void
}

/** The cost of one transaction of a store. */
export interface StoreCommit {
  /** The time from sending the transaction to the database until it was durable. */
  readonly milliseconds: number
  /** How many calls of `write` shared the transaction. */
  readonly writes: number
  /** The size of the transaction's entries, headers and values in bytes. */
  readonly bytes: number
}

/** A package with a log store exports a factory under the name `store`, so that a config file can name the package. */
export interface LogStoreFactory {
  /**
   * Creates a store. Throws a StoreError `invalid_options` if the options are invalid. Does no I/O: that only begins
   * with `genesis`, `writeGenesis` or `open`.
   */
  create(options: LogStoreOptions): LogStore
}

export interface RecoveredEpoch {
  readonly epoch: Epoch
  readonly meta: ReadonlyMap<string, Bytes>
  readonly decidedThrough: Index
  /** Every existing slot above `decidedThrough`, in ascending order. There may be gaps. */
  readonly window: readonly StoredSlot[]
  /** The highest reclaimed index. Absent if nothing was reclaimed. */
  readonly reclaimedThrough?: Index
  /**
   * The header of the slot at `decidedThrough`. Absent if `decidedThrough` is 0. Added by `recoverEpoch`, not by
   * stores.
   */
  readonly decidedHeader?: Bytes
}

export interface Recovered {
  /** A durable number that increases each time the store is opened. */
  readonly boot: number
  /** Absent in a store that was wiped or never founded. Such a store must not vote. */
  readonly genesis?: Genesis
  /**
   * Set if acknowledged writes may be missing, because the store or its journal was damaged, or an older copy was
   * restored. The value gives the reason. If it is set, the node must not vote with this store.
   */
  readonly setBack?: string
  /**
   * True if the reason for `setBack` is that the store was opened without its journal, or with an old copy of it. As
   * long as nothing is written, opening it again with the right journal loses nothing.
   */
  readonly isJournalAbsent?: boolean
  /** The epochs for which anything is stored, in ascending order. Epoch 0 has only `meta`. */
  readonly epochs: readonly RecoveredEpoch[]
}

export class StoreError extends Error {
  static {
    recogniseByName(this, 'StoreError')
  }

  readonly code:
    | 'wrong_node'
    | 'wrong_cluster'
    | 'already_founded'
    | 'unsafe_settings'
    | 'unknown_version'
    | 'invalid_options'
    | 'fenced'
    | 'damaged'
    | 'missing'
    | 'reclaimed'
    | 'disk_full'
    | 'unavailable'
    | 'closed'
  constructor(code: StoreError['code'], message: string, options?: ErrorOptions) {
    super(message, options)
    this.name = 'StoreError'
    this.code = code
  }
}

/**
 * Throws a StoreError `already_founded` if the stored genesis record differs from the given one. `isRestored` is
 * ignored, so that `init` treats a restored store like any other store of this member, and leaves it unchanged.
 */
export function requireSameGenesis(stored: Genesis, given: Genesis): void {
  const { node, incarnation, configuration } = stored
  if (node === given.node && incarnation === given.incarnation && isDeepStrictEqual(configuration, given.configuration)) return
  throw new StoreError('already_founded', `this store belongs to node ${node} of cluster ${configuration.cluster}: use an empty one`)
}

/**
 * Throws a StoreError if the store belongs to another node or cluster. `open` must call this before it changes
 * anything, because the node that owns the store may be running.
 */
export function requireOwner(genesis: Genesis | undefined, self: NodeId, cluster: string | undefined): void {
  if (genesis === undefined) return
  if (genesis.node !== self)
    throw new StoreError('wrong_node', `this store belongs to node ${genesis.node}, not to ${self}: configure ${self} to use its own store`)
  const { configuration } = genesis
  if (cluster !== undefined && configuration.cluster !== cluster)
    throw new StoreError(
      'wrong_cluster',
      `this store belongs to cluster ${configuration.cluster}, not to ${cluster}: configure ${self} to use its own store`,
    )
}

/**
 * Returns the error for a store that has been taken over. `boot` is the boot number with which the caller opened the
 * store, and `present` is the store's boot number now.
 */
export function fencedError(boot: number, present: number): StoreError {
  return new StoreError(
    'fenced',
    `this store was opened as boot ${boot}, and has since been opened as boot ${present}: only one process may own it, so stop this one`,
  )
}

/** Reads one slot. Returns undefined if it does not exist, and throws the same errors as `read`. */
export async function readSlot(store: Pick<LogStore, 'read'>, epoch: Epoch, index: Index): Promise<StoredSlot | undefined> {
  for await (const slots of store.read(epoch, index, index)) return slots[0]
  return undefined
}

/** Reads slots like `read`, but throws a StoreError `missing` unless every slot in the range exists. */
export async function* readWithoutGaps(store: Pick<LogStore, 'read'>, epoch: Epoch, from: Index, to: Index): ReturnType<LogStore['read']> {
  let next = from
  for await (const slots of store.read(epoch, from, to)) {
    for (const { index } of slots) if (index !== next++) throw missingSlot(epoch, next - 1)
    if (slots.length > 0) yield slots
  }
  if (next <= to) throw missingSlot(epoch, next)
}

/** Returns the piece that contains a slot, or undefined if the slot is in the last piece of its epoch. */
export function pieceAt(store: Pick<LogStore, 'pieces'>, epoch: Epoch, index: Index): Piece | undefined {
  return store.pieces(epoch, Number.MAX_SAFE_INTEGER).find(({ to }) => to >= index)
}

/** Returns a range of an entry, or undefined if none of the parts contains all of it. */
export function rangeOf(parts: KeptEntry['parts'], offset: number, length: number): Bytes | undefined {
  const part = parts.find(({ offset: from, bytes }) => from <= offset && offset + length <= from + bytes.length)
  return part?.bytes.subarray(offset - part.offset, offset - part.offset + length)
}

/** The error that `read` throws for a slot in a reclaimed piece. */
export function reclaimedError(epoch: Epoch, index: Index): StoreError {
  return new StoreError('reclaimed', `slot ${index} of epoch ${epoch} was reclaimed, and only its visible events are left`)
}

export function isReclaimed(error: unknown): boolean {
  return error instanceof StoreError && error.code === 'reclaimed'
}

/** Whether the error says that a slot is damaged or missing. A copy from a peer can repair such a slot. */
export function isDamage(error: unknown): error is StoreError {
  return error instanceof StoreError && (error.code === 'damaged' || error.code === 'missing')
}

/** The error for a slot that is decided but missing from the store. */
export function missingSlot(epoch: Epoch, index: Index): StoreError {
  return new StoreError(
    'missing',
    `slot ${index} of epoch ${epoch} is decided, but is missing from this store: repair this node from its peers`,
  )
}

/** The error that `slices` throws for a part that does not exist. */
export function missingSlice({ epoch, index, offset, length }: Slice): StoreError {
  return new StoreError(
    'missing',
    `bytes ${offset} to ${offset + length} of slot ${index} in epoch ${epoch} are missing from this store: fetch the slot from a peer`,
  )
}

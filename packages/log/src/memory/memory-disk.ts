import { type Bytes, bytesEqual, firstWhere, type NodeId } from '@synod/codec'
import type { Genesis } from '../members/configuration.ts'
import {
  fencedError,
  missingSlot,
  rangeOf,
  reclaimedError,
  requireOwner,
  requireSameGenesis,
  StoreError,
  type KeptEntry,
  type KeptSlot,
  type Piece,
  type Recovered,
  type StoredSlot,
  type StoreOperation,
} from '../log-store.ts'
import { MemoryPieces } from './memory-pieces.ts'
import type { Epoch, Index, IndexRange } from '../slot.ts'
import { checkKept, noPieceError } from '../store/store-operation-checker.ts'

interface EpochRecords {
  readonly meta: Map<string, Bytes>
  decidedThrough: Index
  readonly slots: Map<Index, StoredSlot>
  /** The keys of `slots` in ascending order. New keys are nearly always added at the end. */
  readonly indexes: Index[]
  readonly pieces: MemoryPieces
}

interface MemoryDiskOptions {
  /** A new piece begins after this many bytes of headers and entries. Default 1 MiB. */
  readonly pieceBytes?: number
}

/** The contents of a disk at one moment. */
export interface MemoryDiskCopy {
  readonly boot: number
  readonly bytes: number
  readonly genesis: Genesis | undefined
  readonly epochs: ReadonlyMap<Epoch, EpochRecords>
}

/**
 * The durable data of a memory store. It outlives the store, so that a test can close or crash a store and open another
 * one on the same disk. A test can also make the disk fail.
 */
export class MemoryDisk {
  #boot = 0
  #genesis: Genesis | undefined
  #setBack: string | undefined
  #crashes = 0
  #bytes = 0
  #failure: 'disk_full' | 'unavailable' | undefined
  #epochs = new Map<Epoch, EpochRecords>()
  readonly #damaged = new Set<string>()
  readonly #pieceBytes: number

  constructor({ pieceBytes = 1024 * 1024 }: MemoryDiskOptions = {}) {
    this.#pieceBytes = pieceBytes
  }

  /**
   * Acts like a power cut: writes that are not durable yet are lost, and every store that is open on this disk fails
   * with `unavailable` from then on.
   */
  crash(): void {
    this.#crashes++
  }

  /** Every write fails with this code until `repair` is called. */
  fail(code: 'disk_full' | 'unavailable'): void {
    this.#failure = code
  }

  repair(): void {
    this.#failure = undefined
  }

  copy(): MemoryDiskCopy {
    return { boot: this.#boot, bytes: this.#bytes, genesis: this.#genesis, epochs: cloned(this.#epochs) }
  }

  /**
   * Replaces the contents with an older copy, as if an operator had restored a backup. If `why` is given, every call of
   * `open` returns it as `setBack` until something is written. Without `why`, the store does not notice the change.
   */
  setBack({ boot, bytes, genesis, epochs }: MemoryDiskCopy, why?: string): void {
    this.crash()
    this.#boot = boot
    this.#bytes = bytes
    this.#genesis = genesis
    this.#epochs = cloned(epochs)
    this.#setBack = why
  }

  /** Acts as if a bit of this slot had flipped: reading the slot throws `damaged`, until it is overwritten. */
  damage(epoch: Epoch, index: Index): void {
    this.#damaged.add(`${epoch}/${index}`)
  }

  /** Restores all damaged slots. */
  clearDamage(): void {
    this.#damaged.clear()
  }

  get isDamaged(): boolean {
    return this.#damaged.size > 0
  }

  /** Removes this slot, as if it had never been written. If parts were kept from it, they count as damaged. */
  lose(epoch: Epoch, index: Index): void {
    if (this.#epoch(epoch).pieces.reclaimed(index)?.has(index)) this.damage(epoch, index)
    this.#drop(epoch, index, index)
  }

  /**
   * The number of power cuts so far. A store detects a power cut by checking whether this number has changed since the
   * store was opened.
   */
  get crashes(): number {
    return this.#crashes
  }

  /** The size of all headers, entries and values. */
  get bytes(): number {
    return this.#bytes
  }

  get genesis(): Genesis | undefined {
    return structuredClone(this.#genesis)
  }

  writeGenesis(genesis: Genesis): void {
    if (this.#genesis !== undefined) return requireSameGenesis(this.#genesis, genesis)
    if (this.#epochs.size > 0)
      throw new StoreError('already_founded', 'this store contains records but no genesis record: use an empty one')
    this.#refuseFailing()
    this.#genesis = structuredClone(genesis)
  }

  takeOver(self: NodeId, cluster: string | undefined, usedBoot = 0): Recovered {
    requireOwner(this.#genesis, self, cluster)
    const epochs = [...this.#epochs.keys()]
      .toSorted((left, right) => left - right)
      .flatMap((epoch) => {
        const { meta, decidedThrough, pieces } = this.#epoch(epoch)
        const { reclaimedThrough } = pieces
        this.#dropDamagedAbove(epoch, decidedThrough)
        const window = this.slots(epoch, decidedThrough + 1, Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER)
        const isEmpty = meta.size === 0 && decidedThrough === 0 && window.length === 0
        return isEmpty ? [] : [{ epoch, meta: new Map(meta), decidedThrough, window, ...(reclaimedThrough > 0 && { reclaimedThrough }) }]
      })
    this.#boot = Math.max(this.#boot, usedBoot) + 1
    return {
      boot: this.#boot,
      ...(this.#genesis && { genesis: structuredClone(this.#genesis) }),
      ...(this.#setBack !== undefined && { setBack: this.#setBack }),
      epochs,
    }
  }

  /** Applies a batch, atomically and durably. */
  apply(boot: number, operations: readonly StoreOperation[]): void {
    this.#refuseUnwritable(boot)
    if (operations.length > 0) this.#setBack = undefined
    for (const operation of operations) this.#applyOne(operation)
  }

  pieces(epoch: Epoch, through: Index): readonly Piece[] {
    return this.#epochs.get(epoch)?.pieces.through(through) ?? []
  }

  /** Like `LogStore.reclaim`, but synchronous. The caller must check that a slot after the piece is decided. */
  reclaim(boot: number, epoch: Epoch, piece: Piece, keep: readonly KeptSlot[]): void {
    this.#refuseUnwritable(boot)
    const records = this.#epoch(epoch)
    checkKept(piece, keep, 0)
    const cut = (index: Index, { offset, length, bytes }: KeptSlot['parts'][number]): KeptEntry['parts'][number] => {
      const part = bytes ?? this.part(epoch, index, offset, length)
      if (part) return { offset, bytes: part.slice() }
      throw part === null && !records.slots.has(index) ? missingSlot(epoch, index) : reclaimedError(epoch, piece.from)
    }
    const kept = new Map(
      keep.filter(({ parts }) => parts.length > 0).map(({ index, parts }) => [index, parts.map((part) => cut(index, part))]),
    )
    const before = records.pieces.keptBytes
    if (!records.pieces.reclaim(piece, kept)) throw noPieceError(epoch, piece)
    this.#bytes += records.pieces.keptBytes - before
    for (const [index] of kept) this.#damaged.delete(`${epoch}/${index}`)
    this.#drop(epoch, piece.from, piece.to)
  }

  meta(epoch: Epoch): ReadonlyMap<string, Bytes> {
    return new Map(this.#epochs.get(epoch)?.meta)
  }

  /** Like `LogStore.readKept`, but returns everything at once. */
  kept(epoch: Epoch, from: Index, to: Index): readonly KeptEntry[] {
    const entries = this.#epochs.get(epoch)?.pieces.keptIn(from, to) ?? []
    for (const [index] of entries) this.#refuseDamaged(epoch, index)
    return entries.map(([index, parts]) => ({ index, parts }))
  }

  /** Like `LogStore.writeKept`, but synchronous. The caller has checked the arguments. */
  writeKept(boot: number, epoch: Epoch, range: IndexRange, entries: readonly KeptEntry[]): void {
    this.#refuseUnwritable(boot)
    const records = this.#epoch(epoch)
    const { pieces } = records
    this.#drop(epoch, range.from, range.to)
    const before = pieces.keptBytes
    const kept = entries.map(({ index, parts }) => [index, parts.map(({ offset, bytes }) => ({ offset, bytes: bytes.slice() }))] as const)
    pieces.add(range, records.decidedThrough, new Map(kept))
    this.#bytes += pieces.keptBytes - before
    records.decidedThrough = range.to
  }

  #refuseUnwritable(boot: number): void {
    if (boot !== this.#boot) throw fencedError(boot, this.#boot)
    this.#refuseFailing()
  }

  #refuseFailing(): void {
    if (this.#failure === undefined) return
    throw new StoreError(this.#failure, this.#failure === 'disk_full' ? 'no space left on the memory disk' : 'the memory disk is failing')
  }

  /**
   * Returns slots from `from` to `to`, both inclusive, in ascending order: as many as fit into `bytesMax`, but at least
   * one if there is one. Throws `reclaimed` if it reaches a reclaimed piece before it has found any slot to return.
   */
  slots(epoch: Epoch, from: Index, to: Index, bytesMax: number): StoredSlot[] {
    const records = this.#epochs.get(epoch)
    const found: StoredSlot[] = []
    if (records === undefined) return found
    const gone = records.pieces.nextReclaimed(from, to)
    let bytes = 0
    for (let at = firstAtLeast(records.indexes, from); at < records.indexes.length; at++) {
      const slot = records.slots.get(records.indexes[at]!)!
      if (slot.index > to || /* @fault reclaimed-slot-answered-as-empty-after-gap */ (gone !== undefined && slot.index > gone)) break
      bytes += slot.header.length + slot.entry.length
      if (found.length > 0 && bytes > bytesMax) break
      this.#refuseDamaged(epoch, slot.index)
      found.push(slot)
    }
    // @fault reclaimed-slot-answered-as-empty
    if (found.length === 0 && gone !== undefined) throw reclaimedError(epoch, gone)
    return found
  }

  /** Returns a part of an entry. Undefined if it was reclaimed, null if it does not exist. */
  part(epoch: Epoch, index: Index, offset: number, length: number): Bytes | undefined | null {
    this.#refuseDamaged(epoch, index)
    const records = this.#epochs.get(epoch)
    const reclaimed = records?.pieces.reclaimed(index)
    if (reclaimed !== undefined) return rangeOf(reclaimed.get(index) ?? [], offset, length)
    const entry = records?.slots.get(index)?.entry
    if (entry === undefined || offset < 0 || length < 0 || offset + length > entry.length) return null
    return entry.subarray(offset, offset + length)
  }

  /**
   * Removes damaged slots that are not decided. They held votes of this node, which are now lost, so the store counts
   * as set back.
   */
  #dropDamagedAbove(epoch: Epoch, decided: Index): void {
    const { indexes } = this.#epoch(epoch)
    for (const index of indexes.slice(firstAtLeast(indexes, decided + 1))) {
      if (!this.#damaged.has(`${epoch}/${index}`)) continue
      this.lose(epoch, index)
      this.#setBack = 'slots that were not decided yet are damaged'
    }
  }

  #refuseDamaged(epoch: Epoch, index: Index): void {
    if (this.#damaged.size > 0 && this.#damaged.has(`${epoch}/${index}`)) {
      throw new StoreError('damaged', `slot ${index} of epoch ${epoch} fails its checksum: repair it from a peer`)
    }
  }

  #applyOne(operation: StoreOperation): void {
    const records = this.#epoch(operation.epoch)
    switch (operation.op) {
      case 'meta': {
        this.#bytes += operation.value.length - (records.meta.get(operation.key)?.length ?? 0)
        records.meta.set(operation.key, operation.value)
        return
      }
      case 'slot': {
        const { index, header, entry } = operation
        const former = records.slots.get(index)
        if (operation.isEntryThere === true && !(former !== undefined && bytesEqual(former.entry, entry)))
          throw new RangeError(`slot ${index} of epoch ${operation.epoch} should already have this entry, but has a different one or none`)
        this.#bytes += header.length + entry.length - (former === undefined ? 0 : former.header.length + former.entry.length)
        this.#damaged.delete(`${operation.epoch}/${index}`)
        records.pieces.onWrite(index, header.length + entry.length)
        if (former === undefined) records.indexes.splice(firstAtLeast(records.indexes, index), 0, index)
        records.slots.set(index, { index, header, entry })
        return
      }
      case 'truncateFrom':
        this.#drop(operation.epoch, operation.index, Infinity)
        return
      case 'decidedThrough':
        records.decidedThrough = Math.max(records.decidedThrough, operation.index)
    }
  }

  /** Removes the slots from `from` to `to`, both inclusive. */
  #drop(epoch: Epoch, from: Index, to: Index): void {
    const { indexes, slots } = this.#epoch(epoch)
    const begin = firstAtLeast(indexes, from)
    for (const index of indexes.splice(begin, firstAtLeast(indexes, to + 1) - begin)) {
      const { header, entry } = slots.get(index)!
      this.#bytes -= header.length + entry.length
      slots.delete(index)
      this.#damaged.delete(`${epoch}/${index}`)
    }
  }

  #epoch(epoch: Epoch): EpochRecords {
    let records = this.#epochs.get(epoch)
    if (records === undefined) {
      records = { meta: new Map(), decidedThrough: 0, slots: new Map(), indexes: [], pieces: new MemoryPieces(this.#pieceBytes) }
      this.#epochs.set(epoch, records)
    }
    return records
  }
}

function cloned(epochs: ReadonlyMap<Epoch, EpochRecords>): Map<Epoch, EpochRecords> {
  return new Map(
    Array.from(epochs, ([epoch, { meta, decidedThrough, slots, indexes, pieces }]) => {
      const clone = { meta: new Map(meta), decidedThrough, slots: new Map(slots), indexes: [...indexes], pieces: pieces.clone() }
      return [epoch, clone] as const
    }),
  )
}

/**
 * Returns the array index of the first number that is not below `wanted`. Usually, all numbers are below `wanted`, and
 * the result is the array's length.
 */
function firstAtLeast(ascending: readonly number[], wanted: number): number {
  if ((ascending.at(-1) ?? 0) < wanted) return ascending.length
  return firstWhere(0, ascending.length, (at) => ascending[at]! >= wanted)
}

/**
 * Replaces damaged slots, and the damaged kept parts of reclaimed pieces, with copies from the peers. Repairs run one
 * at a time, because one repair may also fix the slots that the next repair is meant to fix.
 */
import { JobQueue } from '@synod/scheduler'
import type { EpochChain } from '../epochs/epoch-chain.ts'
import { isDamage, isReclaimed, pieceAt, readSlot, StoreError, type KeptSlot, type LogStore, type Piece, type Slice } from '../log-store.ts'
import { LogError } from '../ordered-log.ts'
import type { Epoch, Index, IndexRange, Slot } from '../slot.ts'
import type { DamagedPart, DamageRecord } from './damage-record.ts'
import type { FetchedSlots, SlotSource } from './slot-source.ts'

interface RepairerOptions {
  readonly store: LogStore
  readonly source: SlotSource
  readonly damage: DamageRecord
  readonly chain: () => EpochChain
  readonly decidedThrough: (epoch: Epoch) => Index
  readonly reclaimableThrough: () => Slot
  readonly onReplacing: () => void
  readonly warn?: ((message: string) => void) | undefined
}

/**
 * Thrown if a slot is damaged and can never be repaired, because every peer has reclaimed it or knows that it is void
 * (it comes after its epoch's seal).
 */
export class IrreparableError extends StoreError {
  readonly slot: Slot

  constructor(slot: Slot, why: StoreError) {
    super(why.code, why.message)
    this.slot = slot
  }
}

export class Repairer {
  readonly #options: RepairerOptions
  readonly #repairs = new JobQueue()
  /** The repairs that are waiting or running, by the name of the damaged part. */
  readonly #queued = new Map<string, Promise<void>>()

  constructor(options: RepairerOptions) {
    this.#options = options
  }

  /**
   * Resolves when the slot can be read again. Throws `why` if it cannot be repaired now, or an IrreparableError if it
   * never can be.
   */
  repairSlot(epoch: Epoch, index: Index, why: StoreError): Promise<void> {
    return this.#enqueue(slotPart(epoch, index), () => this.#fetchSlot(epoch, index, why))
  }

  /**
   * Starts to repair a slot that a peer has asked for, unless an earlier repair of it has failed. A repair asks the
   * peers for the slot. So if failed repairs were started again here, two nodes with the same damaged slot would
   * trigger each other's repairs forever.
   */
  repairForPeer(epoch: Epoch, index: Index, why: StoreError): void {
    if (this.#options.damage.isLost(slotPart(epoch, index))) return
    this.repairSlot(epoch, index, why).catch(() => {}) // the operator was warned
  }

  /** Resolves when the kept parts of a reclaimed piece can be read again. Throws `why` if they cannot be repaired. */
  repairPiece(epoch: Epoch, piece: Piece, why: StoreError): Promise<void> {
    return this.#enqueue(piecePart(epoch, piece), async () => {
      const isIntact = await readThrough(this.#options.store.readKept(epoch, piece.from, piece.to)).then(
        () => true,
        () => false,
      )
      if (!isIntact) /* @fault damaged-remains-given-up */ await this.#replacePiece(epoch, piece, why)
    })
  }

  /** Repairs the slot or the reclaimed piece that holds the slice. Throws `why` if it cannot be repaired. */
  repairSlice({ epoch, index }: Slice, why: StoreError): Promise<void> {
    const piece = pieceAt(this.#options.store, epoch, index)
    return piece?.keptBytes === undefined ? this.repairSlot(epoch, index, why) : this.repairPiece(epoch, piece, why)
  }

  /** If the slot is in a reclaimed piece that has lost kept parts, repairs that piece. Throws if that is impossible. */
  async repairLostParts(epoch: Epoch, index: Index): Promise<void> {
    const piece = pieceAt(this.#options.store, epoch, index)
    if (piece?.keptBytes === undefined) return
    await this.#enqueue({ name: `the size of ${describeRange(epoch, piece)}` }, async () => {
      try {
        // Also read the piece's first slot, because that read checks the size of the whole piece (`KeptSizeChecker`).
        for (const slot of [piece.from, index]) await readThrough(this.#options.store.readKept(epoch, slot, slot))
      } catch (error) {
        if (!isDamage(error)) throw error
        await this.#replacePiece(epoch, piece, error)
      }
    })
  }

  /**
   * Queues a repair, unless one is already queued for this part. A peer may ask for the damaged slot several times a
   * second, and each request triggers a repair. A repair that fails takes much longer than the interval between these
   * requests, so duplicates would pile up.
   */
  #enqueue({ name }: Pick<DamagedPart, 'name'>, run: () => Promise<void>): Promise<void> {
    const queued = this.#queued.get(name)
    if (queued !== undefined) return queued
    const repairing = this.#repairs.run(run).finally(() => this.#queued.delete(name))
    this.#queued.set(name, repairing)
    return repairing
  }

  async #fetchSlot(epoch: Epoch, index: Index, why: StoreError): Promise<void> {
    const { source, chain, decidedThrough } = this.#options
    const isIntact = (): Promise<boolean> => this.#isIntact(epoch, index)
    if (index > decidedThrough(epoch)) throw why
    if (await isIntact()) return
    const onSlow = this.#slowWarning(slotPart(epoch, index), why)
    const fetched = await source.fetch(chain(), epoch, index, isIntact, onSlow)
    if (typeof fetched === 'object') return this.#replaceSlots(epoch, index, fetched, why)
    if (await isIntact()) return
    // If the peers have reclaimed the slot, this node can only repair it by reclaiming it too.
    const mayReclaim = index <= this.#lastReclaimable(epoch)
    const piece = fetched === 'reclaimed' && mayReclaim ? await this.#rangeToReplace(epoch, index, onSlow) : undefined
    if (piece !== undefined) return this.#replacePiece(epoch, piece, why)
    this.#reportLost(slotPart(epoch, index), why)
    throw fetched === 'reclaimed' && !mayReclaim ? new IrreparableError((chain().of(epoch)?.base ?? 0) + index, why) : why
  }

  /**
   * Writes the fetched copy of the slot at `index`. Also writes the fetched slots after it, but stops at the first one
   * that is intact or undecided on this node.
   */
  async #replaceSlots(epoch: Epoch, index: Index, fetched: FetchedSlots, why: StoreError): Promise<void> {
    const { store, damage, decidedThrough, warn } = this.#options
    const slots = fetched.slots.slice(0, 1)
    for (const slot of fetched.slots.slice(1)) {
      if (slot.index > decidedThrough(epoch) || (await this.#isIntact(epoch, slot.index))) break
      slots.push(slot)
    }
    try {
      // @fault damaged-slot-stays
      await store.repair(epoch, slots)
    } catch (error) {
      const reason = `the store cannot write the copy from ${fetched.peer}: check the disk, and replace this node`
      if (isDamage(error)) this.#reportLost(slotPart(epoch, index), error, reason)
      throw error
    }
    for (const slot of slots) damage.onSlotRepaired(slotPart(epoch, slot.index))
    const range = describeRange(epoch, { from: index, to: slots.at(-1)!.index })
    warn?.(`${range} were damaged, and were restored from ${fetched.peer}: check the disk (${why.message})`)
  }

  /** This node does not know which of the piece's kept parts were lost, so it restores them all from its peers. */
  async #replacePiece(epoch: Epoch, piece: Piece, why: StoreError): Promise<void> {
    const { store, damage, warn } = this.#options
    try {
      await store.reclaim(epoch, piece, this.#keptByPeers(epoch, piece, why))
    } catch (error) {
      const { code, cause } = error as StoreError
      if (code === 'closed') throw error
      // If fetching from the peers failed, the store may have wrapped that error in one of its own.
      const peerError = [error, cause].find((each) => each instanceof LogError)
      if (peerError !== undefined) this.#reportLost(piecePart(epoch, piece), peerError)
      else this.#reportLost(piecePart(epoch, piece), error as Error, 'the store cannot write the copy from the peers')
      throw why
    }
    damage.onPieceReplaced(epoch, piece)
    warn?.(`${describeRange(epoch, piece)} were rebuilt from the peers to repair damage: check the disk (${why.message})`)
  }

  async *#keptByPeers(epoch: Epoch, piece: Piece, why: StoreError): AsyncIterable<readonly KeptSlot[]> {
    const { source, chain, onReplacing } = this.#options
    yield* source.kept(chain(), epoch, piece, this.#slowWarning(piecePart(epoch, piece), why))
    onReplacing()
  }

  /** Returns a function that warns of a slow repair. It warns at most once, even if the repair needs many searches. */
  #slowWarning(part: DamagedPart, why: Error): () => void {
    const { damage, warn } = this.#options
    let isReported = damage.isLost(part)
    return () => {
      if (!isReported) warn?.(`${part.name} is damaged, and no peer has sent a copy yet (${why.message})`)
      isReported = true
    }
  }

  #reportLost(part: DamagedPart, why: Error, reason = 'no peer has it at the moment'): void {
    const { damage, warn } = this.#options
    if (damage.onLost(part)) warn?.(`${part.name} is damaged, and ${reason} (${why.message})`)
  }

  /** Returns the last index that may be reclaimed. The node keeps the epoch's seal, and what it needs for a restart. */
  #lastReclaimable(epoch: Epoch): Index {
    const { chain, reclaimableThrough } = this.#options
    const record = chain().of(epoch)
    if (record === undefined) return 0
    const lastSlot = Math.min(reclaimableThrough(), (chain().endOf(epoch) ?? Infinity) - 1)
    return lastSlot - record.base
  }

  /**
   * Returns the range to replace in order to repair a slot that the peers have reclaimed. That is the slot's piece, or
   * the beginning of the piece if this node may not reclaim all of it. Returns undefined if no peer sends the slot's
   * kept parts.
   */
  async #rangeToReplace(epoch: Epoch, index: Index, onSlow: () => void): Promise<Piece | undefined> {
    const { store, source, chain } = this.#options
    const last = this.#lastReclaimable(epoch)
    const piece = pieceAt(store, epoch, index)
    // Prefer to replace the entire piece, because that works even if the store can no longer read any of it.
    if (piece !== undefined && piece.to <= last) return piece
    // Otherwise, reclaim no further than a peer has, because a lagging voter may still need the newest slots.
    const to = await source.reclaimedThrough(chain(), epoch, { from: index, to: last }, onSlow)
    const before = store.pieces(epoch, index - 1).at(-1)
    return to === undefined ? undefined : { from: (before?.to ?? 0) + 1, to }
  }

  async #isIntact(epoch: Epoch, index: Index): Promise<boolean> {
    try {
      return (await readSlot(this.#options.store, epoch, index)) !== undefined
    } catch (error) {
      if (isDamage(error)) return false
      // The slot was reclaimed in the meantime, so the complete slot is no longer needed.
      if (isReclaimed(error)) return true
      throw error
    }
  }
}

/** Reads all batches and discards them. Rejects if one of them cannot be read. */
export async function readThrough(batches: AsyncIterable<unknown>): Promise<void> {
  const reading = batches[Symbol.asyncIterator]()
  while ((await reading.next()).done !== true);
}

function slotPart(epoch: Epoch, index: Index): DamagedPart {
  return { name: `slot ${index} of epoch ${epoch}`, epoch, index }
}

function piecePart(epoch: Epoch, piece: Piece): DamagedPart {
  return { name: `a part of ${describeRange(epoch, piece)}`, epoch, index: piece.from }
}

function describeRange(epoch: Epoch, { from, to }: IndexRange): string {
  return `slots ${from} to ${to} of epoch ${epoch}`
}

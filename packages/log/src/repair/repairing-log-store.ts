/**
 * A store that repairs itself. If a decided slot is damaged or missing when it is read, the store fetches it from a
 * peer, writes it again, and then returns it. For the reader, this is only a delay. If no peer has the slot, reading it
 * fails. The store never returns damaged data. This file finds the damage, and repairer.ts repairs it.
 */
import type { Bytes, NodeId } from '@synod/codec'
import type { EpochChain } from '../epochs/epoch-chain.ts'
import {
  isDamage,
  isReclaimed,
  missingSlot,
  StoreError,
  type KeptEntry,
  type KeptSlot,
  type LogStore,
  type OpenedStore,
  type Piece,
  type Recovered,
  type Slice,
  type StoredSlot,
  type StoreOperation,
} from '../log-store.ts'
import type { SlicesOptions } from '../ordered-log.ts'
import type { Epoch, Index, Slot } from '../slot.ts'
import { DamageRecord } from './damage-record.ts'
import { readThrough, Repairer } from './repairer.ts'
import type { SlotSource } from './slot-source.ts'

interface RepairingLogStoreOptions {
  readonly store: LogStore
  readonly recovered: Recovered
  readonly chain: EpochChain
  readonly source: SlotSource
  readonly warn?: ((message: string) => void) | undefined
}

/**
 * The maximum number of slots in the first read after damage has been found. Each read that finds no damage doubles the
 * limit.
 */
const slotsAfterDamage = 256

export class RepairingLogStore implements OpenedStore {
  readonly #store: LogStore
  readonly #decided = new Map<Epoch, Index>()
  readonly #damage = new DamageRecord()
  readonly #repairer: Repairer
  /**
   * The view of the store that this node uses to answer its peers. A read stops before the first damaged slot, and that
   * slot is repaired in the background. If an answer had to wait for the repair, two damaged nodes could wait for each
   * other.
   */
  readonly undamaged: Pick<LogStore, 'read' | 'readKept' | 'pieces'> = {
    readKept: (epoch, from, to) => this.#store.readKept(epoch, from, to),
    pieces: (epoch, through) => this.#store.pieces(epoch, through),
    read: (epoch, from, to) =>
      this.#read(epoch, from, to, (index, why) => {
        this.#repairer.repairForPeer(epoch, index, why)
        return Promise.resolve(false)
      }),
  }
  /** Returns the chain of epochs. Until the log is running, this is the chain that was found in the store. */
  chain: () => EpochChain
  /** Returns the last slot that may be reclaimed (`LogSpace`), or 0 until the log is running. */
  reclaimableThrough: () => Slot = () => 0
  /**
   * Whether a peer's history is known to differ, so that its slots must not be copied. A repair cannot wait for a
   * comparison, because the comparison may need the damaged slot.
   */
  differs: (peer: NodeId) => boolean = () => false
  /**
   * Called when the kept parts of a damaged piece have been fetched from the peers, just before they replace this
   * node's copy of the piece.
   */
  onReplacing = (): void => {}

  constructor({ store, recovered, chain, source, warn }: RepairingLogStoreOptions) {
    this.#store = store
    this.chain = () => chain
    for (const { epoch, decidedThrough } of recovered.epochs) this.#decided.set(epoch, decidedThrough)
    this.#repairer = new Repairer({
      store,
      source,
      warn,
      damage: this.#damage,
      chain: () => this.chain(),
      decidedThrough: (epoch) => this.#decidedThrough(epoch),
      reclaimableThrough: () => this.reclaimableThrough(),
      onReplacing: () => this.onReplacing(),
    })
  }

  /** A message for the operator that describes the damage found on this disk. Undefined if none was found. */
  get damage(): string | undefined {
    return this.#damage.summary
  }

  repairCounters(): Readonly<Record<string, number>> {
    return this.#damage.counters
  }

  async write(operations: readonly StoreOperation[]): Promise<void> {
    await this.#store.write(operations)
    for (const operation of operations) {
      if (operation.op !== 'decidedThrough') continue
      this.#decided.set(operation.epoch, Math.max(operation.index, this.#decidedThrough(operation.epoch)))
    }
  }

  read(epoch: Epoch, from: Index, to: Index): AsyncIterable<readonly StoredSlot[]> {
    return this.#read(epoch, from, to, async (index, why) => {
      await this.#repairer.repairSlot(epoch, index, why)
      return true
    })
  }

  /**
   * Reads slots, and calls `onDamage` for each damaged one. If `onDamage` resolves with true, the damaged slot is read
   * again. If it resolves with false, reading stops at that slot.
   */
  async *#read(
    epoch: Epoch,
    from: Index,
    to: Index,
    onDamage: (index: Index, why: StoreError) => Promise<boolean>,
  ): AsyncIterable<readonly StoredSlot[]> {
    let slotsMax = Infinity
    let repairedIndex = 0
    for (let next = from; next <= to;) {
      const end = Math.min(to, next + slotsMax - 1)
      let why: StoreError | undefined
      try {
        for await (const batch of this.#store.read(epoch, next, end)) {
          const whole = this.#withoutGap(epoch, next, batch)
          if (whole.length > 0) yield whole
          next = (whole.at(-1)?.index ?? next - 1) + 1
          if (whole !== batch) break
        }
        if (next <= Math.min(end, this.#decidedThrough(epoch))) why = missingSlot(epoch, next)
      } catch (error) {
        if (!isDamage(error)) throw error
        // The error does not say which slot is damaged. So read fewer slots at a time, until a single slot fails.
        if (end > next) {
          slotsMax = Math.min(slotsAfterDamage, Math.ceil((end - next) / 2))
          continue
        }
        why = error
      }
      if (why === undefined) {
        next = end + 1
        slotsMax *= 2
        continue
      }
      // Give up if this slot has just been repaired. A faulty disk may accept the write and still fail to read it back.
      if (repairedIndex === next) throw why
      // @fault damaged-slot-given-up
      if (!(await onDamage(next, why))) return
      repairedIndex = next
      slotsMax = 1
    }
  }

  async slices(requests: readonly Slice[], { mustExist = false, onRepair }: SlicesOptions = {}): Promise<(Bytes | undefined)[]> {
    if (mustExist) for (const { epoch, index } of requests) await this.#repairer.repairLostParts(epoch, index)
    try {
      return await this.#store.slices(requests)
    } catch (error) {
      if (!isDamage(error)) throw error
    }
    onRepair?.()
    const found: (Bytes | undefined)[] = []
    for (const request of requests) found.push(await this.#slice(request))
    return found
  }

  async *readKept(epoch: Epoch, from: Index, to: Index): AsyncIterable<readonly KeptEntry[]> {
    for (let [next, isRepaired] = [from, false]; next <= to;) {
      try {
        for await (const batch of this.#store.readKept(epoch, next, to)) {
          yield batch
          next = batch.at(-1)!.index + 1
        }
        return
      } catch (error) {
        if (!isDamage(error) || isRepaired) throw error
        for (const piece of this.#store.pieces(epoch, Number.MAX_SAFE_INTEGER))
          if (piece.keptBytes !== undefined && piece.to >= next && piece.from <= to) await this.#repairer.repairPiece(epoch, piece, error)
        isRepaired = true
      }
    }
  }

  async reclaim(epoch: Epoch, piece: Piece, keep: AsyncIterable<readonly KeptSlot[]>): Promise<void> {
    try {
      await this.#store.reclaim(epoch, piece, keep)
      this.#damage.forgetLost(epoch, piece)
    } catch (error) {
      // A `reclaimed` error can mean that the data was freed on purpose, or that the disk has lost it. So check the
      // piece for lost parts.
      if (isReclaimed(error)) await this.#repairer.repairLostParts(epoch, piece.from)
      if (!isDamage(error)) throw error
      const { from, to, keptBytes } = piece
      try {
        await readThrough(keptBytes === undefined ? this.read(epoch, from, to) : this.readKept(epoch, from, to))
      } catch (still) {
        // The repair found that the peers had already reclaimed the piece, so it reclaimed the piece on this node too.
        if (isReclaimed(still)) return
        if (!isDamage(still)) throw still // if no peer has the slots, the operator was already warned
      }
      throw new StoreError(
        'unavailable',
        `slots ${from} to ${to} of epoch ${epoch} are damaged, and can only be reclaimed once they are repaired`,
      )
    }
  }

  pieces(epoch: Epoch, through: Index): readonly Piece[] {
    return this.#store.pieces(epoch, through)
  }

  meta(epoch: Epoch): Promise<ReadonlyMap<string, Bytes>> {
    return this.#store.meta(epoch)
  }

  close(): Promise<void> {
    return this.#store.close()
  }

  #decidedThrough(epoch: Epoch): Index {
    return this.#decided.get(epoch) ?? 0
  }

  /** Returns the slots before the first gap. A missing slot only counts as a gap if it is decided. */
  #withoutGap(epoch: Epoch, from: Index, batch: readonly StoredSlot[]): readonly StoredSlot[] {
    const decided = this.#decidedThrough(epoch)
    const gap = batch.findIndex(({ index }, at) => index !== from + at && from + at <= decided)
    return gap < 0 ? batch : batch.slice(0, gap)
  }

  async #slice(request: Slice): Promise<Bytes | undefined> {
    const read = async (): Promise<Bytes | undefined> => (await this.#store.slices([request]))[0]
    try {
      return await read()
    } catch (error) {
      if (!isDamage(error)) throw error
      await this.#repairer.repairSlice(request, error)
      return read()
    }
  }
}

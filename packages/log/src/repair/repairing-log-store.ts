/**
 * A LogStore that repairs itself. If a decided slot is damaged or missing when it is read, the store fetches it from a
 * peer, writes it again, and then returns it. For the reader, this is only a delay. If no peer has the slot, reading it
 * fails. The store never returns damaged data.
 */
import type { Bytes } from '@synod/codec'
import type { Genesis } from '../members/configuration.ts'
import type { EpochChain } from '../epochs/epoch-chain.ts'
import {
  isDamage,
  isReclaimed,
  missingSlot,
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
import type { Epoch, Index, Slot } from '../slot.ts'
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
const cautiousSlots = 256

/**
 * Thrown if a slot is damaged and can never be repaired, because every peer has reclaimed it or knows that it is void.
 */
export class IrreparableError extends StoreError {}

export class RepairingLogStore implements LogStore {
  readonly #options: RepairingLogStoreOptions
  readonly #store: LogStore
  readonly #decided = new Map<Epoch, Index>()
  readonly #counters = { damagedSlots: 0, repairedSlots: 0 }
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
        this.#repairSlot(epoch, index, why).catch(() => {}) // the operator was warned
        return Promise.resolve(false)
      }),
  }
  /**
   * Resolves when the running repair is complete. Repairs run one at a time, because one repair may also fix the slots
   * that the next repair is meant to fix.
   */
  #repairing: Promise<void> = Promise.resolve()
  /** The damaged parts that no peer could provide. They are remembered so that each is reported and counted once. */
  readonly #lost = new Map<string, { readonly epoch: Epoch; readonly index: Index }>()
  /** Returns the chain of epochs. Until the log is running, this is the chain that was found in the store. */
  chain: () => EpochChain
  /** Returns the last slot that may be reclaimed (`LogSpace`), or 0 until the log is running. */
  reclaimableThrough: () => Slot = () => 0
  /**
   * Called when the kept parts of a damaged piece have been fetched from the peers, just before they replace this
   * node's copy of the piece.
   */
  onReplacing = (): void => {}

  constructor(options: RepairingLogStoreOptions) {
    this.#options = options
    this.#store = options.store
    this.chain = () => options.chain
    for (const { epoch, decidedThrough } of options.recovered.epochs) this.#decided.set(epoch, decidedThrough)
  }

  /** A message for the operator that describes the damage found on this disk. Undefined if none was found. */
  get damage(): string | undefined {
    const { damagedSlots, repairedSlots } = this.#counters
    if (damagedSlots === 0) return undefined
    const rest =
      damagedSlots === repairedSlots ? 'and fetched again from its peers' : `and ${repairedSlots} of them fetched again from its peers`
    return `${damagedSlots} slots of its log were found damaged ${rest}: check its disk`
  }

  repairCounters(): Readonly<Record<string, number>> {
    return this.#counters
  }

  async write(operations: readonly StoreOperation[]): Promise<void> {
    await this.#store.write(operations)
    for (const operation of operations) if (operation.op === 'decidedThrough') this.#onDecided(operation.epoch, operation.index)
  }

  read(epoch: Epoch, from: Index, to: Index): AsyncIterable<readonly StoredSlot[]> {
    return this.#read(epoch, from, to, async (index, why) => {
      await this.#repairSlot(epoch, index, why)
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
    let together = Infinity
    let repaired = 0
    for (let next = from; next <= to;) {
      const end = Math.min(to, next + together - 1)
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
        if (end > next) {
          together = Math.min(cautiousSlots, Math.ceil((end - next) / 2))
          continue
        }
        why = error
      }
      if (why === undefined) {
        next = end + 1
        together *= 2
        continue
      }
      // Give up if this slot has just been repaired. A faulty disk may accept the write and still fail to read it back.
      if (repaired === next) throw why
      if (!(await onDamage(next, why))) return
      repaired = next
      together = 1
    }
  }

  async slices(requests: readonly Slice[]): Promise<(Bytes | undefined)[]> {
    try {
      return await this.#store.slices(requests)
    } catch (error) {
      if (!isDamage(error)) throw error
    }
    const found: (Bytes | undefined)[] = []
    for (const request of requests) found.push(await this.#slice(request))
    return found
  }

  async reclaim(epoch: Epoch, piece: Piece, keep: AsyncIterable<readonly KeptSlot[]>): Promise<void> {
    try {
      await this.#store.reclaim(epoch, piece, keep)
      this.#forgetLost(epoch, piece)
    } catch (error) {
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

  async writeKept(epoch: Epoch, range: Pick<Piece, 'from' | 'to'>, entries: readonly KeptEntry[]): Promise<void> {
    await this.#store.writeKept(epoch, range, entries)
    this.#onDecided(epoch, range.to)
  }

  genesis(): Promise<Genesis | undefined> {
    return this.#store.genesis()
  }

  writeGenesis(genesis: Genesis): Promise<void> {
    return this.#store.writeGenesis(genesis)
  }

  open(self: Genesis['node'], cluster?: string): Promise<Recovered> {
    return this.#store.open(self, cluster)
  }

  pieces(epoch: Epoch, through: Index): readonly Piece[] {
    return this.#store.pieces(epoch, through)
  }

  meta(epoch: Epoch): Promise<ReadonlyMap<string, Bytes>> {
    return this.#store.meta(epoch)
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
          if (piece.keptBytes !== undefined && piece.to >= next && piece.from <= to) await this.#repairPiece(epoch, piece, error)
        isRepaired = true
      }
    }
  }

  repair(epoch: Epoch, slots: readonly StoredSlot[]): Promise<void> {
    return this.#store.repair(epoch, slots)
  }

  counters(): Readonly<Record<string, number>> {
    return this.#store.counters()
  }

  close(): Promise<void> {
    return this.#store.close()
  }

  #onDecided(epoch: Epoch, index: Index): void {
    this.#decided.set(epoch, Math.max(index, this.#decidedThrough(epoch)))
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
      const { epoch, index } = request
      if (!isDamage(error)) throw error
      const piece = this.#pieceOf(epoch, index)
      if (piece?.keptBytes !== undefined) await this.#repairPiece(epoch, piece, error)
      else if (await this.#isSound(epoch, index)) throw error
      else await this.#repairSlot(epoch, index, error)
      return read()
    }
  }

  #pieceOf(epoch: Epoch, index: Index): Piece | undefined {
    return this.#store.pieces(epoch, Number.MAX_SAFE_INTEGER).find(({ to }) => to >= index)
  }

  /** Resolves when the slot can be read again. Throws `why` if it cannot be repaired. */
  #repairSlot(epoch: Epoch, index: Index, why: StoreError): Promise<void> {
    return this.#inTurn(() => this.#repairNow(epoch, index, why))
  }

  /** Resolves when the kept parts of a reclaimed piece can be read again. */
  #repairPiece(epoch: Epoch, piece: Piece, why: StoreError): Promise<void> {
    return this.#inTurn(async () => {
      const isSound = await readThrough(this.#store.readKept(epoch, piece.from, piece.to)).then(
        () => true,
        () => false,
      )
      if (!isSound) await this.#replacePiece(epoch, piece, why)
    })
  }

  /** Restores all kept parts of the piece from the peers, because this node does not know which of them were lost. */
  async #replacePiece(epoch: Epoch, piece: Piece, why: StoreError): Promise<void> {
    const { warn } = this.#options
    const slots = `slots ${piece.from} to ${piece.to} of epoch ${epoch}`
    const what = `a kept part of ${slots}`
    try {
      await this.#store.reclaim(epoch, piece, this.#keptByPeers(epoch, piece))
    } catch (error) {
      this.#reportLost(what, epoch, piece.from, error as Error)
      throw why
    }
    // The new piece also replaces the parts that were lost earlier, and those have already been counted as damaged.
    const lost = this.#forgetLost(epoch, piece)
    this.#counters.repairedSlots += lost
    if (lost === 0) this.#countRepair(what)
    warn?.(`the kept parts of ${slots} were damaged, and were restored from the peers: check the disk (${why.message})`)
  }

  async *#keptByPeers(epoch: Epoch, piece: Piece): AsyncIterable<readonly KeptSlot[]> {
    yield* this.#options.source.kept(this.chain(), epoch, piece)
    this.onReplacing()
  }

  #reportLost(what: string, epoch: Epoch, index: Index, why: Error): void {
    if (this.#lost.has(what)) return
    this.#lost.set(what, { epoch, index })
    this.#counters.damagedSlots++
    this.#options.warn?.(`${what} is damaged, and no peer has it at the moment (${why.message})`)
  }

  /** Forgets the lost parts of a piece that has been rewritten. Returns how many there were. */
  #forgetLost(epoch: Epoch, { from, to }: Piece): number {
    const lost = [...this.#lost].filter(([, at]) => at.epoch === epoch && at.index >= from && at.index <= to)
    for (const [what] of lost) this.#lost.delete(what)
    return lost.length
  }

  #countRepair(what: string): void {
    if (!this.#lost.delete(what)) this.#counters.damagedSlots++
    this.#counters.repairedSlots++
  }

  async #inTurn(run: () => Promise<void>): Promise<void> {
    const repairing = this.#repairing.then(run)
    this.#repairing = repairing.catch(() => {}) // the caller gets the error
    await repairing
  }

  async #repairNow(epoch: Epoch, index: Index, why: StoreError): Promise<void> {
    if (index > this.#decidedThrough(epoch)) throw why
    if (await this.#isSound(epoch, index)) return
    const { source, warn } = this.#options
    const fetched = await source.fetch(this.chain(), epoch, index, () => this.#isSound(epoch, index))
    if (fetched === undefined || fetched === 'reclaimed') {
      if (await this.#isSound(epoch, index)) return
      const piece = this.#pieceOf(epoch, index)
      // The peers have reclaimed the piece, and this node is allowed to reclaim it too.
      if (fetched === 'reclaimed' && piece !== undefined && this.#isUnneeded(epoch, piece)) return this.#replacePiece(epoch, piece, why)
      this.#reportLost(describeSlot(epoch, index), epoch, index, why)
      throw fetched === undefined ? why : new IrreparableError(why.code, why.message)
    }
    const slots = fetched.slots.slice(0, 1)
    for (const slot of fetched.slots.slice(1)) {
      if (slot.index > this.#decidedThrough(epoch) || (await this.#isSound(epoch, slot.index))) break
      slots.push(slot)
    }
    await this.#store.repair(epoch, slots)
    for (const slot of slots) this.#countRepair(describeSlot(epoch, slot.index))
    warn?.(
      `slots ${index} to ${slots.at(-1)!.index} of epoch ${epoch} were damaged, and were restored from ${fetched.peer}: check the disk (${why.message})`,
    )
  }

  #isUnneeded(epoch: Epoch, { to }: Piece): boolean {
    const record = this.chain().of(epoch)
    return record !== undefined && record.base + to <= this.reclaimableThrough()
  }

  async #isSound(epoch: Epoch, index: Index): Promise<boolean> {
    try {
      for await (const slots of this.#store.read(epoch, index, index)) return slots.length > 0
      return false
    } catch (error) {
      if (isDamage(error)) return false
      // The slot was reclaimed in the meantime, so the complete slot is no longer needed.
      if (isReclaimed(error)) return true
      throw error
    }
  }
}

async function readThrough(batches: AsyncIterable<unknown>): Promise<void> {
  const reading = batches[Symbol.asyncIterator]()
  while ((await reading.next()).done !== true);
}

/** Names a slot in warnings. The name is also its key in `#lost`. */
function describeSlot(epoch: Epoch, index: Index): string {
  return `slot ${index} of epoch ${epoch}`
}

/** Counts the damage that was found on this node's disk, and how much of it was repaired. */
import type { Piece } from '../log-store.ts'
import type { Epoch, Index } from '../slot.ts'

/**
 * The place where damage was found: one slot, or the data that was kept when a piece was reclaimed. For a piece,
 * `index` is that of its first slot.
 */
export interface DamagedPart {
  /** Identifies the part, and names it in warnings. */
  readonly name: string
  readonly epoch: Epoch
  readonly index: Index
}

export class DamageRecord {
  readonly counters = { damagedSlots: 0, repairedSlots: 0 }
  /** The damaged parts that could not be repaired, by name. They are remembered so that each is counted once. */
  readonly #lost = new Map<string, DamagedPart>()

  /** A message for the operator that describes the damage. Undefined if none was found. */
  get summary(): string | undefined {
    const { damagedSlots, repairedSlots } = this.counters
    if (damagedSlots === 0) return undefined
    const rest =
      damagedSlots === repairedSlots ? 'and fetched again from its peers' : `and ${repairedSlots} of them fetched again from its peers`
    const found = damagedSlots === 1 ? '1 slot of its log was' : `${damagedSlots} slots of its log were`
    return `${found} found damaged ${rest}: check its disk`
  }

  isLost({ name }: DamagedPart): boolean {
    return this.#lost.has(name)
  }

  /** Records that the part could not be repaired. Returns false if that was already known. */
  onLost(part: DamagedPart): boolean {
    if (this.#lost.has(part.name)) return false
    this.#lost.set(part.name, part)
    this.counters.damagedSlots++
    return true
  }

  onSlotRepaired({ name }: DamagedPart): void {
    if (!this.#lost.delete(name)) this.counters.damagedSlots++
    this.counters.repairedSlots++
  }

  /**
   * Counts the repair of a whole piece. Any lost parts of the piece were already counted as damaged by `onLost`, so
   * they are now counted only as repaired.
   */
  onPieceReplaced(epoch: Epoch, piece: Piece): void {
    const lost = this.forgetLost(epoch, piece)
    if (lost === 0) this.counters.damagedSlots++
    this.counters.repairedSlots += Math.max(1, lost)
  }

  /** Forgets the lost parts of a piece that has been rewritten. Returns how many there were. */
  forgetLost(epoch: Epoch, { from, to }: Piece): number {
    const lost = [...this.#lost.values()].filter((part) => part.epoch === epoch && part.index >= from && part.index <= to)
    for (const { name } of lost) this.#lost.delete(name)
    return lost.length
  }
}

/**
 * Holds the terms of the newest events (hashes of their types and tags, see read-side/terms.ts), so that an append's
 * condition can be checked against the events that were appended after the condition was looked up. A term is
 * represented by its first 32 bits, which are called its *short hash*. On every node, the window covers the same
 * events and has the same short hashes for them. This holds after a restart too, because the short hashes are also in
 * the read side (slot-index.ts). So a comparison has the same result on every node.
 *
 * Two terms may have the same short hash. This does no harm, because a match only means that the condition has to be
 * looked up again.
 *
 * A slot may hold a thousand conditions, so checking a condition must not visit every event in the window. Positions
 * are therefore grouped in blocks of 32. For each short hash and block, a hash table has a 32-bit mask that says which
 * events of the block have the short hash. A check takes about one step per block for each short hash of the condition.
 * The function that maps a short hash to a bucket is chosen at random in each process, so that a client cannot choose
 * tags that all land in one bucket. The choice does not affect the result of a check.
 */
import { doubled } from '../machine/doubled.ts'
import { wordOf, type Term } from '../read-side/terms.ts'

interface HashedItem {
  readonly types: readonly number[]
  readonly tags: readonly number[]
}

export function shortHashOf(term: Term): number {
  return wordOf(term, 0)
}

/**
 * Limits the work of one check, because no other command is applied while it runs. The work is the number of short
 * hashes in the condition, times the number of short hashes in the events that are checked. A check at this limit takes
 * about `comparisonsMax / 32` steps. The limit affects verdicts, so it must be the same on every node.
 */
const comparisonsMax = 2 ** 22
/**
 * The hash table has a fixed number of buckets, and need not grow. A check that stays within `comparisonsMax` finds at
 * most about 1,000 unrelated short hashes in the buckets that it searches (`comparisonsMax / 2 ** bucketBits`).
 */
const bucketBits = 12

export class ConditionWindow {
  readonly #positionsMax: number
  /**
   * The short hashes of all positions, one after another. This array, the next three and `#ends` are ring buffers,
   * whose lengths are powers of two.
   */
  #shortHashes = new Uint32Array(1024)
  /** For each short hash, the low 32 bits of its event's position. */
  #positions = new Uint32Array(1024)
  /**
   * For each short hash, a mask with one bit per event of its block. A bit is set for the event that this entry belongs
   * to, and for each earlier event in the block that has the same short hash.
   */
  #bits = new Uint32Array(1024)
  /**
   * For each short hash, the index of the next older short hash in the same bucket. A bucket lists a short hash only
   * once per block.
   */
  #older = new Float64Array(1024)
  /**
   * For each bucket, the index of its newest short hash. Following `#older` from there lists the bucket's short hashes.
   * The list ends at the first short hash that has left the window.
   */
  readonly #newest = new Float64Array(2 ** bucketBits).fill(-1)
  readonly #factor = crypto.getRandomValues(new Int32Array(1))[0]! | 1
  /**
   * Where the short hashes of each position end. The short hashes of a position begin where those of the previous
   * position end. So this array also has an entry for the position just before the window.
   */
  #ends = new Float64Array(512)
  #end = 0
  /** The window holds the positions from `first` to `head`. */
  #first = 1
  #head = 0
  /** During a check, the events that may still match the current item: one element per block, and one bit per event. */
  #candidates: Int32Array
  #spare: Int32Array

  constructor(positionsMax: number) {
    this.#positionsMax = positionsMax
    this.#candidates = new Int32Array((positionsMax >>> 5) + 2)
    this.#spare = this.#candidates.slice()
  }

  /** Starts over: the next event to be added is the one at `position`. */
  restart(position: number): void {
    this.#first = position
    this.#head = position - 1
    this.#ends[this.#head & (this.#ends.length - 1)] = this.#end
  }

  /** Adds a short hash for the next event, the one at position head + 1. */
  add(shortHash: number): void {
    while (this.#end - this.#startOf(this.#first) === this.#shortHashes.length) this.#makeRoom()
    const mask = this.#shortHashes.length - 1
    const position = this.#head + 1
    const bucket = this.#bucketOf(shortHash)
    const added = this.#end++
    const index = added & mask
    this.#shortHashes[index] = shortHash
    this.#positions[index] = position
    this.#bits[index] = 1 << (position & 31)
    this.#older[index] = this.#newest[bucket]!
    this.#newest[bucket] = added
    // If the block already has this short hash, copy the older entry's bits to the new entry, and remove the older
    // entry from the bucket.
    const blockStart = this.#startOf(Math.max(this.#first, position - (position & 31)))
    for (let newer = index; this.#older[newer]! >= blockStart;) {
      const older = this.#older[newer]! & mask
      if (this.#shortHashes[older] === shortHash) {
        this.#bits[index] |= this.#bits[older]!
        this.#older[newer] = this.#older[older]!
        return
      }
      newer = older
    }
  }

  /** Must be called after the last short hash of each event. */
  endEvent(): void {
    if (this.#head - this.#first + 2 === this.#ends.length) this.#ends = doubled(this.#ends)
    this.#head++
    this.#ends[this.#head & (this.#ends.length - 1)] = this.#end
    // @fault condition-window-one-too-short
    if (this.#head - this.#first === this.#positionsMax) this.#first++
  }

  /** How many short hashes the newest event has. */
  get newestShortHashes(): number {
    return this.#end - this.#startOf(this.#head)
  }

  newestShortHash(index: number): number {
    return this.#shortHashes[(this.#startOf(this.#head) + index) & (this.#shortHashes.length - 1)]!
  }

  /**
   * Returns true if an event after the position `after` may match one of the items. Also returns true if the window
   * does not reach back to `after`, or if the check exceeds `comparisonsMax`.
   */
  mayMatch(items: readonly HashedItem[], after: number): boolean {
    if (after < this.#first - 1) return true
    const wanted = items.reduce((sum, { types, tags }) => sum + types.length + tags.length, 0)
    if ((this.#end - this.#startOf(after + 1)) * wanted > comparisonsMax) return true
    if (after >= this.#head) return false
    const start = this.#startOf(after + 1)
    const base = (after + 1) & ~31
    return items.some(({ types, tags }) => {
      this.#candidates.fill(-1, 0, blockOf(this.#head, base) + 1)
      this.#candidates[0] = -1 << ((after + 1) & 31)
      return tags.every((tag) => this.#narrow([tag], start, base)) && (types.length === 0 || this.#narrow(types, start, base))
    })
  }

  /**
   * Keeps only the candidates that have at least one of the given hashes. Returns false if no candidate is left.
   * `start` and `base` locate the first event to check: its hashes begin at index `start`, and its block begins at
   * position `base`.
   */
  #narrow(shortHashes: readonly number[], start: number, base: number): boolean {
    const candidates = this.#candidates
    const kept = this.#spare.fill(0, 0, blockOf(this.#head, base) + 1)
    const mask = this.#shortHashes.length - 1
    let left = 0
    for (const shortHash of shortHashes) {
      for (let at = this.#newest[this.#bucketOf(shortHash)]!; at >= start; at = this.#older[at & mask]!) {
        const index = at & mask
        if (this.#shortHashes[index] !== shortHash) continue
        const block = blockOf(this.#positions[index]!, base)
        left |= kept[block]! |= candidates[block]! & this.#bits[index]!
      }
    }
    this.#candidates = kept
    this.#spare = candidates
    return left !== 0
  }

  #bucketOf(shortHash: number): number {
    return Math.imul(shortHash, this.#factor) >>> (32 - bucketBits)
  }

  #startOf(position: number): number {
    return this.#ends[(position - 1) & (this.#ends.length - 1)]!
  }

  #makeRoom(): void {
    if (this.#shortHashes.length >= comparisonsMax && this.#first <= this.#head) {
      // A check that includes the oldest event would exceed `comparisonsMax`, so dropping that event changes no result.
      this.#first++
      return
    }
    this.#shortHashes = doubled(this.#shortHashes)
    this.#positions = doubled(this.#positions)
    this.#bits = doubled(this.#bits)
    this.#older = doubled(this.#older)
  }
}

/**
 * Returns the block of a position, counted from the block that begins at `base`. Only the low 32 bits of `position` and
 * `base` matter.
 */
function blockOf(position: number, base: number): number {
  return ((position | 0) - base) >>> 5
}

/**
 * Holds the terms of the newest events, so that an append's condition can be checked against the events that were
 * appended after the condition was looked up. A term is represented by its mark, the first 32 bits of its hash. Every
 * node holds the same positions with the same marks, even after a restart, because the marks are also in the read side
 * (slot-index.ts). So a comparison has the same result on every node.
 *
 * Two terms may have the same mark. This does no harm, because a match only means that the condition has to be looked
 * up again.
 */
import type { Term } from '../read-side/terms.ts'

export interface MarkedItem {
  readonly types: readonly number[]
  readonly tags: readonly number[]
}

export function markOf(term: Term): number {
  return ((term.charCodeAt(0) << 24) | (term.charCodeAt(1) << 16) | (term.charCodeAt(2) << 8) | term.charCodeAt(3)) >>> 0
}

/**
 * The maximum number of mark comparisons for one condition. That many comparisons take a few milliseconds, during which
 * nothing else is applied. The limit affects verdicts, so it must be the same on every node.
 */
const comparisonsMax = 2 ** 22

export class ConditionWindow {
  readonly #positionsMax: number
  /**
   * The marks of all positions, one after another. This array and `#ends` are ring buffers, whose lengths are powers of
   * two.
   */
  #marks = new Uint32Array(1024)
  /**
   * Where the marks of each position end. The marks of a position begin where those of the previous position end. So
   * this array also has an entry for the position just before the window.
   */
  #ends = new Float64Array(512)
  #end = 0
  /** The window holds the positions from `first` to `head`. */
  #first = 1
  #head = 0

  constructor(positionsMax: number) {
    this.#positionsMax = positionsMax
  }

  /** Starts over: the next event to be added is the one at `position`. */
  restart(position: number): void {
    this.#first = position
    this.#head = position - 1
    this.#ends[this.#head & (this.#ends.length - 1)] = this.#end
  }

  /** Adds a mark for the next event, the one at position head + 1. */
  add(mark: number): void {
    if (this.#end - this.#startOf(this.#first) === this.#marks.length) this.#growMarks()
    this.#marks[this.#end++ & (this.#marks.length - 1)] = mark
  }

  /** Must be called after the last mark of each event. */
  endEvent(): void {
    if (this.#head - this.#first + 2 === this.#ends.length) this.#growEnds()
    this.#head++
    this.#ends[this.#head & (this.#ends.length - 1)] = this.#end
    if (this.#head - this.#first === this.#positionsMax) this.#first++
  }

  /** How many marks the newest event has. */
  get newestMarks(): number {
    return this.#end - this.#startOf(this.#head)
  }

  newestMark(index: number): number {
    return this.#marks[(this.#startOf(this.#head) + index) & (this.#marks.length - 1)]!
  }

  /**
   * Returns true if an event after the position `after` may match one of the items. Also returns true if the window
   * does not reach back to `after`, or if the check would take too many comparisons.
   */
  mayMatch(items: readonly MarkedItem[], after: number): boolean {
    if (after < this.#first - 1) return true
    const wanted = items.reduce((sum, { types, tags }) => sum + types.length + tags.length, 0)
    if ((this.#end - this.#startOf(after + 1)) * wanted > comparisonsMax) return true
    for (let position = after + 1; position <= this.#head; position++) {
      const start = this.#startOf(position)
      const end = this.#startOf(position + 1)
      for (const { types, tags } of items)
        if (this.#hasAll(tags, start, end) && (types.length === 0 || this.#hasAny(types, start, end))) return true
    }
    return false
  }

  #startOf(position: number): number {
    return this.#ends[(position - 1) & (this.#ends.length - 1)]!
  }

  #hasAll(marks: readonly number[], start: number, end: number): boolean {
    for (const mark of marks) if (!this.#has(mark, start, end)) return false
    return true
  }

  #hasAny(marks: readonly number[], start: number, end: number): boolean {
    for (const mark of marks) if (this.#has(mark, start, end)) return true
    return false
  }

  #has(mark: number, start: number, end: number): boolean {
    for (let at = start; at < end; at++) if (this.#marks[at & (this.#marks.length - 1)] === mark) return true
    return false
  }

  #growMarks(): void {
    const marks = new Uint32Array(this.#marks.length * 2)
    for (let at = this.#startOf(this.#first); at < this.#end; at++)
      marks[at & (marks.length - 1)] = this.#marks[at & (this.#marks.length - 1)]!
    this.#marks = marks
  }

  #growEnds(): void {
    const ends = new Float64Array(this.#ends.length * 2)
    for (let position = this.#first - 1; position <= this.#head; position++)
      ends[position & (ends.length - 1)] = this.#startOf(position + 1)
    this.#ends = ends
  }
}

/**
 * A cache of the terms of types, categories and tags. A term is found by the bytes of its text as they are in a record,
 * without decoding them or computing their SHA-256 again. The cache is direct-mapped: each text maps to exactly one
 * cache entry, and replaces any text that is already there. The replaced text is hashed again the next time it occurs.
 * The cache is therefore bounded, and affects only speed. It starts small and grows with the number of cache misses.
 */
import type { Bytes } from '@synod/codec'
import { markOf } from '../append/condition-window.ts'
import type { Term, TermKind } from './terms.ts'

/** The minimum and the maximum number of entries in the cache. Both are powers of two. */
const termsCachedMin = 256
const termsCachedMax = 16_384
/** Longer texts are hashed each time. */
const bytesMax = 64

const kindNumbers: Readonly<Record<TermKind, number>> = { type: 0, category: 1, tag: 2 }
/** The initial value of a text's hash, by the number of the text's kind. */
const bases = [0x811c_9dc5, 0x2f0b_4c47, 0x4c95_7f2d]

/**
 * The postings of one term that have been applied but not flushed. When no positions are left, the object is kept and
 * reused for later ones.
 */
export class RecentTerm {
  readonly term: Term
  readonly mark: number
  /** Ascending. */
  positions: number[] = []
  /** True as long as the index lists this term (postings-index.ts). A term is listed while it has positions. */
  isListed = false

  constructor(term: Term) {
    this.term = term
    this.mark = markOf(term)
  }
}

export class EventTerms {
  /** Called for a text that is not cached. */
  readonly #find: (kind: TermKind, bytes: Bytes, from: number, length: number) => RecentTerm
  #places = 0
  #misses = 0
  #texts = new Uint8Array(0)
  #lengths = new Int16Array(0)
  #kinds = new Uint8Array(0)
  #terms: (RecentTerm | undefined)[] = []

  constructor(find: (kind: TermKind, bytes: Bytes, from: number, length: number) => RecentTerm) {
    this.#find = find
    this.#begin(termsCachedMin)
  }

  /** Returns the term of the text of `length` bytes at `from`. */
  get(kind: TermKind, bytes: Bytes, from: number, length: number): RecentTerm {
    if (length > bytesMax) return this.#find(kind, bytes, from, length)
    // FNV-1a. An attacker who chooses colliding texts only causes them to be hashed again.
    const kindNumber = kindNumbers[kind]
    let hash = bases[kindNumber]!
    for (let at = from, end = from + length; at < end; at++) hash = Math.imul(hash ^ bytes[at]!, 0x0100_0193)
    const place = (hash ^ (hash >>> 15)) & (this.#places - 1)
    if (this.#lengths[place] === length && this.#kinds[place] === kindNumber && this.#isAt(place, bytes, from, length))
      return this.#terms[place]!
    return this.#put(place, kind, bytes, from, length)
  }

  #put(place: number, kind: TermKind, bytes: Bytes, from: number, length: number): RecentTerm {
    const term = this.#find(kind, bytes, from, length)
    const own = place * bytesMax
    for (let at = 0; at < length; at++) this.#texts[own + at] = bytes[from + at]!
    this.#lengths[place] = length
    this.#kinds[place] = kindNumbers[kind]
    this.#terms[place] = term
    if (++this.#misses > this.#places && this.#places < termsCachedMax) this.#begin(this.#places * 8)
    return term
  }

  /** Starts over with an empty cache. */
  #begin(places: number): void {
    this.#places = Math.min(places, termsCachedMax)
    this.#misses = 0
    this.#texts = new Uint8Array(this.#places * bytesMax)
    this.#lengths = new Int16Array(this.#places).fill(-1)
    this.#kinds = new Uint8Array(this.#places)
    this.#terms = Array.from({ length: this.#places }, () => undefined)
  }

  #isAt(place: number, bytes: Bytes, from: number, length: number): boolean {
    const texts = this.#texts
    for (let at = place * bytesMax, other = from, end = at + length; at < end; at++, other++) if (texts[at] !== bytes[other]) return false
    return true
  }
}

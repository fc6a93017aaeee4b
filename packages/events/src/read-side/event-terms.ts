/**
 * A cache that maps the text of a type, category or tag to its term (an id computed by hashing the text). The cache key
 * is the raw bytes of the text in a record, so a hit needs neither decoding nor another SHA-256 computation. The cache
 * is direct-mapped: each text maps to exactly one cache entry, and replaces any text that is already there. The
 * replaced text is hashed again the next time it occurs. The cache is therefore bounded, and affects only speed. It
 * starts small and grows with the number of cache misses.
 */
import { fnv1a, type Bytes } from '@synod/codec'
import { markOf } from '../append/condition-window.ts'
import type { Term, TermKind } from './terms.ts'

/** The minimum and the maximum number of entries in the cache. Both are powers of two. */
const termsCachedMin = 256
const termsCachedMax = 16_384
/** The maximum length of a cached text. Longer texts are hashed every time. */
const bytesMax = 64

const kindNumbers: Readonly<Record<TermKind, number>> = { type: 0, category: 1, tag: 2 }
/** The initial hash value for each kind of text, indexed by the numbers in `kindNumbers`. */
const bases = [0x811c_9dc5, 0x2f0b_4c47, 0x4c95_7f2d]

/**
 * The postings of one term that have been applied but not flushed. When all of them have been flushed, the object may
 * stay in a cache, and is then reused for the term's later postings.
 */
export class RecentTerm {
  readonly term: Term
  readonly mark: number
  /** Ascending. */
  positions: number[] = []
  /**
   * True while this term is listed in the PostingsIndex (postings-index.ts). A term is listed while it has unflushed
   * positions.
   */
  isListed = false

  constructor(term: Term) {
    this.term = term
    this.mark = markOf(term)
  }
}

export class EventTerms {
  /** Looks up the term for a text that is not in the cache. */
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

  /** Returns the term for the text that starts at offset `from` in `bytes` and is `length` bytes long. */
  get(kind: TermKind, bytes: Bytes, from: number, length: number): RecentTerm {
    if (length > bytesMax) return this.#find(kind, bytes, from, length)
    // An attacker who chooses colliding texts only causes cache misses.
    const kindNumber = kindNumbers[kind]
    const hash = fnv1a(bytes, from, from + length, bases[kindNumber])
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

/**
 * A Bloom filter of the terms in the read side. It can tell that no flushed event has a term, which saves a query. Such
 * lookups are common: a service checks that a name is still free, or reads the events of a new entity.
 *
 * The filter is created by the first lookup, so a node without lookups pays nothing for it. The terms of the read side
 * are then loaded in the background, in ascending order, until the filter is full. The filter only rules out terms in
 * the range that has been loaded. It serves only as a cache, so it may differ from node to node (docs/decisions/0095).
 */
import { ReadSideError, type ReadSide } from './read-side.ts'
import { termBytes, wordOf, type Term } from './terms.ts'

/** A string that sorts after every term. */
const afterAllTerms = '\uffff'

export class KnownTerms {
  readonly #readSide: Pick<ReadSide, 'terms'>
  readonly #termsMax: number
  /**
   * The filter has 8 bits for each of `termsMax` terms, and each term sets 4 bits. When the filter is full, it fails to
   * rule out about 2.4 % of the unused terms.
   */
  #bits: Uint8Array | undefined
  /** The number of terms in the filter. A term is not counted if all its bits were already set. */
  #size = 0
  /** Every flushed term that sorts at or before this string is in the filter. */
  #loadedThrough = ''
  #loading: 'due' | 'running' | 'ended' = 'due'
  #loadsFailed = 0

  constructor(readSide: Pick<ReadSide, 'terms'>, termsMax: number) {
    this.#readSide = readSide
    this.#termsMax = termsMax
  }

  counters(): Readonly<Record<string, number>> {
    return { knownTerms: this.#size, knownTermsLoadsFailed: this.#loadsFailed }
  }

  /** Returns false if no flushed event has the term. Starts or resumes the loading if necessary. */
  mayHave(term: Term): boolean {
    const bits = (this.#bits ??= new Uint8Array(this.#termsMax))
    if (this.#loading === 'due') void this.#load(bits)
    // @fault unloaded-term-is-ruled-out
    if (term > this.#loadedThrough) return true
    return hasBits(bits, term)
  }

  /** Must be called for each term of a flush, once the flush has finished. */
  add(term: Term): void {
    // If there is no filter yet, the loading will find the term.
    if (this.#bits === undefined) return
    // Until the loading has ended, keep every term, because the load may already have passed it. Do not drop the filter
    // either, because a running load would go on filling the old one.
    if (this.#loading !== 'ended') return this.#insert(this.#bits, term)
    if (term <= this.#loadedThrough) this.#insert(this.#bits, term)
    // An overfull filter rules out few terms. So drop it, and let the next lookup load one that covers a smaller range.
    if (this.#size >= 2 * this.#termsMax) this.#drop()
  }

  #insert(bits: Uint8Array, term: Term): void {
    if (hasBits(bits, term)) return
    setBits(bits, term)
    this.#size++
  }

  #drop(): void {
    this.#bits = undefined
    this.#size = 0
    this.#loadedThrough = ''
    this.#loading = 'due'
  }

  async #load(bits: Uint8Array): Promise<void> {
    this.#loading = 'running'
    try {
      while (this.#size < this.#termsMax && this.#loadedThrough !== afterAllTerms) {
        const terms = await this.#readSide.terms(this.#loadedThrough)
        for (const term of terms) this.#insert(bits, term)
        this.#loadedThrough = terms.at(-1) ?? afterAllTerms
      }
      this.#loading = 'ended'
    } catch (error) {
      // There is no need to stop the node, because it can still look up the remaining terms in the read side.
      this.#loadsFailed++
      this.#loading = error instanceof ReadSideError && error.code === 'unavailable' ? 'due' : 'ended'
    }
  }
}

/** A term is itself a hash, so each of its four words selects one bit of the filter. */
function hasBits(bits: Uint8Array, term: Term): boolean {
  for (let at = 0; at < termBytes; at += 4) {
    const word = wordOf(term, at)
    if ((bits[(word >>> 3) % bits.length]! & (1 << (word & 7))) === 0) return false
  }
  return true
}

function setBits(bits: Uint8Array, term: Term): void {
  for (let at = 0; at < termBytes; at += 4) {
    const word = wordOf(term, at)
    bits[(word >>> 3) % bits.length]! |= 1 << (word & 7)
  }
}

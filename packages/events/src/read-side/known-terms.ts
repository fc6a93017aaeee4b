/**
 * A Bloom filter of the terms in the read side. It can tell that no flushed event has a term, which saves a query. Such
 * lookups are common: a service checks that a name is still free, or reads the events of a new entity.
 *
 * The filter is created by the first lookup, so a node without lookups pays nothing for it. The terms of the read side
 * are then loaded in the background, in ascending order. The filter only rules out terms in the range that has been
 * loaded. It never affects the result of a lookup, so it may differ from node to node (docs/decisions/0095).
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
   * rule out about 2.4 % of the unknown terms. Further terms raise that share.
   */
  #bits: Uint8Array | undefined
  /** Every flushed term that sorts at or before this string is in the filter. */
  #loadedThrough = ''
  #loaded = 0
  #loading: 'due' | 'running' | 'ended' = 'due'

  constructor(readSide: Pick<ReadSide, 'terms'>, termsMax: number) {
    this.#readSide = readSide
    this.#termsMax = termsMax
  }

  /** Returns false if no flushed event has the term. Starts or resumes the loading if necessary. */
  mayHave(term: Term): boolean {
    const bits = (this.#bits ??= new Uint8Array(this.#termsMax))
    if (this.#loading === 'due') void this.#load()
    // @fault unloaded-term-is-ruled-out
    if (term > this.#loadedThrough) return true
    // A term is a hash, so each of its four words serves as one hash function.
    for (let at = 0; at < termBytes; at += 4) {
      const word = wordOf(term, at)
      if ((bits[(word >>> 3) % bits.length]! & (1 << (word & 7))) === 0) return false
    }
    return true
  }

  /** Must be called for each term of a flush, once the flush has finished. */
  add(term: Term): void {
    const bits = this.#bits
    // If there is no filter yet, the loading will find the term.
    if (bits === undefined) return
    for (let at = 0; at < termBytes; at += 4) {
      const word = wordOf(term, at)
      bits[(word >>> 3) % bits.length]! |= 1 << (word & 7)
    }
  }

  async #load(): Promise<void> {
    this.#loading = 'running'
    try {
      while (this.#loaded < this.#termsMax && this.#loadedThrough !== afterAllTerms) {
        const terms = await this.#readSide.terms(this.#loadedThrough)
        for (const term of terms) this.add(term)
        this.#loaded += terms.length
        this.#loadedThrough = terms.at(-1) ?? afterAllTerms
      }
      this.#loading = 'ended'
    } catch (error) {
      // The remaining terms are looked up in the read side, and those lookups report any lasting error.
      this.#loading = error instanceof ReadSideError && error.code === 'unavailable' ? 'due' : 'ended'
    }
  }
}

/**
 * Finds the events that have a given term, whether they are in memory or in the read side. Postings that have been
 * applied but not flushed are kept here in memory, by term. All others are in the read side. Every lookup first notes
 * the last flushed position. Positions up to that one come from the read side, and later ones from memory. So a
 * concurrent flush causes neither a gap nor a duplicate.
 *
 * Postings are collected while commands are applied. This has to be fast, so each posting costs only a lookup and a
 * push. A flush only visits the terms that have something to flush: the terms are ordered by the position at which they
 * began to have unflushed postings (`listedAt`), so the flush can stop at the first term that began after the flush's
 * last position.
 */
import { firstWhere, fnv1a, u32At, type Bytes } from '@synod/codec'
import { categoryOf, recordTypeAt } from '@synod/event-record'
import { shortHashOf, type ConditionWindow } from '../append/condition-window.ts'
import { KnownTerms } from './known-terms.ts'
import { questionsMax, type Postings, type PostingsQuestion, type ReadSide } from './read-side.ts'
import type { StreamState } from '../machine/stream-state.ts'
import { termOf, termOfBytes, type Term, type TermKind } from './terms.ts'

const none: readonly number[] = []
/**
 * The maximum number of concurrent calls to the read side. Further questions wait and are batched into the next call.
 * Batching pays off, because on Postgres the overhead of a call takes about as much processor time as 30 questions.
 */
const callsMax = 2
const encoder = new TextEncoder()
/** A type, category or tag is encoded into this buffer before it is looked up in the cache. */
const scratch = new Uint8Array(192)

type Answers = readonly (readonly number[])[]

interface Asked {
  readonly questions: readonly PostingsQuestion[]
  readonly resolve: (answers: Answers) => void
  readonly reject: (error: unknown) => void
}

/**
 * The postings of one term that have been applied but not flushed. When all of them have been flushed, the object may
 * stay in a cache, and is then reused for the term's later postings.
 */
export class RecentTerm {
  readonly term: Term
  readonly shortHash: number
  /** Ascending. */
  positions: number[] = []
  /**
   * The PostingsIndex lists a term while the term has unflushed positions. This is the position of the event that
   * caused the term to be listed, or 0 if the term is not listed.
   */
  listedAt = 0

  constructor(term: Term) {
    this.term = term
    this.shortHash = shortHashOf(term)
  }
}

export class PostingsIndex {
  readonly #readSide: ReadSide
  readonly #window: ConditionWindow
  readonly #known: KnownTerms
  /** The lookups (`PostingsQuestion`) that are waiting for the next call to the read side. */
  readonly #asked: Asked[] = []
  #calls = 0
  /** The terms that have unflushed positions, in ascending order of `listedAt`. */
  readonly #recent = new Map<Term, RecentTerm>()
  readonly #terms = new TermCache((kind, bytes, from, length) => this.#term(termOfBytes(kind, bytes, from, length)))
  /** Everything up to this position is flushed. */
  #flushed = 0
  #listed = 0

  constructor(readSide: ReadSide, window: ConditionWindow, knownTermsMax: number) {
    this.#readSide = readSide
    this.#known = new KnownTerms(readSide, knownTermsMax)
    this.#window = window
  }

  restart(position: number): void {
    this.#flushed = position
  }

  counters(): Readonly<Record<string, number>> {
    return this.#known.counters()
  }

  /** The last flushed position. The postings above it are in memory. */
  get flushedPosition(): number {
    return this.#flushed
  }

  /**
   * Returns how many terms were added since the last call. A term is counted again if it gets a new position after all
   * its earlier positions were flushed. A flush writes about one row for each counted term.
   */
  takeListed(): number {
    const listed = this.#listed
    this.#listed = 0
    return listed
  }

  /**
   * Adds a newly applied event to this index and to the condition window. Positions must ascend. The record must be
   * valid, and `tagsAt` must be what `recordTagsAt` returned for it.
   */
  addEvent(position: number, stream: StreamState, record: Bytes, tagsAt: number): void {
    this.#pushAndAddToWindow(this.#terms.get('type', record, recordTypeAt + 4, u32At(record, recordTypeAt)), position)
    stream.category = this.#push(stream.category ?? this.#termOf('category', categoryOf(stream.name)), position)
    for (let at = tagsAt + 4; at < record.length;) {
      const length = u32At(record, at)
      this.#pushAndAddToWindow(this.#terms.get('tag', record, at + 4, length), position)
      at += 4 + length
    }
    this.#window.endEvent()
  }

  /** Returns the term for a type, category or tag. Caches the term, because later events may have the same text. */
  termOf(kind: TermKind, text: string): Term {
    return this.#termOf(kind, text).term
  }

  /** Returns false if no applied event has the tag. If the result is true, the tag may still be unused. */
  mayHaveTag(tag: string): boolean {
    const term = this.termOf('tag', tag)
    return /* @fault unflushed-tag-counts-as-unused */ this.#recent.has(term) || this.#known.mayHave(term)
  }

  #termOf(kind: TermKind, text: string): RecentTerm {
    if (text.length * 3 > scratch.length) return this.#term(termOf(kind, text))
    return this.#terms.get(kind, scratch, 0, encoder.encodeInto(text, scratch).written)
  }

  /** Returns the postings of a range of positions that is about to be flushed. */
  between(from: number, to: number): readonly Postings[] {
    if (from !== this.#flushed + 1) throw new Error(`a flush begins at position ${from}, but everything up to ${this.#flushed} is flushed`)
    const postings: Postings[] = []
    for (const { term, positions } of this.#due(to)) {
      const count = countUpTo(positions, to)
      if (count > 0) postings.push({ term, positions: positions.slice(0, count) })
    }
    return postings
  }

  flushed(position: number): void {
    for (const term of this.#due(position)) {
      const count = countUpTo(term.positions, position)
      if (count === 0) continue
      // @fault flushed-term-stays-unknown
      this.#known.add(term.term)
      term.positions = term.positions.slice(count)
      if (term.positions.length > 0) continue
      term.listedAt = 0
      this.#recent.delete(term.term)
    }
    this.#flushed = position
  }

  /** Like the ReadSide's `postingsOf`, but covers all applied events, whether or not they are flushed. */
  async findAll(questions: readonly PostingsQuestion[]): Promise<readonly (readonly number[])[]> {
    const cut = this.#flushed
    // @fault filtered-page-loses-what-is-flushed
    const above = questions.map((question) => selectPositions(this.#recent.get(question.term)?.positions ?? none, question))
    const asked: PostingsQuestion[] = []
    const askedAt = questions.map((question, at) => {
      const limit = question.backward ? question.limit - above[at]!.length : question.limit
      if (limit <= 0 || question.from > cut || !this.#known.mayHave(question.term)) return undefined
      return asked.push({ ...question, to: Math.min(question.to, /* @fault postings-skip-the-last-flushed */ cut), limit }) - 1
    })
    if (asked.length === 0) return above
    const below = await this.#ask(asked)
    return questions.map(({ backward, limit }, at) => {
      const index = askedAt[at]
      if (index === undefined) return above[at]!
      const lower = below[index]!
      if (backward) return above[at]!.concat(lower)
      return lower.length >= limit ? lower : lower.concat(above[at]!)
    })
  }

  /** Queues questions for the next call to the read side. The caller may pass at most `questionsMax`. */
  #ask(questions: readonly PostingsQuestion[]): Promise<Answers> {
    const { promise, resolve, reject } = Promise.withResolvers<Answers>()
    this.#asked.push({ questions, resolve, reject })
    // Delay the call until a microtask, so that it also includes the questions of other callers in the same turn.
    if (this.#asked.length === 1) queueMicrotask(() => void this.#callReadSide())
    return promise
  }

  async #callReadSide(): Promise<void> {
    if (this.#asked.length === 0 || this.#calls === callsMax) return
    let [count, size] = [1, this.#asked[0]!.questions.length]
    while (count < this.#asked.length && (size += this.#asked[count]!.questions.length) <= questionsMax) count++
    const asked = this.#asked.splice(0, count)
    this.#calls++
    void this.#callReadSide()
    try {
      const answers = await this.#readSide.postingsOf(asked.flatMap(({ questions }) => questions))
      let at = 0
      for (const { questions, resolve } of asked) resolve(answers.slice(at, (at += questions.length)))
    } catch (error) {
      for (const { reject } of asked) reject(error)
    }
    this.#calls--
    void this.#callReadSide()
  }

  #pushAndAddToWindow(given: RecentTerm, position: number): void {
    this.#window.add(given.shortHash)
    this.#push(given, position)
  }

  /**
   * Adds a position to a term, and returns the RecentTerm that now holds the term's positions. This is usually `given`.
   * But `given` may come from a cache and be out of date: after a flush has emptied it, a new RecentTerm may have been
   * created for the same term.
   */
  #push(given: RecentTerm, position: number): RecentTerm {
    if (given.listedAt === 0) return this.#list(given, position)
    const { positions } = given
    if (positions[positions.length - 1] !== position) positions.push(position)
    return given
  }

  #list(given: RecentTerm, position: number): RecentTerm {
    const known = this.#recent.get(given.term)
    if (known !== undefined) return this.#push(known, position)
    given.listedAt = position
    given.positions.push(position)
    this.#recent.set(given.term, given)
    this.#listed++
    return given
  }

  #term(term: Term): RecentTerm {
    return this.#recent.get(term) ?? new RecentTerm(term)
  }

  /**
   * Returns all terms that have an unflushed position at or below `position`. The result may include some other terms
   * too.
   */
  #due(position: number): RecentTerm[] {
    const due: RecentTerm[] = []
    for (const term of this.#recent.values()) {
      if (term.listedAt > position) break
      due.push(term)
    }
    return due
  }
}

/** Answers a question from the positions of its term, which are in ascending order. */
export function selectPositions(positions: readonly number[], { from, to, backward, limit }: PostingsQuestion): number[] {
  const [start, end] = [countUpTo(positions, from - 1), countUpTo(positions, to)]
  return backward ? positions.slice(Math.max(start, end - limit), end).reverse() : positions.slice(start, Math.min(end, start + limit))
}

/** Returns how many of `positions`, which are in ascending order, are at or below `position`. */
function countUpTo(positions: readonly number[], position: number): number {
  return firstWhere(0, positions.length, (at) => positions[at]! > position)
}

/** The minimum and the maximum number of entries in the cache. Both are powers of two. */
const termsCachedMin = 256
const termsCachedMax = 16_384
/** The maximum length of a cached text. Longer texts are hashed every time. */
const cachedBytesMax = 64

const kindNumbers: Readonly<Record<TermKind, number>> = { type: 0, category: 1, tag: 2 }
/** The initial hash value for each kind of text, indexed by the numbers in `kindNumbers`. */
const bases = [0x811c_9dc5, 0x2f0b_4c47, 0x4c95_7f2d]

/**
 * A cache that maps the text of a type, category or tag to its term (an id computed by hashing the text). The cache key
 * is the raw bytes of the text in a record, so a hit needs neither decoding nor another SHA-256 computation. The cache
 * is direct-mapped: each text maps to exactly one cache entry, and replaces any text that is already there. The
 * replaced text is hashed again the next time it occurs. The cache is therefore bounded, and affects only speed. It
 * starts small and grows with the number of cache misses.
 */
class TermCache {
  /** Looks up the term for a text that is not in the cache. */
  readonly #find: (kind: TermKind, bytes: Bytes, from: number, length: number) => RecentTerm
  #capacity = 0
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
    if (length > cachedBytesMax) return this.#find(kind, bytes, from, length)
    // An attacker who chooses colliding texts only causes cache misses.
    const kindNumber = kindNumbers[kind]
    const hash = fnv1a(bytes, from, from + length, bases[kindNumber])
    const entry = (hash ^ (hash >>> 15)) & (this.#capacity - 1)
    if (this.#lengths[entry] === length && this.#kinds[entry] === kindNumber && this.#isAt(entry, bytes, from, length))
      return this.#terms[entry]!
    return this.#put(entry, kind, bytes, from, length)
  }

  #put(entry: number, kind: TermKind, bytes: Bytes, from: number, length: number): RecentTerm {
    const term = this.#find(kind, bytes, from, length)
    const own = entry * cachedBytesMax
    for (let at = 0; at < length; at++) this.#texts[own + at] = bytes[from + at]!
    this.#lengths[entry] = length
    this.#kinds[entry] = kindNumbers[kind]
    this.#terms[entry] = term
    if (++this.#misses > this.#capacity && this.#capacity < termsCachedMax) this.#begin(this.#capacity * 8)
    return term
  }

  /** Starts over with an empty cache. */
  #begin(capacity: number): void {
    this.#capacity = Math.min(capacity, termsCachedMax)
    this.#misses = 0
    this.#texts = new Uint8Array(this.#capacity * cachedBytesMax)
    this.#lengths = new Int16Array(this.#capacity).fill(-1)
    this.#kinds = new Uint8Array(this.#capacity)
    this.#terms = Array.from({ length: this.#capacity }, () => undefined)
  }

  #isAt(entry: number, bytes: Bytes, from: number, length: number): boolean {
    const texts = this.#texts
    for (let at = entry * cachedBytesMax, other = from, end = at + length; at < end; at++, other++)
      if (texts[at] !== bytes[other]) return false
    return true
  }
}

/**
 * Maps 16-byte keys to consecutive numbers: event ids to positions, and hashes of stream names to stream numbers
 * (known-streams.ts). Only the `window` keys with the highest numbers are remembered, each with a revision. An event id
 * is only unique within its stream, so it is looked up together with the stream's number.
 *
 * A ring buffer holds the keys in the order of their numbers, and an open-addressing hash table maps each key to its
 * index in the ring. Both consist of typed arrays, which take 44 bytes per key and grow by doubling. Each process
 * chooses its hash function at random, but this does not affect the results of lookups. They depend only on the keys
 * that were added.
 */
import { u32At, type Bytes } from '@synod/codec'
import { doubled } from './doubled.ts'

const initialCapacity = 64

export class RecentKeys {
  readonly #window: number
  readonly #factors = crypto.getRandomValues(new Int32Array(10))
  #capacity = initialCapacity
  /** Four 32-bit words per key, at the key's index in the ring. */
  #keys = new Uint32Array(initialCapacity * 4)
  #streams = new Uint32Array(initialCapacity)
  #revisions = new Float64Array(initialCapacity)
  /**
   * The hash table. Each bucket has two 32-bit words. The first is the key's index in the ring plus 1, or 0 if the
   * bucket is empty. The second is the key's hash, which lets a lookup skip keys with a different hash without reading
   * them. There are twice as many buckets as entries in the ring, and collisions are resolved by linear probing.
   */
  #table = new Uint32Array(initialCapacity * 4)
  /** The ring holds the numbers from `first` to `head`. */
  #first = 1
  #head = 0
  readonly #probe = new Uint32Array(4)

  constructor(window: number) {
    this.#window = window
  }

  /** Starts over: the next key to be added has this number. */
  restart(number: number): void {
    this.#first = number
    this.#head = number - 1
    this.#table.fill(0)
  }

  get bytes(): number {
    return this.#capacity * 44
  }

  /** The number of the oldest remembered key. If no key is remembered, the number that the next key will get. */
  get first(): number {
    return this.#first
  }

  /**
   * Looks up the key that starts at `offset` in `bytes`. Returns the number that the key maps to, or 0 if the stream
   * has no such key in the window.
   */
  find(bytes: Bytes, offset: number, streamNumber: number): number {
    load(this.#probe, 0, bytes, offset)
    const at = this.#find(this.#hash(this.#probe, 0, streamNumber), this.#probe, 0, streamNumber)
    const index = this.#table[at]! - 1
    return index < 0 ? 0 : this.#numberAt(index)
  }

  revision(number: number): number {
    return this.#revisions[number % this.#capacity] ?? 0
  }

  /** Updates the revision stored with a key. `number` must be between `first` and `head`, inclusive. */
  setRevision(number: number, revision: number): void {
    this.#revisions[number % this.#capacity] = revision
  }

  /**
   * Adds a key with the number `head + 1`. The stream must not have this key yet. If the window is full, the oldest key
   * is dropped.
   */
  add(bytes: Bytes, offset: number, streamNumber: number, revision: number): void {
    const position = this.#head + 1
    // @fault id-window-one-too-long
    if (position - this.#first >= this.#window) this.#drop(this.#first++)
    if (position - this.#first >= this.#capacity) this.#grow()
    this.#put(position, bytes, offset, streamNumber, revision)
    this.#head = position
  }

  /**
   * Adds a key before the oldest one, and gives it the number `first - 1`. The stream must not have this key yet.
   * Returns false if there is no room for it in the window.
   */
  addBefore(bytes: Bytes, offset: number, streamNumber: number, revision: number): boolean {
    const count = this.#head - this.#first + 1
    if (this.#first === 1 || count >= this.#window) return false
    if (count >= this.#capacity) this.#grow()
    this.#put(--this.#first, bytes, offset, streamNumber, revision)
    return true
  }

  #put(number: number, bytes: Bytes, offset: number, streamNumber: number, revision: number): void {
    const index = number % this.#capacity
    load(this.#keys, index * 4, bytes, offset)
    this.#streams[index] = streamNumber
    this.#revisions[index] = revision
    const hash = this.#hash(this.#keys, index * 4, streamNumber)
    const at = this.#find(hash, this.#keys, index * 4, streamNumber)
    this.#table[at] = index + 1
    this.#table[at + 1] = hash
  }

  #numberAt(index: number): number {
    const headIndex = this.#head % this.#capacity
    return this.#head - ((headIndex - index + this.#capacity) % this.#capacity)
  }

  /**
   * Returns the bucket in `#table` that holds the stream's key. If the key is absent, returns the empty bucket where it
   * would be inserted.
   */
  #find(hash: number, words: Uint32Array, from: number, stream: number): number {
    const table = this.#table
    for (let at = this.#home(hash); ; at = (at + 2) & (table.length - 1)) {
      const entry = table[at]!
      if (entry === 0) return at
      if (table[at + 1] !== hash) continue
      if (
        equal(this.#keys, (entry - 1) * 4, words, from) &&
        /* @fault event-id-taken-in-every-stream */ this.#streams[entry - 1] === stream
      )
        return at
    }
  }

  /**
   * Removes a key from the hash table. Uses backward-shift deletion, which leaves no markers for deleted keys, so probe
   * sequences stay short.
   */
  #drop(position: number): void {
    const table = this.#table
    const mask = table.length - 1
    const index = position % this.#capacity
    const stream = this.#streams[index]!
    let hole = this.#find(this.#hash(this.#keys, index * 4, stream), this.#keys, index * 4, stream)
    for (let at = (hole + 2) & mask; table[at] !== 0; at = (at + 2) & mask) {
      const home = this.#home(table[at + 1]!)
      // @fault event-id-lost-in-a-collision
      if (((at - home) & mask) < ((at - hole) & mask)) continue
      table[hole] = table[at]!
      table[hole + 1] = table[at + 1]!
      hole = at
    }
    table[hole] = 0
  }

  /** Returns the bucket where the search for a hash begins. */
  #home(hash: number): number {
    return (hash << 1) & (this.#table.length - 1)
  }

  /**
   * Doubles the capacity. This blocks the node, so speed matters. The method copies the arrays sequentially, which is
   * about twice as fast as adding each key again.
   */
  #grow(): void {
    const [old, capacity] = [this.#table, this.#capacity * 2]
    const table = (this.#table = new Uint32Array(capacity * 4))
    for (let from = 0; from < old.length; from += 2) {
      if (old[from] === 0) continue
      const hash = old[from + 1]!
      let to = this.#home(hash)
      while (table[to] !== 0) to = (to + 2) & (table.length - 1)
      table[to] = (this.#numberAt(old[from]! - 1) % capacity) + 1
      table[to + 1] = hash
    }
    this.#keys = doubled(this.#keys)
    this.#streams = doubled(this.#streams)
    this.#revisions = doubled(this.#revisions)
    // This comes last, because `#numberAt` needs the old capacity.
    this.#capacity = capacity
  }

  /**
   * Multiplies each 16-bit part of the key and of the stream's number by a separate random factor. The factors must be
   * random because clients choose event ids. With fixed factors, a client could choose ids that all collide, which
   * would make lookups slow.
   */
  #hash(words: Uint32Array, from: number, stream: number): number {
    const factors = this.#factors
    let hash = 0
    for (let at = 0; at < 5; at++) {
      const word = at < 4 ? words[from + at]! : /* @fault event-id-hashed-without-its-stream */ stream
      hash = (hash + Math.imul(word & 0xffff, factors[at]!) + Math.imul(word >>> 16, factors[at + 5]!)) | 0
    }
    hash = Math.imul(hash ^ (hash >>> 16), 0x85eb_ca6b)
    return (hash ^ (hash >>> 13)) >>> 0
  }
}

function load(words: Uint32Array, to: number, bytes: Bytes, offset: number): void {
  for (let word = 0; word < 4; word++) words[to + word] = u32At(bytes, offset + word * 4)
}

function equal(left: Uint32Array, at: number, right: Uint32Array, from: number): boolean {
  return (
    left[at] === right[from] && left[at + 1] === right[from + 1] && left[at + 2] === right[from + 2] && left[at + 3] === right[from + 3]
  )
}

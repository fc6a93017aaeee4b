/**
 * The map is copied after this many new entries, or after as many new entries as it currently holds, whichever is more.
 */
const additionsMin = 512

/**
 * A map whose entries are soon deleted again. V8 links each table that a `Map` has outgrown to the next one. Once such a
 * table is in the old generation, it keeps all later tables and their entries alive until the next full collection, and
 * every collection of the young generation has to copy them. Switching to a new `Map` from time to time breaks this
 * chain.
 */
export class ShortLivedMap<K, V> {
  #map = new Map<K, V>()
  #additions = 0

  get size(): number {
    return this.#map.size
  }

  get(key: K): V | undefined {
    return this.#map.get(key)
  }

  set(key: K, value: V): void {
    if (++this.#additions > Math.max(additionsMin, this.#map.size)) {
      this.#map = new Map(this.#map)
      this.#additions = 0
    }
    this.#map.set(key, value)
  }

  delete(key: K): void {
    this.#map.delete(key)
  }

  /** Returns the values, the oldest first. Entries may be deleted during the iteration, but not added. */
  values(): Iterable<V> {
    return this.#map.values()
  }
}

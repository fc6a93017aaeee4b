/**
 * Caches short ASCII texts by their bytes, for texts that occur repeatedly. Returning the same string is faster than
 * decoding the bytes again. The string is also faster to look up in a map, because its hash is already known. Each text
 * has only one possible place in the cache, and replaces the text that was there. So the cache has a fixed size, and
 * does not have to track when each text was last used.
 */
import type { Bytes } from './bytes.ts'

/** Texts with more bytes are not cached. */
const bytesMax = 64

export class TextCache {
  readonly #texts: string[]

  /** `textsMax` must be a power of two. */
  constructor(textsMax: number) {
    this.#texts = Array.from({ length: textsMax }, () => '')
  }

  /** Returns the text of `length` bytes at `from`. Calls `decode`, which may throw, if the text is not cached. */
  get(bytes: Bytes, from: number, length: number, decode: (bytes: Bytes) => string): string {
    if (length > bytesMax) return decode(bytes.subarray(from, from + length))
    const place = this.#place(bytes, from, length)
    const known = this.#texts[place]!
    if (known.length === length && hasAsciiAt(bytes, from, known)) return known
    const text = decode(bytes.subarray(from, from + length))
    // Only ASCII has one byte of UTF-8 for each character.
    if (text.length === length) this.#texts[place] = text
    return text
  }

  /** FNV-1a. If somebody deliberately sends texts that collide, the only effect is that they are decoded again. */
  #place(bytes: Bytes, from: number, length: number): number {
    let hash = 0x811c_9dc5 | 0
    for (let at = from; at < from + length; at++) hash = Math.imul(hash ^ bytes[at]!, 0x0100_0193)
    return (hash ^ (hash >>> 15)) & (this.#texts.length - 1)
  }
}

function hasAsciiAt(bytes: Bytes, from: number, text: string): boolean {
  for (let at = 0; at < text.length; at++) if (bytes[from + at] !== text.charCodeAt(at)) return false
  return true
}

/**
 * Reads what a ByteWriter has written. Every length is checked against the remaining bytes before anything is
 * allocated, so a bogus length does no harm. Every failure is a MalformedError.
 */
import type { Bytes } from './bytes.ts'
import { decodeName, decodeText } from './decode-text.ts'
import { MalformedError } from './malformed-error.ts'

export class ByteReader {
  readonly #bytes: Bytes
  readonly #entriesMax: number
  #at = 0
  #entries = 0

  /**
   * `entriesMax` limits the total number of items across all lists. Set it for untrusted input, because items cost more
   * time and memory than their encoded size suggests.
   */
  constructor(bytes: Bytes, entriesMax = Infinity) {
    this.#bytes = bytes
    this.#entriesMax = entriesMax
  }

  get remaining(): number {
    return this.#bytes.length - this.#at
  }

  u8(): number {
    const at = this.#take(1)
    return this.#bytes[at]!
  }

  u16(): number {
    const at = this.#take(2)
    return (this.#bytes[at]! << 8) | this.#bytes[at + 1]!
  }

  u32(): number {
    return u32At(this.#bytes, this.#take(4))
  }

  u53(): number {
    const at = this.#take(8)
    const high = u32At(this.#bytes, at)
    if (high > 0x1f_ffff) throw new MalformedError(`the number at byte ${at} is 2^53 or more`)
    return high * 0x1_0000_0000 + u32At(this.#bytes, at + 4)
  }

  bool(): boolean {
    const value = this.u8()
    if (value > 1) throw new MalformedError(`a boolean is ${value}`)
    return value === 1
  }

  /** Returns a view into the input, not a copy. */
  raw(length: number): Bytes {
    const at = this.#take(length)
    return this.#bytes.subarray(at, at + length)
  }

  skip(length: number): void {
    this.#take(length)
  }

  bytes(max = Infinity): Bytes {
    return this.raw(this.#length(max))
  }

  string(max = Infinity): string {
    return decodeText(this.bytes(max))
  }

  /** Like `string`, but faster for short texts that occur repeatedly, such as the names of nodes, streams and types. */
  name(max = Infinity): string {
    return decodeName(this.#bytes, this.#take(this.#length(max)), this.#at)
  }

  /**
   * Reads the number of items in a list. Each item takes at least `itemBytesMin` bytes, so this method throws if that
   * many items cannot fit into the remaining bytes. `itemBytesMin` must be at least 1: if items could be empty, any
   * count would pass the check.
   */
  count(itemBytesMin = 1): number {
    const count = this.u32()
    // @fault count-believed
    if (count * itemBytesMin > this.remaining) throw new MalformedError(`${count} items in ${this.remaining} bytes`)
    this.#entries += count
    if (this.#entries > this.#entriesMax)
      throw new MalformedError(`${this.#entries} entries in lists, but at most ${this.#entriesMax} are allowed`)
    return count
  }

  /** Throws if any bytes are left. */
  end(): void {
    if (this.remaining > 0) throw new MalformedError(`${this.remaining} bytes too many`)
  }

  #length(max: number): number {
    const length = this.u32()
    if (length > max) throw new MalformedError(`${length} bytes where at most ${max} are allowed`)
    return length
  }

  #take(length: number): number {
    const at = this.#at
    // A caller may have computed a length that is negative or NaN. Every comparison with NaN is false, so the condition
    // tests for a valid length and negates the result.
    if (!(length >= 0 && length <= this.#bytes.length - at))
      throw new MalformedError(`${length} bytes are expected at byte ${at}, but only ${this.remaining} are left`)
    this.#at = at + length
    return at
  }
}

// Reads a big-endian u32 without a DataView, which would be an additional object for each reader. The caller has
// checked the bounds.
export function u32At(bytes: Bytes, at: number): number {
  return ((bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!) >>> 0
}

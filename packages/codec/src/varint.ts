/**
 * The maximum size of a varint. A varint encodes a number from 0 to 2^53 - 1 in as few bytes as possible: seven bits
 * per byte, with the lowest bits first.
 */
export const varintBytesMax = 8

/** Writes `value` at the offset `from`. Returns the offset just past the bytes written. */
export function writeVarint(bytes: Uint8Array, from: number, value: number): number {
  let at = from
  let large = value
  for (; large > 0x7fff_ffff; large = Math.floor(large / 128)) bytes[at++] = (large % 128) | 128
  let rest = large | 0
  for (; rest >= 128; rest >>>= 7) bytes[at++] = (rest & 127) | 128
  bytes[at++] = rest
  return at
}

export class VarintReader {
  readonly #bytes: Uint8Array
  at: number

  constructor(bytes: Uint8Array, at: number) {
    this.#bytes = bytes
    this.at = at
  }

  /** Reads the next number. Returns NaN if the input ends before the number is complete. */
  next(): number {
    const first = this.#bytes[this.at]
    if (first !== undefined && first < 128) {
      this.at++
      return first
    }
    for (let value = 0, scale = 1; ; scale *= 128) {
      const byte = this.#bytes[this.at++]
      if (byte === undefined) return NaN
      value += (byte & 127) * scale
      if (byte < 128) return value
    }
  }
}

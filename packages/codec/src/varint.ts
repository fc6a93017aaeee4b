/** Numbers from 0 to 2^53 - 1 in as few bytes as they need: seven bits per byte, with the lowest bits first. */
export const varintBytesMax = 8

/** Returns the offset after the number. */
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

  /** Returns NaN if the bytes end before the number does. */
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

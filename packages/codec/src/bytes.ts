/**
 * Bytes that are sent or stored. The underlying buffer may also contain other data. Transports, log stores and loglets
 * hand over plain Uint8Arrays, never Node's Buffers.
 */
export type Bytes = Uint8Array

/**
 * Returns a plain Uint8Array over the same memory. A Buffer is avoided because its `slice` returns a view instead of a
 * copy, and because views of a Buffer take longer to create.
 */
export function plainBytes({ buffer, byteOffset, length }: Bytes): Bytes {
  return new Uint8Array(buffer, byteOffset, length)
}

/**
 * Arrays of at least this length are compared four bytes at a time. For shorter ones, creating the 32-bit views would
 * cost more than it saves.
 */
const wordwiseBytesMin = 512

export function bytesEqual(left: Bytes, right: Bytes): boolean {
  if (left === right) return true
  const { length } = left
  if (length !== right.length) return false
  let at = 0
  if (length >= wordwiseBytesMin) {
    const leftView = new DataView(left.buffer, left.byteOffset, length)
    const rightView = new DataView(right.buffer, right.byteOffset, length)
    for (; at + 4 <= length; at += 4) if (leftView.getInt32(at, true) !== rightView.getInt32(at, true)) return false
  }
  for (; at < length; at++) if (left[at] !== right[at]) return false
  return true
}

/** Whether `bytes` contains `part` at the offset `from`. */
export function hasAt(bytes: Bytes, from: number, part: Bytes): boolean {
  for (let at = 0; at < part.length; at++) if (bytes[from + at] !== part[at]) return false
  return true
}

/**
 * Returns the 32-bit FNV-1a hash of the bytes from `from` up to `end`, exclusive. The hash is not cryptographic:
 * collisions are easy to find.
 */
export function fnv1a(bytes: Bytes, from: number, end: number, basis = 0x811c_9dc5 | 0): number {
  let hash = basis
  for (let at = from; at < end; at++) hash = Math.imul(hash ^ bytes[at]!, 0x0100_0193)
  return hash
}

// The client does not use this table. The `PURE` annotation lets a bundler leave it out of the client's bundle.
const hexOfByte = /* @__PURE__ */ Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'))

export function bytesToHex(bytes: Bytes): string {
  let hex = ''
  for (let at = 0; at < bytes.length; at++) hex += hexOfByte[bytes[at]!]!
  return hex
}

/** Throws a RangeError unless the text consists of an even number of hexadecimal digits. */
export function hexToBytes(hex: string): Bytes {
  if (hex.length % 2 !== 0 || !/^[0-9a-fA-F]*$/.test(hex)) throw new RangeError(`not hexadecimal: ${hex.slice(0, 64)}`)
  const bytes = new Uint8Array(hex.length / 2)
  for (let at = 0; at < bytes.length; at++) bytes[at] = Number.parseInt(hex.slice(at * 2, at * 2 + 2), 16)
  return bytes
}

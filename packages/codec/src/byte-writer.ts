/**
 * Appends fixed-width big-endian numbers and length-prefixed bytes to a growing buffer. Numbers that are out of range
 * cause a RangeError: a value that cannot be written is a bug in the caller, and is never silently truncated.
 */
import type { Bytes } from './bytes.ts'

const encoder = new TextEncoder()
/** Up to this length, a loop over ASCII characters is faster than calling the encoder. */
const asciiCharactersMax = 64
/**
 * Writers with small results share one buffer of `sharedBytes` bytes. Each writer may reserve up to `roomBytesMax`
 * bytes of that buffer.
 */
const sharedBytes = 16 * 1024
const roomBytesMax = 1024

let shared = new Uint8Array(sharedBytes)
let sharedAt = 0

export class ByteWriter {
  #buffer: Uint8Array
  /**
   * Offsets in the buffer: where this writer's bytes begin, where the next byte goes, and where its reserved space
   * ends.
   */
  #start = 0
  #at = 0
  #end: number
  #isShared: boolean
  readonly #isBrief: boolean

  /** `initialBytes` is the expected size of the result. A larger result is possible, but takes longer to write. */
  constructor(initialBytes = 256, isBrief = false) {
    const bytes = initialBytes < 16 ? 16 : initialBytes
    this.#isBrief = isBrief
    this.#isShared = bytes <= roomBytesMax
    if (this.#isShared) {
      if (sharedAt + bytes > sharedBytes) {
        shared = new Uint8Array(sharedBytes)
        sharedAt = 0
      }
      this.#buffer = shared
      this.#start = this.#at = sharedAt
      this.#end = sharedAt += bytes
    } else {
      this.#buffer = new Uint8Array(bytes)
      this.#end = bytes
    }
  }

  /**
   * Creates a writer for a result that will soon be discarded. The result is not copied out of the shared buffer, so
   * all 16 KiB of that buffer stay in memory as long as any such result is in use.
   */
  static brief(bytes: number): ByteWriter {
    return new ByteWriter(bytes, true)
  }

  get length(): number {
    return this.#at - this.#start
  }

  u8(value: number): this {
    if ((value & 0xff) !== value) throw outOfRange(value, 0xff)
    const at = this.#grow(1)
    this.#buffer[at] = value
    return this
  }

  u16(value: number): this {
    if ((value & 0xffff) !== value) throw outOfRange(value, 0xffff)
    return this.u8(value >>> 8).u8(value & 0xff)
  }

  u32(value: number): this {
    checkU32(value)
    const at = this.#grow(4)
    putU32(this.#buffer, at, value)
    return this
  }

  /** Writes an integer from 0 to 2^53 - 1 in eight bytes. Used for slots, positions and milliseconds. */
  u53(value: number): this {
    if (!(value >= 0 && Number.isSafeInteger(value))) throw outOfRange(value, Number.MAX_SAFE_INTEGER)
    const at = this.#grow(8)
    putU32(this.#buffer, at, value > 0xffff_ffff ? Math.floor(value / 0x1_0000_0000) : 0)
    putU32(this.#buffer, at + 4, value >>> 0)
    return this
  }

  bool(value: boolean): this {
    return this.u8(value ? 1 : 0)
  }

  /** Writes the bytes without their length, which the reader must know. */
  raw(bytes: Bytes): this {
    const at = this.#grow(bytes.length)
    this.#buffer.set(bytes, at)
    return this
  }

  /** Writes a 32-bit length, then the bytes. */
  bytes(bytes: Bytes): this {
    return this.u32(bytes.length).raw(bytes)
  }

  /**
   * Writes a 32-bit length in bytes, then UTF-8. Throws a RangeError for a lone surrogate, which cannot be represented
   * in UTF-8 and would be altered.
   */
  string(text: string): this {
    const { length } = text
    if (length <= asciiCharactersMax) {
      const at = this.#grow(4 + length)
      if (putAscii(this.#buffer, at + 4, text)) {
        putU32(this.#buffer, at, length)
        return this
      }
      this.#at = at
    }
    if (!text.isWellFormed()) throw new RangeError('text with a lone surrogate cannot be written as UTF-8')
    const lengthAt = this.length
    // Most texts are ASCII, so the first attempt reserves one byte per character. If the text does not fit, the second
    // attempt reserves three bytes for each remaining UTF-16 code unit, which is the most that one can take.
    const read = this.u32(0).#encode(text, length)
    if (read < length) this.#encode(text.slice(read), (length - read) * 3)
    return this.setU32(lengthAt, this.length - lengthAt - 4)
  }

  /** Overwrites the four bytes at `at`. Use it for a length that is known only after the data has been written. */
  setU32(at: number, value: number): this {
    checkU32(value)
    if (!(at >= 0 && at + 4 <= this.length)) throw outOfRange(at, this.length - 4)
    putU32(this.#buffer, this.#start + at, value)
    return this
  }

  /** Discards everything after the first `length` bytes. */
  truncate(length: number): this {
    if (!(length >= 0 && length <= this.length)) throw outOfRange(length, this.length)
    this.#at = this.#start + length
    return this
  }

  /** Returns everything that has been written. Do not use the writer after that. */
  finish(): Bytes {
    const isCopied = this.#isShared && !this.#isBrief
    // Release the reserved space that the result does not need, so that the next writer can use it.
    if (this.#buffer === shared && this.#end === sharedAt) sharedAt = isCopied ? this.#start : this.#at
    return isCopied ? this.#buffer.slice(this.#start, this.#at) : this.#buffer.subarray(this.#start, this.#at)
  }

  /** Writes as much of the text as fits into `bytes` bytes. Returns the number of characters that were written. */
  #encode(text: string, bytes: number): number {
    const at = this.#grow(bytes)
    const { read, written } = encoder.encodeInto(text, this.#buffer.subarray(at, this.#at))
    this.#at = at + written
    return read
  }

  #grow(bytes: number): number {
    if (this.#at + bytes > this.#end) this.#move(bytes)
    const at = this.#at
    this.#at = at + bytes
    return at
  }

  /** Moves to a larger buffer that is not shared. */
  #move(bytes: number): void {
    const { length } = this
    const larger = new Uint8Array(Math.max(length + bytes, (this.#end - this.#start) * 2))
    larger.set(this.#buffer.subarray(this.#start, this.#at))
    this.#buffer = larger
    this.#isShared = false
    this.#start = 0
    this.#at = length
    this.#end = larger.length
  }
}

function checkU32(value: number): void {
  if (value >>> 0 !== value) throw outOfRange(value, 0xffff_ffff)
}

function outOfRange(value: number, max: number): RangeError {
  return new RangeError(`${value} is not a whole number from 0 to ${max}`)
}

// Writes a big-endian u32 without a DataView, which would be an additional object for each writer.
export function putU32(buffer: Uint8Array, at: number, value: number): void {
  buffer[at] = value >>> 24
  buffer[at + 1] = value >>> 16
  buffer[at + 2] = value >>> 8
  buffer[at + 3] = value
}

/** Returns false if the text is not ASCII. In that case, a part of it may already have been written. */
function putAscii(buffer: Uint8Array, at: number, text: string): boolean {
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index)
    if (code > 0x7f) return false
    buffer[at + index] = code
  }
  return true
}

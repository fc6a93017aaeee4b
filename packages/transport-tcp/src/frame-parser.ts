/**
 * Splits a stream of bytes into frames. A frame that lies within one chunk is a view into that chunk, not a copy. A
 * frame that spans several chunks is copied into a buffer that grows as its bytes arrive, so a bogus length cannot
 * force a large allocation.
 */
import { MalformedError, type Bytes } from '@synod/codec'
import { pingLength } from './frame-batch.ts'

const gatherBytesInitial = 256 * 1024

export interface FrameHandler {
  /** Called for each complete frame. If it returns false, the parser drops the rest of the chunk. */
  onFrame(frame: Bytes): boolean
  onPing(): void
}

export class FrameParser {
  readonly #frameBytesMax: number
  readonly #handler: FrameHandler
  /** A frame's length header that has only partly arrived, and how many of its bytes have arrived. */
  #header = 0
  #headerBytes = 0
  /** A partly received frame: its length, its buffer, and how many of its bytes have arrived. */
  #wanted = 0
  #gathered: Uint8Array | undefined
  #filled = 0

  constructor(frameBytesMax: number, handler: FrameHandler) {
    this.#frameBytesMax = frameBytesMax
    this.#handler = handler
  }

  /** Throws a MalformedError if a length is invalid. The rest of the stream is then unusable. */
  push(chunk: Bytes): void {
    let at = 0
    if (this.#gathered !== undefined) {
      at = this.#gather(chunk, 0)
      if (this.#filled < this.#wanted) return
      const frame = this.#gathered.subarray(0, this.#wanted)
      this.#gathered = undefined
      if (!this.#handler.onFrame(frame)) return
    }
    while (at < chunk.length) {
      if (this.#headerBytes === 0 && chunk.length - at >= 4) {
        this.#header = ((chunk[at]! << 24) | (chunk[at + 1]! << 16) | (chunk[at + 2]! << 8) | chunk[at + 3]!) >>> 0
        at += 4
      } else {
        this.#header = ((this.#header << 8) | chunk[at++]!) >>> 0
        if (++this.#headerBytes < 4) continue
        this.#headerBytes = 0
      }
      const length = this.#header
      this.#header = 0
      if (length === pingLength) {
        this.#handler.onPing()
        continue
      }
      // @fault frame-length-believed
      if (length > this.#frameBytesMax)
        throw new MalformedError(`a frame has ${length} bytes, but at most ${this.#frameBytesMax} are allowed`)
      if (chunk.length - at < length) {
        this.#wanted = length
        this.#filled = 0
        this.#gathered = new Uint8Array(Math.min(length, gatherBytesInitial))
        this.#gather(chunk, at)
        return
      }
      // Give the handler a plain Uint8Array instead of a Buffer. The handler may call `slice` to get a copy, but a
      // Buffer's `slice` does not copy.
      const frame = new Uint8Array(chunk.buffer, chunk.byteOffset + at, length)
      at += length
      if (!this.#handler.onFrame(frame)) return
    }
  }

  /**
   * Copies as many of the frame's missing bytes as the chunk contains, starting at `at`. Returns the offset after the
   * last byte copied.
   */
  #gather(chunk: Bytes, at: number): number {
    const end = Math.min(chunk.length, at + this.#wanted - this.#filled)
    const filled = this.#filled + end - at
    let buffer = this.#gathered!
    if (filled > buffer.length) {
      const larger = new Uint8Array(Math.min(this.#wanted, Math.max(filled, buffer.length * 4)))
      larger.set(buffer.subarray(0, this.#filled))
      this.#gathered = buffer = larger
    }
    buffer.set(chunk.subarray(at, end), this.#filled)
    this.#filled = filled
    return end
  }
}

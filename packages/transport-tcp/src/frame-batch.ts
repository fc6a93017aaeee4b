/**
 * Collects the frames that are sent to one peer until the next write, and encodes each one as its length (a u32)
 * followed by its bytes. Small frames are copied into shared buffers (slabs), so that a thousand frames need only a few
 * buffers. Large frames are not copied.
 *
 * Bytes in a slab are never overwritten, because the socket may still be waiting to send them.
 */
import type { Bytes } from '@synod/codec'

/** Sent in place of a length, to ask the peer for a sign of life. No frame can be this long. */
export const pingLength = 0xffff_ffff

const headerBytes = 4
const slabBytes = 64 * 1024
/** Above this size, copying a frame costs more than writing an additional buffer. */
const copyBytesMax = 4096

export class FrameBatch {
  #parts: Bytes[] = []
  #slab: Buffer = Buffer.allocUnsafeSlow(slabBytes)
  /**
   * Two offsets in the slab. `#taken` is the end of the bytes that are already in `#parts`. `#at` is where the next
   * byte will be written.
   */
  #taken = 0
  #at = 0
  #bytes = 0
  #frames = 0

  get frames(): number {
    return this.#frames
  }

  /** The number of bytes that `take` would return. */
  get bytes(): number {
    return this.#bytes
  }

  static sizeOf(frame: Bytes): number {
    return headerBytes + frame.length
  }

  add(frame: Bytes): void {
    const copied = frame.length <= copyBytesMax
    this.#room(headerBytes + (copied ? frame.length : 0))
    this.#at = this.#slab.writeUInt32BE(frame.length, this.#at)
    if (copied) {
      this.#slab.set(frame, this.#at)
      this.#at += frame.length
    } else {
      this.#cut()
      this.#parts.push(frame)
    }
    this.#bytes += headerBytes + frame.length
    this.#frames++
  }

  addPing(): void {
    this.#room(headerBytes)
    this.#at = this.#slab.writeUInt32BE(pingLength, this.#at)
    this.#bytes += headerBytes
  }

  /** Returns everything that was added since the last call, in order. */
  take(): readonly Bytes[] {
    this.#cut()
    const parts = this.#parts
    this.#parts = []
    this.#bytes = this.#frames = 0
    return parts
  }

  #room(bytes: number): void {
    if (this.#at + bytes <= slabBytes) return
    this.#cut()
    this.#slab = Buffer.allocUnsafeSlow(slabBytes)
    this.#taken = this.#at = 0
  }

  #cut(): void {
    if (this.#at > this.#taken) this.#parts.push(this.#slab.subarray(this.#taken, this.#at))
    this.#taken = this.#at
  }
}

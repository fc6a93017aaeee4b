import { plainBytes } from '@synod/codec'

/** Extracts frames from a stream of bytes. Each frame is preceded by its length as a u32. */
export class FrameReader {
  readonly #frameBytesMax: number
  #chunks: Buffer[] = []
  #bytes = 0
  #wanted = 4

  constructor(frameBytesMax: number) {
    this.#frameBytesMax = frameBytesMax
  }

  /**
   * Returns the frames that this chunk completes. Returns undefined if a length is invalid, because the rest of the
   * stream is then unusable.
   */
  read(chunk: Buffer): readonly Uint8Array[] | undefined {
    const frames: Uint8Array[] = []
    this.#chunks.push(chunk)
    this.#bytes += chunk.length
    // The chunks are joined only when a frame is complete, so that a large frame is not copied again for every chunk.
    if (this.#bytes < this.#wanted) return frames
    let rest = Buffer.concat(this.#chunks)
    for (;;) {
      const length = rest.length < 4 ? 0 : rest.readUInt32BE()
      if (length > this.#frameBytesMax) return undefined
      this.#wanted = 4 + length
      if (rest.length < this.#wanted) break
      frames.push(plainBytes(rest.subarray(4, this.#wanted)))
      rest = rest.subarray(this.#wanted)
    }
    this.#chunks = [rest]
    this.#bytes = rest.length
    return frames
  }
}

/**
 * Counts the bytes of large frames while they arrive. The WebSocket buffers a frame until it is complete, and a frame
 * may be 16 MiB long. The buffered bytes take up memory, so they count towards the same limit as the bodies of HTTP
 * requests.
 *
 * The first 64 KiB of a frame do not count, because a socket may buffer that much anyway. This margin also makes up for
 * a small error: if a frame arrives in fragments, their headers are counted as part of the frame.
 */
import type { BytesInFlight } from '../http/bytes-in-flight.ts'
import type { AwakeClock } from './awake-clock.ts'

const freeBytes = 65_536
/** The largest size of a WebSocket ping or pong, with its header. */
const pingBytesMax = 131

export class FrameIntake {
  readonly #bytes: BytesInFlight
  readonly #clock: AwakeClock
  /** Bytes that have arrived since the last complete frame. */
  #pending = 0
  /** The value of `#pending` after the last chunk in which a frame ended. */
  #leftOver = 0
  /** Whether a frame is arriving: `#pending` exceeds `#leftOver` by more than the largest ping or pong. */
  #isArriving = false
  #counted = 0
  /** The total size of the frames that end in the chunk being read. */
  #ended = 0
  #since = 0

  constructor(bytes: BytesInFlight, clock: AwakeClock) {
    this.#bytes = bytes
    this.#clock = clock
  }

  /** The time at which the arriving frame grew beyond `freeBytes`. Undefined if no such frame is arriving. */
  get since(): number | undefined {
    return this.#counted > 0 ? this.#since : undefined
  }

  /** Called with the length of each complete frame, without its header. */
  onFrame(length: number): void {
    this.#ended += length + (length < 126 ? 6 : length < 65_536 ? 8 : 14)
    this.#isArriving = false
    // Stop counting the frame here. From now on, the code that handles the frame accounts for its bytes.
    this.#count(0)
  }

  /**
   * Called with the payload length of each WebSocket ping or pong. Subtracts the ping or pong from the pending bytes,
   * unless it arrives between the fragments of a frame. In that case it stays counted, because each fragment keeps a
   * whole chunk from the socket in memory, including any pings and pongs in that chunk.
   */
  onPingOrPong(length: number): void {
    if (!this.#isArriving) this.#pending -= length + 6
  }

  /**
   * Called for each chunk from the socket, after `onFrame` has been called for any frames that end in that chunk.
   * Returns false if the bytes of the incomplete frame would exceed the limit.
   */
  onChunk(length: number): boolean {
    this.#pending += length - this.#ended
    if (this.#ended > 0) this.#pending = this.#leftOver = Math.min(length, Math.max(0, this.#pending))
    this.#isArriving = this.#pending - this.#leftOver > pingBytesMax
    this.#ended = 0
    return this.#count(Math.max(0, this.#pending - freeBytes))
  }

  close(): void {
    this.#count(0)
  }

  #count(bytes: number): boolean {
    if (bytes > this.#counted) {
      if (!this.#bytes.take(bytes - this.#counted)) return false
      if (this.#counted === 0) this.#since = this.#clock.now
    } else this.#bytes.release(this.#counted - bytes)
    this.#counted = bytes
    return true
  }
}

/**
 * The messages that a connection sends. Messages added during one turn of the event loop are sent together at the end
 * of that turn, as one frame, or as several if there is a lot to send.
 *
 * Bytes wait here until the operating system accepts them. Small answers can always be added. The code that produces
 * large messages, such as pages and batches of events, asks for room first. So a client that reads nothing takes up
 * only about `bytesMax` of memory. A large frame is sent in fragments, so that the node can distinguish a slow client
 * from a dead one: a slow client still accepts some fragments.
 */
import type { Bytes } from '@synod/codec'
import { nodeFrameWriter, type NodeMessage } from '@synod/client-protocol'
import type { WebSocket } from 'ws'
import type { AwakeClock } from './awake-clock.ts'

/**
 * Once a frame reaches this size, the next message starts a new frame. A very large message, such as a page of read
 * results, is therefore always the last in its frame. Frames are kept small because a client receives only complete
 * frames, and gives up on a node after three seconds without one.
 */
const frameBytes = 32 * 1024
const fragmentBytes = 256 * 1024

export interface OutboxOptions {
  readonly bytesMax: number
  readonly budget: SendBudget
  readonly traffic: { framesOut: number }
  readonly clock: AwakeClock
  /**
   * Called with true when the waiting bytes reach twice `bytesMax`, and with false when they drop to `bytesMax` or
   * less.
   */
  readonly onClogged: (isClogged: boolean) => void
  /** Called once, when the connection turns out to be broken. Nothing is sent afterwards. */
  readonly onLost: () => void
}

export class Outbox {
  readonly #socket: Pick<WebSocket, 'send'>
  readonly #options: OutboxOptions
  readonly #writer = nodeFrameWriter()
  readonly #waiters = new Set<() => void>()
  #isScheduled = false
  #isClosed = false
  #isClogged = false
  /** Frames that were completed in this turn of the event loop, and are not sent yet. */
  #frames: Bytes[] = []
  #framesBytes = 0
  /** Bytes given to the socket that the operating system has not accepted yet. */
  #waiting = 0
  /** Bytes reserved for large messages that are being produced. */
  #reserved = 0
  #progressAt = 0

  constructor(socket: Pick<WebSocket, 'send'>, options: OutboxOptions) {
    this.#socket = socket
    this.#options = options
  }

  /**
   * When the current stall began: the operating system has accepted none of the waiting bytes since then. Undefined if
   * no bytes are waiting.
   */
  get stalledSince(): number | undefined {
    return this.#waiting > 0 ? this.#progressAt : undefined
  }

  get hasRoom(): boolean {
    return !this.#isClosed && this.#waiting + this.#framesBytes + this.#writer.length + this.#reserved < this.#options.bytesMax
  }

  add(message: NodeMessage): void {
    if (this.#isClosed) return
    this.#writer.add(message)
    if (this.#writer.length >= frameBytes) this.#endFrame()
    if (this.#isScheduled) return
    this.#isScheduled = true
    setImmediate(() => {
      this.#isScheduled = false
      this.flush()
    })
  }

  /** Reserves room for a message that is being produced. Every call must be followed by `unreserve`. */
  reserve(bytes: number): void {
    this.#reserved += bytes
  }

  unreserve(bytes: number): void {
    this.#reserved -= bytes
    this.#wakeWaiters()
  }

  /**
   * Calls `call` later, when there is room. Callers are served in order. Returns a function that cancels the request.
   */
  whenRoom(call: () => void): () => void {
    this.#waiters.add(call)
    return () => void this.#waiters.delete(call)
  }

  /** Sends the collected messages. */
  flush(): void {
    if (this.#isClosed) return
    if (this.#writer.length > 0) this.#endFrame()
    const frames = this.#frames
    this.#frames = []
    this.#framesBytes = 0
    for (const frame of frames) this.#send(frame)
    if (this.#waiting >= 2 * this.#options.bytesMax) this.#clog(true)
    this.#options.budget.check()
  }

  /** Discards everything that is waiting, and accepts nothing more. */
  close(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#options.budget.add(-this.#waiting)
    this.#waiting = 0
    this.#frames = []
    this.#waiters.clear()
  }

  #endFrame(): void {
    const frame = this.#writer.take()
    this.#frames.push(frame)
    this.#framesBytes += frame.buffer.byteLength
  }

  #send(frame: Bytes): void {
    this.#options.traffic.framesOut++
    if (this.#waiting === 0) this.#progressAt = this.#options.clock.now
    // Count the whole buffer, not only the part in use: a small frame may have a large buffer.
    let unused = frame.buffer.byteLength - frame.length
    for (let at = 0; at < frame.length; at += fragmentBytes) {
      const part = frame.subarray(at, at + fragmentBytes)
      const bytes = part.length + unused
      unused = 0
      this.#waiting += bytes
      this.#options.budget.add(bytes)
      const fin = at + fragmentBytes >= frame.length
      this.#socket.send(part, { binary: true, fin }, (error) => (error ? this.#onLost() : this.#onTaken(bytes)))
    }
  }

  #onLost(): void {
    if (this.#isClosed) return
    this.close()
    this.#options.onLost()
  }

  #onTaken(bytes: number): void {
    if (this.#isClosed) return
    this.#waiting -= bytes
    this.#options.budget.add(-bytes)
    this.#progressAt = this.#options.clock.now
    if (this.#isClogged && this.#waiting <= this.#options.bytesMax) this.#clog(false)
    this.#wakeWaiters()
  }

  #wakeWaiters(): void {
    for (const call of this.#waiters) {
      if (!this.hasRoom) return
      this.#waiters.delete(call)
      call()
    }
  }

  #clog(isClogged: boolean): void {
    if (this.#isClogged === isClogged) return
    this.#isClogged = isClogged
    this.#options.onClogged(isClogged)
  }
}

/** Counts the bytes that wait to be sent on all client connections of a node. */
export class SendBudget {
  readonly #bytesMax: number
  readonly #makeRoom: () => boolean
  #bytes = 0

  /**
   * `makeRoom` is called repeatedly for as long as the total exceeds `bytesMax`. It closes one connection, or returns
   * false if there is none to close.
   */
  constructor(bytesMax: number, makeRoom: () => boolean) {
    this.#bytesMax = bytesMax
    this.#makeRoom = makeRoom
  }

  get bytes(): number {
    return this.#bytes
  }

  add(bytes: number): void {
    this.#bytes += bytes
  }

  check(): void {
    while (this.#bytes > this.#bytesMax && this.#makeRoom());
  }
}

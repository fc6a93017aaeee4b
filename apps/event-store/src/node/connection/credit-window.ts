/**
 * Decides how many bytes of records may be sent to a reader. Sending requires both credit from the client and room in
 * the connection's outbox. The code that produces the records calls `ask` before each batch, and waits until there is
 * room. So no page of events is held in memory for a client that reads nothing.
 */
import type { Outbox } from './outbox.ts'

/**
 * Events are added to a message until it has at least this many bytes of records. The limit is enough for hundreds of
 * events, and small enough that other requests still get their turn.
 */
const batchBytesMax = 65_536

export class CreditWindow {
  readonly #outbox: Outbox
  readonly #signal: AbortSignal
  /**
   * How many more bytes of records the client accepts. Negative if the last event was larger than the remaining credit.
   */
  #credit: number
  #reserved = 0
  /** Set while a caller of `ask` waits for room. */
  #wait: { readonly resolve: (bytes: number) => void; cancel: () => void } | undefined

  constructor(outbox: Outbox, creditBytes: number, signal: AbortSignal) {
    this.#outbox = outbox
    this.#credit = creditBytes
    this.#signal = signal
    signal.addEventListener('abort', () => this.#stopWaiting(0), { once: true })
  }

  credit(bytes: number): void {
    this.#credit += bytes
    if (this.#wait !== undefined) this.#tryRoom()
  }

  /** Waits for room, and returns how many bytes the next batch may have, or 0 if the reader is gone. */
  ask(): number | Promise<number> {
    this.release()
    if (this.#credit > 0 && this.#outbox.hasRoom) return this.#reserve()
    if (this.#signal.aborted) return 0
    const { promise, resolve } = Promise.withResolvers<number>()
    this.#wait = { resolve, cancel: () => {} }
    this.#tryRoom()
    return promise
  }

  /** Notes that a batch with this many bytes of records was sent. */
  spend(bytes: number): void {
    this.#credit -= bytes
    this.release()
  }

  /** Gives back the room that was reserved and is no longer needed. */
  release(): void {
    const bytes = this.#reserved
    if (bytes === 0) return
    this.#reserved = 0
    this.#outbox.unreserve(bytes)
  }

  #tryRoom(): void {
    if (this.#wait === undefined || this.#credit <= 0) return
    this.#wait.cancel()
    if (this.#outbox.hasRoom) this.#stopWaiting(this.#reserve())
    else this.#wait.cancel = this.#outbox.whenRoom(() => this.#tryRoom())
  }

  #stopWaiting(bytes: number): void {
    const wait = this.#wait
    this.#wait = undefined
    wait?.cancel()
    wait?.resolve(bytes)
  }

  #reserve(): number {
    this.#reserved = Math.min(this.#credit, batchBytesMax)
    this.#outbox.reserve(this.#reserved)
    return this.#reserved
  }
}

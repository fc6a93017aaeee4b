import type { ServerResponse } from 'node:http'
import type { HttpLimits } from '../../config/node-config.ts'

/**
 * Tracks a listener's answers, which stay in memory until their clients have read them. Limits their total size, and
 * how long they may stall.
 */
export class UnreadAnswers {
  readonly #limits: HttpLimits
  /** The size of each answer, with the oldest answer first. */
  #sizes = new Map<ServerResponse, number>()
  #bytes = 0

  constructor(limits: HttpLimits) {
    this.#limits = limits
  }

  /**
   * Counts an answer against the size limit until the answer has been sent. If the new answer does not fit, closes the
   * connections of the oldest answers.
   */
  add(response: ServerResponse, bytes: number): void {
    if (response.destroyed || response.req.socket.destroyed) return
    const { sendBytesMax, subscriberStallMillisecondsMax } = this.#limits
    // Node.js closes the connection if no data is transferred for this long.
    response.setTimeout(subscriberStallMillisecondsMax)
    // `bytes` is 0 if the answer is exempt from the limit. Do not close other connections to make room for it.
    if (bytes === 0) return
    for (const oldest of this.#sizes.keys()) {
      if (this.#bytes + bytes <= sendBytesMax) break
      this.#remove(oldest)
      // An answer that is queued behind another one has no socket yet, so use the request's socket.
      oldest.req.socket.destroy()
    }
    this.#sizes.set(response, bytes)
    this.#bytes += bytes
    response.on('close', () => this.#remove(response))
  }

  #remove(response: ServerResponse): void {
    this.#bytes -= this.#sizes.get(response) ?? 0
    this.#sizes.delete(response)
    // Replace the map when it is empty. V8 keeps the deleted entries of a long-lived map alive until the next full
    // garbage collection (docs/decisions/0079-less-work-for-the-garbage-collector.md).
    if (this.#sizes.size === 0) this.#sizes = new Map()
  }
}

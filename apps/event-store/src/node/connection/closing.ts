/**
 * Closes the WebSocket of a client that was refused, or whose connection has ended. Until the client confirms the
 * close, it may send only a little more data. Without this limit, a client with no token could fill the node's memory
 * with large frames.
 */
import type { WebSocket } from 'ws'

/** How long a client may take to confirm the close. */
const closeMillisecondsMax = 1_000
const lateBytesMax = 65_536

export class Closing {
  readonly #webSocket: WebSocket
  #lateBytes = 0

  constructor(webSocket: WebSocket, code: number, why: string) {
    this.#webSocket = webSocket
    // WebSocket limits the reason in a close frame to 123 bytes.
    webSocket.close(code, why.replace(/[^\x20-\x7e]/g, '?').slice(0, 120))
    const cut = setTimeout(() => webSocket.terminate(), closeMillisecondsMax)
    webSocket.once('close', () => clearTimeout(cut))
  }

  /**
   * Called with the length of each chunk that arrives while the WebSocket is closing. Stops reading once more than
   * `lateBytesMax` bytes have arrived.
   */
  onChunk(length: number): void {
    this.#lateBytes += length
    if (this.#lateBytes > lateBytesMax) this.#webSocket.pause()
  }
}

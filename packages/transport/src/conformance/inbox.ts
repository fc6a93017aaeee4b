import type { Bytes, NodeId } from '@synod/codec'
import type { Transport } from '../transport.ts'

export interface Received {
  readonly from: NodeId
  readonly frame: Bytes
}

/** The listener of one transport. It keeps the frames, without copying them, and lets a test wait for one. */
export class Inbox {
  readonly received: Received[] = []
  readonly #waiting = new Set<() => void>()

  constructor(transport: Transport) {
    transport.onFrame((from, frame) => {
      this.received.push({ from, frame })
      for (const look of this.#waiting) look()
    })
  }

  /**
   * Resolves with the first frame for which `is` returns true, including frames that have already arrived. The callback
   * `again` must send the expected frame. Because frames may be lost, `again` is called immediately and then every 20
   * ms. Rejects after `msMax`.
   */
  async first(matches: (received: Received) => boolean, again: () => void, msMax: number): Promise<Received> {
    const { promise, resolve, reject } = Promise.withResolvers<Received>()
    const look = () => {
      const found = this.received.find(matches)
      if (found !== undefined) resolve(found)
    }
    this.#waiting.add(look)
    const retry = setInterval(again, 20)
    const timeout = setTimeout(
      () => reject(new Error(`the frame did not arrive within ${msMax} ms, but ${this.received.length} others did`)),
      msMax,
    )
    try {
      look()
      again()
      return await promise
    } finally {
      this.#waiting.delete(look)
      clearInterval(retry)
      clearTimeout(timeout)
    }
  }
}

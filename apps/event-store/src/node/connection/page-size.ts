/**
 * Chooses the size of a connection's pages, so that each takes about a second to arrive. A client sees nothing of a
 * page until it is complete, and gives up on a node that is silent for three seconds. The socket does not show how fast
 * the link is, because buffers along the way absorb megabytes. So the node sends a WebSocket ping after a large page,
 * and the pong shows when the page has arrived.
 */
import type { Bytes } from '@synod/codec'
import type { StoredRecord } from '@synod/event-record'

const firstPageBytes = 256 * 1024
const pageBytesMin = 64 * 1024
/**
 * The maximum size of a page's records. The whole page must fit into a frame of 16 MiB, and the stream names of its
 * 4,096 events can add a little more than 8 MiB.
 */
const recordBytesMax = 7 * 1024 * 1024
const pageMilliseconds = 1000
/** The ping's payload, which distinguishes its pong from other pongs. */
const mark = Buffer.from('page')

export class PageSize {
  readonly #ping: (data: Bytes) => void
  #bytesMax = firstPageBytes
  /** The page whose pong has not arrived yet. */
  #measured: { readonly bytes: number; readonly sentAt: number } | undefined

  /** `ping` must send the ping after all messages that are already in the outbox. */
  constructor(ping: (data: Bytes) => void) {
    this.#ping = ping
  }

  get bytesMax(): number {
    return Math.min(this.#bytesMax, recordBytesMax)
  }

  /** Called when a page has been added to the outbox. */
  onPage(events: readonly Pick<StoredRecord, 'record'>[]): void {
    const bytes = events.reduce((sum, { record }) => sum + record.length, 0)
    // The transfer time of a small page says little about the speed of the link.
    if (this.#measured !== undefined || bytes < pageBytesMin / 2) return
    this.#measured = { bytes, sentAt: performance.now() }
    this.#ping(mark)
  }

  onPong(data: Bytes): void {
    if (this.#measured === undefined || !mark.equals(data)) return
    const { bytes, sentAt } = this.#measured
    this.#measured = undefined
    this.#bytesMax = Math.max(pageBytesMin, Math.floor((bytes * pageMilliseconds) / Math.max(1, performance.now() - sentAt)))
  }
}

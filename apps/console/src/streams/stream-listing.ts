/** A list of streams that grows by a page whenever the user reaches its end. */
import type { ListedStream, StreamOrder } from '@synod/client'
import { messageOf } from '@synod/codec'
import { client } from '../store.ts'

const pageStreams = 256
/**
 * The list stops growing once it has this many streams. No user would scroll that far, and the remaining streams can be
 * found by prefix.
 */
const streamsMax = 100_000

export class StreamListing {
  readonly #options: { readonly prefix: string; readonly order: StreamOrder }
  readonly #onChange: () => void
  readonly #stopping = new AbortController()
  #cursor: string | undefined
  #pages = 0
  #isExtending = false
  #refreshing: Promise<void> = Promise.resolve()
  streams: readonly ListedStream[] = []
  isComplete = false
  isReading = false
  problem: string | undefined

  constructor(options: { readonly prefix: string; readonly order: StreamOrder }, onChange: () => void) {
    this.#options = options
    this.#onChange = onChange
  }

  /** Reads the next page. If that page is empty but is not the last one, keeps reading. */
  async readMore(): Promise<void> {
    if (this.#isExtending) return
    this.#isExtending = true
    await this.#refreshing
    await this.#extend()
    this.#isExtending = false
    // Clear `#isExtending` before reporting the change. If the end of the list is still in view, the view calls
    // `readMore` again at once, and that call must not be ignored.
    this.#onChange()
  }

  async #extend(): Promise<void> {
    const before = this.streams.length
    while (!this.isComplete && this.streams.length === before && before < streamsMax) {
      await this.#read(this.#cursor, (page) => {
        // A stream that has changed since the last page may be listed again.
        const known = new Set(this.streams.map(({ stream }) => stream))
        this.streams = [...this.streams, ...page.filter(({ stream }) => !known.has(stream))]
        this.#pages++
      })
      if (this.problem !== undefined || this.#stopping.signal.aborted) return
    }
  }

  /**
   * Reads the first page again. Does nothing if the user has scrolled past that page, because the list must not shift
   * while the user reads it.
   */
  refresh(): void {
    if (this.#pages > 1 || this.#isExtending || this.isReading || document.hidden) return
    this.#refreshing = this.#read(undefined, (page) => {
      this.streams = page
      this.#pages = 1
    }).then(this.#onChange)
  }

  stop(): void {
    this.#stopping.abort()
  }

  async #read(cursor: string | undefined, onPage: (streams: readonly ListedStream[]) => void): Promise<void> {
    this.isReading = true
    const { signal } = this.#stopping
    try {
      const options = { ...this.#options, limit: pageStreams, consistency: 'local', signal } as const
      const page = await client.listStreams({ ...options, ...(cursor !== undefined && { cursor }) })
      onPage(page.streams)
      this.#cursor = page.cursor
      this.isComplete = page.cursor === undefined
      this.problem = undefined
    } catch (error) {
      if (signal.aborted) return
      this.problem = messageOf(error)
    } finally {
      this.isReading = false
    }
  }
}

import { connect } from '@synod/client'
import type { EventJson } from '../node/http/json/event-shapes.ts'

/**
 * A subscriber to all events. It keeps them in the order of arrival, so that the demo can check that each position
 * arrived exactly once.
 */
export class EventFollower {
  /** The events that have arrived so far, in order. */
  readonly events: EventJson[] = []
  /** Why the subscription ended. Empty if it is still running, or was stopped on purpose. */
  readonly problems: string[] = []
  readonly #client: ReturnType<typeof connect>
  readonly #running: Promise<void>

  /**
   * Subscribes to all events, starting with the first, and collects them until `stop` is called.
   * @param url the node to start with; the client switches to other nodes automatically
   */
  constructor(url: string, signal: AbortSignal) {
    this.#client = connect({ nodes: [url] })
    this.#running = this.#follow(signal)
  }

  /** The number of subscriptions so far: the first one at `url`, and one for each time the client had to resume. */
  get subscriptions(): number {
    return 1 + this.#client.status().counters.resumptions
  }

  async stop(): Promise<void> {
    await this.#client.close()
    await this.#running
  }

  async #follow(signal: AbortSignal): Promise<void> {
    try {
      for await (const message of this.#client.subscribe({ signal })) {
        if (message.kind !== 'event') continue
        const { revision, position, metadata, tags, recordedAt, ...same } = message.event
        this.events.push({
          ...same,
          revision: Number(revision),
          position: Number(position),
          metadata: metadata ?? null,
          tags: [...tags],
          recordedAt: recordedAt.toISOString(),
        })
      }
    } catch (error) {
      if (!signal.aborted && !this.#client.status().isClosed) this.problems.push(`the subscriber: ${(error as Error).message}`)
    }
  }
}

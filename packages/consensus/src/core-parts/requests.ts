import type { Index } from '@synod/log'
import type { NodeId } from '@synod/codec'
import type { CoreSettings } from './core-settings.ts'
import type { CoreParts } from './outbox.ts'
import { largeEntryDelayMs } from './large-entry-delay.ts'

type RequestBounds = Pick<CoreSettings, 'offerTimeoutMs' | 'readTimeoutMs' | 'waitingMax'>

export type RequestState = Map<number, { readonly isRead: boolean; readonly until: number }>

/** The offers and barriers that this node has forwarded to a leader. */
export class Requests<M> {
  readonly #parts: CoreParts<M, RequestBounds>
  readonly #state: RequestState

  constructor(parts: CoreParts<M, RequestBounds>, state: RequestState) {
    this.#parts = parts
    this.#state = state
  }

  /**
   * Sends an offer or a barrier to the leader. Refuses it if there is no leader, or if too many requests are waiting.
   * `bytes` is the size of the offered entry, or undefined for a barrier.
   */
  forward(leader: NodeId | undefined, id: number, message: M, bytes?: number): void {
    const { clock, outbox, settings } = this.#parts
    if (leader === undefined || this.#state.size >= settings.waitingMax) return outbox.settle(id, 'refused')
    const waitMs = bytes === undefined ? settings.readTimeoutMs : settings.offerTimeoutMs + largeEntryDelayMs(bytes)
    this.#state.set(id, { isRead: bytes === undefined, until: clock.now + waitMs })
    outbox.send([leader], message)
  }

  /**
   * Handles the leader's answer. For an offer, an undefined `index` means that the outcome is unknown. For a barrier,
   * it means that the barrier is refused. Returns false if the request is no longer waiting.
   */
  onAnswer(boot: number, id: number, index: Index | undefined): boolean {
    const { options, outbox } = this.#parts
    const request = this.#state.get(id)
    if (request === undefined || /* @fault read-answer-of-another-boot */ boot !== options.boot) return false
    this.#state.delete(id)
    if (request.isRead) outbox.settleRead(id, index)
    else outbox.settle(id, index === undefined ? 'abandoned' : 'offered')
    return true
  }

  /** Gives up on requests that have timed out. They may still take effect. */
  expire(now: number): void {
    for (const [id, { until }] of this.#state) if (until <= now) this.onAnswer(this.#parts.options.boot, id, undefined)
  }
}

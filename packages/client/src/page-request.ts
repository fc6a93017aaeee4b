/** A request for one page of events. A read changes nothing, so it is retried until a node answers. */
import type { ClientMessage, StoredRecord } from '@synod/client-protocol'
import type { ClientCounters } from './client-status.ts'
import { BusyError, UnavailableError, type ClientError } from './client-error.ts'
import type { AnswerMessage } from './node-connection.ts'
import { PendingRequest } from './pending-request.ts'
import type { Consistency, Direction, EventFilter } from './vocabulary.ts'

export interface PageParameters {
  /** Undefined means all streams. */
  readonly stream: string | undefined
  /** Only allowed when no stream is named. */
  readonly filter: EventFilter | undefined
  readonly from: number | undefined
  readonly direction: Direction
  readonly limit: number
  readonly consistency: Consistency
  readonly atLeast: number | undefined
}

export interface Page {
  readonly events: readonly StoredRecord[]
  /**
   * The last position that the node has searched. The next page begins after it, in the direction of the read.
   * Undefined for an ordinary page of a read without a filter.
   */
  readonly considered: number | undefined
  readonly isEnd: boolean
}

export class PageRequest extends PendingRequest<Page> {
  readonly #parameters: PageParameters
  readonly #counters: ClientCounters
  #limit: number

  constructor(parameters: PageParameters, signal: AbortSignal | undefined, counters: ClientCounters) {
    super({ subject: parameters, signal })
    this.#parameters = parameters
    this.#counters = counters
    this.#limit = parameters.limit
  }

  message(request: number): ClientMessage {
    const { filter } = this.#parameters
    const range = { ...this.#parameters, request, limit: this.#limit }
    return filter === undefined ? { ...range, kind: 'read' } : { ...range, kind: 'query', filter }
  }

  timeoutError(why: string): ClientError {
    if (this.wasBusy) return new BusyError(`the nodes were too busy to answer a read ${why}: read less at a time`)
    return new UnavailableError(`no node answered a read ${why}: try again`)
  }

  protected accept(answer: AnswerMessage): boolean {
    const page = this.#pageOf(answer)
    if (page === undefined) return false
    this.#counters.pagesRead++
    this.#counters.eventsReceived += page.events.length
    this.settle(page)
    return true
  }

  override onLost(): void {
    // Ask for a smaller page next time. On a slow link, a large page may take so long to arrive that the client gives
    // up on the connection.
    this.#limit = Math.max(1, this.#limit >> 1)
    super.onLost()
  }

  #pageOf(answer: AnswerMessage): Page | undefined {
    if (answer.kind === 'refused') {
      // Treat a refusal that says how far the node got as an empty page, so that the read continues from there. A plain
      // retry would stop at the same position again. Such refusals occur if the node runs out of time while it skips
      // hidden events, or the events of streams that the client may not read.
      const found = /"considered":(\d+)/.exec(answer.details)
      return found ? { events: [], considered: Number(found[1]), isEnd: false } : undefined
    }
    if (this.#parameters.filter !== undefined) return answer.kind === 'queryPage' ? answer : undefined
    return answer.kind === 'page' ? { events: answer.events, considered: undefined, isEnd: answer.events.length === 0 } : undefined
  }
}

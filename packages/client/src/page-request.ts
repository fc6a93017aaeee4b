/** A request for one page of events. A read changes nothing, so it is retried until it gets a result or times out. */
import type { ClientMessage, Page, PageParameters } from '@synod/client-protocol'
import type { ClientCounters } from './client-status.ts'
import { BusyError, UnavailableError, type ClientError } from './client-error.ts'
import type { AnswerMessage } from './node-connection.ts'
import { PendingRequest } from './pending-request.ts'

export class PageRequest extends PendingRequest<Page> {
  readonly #parameters: PageParameters
  readonly #counters: ClientCounters
  #limit: number

  constructor(parameters: PageParameters, signal: AbortSignal | undefined, counters: ClientCounters) {
    super({ names: parameters, signal })
    this.#parameters = parameters
    this.#counters = counters
    this.#limit = parameters.limit
  }

  message(request: number): ClientMessage {
    return { ...this.#parameters, kind: 'read', request, limit: this.#limit }
  }

  timeoutError(why: string): ClientError {
    if (this.wasBusy) return new BusyError(`the nodes were too busy to answer a read ${why}: read less at a time`)
    return new UnavailableError(`no node answered a read ${why}: try again`)
  }

  protected accept(answer: AnswerMessage): boolean {
    if (answer.kind !== 'page') return false
    // Without `considered`, the client would not know where to continue after a filtered or empty page.
    if (answer.considered === undefined && (this.#parameters.filter !== undefined || (answer.events.length === 0 && !answer.isEnd)))
      return false
    this.#counters.pagesRead++
    this.#counters.eventsReceived += answer.events.length
    this.settle(answer)
    return true
  }

  override onLost(): void {
    // Ask for a smaller page next time. On a slow link, a large page may take so long to arrive that the client gives
    // up on the connection.
    this.#limit = Math.max(1, this.#limit >> 1)
    super.onLost()
  }
}

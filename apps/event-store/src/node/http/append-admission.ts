/**
 * Keeps an overloaded node from spending its time on appends that it then has to refuse. Parsing an append costs about
 * as much as carrying it out, so the node would otherwise have no time left for the appends that it has accepted.
 */
import type { IncomingMessage } from 'node:http'
import { TurnBudget } from '@synod/events'
import { systemScheduler } from '@synod/scheduler'
import type { HttpLimits } from '../../config/node-config.ts'
import type { NodeView } from '../node-view.ts'
import { busy, unavailable, type HttpError } from './http-error.ts'

/** How many bytes of HTTP bodies a node parses in one turn of the event loop. The last body may exceed this limit. */
const parsedBytesPerTurn = 65_536

export class AppendAdmission {
  readonly #node: Pick<NodeView, 'isOverloaded'>
  readonly #waitMillisecondsMax: number
  readonly #onRefused: () => void
  readonly #parsing = new TurnBudget(systemScheduler, parsedBytesPerTurn)

  constructor(node: Pick<NodeView, 'isOverloaded'>, { answerMillisecondsMax }: HttpLimits, onRefused: () => void = () => {}) {
    this.#node = node
    this.#waitMillisecondsMax = answerMillisecondsMax
    this.#onRefused = onRefused
  }

  /** Call this before checking the events of an append. @throws HttpError 503 `busy` if the log would refuse the append */
  requireRoom(): void {
    if (this.#node.isOverloaded()) throw this.#refusal()
  }

  /**
   * Like `requireRoom`, but first waits until it is this request's turn to have its body parsed.
   * @throws HttpError 503, also if the wait was too long or the client has left in the meantime
   */
  async waitForTurn({ socket }: IncomingMessage, bodyBytes: number): Promise<void> {
    const turn = this.#parsing.spend(bodyBytes)
    if (turn !== undefined) {
      const deadline = systemScheduler.now() + this.#waitMillisecondsMax
      await turn
      if (socket.destroyed) throw unavailable('the client has gone')
      if (systemScheduler.now() > deadline) throw this.#refusal()
    }
    this.requireRoom()
  }

  #refusal(): HttpError {
    this.#onRefused()
    return busy('this node is overloaded: nothing was written; try again in a moment')
  }
}

/**
 * Keeps an overloaded node from spending its time on appends that it then has to refuse. Otherwise, parsing them would
 * leave no time for the appends that the node has accepted.
 */
import { Semaphore } from '@synod/events'
import { systemScheduler } from '@synod/scheduler'
import type { HttpLimits } from '../../config/node-config.ts'
import type { NodeView } from '../node-view.ts'
import { busy, type HttpError } from './http-error.ts'

/** The total weight of the HTTP appends that a node works on at the same time. An append weighs as much as its body. */
const appendsWeightMax = 2 * 1024 * 1024
/** A larger body weighs no more than this. Most of the work is per event, and an append has at most 4,096 events. */
const bodyWeightMax = 128 * 1024

export class AppendAdmission {
  readonly #node: Pick<NodeView, 'isOverloaded'>
  readonly #waitMillisecondsMax: number
  readonly #onRefused: () => void
  readonly #permits = new Semaphore(systemScheduler, appendsWeightMax)

  constructor(node: Pick<NodeView, 'isOverloaded'>, limits: Pick<HttpLimits, 'answerMillisecondsMax'>, onRefused: () => void = () => {}) {
    this.#node = node
    // An append that began just before its deadline would time out.
    this.#waitMillisecondsMax = Math.floor(limits.answerMillisecondsMax / 2)
    this.#onRefused = onRefused
  }

  /** Call this before checking the events of an append. @throws HttpError 503 `busy` if the node is overloaded */
  requireRoom(): void {
    if (this.#node.isOverloaded()) throw this.#refusal()
  }

  /**
   * Waits until the node has room for an HTTP append, and then calls `append`, which parses and stores it.
   * @throws HttpError 503 `busy` if the node is overloaded, the wait is too long, or the signal fires during the wait
   */
  async run<T>(bodyBytes: number, signal: AbortSignal, append: () => Promise<T>): Promise<T> {
    this.requireRoom()
    const weight = Math.min(bodyBytes, bodyWeightMax)
    if (!this.#permits.tryAcquire(weight)) {
      const givenUp = AbortSignal.any([signal, AbortSignal.timeout(this.#waitMillisecondsMax)])
      await this.#permits.acquire(givenUp, weight).catch(() => Promise.reject(this.#refusal()))
    }
    try {
      this.requireRoom()
      return await append()
    } finally {
      this.#permits.release(weight)
    }
  }

  #refusal(): HttpError {
    this.#onRefused()
    return busy('this node is too busy to check the append: nothing was written; try again in a moment')
  }
}

/**
 * One request to the cluster. It is sent as often as necessary, and its caller gets exactly one answer. Subclasses
 * define the message and the meaning of an answer; a RequestLane decides when and where to send it.
 */
import type { ClientMessage } from '@synod/client-protocol'
import type { ClientError } from './client-error.ts'
import type { AnswerMessage, ConnectionRequest, NodeConnection } from './node-connection.ts'
import type { RequestLane } from './request-lane.ts'
import type { RequestQueue } from './request-queue.ts'

export interface RequestOptions {
  /** The size that counts towards the lane's limits. Defaults to 0. */
  readonly bytes?: number
  readonly signal: AbortSignal | undefined
}

/** Says why a node could not handle the request. The request has to be sent again after a pause. */
export interface Refusal {
  readonly problem: string
  /** Whether other nodes should be preferred for a while. */
  readonly isNodeAtFault: boolean
}

export abstract class PendingRequest<T> implements ConnectionRequest {
  readonly promise: Promise<T>
  readonly bytes: number
  /** Whether a node refused the last attempt because it was too busy. */
  protected wasBusy = false

  // The lane manages the fields below.
  lane: RequestLane | undefined
  dueTick = 0
  /** The connection on which the request is in flight. `number` identifies the request on that connection. */
  connection: NodeConnection | undefined
  number = 0
  isAnswered = false
  queue: RequestQueue | undefined
  previous: PendingRequest<unknown> | undefined
  next: PendingRequest<unknown> | undefined

  readonly #signal: AbortSignal | undefined
  /** Accepts a T. Declared with `never` so that every PendingRequest<T> is assignable to PendingRequest<unknown>. */
  #resolve!: (value: never) => void
  #reject!: (error: unknown) => void
  #isSettled = false

  constructor({ bytes = 0, signal }: RequestOptions) {
    this.bytes = bytes
    this.promise = new Promise<T>((resolve, reject) => {
      this.#resolve = resolve
      this.#reject = reject
    })
    this.#signal = signal
    signal?.addEventListener('abort', this)
  }

  abstract message(number: number): ClientMessage
  /** Settles or fails the request, or returns the reason why it has to be sent again. */
  protected abstract judge(answer: AnswerMessage): Refusal | undefined
  /**
   * Called when the connection was lost before the answer came, so the request may or may not have been carried out. An
   * implementation may fail the request here. If it does not, the request is sent again.
   */
  protected abstract onDoubt(): void
  /**
   * Creates the error that the caller gets when the request times out. `why` says how long the request was tried, and
   * what the last problem was.
   */
  abstract timeoutError(why: string): Error

  onAnswer(answer: AnswerMessage): void {
    this.isAnswered = true
    this.wasBusy = answer.kind === 'refused' && answer.code === 'busy'
    const refusal = this.judge(answer)
    if (refusal !== undefined) this.lane?.onRefused(this, refusal)
  }

  /** The abort signal's listener. */
  handleEvent(): void {
    this.fail(this.#signal?.reason)
  }

  onLost(): void {
    this.onDoubt()
    if (!this.#isSettled) this.lane?.onLost(this)
  }

  /** Fails the request because the nodes have refused it for good, for example because of an invalid token. */
  deny(error: ClientError): void {
    this.fail(error)
  }

  settle(value: T): void {
    if (this.#end()) this.#resolve(value as never)
  }

  /** Returns whether this call settled the request. */
  fail(error: unknown): boolean {
    const isFirst = this.#end()
    if (isFirst) this.#reject(error)
    return isFirst
  }

  #end(): boolean {
    if (this.#isSettled) return false
    this.#isSettled = true
    this.#signal?.removeEventListener('abort', this)
    this.lane?.onSettled(this)
    return true
  }
}

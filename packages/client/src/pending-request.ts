/**
 * One request to the cluster. It is sent as often as necessary, and its caller gets exactly one answer. Subclasses
 * define the message and the meaning of an answer; a RequestLane decides when and where to send it.
 */
import type { ClientMessage } from '@synod/client-protocol'
import type { ClientError } from './client-error.ts'
import type { AnswerMessage, ConnectionRequest, NodeConnection } from './node-connection.ts'
import { toClientError, type RequestNames } from './refusals.ts'
import type { RequestLane } from './request-lane.ts'
import type { RequestQueue } from './request-queue.ts'

export interface RequestOptions {
  /** The size that counts towards the lane's limits. Defaults to 0. */
  readonly bytes?: number
  readonly names?: RequestNames
  readonly signal: AbortSignal | undefined
}

export abstract class PendingRequest<T> implements ConnectionRequest {
  readonly promise: Promise<T>
  readonly bytes: number
  readonly signal: AbortSignal | undefined
  /** Whether the request still counts towards the limits on requests in flight while it pauses after `busy`. */
  keepsPlace = true
  graceTicks = 0
  /** Whether the last answer was `busy`, or the request timed out in the queue because the node was busy. */
  wasBusy = false
  /** Whether an earlier attempt may have been carried out. See `onInDoubt`. */
  protected isInDoubt = false

  // The lane manages the fields below.
  lane: RequestLane | undefined
  /** The lane numbers its requests in the order in which they were submitted. */
  sequence = 0
  dueTick = 0
  /** The connection on which the request is in flight. `number` identifies the request on that connection. */
  connection: NodeConnection | undefined
  number = 0
  isAnswered = false
  queue: RequestQueue | undefined
  previous: PendingRequest<unknown> | undefined
  next: PendingRequest<unknown> | undefined

  readonly #names: RequestNames
  /** Accepts a T. Declared with `never` so that every PendingRequest<T> is assignable to PendingRequest<unknown>. */
  #resolve!: (value: never) => void
  #reject!: (error: unknown) => void
  #isSettled = false

  constructor({ bytes = 0, names = {}, signal }: RequestOptions) {
    this.bytes = bytes
    this.promise = new Promise<T>((resolve, reject) => {
      this.#resolve = resolve
      this.#reject = reject
    })
    this.#names = names
    this.signal = signal
    signal?.addEventListener('abort', this)
  }

  abstract message(number: number): ClientMessage
  /**
   * Settles or fails the request with this answer. Returns false if the request cannot use the answer, for example
   * because it is a temporary refusal or a message of the wrong kind.
   */
  protected abstract accept(answer: AnswerMessage): boolean
  /**
   * Called when an attempt may or may not have been carried out, because its connection was lost or its node had a
   * problem. A subclass may fail the request here. Otherwise, the request is sent again.
   */
  protected onInDoubt(_problem: string): void {
    this.isInDoubt = true
  }
  /**
   * Creates the error that the caller gets when the request times out. `why` says how long the request was tried, and
   * what the last problem was.
   */
  abstract timeoutError(why: string): Error

  onAnswer(answer: AnswerMessage): void {
    this.graceTicks = 0
    this.isAnswered = true
    const isRefused = answer.kind === 'refused'
    this.wasBusy = isRefused && answer.code === 'busy'
    const error = isRefused && toClientError(answer, this.#names)
    if (error) return this.deny(error)
    if (this.accept(answer)) return
    const problem = isRefused ? `${answer.code}: ${answer.message}` : `it answered with a message of kind ${answer.kind}`
    // A busy node has certainly not carried out the request, so there is no doubt.
    if (!this.wasBusy) this.onInDoubt(problem)
    if (!this.#isSettled) this.lane?.onRefused(this, problem)
  }

  /** The abort signal's listener. */
  handleEvent(): void {
    this.fail(this.signal?.reason)
  }

  onLost(): void {
    this.onInDoubt('the connection was lost before the answer came')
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
    this.signal?.removeEventListener('abort', this)
    this.lane?.onSettled(this)
    return true
  }
}

/**
 * A long-lived request, for which a node keeps sending answers until the caller stops it: a subscription, or a
 * membership in a consumer group. It lives on one connection at a time. If the connection is lost, or if its node
 * cannot serve for a while, the request starts again on another connection. This class handles starting, waiting,
 * credit and ending. Subclasses define the request, the meaning of the answers, and the buffer.
 */
import { frameBytesMax, type ClientMessage } from '@synod/client-protocol'
import { abortable } from './abortable.ts'
import { ProtocolViolationError, UnavailableError } from './client-error.ts'
import type { Dispatcher } from './dispatcher.ts'
import type { AnswerMessage, ConnectionRequest, NodeConnection } from './node-connection.ts'
import { toClientError, type RequestNames, type RefusedMessage } from './refusals.ts'
import { backoffTicks, tickMilliseconds } from './ticker.ts'

export interface LongRequestOptions {
  /** Describes the request in error messages, for example `a subscription`. */
  readonly what: string
  readonly names: RequestNames
  readonly signal: AbortSignal | undefined
}

/**
 * How long a request stays at a node that is not serving. After that, the request moves to a serving node if there is
 * one, because a node without a quorum delivers nothing new. The delay avoids a pointless move during an election, when
 * no node is serving.
 */
const notServingTicksMax = 3000 / tickMilliseconds
/**
 * A request counts as accepted if its node is alive and has not refused it within this time. The client cannot wait for
 * a first answer instead, because a node with nothing to deliver may not answer for a long time.
 */
const refusalTicks = 1000 / tickMilliseconds

export abstract class LongRequest<T> implements AsyncIterator<T, undefined, undefined>, ConnectionRequest {
  graceTicks = 0
  protected readonly dispatcher: Dispatcher
  protected connection: NodeConnection | undefined
  /** Identifies the request on its connection. It is 0 until the request is sent for the first time. */
  protected number = 0
  /** The total size of the buffered events. Subclasses add to it, and `giveCredit` subtracts from it. */
  protected bufferedBytes = 0
  readonly #options: LongRequestOptions
  /** The number of bytes that the reader has consumed since the node was last given credit. */
  #bytesTaken = 0
  #hasStarted = false
  #placedAt = 0
  /** Whether a node has accepted the request. From then on, `readTimeout` no longer applies. */
  #wasAccepted = false
  #dueTick = 0
  #backoffUntil = 0
  #backoffs = 0
  #isOver = false
  #failure: { readonly error: unknown } | undefined
  /** Decoded items that the caller has not taken yet. */
  readonly #decoded: T[] = []
  /** Aborts when the request ends and drops its items, including any item that a schema is still checking. */
  readonly #dropped = new AbortController()
  #woken: PromiseWithResolvers<void> | undefined

  constructor(options: LongRequestOptions, dispatcher: Dispatcher) {
    this.#options = options
    this.dispatcher = dispatcher
  }

  /** Creates the message that starts the request on a node and gives that node `creditBytes` of credit. */
  protected abstract message(request: number, creditBytes: number): ClientMessage
  /** Handles an answer other than a refusal. Call `violate` if the answer does not belong to this kind of request. */
  protected abstract onMessage(answer: Exclude<AnswerMessage, RefusedMessage>): void
  /**
   * Removes the next item from the buffer, and converts it to the values that the caller receives. Returns an empty
   * list if the item is skipped, and undefined if the buffer is empty.
   */
  protected abstract take(): readonly T[] | Promise<readonly T[]> | undefined
  /** Drops the buffered items. */
  protected abstract dropBuffer(): void
  /** Called when the reader stops iterating. The request ends when the returned promise resolves. */
  protected onReturn(): Promise<void> | undefined {
    return undefined
  }

  /**
   * Returns the next value. This is deliberately not an async function: most items are already buffered, and an async
   * call for each item would be slower.
   */
  next(): Promise<IteratorResult<T, undefined>> {
    try {
      this.#start()
      for (;;) {
        const value = this.#decoded.shift()
        if (value !== undefined) return Promise.resolve({ done: false, value })
        const decoded = this.take()
        if (decoded === undefined) return this.#wait()
        if (decoded instanceof Promise) return this.#awaitDecoding(decoded)
        if (decoded.length === 1) return Promise.resolve({ done: false, value: decoded[0]! })
        this.#decoded.push(...decoded)
      }
    } catch (error) {
      return Promise.reject(this.#failNow(error))
    }
  }

  async return(): Promise<IteratorReturnResult<undefined>> {
    this.#hasStarted = true
    this.#dropItems()
    const leaving = this.#isOver ? undefined : this.onReturn()
    if (leaving !== undefined) await leaving
    this.#finish(undefined)
    return { done: true, value: undefined }
  }

  /** Ends the request with an error and drops the buffered items. */
  fail(error: unknown): void {
    if (this.#isOver) return
    this.#dropItems()
    this.#finish({ error })
  }

  /** Retries at once instead of waiting out the pause after a refusal. */
  wake(): void {
    this.#backoffUntil = 0
    this.place()
  }

  /** Sends the request to a node, if a node is available and the buffer is less than half full. */
  place(): void {
    const bytesMax = this.dispatcher.settings.subscriptionBytesMax
    if (this.#isOver || this.connection !== undefined || this.dispatcher.ticker.now < this.#backoffUntil) return
    if (this.bufferedBytes * 2 >= bytesMax) return
    const connection = this.dispatcher.connections.any()
    if (connection === undefined) return
    if (this.number !== 0) this.dispatcher.counters.resumptions++
    this.connection = connection
    this.number = connection.open(this)
    this.#bytesTaken = 0
    this.#placedAt = this.dispatcher.ticker.now
    connection.send(this.message(this.number, bytesMax - this.bufferedBytes))
  }

  /**
   * Checks the timeout, and leaves a node that has not been serving for too long. After each tick, the client calls
   * `place` to send the request to a new node.
   */
  tick(): void {
    const connection = this.connection
    if (connection === undefined) {
      if (!this.#wasAccepted && this.dispatcher.ticker.now >= this.#dueTick) this.fail(this.#timeoutError())
      return
    }
    const age = this.dispatcher.ticker.now - this.#placedAt
    if (age >= refusalTicks) {
      // A node that has sent nothing at all may hang, or its first answer may be crossing a slow link. So the timeout
      // starts again when the client gives up on the connection. It then expires only if no node can be reached.
      if (connection.silentTicks < age) this.#wasAccepted = true
      else this.#dueTick = this.dispatcher.ticker.after(this.dispatcher.settings.readTimeout)
      // The backoff is reset only after `refusalTicks` without a refusal. An answer does not reset it, because a node
      // may accept a consumer and then refuse it at once, for example if it cannot read the group's next event.
      this.#backoffs = 0
    }
    // Let `graceTicks` expire even if no event arrives. A consumer may get no events for a long time, and while its
    // `graceTicks` is above 0, the client takes longer to give up on a node that has failed.
    if (age > 2 * this.graceTicks) this.graceTicks = 0
    if (connection.notServingTicks > notServingTicksMax && this.dispatcher.connections.serving() !== undefined) this.leaveConnection()
  }

  onAnswer(answer: AnswerMessage): void {
    // An answer shows that the link is fast enough, so `graceTicks` is no longer needed. The exception is `assigned`, a
    // consumer's first answer on every connection. The events that follow it may take much longer to arrive.
    if (answer.kind !== 'assigned') this.graceTicks = 0
    if (answer.kind === 'refused') return this.#onRefused(answer)
    this.#wasAccepted = true
    this.onMessage(answer)
  }

  /** Called when the request has left or lost its connection. */
  onLost(): void {
    this.connection = undefined
  }

  handleEvent(): void {
    this.fail(this.#options.signal?.reason)
  }

  /** Call this after adding the events of a message to the buffer. The buffer may exceed its limit by one frame. */
  protected onBuffered(eventCount: number): void {
    const { settings, counters } = this.dispatcher
    if (this.bufferedBytes > settings.subscriptionBytesMax + frameBytesMax)
      return this.violate('it sent more events than it had credit for')
    counters.eventsReceived += eventCount
    this.wakeReader()
  }

  /**
   * Records that the reader has taken or discarded this many bytes of events. Gives the node new credit when enough
   * has accumulated.
   */
  protected giveCredit(bytes: number): void {
    this.bufferedBytes -= bytes
    this.#bytesTaken += bytes
    if (this.connection === undefined) return this.place()
    if (this.#bytesTaken * 2 < this.dispatcher.settings.subscriptionBytesMax) return
    this.connection.send({ kind: 'credit', request: this.number, bytes: this.#bytesTaken })
    this.#bytesTaken = 0
  }

  /**
   * Ends the request because its node broke the protocol. The reader first gets the buffered items, and then the error.
   * A subclass may drop those items in `onLost`.
   */
  protected violate(what: string): void {
    this.#finish({ error: new ProtocolViolationError(`${this.connection?.url}: ${what}; start again after the last event received`) })
  }

  /**
   * Ends the request. The reader first gets any buffered items that `onLost` has not dropped, and then the error in
   * `failure`, if there is one.
   */
  #finish(failure: { readonly error: unknown } | undefined): void {
    if (this.#isOver) return
    this.#isOver = true
    this.#failure = failure
    this.leaveConnection()
    this.#options.signal?.removeEventListener('abort', this)
    this.dispatcher.remove(this)
    this.wakeReader()
  }

  /** Wakes the waiting reader, because an item has arrived or the request has ended. */
  protected wakeReader(): void {
    this.#woken?.resolve()
    this.#woken = undefined
  }

  /** Waits for the next item, or for the end of the request. */
  async #wait(): Promise<IteratorResult<T, undefined>> {
    const failure = this.#failure
    this.#failure = undefined
    if (failure !== undefined) throw failure.error
    if (this.#isOver) return { done: true, value: undefined }
    this.#woken ??= Promise.withResolvers()
    await this.#woken.promise
    return this.next()
  }

  async #awaitDecoding(decoding: Promise<readonly T[]>): Promise<IteratorResult<T, undefined>> {
    const { signal: dropped } = this.#dropped
    try {
      const items = await abortable(abortable(decoding, dropped), this.#options.signal)
      if (!dropped.aborted) this.#decoded.push(...items)
    } catch (error) {
      if (!dropped.aborted) throw this.#failNow(error)
    }
    return this.next()
  }

  /** Ends the request because it could not start, or because an item could not be converted. Returns the error. */
  #failNow(error: unknown): unknown {
    this.#dropItems()
    this.#finish(undefined)
    // The caller gets only one error, even if the request has also failed, for example because of the same abort.
    this.#failure = undefined
    return error
  }

  #dropItems(): void {
    this.#dropped.abort(null)
    this.#decoded.length = 0
    this.dropBuffer()
  }

  #start(): void {
    if (this.#hasStarted) return
    this.#hasStarted = true
    const { signal } = this.#options
    signal?.throwIfAborted()
    this.dispatcher.add(this)
    signal?.addEventListener('abort', this)
    this.#dueTick = this.dispatcher.ticker.after(this.dispatcher.settings.readTimeout)
    this.place()
  }

  #timeoutError(): UnavailableError {
    const { settings, connections } = this.dispatcher
    return new UnavailableError(
      `no node accepted ${this.#options.what} within ${settings.readTimeout} ms${connections.why}: start it again`,
    )
  }

  #onRefused(refused: RefusedMessage): void {
    const error = toClientError(refused, this.#options.names)
    if (error) return this.fail(error)
    // Answers arrive only while the request is on a connection.
    const connection = this.connection!
    connection.release(this.number)
    this.onLost()
    // After the first refusal, try another node at once. After each further refusal, wait longer.
    if (this.#backoffs++ > 0) this.#backoffUntil = this.dispatcher.ticker.now + backoffTicks(this.#backoffs)
    this.dispatcher.connections.suspect(connection, `${refused.code}: ${refused.message}`)
    this.place()
  }

  protected leaveConnection(): void {
    if (this.connection === undefined) return
    this.connection.release(this.number)
    this.connection.send({ kind: 'cancel', request: this.number })
    this.onLost()
  }
}

/**
 * Reads ahead from a subscription and queues the messages, so that all messages that have arrived can be handled as one
 * batch.
 */
import { setTimeout as sleep } from 'node:timers/promises'

export class MessageQueue<M> {
  readonly #lengthMax: number
  readonly #messages: M[] = []
  #end: { readonly error: unknown } | undefined
  #changed = Promise.withResolvers<void>()

  constructor(messages: AsyncIterable<M>, lengthMax: number) {
    this.#lengthMax = lengthMax
    void this.#fill(messages)
  }

  /**
   * Returns up to `countMax` queued messages. If the queue is empty, first waits up to `milliseconds` for a message,
   * and returns an empty list on timeout. If the subscription has failed, rejects once all queued messages have been
   * taken.
   */
  async take(countMax: number, milliseconds: number): Promise<M[]> {
    if (this.#messages.length === 0 && this.#end === undefined) {
      const timer = new AbortController()
      await Promise.race([this.#changed.promise, sleep(milliseconds, undefined, { signal: timer.signal })])
      timer.abort()
    }
    if (this.#messages.length === 0 && this.#end !== undefined) throw this.#end.error
    const taken = this.#messages.splice(0, countMax)
    this.#change()
    return taken
  }

  /** Never rejects. */
  async #fill(messages: AsyncIterable<M>): Promise<void> {
    try {
      for await (const message of messages) {
        this.#messages.push(message)
        this.#change()
        while (this.#messages.length >= this.#lengthMax) await this.#changed.promise
      }
      this.#end = { error: new Error('the subscription has ended') }
    } catch (error) {
      this.#end = { error }
    }
    this.#change()
  }

  #change(): void {
    this.#changed.resolve()
    this.#changed = Promise.withResolvers()
  }
}

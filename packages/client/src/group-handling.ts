/**
 * Runs a group consumer's handler. Events of different partitions are handled concurrently, up to a limit; events of
 * one partition are handled one after another. The number of events that wait for their turn is limited too. When that
 * limit is reached, no more events are taken from the group. If the generation ends while an event is still waiting,
 * the event is dropped, because it will be delivered again.
 *
 * An event may also be delivered again while its handler is running:
 *
 * - If its deadline has passed, the new delivery is the next attempt. That attempt begins if the running handler fails,
 *   and is dropped otherwise.
 * - If it arrives in a new generation or through another node, the result of the running handler is used to acknowledge
 *   or reject the new delivery.
 *
 * The acknowledgement for a successful handler may reach the node after the generation has ended. If the event is then
 * redelivered to this consumer, it is acknowledged without running the handler a second time.
 */
import { messageOf } from '@synod/codec'
import { toCount } from './arguments.ts'
import type { GroupDelivery, HandleOptions, Rejection } from './consumer-groups.ts'
import type { RecordedEvent } from './event-types.ts'
import { handleEvent } from './handle-event.ts'
import { optionValueMax } from './options.ts'
import type { GroupMembership, WaitingDelivery } from './group-membership.ts'

export type Handler = (event: RecordedEvent, delivery: GroupDelivery) => Promise<Rejection | void> | Rejection | void

type NackArguments = Parameters<GroupDelivery['nack']>

/**
 * The maximum number of events that have been taken from the group but not handled yet. The value is twice the largest
 * window (the number of unanswered events that a node allows a consumer), because a whole window of events may wait
 * behind a handler that hangs.
 *
 * Events that wait for a delayed retry do not count, because counting them would hold up events with other keys. The
 * node limits how many such retries there are.
 */
const unhandledMax = 512
/**
 * The maximum number of events in `#unsettled`. An event is removed when it is redelivered to this
 * consumer. But most of these events are redelivered to other consumers, so without a limit the set would keep growing.
 */
const unsettledMax = 1024
const concurrencyLimit = 1024

export class GroupHandling {
  readonly #group: string
  readonly #handler: Handler
  readonly #onFailure: HandleOptions['onFailure']
  readonly #retryDelay: HandleOptions['retryDelay']
  readonly #concurrencyMax: number
  /** The events of each partition in order. The first one is being handled or is ready to be. */
  readonly #queues = new Map<number, WaitingDelivery[]>()
  /** Partitions whose first event can be started. */
  readonly #ready: number[] = []
  /** Partitions whose first event is being handled. */
  readonly #running = new Set<number>()
  #unhandled = 0
  /** The retry timers of failed events that are waiting for their next attempt, by `WaitingDelivery.id`. */
  readonly #delays = new Map<string, ReturnType<typeof setTimeout>>()
  /** The events (by `WaitingDelivery.id`) that were handled but whose acknowledgement had no effect. */
  readonly #unsettled = new Set<string>()
  #end: { readonly error: unknown } | undefined
  readonly #ended = Promise.withResolvers<void>()
  /** Resolves when a handler has finished, or when the consumer has to stop. */
  #progress = Promise.withResolvers<void>()

  constructor(group: string, handler: Handler, { concurrencyMax = 1, onFailure, retryDelay }: HandleOptions) {
    this.#group = group
    this.#handler = handler
    this.#concurrencyMax = toCount(concurrencyMax, 'concurrencyMax', concurrencyLimit)
    this.#onFailure = onFailure
    this.#retryDelay = retryDelay
  }

  /**
   * Runs until the signal aborts or the membership fails. It then waits for the running handlers and sends their
   * acknowledgements.
   */
  async run(membership: GroupMembership, signal: AbortSignal | undefined): Promise<void> {
    const onAbort = (): void => this.#stop(signal?.reason)
    if (signal?.aborted) onAbort()
    signal?.addEventListener('abort', onAbort)
    try {
      await Promise.race([this.#takeAll(membership), this.#ended.promise])
      while (this.#running.size > 0) await this.#progress.promise
      await membership.return()
    } finally {
      signal?.removeEventListener('abort', onAbort)
    }
    if (this.#end !== undefined) throw this.#end.error
  }

  /** Never rejects. */
  async #takeAll(membership: GroupMembership): Promise<void> {
    try {
      while (this.#end === undefined) {
        const { value } = await membership.next()
        if (value === undefined) return
        this.#add(value)
        while (!this.#makeRoom() && this.#end === undefined) await this.#progress.promise
      }
    } catch (error) {
      this.#stop(error)
    }
  }

  /**
   * Returns whether there is room for another event. If `unhandledMax` is reached, first drops the waiting events of
   * earlier generations. Behind a hung handler, these events would otherwise take up room forever. The first event of
   * each queue is kept, because its handler may be running.
   */
  #makeRoom(): boolean {
    if (this.#unhandled < unhandledMax) return true
    for (const queue of this.#queues.values()) {
      for (const waiting of queue.splice(1)) {
        if (waiting.delivery.isCurrent) queue.push(waiting)
        else this.#unhandled--
      }
    }
    return this.#unhandled < unhandledMax
  }

  /** Starts no more handlers. Events that have not begun will be delivered again, to some consumer. */
  #stop(error: unknown): void {
    this.#end ??= { error }
    this.#ready.length = 0
    for (const timer of this.#delays.values()) clearTimeout(timer)
    this.#ended.resolve()
    this.#progressed()
  }

  #add(waiting: WaitingDelivery): void {
    if (this.#end !== undefined) return
    const { id, delivery } = waiting
    const { partition } = delivery
    if (this.#unsettled.delete(id)) return this.#acknowledge(waiting)
    const queue = this.#queues.get(partition)
    if (queue?.[0]?.id === id) {
      if (queue[0].delivery.isCurrent) {
        this.#unhandled++
        queue.splice(1, 0, waiting)
      } else {
        queue[0] = waiting
        if (this.#running.has(partition)) void waiting.begin()
      }
      return
    }
    if (!this.#delay(waiting)) this.#enqueue(waiting)
  }

  /** If the delivery has to wait for `retryDelay`, enqueues it after that time, and returns true. */
  #delay(waiting: WaitingDelivery): boolean {
    const { id, delivery } = waiting
    const delay = delivery.attempt > 1 ? (this.#retryDelay?.(delivery.attempt - 1) ?? 0) : 0
    if (delay <= 0) return false
    // Cancel any retry timer that an earlier generation has left for this event.
    clearTimeout(this.#delays.get(id))
    const timer = setTimeout(
      () => {
        this.#delays.delete(id)
        this.#enqueue(waiting)
      },
      Math.min(delay, optionValueMax),
    )
    this.#delays.set(id, timer)
    return true
  }

  #enqueue(waiting: WaitingDelivery): void {
    this.#unhandled++
    const { partition } = waiting.delivery
    const queue = this.#queues.get(partition)
    if (queue !== undefined) return void queue.push(waiting)
    this.#queues.set(partition, [waiting])
    this.#ready.push(partition)
    this.#startReady()
  }

  #startReady(): void {
    while (this.#running.size < this.#concurrencyMax) {
      const partition = this.#ready.shift()
      if (partition === undefined) return
      this.#running.add(partition)
      void this.#handle(partition, this.#queues.get(partition)!)
    }
  }

  /** Never rejects. */
  async #handle(partition: number, queue: WaitingDelivery[]): Promise<void> {
    const { id } = queue[0]!
    let isDone = false
    try {
      await queue[0]!.begin()
      if (queue[0]!.delivery.isCurrent) {
        const rejected = await this.#handleFirst(queue)
        // Do not await anything between the answer and the removal from the queue. A newer delivery could take the
        // event's place in between, and would never be answered.
        if (rejected) queue[0]!.delivery.nack(...rejected)
        else this.#acknowledge(queue[0]!)
        isDone = rejected?.[0] !== 'retry'
        // If the handler has missed its deadline, the next attempt is already in the queue.
        if (!isDone && this.#end === undefined && queue[1]?.id === id && this.#delay(queue[1])) {
          this.#unhandled--
          queue.splice(1, 1)
        }
      }
    } catch (error) {
      // `onFailure` or `retryDelay` threw, or the handler or `onFailure` gave an invalid `Rejection`. That is a bug in
      // the caller's program, so the consumer stops.
      this.#stop(error)
    }
    this.#running.delete(partition)
    do {
      this.#unhandled--
      queue.shift()
    } while (isDone && queue[0]?.id === id)
    if (queue.length === 0) this.#queues.delete(partition)
    else if (this.#end === undefined) this.#ready.push(partition)
    this.#startReady()
    this.#progressed()
  }

  /**
   * Runs the handler for the first event of the queue, and returns the handler's first rejection, if there was one. By
   * the time the handler is done, a newer delivery of the same event may have taken its place in the queue.
   */
  async #handleFirst(queue: readonly WaitingDelivery[]): Promise<NackArguments | undefined> {
    const { parts, problem } = queue[0]!
    let rejected: NackArguments | undefined
    let at = 0
    const currentPart = (): GroupDelivery => {
      const part = queue[0]!.parts[at]!
      return {
        ...part,
        get isCurrent() {
          return part.isCurrent && !rejected
        },
        nack(...rejection) {
          rejected ??= rejection
        },
      }
    }
    try {
      if (problem !== undefined) throw problem.error
      for (; at < parts.length && !rejected; at++) {
        const part = currentPart()
        if (part.event.forgotten) continue
        const rejection = await handleEvent(this.#group, part.event, (event) => this.#handler(event, part), part.attempt)
        if (rejection !== undefined) part.nack(rejection)
      }
    } catch (error) {
      rejectFailed(error, currentPart(), this.#onFailure, problem !== undefined)
    }
    return rejected
  }

  #acknowledge({ id, delivery }: WaitingDelivery): void {
    void delivery.ack().then((isSettled) => {
      if (isSettled) return
      this.#unsettled.add(id)
      const [oldest] = this.#unsettled
      if (this.#unsettled.size > unsettledMax) this.#unsettled.delete(oldest!)
    })
  }

  #progressed(): void {
    this.#progress.resolve()
    this.#progress = Promise.withResolvers()
  }
}

/** `isUnreadable` is true if the error comes from reading the event, and false if it comes from the handler. */
export function rejectFailed(
  error: unknown,
  delivery: GroupDelivery,
  onFailure: HandleOptions['onFailure'] = () => 'retry',
  isUnreadable = true,
): void {
  // An error from a schema or an upcaster may quote personal data, and the log stores the reason unencrypted. So if the
  // event has a subject, do not use the message of such an error as the reason.
  delivery.nack(onFailure(error, delivery), isUnreadable && delivery.event.subject ? 'SchemaError' : messageOf(error))
}

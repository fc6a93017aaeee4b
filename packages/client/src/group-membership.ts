/**
 * A consumer's membership in a group, as an iterator over events. It lives on one connection. If the connection is
 * lost, the buffered events are dropped (they will be delivered again, here or elsewhere), and the consumer joins again
 * at another node. Buffered events are also dropped when partitions are reassigned: the generation ends, and all its
 * deliveries become invalid. So after the first event of a new generation, no event of an older one is returned.
 *
 * The consumer tells the node which events it has begun and which it has acknowledged. It collects these reports until
 * the next microtask, and then sends them in batches. Each acknowledgement has a promise, which resolves when the node
 * reports the outcome for that position. If the connection is lost first, the promise resolves to false, because the
 * event may be delivered again.
 */
import { frameBytesMax, type ClientMessage } from '@synod/client-protocol'
import { rejections, type GroupRecord } from '@synod/event-record'
import { wrongArgument } from './arguments.ts'
import type { GroupDelivery, Rejection } from './consumer-groups.ts'
import { deliveryParts } from './delivery-parts.ts'
import type { Dispatcher } from './dispatcher.ts'
import type { EventCodec } from './event-codec.ts'
import type { RecordedEvent } from './event-types.ts'
import { LongRequest } from './long-request.ts'
import type { AnswerMessage } from './node-connection.ts'
import type { SignalOption } from './signal-option.ts'
import { tickMilliseconds } from './ticker.ts'
import type { EventFilter } from './vocabulary.ts'

export interface MembershipOptions extends SignalOption {
  readonly group: string
  readonly consumer: string | undefined
  readonly filter: EventFilter | undefined
}

/**
 * One generation of the group, as seen on one connection. A delivery is valid only until the next assignment replaces
 * this one.
 */
interface Assignment {
  readonly generation: number
}

interface Delivered {
  readonly assignment: Assignment
  readonly stored: GroupRecord
}

/** An event that has been received but whose handler has not begun. */
export interface WaitingDelivery {
  /**
   * Identifies the event, by its position and its event id. The position is not enough, because positions are used
   * again if the end of the log is lost.
   */
  readonly id: string
  /** The delivery of the stored event as a whole, used to acknowledge or reject it. */
  readonly delivery: GroupDelivery
  /** The events to pass to the handler. There is more than one if upcasting split the stored event. */
  readonly parts: readonly GroupDelivery[]
  /**
   * Set if the event does not match its schema, has an undeclared type, or cannot be upcast. Such an event is not
   * handled, and `delivery` contains the data as stored.
   */
  readonly problem: { readonly error: unknown } | undefined
  /**
   * Tells the node that an attempt has begun. Await this just before calling the handler, so that the node knows about
   * the attempt even if the handler crashes this process.
   */
  begin(): Promise<void>
}

/** How long a leaving consumer waits for the outcome of its acknowledgements. */
const leaveTicksMax = 2000 / tickMilliseconds
/** The maximum number of positions in one acknowledge message. If there are more, they are sent in several messages. */
const acknowledgedAtOnceMax = 4096
/**
 * The reason for a rejection is cut to this length, so that it always fits into a message. Nodes shorten the reason
 * further before they store it.
 */
const reasonLengthMax = 1024

export class GroupMembership extends LongRequest<Delivered, WaitingDelivery> {
  readonly #options: MembershipOptions
  readonly #codec: EventCodec
  #assignment: Assignment | undefined
  /** Events received but not yet taken by the reader, by position. */
  readonly #items = new Map<number, Delivered>()
  #bytes = 0
  /**
   * The positions that have not been reported to the node yet: one list for begun events, and one for acknowledged
   * events.
   */
  #begun: number[] = []
  #acknowledged: number[] = []
  #beginning: Promise<void> | undefined
  /**
   * The positions of events that this consumer has acknowledged, parked or skipped in the current `Assignment`. A
   * position is kept until the node confirms the outcome. If the node resends one of these events because its deadline
   * has passed, this consumer drops the duplicate.
   */
  readonly #answered = new Set<number>()
  /**
   * The outcomes of acknowledgements that the node has yet to report, by generation and position. This map is bounded,
   * because the node limits how many events this consumer can have in flight.
   */
  readonly #waiting = new Map<string, PromiseWithResolvers<boolean>>()
  #leaving: (PromiseWithResolvers<void> & { readonly dueTick: number }) | undefined

  constructor(options: MembershipOptions, codec: EventCodec, dispatcher: Dispatcher) {
    super({ what: `the consumer of group ${JSON.stringify(options.group)}`, subject: options, signal: options.signal }, dispatcher)
    this.#options = options
    this.#codec = codec
  }

  override tick(): void {
    if (this.#leaving !== undefined && this.dispatcher.ticker.now >= this.#leaving.dueTick) this.#leaving.resolve()
    super.tick()
  }

  protected message(request: number, creditBytes: number): ClientMessage {
    const { group, consumer } = this.#options
    return { kind: 'consume', request, group, consumer, creditBytes }
  }

  protected onMessage(answer: AnswerMessage): void {
    switch (answer.kind) {
      case 'assigned':
        if (answer.generation < (this.#assignment?.generation ?? 0)) {
          return this.violate(`it assigned generation ${answer.generation} after generation ${this.#assignment?.generation}`)
        }
        this.#beginAssignment({ generation: answer.generation })
        return
      case 'groupEvents':
        return this.#onEvents(answer.generation, answer.events)
      case 'settled':
      case 'stale':
        for (const position of answer.positions) this.#onOutcome(answer.generation, position, answer.kind === 'settled')
        return
      default:
        this.violate(`it answered with a message of kind ${answer.kind}`)
    }
  }

  protected take(): Delivered | undefined {
    const [item] = this.#items.values()
    if (item === undefined) return undefined
    this.#items.delete(item.stored.position)
    this.#bytes -= item.stored.record.length
    return item
  }

  protected open(item: Delivered): readonly WaitingDelivery[] | Promise<readonly WaitingDelivery[]> {
    this.giveCredit(item.stored.record.length)
    const fail = (error: unknown): readonly WaitingDelivery[] => this.#toWaiting(item, [this.#codec.decodeAsStored(item.stored)], { error })
    try {
      const events = this.#codec.decode(item.stored, this.#options.filter)
      return events instanceof Promise ? events.then((decoded) => this.#toWaiting(item, decoded), fail) : this.#toWaiting(item, events)
    } catch (error) {
      // @fault event-that-does-not-fit-ends-its-consumer
      return fail(error)
    }
  }

  protected bufferedBytes(): number {
    return this.#bytes
  }

  protected dropBuffer(): void {
    this.#items.clear()
    this.#bytes = 0
  }

  protected override onLeave(): void {
    this.#sendAcknowledged()
  }

  protected override onUnplaced(): void {
    this.#setAssignment(undefined)
    this.dropBuffer()
    for (const outcome of this.#waiting.values()) outcome.resolve(false)
    this.#waiting.clear()
    this.#leaving?.resolve()
  }

  /** Waits for the outcome of pending acknowledgements before the consumer leaves. */
  protected override onReturn(): Promise<void> | undefined {
    if (this.#waiting.size === 0) return undefined
    this.#leaving ??= { ...Promise.withResolvers<void>(), dueTick: this.dispatcher.ticker.now + leaveTicksMax }
    return this.#leaving.promise
  }

  /** Starts a new generation and drops the buffered events of the old one. */
  #beginAssignment(assignment: Assignment): void {
    this.#sendAcknowledged()
    this.#setAssignment(assignment)
    const bytes = this.#bytes
    this.dropBuffer()
    if (bytes > 0) this.giveCredit(bytes)
  }

  #setAssignment(assignment: Assignment | undefined): void {
    this.#assignment = assignment
    this.#begun = []
    this.#acknowledged = []
    this.#answered.clear()
  }

  #onEvents(generation: number, events: readonly GroupRecord[]): void {
    const assignment = this.#assignment
    if (assignment?.generation !== generation)
      return this.violate(`it sent events of generation ${generation}, but had assigned ${assignment?.generation}`)
    // Ignore new events: the reader has stopped, and the consumer is only waiting for the outcome of its
    // acknowledgements.
    if (this.#leaving !== undefined) return
    for (const stored of events) {
      // An earlier delivery of this event may still be buffered. Drop that delivery first, so that its credit goes back
      // to the node.
      this.#drop(stored.position)
      this.#items.set(stored.position, { assignment, stored })
      this.#bytes += stored.record.length
      if (this.#answered.has(stored.position)) this.#drop(stored.position)
    }
    if (this.#bytes > this.dispatcher.settings.subscriptionBytesMax + frameBytesMax)
      return this.violate('it sent more events than it had credit for')
    this.dispatcher.counters.eventsReceived += events.length
    this.wakeReader()
  }

  /** Drops a buffered event, if there is one at this position. */
  #drop(position: number): void {
    const bytes = this.#items.get(position)?.stored.record.length
    if (bytes === undefined) return
    this.#items.delete(position)
    this.#bytes -= bytes
    this.giveCredit(bytes)
  }

  #toWaiting(
    { assignment, stored }: Delivered,
    events: readonly RecordedEvent[],
    problem?: WaitingDelivery['problem'],
  ): readonly WaitingDelivery[] {
    const isCurrent = (): boolean => this.#assignment === assignment
    if (!isCurrent()) return [] // the generation or the connection ended while the schema was being checked
    const { position, partition, attempt } = stored
    const [event] = events
    if (event === undefined) {
      // The caller does not want this event: its type is not declared, or upcasting produced no event that passes the
      // filter.
      void this.#acknowledge(assignment, position)
      return []
    }
    const delivery: GroupDelivery = {
      event,
      partition,
      attempt,
      generation: assignment.generation,
      get isCurrent() {
        return isCurrent()
      },
      ack: () => this.#acknowledge(assignment, position),
      nack: (rejection, reason = '') => this.#reject(assignment, position, rejection, reason),
    }
    const id = `${position} ${event.id}`
    return [{ id, delivery, parts: deliveryParts(delivery, events), problem, begin: () => this.#begin(assignment, position) }]
  }

  #begin(assignment: Assignment, position: number): Promise<void> {
    if (this.#assignment !== assignment) return Promise.resolve()
    this.#begun.push(position)
    this.#beginning ??= Promise.resolve().then(() => this.#sendBegun())
    return this.#beginning
  }

  #sendBegun(): void {
    this.#beginning = undefined
    this.#sendAcknowledged()
    const { generation } = this.#assignment ?? {}
    const positions = this.#begun
    if (generation === undefined || positions.length === 0) return
    this.#begun = []
    this.send((request) => ({ kind: 'begin', request, generation, positions }))
    this.flush()
  }

  #acknowledge(assignment: Assignment, position: number): Promise<boolean> {
    if (this.#assignment !== assignment) return Promise.resolve(false)
    this.#answer(position)
    if (this.#acknowledged.push(position) === 1) queueMicrotask(() => this.#sendAcknowledged())
    else if (this.#acknowledged.length >= acknowledgedAtOnceMax) this.#sendAcknowledged()
    const key = `${assignment.generation} ${position}`
    const outcome = this.#waiting.get(key) ?? Promise.withResolvers()
    this.#waiting.set(key, outcome)
    return outcome.promise
  }

  /**
   * Records that this consumer has acknowledged, parked or skipped the event, so that it is not delivered again in the
   * current `Assignment`.
   */
  #answer(position: number): void {
    this.#answered.add(position)
    this.#drop(position)
  }

  #sendAcknowledged(): void {
    const assignment = this.#assignment
    const positions = this.#acknowledged
    if (assignment === undefined || positions.length === 0) return
    this.#acknowledged = []
    this.send((request) => ({ kind: 'acknowledge', request, generation: assignment.generation, positions }))
  }

  #reject(assignment: Assignment, position: number, rejection: Rejection, reason: string): void {
    if (!rejections.includes(rejection)) {
      throw wrongArgument('a rejection', `one of ${rejections.join(', ')}`, rejection)
    }
    if (this.#assignment !== assignment) return
    if (rejection !== 'retry') this.#answer(position)
    const short = reason.slice(0, reasonLengthMax).toWellFormed()
    this.send((request) => ({ kind: 'reject', request, generation: assignment.generation, position, rejection, reason: short }))
  }

  #onOutcome(generation: number, position: number, isSettled: boolean): void {
    if (generation === this.#assignment?.generation) this.#answered.delete(position)
    const key = `${generation} ${position}`
    this.#waiting.get(key)?.resolve(isSettled)
    this.#waiting.delete(key)
    if (this.#waiting.size === 0) this.#leaving?.resolve()
  }
}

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
import type { ClientMessage } from '@synod/client-protocol'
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
  /**
   * Selects the upcast events that the consumer gets. All others are acknowledged without being handled. So the filter
   * is also sent to the node, which checks that the group still has it.
   */
  readonly filter: EventFilter | undefined
}

/**
 * One generation of the group, as seen on one connection. A delivery is valid only until the next assignment replaces
 * this one.
 */
interface Assignment {
  readonly generation: number
  /** The positions that the consumer has yet to report to the node as begun or as acknowledged. */
  readonly unreported: Readonly<Record<'begin' | 'acknowledge', number[]>>
  /**
   * The positions of events that this consumer has acknowledged, parked or skipped. A position is kept until the node
   * confirms the outcome. If the node resends one of these events because its deadline has passed, this consumer drops
   * the duplicate.
   */
  readonly answered: Set<number>
  /**
   * The deliveries that are being checked against their schemas, by position. If the consumer answers an earlier
   * delivery of the same event during the check, the entry is removed, and the new delivery is dropped. `answered`
   * cannot serve this purpose, because the node's confirmation may clear the position before the check ends.
   */
  readonly checking: Map<number, GroupRecord>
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

export class GroupMembership extends LongRequest<WaitingDelivery> {
  readonly #options: MembershipOptions
  readonly #codec: EventCodec
  #assignment: Assignment | undefined
  /** The events of the current assignment that the reader has not taken yet, by position. */
  readonly #buffer = new Map<number, GroupRecord>()
  #beginning: Promise<void> | undefined
  /**
   * The outcomes of acknowledgements that the node has yet to report, by generation and position. This map is bounded,
   * because the node limits how many events this consumer can have in flight.
   */
  readonly #outcomes = new Map<string, PromiseWithResolvers<boolean>>()
  #leaving: (PromiseWithResolvers<void> & { readonly dueTick: number }) | undefined

  constructor(options: MembershipOptions, codec: EventCodec, dispatcher: Dispatcher) {
    super({ what: `the consumer of group ${JSON.stringify(options.group)}`, names: options, signal: options.signal }, dispatcher)
    this.#options = options
    this.#codec = codec
  }

  override tick(): void {
    if (this.#leaving !== undefined && this.dispatcher.ticker.now >= this.#leaving.dueTick) this.#leaving.resolve()
    super.tick()
  }

  override place(): void {
    if (this.#leaving === undefined) super.place()
  }

  protected message(request: number, creditBytes: number): ClientMessage {
    const { group, consumer, filter } = this.#options
    return { kind: 'consume', request, group, consumer, filter: filter && this.#codec.upcasting.widen(filter), creditBytes }
  }

  protected onMessage(answer: AnswerMessage): void {
    switch (answer.kind) {
      case 'assigned':
        if (answer.generation < (this.#assignment?.generation ?? 0)) {
          return this.violate(`it assigned generation ${answer.generation} after generation ${this.#assignment?.generation}`)
        }
        return this.#beginAssignment(answer.generation)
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

  protected take(): readonly WaitingDelivery[] | Promise<readonly WaitingDelivery[]> | undefined {
    const assignment = this.#assignment
    const [stored] = this.#buffer.values()
    if (assignment === undefined || stored === undefined) return undefined
    this.#drop(stored.position)
    assignment.checking.set(stored.position, stored)
    const finish = (events: readonly RecordedEvent[]) => this.#toWaiting(assignment, stored, events)
    const fail = (error: unknown) => this.#toWaiting(assignment, stored, [this.#codec.decodeAsStored(stored)], { error })
    try {
      const events = this.#codec.decode(stored, this.#options.filter)
      return events instanceof Promise ? events.then(finish, fail) : finish(events)
    } catch (error) {
      // @fault event-that-does-not-fit-ends-its-consumer
      return fail(error)
    }
  }

  protected dropBuffer(): void {
    this.#buffer.clear()
    this.bufferedBytes = 0
  }

  protected override leaveConnection(): void {
    this.#report('acknowledge')
    super.leaveConnection()
  }

  override onLost(): void {
    super.onLost()
    this.#assignment = undefined
    this.dropBuffer()
    for (const outcome of this.#outcomes.values()) outcome.resolve(false)
    this.#outcomes.clear()
    this.#leaving?.resolve()
  }

  /** Waits for the outcome of pending acknowledgements before the consumer leaves. */
  protected override onReturn(): Promise<void> | undefined {
    if (this.#outcomes.size === 0) return undefined
    this.#leaving ??= { ...Promise.withResolvers<void>(), dueTick: this.dispatcher.ticker.now + leaveTicksMax }
    return this.#leaving.promise
  }

  /** Starts a new generation and drops the buffered events of the old one. */
  #beginAssignment(generation: number): void {
    this.#report('acknowledge')
    this.#assignment = { generation, unreported: { begin: [], acknowledge: [] }, answered: new Set(), checking: new Map() }
    this.#buffer.clear()
    this.giveCredit(this.bufferedBytes)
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
      this.#buffer.set(stored.position, stored)
      this.bufferedBytes += stored.record.length
      if (assignment.answered.has(stored.position)) this.#drop(stored.position)
    }
    this.onBuffered(events.length)
  }

  /** Removes the event at this position from the buffer, if it is there, and gives its credit back to the node. */
  #drop(position: number): void {
    const bytes = this.#buffer.get(position)?.record.length
    if (bytes === undefined) return
    this.#buffer.delete(position)
    this.giveCredit(bytes)
  }

  #toWaiting(
    assignment: Assignment,
    stored: GroupRecord,
    events: readonly RecordedEvent[],
    problem?: WaitingDelivery['problem'],
  ): readonly WaitingDelivery[] {
    const isCurrent = (): boolean => this.#assignment === assignment
    if (!isCurrent()) return [] // the generation or the connection ended while the schema was being checked
    const { position, partition, attempt } = stored
    if (assignment.checking.get(position) !== stored) return []
    assignment.checking.delete(position)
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
    assignment.unreported.begin.push(position)
    this.#beginning ??= Promise.resolve().then(() => this.#sendBegun())
    return this.#beginning
  }

  #sendBegun(): void {
    this.#beginning = undefined
    this.#report('acknowledge')
    this.#report('begin')
    this.connection?.flush()
  }

  #acknowledge(assignment: Assignment, position: number): Promise<boolean> {
    if (this.#assignment !== assignment) return Promise.resolve(false)
    const key = `${assignment.generation} ${position}`
    // The node would answer a repeated acknowledgement with `stale`, before it reports the outcome of the first one.
    const pending = this.#outcomes.get(key)
    if (pending !== undefined) return pending.promise
    this.#answer(assignment, position)
    const count = assignment.unreported.acknowledge.push(position)
    if (count === 1) queueMicrotask(() => this.#report('acknowledge'))
    else if (count >= acknowledgedAtOnceMax) this.#report('acknowledge')
    const outcome = Promise.withResolvers<boolean>()
    this.#outcomes.set(key, outcome)
    return outcome.promise
  }

  /**
   * Records that this consumer has acknowledged, parked or skipped the event, so that it is not delivered again in the
   * current `Assignment`.
   */
  #answer(assignment: Assignment, position: number): void {
    assignment.answered.add(position)
    assignment.checking.delete(position)
    this.#drop(position)
  }

  /** Tells the node which events have been begun or acknowledged since the last report of that kind. */
  #report(kind: keyof Assignment['unreported']): void {
    if (this.#assignment === undefined) return
    const { generation, unreported } = this.#assignment
    const positions = unreported[kind].splice(0)
    if (positions.length > 0) this.connection?.send({ kind, request: this.number, generation, positions })
  }

  #reject(assignment: Assignment, position: number, rejection: Rejection, reason: string): void {
    if (!rejections.includes(rejection)) {
      throw wrongArgument('a rejection', `one of ${rejections.join(', ')}`, rejection)
    }
    if (this.#assignment !== assignment) return
    if (rejection !== 'retry') this.#answer(assignment, position)
    const short = reason.slice(0, reasonLengthMax).toWellFormed()
    const { generation } = assignment
    this.connection?.send({ kind: 'reject', request: this.number, generation, position, rejection, reason: short })
  }

  #onOutcome(generation: number, position: number, isSettled: boolean): void {
    if (generation === this.#assignment?.generation) this.#assignment.answered.delete(position)
    const key = `${generation} ${position}`
    this.#outcomes.get(key)?.resolve(isSettled)
    this.#outcomes.delete(key)
    if (this.#outcomes.size === 0) this.#leaving?.resolve()
  }
}

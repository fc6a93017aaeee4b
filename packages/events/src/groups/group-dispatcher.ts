/**
 * Runs a group on one node: delivers events to its local consumers, and reports to the log how far they have got. Every
 * node with consumers of the group has a dispatcher. The dispatchers do not talk to each other. Each follows the
 * replicated state.
 *
 * A dispatcher proposes only one command at a time. Acknowledgements that arrive in the meantime go into the next
 * command. If the outcome of a command is unknown, the command is proposed again, because applying it twice does no
 * harm. There is one exception: a join that is applied after its consumer has left creates a member without a consumer.
 * `StoreGroups` removes such members.
 */
import type { Scheduler } from '@synod/scheduler'
import type { EventLimits } from '../limits/event-limits.ts'
import { EventStoreError } from '../event-store-error.ts'
import type { ConsumeOptions, GroupEvent, Rejection } from './consumer-groups.ts'
import { DeliveryDeadlines } from './delivery-deadlines.ts'
import type { GroupCommand, GroupVerdict } from './group-command.ts'
import { LocalGroup } from './local-group.ts'
import { asStoreError, groupPump, type Step } from './group-pump.ts'
import type { GroupPages } from './group-pages.ts'
import { GroupScan } from './group-scan.ts'
import { GroupSettlement } from './group-settlement.ts'
import { memberId, type GroupView } from './group-state.ts'
import { LocalConsumer, type EventSource, type DeliveredEvent } from './local-consumer.ts'
import type { FeedShare, PartitionFeed } from './partition-feed.ts'

type GroupDispatchLimits = Pick<EventLimits, 'groupWindowMax' | 'groupProgressMs'>

export interface GroupDispatcherOptions {
  readonly group: string
  readonly instance: string
  readonly node: string
  readonly limits: GroupDispatchLimits
  readonly scheduler: Scheduler
  readonly pages: GroupPages
  /** Returns the group's state as this node has applied it. */
  readonly view: () => GroupView | undefined
  /** Returns a number other than 0 that has not been used since this store was opened. */
  readonly drawNumber: () => number
  /** Rejects if the outcome is unknown, or if the command was not carried out. */
  readonly propose: (command: GroupCommand) => Promise<GroupVerdict>
  /** Returns how many groups have consumers on this node. These groups share `groupHeldBytesMax`. */
  readonly localGroupCount: () => number
  /** Called when the last consumer has gone. */
  readonly onIdle: () => void
}

export interface LocalPartition {
  readonly feed: PartitionFeed
  /** How many of the partition's events the consumer has received but not answered. */
  readonly inFlight: number
  /** The partition's oldest unsettled event, if it has been delivered to the consumer and not answered yet. */
  readonly oldest: DeliveredEvent | undefined
  /** True if the deadline of the oldest event has passed, and no further attempt has begun. */
  readonly isLate: boolean
}

/**
 * The maximum number of events that this node holds for one group. An event is held from when it is read for a local
 * consumer until it is settled. The limit is divided equally among the group's partitions on this node. The node stops
 * reading events for a partition when the partition has reached its share.
 */
const groupHeldEventsMax = 4096
/**
 * The maximum total size of the events held on this node, across all groups. Regardless of this limit, a partition may
 * always hold one event.
 */
const groupHeldBytesMax = 64 * 1024 * 1024
const joinMs = 5000

export class GroupDispatcher implements EventSource {
  readonly #options: GroupDispatcherOptions
  readonly #consumers = new Set<LocalConsumer>()
  readonly #scan: GroupScan
  readonly #deadlines: DeliveryDeadlines
  /**
   * The state of the group that the first consumer joined. If `options.view()` later returns a different object, the
   * group was deleted and then created again with the same name.
   */
  #view: GroupView | undefined
  #local: LocalGroup | undefined
  /** Proposes the next command. Must be called whenever there may be something to propose. */
  readonly #pump: () => void
  #isLooking = false
  #isProgressDue = false
  /** True if the last command was a settlement, and no consumer has begun to leave since that settlement began. */
  #isAfterSettlement = false
  #cancelProgress = (): void => {}

  constructor(options: GroupDispatcherOptions) {
    this.#options = options
    const { pages, scheduler } = options
    this.#deadlines = new DeliveryDeadlines({
      scheduler,
      consumers: this.#consumers,
      deadlineMs: () => this.#view?.definition.ackDeadlineMs ?? 0,
      onLate: (consumer, position, now) => this.#onLate(consumer, position, now),
    })
    this.#pump = groupPump({ scheduler, propose: options.propose, next: () => this.#next(), onUnknown: (error) => this.#giveUp(error) })
    this.#scan = new GroupScan({
      pages,
      scheduler,
      feeds: () => this.#local,
      onRead: (feeds) => this.#onRead(feeds),
      onFailure: (error) => this.end(asStoreError(error)),
    })
    this.#armProgress()
  }

  add(name: string, options: ConsumeOptions): LocalConsumer {
    const { scheduler, limits } = this.#options
    const consumer = new LocalConsumer(name, options, { joinBy: scheduler.now() + joinMs, windowMax: limits.groupWindowMax })
    this.#consumers.add(consumer)
    this.#pump()
    return consumer
  }

  /** Lets the consumer leave once everything that it has acknowledged is settled. */
  remove(consumer: LocalConsumer): void {
    if (!this.#consumers.has(consumer)) return
    consumer.end()
    if (consumer.hasLeft) failBegun(consumer)
    consumer.clear()
    if (consumer.number === 0) this.#forget(consumer)
    else consumer.state = 'leaving'
    // Before the consumer leaves, report how far its partitions have got, including those that have nothing to settle.
    this.#isProgressDue = true
    this.#isAfterSettlement = false
    this.#pump()
  }

  /** Ends every consumer with this error, and makes each one leave the group. */
  end(error: EventStoreError): void {
    for (const consumer of this.#consumers) {
      consumer.end(error)
      this.remove(consumer)
    }
  }

  /** Forgets all consumers without proposing anything. The other nodes will notice that this node is silent. */
  abandon(): void {
    for (const consumer of this.#consumers) this.#forget(consumer)
  }

  hasConsumer(number: number): boolean {
    return [...this.#consumers].some((consumer) => consumer.number === number)
  }

  begin(consumer: LocalConsumer, generation: number, positions: readonly number[]): void {
    if (generation !== this.#local?.generation) return
    consumer.begin(positions, this.#options.scheduler.now())
    this.#deadlines.update()
  }

  acknowledge(consumer: LocalConsumer, generation: number, positions: readonly number[]): void {
    const stale = [...new Set(positions)].filter((position) => this.#take(consumer, generation, position)?.settle(position) !== true)
    this.#answered(consumer, generation, stale)
  }

  reject(consumer: LocalConsumer, generation: number, position: number, rejection: Rejection, reason: string): void {
    if (rejection === 'skip') return this.acknowledge(consumer, generation, [position])
    // Ignore a request to retry that arrives after the deadline. The missed deadline has already counted as a failed
    // attempt, and the event will be delivered again.
    if (rejection === 'retry' && generation === this.#local?.generation && consumer.late.has(position)) return
    const feed = this.#take(consumer, generation, position)
    const isTaken = feed?.reject(position, rejection === 'park', reason) === true
    this.#answered(consumer, generation, isTaken ? [] : [position])
  }

  #take(consumer: LocalConsumer, generation: number, position: number): PartitionFeed | undefined {
    return generation === this.#local?.generation ? consumer.answer(position) : undefined
  }

  #answered(consumer: LocalConsumer, generation: number, stale: readonly number[]): void {
    if (stale.length > 0) consumer.notify({ kind: 'stale', generation, positions: stale })
    // The consumer has room for more events again, and the next event with the same key may now be delivered.
    consumer.wake()
    this.#scan.wake()
    this.#pump()
  }

  #onLate(consumer: LocalConsumer, position: number, now: number): void {
    consumer.expire(position, now)?.reject(position, false, `not answered within ${this.#view?.definition.ackDeadlineMs} ms`)
    consumer.wake()
    this.#pump()
  }

  hasEvents(consumer: LocalConsumer): boolean {
    return consumer.hasWindow && this.#feedsOf(consumer).some((feed) => feed.hasReady)
  }

  takeEvents(consumer: LocalConsumer, bytesMax: number): readonly GroupEvent[] {
    return this.#local?.takeEvents(consumer, bytesMax, this.#options.scheduler.now()) ?? []
  }

  /**
   * Called when a command has changed the group. The dispatcher reads the group's new state in a later turn of the
   * event loop, so that it can handle many changes together.
   */
  onApplied(): void {
    if (this.#isLooking) return
    this.#isLooking = true
    this.#options.scheduler.defer(() => {
      this.#isLooking = false
      this.#look()
    })
  }

  /** Describes a partition whose consumer is on this node. */
  localPartition(partition: number): LocalPartition | undefined {
    const feed = this.#local?.feeds.get(partition)
    const consumer = feed && this.#local?.consumerOf(feed)
    if (feed === undefined || consumer === undefined) return undefined
    const inFlight = [...consumer.inFlight].filter(([, event]) => event.feed === feed)
    const oldest = feed.oldest?.event.position
    const isLate = oldest !== undefined && consumer.late.has(oldest)
    return { feed, inFlight: inFlight.length, oldest: inFlight.find(([position]) => position === oldest)?.[1], isLate }
  }

  #look(): void {
    if (this.#consumers.size === 0) return
    const view = this.#options.view()
    if (this.#view !== undefined && view !== this.#view) return this.#onDeleted()
    if (view === undefined) {
      // The group may have been deleted directly after the first join, before the dispatcher ever saw it.
      if ([...this.#consumers].some(({ hasJoined }) => hasJoined)) this.#onDeleted()
      return
    }
    for (const consumer of this.#consumers) this.#lookAt(consumer, view)
    if (this.#view === undefined) return
    if (view.generation !== this.#local?.generation) this.#begin(view)
    this.#tellAssigned(view)
    // The replicated state only knows of one event at which a partition has stopped. Once that event is settled, the
    // others are reported again even if there is no room. Otherwise the status would not say why the partition waits.
    const hasRoom = view.setAside < view.definition.parkedMax
    for (const feed of this.#local?.feeds.values() ?? []) if (feed.isStopped && (hasRoom || feed.view.stoppedAt === 0)) this.#resume(feed)
    this.#deadlines.update()
    this.#pump()
  }

  #lookAt(consumer: LocalConsumer, view: GroupView): void {
    if (consumer.state === 'leaving') return
    // A join may have been applied even if its outcome is unknown. The consumer must count as a member at once.
    // Otherwise, it would have no feeds in the generation that its join begins.
    if (view.members.has(this.#idOf(consumer))) {
      consumer.state = 'member'
      consumer.hasJoined = true
      consumer.joinBy = Infinity
      this.#view = view
      return
    }
    if (!consumer.hasJoined) return
    // The member was removed because this node was presumed dead. The consumer has to join again as a new member.
    consumer.state = 'joining'
    consumer.number = 0
    consumer.hasJoined = false
    consumer.assignedGeneration = undefined
  }

  #resume(feed: PartitionFeed): void {
    feed.resume()
    if (feed.hasReady) this.#local?.consumerOf(feed)?.wake()
  }

  #onDeleted(): void {
    this.#local = undefined
    for (const consumer of this.#consumers) consumer.number = 0
    this.end(new EventStoreError('group_not_found', `group ${JSON.stringify(this.#options.group)} was deleted`))
  }

  #begin(view: GroupView): void {
    this.#local?.end()
    for (const consumer of this.#consumers) consumer.clear()
    this.#local = new LocalGroup(view, this.#consumers, this.#options.instance, (partitions) => this.#share(partitions))
    this.#scan.wake()
  }

  #tellAssigned(view: GroupView): void {
    const { generation } = view
    for (const consumer of this.#consumers) {
      if (consumer.state !== 'member' || consumer.assignedGeneration === generation) continue
      consumer.notify({ kind: 'assigned', generation, partitions: this.#feedsOf(consumer).map(({ partition }) => partition) })
    }
  }

  #share(partitions: number): FeedShare {
    const bytes = groupHeldBytesMax / Math.max(1, this.#options.localGroupCount())
    return { events: Math.max(1, Math.floor(groupHeldEventsMax / partitions)), bytes: Math.max(1, bytes / partitions) }
  }

  #onRead(feeds: Iterable<PartitionFeed>): void {
    for (const feed of feeds) if (feed.hasReady) this.#local?.consumerOf(feed)?.wake()
    this.#pump()
  }

  #armProgress(): void {
    const { scheduler, limits } = this.#options
    this.#cancelProgress = scheduler.at(scheduler.now() + limits.groupProgressMs, () => {
      this.#isProgressDue = true
      // The scan may be idle for a long time, so tell it periodically to check for events that have become hidden.
      this.#scan.settleHidden()
      this.#pump()
      this.#armProgress()
    })
  }

  /** Returns the next command, or undefined if there is nothing to propose. */
  #next(): Step | undefined {
    // Busy consumers always have something to settle, so settlements have to take turns with joining and leaving.
    const change = this.#isAfterSettlement ? (this.#leaving() ?? this.#joining()) : undefined
    this.#isAfterSettlement = false
    return change ?? this.#settling() ?? this.#leaving() ?? this.#joining()
  }

  #settling(): Step | undefined {
    const local = this.#local
    const { group, instance } = this.#options
    const settlement = local && GroupSettlement.begin(local, group, instance, this.#isProgressDue)
    if (settlement === undefined) return undefined
    // Clear the flag only when there is something to report. If there is nothing, the scan may simply not have advanced
    // yet, so the flag stays set.
    this.#isProgressDue = false
    this.#isAfterSettlement = true
    return {
      command: settlement.command,
      onVerdict: (verdict) => this.#onSettled(verdict, settlement),
      onUnknown: () => {
        // Repeat the settlement first, because a new generation would make it stale.
        this.#isAfterSettlement = false
        settlement.onUnknown(this.#local)
      },
    }
  }

  #onSettled(verdict: GroupVerdict, settlement: GroupSettlement): void {
    if (verdict.result === 'settled' && verdict.refused.length > 0) {
      const { group } = this.#options
      const what = `group ${group} could not record the progress of partitions ${verdict.refused.join(', ')} in generation ${verdict.generation}`
      this.end(new EventStoreError('unavailable', `${what}: consume again`))
      return
    }
    if (verdict.result === 'settled') settlement.onSettled()
    else settlement.onStale()
    // `isStopped` means that an event must be parked, but the group has reached `parkedMax`. Retention may have hidden
    // some of the parked events by now, and settling those makes room.
    if (settlement.isStopped) this.#scan.settleHidden()
    else this.#scan.wake()
    // A `stale` verdict means that this node has applied a newer generation in the meantime. In that case, the
    // dispatcher has to switch to that generation.
    this.#look()
  }

  #leaving(): Step | undefined {
    const leaving = [...this.#consumers].filter(({ state }) => state === 'leaving')
    if (leaving.length === 0 || leaving.some((consumer) => this.#feedsOf(consumer).some((feed) => feed.hasPending))) return undefined
    const { group, instance } = this.#options
    return {
      command: { kind: 'leave', group, instance, numbers: leaving.map(({ number }) => number) },
      onVerdict: () => {
        for (const consumer of leaving) this.#forget(consumer)
      },
    }
  }

  #joining(): Step | undefined {
    const consumer = [...this.#consumers].find(({ state, hasJoined }) => state === 'joining' && !hasJoined)
    if (consumer === undefined) return undefined
    const { group, instance, node, drawNumber } = this.#options
    if (consumer.number === 0) consumer.number = drawNumber()
    const { number, name } = consumer
    return {
      command: { kind: 'join', group, instance, node, number, consumer: name },
      onVerdict: (verdict) => {
        if (verdict.result !== 'done') return this.#onRefused(consumer, verdict)
        consumer.hasJoined = true
        this.#look()
      },
    }
  }

  /** Ends the consumers whose time to join is over, even if their joins are still waiting behind other commands. */
  #giveUp(error: EventStoreError): void {
    for (const consumer of this.#consumers) {
      if (consumer.state !== 'joining' || this.#options.scheduler.now() < consumer.joinBy) continue
      consumer.end(error)
      this.remove(consumer)
    }
  }

  #onRefused(consumer: LocalConsumer, verdict: GroupVerdict): void {
    const group = JSON.stringify(this.#options.group)
    consumer.end(
      verdict.result === 'full'
        ? new EventStoreError('busy', `group ${group} has reached its limit of consumers: stop some of them`)
        : new EventStoreError('group_not_found', `there is no group ${group}: create it first`),
    )
    consumer.number = 0
    this.remove(consumer)
  }

  #forget(consumer: LocalConsumer): void {
    this.#consumers.delete(consumer)
    if (this.#consumers.size > 0) return
    this.#local = undefined
    this.#scan.stop()
    this.#cancelProgress()
    this.#deadlines.stop()
    this.#options.onIdle()
  }

  #feedsOf(consumer: LocalConsumer): readonly PartitionFeed[] {
    return this.#local?.feedsOf(consumer) ?? []
  }

  #idOf({ number }: LocalConsumer): string {
    return memberId(this.#options.instance, number)
  }
}

/**
 * Records a failed attempt for each event whose handler had started. It does not matter why the consumer went away,
 * because the event itself may have crashed it. No attempt is counted for events that were still waiting.
 */
function failBegun({ inFlight }: LocalConsumer): void {
  for (const [position, { feed, begunAt }] of inFlight)
    if (begunAt !== undefined) feed.reject(position, false, 'its consumer went away before it answered')
}

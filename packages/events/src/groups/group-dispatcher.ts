/**
 * Runs a group on one node: delivers events to its local consumers, and reports to the log how far they have got. Every
 * node with consumers of the group has a dispatcher. The dispatchers do not talk to each other. Each learns from the
 * replicated state which consumers have joined, which generation is current and whether the group still exists
 * (`#reconcile`). It cannot rely on verdicts for this, because a verdict may come late or never. State that lasts for
 * only one generation is in local-group.ts.
 *
 * A dispatcher proposes only one command at a time. Acknowledgements that arrive in the meantime go into the next
 * command. `#next` and `#giveUp` ensure that one kind of command cannot keep the others waiting forever.
 *
 * If the outcome of a command is unknown, the command is proposed again. Applying a command twice does no harm, unless
 * it is a join that is applied after its consumer has left. The replicated state then lists a consumer that no longer
 * exists. `StoreGroups` removes such consumers.
 */
import { messageOf } from '@synod/codec'
import type { GroupRecord, Rejection } from '@synod/event-record'
import { pause, type Scheduler } from '@synod/scheduler'
import type { EventLimits } from '../limits/event-limits.ts'
import { EventStoreError, groupNotFound } from '../event-store-error.ts'
import type { ConsumeOptions } from './consumer-groups.ts'
import { DeliveryDeadlines } from './delivery-deadlines.ts'
import type { GroupCommand, GroupVerdict } from './group-command.ts'
import { hasFilter } from './group-definition.ts'
import { LocalGroup, type LocalPartition } from './local-group.ts'
import type { GroupPages } from './group-pages.ts'
import { GroupScan } from './group-scan.ts'
import { GroupSettlement } from './group-settlement.ts'
import { consumerId, type GroupView } from './group-state.ts'
import { LocalConsumer } from './local-consumer.ts'
import type { PartitionFeed } from './partition-feed.ts'

interface GroupDispatcherOptions {
  readonly group: string
  readonly instance: string
  readonly node: string
  readonly limits: Pick<EventLimits, 'groupWindowMax' | 'groupProgressMs'>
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

const joinMs = 5000
/** How long to pause after a command whose outcome is unknown. The pause doubles each time. */
const backoffMs = { min: 50, max: 1000 }

/** A command, with a callback for its verdict, and optionally one that is called if its outcome is unknown. */
interface Step {
  readonly command: GroupCommand
  readonly onVerdict: (verdict: GroupVerdict) => void
  readonly onUnknown?: () => void
}

export class GroupDispatcher {
  readonly #options: GroupDispatcherOptions
  readonly #consumers = new Set<LocalConsumer>()
  readonly #scan: GroupScan
  readonly #deadlines: DeliveryDeadlines
  /** The local state of the current generation. Undefined until the first consumer has joined. */
  #local: LocalGroup | undefined
  #isProposing = false
  #isReconcileDue = false
  #isProgressDue = false
  /**
   * True if the last command proposed was a `settle`. If a `join` or `leave` command is waiting, it is proposed
   * next, so that `settle` commands cannot starve it. The flag is cleared early if another `settle` must come first:
   * when a consumer begins to leave, or when a `settle` has to be repeated.
   */
  #isAfterSettlement = false
  #cancelProgress = (): void => {}

  constructor(options: GroupDispatcherOptions) {
    this.#options = options
    const { pages, scheduler } = options
    this.#deadlines = new DeliveryDeadlines({
      scheduler,
      consumers: this.#consumers,
      deadlineMs: () => this.#deadlineMs,
      onLate: (consumer, position, now) => this.#onLate(consumer, position, now),
    })
    this.#scan = new GroupScan({
      pages,
      scheduler,
      local: () => this.#local,
      onRead: (feeds) => {
        for (const feed of feeds) this.#local?.wakeIfReady(feed)
        this.#pump()
      },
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

  /** Ends the consumer. It leaves the group once all events that it has acknowledged are settled. */
  remove(consumer: LocalConsumer, error?: EventStoreError): void {
    if (!this.#consumers.has(consumer)) return
    consumer.end(error)
    if (consumer.hasLeft) consumer.failBegun()
    consumer.clear()
    if (consumer.number === 0) this.#forget(consumer)
    else consumer.state = 'leaving'
    // Before the consumer leaves, report the progress of all its partitions, even if they have nothing to settle.
    this.#isProgressDue = true
    this.#isAfterSettlement = false
    // Wait until the connection's other consumers have been removed too. If this consumer left at once, a new
    // generation would begin, and the failed attempts of the others would not be counted.
    queueMicrotask(() => this.#pump())
  }

  /** Ends every consumer with this error, and makes each one leave the group. */
  end(error: EventStoreError): void {
    for (const consumer of this.#consumers) this.remove(consumer, error)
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
    if (consumer.begin(positions, this.#options.scheduler.now())) this.#deadlines.update()
  }

  acknowledge(consumer: LocalConsumer, generation: number, positions: readonly number[]): void {
    // Remove duplicates by sorting. A Set would take quadratic time if a client chose positions whose hashes collide.
    const distinct = positions.toSorted((a, b) => a - b).filter((position, at, sorted) => position !== sorted[at - 1])
    const stale = distinct.filter((position) => this.#take(consumer, generation, position)?.settle(position) !== true)
    this.#answered(consumer, generation, stale, stale.length < distinct.length)
  }

  reject(consumer: LocalConsumer, generation: number, position: number, rejection: Rejection, reason: string): void {
    if (rejection === 'skip') return this.acknowledge(consumer, generation, [position])
    // After the deadline, a request to retry only shows that the handler has finished. The missed deadline has already
    // counted as a failed attempt, and the event will be delivered again.
    if (rejection === 'retry' && generation === this.#local?.generation && consumer.late.has(position)) {
      consumer.overdue.delete(position)
      return
    }
    const isOverdue = consumer.overdue.has(position)
    const feed = this.#take(consumer, generation, position)
    const isTaken = feed?.reject(position, rejection === 'park', reason, isOverdue) === true
    this.#answered(consumer, generation, isTaken ? [] : [position], isTaken)
  }

  #take(consumer: LocalConsumer, generation: number, position: number): PartitionFeed | undefined {
    // @fault stale-acknowledgement-taken-here
    return generation === this.#local?.generation ? consumer.answer(position) : undefined
  }

  #answered(consumer: LocalConsumer, generation: number, stale: readonly number[], isAnyTaken: boolean): void {
    if (stale.length > 0) consumer.notify({ kind: 'stale', generation, positions: stale })
    // The consumer has room for more events again, and the next event with the same key may now be delivered.
    consumer.wake()
    this.#scan.wake()
    // Skip `#pump` if the answers changed nothing. It visits every partition and consumer, and a client may send
    // thousands of such answers at once.
    if (isAnyTaken) this.#pump()
  }

  get #deadlineMs(): number {
    return this.#local?.view.definition.ackDeadlineMs ?? 0
  }

  #onLate(consumer: LocalConsumer, position: number, now: number): void {
    consumer.expire(position, now)?.reject(position, false, `not answered within ${this.#deadlineMs} ms`)
    consumer.wake()
    this.#pump()
  }

  hasEvents(consumer: LocalConsumer): boolean {
    return this.#feedsOf(consumer).some((feed) => feed.hasReady && consumer.mayGet(feed))
  }

  /**
   * Returns events with a total size of up to `bytesMax`. If any visible events are waiting, returns at least one, even
   * if it is larger than `bytesMax`.
   */
  takeEvents(consumer: LocalConsumer, bytesMax: number): readonly GroupRecord[] {
    // @fault deadline-runs-while-it-waits
    const events = this.#local?.takeEvents(consumer, bytesMax, this.#options.scheduler.now(), this.#options.pages) ?? []
    // If all waiting events were hidden, they are now settled. Report that to the log here, because no
    // acknowledgement will arrive to trigger a report.
    if (events.length === 0) this.#pump()
    return events
  }

  /**
   * Called when a command has changed the group. The dispatcher reads the group's new state in a later turn of the
   * event loop, so that it can handle many changes together.
   */
  onApplied(): void {
    if (this.#isReconcileDue) return
    this.#isReconcileDue = true
    this.#options.scheduler.defer(() => {
      this.#isReconcileDue = false
      this.#reconcile()
    })
  }

  /** Describes a partition whose consumer is on this node. */
  localPartition(partition: number): LocalPartition | undefined {
    return this.#local?.describe(partition)
  }

  /** Brings the consumers and their feeds into line with the replicated state. */
  #reconcile(): void {
    const { instance, localGroupCount } = this.#options
    const view = this.#options.view()
    if (view !== undefined)
      for (const consumer of this.#consumers) consumer.follow(view.consumers.has(consumerId(instance, consumer.number)))
    if (this.#local === undefined && ![...this.#consumers].some(({ state }) => state === 'joined')) return
    // If the view is a different object, the group was deleted and then created again with the same name.
    if (view === undefined || view !== (this.#local?.view ?? view)) return this.#onDeleted(view !== undefined)
    for (const consumer of this.#consumers) this.#checkFilter(consumer, view)
    if (view.generation !== this.#local?.generation) {
      this.#local?.end()
      for (const consumer of this.#consumers) consumer.clear()
      this.#local = new LocalGroup(view, this.#consumers, instance, localGroupCount)
      this.#scan.wake()
    }
    for (const consumer of this.#consumers) this.#local.notifyAssigned(consumer)
    this.#local.resumeStopped()
    this.#deadlines.update()
    this.#pump()
  }

  /** Ends a consumer that has just joined, if it expects the group to have another filter. */
  #checkFilter(consumer: LocalConsumer, { name, definition }: GroupView): void {
    const { filter, state, assignedGeneration } = consumer
    if (filter === undefined || state !== 'joined' || assignedGeneration !== undefined || hasFilter(definition, filter)) return
    const what = `group ${JSON.stringify(name)} has a different filter than this consumer expects`
    this.remove(consumer, new EventStoreError('group_exists', `${what}: call put with the new definition, and then consume again`))
  }

  /**
   * Ends the consumers of the deleted group. A new consumer may be trying to join a newer group with the same name,
   * which this node may not know about yet. Such a consumer is kept, and ends only if its join is refused.
   */
  #onDeleted(isCreatedAgain: boolean): void {
    this.#local = undefined
    const ended = [...this.#consumers].filter(({ isNew, state }) => !isNew || (state === 'joined' && !isCreatedAgain))
    const error = new EventStoreError('group_not_found', `group ${JSON.stringify(this.#options.group)} was deleted`)
    for (const consumer of ended) consumer.number = 0
    for (const consumer of ended) this.remove(consumer, error)
    this.#reconcile()
  }

  #armProgress(): void {
    const { scheduler, limits } = this.#options
    this.#cancelProgress = scheduler.at(scheduler.now() + limits.groupProgressMs, () => {
      this.#isProgressDue = true
      // The scan may be idle for a long time, so tell it periodically to check for events that have become hidden.
      this.#scan.settleHidden()
      for (const consumer of this.#consumers) consumer.checkWaiting(scheduler.now() - this.#deadlineMs)
      this.#pump()
      this.#armProgress()
    })
  }

  /** Must be called whenever there may be something to propose. */
  #pump(): void {
    if (!this.#isProposing) void this.#proposeAll()
  }

  async #proposeAll(): Promise<void> {
    const { propose, scheduler } = this.#options
    this.#isProposing = true
    let ms = backoffMs.min
    for (let step = this.#next(); step !== undefined; step = this.#next()) {
      const outcome = await propose(step.command).catch(asStoreError)
      if (outcome instanceof EventStoreError) {
        step.onUnknown?.()
        this.#giveUp(outcome)
        await pause(scheduler, ms)
        ms = Math.min(backoffMs.max, ms * 2)
      } else {
        step.onVerdict(outcome)
        ms = backoffMs.min
      }
    }
    this.#isProposing = false
  }

  /** Returns the next command, or undefined if there is nothing to propose. */
  #next(): Step | undefined {
    // After each settlement, a pending `leave` or `join` command goes first. Otherwise these commands could starve,
    // because busy consumers always have something to settle.
    const change = this.#isAfterSettlement ? (this.#leaving() ?? this.#joining()) : undefined
    this.#isAfterSettlement = false
    return change ?? this.#settling() ?? this.#leaving() ?? this.#joining()
  }

  #settling(): Step | undefined {
    const local = this.#local
    const { group, instance } = this.#options
    const settlement = local && GroupSettlement.begin(local, group, instance, this.#isProgressDue)
    if (settlement === undefined) return undefined
    // `#isProgressDue` is only cleared once there is something to report. Until then it stays set, so that a report is
    // sent as soon as the scan makes progress.
    this.#isProgressDue = false
    this.#isAfterSettlement = true
    return {
      command: settlement.command,
      onVerdict: (verdict) => this.#onSettled(verdict, settlement),
      onUnknown: () => {
        // Repeat the settlement before any join or leave. A join or leave would start a new generation, and the
        // settlement would then be refused as stale.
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
    if (verdict.result === 'settled') settlement.onSettled(this.#options.pages)
    else settlement.onStale()
    // `isStopped` means that an event must be parked, but the group has reached `parkedMax`. Retention may have hidden
    // some of the parked events by now, and settling those makes room.
    if (settlement.isStopped) this.#scan.settleHidden()
    else this.#scan.wake()
    // A `stale` verdict means that this node has applied a newer generation in the meantime. In that case, the
    // dispatcher has to switch to that generation.
    this.#reconcile()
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
    const consumer = [...this.#consumers].find(({ state }) => state === 'joining')
    if (consumer === undefined) return undefined
    const { group, instance, node, drawNumber } = this.#options
    if (consumer.number === 0) consumer.number = drawNumber()
    const { number, name } = consumer
    return {
      command: { kind: 'join', group, instance, node, number, consumer: name },
      onVerdict: (verdict) => {
        if (verdict.result !== 'done') return this.#onRefused(consumer, verdict)
        // The consumer or its group may have been removed in the meantime. `#reconcile` checks for that.
        consumer.follow(true)
        this.#reconcile()
      },
    }
  }

  /**
   * Called whenever a proposal fails. Ends the consumers that have missed their deadline for joining, even if their
   * joins are still queued behind other commands.
   */
  #giveUp(error: EventStoreError): void {
    const now = this.#options.scheduler.now()
    for (const consumer of this.#consumers) if (consumer.state === 'joining' && now >= consumer.joinBy) this.remove(consumer, error)
  }

  #onRefused(consumer: LocalConsumer, verdict: GroupVerdict): void {
    const { group } = this.#options
    const error =
      verdict.result === 'full'
        ? new EventStoreError('busy', `group ${JSON.stringify(group)} has reached its limit of consumers: stop some of them`)
        : groupNotFound(group)
    consumer.number = 0
    this.remove(consumer, error)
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
}

/** Returns the error for a consumer whose node can no longer serve the group. */
function asStoreError(error: unknown): EventStoreError {
  if (error instanceof EventStoreError) return error
  return new EventStoreError('unavailable', `this node can no longer serve the group: ${messageOf(error)}. Consume at another node`, {
    cause: error,
  })
}

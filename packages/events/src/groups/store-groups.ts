/**
 * The API of consumer groups. It validates the caller's request and proposes it. For each group with consumers on this
 * node, it runs a dispatcher.
 */
import { rejections, type Consistency, type GroupDefinition, type GroupStatus, type Rejection } from '@synod/event-record'
import { atMost, nextTurn, within, type Scheduler } from '@synod/scheduler'
import { checkCount, checkInteger, checkText, readEventsMax } from '../check-arguments.ts'
import { EventStoreError, invalid, failRead, groupNotFound, shuttingDown } from '../event-store-error.ts'
import type { EventIndex } from '../machine/event-machine.ts'
import type { ChangeOptions } from '../event-store.ts'
import { interruptible } from '../interruptible.ts'
import { clusterLimitsMax } from '../limits/event-limits.ts'
import type { StoreParts } from '../open-event-store.ts'
import { checkFilter } from '../read/event-filter.ts'
import { checkDefinition } from './group-definition.ts'
import { checkGroupName, groupFormat, shortReason } from './group-format.ts'
import type { ConsumeOptions, ConsumerGroups, GroupConsumer, GroupMessage, ParkedEvent } from './consumer-groups.ts'
import { encodeGroupCommand, type GroupCommand, type GroupVerdict } from './group-command.ts'
import { GroupDispatcher } from './group-dispatcher.ts'
import { GroupLiveness } from './group-liveness.ts'
import { GroupPages } from './group-pages.ts'
import { replayFilter, type GroupView } from './group-state.ts'
import { ProgressWatch, groupStatus } from './group-status.ts'
import type { LocalConsumer } from './local-consumer.ts'

const consumeElsewhere = 'consume at another one'

interface StoreGroupsOptions extends StoreParts {
  /** This node's name, as shown in a group's status. */
  readonly node: string
  /**
   * The unique name of this instance. A new name is generated each time the store is opened. It consists of letters,
   * digits and `-`.
   */
  readonly instance: string
}

interface JoinedConsumer {
  readonly dispatcher: GroupDispatcher
  readonly consumer: LocalConsumer
}

/** How long a call waits for the log to answer. */
const timeoutMs = 3000
/** How long a closing store waits for its consumers to leave. */
const leaveMs = 1000
/** The maximum number of group consumers on this node. Any further consumer is refused as `busy`. */
const groupConsumersMax = 4096
/** While the node lists groups, it yields to other work after this many groups. */
const groupsPerTurn = 64

export class StoreGroups implements ConsumerGroups {
  readonly #options: StoreGroupsOptions
  readonly #index: EventIndex
  readonly #scheduler: Scheduler
  readonly #dispatchers = new Map<string, GroupDispatcher>()
  readonly #pages: GroupPages
  readonly #liveness: GroupLiveness
  readonly #progress = new ProgressWatch()
  readonly #stopListening: () => void
  /** Resolves when all pending requests to list groups have finished. */
  #listed = Promise.resolve()
  #consumers = 0
  #number = 0
  #closed = false
  #onIdle: (() => void) | undefined

  constructor(options: StoreGroupsOptions) {
    this.#options = options
    this.#index = options.machine.index
    this.#scheduler = this.#index.scheduler
    const { instance, node, limits, reader } = options
    this.#pages = new GroupPages(this.#index, reader, limits)
    const { groups } = this.#index
    this.#stopListening = groups.listen((group) => this.#dispatchers.get(group)?.onApplied())
    this.#liveness = new GroupLiveness({
      instance,
      node,
      groups,
      scheduler: this.#scheduler,
      limits,
      propose: (command) => this.#propose(command),
      onCheck: (now) => {
        this.#progress.observe(groups.all(), options.machine.position(), now)
        this.#removeStrays()
      },
      onSilent: () => this.#end(`this node has been cut off from the others for too long: ${consumeElsewhere}`),
    })
  }

  async put(group: string, definition: GroupDefinition, { principal }: Pick<ChangeOptions, 'principal'> = {}): Promise<GroupStatus> {
    this.#check(group)
    const checked = checkDefinition(definition, this.#options.limits)
    const { from } = definition
    // It is safe to check the start position before proposing: the log only grows, so a position that exists now will
    // still exist when the group is created.
    if (typeof from === 'number') await this.#requirePosition(from - 1, from)
    // The group may be deleted before the verdict arrives, so a listener captures its state as each command is applied.
    // The listener ignores a group with the same name but a different definition, because the caller may have no right
    // to see that group.
    let view: GroupView | undefined
    const stopListening = this.#index.groups.listen(() => {
      const current = this.#index.groups.get(group)
      if (current?.isSame(checked) === true) view = current
    })
    const verdict = await this.#propose({ kind: 'put', group, definition: checked }, principal).finally(stopListening)
    if (verdict.result === 'exists')
      throw new EventStoreError(
        'group_exists',
        `group ${JSON.stringify(group)} exists with a different filter, from, partitionBy or partitions. These four settings cannot be changed. A setting that you leave out gets its default, so repeat the values that the group has. If you need different values, use another name, or delete the group and lose its progress`,
      )
    if (verdict.result === 'full')
      throw new EventStoreError('busy', `there are ${groupFormat.groupsMax} groups, which is the limit: delete some`)
    return this.#status(view ?? this.#view(group))
  }

  async delete(group: string, { principal }: Pick<ChangeOptions, 'principal'> = {}): Promise<void> {
    this.#check(group)
    requireFound(group, await this.#propose({ kind: 'delete', group }, principal))
  }

  async get(group: string): Promise<GroupStatus> {
    this.#check(group)
    await this.#linearize('linearizable')
    return this.#status(this.#view(group))
  }

  async list({ consistency = 'linearizable' }: { readonly consistency?: Consistency } = {}): Promise<readonly GroupStatus[]> {
    this.#checkOpen()
    await this.#linearize(consistency)
    // Build only one list at a time, because a list may describe a million partitions.
    const deadline = this.#scheduler.now() + timeoutMs
    const list = this.#listed.then(() => this.#list(deadline))
    // A `JobQueue` is not used here, because it would start building the next list one microtask earlier, before the
    // caller has received this one.
    this.#listed = Promise.allSettled([list]).then(() => {})
    return list
  }

  async #list(deadline: number): Promise<readonly GroupStatus[]> {
    if (this.#scheduler.now() > deadline) throw new EventStoreError('busy', 'this node has too many requests to list groups: try again')
    const views = [...this.#index.groups.all()]
    const status: GroupStatus[] = []
    while (views.length > 0) {
      await nextTurn(this.#scheduler)
      status.push(...(await Promise.all(views.splice(0, groupsPerTurn).map((view) => this.#status(view)))))
    }
    return status.toSorted((a, b) => (a.group < b.group ? -1 : 1))
  }

  async parked(group: string, { after = 0, limit }: { readonly after?: number; readonly limit: number }): Promise<readonly ParkedEvent[]> {
    this.#check(group)
    checkInteger('after', after)
    checkCount('limit', limit, readEventsMax)
    await this.#linearize('linearizable')
    await this.#requirePosition(after)
    const parked = await this.#pages.parked(this.#view(group), after, limit)
    const events = await this.#options.subjects.decryptPage(parked.map(({ event }) => event))
    return parked.map((each, at) => ({ ...each, event: events[at]! }))
  }

  async replay(
    group: string,
    { positions, principal }: { readonly positions?: readonly number[] } & Pick<ChangeOptions, 'principal'>,
  ): Promise<{ readonly replayed: number }> {
    this.#check(group)
    if (positions !== undefined) {
      if (!Array.isArray(positions) || positions.length > groupFormat.parkedMax)
        throw invalid(`positions must be a list of up to ${groupFormat.parkedMax} positions`)
      for (const position of positions as readonly number[]) checkInteger('a position', position)
    }
    const view = this.#index.groups.get(group)
    const isWanted = replayFilter(positions)
    const parked = view === undefined ? [] : [...view.parked()].filter(({ position }) => isWanted(position))
    const verdict = requireFound(
      group,
      await this.#propose({ kind: 'replay', group, ...(positions !== undefined && { positions }) }, principal),
    )
    if (verdict.result !== 'done') return { replayed: 0 }
    // The verdict also counts hidden events, which are not delivered again, so subtract them. The difference can be
    // negative: `parked` was listed before the proposal, and may include events that were no longer parked when the
    // replay was applied.
    return { replayed: Math.max(0, verdict.count - (await this.#pages.hidden(parked).catch(failRead)).length) }
  }

  consume(group: string, options: ConsumeOptions): GroupConsumer {
    this.#check(group)
    const number = ++this.#number
    const name = options.consumer ?? `${this.#options.node}-${this.#options.instance.slice(0, 8)}-${number}`
    checkText('consumer', name, groupFormat.consumerBytesMax)
    // Use the highest possible limits, because the limits may have been lowered since the group was created.
    const filter = options.filter && checkFilter(options.filter, { ...this.#options.limits, ...clusterLimitsMax })
    let joined: JoinedConsumer | undefined
    let isAsked = false
    return {
      messages: () => {
        if (isAsked) throw invalid('the messages of a consumer can only be read once: call consume again')
        isAsked = true
        const messages = this.#messages(group, name, { ...options, ...(filter && { filter }) }, (added) => (joined = added))
        return interruptible(messages, () => joined?.dispatcher.remove(joined.consumer))
      },
      begin: (generation, positions) => joined?.dispatcher.begin(joined.consumer, generation, positions),
      acknowledge: (generation, positions) => joined?.dispatcher.acknowledge(joined.consumer, generation, positions),
      reject: (generation, position, rejection, reason) =>
        joined?.dispatcher.reject(
          joined.consumer,
          generation,
          position,
          checkRejection(rejection),
          shortReason(reason || `rejected: ${rejection}`),
        ),
    }
  }

  /** The node's metrics look up these counters by name (held-metrics.ts). */
  counters(): Readonly<Record<string, number>> {
    let groups = 0
    for (const _group of this.#index.groups.all()) groups++
    return { groups, groupsMax: groupFormat.groupsMax, groupConsumers: this.#consumers, groupConsumersMax }
  }

  /** True if there are no consumers on this node. */
  get isIdle(): boolean {
    return this.#dispatchers.size === 0
  }

  /**
   * Ends all consumers. Then waits up to `leaveMs` for their acknowledgements to be recorded, and for them to leave
   * their groups. The store calls this only once.
   */
  async close(): Promise<void> {
    this.#closed = true
    this.#end(`this node is shutting down: ${consumeElsewhere}`)
    this.#liveness.stop()
    if (!this.isIdle) await atMost(this.#scheduler, leaveMs, new Promise<void>((resolve) => (this.#onIdle = resolve)))
    for (const dispatcher of this.#dispatchers.values()) dispatcher.abandon()
    this.#stopListening()
  }

  async *#messages(
    group: string,
    name: string,
    options: ConsumeOptions,
    onJoin: (joined: JoinedConsumer) => void,
  ): AsyncGenerator<GroupMessage, void, undefined> {
    this.#checkOpen()
    if (this.#consumers >= groupConsumersMax)
      throw new EventStoreError('busy', `this node has ${groupConsumersMax} consumers, which is its limit: ${consumeElsewhere}`)
    const { signal } = options
    if (signal?.aborted === true) return
    this.#consumers++
    const dispatcher = this.#dispatcher(group)
    const consumer = dispatcher.add(name, options)
    // Remove the consumer as soon as the signal aborts. If another consumer is added in the same turn of the event
    // loop, the leave is then proposed before the join.
    const abort = (): void => dispatcher.remove(consumer, signal?.reason instanceof EventStoreError ? signal.reason : undefined)
    signal?.addEventListener('abort', abort)
    onJoin({ dispatcher, consumer })
    try {
      for await (const message of consumer.messages(dispatcher))
        yield message.kind === 'events' ? this.#options.subjects.decryptMessage(message) : message
    } catch (error) {
      // This node cannot serve the consumer, for example because it lacks the keys for an event. That is not the
      // consumer's fault, so its running handlers must not count as failed attempts.
      if (error instanceof EventStoreError) dispatcher.remove(consumer, error)
      throw error
    } finally {
      this.#consumers--
      signal?.removeEventListener('abort', abort)
      dispatcher.remove(consumer)
    }
  }

  #dispatcher(group: string): GroupDispatcher {
    const known = this.#dispatchers.get(group)
    if (known !== undefined) return known
    const { instance, node, limits } = this.#options
    const dispatcher = new GroupDispatcher({
      group,
      instance,
      node,
      limits,
      scheduler: this.#scheduler,
      pages: this.#pages,
      view: () => this.#index.groups.get(group),
      drawNumber: () => ++this.#number,
      propose: (command) => this.#propose(command),
      localGroupCount: () => this.#dispatchers.size,
      onIdle: () => {
        if (this.#dispatchers.get(group) === dispatcher) this.#dispatchers.delete(group)
        if (this.#dispatchers.size === 0) this.#onIdle?.()
      },
    })
    this.#dispatchers.set(group, dispatcher)
    return dispatcher
  }

  /**
   * Removes consumers that the replicated state lists for this instance, but that do not exist here. They would keep
   * their partitions and never answer. Such a consumer can appear when a join is retried because its outcome was
   * unknown: the first proposal may still be decided after the consumer has left.
   */
  #removeStrays(): void {
    const { instance } = this.#options
    for (const { name: group, consumers } of this.#index.groups.all()) {
      const dispatcher = this.#dispatchers.get(group)
      const own = [...consumers.values()].filter((consumer) => consumer.instance === instance)
      const numbers = own.map(({ number }) => number).filter((number) => dispatcher?.hasConsumer(number) !== true)
      // Errors are ignored: if the consumers were not removed, the next check finds them and tries again.
      // @fault late-join-stays
      if (numbers.length > 0) void this.#propose({ kind: 'leave', group, instance, numbers }).catch(() => {})
    }
  }

  #end(message: string): void {
    for (const dispatcher of this.#dispatchers.values()) dispatcher.end(new EventStoreError('unavailable', message))
  }

  async #status(view: GroupView): Promise<GroupStatus> {
    const hidden = await this.#pages.hidden(view.parked()).catch(failRead)
    const at = {
      hidden: new Set(hidden),
      head: this.#options.machine.position(),
      now: this.#scheduler.now(),
      instances: this.#index.groups.instances(),
      progress: this.#progress,
    }
    return groupStatus(view, this.#dispatchers.get(view.name), at)
  }

  #view(group: string): GroupView {
    const view = this.#index.groups.get(group)
    if (view === undefined) throw groupNotFound(group)
    return view
  }

  #checkOpen(): void {
    if (this.#closed) throw shuttingDown()
  }

  #check(group: string): void {
    this.#checkOpen()
    checkGroupName(group)
  }

  async #linearize(consistency: Consistency): Promise<void> {
    if (consistency === 'local') return
    await this.#withTimeout((signal) => this.#options.barrier.linearize(consistency, signal))
  }

  async #requirePosition(position: number, given = position): Promise<void> {
    await this.#withTimeout((signal) => this.#options.barrier.requirePosition(position, signal, given))
  }

  async #propose(command: GroupCommand, principal = ''): Promise<GroupVerdict> {
    const body = encodeGroupCommand(command)
    const verdict = await this.#withTimeout((signal) => this.#options.proposer.change(body, { signal, principal }))
    if (verdict.kind === 'group') return verdict.group
    throw new EventStoreError('invalid_argument', `nothing was changed: ${verdict.kind === 'malformed' ? verdict.why : verdict.kind}`)
  }

  async #withTimeout<T>(ask: (signal: AbortSignal) => Promise<T>): Promise<T> {
    try {
      return await within(this.#scheduler, timeoutMs, ask)
    } catch (error) {
      if (!(error instanceof EventStoreError) || error.code !== 'aborted') throw error
      throw new EventStoreError('unavailable', `no quorum has answered within ${timeoutMs} ms: try again, here or at another node`, {
        cause: error,
      })
    }
  }
}

function requireFound(group: string, verdict: GroupVerdict): GroupVerdict {
  if (verdict.result === 'notFound') throw groupNotFound(group)
  return verdict
}

function checkRejection(rejection: Rejection): Rejection {
  if (rejections.includes(rejection)) return rejection
  throw invalid(`rejection must be one of ${rejections.join(', ')}, not ${String(rejection)}`)
}

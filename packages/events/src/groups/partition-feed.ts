/**
 * Holds the unsettled events that were read for one partition in one generation, in order. The feed lives on the node
 * whose consumer owns the partition.
 *
 * Order: the consumer has at most one event of each key at a time. The key's next event is only delivered when the
 * current one has been acknowledged, skipped or parked. So a retry comes before any later event of its key. Meanwhile,
 * events with other keys are delivered, as far as the limits allow. An acknowledgement takes effect in the feed
 * immediately, and is recorded in the log by the next `settle` command (a settlement). If the log refuses the
 * settlement, the event is delivered again in the next generation.
 *
 *   read → waiting → at the consumer → acknowledged ──────────────→ settled
 *                        ↑    └─ rejected, or late → failing ─┬─→ parked
 *                        └────────────────────────────────────┘
 *
 * If an event is acknowledged, or hidden by retention, it is settled whatever stage it is in. This applies even to a
 * parked event, because a handler may finish long after its deadline. The only exception is a hidden event whose retry
 * the consumer delays (`hide`). The rules for parking are in parking.ts.
 */
import type { EventPlace, StoredRecord } from '@synod/event-record'
import type { Failure, PartitionReport } from './group-command.ts'
import { groupFormat } from './group-format.ts'
import type { GroupView } from './group-state.ts'
import { inOrder, Parking } from './parking.ts'
import type { PartitionView } from './partition-state.ts'

interface HeldEvent {
  readonly event: StoredRecord
  /** The name of the event's key (partition-key.ts). */
  readonly key: string
  /** If the event was replayed, the generation that the replay started. Otherwise undefined. */
  readonly replayedIn: number | undefined
  stage: 'waiting' | 'atConsumer' | 'failing'
  /** How many deliveries have failed. */
  attempts: number
  /**
   * True if the event is `failing` because its consumer rejected it or was late. False if the feed itself decided to
   * park the event.
   */
  isRejected: boolean
  /** True if retention hid the event while the consumer was delaying its retry (`hide`). Any answer then settles it. */
  isHidden?: true
}

/** How many events and bytes one partition may hold on this node. */
export interface FeedShare {
  readonly events: number
  readonly bytes: number
}

interface Pending {
  readonly acknowledged: Set<number>
  readonly failures: Map<number, Failure>
}

const empty = (): Pending => ({ acknowledged: new Set(), failures: new Map() })

interface PartitionFeedOptions {
  readonly partition: number
  /** The number of the consumer that owns the partition. */
  readonly number: number
  readonly group: Pick<GroupView, 'partition' | 'definition'>
}

export class PartitionFeed {
  readonly partition: number
  readonly number: number
  /** The first position that has not been read for the partition yet. */
  next: number
  /**
   * True if the scan stopped at `next` because the partition was full. Reading resumes once the partition holds at most
   * half of its `FeedShare`.
   */
  isFrozen = false
  readonly #group: PartitionFeedOptions['group']
  readonly #held = new Map<number, HeldEvent>()
  #bytes = 0
  /** The events of each key, in order. Only the first event of each key may be delivered. */
  readonly #keys = new Map<string, HeldEvent[]>()
  /** The events that may be delivered, ascending. */
  readonly #ready: HeldEvent[] = []
  /**
   * `#replayed` has the positions of the replayed events that were still unsettled when the generation began.
   * `#unreadReplayed` lists those of them that have not been read yet.
   */
  readonly #replayed: ReadonlySet<number>
  readonly #unreadReplayed: number[]
  #pending = empty()
  #inFlight = empty()
  /**
   * The positions of open events whose failure report may or may not have been applied. These events may have been
   * parked without this node's knowledge.
   */
  readonly #uncertain = new Set<number>()
  readonly #parking = new Parking()

  constructor({ partition, number, group }: PartitionFeedOptions) {
    this.partition = partition
    this.number = number
    this.#group = group
    this.next = this.view.settled + 1
    // Skip the next events if they are already settled, for example because the last report parked them. Such events
    // are in the set `above`. Without this step, the feed could be blocked forever: it reads nothing while that set is
    // full, and the set only shrinks when the feed reports that it has moved past those events.
    while (this.view.above.has(this.next)) this.next++
    this.#unreadReplayed = [...this.view.replayed.keys()]
    this.#replayed = new Set(this.#unreadReplayed)
    this.#parking.read(this.view.parked, this.#pending.acknowledged)
  }

  /**
   * The partition's current replicated state. It has to be looked up each time, because the group replaces the object
   * at the partition's first settlement.
   */
  get view(): PartitionView {
    return this.#group.partition(this.partition)
  }

  /** True if an event has to be parked, but the group has reached `parkedMax`. */
  get isStopped(): boolean {
    return this.#parking.waiting.size > 0
  }

  get hasReady(): boolean {
    return this.peek() !== undefined
  }

  /** The oldest event that is not settled. */
  get oldest(): HeldEvent | undefined {
    return this.#held.values().next().value
  }

  /** The position of the next replayed event that has not been read yet. Replayed events are read before all others. */
  get nextReplayed(): number | undefined {
    return this.#unreadReplayed[0]
  }

  /**
   * Every event of the partition up to this position is settled or acknowledged, except for replayed events, which may
   * still be open.
   */
  get through(): number {
    for (const [position, { replayedIn }] of /* @fault settled-skips-an-open-one */ this.#held)
      if (replayedIn === undefined) return position - 1
    return this.next - 1
  }

  get canAdvance(): boolean {
    return this.through > this.view.settled
  }

  /**
   * True if there is something to report to the log: an acknowledgement, a failure, or progress. Progress alone counts
   * only once the replicated set `above` is half full. Reporting it then makes room in `above`.
   */
  get hasPending(): boolean {
    const { acknowledged, failures } = this.#pending
    return acknowledged.size > 0 || failures.size > 0 || (this.view.above.size * 2 >= groupFormat.settledAboveMax && this.canAdvance)
  }

  isAtMostHalfFull({ events, bytes }: FeedShare): boolean {
    return this.#held.size * 2 <= events && this.#bytes * 2 <= bytes
  }

  hasRoom({ events, bytes }: FeedShare): boolean {
    if (this.isStopped || this.#held.size >= events || this.#bytes >= bytes) return false
    const acknowledged = this.#pending.acknowledged.size + this.#inFlight.acknowledged.size
    return this.view.above.size + acknowledged + this.#held.size < groupFormat.settledAboveMax
  }

  /**
   * Called when the scan has reached `through`. By then, `take` has been called for all of this partition's events up
   * to that position. If the replicated state lists an event as failed, but the scan did not find it this time,
   * retention must have hidden it. Such an event is settled here, because otherwise the partition would wait for it
   * forever.
   */
  passed(through: number): void {
    const { attempts, stoppedAt } = this.view
    for (const position of [...attempts.keys(), stoppedAt]) {
      const isPassed = position >= this.next && position <= through
      if (isPassed && !this.#held.has(position) && !this.#replayed.has(position)) this.#pending.acknowledged.add(position)
    }
    this.next = through + 1
  }

  /**
   * Adds an event of the partition to the feed, unless it is already settled or is being replayed. Events must be added
   * in the order of their positions.
   */
  take(event: StoredRecord, key: string): void {
    if (!this.#replayed.has(event.position) && this.view.isOpen(event.position)) this.#take(event, key)
  }

  /**
   * Adds the replayed event at `nextReplayed` to the feed. `event` is undefined if retention has hidden the event. In
   * that case, the event is settled instead.
   */
  takeReplayed(event: StoredRecord | undefined, key: string): void {
    const position = this.#unreadReplayed.shift()
    if (event !== undefined) this.#take(event, key)
    else if (position !== undefined) this.#pending.acknowledged.add(position)
  }

  /** Called when the event that `peek` has returned is given to the consumer. */
  deliver(held: HeldEvent): void {
    this.#withdraw(held)
    held.stage = 'atConsumer'
  }

  /** Returns the next event that is ready for delivery. */
  peek(): HeldEvent | undefined {
    return this.#ready.find((held) => this.#parking.mayDeliver(held))
  }

  /** Yields the location (stream, revision and position) of every unsettled event and every parked event. */
  *places(): Iterable<EventPlace> {
    for (const { event } of this.#held.values()) yield event
    for (const [position, { stream, revision }] of this.view.parked) yield { stream, revision, position }
  }

  /**
   * Returns true if an event with this key is parked. A newly read event with the same key then has to be parked too.
   */
  isParked(key: string): boolean {
    return this.#parking.hasKey(key)
  }

  /** Settles an event, whatever stage it is in. Returns false if there is nothing to settle. */
  settle(position: number): boolean {
    const held = this.#held.get(position)
    const parked = this.view.parked.get(position)
    if (held !== undefined) this.#drop(held)
    else if (parked !== undefined) this.#parking.remove(position, parked.key)
    else return false
    this.#pending.acknowledged.add(position)
    return true
  }

  /**
   * Settles an event that retention has hidden, unless the consumer is delaying a retry of it. The key's next event
   * must not overtake that retry. So the event stays until the retry has begun or has been answered.
   */
  hide(position: number, isDelayed: boolean): void {
    const held = this.#held.get(position)
    if (held !== undefined && isDelayed) held.isHidden = true
    else this.settle(position)
  }

  /**
   * Called when an event was rejected, or not answered before its deadline. Returns false if the event is already
   * settled or parked. `isLate` is true if the rejection comes from a handler that has missed its deadline.
   */
  reject(position: number, parks: boolean, reason: string, isLate = false): boolean {
    const held = this.#held.get(position)
    if (held === undefined) return false
    if (held.isHidden) return this.settle(position)
    // Do not count an attempt twice. A missed deadline already counts as a failure, so `attempts` may include the
    // attempt that a late handler is now rejecting. The event may have been redelivered in the meantime, but its new
    // handler has not started, so the redelivery does not count.
    const attempt = (held.stage === 'atConsumer' && !isLate) || held.isRejected ? held.attempts + 1 : held.attempts
    held.isRejected = true
    this.#fail(held, attempt, parks, reason)
    return true
  }

  /** Returns the next report for the log. Do not call this again until you have called `applied()` or `returned()`. */
  begin(): PartitionReport {
    const { acknowledged, failures } = (this.#inFlight = this.#pending)
    this.#pending = empty()
    const { through, partition, number } = this
    // The report already covers all positions up to `through`, so `settled` normally lists only later positions. But
    // the replicated state has separate entries for replayed, failed and parked events. To remove such an entry, the
    // report must list its position, even if it is before `through`.
    const { replayed, attempts, parked, stoppedAt } = this.view
    const known = [replayed, attempts, parked, this.#uncertain]
    const settled = [...acknowledged].filter(
      (position) => position > through || position === stoppedAt || known.some((positions) => positions.has(position)),
    )
    return { number, partition, through, settled, failures: inOrder(failures.values()) }
  }

  /**
   * Called once the last report has been applied and is reflected in `view`. Returns the positions that the report has
   * settled.
   */
  applied(): readonly number[] {
    const { acknowledged, failures } = this.#inFlight
    this.#inFlight = empty()
    const settled = [...acknowledged]
    for (const position of this.#uncertain) if (!this.view.isOpen(position)) this.#uncertain.delete(position)
    if (failures.size > 0) this.#parking.read(this.view.parked, this.#pending.acknowledged)
    for (const [position, failure] of failures) {
      // While the report was in flight, the event may have been acknowledged, or rejected again.
      const held = this.#held.get(position)
      if (held === undefined) continue
      if (!this.view.isOpen(position)) {
        if (held.isRejected) settled.push(position)
        this.#onParked(held)
      } else if (!this.#pending.failures.has(position)) {
        if (!this.#parking.waitIfRefused(held, failure, this.#group.definition.attemptsMax)) this.#offer(held)
      }
    }
    this.#parking.holdBack(this.#pending.failures)
    return settled
  }

  /**
   * Called when the last report was not applied, or when its outcome is unknown. Its contents go into the next report.
   * This is safe, because applying them twice has no further effect.
   */
  returned(): void {
    const { acknowledged, failures } = this.#inFlight
    this.#inFlight = empty()
    for (const position of acknowledged) this.#pending.acknowledged.add(position)
    for (const [position, failure] of failures) {
      this.#uncertain.add(position)
      if (this.#held.has(position) && !this.#pending.failures.has(position)) this.#pending.failures.set(position, failure)
    }
  }

  /** Tries again to park the events for which the group had no room. */
  resume(): void {
    for (const [position, failure] of this.#parking.waiting) {
      const held = this.#held.get(position)!
      // If it was the feed that decided to park the event, check whether that is still necessary. An earlier event with
      // the same key may have been hidden or acknowledged in the meantime, or `attemptsMax` may have been raised.
      if (!held.isRejected) this.#place(held)
      else this.#pending.failures.set(position, failure)
    }
    this.#parking.waiting.clear()
  }

  /**
   * Returns the positions of the events that the consumer has answered, but whose answers have not been proposed to the
   * log yet.
   */
  unsettled(): readonly number[] {
    const rejected = [...this.#pending.failures.keys()].filter((position) => this.#held.get(position)?.isRejected === true)
    return [...this.#pending.acknowledged, ...rejected]
  }

  /** Returns the positions of the acknowledgements and failures in the report that is currently being proposed. */
  proposed(): readonly number[] {
    return [...this.#inFlight.acknowledged, ...this.#inFlight.failures.keys()]
  }

  /**
   * Returns true if the replicated state confirms the reported answer for this position. An acknowledgement is not
   * confirmed if the event is parked, because another consumer may have parked it in a later generation.
   */
  isRecorded(position: number): boolean {
    const isStillParked = this.#inFlight.acknowledged.has(position) && this.view.parked.has(position)
    return !this.view.isOpen(position) && !isStillParked
  }

  #take(read: StoredRecord, key: string): void {
    const { position, record } = read
    // Copy the record if it would keep a much larger buffer in memory, because `#bytes` counts only the record itself.
    const event = record.buffer.byteLength > 2 * record.length ? { ...read, record: new Uint8Array(record) } : read
    const attempts = this.view.attempts.get(position) ?? 0
    const held: HeldEvent = { event, key, replayedIn: this.view.replayed.get(position), stage: 'waiting', attempts, isRejected: false }
    this.#held.set(position, held)
    this.#bytes += event.record.length
    if (this.#keys.has(key)) this.#keys.get(key)!.push(held)
    else this.#keys.set(key, [held])
    this.#place(held)
  }

  /**
   * Decides what happens to an event: it is parked behind an earlier event with its key, becomes ready for delivery, or
   * waits for its turn.
   */
  #place(held: HeldEvent): void {
    if (this.#parking.follows(held)) this.#park(held, 'follows')
    else if (this.#keys.get(held.key)![0] === held) this.#offer(held)
    else held.stage = 'waiting'
  }

  /** Makes the first event of a key ready for delivery, or parks it if it has had too many attempts. */
  #offer(held: HeldEvent): void {
    const { position } = held.event
    held.attempts = this.view.attempts.get(position) ?? 0
    held.isRejected = false
    if (held.attempts >= this.#group.definition.attemptsMax) return this.#park(held, `delivered ${held.attempts} times`)
    held.stage = 'waiting'
    let at = this.#ready.length
    while (at > 0 && this.#ready[at - 1]!.event.position > position) at--
    this.#ready.splice(at, 0, held)
  }

  #park(held: HeldEvent, reason: string): void {
    this.#fail(held, held.attempts, true, reason)
  }

  #fail(held: HeldEvent, attempt: number, parks: boolean, reason: string): void {
    const { position, stream, revision } = held.event
    this.#withdraw(held)
    held.stage = 'failing'
    this.#pending.failures.set(position, { position, attempt, key: held.key, stream, revision, parks, reason })
  }

  /** Removes the event from the delivery queue, and discards any failure that is waiting to be reported for it. */
  #withdraw(held: HeldEvent): void {
    const { position } = held.event
    const at = held.stage === 'waiting' ? this.#ready.indexOf(held) : -1
    if (at >= 0) this.#ready.splice(at, 1)
    this.#pending.failures.delete(position)
    this.#parking.waiting.delete(position)
  }

  /**
   * Removes an event that has just been parked, and immediately asks to park the waiting events with the same key.
   * Otherwise, an event that is read later could be parked first, and take the room that they need.
   */
  #onParked(parked: HeldEvent): void {
    this.#drop(parked)
    for (const held of this.#keys.get(parked.key) ?? [])
      if (held.stage === 'waiting' && this.#parking.follows(held)) this.#park(held, 'follows')
  }

  /** Removes an event that no longer needs to be delivered. The next event with the same key may then get its turn. */
  #drop(held: HeldEvent): void {
    this.#withdraw(held)
    this.#held.delete(held.event.position)
    this.#bytes -= held.event.record.length
    const queue = this.#keys.get(held.key) ?? []
    const at = queue.indexOf(held)
    queue.splice(at, 1)
    const [head] = queue
    if (head === undefined) this.#keys.delete(held.key)
    else if (at === 0 && head.stage === 'waiting') this.#offer(head)
  }
}

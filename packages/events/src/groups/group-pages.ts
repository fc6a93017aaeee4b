/**
 * Reads the events for a group's consumers on this node. As in a subscription, events that retention hides are left
 * out.
 */
import type { EventFilter, EventPlace, StoredRecord } from '@synod/event-record'
import type { EventLimits } from '../limits/event-limits.ts'
import type { EventIndex } from '../machine/event-machine.ts'
import type { EventReader } from '../read/event-reader.ts'
import type { Ticket } from '../machine/wakeups.ts'
import { failRead } from '../event-store-error.ts'
import { isVisible } from '../machine/visibility.ts'
import { deliveriesPerTurn, pageCost, sizeCost, TurnBudget } from '../turn-budget.ts'
import type { ParkedEvent } from './consumer-groups.ts'
import type { GroupView } from './group-state.ts'

export class GroupPages {
  readonly #index: Pick<EventIndex, 'tail' | 'wakeups' | 'streams' | 'visibility'>
  readonly #reader: EventReader
  readonly #limits: EventLimits
  readonly #turns: TurnBudget

  constructor(index: EventIndex, reader: EventReader, limits: EventLimits) {
    this.#index = index
    this.#reader = reader
    this.#limits = limits
    this.#turns = new TurnBudget(index.scheduler, deliveriesPerTurn)
  }

  /**
   * Returns the next page of events that pass the filter, starting at position `from`. `considered` is the last
   * position that was scanned.
   */
  async page(filter: EventFilter, from: number): Promise<{ readonly events: readonly StoredRecord[]; readonly considered: number }> {
    const { subscriptionPageEventsMax: limit, subscriptionPageBytesMax: bytesMax, scanEventsMax: scanMax } = this.#limits
    await this.#turns.spend(pageCost + Math.min(this.head() - from + 1, limit))
    const page = { from, to: this.head(), backward: false, limit, bytesMax, scanMax }
    const isAll = Object.keys(filter).length === 0
    const { events, next } = await (isAll ? this.#reader.all(page) : this.#reader.filtered(filter, page))
    await this.#turns.spend(sizeCost(events))
    return { events, considered: next - 1 }
  }

  /** Returns undefined if the event is hidden, or not applied here yet. */
  async at(position: number): Promise<StoredRecord | undefined> {
    if (position > this.head()) return undefined
    const page = { from: position, to: position, backward: false, limit: 1, bytesMax: 1, scanMax: 1 }
    return (await this.#reader.all(page).catch(failRead)).events[0]
  }

  /**
   * Returns up to `limit` of a group's parked events after the position `after`, in order. The page only exceeds
   * `pageBytesMax` if its first event alone is larger. Leaves out events that retention has hidden since they were
   * parked, because they can no longer be read.
   */
  async parked(view: GroupView, after: number, limit: number): Promise<readonly ParkedEvent[]> {
    const found: ParkedEvent[] = []
    let bytes = 0
    const parked = [...view.parked()].filter(({ position }) => position > after).toSorted((a, b) => a.position - b.position)
    for (const { position, partition, attempts, reason } of parked) {
      const event = await this.at(position)
      if (event === undefined) continue
      bytes += event.record.length
      if (found.length > 0 && bytes > this.#limits.pageBytesMax) break
      found.push({ event, partition, attempts, reason })
      if (found.length >= limit) break
    }
    return found
  }

  /** Checks the given events, and returns the positions of those that retention has hidden. */
  async hidden(places: Iterable<EventPlace>): Promise<readonly number[]> {
    const { visibility } = this.#index
    if (visibility.hidesNothing) return []
    const all = [...places]
    const hidden = await visibility.hiddenInNamed(new Set(all.map(({ stream }) => stream)))
    return all
      .filter(({ stream, revision, position }) => !isVisible(hidden.get(stream), revision, position))
      .map(({ position }) => position)
  }

  /**
   * Like `hidden`, but checks one event, and does not wait. Returns false if the event's stream is not in memory. A
   * stream is in memory for a while after an append or a change of its retention.
   */
  isKnownHidden({ stream, revision, position }: EventPlace): boolean {
    const { streams, visibility } = this.#index
    const state = visibility.hidesNothing ? undefined : streams.get(stream)
    return state !== undefined && !isVisible(visibility.hiddenIn(state), revision, position)
  }

  head(): number {
    return this.#index.tail.head
  }

  /**
   * Returns a ticket that fires when an event that passes the filter is applied. Without a filter, it fires for any
   * event.
   */
  ticket(filter: EventFilter | undefined, onFired: () => void): Ticket {
    return this.#index.wakeups.ticket({ filter }, onFired)
  }
}

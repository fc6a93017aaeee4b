/**
 * Wakes readers when new events are applied. A reader can wait for any event, for events of one stream, or for events
 * that pass a filter. It takes a ticket before it reads. The ticket fires if a matching event is applied at any time
 * after that, so the reader cannot miss an event. Readers are woken together, in a later turn of the event loop.
 *
 * Readers with filters are kept in an index, and looked up by an event's type, tags and stream. So an append is not
 * slowed down by readers that are not interested in it. A filter is registered under keys, chosen so that every event
 * that passes the filter has at least one of these keys. Each item of the filter contributes one of its tags as a key.
 * An item without tags contributes all its types. A filter without items uses its categories as keys, or its prefixes
 * if it has no categories. Looking up an event's keys gives the candidate filters, and the event is then checked
 * against each candidate in full.
 *
 * These checks run synchronously, so a filter that is often a candidate but rarely matches would slow down the whole
 * node. To prevent that, a filter that rejects an event is *moved*: it is registered under other keys, which this event
 * does not have. For example, a filter that needs the tags `a` and `b` starts under `a`. After an event that has only
 * `a`, it is moved to `b`, and is no longer a candidate for such events. If a filter is moved too often, its ticket
 * fires early, and the reader does the filtering itself.
 */
import { categoryOf, contentMatches, decodeRecordBody, streamMatches, type EventFilter, type TypeAndTags } from '@synod/event-record'
import type { Scheduler } from '@synod/scheduler'
import { unlessMalformed, type Bytes } from '@synod/codec'
import { termCount } from '../read/event-filter.ts'
import type { SlotEvents } from './slot-builder.ts'
import { TurnBudget } from '../turn-budget.ts'

/** The events that a reader waits for. If no field is set, the reader waits for any event. */
interface Interest {
  readonly stream?: string | undefined
  /** A filter as `checkFilter` returns it. */
  readonly filter?: EventFilter | undefined
}

/** Tells a reader whether an event that it is waiting for has been applied since the ticket was taken. */
export interface Ticket {
  /**
   * The position of the event that fired the ticket, or undefined if it has not fired yet. Of the events applied since
   * the ticket was taken, none before this position matches.
   */
  readonly position: number | undefined
  /** Releases the ticket. Must always be called, whether or not the ticket has fired. */
  cancel(): void
}

type Waiters = Set<Waiter>

const noKeys: readonly string[] = []
/**
 * Limits how often a filter is moved to other keys. The cost of a move is the number of terms in the filter (types,
 * tags, prefixes and categories). Once the total cost of a filter's moves has reached this limit, the next event that
 * has one of the filter's keys fires the ticket, even if that event does not pass the filter.
 */
const movedTermsMax = 128
/** Limits the total cost of all moves while one slot is applied. */
const slotMovedTermsMax = 32_768
/**
 * Limits the readers that are woken in one turn, by the total number of keys that their filters are registered under.
 * Each woken reader registers its keys again, which takes time.
 */
const wokenKeysPerTurn = 16_384

class Waiter implements Ticket {
  readonly interest: Interest
  keys: readonly string[]
  movedTerms = 0
  position: number | undefined
  readonly #wake: () => void
  readonly #leave: (waiter: Waiter) => void
  #isOver = false

  constructor(interest: Interest, wake: () => void, leave: (waiter: Waiter) => void) {
    this.interest = interest
    this.keys = interest.filter === undefined ? noKeys : keysOf(interest.filter)
    this.#wake = wake
    this.#leave = leave
  }

  wake(): void {
    if (!this.#isOver) this.#wake()
  }

  cancel(): void {
    if (this.#isOver) return
    this.#isOver = true
    this.#leave(this)
  }
}

export class Wakeups {
  readonly #scheduler: Scheduler
  readonly #waking: TurnBudget
  #all: Waiters = new Set()
  readonly #streams = new Map<string, Waiters>()
  /** Readers with filters, indexed by the keys that `keysOf` derives from each filter. */
  readonly #keyed = new Map<string, Waiters>()
  /** The number of registered prefixes, by prefix length. */
  readonly #prefixLengths = new Map<number, number>()
  /** Readers whose tickets have fired, but who have not been woken yet. */
  #due: Iterable<Waiter>[] = []
  readonly #leaving = (waiter: Waiter): void => this.#leave(waiter)

  constructor(scheduler: Scheduler) {
    this.#scheduler = scheduler
    this.#waking = new TurnBudget(scheduler, wokenKeysPerTurn)
  }

  /**
   * Creates a ticket. If it fires, `onFired` is called once, in a later turn of the event loop, unless the ticket has
   * been cancelled by then. `onFired` is also called if the stream of interest is tombstoned (`onTombstoned`).
   */
  ticket(interest: Interest, onFired: () => void): Ticket {
    const waiter = new Waiter(interest, onFired, this.#leaving)
    const { keys } = waiter
    for (const key of keys) this.#enter(key, waiter)
    if (keys.length > 0) return waiter
    const { stream } = interest
    if (stream === undefined) this.#all.add(waiter)
    else enter(this.#streams, stream, waiter)
    return waiter
  }

  onApplied(events: SlotEvents): void {
    if (this.#all.size > 0) {
      for (const waiter of this.#all) waiter.position = events.firstPosition
      this.#fire(this.#all)
      this.#all = new Set()
    }
    if (this.#streams.size > 0) this.#fireStreams(events)
    if (this.#keyed.size > 0) this.#fireKeyed(events)
  }

  /**
   * Wakes the readers of a tombstoned stream, because no event will ever follow. Their tickets do not fire: `position`
   * stays undefined.
   */
  onTombstoned(stream: string): void {
    const group = this.#streams.get(stream)
    if (group !== undefined) this.#fire([...group])
  }

  #fireStreams({ streams, firstPosition }: SlotEvents): void {
    for (const [event, { name }] of streams.entries()) {
      const group = this.#streams.get(name)
      if (group === undefined) continue
      for (const waiter of group) waiter.position = firstPosition + event
      this.#streams.delete(name)
      this.#fire(group)
    }
  }

  #fireKeyed({ entry, streams, offsets, lengths, firstPosition }: SlotEvents): void {
    const fired: Waiter[] = []
    let streamKeys = noKeys
    let movedTerms = 0
    for (const [event, { name }] of streams.entries()) {
      const content = typeAndTagsOf(entry.subarray(offsets[event]!, offsets[event]! + lengths[event]!))
      if (event === 0 || streams[event] !== streams[event - 1]) streamKeys = this.#streamKeys(name)
      for (const key of content === undefined ? streamKeys : [typeKey(content.type), ...content.tags.map(tagKey), ...streamKeys]) {
        for (const waiter of this.#keyed.get(key) ?? []) {
          // Unregister the ticket from this key only. Removing it from hundreds of keys would be slow, so a fired
          // ticket stays registered under its other keys until it is cancelled.
          leave(this.#keyed, key, waiter)
          if (waiter.position !== undefined) continue
          const { filter = {} } = waiter.interest
          const mayMove = waiter.movedTerms < movedTermsMax && movedTerms < slotMovedTermsMax
          if (!mayMove || (streamMatches(filter, name) && contentMatches(filter, content))) {
            waiter.position = firstPosition + event
            fired.push(waiter)
          } else movedTerms += this.#move(waiter, filter, { stream: name, tags: content?.tags ?? [] })
        }
      }
    }
    if (fired.length > 0) this.#fire(fired)
  }

  /**
   * Returns the keys for the stream's category and prefixes, but only those that have registered readers. The result
   * can be reused for the stream's next events, even if filters are moved in between. This is safe because a filter
   * that rejects an event is only moved to keys that the event does not have, and therefore never to a key of this
   * stream.
   */
  #streamKeys(stream: string): readonly string[] {
    const keys = [categoryKey(categoryOf(stream))]
    for (const length of this.#prefixLengths.keys()) if (length <= stream.length) keys.push(prefixKey(stream.slice(0, length)))
    return keys.filter((key) => this.#keyed.has(key))
  }

  /** Returns the cost of the move. */
  #move(waiter: Waiter, filter: EventFilter, rejected: RejectedEvent): number {
    const { items = [], categories = [], prefixes = [] } = filter
    const terms = termCount(items) + categories.length + prefixes.length
    this.#leave(waiter)
    waiter.movedTerms += terms
    waiter.keys = keysOf(filter, rejected)
    for (const key of waiter.keys) this.#enter(key, waiter)
    return terms
  }

  #enter(key: string, waiter: Waiter): void {
    enter(this.#keyed, key, waiter)
    const length = prefixLength(key)
    if (length > 0) this.#prefixLengths.set(length, (this.#prefixLengths.get(length) ?? 0) + 1)
  }

  #leave(waiter: Waiter): void {
    const { keys, interest } = waiter
    for (const key of keys) {
      leave(this.#keyed, key, waiter)
      const length = prefixLength(key)
      if (length === 0) continue
      const left = (this.#prefixLengths.get(length) ?? 0) - 1
      if (left > 0) this.#prefixLengths.set(length, left)
      else this.#prefixLengths.delete(length)
    }
    if (keys.length > 0) return
    if (interest.stream === undefined) this.#all.delete(waiter)
    else leave(this.#streams, interest.stream, waiter)
  }

  #fire(group: Iterable<Waiter>): void {
    this.#due.push(group)
    if (this.#due.length > 1) return
    this.#scheduler.defer(() => {
      const due = this.#due
      this.#due = []
      for (const one of due) for (const waiter of one) this.#wake(waiter)
    })
  }

  #wake(waiter: Waiter): void {
    const turn = this.#waking.spend(waiter.keys.length)
    if (turn === undefined) waiter.wake()
    else void turn.then(() => waiter.wake())
  }
}

const typeKey = (type: string): string => `t${type}`
const tagKey = (tag: string): string => `g${tag}`
const categoryKey = (category: string): string => `c${category}`
const prefixKey = (prefix: string): string => `p${prefix}`
const prefixLength = (key: string): number => (key.startsWith('p') ? key.length - 1 : 0)

/** An event that did not pass a filter. */
interface RejectedEvent {
  readonly stream: string
  readonly tags: readonly string[]
}

/**
 * Returns the keys under which the filter is registered. Every event that passes the filter has at least one of these
 * keys, and `rejected` has none of them. If the result is empty, any event may pass.
 */
function keysOf(filter: EventFilter, rejected?: RejectedEvent): readonly string[] {
  const { items = [], categories = [], prefixes = [] } = filter
  if (items.length > 0 && (rejected === undefined || streamMatches(filter, rejected.stream))) {
    const keys = items.flatMap(({ types = [], tags = [] }) => {
      const tag = tags.find((wanted) => rejected?.tags.includes(wanted) !== true)
      return tag === undefined ? types.map(typeKey) : [tagKey(tag)]
    })
    return [...new Set(keys)]
  }
  const isByCategory = categories.length > 0 && (rejected === undefined || !categories.includes(categoryOf(rejected.stream)))
  return isByCategory ? categories.map(categoryKey) : prefixes.map(prefixKey)
}

/**
 * Reads an event's type and tags from its record. Returns undefined if they are not valid UTF-8, because no filter can
 * match such text.
 */
function typeAndTagsOf(record: Bytes): TypeAndTags | undefined {
  return unlessMalformed(() => decodeRecordBody(record))
}

function enter(groups: Map<string, Waiters>, key: string, waiter: Waiter): void {
  const known = groups.get(key)
  if (known === undefined) groups.set(key, new Set([waiter]))
  else known.add(waiter)
}

function leave(groups: Map<string, Waiters>, key: string, waiter: Waiter): void {
  const group = groups.get(key)
  if (group?.delete(waiter) === true && group.size === 0) groups.delete(key)
}

/**
 * Compares the deliveries of a consumer group with the log.
 *
 * - The group may only move past an event that is parked or hidden, or that a consumer has acknowledged or skipped.
 * - Events with the same key must be delivered in order within a generation.
 * - Once an event is settled, it must not be delivered again in the same generation or a later one.
 * - An event must not be delivered if the node had hidden it before the consumer connected.
 * - An event may only be parked in two cases: a handler started on it but did not acknowledge it, or it follows a
 *   parked event with the same key.
 */
import type { SeenEvent, WitnessEvent } from './history.ts'
import type { Violation } from './violation.ts'

export interface GroupDelivery {
  readonly consumer: string
  readonly event: SeenEvent
  readonly generation: number
  readonly partition: number
  readonly attempt: number
  readonly at: number
  /** The node's last position when the consumer connected. Absent if it is unknown. */
  readonly reached?: number
}

export interface GroupHistory {
  readonly deliveries: GroupDelivery[]
  /** The positions of events whose handlers started. */
  readonly begun: Set<number>
  /** The acknowledgements that consumers sent, including those that got no answer. */
  readonly acknowledgements: { readonly position: number; readonly generation: number }[]
  /**
   * The positions of events whose last delivery was not acknowledged, because the consumer rejected it, the deadline
   * passed, or the connection broke.
   */
  readonly unanswered: Set<number>
  readonly rejections: { readonly position: number; readonly generation: number; readonly rejection: 'retry' | 'park' | 'skip' }[]
  readonly settled: { readonly position: number; readonly generation: number; readonly at: number }[]
}

export interface GroupEnd {
  /**
   * The positions that the group has to deliver, in ascending order, with their keys. The group may omit an event that
   * was hidden at some point in the run.
   */
  readonly wanted: readonly ({ readonly position: number; readonly key: string } & Pick<WitnessEvent, 'hiddenAfter'>)[]
  /** All events up to this position are settled. */
  readonly settled: number
  readonly parked: readonly { readonly position: number; readonly reason: string }[]
  /**
   * The number of parked events according to the group's status, read once before and once after `parked` was read.
   * Between the two readings, the number cannot rise, but it may fall if retention hides parked events.
   */
  readonly parkedCounts: readonly [number, number]
}

export function checkGroup(group: string, history: GroupHistory, end: GroupEnd): Violation[] {
  const keys = new Map(end.wanted.map(({ position, key }) => [position, key]))
  return [
    ...checkCoverage(history, end, keys),
    ...checkHidden(history, end),
    ...checkOrder(history.deliveries, keys),
    ...checkRedeliveries(history),
    ...checkParked(history, end, keys),
  ].map((message) => ({ kind: 'group', message: `group ${group}: ${message}` }))
}

/** The key of each event that the group has to deliver, by position. */
type Keys = ReadonlyMap<number, string>

/** Checks that the group delivered only its own events, and moved past none that it still had to deliver. */
function* checkCoverage(history: GroupHistory, end: GroupEnd, keys: Keys): Generator<string> {
  for (const position of positionsOf(history.deliveries.map(({ event }) => event)))
    if (!keys.has(position)) yield `position ${position} was delivered, but is not for the group`
  const skips = history.rejections.filter(({ rejection }) => rejection === 'skip')
  const handled = positionsOf([...history.acknowledgements, ...skips, ...end.parked])
  for (const { position, key, hiddenAfter } of end.wanted)
    if (hiddenAfter === undefined && position <= end.settled && !handled.has(position))
      yield `position ${position} of ${key} is settled, but no consumer has acknowledged or skipped it`
}

/** Checks that no consumer got an event that its node had hidden before the consumer connected. */
function* checkHidden({ deliveries }: GroupHistory, { wanted }: GroupEnd): Generator<string> {
  const hiddenAfter = new Map(wanted.map((event) => [event.position, event.hiddenAfter]))
  for (const { event, consumer, reached = 0 } of deliveries)
    if ((hiddenAfter.get(event.position) ?? Infinity) < reached)
      yield `position ${event.position} was delivered to ${consumer}, but was already hidden when that consumer connected at ${reached}`
}

/** Checks that, within a generation, events with the same key are delivered in order. Ignores redeliveries. */
function* checkOrder(deliveries: readonly GroupDelivery[], keys: Keys): Generator<string> {
  const last = new Map<string, number>()
  const seen = new Set<string>()
  for (const { event, generation } of deliveries) {
    const { position } = event
    const key = `${generation} ${keys.get(position)}`
    if (seen.has(`${generation} ${position}`)) continue
    seen.add(`${generation} ${position}`)
    const before = last.get(key) ?? 0
    if (position < before) yield `position ${position} came after ${before} in generation ${key}`
    last.set(key, position)
  }
}

/** Checks that no event was delivered again after it had been settled. */
function* checkRedeliveries({ deliveries, settled }: GroupHistory): Generator<string> {
  const firstSettled = new Map<number, GroupHistory['settled'][number]>()
  for (const one of settled) if (!firstSettled.has(one.position)) firstSettled.set(one.position, one)
  for (const { event, at, consumer, generation } of deliveries) {
    const before = firstSettled.get(event.position)
    // Skip deliveries from an old generation. A node that was cut off still makes such deliveries, but its consumers'
    // acknowledgements have no effect.
    if (before === undefined || generation < before.generation) continue
    if (before.at < at) yield `position ${event.position} was settled, but was delivered again to ${consumer}`
  }
}

/** Checks that each parked event had a reason to be parked, and that the group counts these events correctly. */
function* checkParked(history: GroupHistory, end: GroupEnd, keys: Keys): Generator<string> {
  const parked = positionsOf(end.parked)
  // Find the first parked event of each key. When a parked event is hidden, it leaves the list of parked events, but
  // the later events with its key stay parked. So also count each hidden event on which a handler started, because it
  // may have been parked.
  const firstParked = new Map<string | undefined, number>()
  for (const { position, key, hiddenAfter } of end.wanted.toReversed())
    if (parked.has(position) || (hiddenAfter !== undefined && history.begun.has(position))) firstParked.set(key, position)
  for (const { position, reason } of end.parked) {
    if (reason !== 'follows' && !history.begun.has(position))
      yield `position ${position} was parked (${reason}), but no handler had received it`
    if (reason === 'follows' && firstParked.get(keys.get(position)) === position)
      yield `position ${position} was parked as a follower, but no earlier event with its key is parked`
  }
  const [before, after] = end.parkedCounts
  if (parked.size > before || parked.size < after)
    yield `it lists ${parked.size} parked events, but counted ${before} before and ${after} after`
  const settled = positionsOf(history.settled)
  const acknowledged = positionsOf(history.acknowledgements)
  const rejected = positionsOf(history.rejections)
  for (const position of parked)
    if (settled.has(position) && acknowledged.has(position) && !rejected.has(position) && !history.unanswered.has(position))
      yield `position ${position} was acknowledged, but is parked`
}

function positionsOf(items: readonly { readonly position: number }[]): Set<number> {
  return new Set(items.map(({ position }) => position))
}

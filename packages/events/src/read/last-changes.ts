/**
 * Walks the log backward and finds the last event of each stream, the newest first. No index has to be kept for this:
 * when the walk first meets a stream, it has found that stream's last event.
 *
 * A list of streams has several pages, and all of them describe the streams as of the same position, `head`. The walk
 * for a later page does not know which streams were on the earlier pages. So for each stream that it finds, the walk
 * checks whether the stream has a later event, up to `head`. If so, the stream was on an earlier page. This check is
 * skipped if all events that the earlier pages covered are in memory. In that case the walk has already seen them,
 * because every walk starts by going through the events in memory.
 */
import type { EventIndex } from '../machine/event-machine.ts'
import type { SlotEvents } from '../machine/slot-builder.ts'
import { eventOf } from '../machine/tail.ts'
import type { SlotRow } from '../read-side/read-side.ts'
import { decodeSlotIndex } from '../read-side/slot-index.ts'
import type { LocatedEvent } from './event-payloads.ts'
import { locateInSlot, withStreamNames, type UnnamedEvent } from './locate-events.ts'

/** How many flushed positions are read in one chunk. Chunks start at `firstChunk` and grow to `lastChunk`. */
const [firstChunk, lastChunk] = [512, 2048]
/** The maximum number of events from memory that are returned together. */
const recentMax = 512

interface LastChangesOptions {
  /** Events after this position are ignored. */
  readonly head: number
  /** Streams whose last event is above this position are left out. */
  readonly through: number
  /**
   * Limits the work of the walk, which ends after this many steps. Reading a flushed position costs one step, and
   * looking up a stream costs `lookupSteps` steps.
   */
  readonly stepsMax: number
}

/**
 * How many steps it costs to look up a stream's name or its next event. Walking over one flushed event costs one step.
 */
const lookupSteps = 8

interface LastChanges {
  /** The last event of each stream that was found, newest first. */
  readonly events: readonly LocatedEvent[]
  /** The position at which the walk continues, or 0 if the walk is finished. */
  readonly next: number
}

export async function* lastChanges(
  { tail, streams, readSide }: Pick<EventIndex, 'tail' | 'streams' | 'readSide'>,
  { head, through, stepsMax }: LastChangesOptions,
): AsyncGenerator<LastChanges, void, undefined> {
  /** The numbers of the streams that the walk has already seen. */
  const seen = new Set<number>()
  const [recent, firstRecent] = [tail.slots(), tail.first]
  yield* recentChanges(recent, head, through, seen)
  const last = Math.min(through, firstRecent - 1)
  const hasGap = last < Math.min(head, firstRecent - 1)
  for (let [next, steps, count] = [last, 0, firstChunk]; next > 0 && steps < stepsMax; count = Math.min(lastChunk, count * 4)) {
    const from = Math.max(1, next - count + 1)
    let found = newestOf(await readSide.slotsHolding(from, next), from, next, seen)
    steps += next - from + 1 + found.length * lookupSteps * (hasGap ? 2 : 1)
    if (hasGap && found.length > 0) {
      // Look up each stream's next event. If there is none, `lastEvents` returns the event that the walk has just
      // found.
      const following = await readSide.lastEvents(
        found.map(({ number, revision }) => ({ streamNumber: number, revisionMax: revision + 1 })),
      )
      found = found.filter(({ position }, at) => following[at]!.position === position || following[at]!.position > head)
    }
    next = from - 1
    yield { events: await withStreamNames(streams, found), next }
  }
}

/**
 * Walks backward over the events in memory, and yields the last event of each stream. If that event is above `through`,
 * it is not yielded, but its stream is still added to `seen`.
 */
function* recentChanges(slots: readonly SlotEvents[], head: number, through: number, seen: Set<number>): Generator<LastChanges> {
  let events: LocatedEvent[] = []
  for (const slot of slots.toReversed()) {
    for (let event = slot.offsets.length - 1; event >= 0; event--) {
      const position = slot.firstPosition + event
      const { number } = slot.streams[event]!
      if (position > head || seen.has(number)) continue
      seen.add(number)
      if (position > through) continue
      events.push(eventOf(slot, event))
      if (events.length < recentMax) continue
      yield { events, next: position - 1 }
      events = []
    }
  }
  const first = slots[0]?.firstPosition
  if (first !== undefined && first <= through) yield { events, next: first - 1 }
}

/** Returns each stream's newest event between the positions `from` and `to`. Skips the streams in `seen`. */
function newestOf(rows: readonly SlotRow[], from: number, to: number, seen: Set<number>): UnnamedEvent[] {
  const found: UnnamedEvent[] = []
  for (const row of rows.toReversed()) {
    const { firstPosition, count } = row
    const index = decodeSlotIndex(row)
    for (let event = Math.min(count - 1, to - firstPosition); event >= 0 && firstPosition + event >= from; event--) {
      const number = index.streamNumbers[event]!
      if (seen.has(number)) continue
      seen.add(number)
      found.push(locateInSlot(row, index, event))
    }
  }
  return found
}

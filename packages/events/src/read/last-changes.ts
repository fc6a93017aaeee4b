/**
 * Walks the log backward and finds the last event of each stream, the newest first. No index has to be kept for this:
 * the first event of a stream that the walk meets is the stream's last one.
 *
 * A list of streams has several pages, and all of them describe the streams as of the same position, `head`. A later
 * page does not know which streams were on the earlier pages. So it looks up whether a stream has a later event, which
 * would have put the stream on an earlier page. No lookup is needed if that event would be in memory.
 */
import type { EventIndex } from '../machine/event-machine.ts'
import type { SlotRecord } from '../machine/slot-builder.ts'
import { eventOf } from '../machine/tail.ts'
import type { SlotRow } from '../read-side/read-side.ts'
import { decodeSlotIndex } from '../read-side/slot-index.ts'
import type { Found } from './event-payloads.ts'

/** How many flushed positions are looked at together: few at first, and then more. */
const [firstChunk, lastChunk] = [512, 2048]
/** The maximum number of events from memory that are returned together. */
const recentMax = 512

export interface LastChangesOptions {
  /** Later events are ignored. */
  readonly head: number
  /** Streams whose last event is above this position are left out. */
  readonly through: number
  /**
   * The walk ends after this many steps. Each flushed position is one step, and looking up a stream counts as
   * `lookupSteps`.
   */
  readonly stepsMax: number
}

/** The cost of looking up the name or the next event of a stream, compared with walking over an event. */
const lookupSteps = 8

export interface LastChanges {
  /** Last events of streams, in descending order. */
  readonly events: readonly Found[]
  /** The walk continues at this position. If it is 0, the walk is over. */
  readonly next: number
}

export async function* lastChanges(
  { tail, streams, readSide }: Pick<EventIndex, 'tail' | 'streams' | 'readSide'>,
  { head, through, stepsMax }: LastChangesOptions,
): AsyncGenerator<LastChanges, void, undefined> {
  /** The numbers of the streams that the walk has met. */
  const met = new Set<number>()
  const [recent, firstRecent] = [tail.slots(), tail.first]
  yield* recentChanges(recent, head, through, met)
  const last = Math.min(through, firstRecent - 1)
  const hasGap = last < Math.min(head, firstRecent - 1)
  for (let [next, steps, count] = [last, 0, firstChunk]; next > 0 && steps < stepsMax; count = Math.min(lastChunk, count * 4)) {
    const from = Math.max(1, next - count + 1)
    let found = newestOf(await readSide.slotsHolding(from, next), from, next, met)
    steps += next - from + 1 + found.length * lookupSteps * (hasGap ? 2 : 1)
    if (hasGap && found.length > 0) {
      // Look up each stream's next event. If there is none, `lastEvents` returns the event that was already found.
      const following = await readSide.lastEvents(
        found.map(({ number, revision }) => ({ streamNumber: number, revisionMax: revision + 1 })),
      )
      found = found.filter(({ position }, at) => following[at]!.position === position || following[at]!.position > head)
    }
    const names = await streams.namesOf(new Set(found.map(({ number }) => number)))
    next = from - 1
    yield { events: found.map(({ number, ...event }) => ({ ...event, stream: names.get(number) ?? '' })), next }
  }
}

/**
 * Walks over the events in memory. Streams whose last event is above `through` are added to `met`, but not returned.
 */
function* recentChanges(slots: readonly SlotRecord[], head: number, through: number, met: Set<number>): Generator<LastChanges> {
  let events: Found[] = []
  for (const slot of slots.toReversed()) {
    for (let event = slot.offsets.length - 1; event >= 0; event--) {
      const position = slot.firstPosition + event
      const { number } = slot.streams[event]!
      if (position > head || met.has(number)) continue
      met.add(number)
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

type Numbered = Omit<Found, 'stream'> & { readonly number: number }

/** Returns the newest event of each stream that the walk has not met yet. */
function newestOf(rows: readonly SlotRow[], from: number, to: number, met: Set<number>): readonly Numbered[] {
  const found: Numbered[] = []
  for (const row of rows.toReversed()) {
    const { slot, firstPosition, count } = row
    const { streamNumbers, revisions, offsets, lengths } = decodeSlotIndex(row)
    for (let event = Math.min(count - 1, to - firstPosition); event >= 0 && firstPosition + event >= from; event--) {
      const number = streamNumbers[event]!
      if (met.has(number)) continue
      met.add(number)
      const [revision, offset, length] = [revisions[event]!, offsets[event]!, lengths[event]!]
      found.push({ number, revision, position: firstPosition + event, slot, offset, length })
    }
  }
  return found
}

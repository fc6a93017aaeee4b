/**
 * Locates flushed events. The read side has one row per slot, whose index (slot-index.ts) gives each event's stream
 * number, revision, and offset in the slot. The name of the stream is looked up afterwards, for many events at once.
 */
import type { EventIndex } from '../machine/event-machine.ts'
import type { SlotRow } from '../read-side/read-side.ts'
import { decodeSlotIndex, type SlotIndex } from '../read-side/slot-index.ts'
import type { LocatedEvent } from './event-payloads.ts'

/** An event whose stream name has not been looked up yet. `number` is the stream's number, and `stream` is empty. */
export type UnnamedEvent = Omit<LocatedEvent, 'stream'> & { readonly number: number; stream: string }

/** Looks up the name of each event's stream, and stores it in the event's `stream` field. */
export async function withStreamNames(streams: EventIndex['streams'], events: UnnamedEvent[]): Promise<LocatedEvent[]> {
  const names = await streams.namesOf(new Set(events.map(({ number }) => number)))
  for (const event of events) event.stream = names.get(event.number) ?? ''
  return events
}

/**
 * Locates the events from position `from` to position `to`, and returns them in ascending order. The search starts at
 * `to` if `backward` is true. It stops once the events exceed `bytesMax`.
 */
export function locateRange(
  rows: readonly SlotRow[],
  { from, to, backward, bytesMax }: { from: number; to: number; backward: boolean; bytesMax: number },
): UnnamedEvent[] {
  const found: UnnamedEvent[] = []
  let bytes = 0
  for (const row of backward ? rows.toReversed() : rows) {
    const index = decodeSlotIndex(row)
    const [low, high] = [Math.max(0, from - row.firstPosition), Math.min(row.count - 1, to - row.firstPosition)]
    for (let at = backward ? high : low; at >= low && at <= high && bytes <= bytesMax; at += backward ? -1 : 1) {
      const event = locateInSlot(row, index, at)
      bytes += event.length
      found.push(event)
    }
    if (bytes > bytesMax) break
  }
  return backward ? found.reverse() : found
}

/** Locates the events at these positions. The rows and the positions must be in ascending order. */
export function locatePositions(rows: readonly SlotRow[], positions: readonly number[]): UnnamedEvent[] {
  const found: UnnamedEvent[] = []
  let next = 0
  for (const row of rows) {
    const index = decodeSlotIndex(row)
    for (; next < positions.length && positions[next]! < row.firstPosition + row.count; next++)
      found.push(locateInSlot(row, index, positions[next]! - row.firstPosition))
  }
  return found
}

/** Locates one event of a slot. `at` is 0 for the slot's first event. */
export function locateInSlot({ slot, firstPosition }: SlotRow, index: SlotIndex, at: number): UnnamedEvent {
  return {
    stream: '',
    number: index.streamNumbers[at]!,
    revision: index.revisions[at]!,
    position: firstPosition + at,
    slot,
    offset: index.offsets[at]!,
    length: index.lengths[at]!,
  }
}

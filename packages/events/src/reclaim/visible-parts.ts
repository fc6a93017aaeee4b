/**
 * Finds the bytes in a range of slots that readers may still need: the records of visible events. The slots are
 * processed in small steps.
 */
import { splitIntoBatches } from '@synod/codec'
import type { KeptSlot, Slot } from '@synod/log'
import type { EventIndex } from '../machine/event-machine.ts'
import { ReadSideError, rebuildHint, type SlotRow } from '../read-side/read-side.ts'
import { decodeSlotIndex, type SlotIndex } from '../read-side/slot-index.ts'
import { isVisible, type Hidden } from '../machine/visibility.ts'

/** The maximum number of slot rows that one step looks at. */
const stepRows = 32
/**
 * A step has at most this many events, unless a single slot has more. The limit keeps steps short: each event may need
 * a lookup of its stream, and the node does nothing else while it processes the results.
 */
const stepEvents = 4096
/**
 * Records that are at most this many bytes apart are kept as one part, including the bytes between them. Neighbouring
 * records of one command are always that close.
 */
const bridgedBytes = 16

export interface VisibleSlots {
  /** The slots that contain at least one visible event. */
  readonly kept: readonly KeptSlot[]
  /** The total sizes of the visible records and of the hidden records. */
  readonly visibleBytes: number
  readonly hiddenBytes: number
  readonly events: number
}

type Index = Pick<EventIndex, 'readSide' | 'postings' | 'streams' | 'visibility'>

/**
 * Yields the visible parts of the slots from `from` to `to` (inclusive), a few slots per step. Each step reports what
 * is visible at the time it runs. Hidden events never become visible again, so a second pass over the same slots never
 * keeps more than the first.
 * @throws ReadSideError `damaged` if a slot's row is missing, because that slot would seem to have no visible events
 */
export async function* visibleParts(index: Index, from: Slot, to: Slot): AsyncIterable<VisibleSlots> {
  const { readSide } = index
  const { flushedPosition } = index.postings
  let lastPosition = 0
  // A gap in the positions means that a row is missing, unless the events in the gap are in slots before `from`.
  const checkJumpTo = async (position: number): Promise<void> => {
    const { slot } = (await readSide.slotsAt([position - 1]))[0]!
    if (slot >= from) throw new ReadSideError('damaged', `the read side does not list slot ${slot}: ${rebuildHint}`)
  }
  for (let next = from; next <= to;) {
    const rows = await readSide.slots(next, to, stepRows)
    for (const { firstPosition, count } of rows) {
      if (firstPosition > lastPosition + 1) await checkJumpTo(firstPosition)
      lastPosition = firstPosition + count - 1
    }
    for (const step of splitIntoBatches(rows, Infinity, stepEvents, ({ count }) => count)) yield await partsOf(index, step)
    if (rows.length < stepRows) break
    next = (rows.at(-1)?.slot ?? to) + 1
  }
  const [following] = await readSide.slots(to + 1, Number.MAX_SAFE_INTEGER, 1)
  const nextPosition = following?.firstPosition ?? flushedPosition + 1
  if (nextPosition > lastPosition + 1) await checkJumpTo(nextPosition)
}

async function partsOf({ streams, visibility }: Index, rows: readonly SlotRow[]): Promise<VisibleSlots> {
  const slots = rows.map((row) => ({ row, index: decodeSlotIndex(row) }))
  const numbers = new Set<number>()
  for (const { index } of slots) for (const number of index.streamNumbers) numbers.add(number)
  const names = await streams.namesOf(numbers)
  const hiddenByName = await visibility.hiddenInNamed(new Set(names.values()))
  const hidden = new Map<number, Hidden>()
  for (const [number, name] of names) {
    const found = hiddenByName.get(name)
    if (found !== undefined) hidden.set(number, found)
  }
  const sum = { visibleBytes: 0, hiddenBytes: 0, events: 0 }
  const kept: KeptSlot[] = []
  for (const { row, index } of slots) {
    const parts = partsOfSlot(row, index, hidden, sum)
    if (parts.length > 0) kept.push({ index: row.slot, parts })
  }
  return { kept, ...sum }
}

function partsOfSlot(
  { firstPosition, count }: SlotRow,
  { streamNumbers, revisions, offsets, lengths }: SlotIndex,
  hidden: ReadonlyMap<number, Hidden>,
  sum: { visibleBytes: number; hiddenBytes: number; events: number },
): KeptSlot['parts'] {
  const parts: { offset: number; length: number }[] = []
  sum.events += count
  for (let event = 0; event < count; event++) {
    const [offset = 0, length = 0] = [offsets[event], lengths[event]]
    // @fault reclaim-drops-what-is-visible
    if (!isVisible(hidden.get(streamNumbers[event] ?? 0), revisions[event] ?? 0, firstPosition + event)) {
      sum.hiddenBytes += length
      continue
    }
    sum.visibleBytes += length
    const last = parts.at(-1)
    if (last !== undefined && offset - last.offset - last.length <= bridgedBytes) last.length = offset + length - last.offset
    else parts.push({ offset, length })
  }
  return parts
}

import type { EventPlace } from '@synod/event-record'
import type { ParkedEvent } from './consumer-groups.ts'
import type { GroupPages } from './group-pages.ts'
import type { GroupView } from './group-state.ts'

interface ParkedPage {
  /** The page only contains events after this position. */
  readonly after: number
  readonly limit: number
  /** The maximum size of the page. The page only exceeds it if its first event alone is larger. */
  readonly bytesMax: number
}

/**
 * Returns parked events in the order of their positions. Leaves out events that retention has hidden since they were
 * parked, because they can no longer be read.
 */
export async function parkedEvents(view: GroupView, pages: GroupPages, page: ParkedPage): Promise<readonly ParkedEvent[]> {
  const found: ParkedEvent[] = []
  let bytes = 0
  const places = [...parkedPlaces(view)].filter(({ position }) => position > page.after).toSorted((a, b) => a.position - b.position)
  for (const { position, partition, attempts, reason } of places) {
    const event = await pages.at(position)
    if (event === undefined) continue
    bytes += event.record.length
    if (found.length > 0 && bytes > page.bytesMax) break
    found.push({ event, partition, attempts, reason })
    if (found.length >= page.limit) break
  }
  return found
}

interface ParkedPlace extends EventPlace, Pick<ParkedEvent, 'partition' | 'attempts' | 'reason'> {}

/**
 * Yields the location (stream, revision and position) and the details of each parked event in the group, in no
 * particular order.
 */
export function* parkedPlaces(view: GroupView): Iterable<ParkedPlace> {
  for (let partition = 0; partition < view.owners.length; partition++) {
    for (const [position, { stream, revision, attempts, reason }] of view.partition(partition).parked)
      yield { stream, revision, position, partition, attempts, reason }
  }
}

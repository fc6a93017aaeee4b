/** Reads the sizes of consumer groups for a scrape. The store may be slow, but a scrape must not be. */
import type { EventStore } from '@synod/events'
import { atMost, systemScheduler } from '@synod/scheduler'

export interface GroupSize {
  readonly group: string
  readonly lag: number
  readonly parked: number
  readonly consumers: number
}

/**
 * The maximum number of groups shown in the metrics. A limit is needed because clients choose the group names, and each
 * name becomes a time series.
 */
const groupsShownMax = 100
const groupsMillisecondsMax = 500

/**
 * Returns the sizes of the first `groupsShownMax` groups, sorted by name. Returns an empty list if the node cannot
 * answer in time.
 */
export async function groupSizes(store: () => EventStore): Promise<readonly GroupSize[]> {
  try {
    const groups = (await atMost(systemScheduler, groupsMillisecondsMax, store().groups.list({ consistency: 'local' }))) ?? []
    return groups.slice(0, groupsShownMax).map(({ group, lag, parked, consumers }) => ({ group, lag, parked, consumers: consumers.length }))
  } catch {
    return [] // a node that is starting, wiped or stopping has no groups to report; other metrics show its state
  }
}

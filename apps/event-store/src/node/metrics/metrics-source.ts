import type { EventStore } from '@synod/events'
import { atMost, systemScheduler } from '@synod/scheduler'
import type { Checkup } from '../http/json/checkup-json.ts'
import type { NodeCounters } from '../open-node.ts'
import type { NodeStatus } from '../node-view.ts'

/** The parts of a node that the metrics get their values from. */
export interface MetricsSource {
  readonly id: string
  readonly cluster: string
  readonly transport: string
  status(): NodeStatus
  /** Undefined until the node's packages are open. */
  counters?(): NodeCounters | undefined
  /** See `NodeFacade`. */
  certificateExpiresAt?(): Date | undefined
  backup?(): Checkup['backup'] | undefined
}

/** The counters of the HTTP server. */
export interface ServerCounters {
  readonly http: Readonly<Record<string, number>>
  /** Counters of client connections. */
  readonly clients: Readonly<Record<string, number>>
  /**
   * The sizes of the consumer groups. They come from the store, but are read together with the counters of the HTTP
   * server, because both are asynchronous.
   */
  readonly groups: readonly GroupSize[]
}

interface AllCounters extends NodeCounters, ServerCounters {}

/** A part of the node that keeps counters. */
export type CounterSource = Exclude<keyof AllCounters, 'peers' | 'groups'>

/** All values for one scrape, taken together. */
export interface Sample {
  readonly source: MetricsSource
  readonly status: NodeStatus
  readonly counters: AllCounters
}

const noCounters: NodeCounters = { log: {}, store: {}, transport: {}, peers: new Map(), machine: {}, events: {} }

export function takeSample(source: MetricsSource, server: ServerCounters): Sample {
  return { source, status: source.status(), counters: { ...(source.counters?.() ?? noCounters), ...server } }
}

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
/** The store may be slow, but a scrape must not be. */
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

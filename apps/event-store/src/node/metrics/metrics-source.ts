import type { Checkup } from '../http/json/checkup-json.ts'
import type { NodeCounters } from '../open-node.ts'
import type { NodeStatus } from '../node-view.ts'
import type { GroupSize } from './group-sizes.ts'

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

import type { Bound } from './ratios.ts'
import type { StoreKey } from './target.ts'

/**
 * A performance goal of the project. It sets a bound on a ratio: one of Synod's figures divided by the same figure for
 * another store in the same run.
 */
export interface Goal extends Bound {
  readonly work: 'append' | 'replay' | 'live'
  /** The number of appends in flight at which the goal applies. Only for append goals. */
  readonly inFlight?: number
  readonly store: StoreKey
  readonly peer: StoreKey
  readonly measure: Measure
}

export type Measure = 'appendsPerSecond' | 'eventsPerSecond' | 'p50Milliseconds' | 'p99Milliseconds'

export const goals: readonly Goal[] = [
  { work: 'append', inFlight: 256, store: 'synod', peer: 'jetstream', measure: 'appendsPerSecond', atLeast: 2 },
  { work: 'append', inFlight: 256, store: 'synod', peer: 'etcd', measure: 'appendsPerSecond', atLeast: 4 },
  { work: 'append', inFlight: 256, store: 'synod-nats', peer: 'jetstream', measure: 'appendsPerSecond', atLeast: 1.2 },
  { work: 'append', inFlight: 1, store: 'synod', peer: 'etcd', measure: 'p50Milliseconds', atMost: 0.6 },
  { work: 'replay', store: 'synod', peer: 'jetstream', measure: 'eventsPerSecond', atLeast: 2 },
  { work: 'live', store: 'synod', peer: 'jetstream', measure: 'p99Milliseconds', atMost: 2 },
]

/** A goal that compares two Synod clusters. It sets a bound on the ratio between their results for one measure. */
export interface ClusterGoal extends Bound {
  readonly inFlight: number
  readonly measure: 'appendsPerSecond' | 'p50Milliseconds'
}

/** These goals limit how much TLS and tokens may slow a cluster down. */
export const securityGoals: readonly ClusterGoal[] = [
  { inFlight: 256, measure: 'appendsPerSecond', atLeast: 0.85 },
  { inFlight: 1, measure: 'p50Milliseconds', atMost: 1.15 },
]

/** A large store must be nearly as fast as an empty one. */
export const growthGoal: ClusterGoal = { inFlight: 256, measure: 'appendsPerSecond', atLeast: 0.9 }

/** A build gets a warning if its append rate is less than this share of an earlier build's rate. */
export const buildShareMin = 0.85

/**
 * Two goals for the rate of conditional appends. `plain` is relative to the rate of plain appends, and `etcd` is
 * relative to etcd's rate of puts under the same load.
 */
export const conditionalGoals = { plain: { atLeast: 0.6 }, etcd: { atLeast: 2 } } as const satisfies Record<string, Bound>

/** A node that is catching up after downtime must apply at least this many events per second. */
export const catchUpEventsPerSecondGoal = 25_000

/** A node's own process must not take more memory than this under full load. */
export const residentBytesGoal = 350 * 2 ** 20

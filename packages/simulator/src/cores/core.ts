import type { ProtocolDefinition } from '@synod/consensus'
import type { LogletFactory } from '@synod/log'
import type { ExploredCore } from '../explorer/explored-core.ts'
import type { TraceRecorder } from '../specification/trace-recorder.ts'
import type { Random } from '../world/random.ts'
import type { Streams } from '../world/streams.ts'

export type CoreOptions = Readonly<Record<string, number | string | boolean>>

/** A consensus core, or a mode of one, as the simulator runs it. */
export interface Core<Name extends string = string> {
  /** The name for `--protocol` and for the results. */
  readonly name: Name
  /** The name of the core's package, as it appears in a cluster's configuration. */
  readonly package: string
  /**
   * True if the nodes' steps are recorded and replayed against the Paxos specification. In that case, the core's
   * factory must wrap the protocol with the recorder.
   */
  readonly isReplayed: boolean
  /**
   * Picks random timeouts and limits for the protocol. The limits are low, so that a run can reach them. Changing how
   * many random numbers this method draws also changes all later random choices for the same seed.
   */
  drawOptions(random: Random): CoreOptions
  /**
   * Imports the package. Outside this method, the core's file in `cores/` must import only types from the package. That
   * file is loaded before faults are planted, and a fault can only be planted in a module that is not loaded yet.
   */
  load(): Promise<CoreFactory>
  /** Undefined if the explorer does not support the core. */
  readonly explored?: ExploredCore<unknown>
}

/** The objects that all nodes of a run share. */
export interface CoreEnvironment {
  readonly recorder: TraceRecorder
  readonly streams: Streams
}

/**
 * Returns the core's `protocol`, or a loglet. If the core has `isReplayed` set, the factory wraps the protocol with
 * `environment.recorder`. The explorer calls the factory without `environment`.
 */
export type CoreFactory = (options: unknown, environment?: CoreEnvironment) => ProtocolDefinition<unknown> | LogletFactory

/** Draws the heartbeat interval and the election timeout. Most seeds keep the defaults. */
export function drawElectionOptions(random: Random): Record<string, number> {
  return random.chance(0.3) ? { heartbeatMs: random.integer(40, 200), electionTimeoutMs: random.integer(600, 1_500) } : {}
}

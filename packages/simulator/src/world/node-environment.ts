import type { Configuration } from '@synod/log'
import type { Agreement } from '../checkers/agreement.ts'
import type { Violation } from '../checkers/violation.ts'
import type { TraceRecorder } from '../specification/trace-recorder.ts'
import type { Archive } from './archive.ts'
import type { Network } from './network.ts'
import type { SeedPlan } from './seed-plan.ts'
import type { SimNode } from './sim-node.ts'
import type { Streams } from './streams.ts'
import type { Tally } from './tally.ts'
import type { Trace } from './trace.ts'
import type { World } from './world.ts'

/** Everything outside a node that the node uses or reports to. */
export interface NodeEnvironment {
  readonly world: World
  readonly plan: SeedPlan
  readonly network: Network
  readonly trace: Trace
  readonly tally: Tally
  readonly agreement: Agreement
  /** Records the steps of the consensus cores, so that they can be checked against the specification. */
  readonly recorder: TraceRecorder
  /** The streams outside the cluster that the `jetstream` loglet reads. */
  readonly streams: Streams
  /** The slots that nodes have reclaimed. */
  readonly archive: Archive
  /** The configuration with which the cluster was founded. */
  readonly configuration: Configuration
  /** The latest configuration that any node has reached, and the one before. */
  readonly latest: { configuration: Configuration; former: Configuration }
  readonly onViolation: (violation: Violation) => void
  /** Called when a process of a node begins to answer requests. */
  readonly onOpened: (node: SimNode) => void
  /** Called when a node becomes a leader. */
  readonly onElected: (node: SimNode) => void
  readonly onDown: (node: SimNode) => void
}

import type { Random } from '@synod/simulator/random'
import type { Cluster } from '../machines/cluster.ts'

export interface Fault {
  readonly name: string
  /** The description of the fault in the help text. */
  readonly does: string
  /** True if the fault needs machines that have their own network and disk. */
  readonly needsIsolation?: true
  /** Whether the fault is possible on this host. Default: true. */
  readonly isPossible?: () => boolean
  /**
   * Injects the fault and reverts it. The cluster may still be recovering when the promise resolves. The recovery time
   * is measured from the moment when this method calls `strike.markStart`.
   */
  run(strike: Strike): Promise<void>
}

interface Strike {
  readonly cluster: Cluster
  readonly random: Random
  readonly markStart: () => void
}

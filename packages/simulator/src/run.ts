import type { Quorums } from '@synod/consensus'
import type { HistoryOperation } from './checkers/history.ts'
import type { Violation } from './checkers/violation.ts'
import type { BoundaryHistory } from './workload/boundary-client.ts'
import type { Client } from './workload/client.ts'
import type { GroupConsumer, WatchedGroup } from './workload/group-consumer.ts'
import type { RetentionHistory } from './workload/retention-client.ts'
import type { Subscriber } from './workload/subscriber.ts'
import type { WorkloadClient } from './workload/workload-client.ts'
import type { Random } from './world/random.ts'
import type { FaultInjector } from './world/fault-injector.ts'
import type { Reconfigurer } from './world/reconfigurer.ts'
import type { SimNode } from './world/sim-node.ts'
import type { NodeEnvironment } from './world/node-environment.ts'

/** The state of a run. */
export interface Run extends NodeEnvironment {
  readonly random: Random
  readonly quorums: Quorums
  readonly nodes: readonly SimNode[]
  /** The nodes of another cluster on the same network. Empty in most seeds. */
  readonly foreignNodes: readonly SimNode[]
  /** The clients that make reads and single-stream appends. They also check whether a node is serving. */
  readonly clients: readonly Client[]
  /** The clients of every kind, apart from the `readers`. */
  readonly allClients: readonly WorkloadClient<unknown>[]
  readonly subscribers: readonly Subscriber[]
  /** The subscribers and the consumers of the group. */
  readonly readers: readonly (Subscriber | GroupConsumer)[]
  /** The consumer group. Undefined if the seed has none. */
  readonly group: WatchedGroup | undefined
  readonly history: HistoryOperation[]
  readonly boundaries: BoundaryHistory
  readonly retention: RetentionHistory
  readonly injector: FaultInjector
  readonly reconfigurer: Reconfigurer
  /** The nodes that clients send their requests to. */
  readonly asked: { nodes: readonly SimNode[] }
  readonly violations: Violation[]
}

/** Returns the average time that a disk of this run needs to read the whole log, if it reads one slot at a time. */
export function logReadMs({ plan, agreement }: Run): number {
  return Math.round(agreement.slots * plan.disk.readMsMean)
}

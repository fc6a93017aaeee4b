/** Starts what a node needs for retention: ticks, and the reclaiming of space. */
import { startReclaiming, startTicking, type EventMachine, type Reclaiming, type Ticking, type Verdict } from '@synod/events'
import type { OrderedLog } from '@synod/log'
import type { NodeId } from '@synod/codec'
import type { SimProcess } from './sim-process.ts'
import type { NodeEnvironment } from './node-environment.ts'

/** The maximum share of its time that a node may spend reclaiming space. */
const workShareMax = 0.5

export interface RetentionJobs {
  readonly ticking?: Ticking
  readonly reclaiming?: Reclaiming
}

export interface RetentionJobsOptions {
  readonly self: NodeId
  readonly nonce: number
  readonly simProcess: SimProcess
  readonly log: OrderedLog<Verdict>
  readonly machine: EventMachine
  readonly wall: () => number
}

/** Makes a node send ticks and reclaim disk space. Does nothing if this seed has no clients that change retention. */
export function startRetentionJobs({ plan, onViolation }: NodeEnvironment, options: RetentionJobsOptions): RetentionJobs {
  if (plan.workload.retentionClients === 0) return {}
  const { self, nonce, simProcess, log, machine, wall } = options
  const { reclaimPassMs, reclaimHiddenShareMin } = plan.retention
  const warn = (message: string): void => onViolation({ kind: 'node', message: `${simProcess.name} warned: ${message}` })
  return {
    ticking: startTicking({
      log,
      machine,
      self,
      nonce,
      voters: () => (log.configuration()?.voters ?? []).map(({ node }) => node),
      now: wall,
      scheduler: simProcess,
    }),
    reclaiming: startReclaiming({ log, machine, passMs: reclaimPassMs, reclaimHiddenShareMin, workShareMax, scheduler: simProcess, warn }),
  }
}

export async function stopRetentionJobs({ ticking, reclaiming }: RetentionJobs): Promise<void> {
  ticking?.stop()
  await reclaiming?.stop()
}

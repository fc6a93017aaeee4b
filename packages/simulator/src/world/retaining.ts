/** Starts what a node needs for retention: ticks, and the reclaiming of space. */
import { startReclaiming, startTicking, type EventMachine, type Reclaiming, type Ticking, type Verdict } from '@synod/events'
import type { OrderedLog } from '@synod/log'
import type { NodeId } from '@synod/codec'
import type { Life } from './life.ts'
import type { Surroundings } from './surroundings.ts'

/** The maximum share of its time that a node may spend reclaiming space. */
const workShareMax = 0.5

export interface Retaining {
  readonly ticking?: Ticking
  readonly reclaiming?: Reclaiming
}

export interface RetainingOptions {
  readonly self: NodeId
  readonly nonce: number
  readonly life: Life
  readonly log: OrderedLog<Verdict>
  readonly machine: EventMachine
  readonly wall: () => number
}

/** Makes a node send ticks and reclaim disk space. Does nothing if this seed has no clients that change retention. */
export function startRetaining({ plan, onViolation }: Surroundings, options: RetainingOptions): Retaining {
  if (plan.workload.retentionClients === 0) return {}
  const { self, nonce, life, log, machine, wall } = options
  const { reclaimPassMs, reclaimDeadShareMin } = plan.retention
  const warn = (message: string): void => onViolation({ kind: 'node', message: `${life.name} warned: ${message}` })
  return {
    ticking: startTicking({
      log,
      machine,
      self,
      nonce,
      voters: () => (log.configuration()?.voters ?? []).map(({ node }) => node),
      now: wall,
      scheduler: life,
    }),
    reclaiming: startReclaiming({ log, machine, passMs: reclaimPassMs, reclaimDeadShareMin, workShareMax, scheduler: life, warn }),
  }
}

export async function stopRetaining({ ticking, reclaiming }: Retaining): Promise<void> {
  ticking?.stop()
  await reclaiming?.stop()
}

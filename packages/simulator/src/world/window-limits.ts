/**
 * The limits that affect the results of commands (the verdicts). Some seeds set them low, so that the run can reach
 * them. They are drawn once per run, not per node, because all nodes of a cluster must have the same limits.
 *
 * The nodes recognise a retried append by its event ids or by its idempotency key. Some seeds make the nodes forget ids
 * quickly, and others make them forget keys quickly. No seed does both. The clients retry an append only if the nodes
 * will still recognise it, by its ids or by its key.
 */
import type { EventMachineLimits } from '@synod/events'
import type { Forgotten } from '../workload/workload-plan.ts'
import type { Random } from './random.ts'

export interface WindowLimits {
  readonly forgets: Forgotten
  readonly machine: Pick<EventMachineLimits, 'idWindow' | 'keysMax' | 'conditionWindow'>
}

/** Limits that are too high for any seed to reach. */
const wide: WindowLimits['machine'] = { idWindow: 1_000_000, keysMax: 100_000, conditionWindow: 65_536 }

export function drawWindowLimits(random: Random): WindowLimits {
  const forgets = random.chance(0.2) ? random.pick(['ids', 'keys'] as const) : 'nothing'
  const few = Math.round(random.logUniform(1, 300))
  return {
    forgets,
    machine: {
      idWindow: forgets === 'ids' ? few : wide.idWindow,
      keysMax: forgets === 'keys' ? few : wide.keysMax,
      conditionWindow: random.chance(0.3) ? Math.round(random.logUniform(1, 200)) : wide.conditionWindow,
    },
  }
}

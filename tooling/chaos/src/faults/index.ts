import { diskFaults } from './disks.ts'
import type { Fault } from './fault.ts'
import { networkFaults } from './networks.ts'
import { operationFaults } from './operations.ts'
import { processFaults } from './processes.ts'

const single: readonly Fault[] = [...processFaults, ...networkFaults, ...diskFaults, ...operationFaults]

/**
 * The faults that can be combined. None of them touches a machine's data, so the cluster must not lose anything even if
 * two of them happen at the same time.
 */
const combined = [...processFaults, ...networkFaults, ...operationFaults.filter(({ name }) => name === 'clock-jump')]

const several: Fault = {
  needsIsolation: true,
  name: 'several',
  does: 'two process, network or clock faults at the same time',
  async run(strike) {
    const [one, other] = strike.random.shuffled(combined)
    await Promise.all([one?.run(strike), other?.run(strike)])
  },
}

export const faults: readonly Fault[] = [...single, several]

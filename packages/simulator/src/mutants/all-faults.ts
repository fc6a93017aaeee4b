import type { PlantedFault } from './planted-fault.ts'
import { readFaults } from './read-faults.ts'

/** The files in the folder `faults`, in the order of the layers. */
const files = [
  'paxos',
  'raft',
  'fast-paxos',
  'jetstream',
  'runtime',
  'log',
  'epochs',
  'forced-end',
  'events',
  'boundaries',
  'reading',
  'groups',
  'retention',
  'snapshots',
  'journal',
  'adapters',
  'doors',
]

/** All faults, except for the canaries. */
export const faults = files.flatMap(readFaults)

/**
 * Canaries are faults that check the harness itself: every kind of killer (seeds, the explorer and tests) must notice
 * them at once. If a canary is not noticed, the results for the other faults mean nothing.
 */
export const canaries = readFaults('canaries')

const byName = new Map([...faults, ...canaries, ...readFaults('without-end')].map((fault) => [fault.name, fault]))

/** Throws a RangeError that lists all names if there is no such fault. */
export function faultNamed(name: string): PlantedFault {
  const fault = byName.get(name)
  if (fault === undefined) throw new RangeError(`there is no planted fault ${name}; choose one of ${[...byName.keys()].join(', ')}`)
  return fault
}

import type { PlantedFault } from './planted-fault.ts'
import { readFaults } from './read-faults.ts'

/** The files in the folder `faults`, ordered by the layer of the product that they change. */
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
  'security',
]

/** All faults in the product. The canaries and the fixtures of single tests are left out. */
export const faults = files.flatMap(readFaults)

/**
 * Canaries are faults that check the harness itself: every way of detecting faults (seeds, the explorer and tests) must
 * notice them immediately. If a canary is not noticed, the results for the other faults mean nothing.
 */
export const canaries = readFaults('canaries')

/** Everything that can be planted, including the canaries and the fixtures. */
export const plantable = [...faults, ...canaries, ...readFaults('fixtures')]

const byName = new Map(plantable.map((fault) => [fault.name, fault]))

/** Returns the fault with this name. If there is none, throws a RangeError that lists all names. */
export function faultNamed(name: string): PlantedFault {
  const fault = byName.get(name)
  if (fault === undefined) throw new RangeError(`there is no planted fault ${name}; choose one of ${[...byName.keys()].join(', ')}`)
  return fault
}

import { defaultStatesMax, type Bounds } from '../explorer/bounds.ts'

const twoRounds: Bounds = {
  core: 'basic',
  nodes: 3,
  proposers: 2,
  ballots: 2,
  rounds: 2,
  values: 2,
  slots: 1,
  crashes: 0,
  splitsSyncAndSend: false,
  hasSmallQuorum: false,
  statesMax: defaultStatesMax,
}
const crash = { proposers: 1, crashes: 1, splitsSyncAndSend: true }

/** The explorations that must detect planted faults, keyed by name. The first two explore Basic Paxos. */
export const explorations: Readonly<Record<string, Bounds>> = {
  'two rounds': twoRounds,
  'two rounds and a crash': { ...twoRounds, ...crash },
  'one leader change': { ...twoRounds, core: 'multi', rounds: 1, values: 1 },
  'one leader change, three candidates': { ...twoRounds, core: 'multi', proposers: 3, rounds: 1 },
  'a leader that crashes': { ...twoRounds, core: 'multi', ...crash },
}

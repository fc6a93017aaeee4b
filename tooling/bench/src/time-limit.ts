import type { BenchPlan } from './bench-plan.ts'

interface PlannedRun {
  readonly isQuick: boolean
  readonly comparesProtocols: boolean
  readonly memoryMilliseconds: number
  /** The rounds that each of two clusters runs if they are compared, as with `--against`. */
  readonly compared: Pick<BenchPlan, 'rounds' | 'roundMilliseconds' | 'loads'>
}

const fullMillisecondsMax = 1_800_000
const quickMillisecondsMax = 300_000
/** Added when protocols are compared, because each round of each protocol starts its own cluster. */
const protocolsMillisecondsMax = 900_000
/** A round can last longer than planned, because it waits for the appends that are still in flight. */
const roundOverrun = 2

/**
 * Returns the time in milliseconds after which a run is considered stuck, not counting the cleanup. The limit grows
 * with `--minutes` and `--rounds`.
 */
export function timeLimit({ isQuick, comparesProtocols, memoryMilliseconds, compared }: PlannedRun): number {
  const roundsOfBothClusters = 2 * compared.rounds * compared.loads.length
  return (
    (isQuick ? quickMillisecondsMax : fullMillisecondsMax) +
    (comparesProtocols ? protocolsMillisecondsMax : 0) +
    memoryMilliseconds +
    roundsOfBothClusters * compared.roundMilliseconds * roundOverrun
  )
}

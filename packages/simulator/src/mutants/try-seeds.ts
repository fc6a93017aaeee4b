import { runPool } from '../command/seed-pool.ts'
import type { SeedReport, SeedTask } from '../command/seed-task.ts'
import type { Mode } from '../cores/index.ts'
import { firstLine, requireSoundFault, TrialError, type Trial } from './trial.ts'

/**
 * Runs the seeds one after another until one ends with a violation. They run in a separate thread, in which the faults
 * in `faultsPlanted` are planted.
 */
export async function trySeeds(seeds: readonly SeedTask[], faultsPlanted: readonly string[]): Promise<Trial> {
  let count = 0
  let found: SeedReport | undefined
  const onReport = (report: SeedReport): void => {
    count++
    if (report.violations.length > 0) found = report
  }
  try {
    await runPool(seeds.values(), { threads: 1, faultsPlanted, onReport, isOver: () => found !== undefined })
  } catch (error) {
    throw new TrialError(String(error), { cause: error })
  }
  const violation = found?.violations[0]
  if (found === undefined || violation === undefined) return { isKilled: false, count, unit: 'seeds', what: '' }
  requireSoundFault(violation.message)
  const { mode, seed } = found
  return { isKilled: true, count, unit: 'seeds', what: `${violation.kind}: ${firstLine(violation.message)}`, seed: { mode, seed } }
}

export function seedsUpTo(mode: Mode, seedsMax: number): SeedTask[] {
  return Array.from({ length: seedsMax }, (_, at) => ({ mode, seed: at + 1 }))
}

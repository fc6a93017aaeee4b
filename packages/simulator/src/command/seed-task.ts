/** Runs one seed in a worker thread, and defines the messages between that thread and its parent. */
import type { Violation } from '../checkers/violation.ts'
import { runSeed, type SeedResult } from '../run-seed.ts'
import type { Mode } from '../cores/index.ts'

export interface SeedTask {
  readonly mode: Mode
  readonly seed: number
  /** True to run the seed twice and compare the traces. Default: false. */
  readonly runsTwice?: boolean
  /** See SeedOptions. Default: false. */
  readonly isShort?: boolean
}

/** In a run of many seeds, one out of this many is run twice. */
export const runTwiceEvery = 100

export interface SeedReport extends Omit<SeedResult, 'turns' | 'replayed' | 'trace' | 'plan'> {
  readonly isShort: boolean
  /** The processor time of the thread. It does not depend on the load of the machine. */
  readonly processorMs: number
  readonly runs: number
}

export async function runTask({ mode, seed, runsTwice = false, isShort = false }: SeedTask): Promise<SeedReport> {
  const before = process.threadCpuUsage()
  const options = { mode, seed, isShort }
  const first = await runSeed(options)
  const violations = [...first.violations]
  let simulatedMs = first.simulatedMs
  if (runsTwice) {
    const second = await runSeed(options)
    simulatedMs += second.simulatedMs
    violations.push(...differences(first, second))
  }
  const { user, system } = process.threadCpuUsage(before)
  const { convergedMs, slots, operations, counts, traceHash } = first
  return {
    mode,
    seed,
    isShort,
    violations,
    simulatedMs,
    processorMs: (user + system) / 1000,
    ...(convergedMs === undefined ? {} : { convergedMs }),
    slots,
    operations,
    counts,
    runs: runsTwice ? 2 : 1,
    traceHash,
  }
}

/** Compares two runs of one seed. */
export function differences(first: SeedResult, second: SeedResult): Violation[] {
  if (second.traceHash === first.traceHash) return []
  return [{ kind: 'determinism', message: `the traces of two runs have the hashes ${first.traceHash} and ${second.traceHash}` }]
}

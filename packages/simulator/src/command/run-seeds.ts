/** Runs seeds of several modes on several threads, without writing files or showing progress. Tests use this. */
import type { Mode } from '../cores/index.ts'
import { add, figuresText, type Figures } from './figures.ts'
import { runPool } from './seed-pool.ts'
import { runTwiceEvery, type SeedReport, type SeedTask } from './seed-task.ts'

export interface RunSeedsOptions {
  readonly modes: readonly Mode[]
  readonly first: number
  /** The number of seeds for each mode. */
  readonly count: number
  readonly threads: number
}

/**
 * One out of this many seeds gets a short run. In the same amount of time, short runs exercise more startups and
 * recoveries than long ones.
 */
const shortEvery = 3

export async function runSeeds(
  options: RunSeedsOptions,
): Promise<{ readonly figures: Figures; readonly failed: readonly SeedReport[]; readonly text: string }> {
  const { threads } = options
  const figures: Figures = {}
  const failed: SeedReport[] = []
  const onReport = (report: SeedReport): void => {
    add(figures, report)
    if (report.violations.length > 0) failed.push(report)
  }
  await runPool(tasks(options), { threads, onReport })
  return { figures, failed, text: figuresText(figures) }
}

function* tasks({ modes, first, count }: RunSeedsOptions): Generator<SeedTask, undefined> {
  for (let seed = first; seed < first + count; seed++) {
    for (const mode of modes) yield { mode, seed, runsTwice: seed % runTwiceEvery === 0, isShort: seed % shortEvery === 0 }
  }
  return undefined
}

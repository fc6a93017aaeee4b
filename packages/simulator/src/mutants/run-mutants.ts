/**
 * Plants each fault and runs its killers, which are the checks that must detect it. Then runs the same killers on the
 * unchanged product. A fault that is not noticed means that the harness has a gap. If a killer reports a problem in the
 * unchanged product, that is a false alarm. Each killer runs in its own thread or process, and `lanes` of them run at
 * the same time.
 */
import type { SeedTask } from '../command/seed-task.ts'
import { boundsText } from '../explorer/bounds.ts'
import { canaries, faultNamed } from './all-faults.ts'
import type { Killer, PlantedFault } from './planted-fault.ts'
import { TrialError, type Trial } from './trial.ts'
import { tryExplorer } from './try-explorer.ts'
import { seedsUpTo, trySeeds } from './try-seeds.ts'
import { tryTests } from './try-tests.ts'

export interface RunMutantsOptions {
  /** The names of the faults to try. The canaries (faults that test the harness itself) are always tried as well. */
  readonly names: readonly string[]
  /** How many killers (checks that must detect a fault) run at the same time. */
  readonly lanes: number
  readonly onTried?: (tried: KillerResult, done: number, total: number) => void
}

/** A killer that was tried on a fault or, if `fault` is undefined, on the unchanged product. */
export interface KillerResult {
  readonly fault?: string
  readonly killer: string
  readonly seconds: number
  /** Undefined if the killer could not be tried. In that case, `error` contains the reason. */
  readonly trial?: Trial
  readonly error?: string
}

export interface MutantsResult {
  /**
   * One result for each killer of each fault. The canaries (faults that test the harness itself) come first, followed
   * by the faults in the order of `names`.
   */
  readonly tried: readonly KillerResult[]
  /** The results for the unchanged product. No killer should report a problem here. */
  readonly unchanged: readonly KillerResult[]
  readonly seconds: number
}

/**
 * On the unchanged product, the explorer stops after this many states to save time. It needs far fewer states to find
 * the planted faults.
 */
const unchangedStatesMax = 100_000
const seedsAtATime = 30

interface Job {
  readonly fault?: string
  readonly killer: string
  readonly run: () => Promise<Trial>
}

export async function runMutants({ names, lanes, onTried = () => {} }: RunMutantsOptions): Promise<MutantsResult> {
  const began = performance.now()
  const faults = [...canaries, ...names.map(faultNamed)]
  let done = 0
  const killers = faults.flatMap((fault) => fault.killers)
  const planted = faults.flatMap((fault) => fault.killers.map((killer) => jobOf(fault, killer)))
  const fixed = [...unchangedTests(killers), ...unchangedBounds(killers)]
  let total = planted.length + fixed.length
  const report = (tried: KillerResult): void => onTried(tried, ++done, total)
  const tried = await runConcurrently(planted, lanes, report)
  const seeds = unchangedSeeds(tried)
  total += seeds.length
  const unchanged = await runConcurrently([...fixed, ...seeds], lanes, report)
  return { tried, unchanged, seconds: (performance.now() - began) / 1000 }
}

/** True if every killer noticed its fault, and none reported a problem in the unchanged product. */
export function isSound({ tried, unchanged }: MutantsResult): boolean {
  return tried.every(({ trial }) => trial?.isKilled === true) && unchanged.every(({ trial }) => trial?.isKilled === false)
}

function killerText(killer: Killer): string {
  if (killer.by === 'seeds') return `simulator, ${killer.mode}`
  if (killer.by === 'test') return `${killer.folder.replace('packages/', '')}/test/${killer.file}: ${killer.test}`
  return `explorer, ${boundsText(killer.bounds)}`
}

function jobOf({ name }: PlantedFault, killer: Killer): Job {
  return { fault: name, killer: killerText(killer), run: () => attempt(killer, [name]) }
}

function attempt(killer: Killer, faultsPlanted: readonly string[]): Promise<Trial> {
  if (killer.by === 'seeds') return trySeeds(seedsUpTo(killer.mode, killer.seedsMax), faultsPlanted)
  if (killer.by === 'explorer') return tryExplorer(killer.bounds, faultsPlanted)
  return tryTests(killer.folder, killer.file, [killer.test], faultsPlanted)
}

/**
 * Returns jobs for the seeds that detected a fault. The jobs run these seeds again on the unchanged product, where they
 * must pass.
 */
function unchangedSeeds(tried: readonly KillerResult[]): Job[] {
  const seeds = new Map<string, SeedTask>()
  for (const { trial } of tried) if (trial?.seed !== undefined) seeds.set(`${trial.seed.mode} ${trial.seed.seed}`, trial.seed)
  const all = [...seeds.values()]
  return Array.from({ length: Math.ceil(all.length / seedsAtATime) }, (_, at) => {
    const some = all.slice(at * seedsAtATime, (at + 1) * seedsAtATime)
    return { killer: `simulator, ${some.length} seeds that noticed a fault`, run: () => trySeeds(some, []) }
  })
}

function unchangedBounds(killers: readonly Killer[]): Job[] {
  const explorers = killers.filter((killer) => killer.by === 'explorer')
  const distinct = new Map(explorers.map((killer) => [JSON.stringify(killer.bounds), killer]))
  return [...distinct.values()].map((killer) => ({
    killer: killerText(killer),
    run: () => tryExplorer({ ...killer.bounds, statesMax: unchangedStatesMax }, []),
  }))
}

/** Returns the jobs that run the killers' tests on the unchanged product, with one job for each test file. */
function unchangedTests(killers: readonly Killer[]): Job[] {
  const tests = killers.filter((killer) => killer.by === 'test')
  return [...Map.groupBy(tests, ({ folder, file }) => `${folder}/test/${file}`)].map(([path, ofFile]) => {
    const { folder, file } = ofFile[0]!
    const titles = [...new Set(ofFile.map(({ test }) => test))]
    return { killer: path.replace('packages/', ''), run: () => tryTests(folder, file, titles, []) }
  })
}

/** Runs the jobs, and returns the results in the same order. */
async function runConcurrently(jobs: readonly Job[], lanes: number, onTried: (tried: KillerResult) => void): Promise<KillerResult[]> {
  const results: KillerResult[] = []
  let next = 0
  const lane = async (): Promise<void> => {
    for (let at = next++; at < jobs.length; at = next++) {
      const tried = await timed(jobs[at]!)
      results[at] = tried
      onTried(tried)
    }
  }
  await Promise.all(Array.from({ length: lanes }, lane))
  return results
}

async function timed({ fault, killer, run }: Job): Promise<KillerResult> {
  const began = performance.now()
  const job = fault === undefined ? { killer } : { fault, killer }
  const seconds = (): number => (performance.now() - began) / 1000
  try {
    const trial = await run()
    return { ...job, trial, seconds: seconds() }
  } catch (error) {
    if (!(error instanceof TrialError)) throw error
    return { ...job, error: error.message, seconds: seconds() }
  }
}

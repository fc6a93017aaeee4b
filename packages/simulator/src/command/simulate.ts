/** Runs many seeds on all CPU cores and shows live progress, or runs one seed and shows its trace. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Violation } from '../checkers/violation.ts'
import { runSeed } from '../run-seed.ts'
import type { Mode } from '../cores/index.ts'
import { traceText } from '../world/trace.ts'
import { add, figuresText } from './figures.ts'
import { runPool } from './seed-pool.ts'
import { differences, runTwiceEvery, type SeedReport, type SeedTask } from './seed-task.ts'
import { codeVersion, readState, writeState, type SeedFailure, type SimulateState } from './state-file.ts'

export interface SimulateOptions {
  readonly modes: readonly Mode[]
  readonly seeds?: number
  readonly seed?: number
  readonly minutes?: number
  readonly from?: number
  readonly threads: number
  /** See SeedOptions. */
  readonly isShort: boolean
  readonly folder: string
  /** The names of the planted faults. They are already planted in this thread. */
  readonly faultsPlanted: readonly string[]
}

const seedsDefault = 200
const progressMs = 1000

/** Runs the simulation. Returns the exit code, which is 1 if a violation was found. */
export async function simulate(options: SimulateOptions): Promise<number> {
  return options.seed === undefined ? runMany(options) : runOne(options, options.seed)
}

async function runOne({ modes, isShort, folder }: SimulateOptions, seed: number): Promise<number> {
  let failed = 0
  for (const mode of modes) {
    const result = await runSeed({ mode, seed, isShort, isTraced: true })
    const violations = [...result.violations, ...differences(result, await runSeed({ mode, seed, isShort }))]
    console.log(
      `${mode} ${seed}: ${(result.simulatedMs / 1000).toFixed(1)} s, ${result.operations} operations, ${result.slots} slots, trace ${result.traceHash}`,
    )
    console.log(JSON.stringify(result.plan, undefined, 1))
    console.log(`  ${writeTrace(folder, mode, seed, traceText(result.trace), violations)}`)
    for (const { kind, message } of violations) console.log(`  ${kind}: ${message}`)
    if (violations.length > 0) failed++
  }
  return failed > 0 ? 1 : 0
}

async function runMany(options: SimulateOptions): Promise<number> {
  const { modes, threads, isShort, folder, minutes, from, faultsPlanted } = options
  const limits = (['from', 'seeds', 'minutes'] as const).flatMap((name) => (options[name] === undefined ? [] : [name, options[name]]))
  const labels = [...modes, ...(isShort ? ['short'] : []), ...faultsPlanted, ...limits]
  const file = join(folder, `${labels.join('-')}.json`)
  const version = codeVersion()
  const known = readState(file, version)
  const state: SimulateState = known ?? { version, next: from ?? 1, done: [], failed: [], figures: {} }
  if (known !== undefined)
    console.log(`Continuing from seed ${known.next}, where the last run was interrupted. To start again, remove ${file}`)
  const wanted = options.seeds ?? (minutes === undefined ? seedsDefault : Infinity)
  const before = Object.values(state.figures).reduce((sum, { seeds }) => sum + seeds, 0)
  const left = Math.max(0, wanted - before)
  const { failed } = state
  const until = minutes === undefined ? Infinity : performance.now() + minutes * 60_000
  const progress = new Progress(wanted, before)
  const isInterrupted = onInterrupt()
  await runPool(tasks(state, options, left), {
    threads,
    faultsPlanted,
    isOver: () => isInterrupted() || performance.now() >= until,
    onReport: (report) => {
      recordSeed(state, modes, report)
      const { mode, seed, violations } = report
      const [first] = violations
      if (first !== undefined) {
        failed.push({ mode, seed, violations })
        progress.print(`${mode} ${seed} ${first.kind}: ${first.message.split('\n')[0]}`)
      }
      if (progress.onSeed(state) || first !== undefined) writeState(file, state)
    },
  })
  progress.end()
  if (isInterrupted()) writeState(file, state)
  else rmSync(file, { force: true })
  for (const report of failed) await replay(report, options)
  console.log(figuresText(state.figures))
  console.log(failed.length === 0 ? 'No violation.' : `${failed.length} seeds failed.`)
  if (isInterrupted()) console.log('Interrupted. Run the same command again to continue.')
  return failed.length > 0 ? 1 : 0
}

/** Runs a failed seed again to get its trace, and says so if the seed passes this time. */
async function replay({ mode, seed, violations }: SeedFailure, { folder, isShort, faultsPlanted }: SimulateOptions): Promise<void> {
  const how = `${isShort ? ' --short' : ''}${faultsPlanted.length === 0 ? '' : ` --fault ${faultsPlanted.join(' ')}`}`
  const command = `pnpm simulate --protocol ${mode} --seed ${seed}${how}   # ${violations.map(({ kind }) => kind).join(', ')}`
  if (violations.some(({ kind }) => kind === 'endless')) return console.log(`${command}; it does not end`)
  const { trace, violations: now } = await runSeed({ mode, seed, isShort, isTraced: true })
  const isDeterminism = violations.every(({ kind }) => kind === 'determinism')
  const again = now.length > 0 || isDeterminism ? '' : '; it no longer fails'
  const file = writeTrace(folder, mode, seed, traceText(trace), violations)
  console.log(`${command}; ${file}${again}`)
}

function writeTrace(folder: string, mode: Mode, seed: number, text: string, violations: readonly Violation[]): string {
  mkdirSync(folder, { recursive: true })
  const file = join(folder, `${mode}-${seed}.trace.txt`)
  writeFileSync(file, text + violations.map(({ kind, message }) => `\n${kind}: ${message}\n`).join(''))
  return file
}

function* tasks(state: SimulateState, { modes, isShort }: SimulateOptions, count: number): Generator<SeedTask, undefined> {
  const done = new Set(state.done)
  let left = count
  for (let seed = state.next; left > 0; seed++) {
    for (const mode of modes) {
      if (left <= 0 || done.has(`${mode}/${seed}`)) continue
      left--
      yield { mode, seed, runsTwice: seed % runTwiceEvery === 0, isShort }
    }
  }
  return undefined
}

function recordSeed(state: SimulateState, modes: readonly Mode[], report: SeedReport): void {
  add(state.figures, report)
  state.done.push(`${report.mode}/${report.seed}`)
  while (modes.every((mode) => state.done.includes(`${mode}/${state.next}`))) {
    const { next } = state
    state.done = state.done.filter((name) => !modes.some((mode) => name === `${mode}/${next}`))
    state.next++
  }
}

/**
 * Handles Ctrl-C. The first press lets the running seeds finish, and the second ends the process. The returned function
 * says whether Ctrl-C was pressed.
 */
function onInterrupt(): () => boolean {
  let isInterrupted = false
  process.once('SIGINT', () => {
    isInterrupted = true
    console.log('\nWaiting for the running seeds. Press Ctrl-C again to stop immediately.')
  })
  return () => isInterrupted
}

class Progress {
  readonly #wanted: number
  readonly #before: number
  readonly #began = performance.now()
  readonly #isLive = process.stdout.isTTY
  #printedAt = -Infinity
  #done = 0

  constructor(wanted: number, before: number) {
    this.#wanted = wanted
    this.#before = before
  }

  /**
   * Counts a finished seed, and shows the progress from time to time. Returns true if it showed the progress, which
   * tells the caller to save the state as well.
   */
  onSeed(state: SimulateState): boolean {
    this.#done++
    const now = performance.now()
    if (now - this.#printedAt < (this.#isLive ? progressMs : progressMs * 15)) return false
    this.#printedAt = now
    const simulated = Object.values(state.figures).reduce((sum, { simulatedMs }) => sum + simulatedMs, 0)
    const total = this.#wanted === Infinity ? '' : ` of ${this.#wanted}`
    this.print(
      `${this.#before + this.#done}${total} seeds, ${(simulated / 3_600_000).toFixed(2)} simulated hours, ${((now - this.#began) / 1000).toFixed(0)} s`,
      true,
    )
    return true
  }

  print(text: string, isTemporary = false): void {
    if (!this.#isLive) console.log(text)
    else process.stdout.write(isTemporary ? `\r\u001b[K${text}` : `\r\u001b[K${text}\n`)
  }

  end(): void {
    if (this.#isLive) process.stdout.write('\r\u001b[K')
  }
}

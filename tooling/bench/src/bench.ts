/**
 * Runs the benchmark. Every store is started once, at the beginning. (Only the `protocols` workload starts a new
 * cluster for each round.) The stores take turns, round by round, so that other activity on the machine affects all of
 * them alike. Stores that are not being measured are idle. Each figure is the median of its rounds.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { appendWork, type AppendFigures } from './append-work.ts'
import { BenchError } from './bench-error.ts'
import type { BenchPlan, Work, WorkOptions } from './bench-plan.ts'
import { compare, type Comparison } from './compare.ts'
import { conditionalWork, type ConditionalFigures } from './conditional-work.ts'
import { eventBytes } from './event-body.ts'
import { liveWork, type LiveFigures } from './live-work.ts'
import { describeMachine, type Machine } from './machine.ts'
import { memoryWork, type MemoryFigures } from './memory-work.ts'
import { processorSeconds } from './processor-time.ts'
import { protocolsWork, type ProtocolFigures } from './protocols-work.ts'
import { replayWork, type ReplayFigures } from './replay-work.ts'
import { startStore, stores, type Missing, type StoreStart } from './stores.ts'
import { protocolStoreKeys, usualStoreKeys, type StoreKey, type Target } from './target.ts'

export interface BenchResult {
  readonly version: 2
  readonly startedAt: string
  readonly machine: Machine
  readonly plan: BenchPlan
  readonly eventBytes: number
  /**
   * The total processor use of all stores while they are idle, in cores. This much capacity is unavailable to the store
   * being measured.
   */
  readonly idleCores?: number
  /** Ordered by load. Within a load, Synod comes first. */
  readonly append: readonly AppendFigures[]
  readonly conditional: readonly ConditionalFigures[]
  readonly replay: readonly ReplayFigures[]
  readonly live: readonly LiveFigures[]
  readonly memory: readonly MemoryFigures[]
  readonly protocols: readonly ProtocolFigures[]
  readonly comparisons: readonly Comparison[]
  /** Stores that could not be measured, and why. */
  readonly missing: readonly Missing[]
}

export interface BenchOptions extends WorkOptions {
  /** The stores to measure. The default depends on the kind of work. */
  readonly stores?: readonly StoreKey[]
  readonly works: readonly Work[]
}

const idleMilliseconds = 1_000

type Figures = Pick<BenchResult, 'idleCores' | 'append' | 'conditional' | 'replay' | 'live' | 'memory' | 'protocols'>

const noFigures: Figures = { append: [], conditional: [], replay: [], live: [], memory: [], protocols: [] }

/**
 * Starts the stores, measures them, and cleans everything up.
 * @throws BenchError, ServerError, or the signal's reason
 */
export async function bench(options: BenchOptions): Promise<BenchResult> {
  const { plan, works, signal } = options
  const startedAt = new Date().toISOString()
  const machine = describeMachine()
  const missing: Missing[] = []
  try {
    const compared = works.some((work) => work !== 'protocols') ? await compareStores(options, missing) : noFigures
    const protocols = works.includes('protocols')
      ? await protocolsWork(startsOf(options.stores ?? protocolStoreKeys), options, missing)
      : []
    const figures = { ...compared, protocols }
    if (Object.values(figures).every((one) => typeof one === 'number' || one.length === 0))
      throw new BenchError(`there is nothing to measure for ${works.join(', ')}: ${missing.map(({ why }) => why).join('; ')}`)
    return { version: 2, startedAt, machine, plan, eventBytes, ...figures, comparisons: compare(figures), missing }
  } catch (error) {
    signal.throwIfAborted() // the signal's reason explains more than the error that it caused
    throw error
  }
}

async function compareStores(options: BenchOptions, missing: Missing[]): Promise<Figures> {
  const { works, stores: wanted = usualStoreKeys } = options
  // Wait for every start, even if one fails, so that all stores that did start are stopped again.
  const starts = await Promise.allSettled(startsOf(wanted).map((store) => startStore(store, options, missing)))
  const running = starts.flatMap((start) => (start.status === 'fulfilled' ? (start.value ?? []) : []))
  try {
    for (const start of starts) if (start.status === 'rejected') throw start.reason
    const targets = running.flatMap((store) => store.targets).filter(({ key }) => wanted.includes(key))
    if (targets.length === 0) return noFigures
    const idleCores = await measureIdle(targets)
    return {
      ...noFigures,
      ...(idleCores !== undefined && { idleCores }),
      append: works.includes('append') ? await appendWork(targets, options) : [],
      conditional: works.includes('conditional') ? await conditionalWork(targets, options) : [],
      replay: works.includes('replay') ? await replayWork(targets, options) : [],
      live: works.includes('live') ? await liveWork(targets, options) : [],
      memory: works.includes('memory') ? await memoryWork(targets, options) : [],
    }
  } finally {
    options.report('stopping')
    await Promise.all(running.map((store) => store.close()))
  }
}

function startsOf(wanted: readonly StoreKey[]): readonly StoreStart[] {
  return stores.filter(({ keys }) => keys.some((key) => wanted.includes(key)))
}

async function measureIdle(targets: readonly Target[]): Promise<number | undefined> {
  const pids = [...new Set(targets.flatMap((target) => target.pids))]
  const [before, startedAt] = [processorSeconds(pids), performance.now()]
  await sleep(idleMilliseconds)
  const after = processorSeconds(pids)
  return before === undefined || after === undefined ? undefined : ((after - before) / (performance.now() - startedAt)) * 1000
}

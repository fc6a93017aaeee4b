/**
 * Compares appends on two clusters. Both clusters are up at the same time, and take turns running a round. They have to
 * take turns because the speed of a shared machine fluctuates over time, often by more than the difference being
 * measured. Each ratio compares two rounds that ran one after the other.
 */
import { loadavg } from 'node:os'
import Table from 'cli-table3'
import type { ClusterGoal } from './goals.ts'
import { describeMachine } from './machine.ts'
import { medianOf } from './median-of.ts'
import { processorSeconds } from './processor-time.ts'
import { isWithin, verdictText } from './ratios.ts'
import { runRound, type Round } from './run-round.ts'
import { startSynodStore, type SynodStoreOptions } from './synod-store.ts'
import type { RunningStore, Target } from './target.ts'

export interface ComparedCluster {
  readonly name: string
  readonly store?: SynodStoreOptions
  /** Runs before the first round. Returns the target to measure. Default: the first target, Synod's client. */
  readonly prepare?: (targets: readonly Target[]) => Promise<Target> | Target
}

export interface CompareClustersOptions {
  /** How many rounds each cluster runs at each load. */
  readonly rounds: number
  readonly roundMilliseconds: number
  readonly warmUpMilliseconds: number
  readonly loads: readonly number[]
  readonly report: (message: string) => void
  readonly signal: AbortSignal
}

interface MeasuredRound extends Round {
  /**
   * The processor time that the nodes use per append, in microseconds. `postgresMicroseconds` is the same for their
   * databases.
   */
  readonly nodeMicroseconds: number
  readonly postgresMicroseconds: number
}

export interface ComparedFigures {
  readonly inFlight: number
  readonly base: readonly MeasuredRound[]
  readonly other: readonly MeasuredRound[]
}

/** Starts both clusters, measures appends, and leaves nothing behind. @throws BenchError, or the signal's reason */
export async function compareClusters(
  clusters: readonly [base: ComparedCluster, other: ComparedCluster],
  { loads, rounds, roundMilliseconds, warmUpMilliseconds, report, signal }: CompareClustersOptions,
): Promise<ComparedFigures[]> {
  const running: RunningStore[] = []
  try {
    const targets: Target[] = []
    for (const { name, store, prepare } of clusters) {
      report(`starting three nodes: ${name}`)
      running.push(await startSynodStore(signal, store))
      const offered = running.at(-1)!.targets
      targets.push((await prepare?.(offered)) ?? offered[0]!)
    }
    const [base, other] = targets
    for (const target of [base!, other!])
      await runRound(target, { inFlight: Math.max(...loads), milliseconds: warmUpMilliseconds, countsMessages: false, signal })
    const figures: ComparedFigures[] = []
    for (const inFlight of loads) {
      const measured = { inFlight, base: [] as MeasuredRound[], other: [] as MeasuredRound[] }
      for (let round = 1; round <= rounds; round++) {
        measured.base.push(await measure(base!, inFlight, roundMilliseconds, signal))
        measured.other.push(await measure(other!, inFlight, roundMilliseconds, signal))
        const rates = [measured.base, measured.other].map(
          (results, at) => `${clusters[at]!.name} ${Math.round(results.at(-1)!.appendsPerSecond)}/s`,
        )
        report(`${inFlight} in flight, round ${round} of ${rounds}: ${rates.join(', ')}`)
      }
      figures.push(measured)
    }
    return figures
  } finally {
    report('stopping')
    await Promise.all(running.map((store) => store.close()))
  }
}

async function measure(target: Target, inFlight: number, milliseconds: number, signal: AbortSignal): Promise<MeasuredRound> {
  const databases = (await target.nodes?.())?.map(({ postgresPid }) => postgresPid) ?? []
  const spent = (): readonly [number, number] => [processorSeconds(target.pids) ?? 0, processorSeconds(databases) ?? 0]
  const [allBefore, postgresBefore] = spent()
  // Do not count messages, because an older build may not report them.
  const round = await runRound(target, { inFlight, milliseconds, countsMessages: false, signal })
  const [all, postgres] = spent()
  const each = (seconds: number): number => (seconds * 1_000_000) / Math.max(1, round.appends)
  const postgresMicroseconds = each(postgres - postgresBefore)
  return { ...round, postgresMicroseconds, nodeMicroseconds: each(all - allBefore) - postgresMicroseconds }
}

const measures = [
  { name: 'appends/s', valueIn: (round: MeasuredRound) => round.appendsPerSecond, digits: 0 },
  { name: 'p50 ms', valueIn: (round: MeasuredRound) => round.p50Milliseconds, digits: 2 },
  { name: 'p99 ms', valueIn: (round: MeasuredRound) => round.p99Milliseconds, digits: 2 },
  { name: 'CPU µs per append, nodes', valueIn: (round: MeasuredRound) => round.nodeMicroseconds, digits: 0 },
  { name: 'CPU µs per append, Postgres', valueIn: (round: MeasuredRound) => round.postgresMicroseconds, digits: 0 },
] as const

/**
 * Formats a ratio. Returns a dash if the divisor was 0. That can happen for the processor time of a short round,
 * because processor time is counted in ticks of 10 ms.
 */
function ratioText(ratio: number): string {
  return Number.isFinite(ratio) ? ratio.toFixed(2) : '–'
}

/**
 * Pairs each round on `other` with the matching round on `base`. Returns the ratios `other / base`, in ascending order.
 */
function ratiosOf({ base, other }: ComparedFigures, valueIn: (round: MeasuredRound) => number): readonly number[] {
  return other.map((round, at) => valueIn(round) / valueIn(base[at]!)).toSorted((one, another) => one - another)
}

/** Returns the median of the ratios `other / base`. Each ratio compares two rounds that ran one after the other. */
export function ratioOf(figures: ComparedFigures, measure: ClusterGoal['measure']): number {
  return medianOf(ratiosOf(figures, (round) => round[measure]))
}

const goalNames = { appendsPerSecond: 'appends/s', p50Milliseconds: 'p50' } as const

export function comparedReport(
  names: readonly [base: string, other: string],
  figures: readonly ComparedFigures[],
  goals: readonly ClusterGoal[] = [],
): string {
  const { cores, processor, syncMilliseconds } = describeMachine()
  const table = new Table({
    head: ['in flight', 'median', ...names, 'ratio: min / median / max'],
    colAligns: ['right', 'left', 'right', 'right', 'left'],
    style: { head: [], border: [], compact: true },
  })
  for (const one of figures) {
    for (const { name, valueIn, digits } of measures) {
      const ratios = ratiosOf(one, valueIn)
      const spread = [ratios[0]!, medianOf(ratios), ratios.at(-1)!].map(ratioText).join(' / ')
      const medians = [one.base, one.other].map((rounds) => medianOf(rounds.map(valueIn)).toFixed(digits))
      table.push([String(one.inFlight), name, ...medians, `× ${spread}`])
    }
  }
  const failures = figures.flatMap(({ base, other }) => [...base, ...other]).reduce((sum, round) => sum + round.failures, 0)
  const verdicts = goals.flatMap((goal) => {
    const measured = figures.find(({ inFlight }) => inFlight === goal.inFlight)
    if (measured === undefined) return []
    const ratio = ratioOf(measured, goal.measure)
    const what = `${goalNames[goal.measure]} with ${goal.inFlight} in flight, ${names[1]} ÷ ${names[0]}`
    return `goal       ${what}: × ${ratio.toFixed(2)} (${verdictText(failures === 0 && isWithin(ratio, goal), goal)})`
  })
  return [
    `machine    ${cores} cores (${processor}), load ${loadavg()[0]!.toFixed(2)}; a write and its fdatasync take ${syncMilliseconds.toFixed(2)} ms`,
    `load       ${figures[0]?.other.length} rounds of each cluster, in turn; three nodes; an answered append is on disk at two of them`,
    ...(failures > 0 ? [`FAILURES   ${failures} appends failed and are not counted`] : []),
    table.toString(),
    ...verdicts,
  ].join('\n')
}

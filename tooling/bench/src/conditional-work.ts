import { medianRound, type AppendFigures } from './append-work.ts'
import type { WorkOptions } from './bench-plan.ts'
import { runRound, type Round } from './run-round.ts'
import type { StoreKey, Target } from './target.ts'

export interface ConditionalFigures {
  readonly store: StoreKey
  readonly name: string
  /** The condition in words, as shown in the results table. */
  readonly condition: string
  readonly inFlight: number
  readonly plain: AppendFigures['median']
  readonly conditional: AppendFigures['median']
  /** The results for etcd's puts under the same load. Absent if etcd is not measured. */
  readonly etcd?: AppendFigures['median']
  readonly rounds: readonly ConditionalRound[]
}

interface ConditionalRound {
  readonly plain: Round
  readonly conditional: Round
  readonly etcd?: Round
}

const inFlight = 64

/**
 * Measures three things in turn, with the same load: appends without a condition, appends with a condition that holds,
 * and etcd's puts. Appends with and without a condition write the same kind of event. Only the first store that
 * supports conditions is measured.
 */
export async function conditionalWork(targets: readonly Target[], { plan, report, signal }: WorkOptions): Promise<ConditionalFigures[]> {
  const target = targets.find((one) => one.conditional !== undefined)
  if (target?.conditional === undefined) return []
  const { key: store, name, conditional: driver } = target
  const peer = targets.find(({ key }) => key === 'etcd')
  const runEach = async (milliseconds: number): Promise<ConditionalRound> => {
    const options = { inFlight, milliseconds, signal }
    return {
      plain: await runRound({ ...target, append: () => driver.append('plain') }, options),
      conditional: await runRound({ ...target, append: () => driver.append('conditional') }, options),
      ...(peer !== undefined && { etcd: await runRound(peer, options) }),
    }
  }
  await runEach(plan.warmUpMilliseconds)
  const rounds: ConditionalRound[] = []
  for (let round = 1; round <= plan.rounds; round++) {
    const measured = await runEach(plan.roundMilliseconds)
    rounds.push(measured)
    const rates = [measured.plain, measured.conditional].map(({ appendsPerSecond }) => `${Math.round(appendsPerSecond)}/s`)
    report(`conditional, round ${round} of ${plan.rounds}: ${name} ${rates[0]} plain, ${rates[1]} with a condition`)
  }
  const medianOfKind = (kind: keyof ConditionalRound): AppendFigures['median'] => medianRound(rounds.flatMap((round) => round[kind] ?? []))
  const medians = { plain: medianOfKind('plain'), conditional: medianOfKind('conditional'), ...(peer && { etcd: medianOfKind('etcd') }) }
  return [{ store, name, condition: driver.condition, inFlight, ...medians, rounds }]
}

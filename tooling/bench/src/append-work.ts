import type { WorkOptions } from './bench-plan.ts'
import { medianOf } from './median-of.ts'
import { runRound, type Round } from './run-round.ts'
import type { StoreKey, Target } from './target.ts'

export interface AppendFigures {
  readonly store: StoreKey
  readonly name: string
  readonly durable: string
  readonly client: string
  readonly inFlight: number
  readonly median: Pick<
    Round,
    'appendsPerSecond' | 'p50Milliseconds' | 'p99Milliseconds' | 'loadCores' | 'storeSecondsPer1000' | 'perAppend'
  >
  readonly rounds: readonly Round[]
}

/** Before each load, every target is warmed up again for this fraction of the warm-up time. */
const warmUpAgainShare = 0.1

/**
 * Warms up every target with the largest load, and then measures one load after another. Within each load, the targets
 * take turns.
 */
export async function appendWork(targets: readonly Target[], options: WorkOptions): Promise<AppendFigures[]> {
  const { plan, report, signal } = options
  for (const target of targets) {
    report(`warming up ${target.name}`)
    await runRound(target, { inFlight: Math.max(...plan.loads), milliseconds: plan.warmUpMilliseconds, signal })
  }
  const figures: AppendFigures[] = []
  for (const inFlight of options.plan.loads) figures.push(...(await runLoad(targets, inFlight, options)))
  return figures
}

async function runLoad(targets: readonly Target[], inFlight: number, { plan, report, signal }: WorkOptions): Promise<AppendFigures[]> {
  const measured = targets.map((target) => ({ target, rounds: [] as Round[] }))
  const warmUpMilliseconds = plan.warmUpMilliseconds * warmUpAgainShare
  for (const target of targets) await runRound(target, { inFlight, milliseconds: warmUpMilliseconds, signal })
  for (let round = 1; round <= plan.rounds; round++) {
    for (const { target, rounds } of measured) {
      const one = await runRound(target, { inFlight, milliseconds: plan.roundMilliseconds, signal })
      rounds.push(one)
      report(`append, ${inFlight} in flight, round ${round} of ${plan.rounds}: ${target.name} ${Math.round(one.appendsPerSecond)}/s`)
    }
  }
  return measured.map(({ target: { key, name, durable, client }, rounds }) => {
    const median = medianRound(rounds)
    return { store: key, name, durable, client, inFlight, median, rounds }
  })
}

export function medianRound(rounds: readonly Round[]): AppendFigures['median'] {
  const storeSeconds = rounds.flatMap(({ storeSecondsPer1000 }) => storeSecondsPer1000 ?? [])
  const perAppend = rounds.flatMap((round) => round.perAppend ?? [])
  return {
    appendsPerSecond: medianOf(rounds.map((round) => round.appendsPerSecond)),
    p50Milliseconds: medianOf(rounds.map((round) => round.p50Milliseconds)),
    p99Milliseconds: medianOf(rounds.map((round) => round.p99Milliseconds)),
    loadCores: medianOf(rounds.map((round) => round.loadCores)),
    ...(storeSeconds.length > 0 && { storeSecondsPer1000: medianOf(storeSeconds) }),
    ...(perAppend.length > 0 && {
      perAppend: {
        messages: medianOf(perAppend.map(({ messages }) => messages)),
        commits: medianOf(perAppend.map(({ commits }) => commits)),
      },
    }),
  }
}

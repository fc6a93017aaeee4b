import type { AppendFigures } from './append-work.ts'
import { goals, type Goal, type Measure } from './goals.ts'
import type { LiveFigures } from './live-work.ts'
import { isWithin, spreadOf, type Bound, type Spread } from './ratios.ts'
import type { ReplayFigures } from './replay-work.ts'
import type { StoreKey } from './target.ts'

/** A figure of Synod divided by the same figure of another store. */
export interface Comparison {
  readonly work: Goal['work']
  readonly inFlight?: number
  readonly store: StoreKey
  readonly peer: StoreKey
  readonly ratios: Readonly<Partial<Record<Measure, number>>>
  readonly spreads: Readonly<Partial<Record<Measure, Spread>>>
  readonly goal?: Bound & { readonly measure: Measure; readonly isMet: boolean }
}

interface Measured {
  readonly store: StoreKey
  readonly inFlight?: number
  readonly median: Readonly<Partial<Record<Measure, number>>>
  readonly rounds: readonly (Measured['median'] & { readonly failures?: number; readonly missing?: number })[]
}

const measures: readonly Measure[] = ['appendsPerSecond', 'eventsPerSecond', 'p50Milliseconds', 'p99Milliseconds']

/**
 * Compares each pair of stores for which a goal is defined. Also compares the first Synod target with every store that
 * is not Synod.
 */
export function compare(figures: {
  readonly append: readonly AppendFigures[]
  readonly replay: readonly ReplayFigures[]
  readonly live: readonly LiveFigures[]
}): Comparison[] {
  const loads = Map.groupBy(figures.append, ({ inFlight }) => inFlight)
  return [
    ...[...loads].flatMap(([inFlight, ofLoad]) => compareWork('append', ofLoad, inFlight)),
    ...compareWork('replay', figures.replay),
    // Leave out the event rate, because it is set by the benchmark rather than achieved by the store.
    ...compareWork(
      'live',
      figures.live.map(({ store, median: { p50Milliseconds, p99Milliseconds }, rounds }) => ({
        store,
        rounds,
        median: { p50Milliseconds, p99Milliseconds },
      })),
    ),
  ]
}

function compareWork(work: Goal['work'], figures: readonly Measured[], inFlight?: number): Comparison[] {
  const own = figures.filter(({ store }) => isSynod(store))
  const peers = figures.filter(({ store }) => !isSynod(store))
  return own.flatMap((measured, index) =>
    peers.flatMap((peer) => {
      const goal = goals.find(
        (one) => one.work === work && one.inFlight === inFlight && one.store === measured.store && one.peer === peer.store,
      )
      return goal === undefined && index > 0 ? [] : [comparison(work, measured, peer, goal)]
    }),
  )
}

function comparison(work: Goal['work'], own: Measured, peer: Measured, goal: Goal | undefined): Comparison {
  const ratios: Partial<Record<Measure, number>> = {}
  const spreads: Partial<Record<Measure, Spread>> = {}
  for (const measure of measures) {
    const [value, other] = [own.median[measure], peer.median[measure]]
    if (value === undefined || other === undefined || other === 0) continue
    ratios[measure] = value / other
    const figuresOf = ({ rounds }: Measured): number[] => rounds.map((round) => round[measure] ?? 0)
    const spread = spreadOf(figuresOf(own), figuresOf(peer))
    if (spread !== undefined) spreads[measure] = spread
  }
  // The figures leave out failed appends and missing events, so a measurement that had any cannot meet a goal.
  const hasFailures = [...own.rounds, ...peer.rounds].some(({ failures = 0, missing = 0 }) => failures + missing > 0)
  return {
    work,
    ...(own.inFlight !== undefined && { inFlight: own.inFlight }),
    store: own.store,
    peer: peer.store,
    ratios,
    spreads,
    ...(goal !== undefined && { goal: judged(goal, hasFailures ? undefined : ratios[goal.measure]) }),
  }
}

function judged(goal: Goal, ratio: number | undefined): NonNullable<Comparison['goal']> {
  const { measure, atLeast, atMost } = goal
  const isMet = ratio !== undefined && isWithin(ratio, goal)
  return { measure, ...(atLeast !== undefined && { atLeast }), ...(atMost !== undefined && { atMost }), isMet }
}

function isSynod(store: StoreKey): boolean {
  return store.startsWith('synod')
}

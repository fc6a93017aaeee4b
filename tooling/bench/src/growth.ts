/**
 * Measures how much slower appends get as a store grows. It compares two workloads: appending to random streams of a
 * large store, and the usual append workload on a store that started empty.
 */
import { compareClusters, comparedReport, type CompareClustersOptions, type ComparedFigures } from './compare-clusters.ts'
import { growthGoal } from './goals.ts'
import { streamsCount, type Target } from './target.ts'
import { whole } from './whole.ts'

export interface GrowthOptions extends Omit<CompareClustersOptions, 'loads'> {
  readonly streams: number
}

/** The growth goal applies to a store with this many streams. */
export const grownStreams = 1_000_000
/** The large store begins with this many events in each stream. */
const eventsPerStream = 10
const names = ['empty', 'large'] as const
const fillInFlight = 256
const reportStreams = 100_000

/** Measures appends to a large store and to one that started empty. @throws BenchError, or the signal's reason */
export function benchGrowth(options: GrowthOptions): Promise<ComparedFigures[]> {
  const large = { name: names[1], prepare: ([client]: readonly Target[]) => fill(client!, options) }
  return compareClusters([{ name: names[0] }, large], { ...options, loads: [growthGoal.inFlight] })
}

export function growthReport(streams: number, figures: readonly ComparedFigures[]): string {
  return [
    `empty      began without events; appends go to ${whole(streamsCount)} streams in turn`,
    `large      began with ${whole(streams * eventsPerStream)} events in ${whole(streams)} streams; appends go to random ones`,
    comparedReport(names, figures, streams < grownStreams ? [] : [growthGoal]),
  ].join('\n')
}

/** Creates the streams, and returns a target that sends each append to a randomly chosen stream. */
async function fill(target: Target, { streams, report, signal }: GrowthOptions): Promise<Target> {
  const appendTo = (stream: number, count: number): Promise<void> => target.appendTo!(`grown-${stream}`, count)
  let next = 0
  const keepFilling = async (): Promise<void> => {
    while (next < streams) {
      signal.throwIfAborted()
      if (next % reportStreams === 0) report(`filling: ${whole(next)} of ${whole(streams)} streams with ${eventsPerStream} events each`)
      await appendTo(next++, eventsPerStream)
    }
  }
  await Promise.all(Array.from({ length: fillInFlight }, keepFilling))
  return { ...target, append: () => appendTo(Math.floor(Math.random() * streams), 1) }
}

/** A metric whose value is read at scrape time, so it costs nothing between scrapes. */
import type { CounterSource, Sample } from './metrics-source.ts'

export type Labels = Readonly<Record<string, string>>

export interface SampledMetric {
  readonly name: string
  readonly help: string
  readonly type: 'counter' | 'gauge'
  readonly labels: readonly string[]
  /** Returns an empty list if the metric has no value yet. */
  readonly read: (sample: Sample) => readonly (readonly [Labels, number])[]
  /**
   * The counters that this metric exposes, as pairs of a part of the node and a counter's name. The catch-all metric
   * `synod_package_number` leaves these counters out.
   */
  readonly shows: readonly (readonly [CounterSource, string])[]
}

/** The factor that converts milliseconds to seconds. */
export const milli = 0.001

export function gauge(name: string, help: string, labels: readonly string[], read: SampledMetric['read']): SampledMetric {
  return { name, help, type: 'gauge', labels, read, shows: [] }
}

export function counter(name: string, help: string, from: CounterSource, counted: string, scale = 1): SampledMetric {
  const read: SampledMetric['read'] = ({ counters }) => {
    const value = counters[from][counted]
    return value === undefined ? [] : unlabelled(value * scale)
  }
  return { name, help, type: 'counter', labels: [], read, shows: [[from, counted]] }
}

export function gaugeOf(name: string, help: string, from: CounterSource, counted: string, scale = 1): SampledMetric {
  return { ...counter(name, help, from, counted, scale), type: 'gauge' }
}

/** Shows several counters as one metric, each under its own value of `label`. Leaves out the counters that are absent. */
export function byLabel(
  label: string,
  shown: readonly (readonly [labelValue: string, from: CounterSource, counted: string])[],
): Pick<SampledMetric, 'labels' | 'read' | 'shows'> {
  return {
    labels: [label],
    read: ({ counters }) =>
      shown.flatMap(([labelValue, from, counted]) => {
        const value = counters[from][counted]
        return value === undefined ? [] : [[{ [label]: labelValue }, value] as const]
      }),
    shows: shown.map(([, from, counted]) => [from, counted]),
  }
}

export function unlabelled(value: number): [Labels, number][] {
  return [[{}, value]]
}

/** A metric whose value is read at scrape time, so it costs nothing between scrapes. */
import type { CounterSource, Sample } from './metrics-source.ts'

export type Labels = Readonly<Record<string, string>>

/** Says where the values of a metric come from. */
export interface MetricValues {
  readonly labels: readonly string[]
  /** Returns an empty list if the metric has no value yet. */
  readonly read: (sample: Sample) => readonly (readonly [Labels, number])[]
  /**
   * The counters that this metric exposes, as pairs of a part of the node and a counter's name. The catch-all metric
   * `synod_package_number` leaves these counters out.
   */
  readonly shows: readonly (readonly [CounterSource, string])[]
}

export interface SampledMetric extends MetricValues {
  readonly name: string
  readonly help: string
  readonly type: 'counter' | 'gauge'
}

/** The factor that converts milliseconds to seconds. */
export const milli = 0.001

export function gauge(name: string, help: string, values: MetricValues): SampledMetric {
  return { name, help, type: 'gauge', ...values }
}

export function counter(name: string, help: string, values: MetricValues): SampledMetric {
  return { name, help, type: 'counter', ...values }
}

/** Shows any number of values, each with its own labels. */
export function labelled(labels: readonly string[], read: MetricValues['read']): MetricValues {
  return { labels, read, shows: [] }
}

/** Shows one value without labels. The metric is absent while `read` returns undefined. */
export function single(read: (sample: Sample) => number | undefined): MetricValues {
  return labelled([], (sample) => {
    const value = read(sample)
    return value === undefined ? [] : [[{}, value]]
  })
}

/** Shows one counter of a part of the node, multiplied by `scale`. */
export function fromCounter(from: CounterSource, counted: string, scale = 1): MetricValues {
  const values = single(({ counters }) => {
    const value = counters[from][counted]
    return value === undefined ? undefined : value * scale
  })
  return { ...values, shows: [[from, counted]] }
}

/** Shows several counters as one metric, each under its own value of `label`. Leaves out the counters that are absent. */
export function byLabel(
  label: string,
  shown: readonly (readonly [labelValue: string, from: CounterSource, counted: string])[],
): MetricValues {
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

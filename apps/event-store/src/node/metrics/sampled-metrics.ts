/**
 * The metrics that are computed at scrape time, instead of being updated as things happen (node-metrics.ts). Most of
 * them show a number that one of the packages keeps. Numbers without a metric of their own appear as
 * `synod_package_number`. Each metrics file imported below has its own section in docs/metrics.md, and a test compares
 * that page with the metrics.
 */
import { clusterMetrics } from './cluster-metrics.ts'
import { heldMetrics } from './held-metrics.ts'
import { logMetrics } from './log-metrics.ts'
import type { CounterSource } from './metrics-source.ts'
import { operationMetrics } from './operation-metrics.ts'
import { gauge, labelled, type SampledMetric } from './sampled-metric.ts'
import { storeMetrics } from './store-metrics.ts'
import { transportMetrics } from './transport-metrics.ts'

const named: readonly SampledMetric[] = [
  ...operationMetrics,
  ...clusterMetrics,
  ...logMetrics,
  ...storeMetrics,
  ...transportMetrics,
  ...heldMetrics,
]

const shown = new Set(named.flatMap(({ shows }) => shows).map(([from, name]) => `${from} ${name}`))

export const sampledMetrics: readonly SampledMetric[] = [
  ...named,
  gauge(
    'synod_package_number',
    'Internal counters of a package that have no metric of their own. Some of them can also decrease.',
    labelled(['package', 'name'], ({ counters }) =>
      (['log', 'store', 'transport', 'machine', 'events', 'http', 'clients'] as const).flatMap((from) =>
        Object.entries(counters[from])
          .filter(([name]) => !isShown(from, name))
          .map(([name, value]) => [{ package: from, name }, value] as const),
      ),
    ),
  ),
]

function isShown(from: CounterSource, name: string): boolean {
  if (from === 'log' && (name.startsWith('dropped_') || name.startsWith('core_'))) return true
  if (from === 'clients' && name.endsWith('Ended')) return true
  if (from === 'transport' && (name.startsWith('dropped') || /^(frames|bytes)(Sent|Received)$/.test(name))) return true
  return shown.has(`${from} ${name}`)
}

/** Metrics of everything that can accumulate in a node, and of the corresponding limits. */
import type { CounterSource } from './metrics-source.ts'
import { byLabel, gauge, type SampledMetric } from './sampled-metric.ts'

/**
 * Something that can accumulate up to a limit. `now` and `max` are the names of two counters in the source `from`: one
 * for the current amount, and one for the limit.
 */
interface BoundedResource {
  /** The value of the metric's `what` label. docs/metrics.md maps each value to a limit in docs/limits.md. */
  readonly what: string
  readonly unit: 'items' | 'bytes'
  readonly from: CounterSource
  readonly now: string
  readonly max: string
}

const boundedResources: readonly BoundedResource[] = [
  { what: 'pending_commands', unit: 'items', from: 'log', now: 'open', max: 'pendingCommandsMax' },
  { what: 'pending_commands', unit: 'bytes', from: 'log', now: 'openBytes', max: 'pendingBytesMax' },
  { what: 'pending_events', unit: 'items', from: 'events', now: 'pendingEvents', max: 'pendingEventsMax' },
  { what: 'waiting_reads', unit: 'items', from: 'log', now: 'readsWaiting', max: 'readsMax' },
  { what: 'unflushed_events', unit: 'items', from: 'machine', now: 'unflushedEvents', max: 'unflushedEventsMax' },
  { what: 'unflushed_events', unit: 'bytes', from: 'machine', now: 'unflushedBytes', max: 'unflushedBytesMax' },
  { what: 'store_writes', unit: 'bytes', from: 'store', now: 'outstanding_bytes', max: 'outstanding_bytes_max' },
  { what: 'reads_for_later', unit: 'items', from: 'events', now: 'waitingReads', max: 'waitingReadsMax' },
  { what: 'groups', unit: 'items', from: 'events', now: 'groups', max: 'groupsMax' },
  { what: 'group_consumers', unit: 'items', from: 'events', now: 'groupConsumers', max: 'groupConsumersMax' },
  { what: 'subscriptions', unit: 'items', from: 'http', now: 'subscriptions', max: 'subscriptionsMax' },
  { what: 'connections', unit: 'items', from: 'http', now: 'connections', max: 'connectionsMax' },
  { what: 'request_bodies', unit: 'bytes', from: 'http', now: 'bodyBytes', max: 'bodyBytesInFlightMax' },
  { what: 'client_sends', unit: 'bytes', from: 'clients', now: 'sendBytes', max: 'sendBytesMax' },
  { what: 'subscription_pages', unit: 'bytes', from: 'events', now: 'pageBytes', max: 'pageBytesMax' },
]

export const heldMetrics: readonly SampledMetric[] = [...boundedMetrics('items'), ...boundedMetrics('bytes')]

function boundedMetrics(unit: 'items' | 'bytes'): SampledMetric[] {
  const resources = boundedResources.filter((resource) => resource.unit === unit)
  return [
    gauge(
      `synod_held_${unit}`,
      `How many ${unit} this node holds or has waiting, by kind.`,
      byLabel(
        'what',
        resources.map(({ what, from, now }) => [what, from, now]),
      ),
    ),
    gauge(
      `synod_held_${unit}_max`,
      `The limit on synod_held_${unit}. docs/limits.md says what happens when it is reached.`,
      byLabel(
        'what',
        resources.map(({ what, from, max }) => [what, from, max]),
      ),
    ),
  ]
}

/** Metrics of what this node does for clients and consumer groups. */
import { counter, fromCounter, gauge, labelled, type MetricValues, type SampledMetric } from './sampled-metric.ts'

export const operationMetrics: readonly SampledMetric[] = [
  gauge('synod_groups', 'Consumer groups in the cluster.', fromCounter('events', 'groups')),
  gauge(
    'synod_group_lag_events',
    'Events from the oldest one that the group has not settled to the end of the log, whether or not they match. This metric and the next two show the first hundred groups by name.',
    byGroup('lag'),
  ),
  gauge(
    'synod_group_parked_events',
    'Parked events of the group. GET /groups/{group}/parked lists them with their reasons.',
    byGroup('parked'),
  ),
  gauge('synod_group_consumers', 'Consumers of the group, at all nodes.', byGroup('consumers')),
  gauge(
    'synod_subscriptions',
    'Open subscriptions at this node, over HTTP and on client connections.',
    fromCounter('http', 'subscriptions'),
  ),
  gauge('synod_client_connections', 'Open client connections (WebSockets) at this node.', fromCounter('clients', 'connections')),
  counter('synod_client_connections_opened_total', 'Client connections opened.', fromCounter('clients', 'opened')),
  counter(
    'synod_client_connections_ended_total',
    'Client connections that this node ended, by reason, such as malformed, silent or stalled.',
    labelled(['why'], ({ counters: { clients } }) =>
      Object.entries(clients)
        .filter(([name]) => name.endsWith('Ended'))
        .map(([name, value]) => [{ why: name.slice(0, -'Ended'.length) }, value]),
    ),
  ),
  counter('synod_client_frames_received_total', 'Frames received from clients.', fromCounter('clients', 'framesIn')),
  counter('synod_client_frames_sent_total', 'Frames sent to clients.', fromCounter('clients', 'framesOut')),
]

function byGroup(name: 'lag' | 'parked' | 'consumers'): MetricValues {
  return labelled(['group'], ({ counters: { groups } }) => groups.map((size) => [{ group: size.group }, size[name]]))
}

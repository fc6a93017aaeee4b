/** Metrics of what this node does for clients and consumer groups. */
import { counter, gauge, gaugeOf, type SampledMetric } from './sampled-metric.ts'

export const operationMetrics: readonly SampledMetric[] = [
  gaugeOf('synod_groups', 'Consumer groups in the cluster.', 'events', 'groups'),
  gauge(
    'synod_group_lag_events',
    'Positions that the group has not settled yet, whether or not their events match. This metric and the next two show the first hundred groups by name.',
    ['group'],
    ofGroups('lag'),
  ),
  gauge(
    'synod_group_parked_events',
    'Parked events of the group. GET /groups/{group}/parked lists them with their reasons.',
    ['group'],
    ofGroups('parked'),
  ),
  gauge('synod_group_consumers', 'Consumers of the group, at all nodes.', ['group'], ofGroups('consumers')),
  gaugeOf('synod_subscriptions', 'Open subscriptions at this node, over HTTP and on client connections.', 'http', 'subscriptions'),
  gaugeOf('synod_client_connections', 'Open client connections (WebSockets) at this node.', 'clients', 'connections'),
  counter('synod_client_connections_opened_total', 'Client connections opened.', 'clients', 'opened'),
  {
    name: 'synod_client_connections_ended_total',
    help: 'Client connections that this node ended, by reason, such as malformed, silent or stalled.',
    type: 'counter',
    labels: ['why'],
    read: ({ counters: { clients } }) =>
      Object.entries(clients)
        .filter(([name]) => name.endsWith('Ended'))
        .map(([name, value]) => [{ why: name.slice(0, -'Ended'.length) }, value]),
    shows: [],
  },
  counter('synod_client_frames_received_total', 'Frames received from clients.', 'clients', 'framesIn'),
  counter('synod_client_frames_sent_total', 'Frames sent to clients.', 'clients', 'framesOut'),
]

function ofGroups(name: 'lag' | 'parked' | 'consumers'): SampledMetric['read'] {
  return ({ counters: { groups } }) => groups.map((size) => [{ group: size.group }, size[name]])
}

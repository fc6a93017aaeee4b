/** Metrics of what the nodes send to each other. */
import type { NodeCounters } from '../open-node.ts'
import { counter, gauge, labelled, type Labels, type MetricValues, type SampledMetric } from './sampled-metric.ts'

export const transportMetrics: readonly SampledMetric[] = [
  gauge('synod_transport_linked', '1 if this node believes that it can send to the peer.', byPeer('linked')),
  gauge(
    'synod_transport_proven',
    '1 if this node can send to the peer, and the peer has proven with a certificate who it is.',
    byPeer('proven'),
  ),
  trafficCounter('synod_transport_frames_sent_total', 'Frames that the transport accepted for sending.', 'framesSent'),
  trafficCounter('synod_transport_frames_received_total', 'Frames received from the peer.', 'framesReceived'),
  trafficCounter('synod_transport_sent_bytes_total', 'Bytes sent to the peer, including those of the transport itself.', 'bytesSent'),
  trafficCounter('synod_transport_received_bytes_total', 'Bytes received from the peer.', 'bytesReceived'),
  counter(
    'synod_transport_frames_dropped_total',
    'Frames that the transport dropped, by reason, such as unreachable or queueFull. If a peer is down, every frame to it is dropped.',
    labelled(['peer', 'reason'], ({ counters: { transport, peers } }) => droppedFrames(transport, peers)),
  ),
  gauge('synod_transport_queue_bytes', 'Bytes waiting to be sent to the peer.', byPeer('queueBytes')),
  gauge(
    'synod_transport_queue_bytes_max',
    'The maximum number of bytes that may wait to be sent. When the queue is full, the newest frames are dropped.',
    byPeer('queueBytesMax'),
  ),
  counter(
    'synod_frames_refused_total',
    'Frames that were received and ignored, by reason: from a stranger, another cluster or an earlier boot, malformed, and others. The reason "transport" means that the transport itself refused a greeting or a message, for example from an unknown sender.',
    labelled(['reason'], ({ counters }) => refusedFrames(counters)),
  ),
]

function trafficCounter(name: string, help: string, counted: string): SampledMetric {
  const values = labelled(['peer'], ({ counters: { transport, peers } }) => {
    if (peers.size > 0) return [...peers].map(([peer, counters]) => [{ peer }, counters[counted] ?? 0])
    const value = transport[counted]
    return value === undefined ? [] : [[{ peer: '' }, value]]
  })
  return counter(name, `${help} peer is empty if the transport does not count by peer.`, values)
}

/**
 * Returns the number of dropped frames for each reason. A transport counts some reasons per peer. For others, such as
 * frames that arrive before anything listens for them, it only has a total.
 */
function droppedFrames(transport: NodeCounters['transport'], peers: NodeCounters['peers']): [Labels, number][] {
  const found: [Labels, number][] = []
  for (const [name, all] of Object.entries(transport)) {
    if (!name.startsWith('dropped')) continue
    const reason = name.charAt('dropped'.length).toLowerCase() + name.slice('dropped'.length + 1)
    let hasPeer = false
    for (const [peer, counters] of peers) {
      const value = counters[name]
      if (value === undefined) continue
      hasPeer = true
      found.push([{ peer, reason }, value])
    }
    if (!hasPeer) found.push([{ peer: '', reason }, all])
  }
  return found
}

function refusedFrames({ log, transport }: NodeCounters): [Labels, number][] {
  // The alert SynodStrangers uses these reasons. Their counts begin at 0, because Prometheus does not count the first
  // value of a series as an increase.
  const counts: Record<string, number> = { stranger: 0, impostor: 0, cluster: 0, doppelganger: 0, misaddressed: 0 }
  for (const [name, count] of Object.entries(log)) if (name.startsWith('dropped_')) counts[name.slice('dropped_'.length)] = count
  // Add the transport's own refusals, because the log never sees those senders and cannot count them. Of the three
  // counters below, the first is from the TCP transport, and the others are from the NATS transport.
  const { strangersRefused = 0, messagesFromStrangers = 0, messagesMisaddressed = 0 } = transport
  counts['transport'] = strangersRefused + messagesFromStrangers + messagesMisaddressed
  return Object.entries(counts).map(([reason, count]) => [{ reason }, count])
}

function byPeer(name: string): MetricValues {
  return labelled(['peer'], ({ counters: { peers } }) =>
    [...peers].flatMap(([peer, counters]) => {
      const value = counters[name]
      return value === undefined ? [] : [[{ peer }, value] as const]
    }),
  )
}

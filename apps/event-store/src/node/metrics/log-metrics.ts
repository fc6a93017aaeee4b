/** Metrics of the log and of consensus. */
import { byLabel, counter, gauge, gaugeOf, unlabelled, type SampledMetric } from './sampled-metric.ts'

export const logMetrics: readonly SampledMetric[] = [
  gauge('synod_decided_slot', 'The highest slot that is known to be decided.', [], ({ status }) => unlabelled(status.decidedSlot)),
  gauge('synod_applied_slot', 'This node has applied all slots up to this one.', [], ({ status }) => unlabelled(status.appliedSlot)),
  gauge('synod_slots_behind', 'Slots that are decided but not yet applied at this node.', [], ({ status }) =>
    unlabelled(Math.max(0, status.decidedSlot - status.appliedSlot)),
  ),
  gauge('synod_position', 'The position of the last event that this node has applied.', [], ({ status }) => unlabelled(status.position)),
  counter('synod_commands_proposed_total', 'Commands that this node proposed to the log.', 'log', 'proposed'),
  counter(
    'synod_commands_offered_again_total',
    'Commands that were offered again, because the leader was lost or because it refused them.',
    'log',
    'offeredAgain',
  ),
  counter('synod_reads_total', 'Linearizable reads that asked a quorum for the length of the log.', 'log', 'reads'),
  counter(
    'synod_read_rounds_total',
    'Rounds in which this node asked a quorum on behalf of linearizable reads, including failed rounds. Many reads share one round.',
    'log',
    'barriers',
  ),
  gaugeOf('synod_idempotency_keys', 'Idempotency keys that are remembered.', 'machine', 'idempotencyKeys'),
  gaugeOf('synod_streams', 'Streams that were ever created, including deleted ones.', 'machine', 'streams'),
  {
    name: 'synod_catch_up_requests_total',
    help: 'Requests for missed slots: sent by this node, served to others, or failed because this node could not read its store.',
    type: 'counter',
    ...byLabel('what', [
      ['sent', 'log', 'fetchesSent'],
      ['served', 'log', 'fetchesServed'],
      ['failed', 'log', 'fetchesFailed'],
    ]),
  },
  counter('synod_catch_up_slots_total', 'Slots that this node had missed and received from its peers.', 'log', 'entriesFetched'),
  {
    name: 'synod_consensus_events_total',
    help: 'Events that the consensus protocol counts under its own names, such as prepare, leading or windowFull. Absent until they happen.',
    type: 'counter',
    labels: ['event'],
    read: ({ counters: { log } }) =>
      Object.entries(log)
        .filter(([name]) => name.startsWith('core_'))
        .map(([name, value]) => [{ event: name.slice('core_'.length) }, value]),
    shows: [],
  },
]

/** Metrics of the log and of consensus. */
import { byLabel, counter, fromCounter, gauge, labelled, single, type SampledMetric } from './sampled-metric.ts'

export const logMetrics: readonly SampledMetric[] = [
  gauge(
    'synod_decided_slot',
    'The highest slot that is known to be decided.',
    single(({ status }) => status.decidedSlot),
  ),
  gauge(
    'synod_applied_slot',
    'This node has applied all slots up to this one.',
    single(({ status }) => status.appliedSlot),
  ),
  gauge(
    'synod_slots_behind',
    'Slots that are decided but not yet applied at this node.',
    single(({ status }) => Math.max(0, status.decidedSlot - status.appliedSlot)),
  ),
  gauge(
    'synod_position',
    'The position of the last event that this node has applied.',
    single(({ status }) => status.position),
  ),
  counter('synod_commands_proposed_total', 'Commands that this node proposed to the log.', fromCounter('log', 'proposed')),
  counter(
    'synod_commands_offered_again_total',
    'Commands that were offered again, for example because the leader was lost or refused them.',
    fromCounter('log', 'offeredAgain'),
  ),
  counter('synod_reads_total', 'Linearizable reads that asked a quorum for the length of the log.', fromCounter('log', 'reads')),
  counter(
    'synod_read_rounds_total',
    'Rounds in which this node asked a quorum on behalf of linearizable reads, including failed rounds. Many reads share one round.',
    fromCounter('log', 'barriers'),
  ),
  gauge('synod_idempotency_keys', 'Idempotency keys that are remembered.', fromCounter('machine', 'idempotencyKeys')),
  gauge('synod_streams', 'Streams that were ever created, including deleted ones.', fromCounter('machine', 'streams')),
  counter(
    'synod_catch_up_requests_total',
    'Requests for missed slots: sent by this node, served to other voters, or failed because this node could not read its store.',
    byLabel('what', [
      ['sent', 'log', 'fetchesSent'],
      ['served', 'log', 'fetchesServed'],
      ['failed', 'log', 'fetchesFailed'],
    ]),
  ),
  counter(
    'synod_catch_up_slots_total',
    'Slots that this node had missed and received from its peers.',
    fromCounter('log', 'entriesFetched'),
  ),
  counter(
    'synod_consensus_events_total',
    'Events that the consensus protocol counts under its own names, such as prepare, leading or windowFull. Absent until they happen.',
    labelled(['event'], ({ counters: { log } }) =>
      Object.entries(log)
        .filter(([name]) => name.startsWith('core_'))
        .map(([name, value]) => [{ event: name.slice('core_'.length) }, value]),
    ),
  ),
]

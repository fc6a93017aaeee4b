/** Metrics of the state of the node, and of the cluster as this node sees it. */
import { version } from '../../version.ts'
import { nodeStates } from '../node-view.ts'
import { counter, fromCounter, gauge, labelled, milli, single, type SampledMetric } from './sampled-metric.ts'

const roles = ['leader', 'follower', 'replica'] as const

export const clusterMetrics: readonly SampledMetric[] = [
  gauge(
    'synod_info',
    'Always 1. The labels describe the node.',
    labelled(['node', 'cluster', 'version', 'protocol', 'mode', 'transport'], ({ source, status: { protocol, mode } }) => [
      [{ node: source.id, cluster: source.cluster, version, protocol, mode, transport: source.transport }, 1],
    ]),
  ),
  gauge(
    'synod_state',
    '1 for the current state of the node (docs/http.md), 0 for the others.',
    labelled(['state'], ({ status }) => nodeStates.map((state) => [{ state }, Number(status.state === state)])),
  ),
  gauge(
    'synod_role',
    '1 for the current role of the node, which is leader, follower or replica, and 0 for the others.',
    labelled(['role'], ({ status }) => roles.map((role) => [{ role }, Number(status.role === role)])),
  ),
  gauge(
    'synod_leader_known',
    '1 if this node knows who the leader is, or if its role is replica.',
    single(({ status }) => Number(status.leader !== null || status.role === 'replica')),
  ),
  gauge(
    'synod_split',
    '1 if this node knows that the log has two branches, otherwise 0.',
    single(({ status }) => Number(status.split !== undefined)),
  ),
  counter('synod_elections_total', 'How often this node became a candidate for leader.', fromCounter('log', 'elections')),
  gauge(
    'synod_epoch',
    'The number of the current configuration. 0 if the node has none.',
    single(({ status }) => status.epoch),
  ),
  gauge(
    'synod_backup_age_seconds',
    'The age of the newest backup, on a node that takes backups on its own.',
    single(({ source }) => source.backup?.()?.ageSeconds),
  ),
  gauge(
    'synod_certificate_expires_seconds',
    'Seconds until the certificate of this node, or that of the authority, expires. Only with tls.',
    single(({ source }) => {
      const expiresAt = source.certificateExpiresAt?.()
      return expiresAt === undefined ? undefined : (expiresAt.getTime() - Date.now()) * milli
    }),
  ),
  gauge(
    'synod_backup_failed',
    '1 if the last backup that this node tried to take failed, otherwise 0. Only on a node that takes backups automatically.',
    single(({ source }) => {
      const backup = source.backup?.()
      return backup === undefined ? undefined : Number(backup.failure !== undefined)
    }),
  ),
  gauge(
    'synod_format',
    'The newest format that the cluster uses. It increases when every voter runs a version of Synod that knows a newer format.',
    labelled(['of'], ({ status }) => Object.entries(status.formats).map(([of, format]) => [{ of }, format])),
  ),
]

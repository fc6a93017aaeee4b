import type { PeerInfo } from '@nats-io/jetstream'
import { expect, test } from 'vitest'
import { isFromCurrentLeader } from '../src/jetstream-stream.ts'

/** Describes a replica in the format that a NATS server reports. */
function replica(name: string, silentMs: number): PeerInfo {
  return { name, active: silentMs * 1_000_000, current: true, offline: false, lag: 0 }
}

test.each([
  ['a server outside a cluster', undefined, 1],
  ['the server of the only replica', { leader: 'a' }, 1],
  ['a leader that has lost one of two replicas', { leader: 'a', replicas: [replica('b', 900), replica('c', 60_000)] }, 3],
])('%s is authoritative for the stream', (_, cluster, replicaCount) => {
  expect(isFromCurrentLeader(cluster, replicaCount)).toBe(true)
})

test.each([
  ['a replica that knows of no leader', { replicas: [replica('a', 1), replica('b', 1), replica('c', 1)] }, 3],
  ['a replica that follows the leader', { leader: 'a', replicas: [replica('a', 1), replica('c', 1)] }, 3],
  ['a leader that is cut off', { leader: 'a', replicas: [replica('b', 4000), replica('c', 4000)] }, 3],
  ['a leader that has never heard from its replicas', { leader: 'a', replicas: [replica('b', 0), replica('c', 0)] }, 3],
  ['a leader that hears from neither of two new replicas', { leader: 'a', replicas: [replica('b', 0), replica('c', 0)] }, 1],
  ['a leader in touch with 1 of 4 replicas', { leader: 'a', replicas: [1, 5000, 5000, 5000].map((ms, at) => replica(`r${at}`, ms)) }, 5],
])('%s is not authoritative for the stream', (_, cluster, replicaCount) => {
  expect(isFromCurrentLeader(cluster, replicaCount)).toBe(false)
})

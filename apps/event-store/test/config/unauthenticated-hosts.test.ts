import { expect, test } from 'vitest'
import { unauthenticatedHosts } from '../../src/config/unprotected-listeners.ts'

test.each([
  ['off', ['10.0.0.1']],
  ['permit', ['10.0.0.1']],
  ['require', []],
] as const)('with tls.mode %s, the operator is warned of %j', (mode, hosts) => {
  const peers = { n1: { address: '10.0.0.1:7001', url: 'http://10.0.0.1:2113' } }
  expect(unauthenticatedHosts({ id: 'n1', peers, tls: { mode }, transport: { package: '@synod/transport-tcp', options: {} } })).toEqual(
    hosts,
  )
})

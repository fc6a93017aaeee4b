import type { NetworkInterfaceInfo } from 'node:os'
import { expect, test } from 'vitest'
import { reachableHosts } from '../../src/supervisor/own-credentials.ts'

function interfacesWith(...addresses: readonly string[]): Record<string, NetworkInterfaceInfo[]> {
  const describe = (address: string): NetworkInterfaceInfo =>
    ({ address, family: address.includes(':') ? 'IPv6' : 'IPv4', internal: address === '127.0.0.1' }) as NetworkInterfaceInfo
  return { any: ['127.0.0.1', ...addresses].map(describe) }
}

test.each([
  ['0.0.0.0', [], ['127.0.0.1']],
  ['0.0.0.0', ['2001:db8::1'], ['127.0.0.1']],
  ['0.0.0.0', ['2001:db8::1', '192.0.2.1'], ['192.0.2.1']],
  ['::', ['fe80::1'], ['127.0.0.1']],
  ['::', ['2001:db8::1', '192.0.2.1'], ['192.0.2.1', '2001:db8::1']],
])('a server that listens on %s on a machine with the addresses %j is reached at %j', (host, addresses, expected) => {
  expect(reachableHosts(host, () => interfacesWith(...addresses))).toEqual(expected)
})

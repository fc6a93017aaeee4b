import { ReadSideError } from '@synod/events'
import { StoreError } from '@synod/log'
import { expect, test } from 'vitest'
import { openCertificates } from '../../src/config/open-certificates.ts'
import { nodeExitCode } from '../../src/node/node-exit-code.ts'

test.each([
  { what: 'a log of a newer build', error: new StoreError('unknown_version', ''), code: 78 },
  { what: 'a read side of a newer build', error: new ReadSideError('unknown_version', ''), code: 78 },
  { what: 'a full disk', error: new StoreError('disk_full', ''), code: 70 },
  { what: 'a read side that has lost flushes', error: new ReadSideError('flushes_lost', ''), code: 70 },
])('$what ends a node with $code', ({ error, code }) => {
  expect(nodeExitCode(error)).toBe(code)
})

// On Linux, reading the beginning of /proc/self/mem always fails with EIO.
test.skipIf(process.platform !== 'linux').each([
  { authority: '/proc/self/mem', code: 1 },
  { authority: '/nowhere/authority.pem', code: 78 },
])('a node that cannot read the certificate $authority ends with $code', ({ authority, code }) => {
  const open = (): unknown => openCertificates({ id: 'n1', cluster: 'c1', tls: { mode: 'require', authority } }, 'node.json', () => {})
  expect(open).toThrow(expect.toSatisfy((error: Error) => nodeExitCode(error) === code))
})

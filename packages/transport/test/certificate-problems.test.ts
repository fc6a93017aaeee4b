import { explainTlsError } from '@synod/transport/tls'
import { expect, test } from 'vitest'

const explain = (fields: object): string | undefined => explainTlsError(Object.assign(new Error('failed'), fields), 'n2')

test('a certificate is blamed if TLS refuses it, but not if the socket fails during the handshake', () => {
  expect(explain({ code: 'CERT_HAS_EXPIRED' })).toMatch(/^its certificate has expired/)
  expect(explain({ code: 'EPIPE', syscall: 'write' })).toBeUndefined()
  expect(explain({ code: 'ETIMEDOUT', syscall: 'read' })).toBeUndefined()
})

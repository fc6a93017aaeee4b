import { explainTlsError } from '@synod/transport/tls'
import { expect, test } from 'vitest'

const explain = (fields: object): string | undefined => explainTlsError(Object.assign(new Error('failed'), fields), 'n2')

test('a certificate is blamed if TLS refuses it, but not if the socket fails during the handshake', () => {
  expect(explain({ code: 'CERT_HAS_EXPIRED' })).toMatch(/^its certificate has expired/)
  expect(explain({ code: 'EPIPE', syscall: 'write' })).toBeUndefined()
  expect(explain({ code: 'ETIMEDOUT', syscall: 'read' })).toBeUndefined()
})

test('a clock is blamed for a certificate that is not valid yet, because a newer certificate would be refused too', () => {
  expect(explain({ code: 'CERT_NOT_YET_VALID' })).toMatch(/^its certificate is not valid yet .*Correct the clock[^.]*$/)
})

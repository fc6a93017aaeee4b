import { X509Certificate } from 'node:crypto'
import { isTrusted } from '@synod/certificates'
import { afterEach, beforeAll, expect, test, vi } from 'vitest'
import { createAuthority, issueCertificate, type IssuedCertificate } from '../src/issue-certificate.ts'

const read = ({ certificate }: IssuedCertificate): X509Certificate => new X509Certificate(certificate)
const issue = (authority: IssuedCertificate, title: string): Promise<IssuedCertificate> =>
  issueCertificate({ authority, title, name: `synod://c/node/${title}`, hosts: [], days: 5 })

let root: IssuedCertificate
let between: IssuedCertificate
let own: IssuedCertificate
beforeAll(async () => {
  root = await createAuthority('c', 10)
  between = await issue(root, 'between')
  own = await issue(between, 'n1')
})
afterEach(() => void vi.useRealTimers())

test('a certificate is trusted if the authority has issued it, as long as both are valid', async () => {
  expect(isTrusted([read(between)], [read(root)])).toBe(true)
  expect(isTrusted([read(between)], [read(await createAuthority('c', 10))])).toBe(false)
  expect(isTrusted([], [read(root)])).toBe(false)
  // A certificate is never issued to outlive its authority, so the test declares that the authority has expired.
  expect(isTrusted([read(between)], [Object.defineProperty(read(root), 'validTo', { value: 'Jan 1 2000' })])).toBe(false)
  vi.useFakeTimers({ now: Date.now() + 6 * 86_400_000 })
  expect(isTrusted([read(between)], [read(root)])).toBe(false)
})

test('a certificate in the middle of a chain must belong to an authority', () => {
  expect(isTrusted([read(own), read(between)], [read(root)])).toBe(false)
  // `synod certificates` creates no intermediate authorities, so the test declares this certificate to be one.
  const authority = Object.defineProperty(read(between), 'ca', { value: true })
  expect(isTrusted([read(own), authority], [read(root)])).toBe(true)
  expect(isTrusted([read(own)], [read(root)])).toBe(false)
})

test('untrusted keys are never used, because the sender of a chain could choose keys that make verification slow', async () => {
  const strangers = await createAuthority('c', 10)
  const [one, other] = [await issue(strangers, 'between'), await issue(strangers, 'between')]
  const chain = [await issue(one, 'n1'), other, one, strangers].map(read)
  for (const certificate of chain) Object.defineProperty(certificate, 'ca', { value: true })
  const trusted = read(root)
  const used = vi.spyOn(X509Certificate.prototype, 'verify')
  expect(isTrusted(chain, [trusted])).toBe(false)
  for (const [key] of used.mock.calls) expect(key.equals(trusted.publicKey)).toBe(true)
  used.mockRestore()
})

test('the intermediate authorities may come in any order, as in TLS', async () => {
  const [upper, lower] = [between, own].map((one) => Object.defineProperty(read(one), 'ca', { value: true }))
  const leaf = read(await issue(own, 'n2'))
  expect(isTrusted([leaf, lower!, upper!], [read(root)])).toBe(true)
  expect(isTrusted([leaf, upper!, lower!], [read(root)])).toBe(true)
})

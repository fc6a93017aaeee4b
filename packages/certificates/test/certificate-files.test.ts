import { createPrivateKey, generateKeyPairSync, webcrypto, X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import { chmodSync, mkdtempSync, readFileSync, renameSync, rmSync, symlinkSync, statSync, writeFileSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect, createServer } from 'node:tls'
import { CertificateError, CertificateFiles, CertificateFolder, clientNameIn } from '@synod/certificates'
import { AuthorityKeyIdentifier, BasicConstraints, Certificate, Extension, ExtKeyUsage, RelativeDistinguishedNames } from 'pkijs'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { issueCertificate, type IssuedCertificate } from '../src/issue-certificate.ts'

const cluster = '5e'.repeat(16)
const dayMilliseconds = 86_400_000
let folder: string
let certificates: CertificateFolder
let warn: (message: string) => void

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'synod-certificates-'))
  certificates = new CertificateFolder({ folder, cluster })
  warn = vi.fn<(message: string) => void>()
  await certificates.createAuthority(100)
  for (const node of ['n1', 'n2']) await certificates.issue(node, 40)
})
afterEach(() => {
  vi.useRealTimers()
  rmSync(folder, { recursive: true, force: true })
})

function open({ node = 'n1', of = 'n1', authority = certificates.authority, url = '' } = {}): CertificateFiles {
  const path = certificates.pathOf(of)
  return new CertificateFiles({ cluster, node, authority, certificate: path, key: path, url, isRequired: true, warn })
}

/** Resolves if TLS trusts a node with these files. Only the chain is checked, not the name. */
async function handshake(files: Pick<CertificateFiles, 'current'>): Promise<void> {
  await using server = createServer(files.current()).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const socket = connect({ ...files.current(), host: '127.0.0.1', port, checkServerIdentity: () => undefined })
  await once(socket, 'secureConnect').finally(() => socket.destroy())
}

/** Returns a changed copy of a certificate. The authority signs the copy. */
async function changed(pem: string, change: (copy: Certificate) => void): Promise<string> {
  const copy = Certificate.fromBER(new X509Certificate(pem).raw)
  change(copy)
  const key = createPrivateKey(readFileSync(certificates.authorityKey)).export({ type: 'pkcs8', format: 'der' })
  await copy.sign(await webcrypto.subtle.importKey('pkcs8', key, { name: 'ECDSA', namedCurve: 'P-256' }, false, ['sign']), 'SHA-256')
  return new X509Certificate(Buffer.from(copy.toSchema(true).toBER())).toString()
}

/** Returns an intermediate authority, which `synod certificates` does not create. */
async function createIntermediate({ cA = true } = {}): Promise<IssuedCertificate> {
  const authority = { certificate: readFileSync(certificates.authority, 'utf8'), key: readFileSync(certificates.authorityKey, 'utf8') }
  const { certificate, key } = await issueCertificate({ authority, title: 'between', name: 'synod://between', hosts: [], days: 50 })
  const constraints = new Extension({ extnID: '2.5.29.19', extnValue: new BasicConstraints({ cA }).toSchema().toBER() })
  return { certificate: await changed(certificate, (copy) => copy.extensions?.splice(0, 1, constraints)), key }
}

test('a node has a certificate with its name, and only the owner can read the keys', () => {
  const files = open()
  expect(files.nameOf('n1')).toBe(`synod://${cluster}/node/n1`)
  expect(files.expiresAt.getTime()).toBeCloseTo(Date.now() + 40 * dayMilliseconds, -5)
  for (const path of [certificates.authorityKey, certificates.pathOf('n1')]) expect(statSync(path).mode & 0o777).toBe(0o600)
})

test('a client cannot use its certificate to pose as a server of the same name', async () => {
  const pem = readFileSync(await certificates.issueToClient('orders', 1), 'utf8')
  const current = () => ({ ca: readFileSync(certificates.authority, 'utf8'), cert: pem, key: pem })
  await expect(handshake({ current })).rejects.toMatchObject({ code: 'INVALID_PURPOSE' })
})

test('a chain is refused if it is longer than the other nodes accept', () => {
  const [own, authority] = [certificates.pathOf('n1'), certificates.authority].map((path) => readFileSync(path, 'utf8'))
  writeFileSync(certificates.pathOf('n1'), own + authority!.repeat(4))
  expect(open).not.toThrow()
  writeFileSync(certificates.pathOf('n1'), own + authority!.repeat(5))
  expect(open).toThrow('more than 5 certificates')
})

test('a renewed file can be read by the same group as before, and by nobody else', async () => {
  const path = certificates.pathOf('n1')
  chmodSync(path, 0o644)
  writeFileSync(`${path}.synod-tmp`, '', { mode: 0o666 })
  await certificates.issue('n1', 40)
  expect(statSync(path).mode & 0o777).toBe(0o640)
})

test('an authority cannot issue certificates without its own key', async () => {
  const other = new CertificateFolder({ folder: join(folder, 'other'), cluster })
  await other.createAuthority(100)
  renameSync(other.authority, certificates.authority)
  await expect(certificates.issue('n1', 40)).rejects.toThrow(/authority-key.pem is not the key of .*authority.pem/)
  rmSync(certificates.authorityKey)
  await expect(certificates.issue('n1', 40)).rejects.toThrow(/authority-key.pem cannot be read \(ENOENT\): copy it back/)
})

test('a certificate does not outlive its authority', async () => {
  await certificates.issue('n1', 1000)
  expect(open().expiresAt.getTime()).toBeCloseTo(Date.now() + 100 * dayMilliseconds, -5)
})

test('an existing authority is not replaced, and the authority of another cluster cannot issue certificates', async () => {
  await expect(certificates.createAuthority(100)).rejects.toThrow(/authority.pem already exists/)
  const other = new CertificateFolder({ folder, cluster: 'ab'.repeat(16) })
  await expect(other.issue('n1', 1)).rejects.toThrow(/authority.pem is the authority of URI:synod:\/\/5e5e/)
})

test('errors refer users to their own authority if they have one, instead of suggesting that they replace it', async () => {
  const root = readFileSync(certificates.authority, 'utf8')
  writeFileSync(certificates.authority, await changed(root, (copy) => copy.extensions?.splice(1, 1)))
  rmSync(certificates.authorityKey)
  await expect(certificates.issue('n1', 1)).rejects.toThrow(/authority.pem is your own authority.*get the certificate from that authority/)
  expect(() => open({ of: 'n2' })).toThrow(/"synod certificates node" or with your own authority/)
})

test('a temporarily inaccessible authority is not replaced', async () => {
  rmSync(certificates.authority)
  symlinkSync(join(folder, 'not-mounted', 'authority.pem'), certificates.authority)
  await expect(certificates.createAuthority(100)).rejects.toThrow(/authority.pem already exists/)
})

test('files that cannot be used are refused, and the error names them and a remedy', async () => {
  const other = new CertificateFolder({ folder: join(folder, 'other'), cluster })
  await other.createAuthority(1)
  expect(() => open({ of: 'n2' })).toThrow(
    /node-n2.pem does not belong to n1: its certificate names synod:.*n2 instead of synod:.*n1. To correct it, make a new one/,
  )
  expect(() => open({ of: 'n3' })).toThrow(/node-n3.pem cannot be used \(ENOENT\)/)
  expect(() => open({ authority: other.authority })).toThrow(/node-n1.pem was not issued by the authority in .*other/)
  expect(() => open({ authority: certificates.authorityKey })).toThrow(/authority-key.pem has no certificate/)
  writeFileSync(certificates.pathOf('n1'), readFileSync(certificates.authority, 'utf8') + readFileSync(certificates.pathOf('n2'), 'utf8'))
  expect(() => open()).toThrow(/is not the key of the first certificate in .*put the node's certificate first/)
  vi.useFakeTimers({ now: Date.now() + 41 * dayMilliseconds, toFake: ['Date'] })
  expect(() => open({ node: 'n2', of: 'n2' })).toThrow(CertificateError)
  expect(() => open({ node: 'n2', of: 'n2' })).toThrow(/expired on 20/)
})

test('renewed files are used within a second, and damaged ones leave the previous certificate in use', async () => {
  const files = open()
  const former = files.current()
  expect(files.current()).toBe(former)
  writeFileSync(certificates.pathOf('n1'), 'half a fi')
  await vi.waitFor(() => {
    expect(files.current()).toBe(former)
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringMatching(/has no certificate.*the previous certificate stays in use/))
  }, 3000)
  await certificates.issue('n1', 60)
  await vi.waitFor(() => expect(files.current().cert).toBe(readFileSync(certificates.pathOf('n1'), 'utf8')), 3000)
  expect(files.expiresAt.getTime()).toBeCloseTo(Date.now() + 60 * dayMilliseconds, -5)
})

test('a file that ends in the middle of its last certificate is not used', () => {
  const own = readFileSync(certificates.pathOf('n1'), 'utf8')
  writeFileSync(certificates.pathOf('n1'), own + readFileSync(certificates.authority, 'utf8').slice(0, 300))
  expect(() => open()).toThrow(/node-n1.pem cannot be used .*: correct the file/)
})

// On Linux, reading the beginning of this file always fails with EIO.
test.skipIf(process.platform !== 'linux')('a system error is not blamed on the file or its permissions', () => {
  expect(() => open({ authority: '/proc/self/mem' })).toThrow(/cannot be used \(EIO\): EIO: i\/o error, read$/)
})

test('a certificate is valid for the hosts of its node', async () => {
  await certificates.issue('n1', 1, ['db.example', '10.0.0.1', 'fe80::7:0:1'])
  const certificate = new X509Certificate(readFileSync(certificates.pathOf('n1')))
  expect(certificate.checkHost('db.example')).toBe('db.example')
  for (const address of ['10.0.0.1', 'fe80::7:0:1']) expect(certificate.checkIP(address)).toBe(address)
  expect(certificate.checkIP('10.0.0.2')).toBeUndefined()
})

test('certificates have the extensions that a strict verifier requires, such as that of Python 3.13', () => {
  const [authority, node] = [certificates.authority, certificates.pathOf('n1')].map((path) => {
    const { extensions = [] } = Certificate.fromBER(new X509Certificate(readFileSync(path)).raw)
    return new Map(extensions.map(({ extnID, extnValue }) => [extnID, Buffer.from(extnValue.getValue())]))
  })
  const [subjectKeyId, keyUsage, authorityKeyId] = ['2.5.29.14', '2.5.29.15', '2.5.29.35']
  // The key usage is a bit string in which only keyCertSign is set.
  expect(authority!.get(keyUsage)?.toString('hex')).toBe('03020204')
  const { keyIdentifier } = AuthorityKeyIdentifier.fromBER(node!.get(authorityKeyId)!)
  // The first two bytes of the extension are its type and its length.
  expect(Buffer.from(keyIdentifier!.getValue())).toEqual(authority!.get(subjectKeyId)?.subarray(2))
})

test('an older authority without a key identifier still issues certificates', async () => {
  const root = readFileSync(certificates.authority, 'utf8')
  writeFileSync(certificates.authority, await changed(root, (copy) => copy.extensions?.splice(2)))
  await certificates.issue('n1', 40)
  await expect(handshake(open())).resolves.toBeUndefined()
})

test.each(['orders', "Ann's shop", 'a, "b" \\ é/%41 (c)*!~'])('the certificate of the client %j names that client', async (client) => {
  const { subjectAltName } = new X509Certificate(readFileSync(await certificates.issueToClient(client, 1)))
  expect(clientNameIn(subjectAltName, cluster)).toBe(client)
})

test.each(['100%', '%ff'])('a certificate names no client if its name is not correctly percent-encoded: %j', (name) => {
  expect(clientNameIn(`URI:synod://${cluster}/client/${name}`, cluster)).toBeUndefined()
})

test('clients with long names get their own files, although a file name has at most 255 bytes', async () => {
  const clients = ['я'.repeat(64), `${'я'.repeat(63)}ю`, '𠀀'.repeat(64), 'я'.repeat(40)]
  const paths = await Promise.all(clients.map((client) => certificates.issueToClient(client, 1)))
  expect(paths.map((path) => clientNameIn(new X509Certificate(readFileSync(path)).subjectAltName, cluster))).toEqual(clients)
})

test('a certificate can be valid after 2049', async () => {
  const later = new CertificateFolder({ folder: join(folder, 'later'), cluster })
  vi.useFakeTimers({ now: new Date('2049-12-30T12:00:00.500Z'), toFake: ['Date'] })
  await later.createAuthority(10)
  await later.issue('n1', 5)
  const ends = [later.authority, later.pathOf('n1')].map((path) => new X509Certificate(readFileSync(path)).validTo)
  expect(ends).toEqual(['Jan  9 12:00:00 2050 GMT', 'Jan  4 12:00:00 2050 GMT'])
})

test('an expired authority issues no certificates', async () => {
  vi.useFakeTimers({ now: Date.now() + 101 * dayMilliseconds, toFake: ['Date'] })
  await expect(certificates.issue('n1', 40)).rejects.toThrow(/authority.pem expired on 20.*replace the authority/)
})

test('a certificate that is bundled with its issuer must still chain to the authority', async () => {
  const between = await createIntermediate()
  const own = await issueCertificate({ authority: between, title: 'n1', name: `synod://${cluster}/node/n1`, hosts: [], days: 40 })
  writeFileSync(certificates.pathOf('n1'), own.certificate + between.certificate + own.key)
  expect(open().expiresAt.getTime()).toBeCloseTo(Date.now() + 40 * dayMilliseconds, -5)
  const other = new CertificateFolder({ folder: join(folder, 'other'), cluster })
  await other.createAuthority(100)
  expect(() => open({ authority: other.authority })).toThrow(/node-n1.pem was not issued by the authority in .*other/)
})

test('an intermediate authority is refused without CA:TRUE, because peers would refuse it', async () => {
  const between = await createIntermediate({ cA: false })
  const own = await issueCertificate({ authority: between, title: 'n1', name: `synod://${cluster}/node/n1`, hosts: [], days: 40 })
  writeFileSync(certificates.pathOf('n1'), own.certificate + between.certificate + own.key)
  expect(() => open()).toThrow(/node-n1.pem.*CA:TRUE/)
})

test('an intermediate authority is refused without its root, because TLS would accept no certificate', async () => {
  const root = readFileSync(certificates.authority, 'utf8')
  const between = await createIntermediate()
  const own = await issueCertificate({ authority: between, title: 'n1', name: `synod://${cluster}/node/n1`, hosts: [], days: 40 })
  writeFileSync(certificates.pathOf('n1'), own.certificate + own.key)
  writeFileSync(certificates.authority, between.certificate)
  expect(() => open()).toThrow(/authority.pem must contain the root/)
  writeFileSync(certificates.authority, root)
  expect(() => open()).toThrow(/intermediate authorities must follow the certificate in .*node-n1.pem/)
  writeFileSync(certificates.authority, between.certificate + root)
  expect(open().expiresAt.getTime()).toBeCloseTo(Date.now() + 40 * dayMilliseconds, -5)
})

test.each<[string, (copy: Certificate) => void]>([
  ['has expired', (copy) => (copy.notAfter.value = new Date(copy.notBefore.value.getTime() + 1000))],
  ['was issued by an unknown authority', (copy) => (copy.issuer = new RelativeDistinguishedNames())],
])('an authority is accepted even if the file begins with another certificate for its key that %s', async (_, change) => {
  const root = readFileSync(certificates.authority, 'utf8')
  writeFileSync(certificates.authority, (await changed(root, change)) + root)
  expect(open().expiresAt.getTime()).toBeCloseTo(Date.now() + 40 * dayMilliseconds, -5)
  await expect(handshake(open())).resolves.toBeUndefined()
})

test.each(['db.example', '10.0.0.1', '::1'])('a renewed certificate is not used if it has lost the host %s of the URL', async (host) => {
  vi.useFakeTimers({ toFake: ['performance'] })
  const files = open({ url: `https://${host.includes(':') ? `[${host}]` : host}:2113` })
  const isUsed = async (hosts: readonly string[]): Promise<boolean> => {
    await certificates.issue('n1', 40, hosts)
    vi.advanceTimersByTime(2000)
    return files.current().cert === readFileSync(certificates.pathOf('n1'), 'utf8')
  }
  // Behind a proxy, the certificate may never have had the host.
  expect(await isUsed([])).toBe(true)
  expect(await isUsed([host])).toBe(true)
  expect(await isUsed(['localhost'])).toBe(false)
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining(`does not name the host ${host}`))
})

test.each<[string, () => unknown]>([
  ['has expired', () => vi.advanceTimersByTime(41 * dayMilliseconds)],
  [
    'is from an authority that was removed',
    () => {
      rmSync(certificates.authority)
      return certificates.createAuthority(100)
    },
  ],
])('a renewed certificate without the host of the URL is used if the previous one %s', async (_, invalidate) => {
  vi.useFakeTimers({ toFake: ['performance', 'Date'] })
  await certificates.issue('n1', 40, ['db.example'])
  const files = open({ url: 'https://db.example' })
  await invalidate()
  await certificates.issue('n1', 40)
  vi.advanceTimersByTime(2000)
  expect(files.current().cert).toBe(readFileSync(certificates.pathOf('n1'), 'utf8'))
})

test('a renewed certificate is not used before it is valid', async () => {
  const files = open()
  const former = files.current()
  vi.useFakeTimers({ now: Date.now() + dayMilliseconds, toFake: ['Date'] })
  await certificates.issue('n1', 60)
  vi.useRealTimers()
  await vi.waitFor(() => {
    expect(files.current()).toBe(former)
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringMatching(/is not valid before .*the previous certificate stays in use/))
  }, 10_000)
  vi.useFakeTimers({ now: Date.now() + dayMilliseconds, toFake: ['Date'] })
  await vi.waitFor(() => expect(files.current()).not.toBe(former), 10_000)
})

test('a renewed certificate is not used before its issuer is valid', async () => {
  const files = open()
  const former = files.current()
  vi.useFakeTimers({ now: Date.now() + dayMilliseconds, toFake: ['Date'] })
  const between = await createIntermediate()
  vi.useRealTimers()
  const own = await issueCertificate({ authority: between, title: 'n1', name: `synod://${cluster}/node/n1`, hosts: [], days: 40 })
  writeFileSync(certificates.pathOf('n1'), own.certificate + between.certificate + own.key)
  await vi.waitFor(() => {
    expect(files.current()).toBe(former)
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('is not valid before'))
  }, 10_000)
})

test('a certificate with extended key usages must be for both servers and clients, because peers would refuse it', async () => {
  const own = readFileSync(certificates.pathOf('n1'), 'utf8')
  const key = createPrivateKey(own).export({ type: 'pkcs8', format: 'pem' }).toString()
  const openWith = async (...keyPurposes: string[]): Promise<CertificateFiles> => {
    const usages = new Extension({ extnID: '2.5.29.37', extnValue: new ExtKeyUsage({ keyPurposes }).toSchema().toBER() })
    writeFileSync(certificates.pathOf('n1'), (await changed(own, (copy) => copy.extensions?.push(usages))) + key)
    return open()
  }
  const [server, client] = ['1.3.6.1.5.5.7.3.1', '1.3.6.1.5.5.7.3.2']
  for (const usage of [server, client]) await expect(openWith(usage)).rejects.toThrow(/node-n1.pem.*serverAuth and clientAuth/)
  await expect(handshake(await openWith(server, client))).resolves.toBeUndefined()
})

test('an encrypted key is refused with the command that decrypts it', () => {
  const own = readFileSync(certificates.pathOf('n1'), 'utf8')
  for (const type of ['pkcs8', 'sec1'] as const) {
    const key = createPrivateKey(own).export({ type, format: 'pem', cipher: 'aes-256-cbc', passphrase: 'secret' })
    writeFileSync(certificates.pathOf('n1'), new X509Certificate(own).toString() + key.toString())
    expect(() => open()).toThrow(/node-n1.pem has an encrypted key.*openssl pkey/)
  }
})

test('a key of an unsupported type is refused, and the error lists the supported types', () => {
  const own = new X509Certificate(readFileSync(certificates.pathOf('n1'))).toString()
  for (const { privateKey } of [generateKeyPairSync('ec', { namedCurve: 'secp256k1' }), generateKeyPairSync('ed448')]) {
    writeFileSync(certificates.pathOf('n1'), own + privateKey.export({ type: 'pkcs8', format: 'pem' }).toString())
    expect(() => open()).toThrow(/node-n1.pem has a key of the type (secp256k1|ed448), .*P-256/)
  }
})

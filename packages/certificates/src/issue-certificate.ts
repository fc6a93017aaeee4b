/** Issues certificates. Each cluster has an authority of its own, which signs the certificates of its nodes. */
import { createPrivateKey, KeyObject, randomBytes, webcrypto, X509Certificate } from 'node:crypto'
import { isIP } from 'node:net'
import { BitString, Integer, OctetString, Utf8String } from 'asn1js'
import {
  AttributeTypeAndValue,
  AuthorityKeyIdentifier,
  BasicConstraints,
  Certificate,
  Extension,
  ExtKeyUsage,
  GeneralName,
  GeneralNames,
  RelativeDistinguishedNames,
  Time,
} from 'pkijs'
import { authorityName, clientAuth } from './names.ts'

/** A certificate and its private key, both as PEM. */
export interface IssuedCertificate {
  readonly certificate: string
  readonly key: string
}

export interface CertificateRequest {
  readonly authority: IssuedCertificate
  /**
   * The certificate's common name (CN), which is meant for people to read. X.509 allows up to 64 characters, but this
   * limit is not checked here.
   */
  readonly title: string
  /** The URI that identifies the holder of the certificate. */
  readonly name: string
  /** Host names and IP addresses at which clients reach the node. */
  readonly hosts: readonly string[]
  /** How long the certificate is valid. It never expires later than the authority's certificate. */
  readonly days: number
  /**
   * Restricts the certificate to client authentication. Otherwise, its holder could pose as a server, because TLS would
   * accept the common name as a host name.
   */
  readonly isClientOnly?: boolean
}

interface Contents extends Pick<CertificateRequest, 'title' | 'name' | 'hosts' | 'isClientOnly'> {
  readonly issuer: RelativeDistinguishedNames
  readonly signer: webcrypto.CryptoKey
  readonly isAuthority: boolean
  /** The identifier of the signer's key, if the issuer's certificate has one. */
  readonly signerId?: OctetString | undefined
  readonly until: Date
}

const algorithm = { name: 'ECDSA', namedCurve: 'P-256' }
const dayMilliseconds = 86_400_000
/** Certificates are backdated by an hour, because the clocks of the nodes may differ. */
const backdateMilliseconds = 3_600_000
/** The X.509 identifiers for the common name, six extensions, and three kinds of alternative name. */
const commonName = '2.5.4.3'
const subjectKeyId = '2.5.29.14'
const keyUsage = '2.5.29.15'
const alternativeNames = '2.5.29.17'
const basicConstraints = '2.5.29.19'
const authorityKeyId = '2.5.29.35'
const extendedKeyUsage = '2.5.29.37'
const dnsName = 2
const uri = 6
const ipAddress = 7
/** The key usage of an authority. Only the bit keyCertSign is set. */
const signsCertificates = new BitString({ valueHex: Uint8Array.of(0b100), unusedBits: 2 })

/** Creates the authority of a cluster, with a self-signed certificate. */
export async function createAuthority(cluster: string, days: number): Promise<IssuedCertificate> {
  const keys = await createKeys()
  // The random suffix gives each authority of a cluster a different title (common name). Without it, a node that trusts
  // two authorities would confuse them.
  const title = `Synod cluster ${cluster} ${randomBytes(4).toString('hex')}`
  return issue(keys, {
    title,
    name: authorityName(cluster),
    hosts: [],
    issuer: distinguishedName(title),
    signer: keys.privateKey,
    isAuthority: true,
    until: inDays(days),
  })
}

export async function issueCertificate({ authority, days, ...holder }: CertificateRequest): Promise<IssuedCertificate> {
  const issuer = new X509Certificate(authority.certificate)
  const { subject, extensions } = Certificate.fromBER(issuer.raw)
  const key = createPrivateKey(authority.key).export({ type: 'pkcs8', format: 'der' })
  return issue(await createKeys(), {
    ...holder,
    issuer: subject,
    signerId: extensions?.find(({ extnID }) => extnID === subjectKeyId)?.parsedValue as OctetString | undefined,
    signer: await webcrypto.subtle.importKey('pkcs8', key, algorithm, false, ['sign']),
    isAuthority: false,
    until: new Date(Math.min(inDays(days).getTime(), Date.parse(issuer.validTo))),
  })
}

async function issue(
  keys: webcrypto.CryptoKeyPair,
  { title, name, hosts, issuer, signer, signerId, isAuthority, isClientOnly, until }: Contents,
): Promise<IssuedCertificate> {
  const certificate = new Certificate({
    version: 2, // means X.509 v3
    serialNumber: new Integer({ valueHex: serialNumber() }),
    issuer,
    subject: distinguishedName(title),
  })
  certificate.notBefore = timeOf(new Date(Date.now() - backdateMilliseconds))
  certificate.notAfter = timeOf(until)
  await certificate.subjectPublicKeyInfo.importKey(keys.publicKey)
  const names = [new GeneralName({ type: uri, value: name }), ...hosts.map(hostName)]
  certificate.extensions = [
    extension(basicConstraints, new BasicConstraints({ cA: isAuthority }).toSchema(), { critical: true }),
    extension(alternativeNames, new GeneralNames({ names }).toSchema()),
    ...(isClientOnly === true ? [extension(extendedKeyUsage, new ExtKeyUsage({ keyPurposes: [clientAuth] }).toSchema())] : []),
    // Strict verifiers, such as that of Python 3.13, refuse certificates without the following extensions.
    extension(subjectKeyId, new OctetString({ valueHex: await certificate.getKeyHash() })),
    ...(signerId === undefined ? [] : [extension(authorityKeyId, new AuthorityKeyIdentifier({ keyIdentifier: signerId }).toSchema())]),
    ...(isAuthority ? [extension(keyUsage, signsCertificates, { critical: true })] : []),
  ]
  await certificate.sign(signer, 'SHA-256')
  return {
    certificate: new X509Certificate(Buffer.from(certificate.toSchema(true).toBER())).toString(),
    key: KeyObject.from(keys.privateKey).export({ type: 'pkcs8', format: 'pem' }).toString(),
  }
}

function createKeys(): Promise<webcrypto.CryptoKeyPair> {
  return webcrypto.subtle.generateKey(algorithm, true, ['sign', 'verify'])
}

/** Returns a random serial number. X.509 requires it to be positive and to have no leading zeros. */
function serialNumber(): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(randomBytes(16))
  bytes[0] = (bytes[0]! & 0x3f) | 0x40
  return bytes
}

function inDays(days: number): Date {
  return new Date(Date.now() + days * dayMilliseconds)
}

/** X.509 writes the year with two digits (type 0) until 2049, and with four after that. Seconds must be whole. */
function timeOf(date: Date): Time {
  return new Time({ type: date.getUTCFullYear() < 2050 ? 0 : 1, value: new Date(Math.floor(date.getTime() / 1000) * 1000) })
}

function distinguishedName(text: string): RelativeDistinguishedNames {
  const value = new Utf8String({ value: text })
  return new RelativeDistinguishedNames({ typesAndValues: [new AttributeTypeAndValue({ type: commonName, value })] })
}

function extension(extnID: string, value: { toBER(): ArrayBuffer }, { critical = false } = {}): Extension {
  return new Extension({ extnID, critical, extnValue: value.toBER() })
}

function hostName(host: string): GeneralName {
  return isIP(host) === 0
    ? new GeneralName({ type: dnsName, value: host })
    : new GeneralName({ type: ipAddress, value: new OctetString({ valueHex: addressBytes(host) }) })
}

function addressBytes(address: string): Uint8Array<ArrayBuffer> {
  if (isIP(address) === 4) return Uint8Array.from(address.split('.'), Number)
  // `URL` normalises an IPv6 address to hexadecimal groups. The result has at most one `::`, which stands for omitted
  // zeros.
  const [start = '', end] = new URL(`http://[${address}]`).hostname.slice(1, -1).split('::')
  const groupsOf = (part = ''): number[] => (part === '' ? [] : part.split(':').map((group) => Number.parseInt(group, 16)))
  const [first, last] = [groupsOf(start), groupsOf(end)]
  const groups = [...first, ...Array.from({ length: 8 - first.length - last.length }, () => 0), ...last]
  return Uint8Array.from(groups.flatMap((group) => [group >> 8, group & 0xff]))
}

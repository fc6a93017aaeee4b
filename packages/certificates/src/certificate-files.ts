/**
 * The certificate of this node, its private key, and the certificate of the cluster's authority, as files. The files
 * are read again while the node runs, so that the certificates can be renewed. If the new files cannot be used, the
 * previous ones stay in use, and a warning tells the operator.
 */
import { createPrivateKey, X509Certificate } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { isIP } from 'node:net'
import { createSecureContext } from 'node:tls'
import type { NodeId } from '@synod/codec'
import { WarningThrottle, type Certificates, type Credentials } from '@synod/transport'
import { nameProblem } from '@synod/transport/tls'
import { chainMax, isTrusted, parseCertificates, pathToAuthority, usableAuthorities } from './certificate-chains.ts'
import { CertificateError } from './certificate-error.ts'
import { clientAuth, nodeName, serverAuth } from './names.ts'
import { keyType, signatureAlgorithm } from './signature-algorithm.ts'

export interface CertificateFilesOptions {
  readonly cluster: string
  readonly node: NodeId
  /** The paths of PEM files. The certificate and its key may be in the same file. */
  readonly authority: string
  readonly certificate: string
  readonly key: string
  /** The node's URL, if it serves HTTPS with this certificate. A renewal must not drop the host of this URL. */
  readonly url?: string | undefined
  readonly isRequired: boolean
  readonly warn: (message: string) => void
}

interface ValidCertificates extends Certificates {
  /** The complete text of the files. Unlike `files.ca`, the inherited field `ca` leaves out unusable authorities. */
  readonly files: Certificates
  readonly startsAt: Date
  readonly expiresAt: Date
}

/** The minimum time between two reads of the files. */
const readMilliseconds = 1_000
/** A node needs both usages, because it accepts and opens connections. */
const neededUsages = [serverAuth, clientAuth]
const renewalAdvice = 'make a new one with "synod certificates node" or with your own authority'
/**
 * Maps a system error code to advice for the operator. Codes that are not listed get no advice, because they may have
 * nothing to do with the file. For example, the process may have too many open files.
 */
const advice: Readonly<Record<string, string>> = {
  ENOENT: 'create it with "synod certificates"',
  EACCES: 'correct its permissions',
  EISDIR: 'replace this folder with the file',
}

export class CertificateFiles implements Credentials {
  readonly isRequired: boolean
  readonly #options: CertificateFilesOptions
  readonly #throttle: WarningThrottle
  #current: ValidCertificates
  #readAt = performance.now()

  /** Throws a CertificateError if the files cannot be used. */
  constructor(options: CertificateFilesOptions) {
    this.isRequired = options.isRequired
    this.#options = options
    this.#throttle = new WarningThrottle(options.warn)
    this.#current = this.#check(this.#read())
  }

  nameOf(node: NodeId): string {
    return nodeName(this.#options.cluster, node)
  }

  current(): Certificates {
    if (performance.now() - this.#readAt > readMilliseconds) this.#renew()
    return this.#current
  }

  /** When this node's certificate or the authority's certificate expires, whichever is earlier. */
  get expiresAt(): Date {
    this.current()
    return this.#current.expiresAt
  }

  #renew(): void {
    this.#readAt = performance.now()
    try {
      const found = this.#read()
      const { ca, cert, key } = this.#current.files
      if (found.ca === ca && found.cert === cert && found.key === key) return
      const renewed = this.#check(found)
      this.#checkRenewal(renewed)
      this.#current = renewed
    } catch (error) {
      if (!(error instanceof CertificateError)) throw error
      this.#throttle.warn(`${error.message}. Until this is fixed, the previous certificate stays in use`)
    }
  }

  /** Throws a CertificateError if the current certificate should stay in use, although the new one is correct. */
  #checkRenewal(renewed: ValidCertificates): void {
    const { cert } = this.#current
    // Reject a renewed certificate that is not valid yet, because peers would refuse it. A starting node skips this
    // check: it has no other certificate to use, and its clock may not have been set yet.
    if (renewed.startsAt.getTime() > Date.now())
      throw new CertificateError(
        `${this.#options.certificate}, or its authority, is not valid before ${renewed.startsAt.toISOString()}: wait, or correct the clocks`,
      )
    // The host in the node's URL may be a proxy with its own certificate. So the renewed certificate has to name the
    // host only if the previous certificate did.
    const host = URL.parse(this.#options.url ?? '')?.hostname.replace(/^\[(.*)\]$/, '$1')
    const losesHost = host !== undefined && namesHost(cert, host) && !namesHost(renewed.cert, host)
    // If the new certificate lacks the host, keep the previous certificate, unless the peers no longer trust it. An
    // untrusted certificate would cut the node off from its peers.
    if (losesHost && isTrusted(parseCertificates(cert), parseCertificates(renewed.ca)))
      throw new CertificateError(
        `${this.#options.certificate} does not name the host ${host}, so clients would refuse it: get a certificate for this host, or restart the node if its URL has changed`,
      )
  }

  #read(): Certificates {
    const { authority, certificate, key } = this.#options
    const read = (path: string): string => orExplain(path, () => readFileSync(path, 'utf8'))
    return { ca: read(authority), cert: read(certificate), key: read(key) }
  }

  #check(files: Certificates): ValidCertificates {
    const { authority, certificate, node } = this.#options
    const { cert, key } = files
    const usable = usableAuthorities(parse(authority, files.ca))
    const ca = usable.join('')
    // If an authority's certificate was renewed with the same key, the file may hold both certificates. Prefer the one
    // that is already valid and lasts longest.
    const validUntil = ({ validFrom, validTo }: X509Certificate): number => (Date.parse(validFrom) > Date.now() ? 0 : Date.parse(validTo))
    const authorities = usable.toSorted((left, right) => validUntil(right) - validUntil(left))
    const [own, ...chain] = parse(certificate, cert)
    if (1 + chain.length > chainMax)
      throw new CertificateError(
        `${certificate} has more than ${chainMax} certificates: keep only the node's certificate and its intermediate authorities`,
      )
    this.#checkKey(key, own)
    const mismatch = nameProblem(own.subjectAltName, this.nameOf(node))
    if (mismatch !== undefined)
      throw new CertificateError(`${certificate} does not belong to ${node}: ${mismatch}. To correct it, ${renewalAdvice}`)
    const path = pathToAuthority(own, chain, authorities)
    if (path === undefined)
      throw new CertificateError(
        `${certificate} was not issued by the authority in ${authority}: copy both from the same folder. With your own authority, ${authority} must contain the root, and the intermediate authorities must follow the certificate in ${certificate}`,
      )
    checkPurposes(certificate, path)
    const expiresAt = new Date(Math.min(...path.map(({ validTo }) => Date.parse(validTo))))
    if (expiresAt.getTime() < Date.now())
      throw new CertificateError(`${certificate}, or its authority, expired on ${expiresAt.toISOString()}: ${renewalAdvice}`)
    // TLS may still be unable to use the files, for example because a chain ends in the middle of a certificate. If so,
    // fail now instead of at the first connection.
    orExplain(certificate, () => createSecureContext({ ca, cert, key }))
    return { ca, cert, key, files, startsAt: new Date(Math.max(...path.map(({ validFrom }) => Date.parse(validFrom)))), expiresAt }
  }

  #checkKey(key: string, own: X509Certificate): void {
    const { certificate, key: keyFile } = this.#options
    if (/^(?:-----BEGIN |Proc-Type: 4,)ENCRYPTED/m.test(key))
      throw new CertificateError(`${keyFile} has an encrypted key, but a node cannot use a passphrase: decrypt the key with "openssl pkey"`)
    const secret = orExplain(keyFile, () => createPrivateKey(key))
    if (signatureAlgorithm(secret) === undefined)
      throw new CertificateError(
        `${keyFile} has a key of the type ${keyType(secret)}, which a node cannot use: get a certificate for an RSA, Ed25519, P-256, P-384 or P-521 key`,
      )
    if (!own.checkPrivateKey(secret))
      throw new CertificateError(
        `${keyFile} is not the key of the first certificate in ${certificate}: copy both again, or put the node's certificate first`,
      )
  }
}

/** Checks that each certificate on the path to the authority may be used for its purpose. */
function checkPurposes(file: string, path: readonly X509Certificate[]): void {
  if (path.slice(1, -1).some((issuer) => !issuer.ca))
    throw new CertificateError(
      `${file} has an intermediate authority that may not issue certificates: create that authority with basicConstraints=CA:TRUE`,
    )
  // Node.js calls the extended key usages `keyUsage`. A certificate without them may be used for anything.
  const usages = path.map(({ keyUsage }): readonly string[] | undefined => keyUsage)
  if (neededUsages.some((needed) => usages.some((given) => given?.includes(needed) === false)))
    throw new CertificateError(
      `${file}, or its authority, does not allow both server and client authentication: get a certificate with the extended key usages serverAuth and clientAuth`,
    )
}

function namesHost(pem: string, host: string): boolean {
  const certificate = new X509Certificate(pem)
  return (isIP(host) === 0 ? certificate.checkHost(host) : certificate.checkIP(host)) !== undefined
}

/** Returns all certificates in a file. */
function parse(path: string, pem: string): readonly [X509Certificate, ...X509Certificate[]] {
  const [first, ...others] = orExplain(path, () => parseCertificates(pem))
  if (first === undefined) throw new CertificateError(`${path} has no certificate: replace it with a complete PEM file`)
  return [first, ...others]
}

function orExplain<T>(path: string, read: () => T): T {
  try {
    return read()
  } catch (cause) {
    const { code, message, syscall } = cause as NodeJS.ErrnoException
    const help = syscall === undefined ? 'correct the file' : (advice[code ?? ''] ?? message)
    throw new CertificateError(`${path} cannot be used (${code ?? message}): ${help}`, { cause })
  }
}

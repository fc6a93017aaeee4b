/**
 * The folder in which an operator keeps the certificates of a cluster. A node needs only `authority.pem` and its own
 * file. Never give a node the authority's key, because anybody who has that key can pretend to be any node.
 */
import { createPrivateKey, hash, X509Certificate } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { NodeId } from '@synod/codec'
import { isLink, isMissing, makeFolder, writeWhole } from '@synod/durable-files'
import { CertificateError } from './certificate-error.ts'
import type { CertificateRequest } from './issue-certificate.ts'
import { authorityName, clientName, nodeName } from './names.ts'

export interface CertificateFolderOptions {
  readonly folder: string
  readonly cluster: string
}

export class CertificateFolder {
  readonly authority: string
  readonly authorityKey: string
  readonly #options: CertificateFolderOptions

  constructor(options: CertificateFolderOptions) {
    this.#options = options
    this.authority = join(options.folder, 'authority.pem')
    this.authorityKey = join(options.folder, 'authority-key.pem')
  }

  get hasAuthority(): boolean {
    return !isMissing(this.authority)
  }

  /** No certificate is valid beyond this time. Throws a CertificateError if there is no authority. */
  get authorityExpiresAt(): Date {
    return new Date(new X509Certificate(this.#readAuthority()).validTo)
  }

  /** Returns the path of the file that holds a node's certificate and key. */
  pathOf(node: NodeId): string {
    return join(this.#options.folder, `node-${node}.pem`)
  }

  /** Creates the authority of the cluster. Throws a CertificateError if there is one already. */
  async createAuthority(days: number): Promise<void> {
    const { folder, cluster } = this.#options
    if (this.hasAuthority) throw new CertificateError(`${this.authority} already exists. To replace the authority, see docs/security.md`)
    const { createAuthority } = await loadIssuer()
    const { certificate, key } = await createAuthority(cluster, days)
    await makeFolder(folder)
    await writeWhole(this.authorityKey, key, { mode: 0o600 })
    await writeWhole(this.authority, certificate, { mode: 0o644 })
  }

  /**
   * Creates or renews the certificate of a node. `hosts` are the names or addresses at which clients reach the node.
   * Throws a CertificateError if the folder has no usable authority.
   */
  issue(node: NodeId, days: number, hosts: readonly string[] = []): Promise<void> {
    return this.#issue(this.pathOf(node), { title: node, name: nodeName(this.#options.cluster, node), hosts, days })
  }

  /** Creates or renews the certificate of a client, and returns its path. Throws the same errors as `issue`. */
  async issueToClient(client: string, days: number): Promise<string> {
    const path = join(this.#options.folder, `client-${toFileName(client)}.pem`)
    await this.#issue(path, { title: client, name: clientName(this.#options.cluster, client), hosts: [], days, isClientOnly: true })
    return path
  }

  async #issue(path: string, request: Omit<CertificateRequest, 'authority'>): Promise<void> {
    const { cluster } = this.#options
    const pem = this.#readAuthority()
    const certificate = new X509Certificate(pem)
    const name = certificate.subjectAltName
    if (!name?.startsWith(`URI:${authorityName('')}`))
      throw new CertificateError(
        `${this.authority} is your own authority, and this command cannot issue certificates for it: get the certificate from that authority (docs/security.md)`,
      )
    if (name !== `URI:${authorityName(cluster)}`)
      throw new CertificateError(
        `${this.authority} is the authority of ${name}, not of ${authorityName(cluster)}: move the old files away, and create a new authority`,
      )
    const authority = { certificate: pem, key: read(this.authorityKey, 'copy it back from where you keep it', createPrivateKey) }
    if (!certificate.checkPrivateKey(createPrivateKey(authority.key)))
      throw new CertificateError(`${this.authorityKey} is not the key of ${this.authority}: use the two files that were created together`)
    const expiresAt = new Date(certificate.validTo)
    if (expiresAt.getTime() < Date.now())
      throw new CertificateError(`${this.authority} expired on ${expiresAt.toISOString()}. To replace the authority, see docs/security.md`)
    // Replacing a link would leave the old certificate in its target. Following it could make root overwrite any file.
    if (isLink(path))
      throw new CertificateError(`${path} is a link: remove it, run this command again, and copy the new file to where the link pointed`)
    const { issueCertificate } = await loadIssuer()
    const issued = await issueCertificate({ ...request, authority })
    await writeWhole(path, issued.certificate + issued.key, { mode: 0o600, keepsReaders: true })
  }

  #readAuthority(): string {
    return read(this.authority, 'create it with "synod certificates authority"', (pem) => new X509Certificate(pem))
  }
}

/** A file name has at most 255 bytes. That includes the prefix `client-` and the temporary suffix `.pem.synod-tmp`. */
const encodedLengthMax = 234

/** Encodes the name of a client for use in a file name. If the result is too long, a hash replaces its end. */
function toFileName(client: string): string {
  const encoded = encodeURIComponent(client)
  if (encoded.length <= encodedLengthMax) return encoded
  const end = `-${hash('sha256', client).slice(0, 16)}`
  return encoded.slice(0, encodedLengthMax - end.length) + end
}

/**
 * Imports the issuing code only when a certificate is issued, because the import would slow down the start of a node.
 */
const loadIssuer = () => import('./issue-certificate.ts')

/** Returns the text of a PEM file. `check` must throw if the text is damaged. */
function read(path: string, remedy: string, check: (pem: string) => unknown): string {
  try {
    const pem = readFileSync(path, 'utf8')
    check(pem)
    return pem
  } catch (cause) {
    const { code, syscall } = cause as NodeJS.ErrnoException
    if (syscall === undefined || code === 'EISDIR')
      throw new CertificateError(`${path} is damaged: restore it from a copy, or replace the authority (docs/security.md)`, { cause })
    throw new CertificateError(`${path} cannot be read (${code}): ${remedy}`, { cause })
  }
}

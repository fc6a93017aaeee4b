/**
 * The folder in which an operator keeps the certificates of a cluster. A node needs `authority.pem` and its own file,
 * but never the key of the authority, because anybody who has that key can pretend to be any node.
 */
import { createPrivateKey, X509Certificate } from 'node:crypto'
import {
  chmodSync,
  chownSync,
  closeSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import type { NodeId } from '@synod/codec'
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
  readonly #with: CertificateFolderOptions

  constructor(options: CertificateFolderOptions) {
    this.#with = options
    this.authority = join(options.folder, 'authority.pem')
    this.authorityKey = join(options.folder, 'authority-key.pem')
  }

  get hasAuthority(): boolean {
    return existsSync(this.authority)
  }

  /** Returns the path of the file that holds a node's certificate and key. */
  pathOf(node: NodeId): string {
    return join(this.#with.folder, `node-${node}.pem`)
  }

  /** Creates the authority of the cluster. Throws a CertificateError if there is one already. */
  async createAuthority(days: number): Promise<void> {
    const { folder, cluster } = this.#with
    if (this.hasAuthority) throw new CertificateError(`${this.authority} already exists. To replace the authority, see docs/security.md`)
    const { createAuthority } = await loadIssuer()
    const { certificate, key } = await createAuthority(cluster, days)
    mkdirSync(folder, { recursive: true })
    for (let level = realpathSync(folder); level !== dirname(level); level = dirname(level)) sync(dirname(level))
    write(this.authorityKey, key, 0o600)
    write(this.authority, certificate, 0o644)
  }

  /**
   * Creates or renews the certificate of a node. `hosts` are the names or addresses at which clients reach the node.
   * Throws a CertificateError if the folder has no usable authority.
   */
  issue(node: NodeId, days: number, hosts: readonly string[] = []): Promise<void> {
    return this.#issue(this.pathOf(node), { title: node, name: nodeName(this.#with.cluster, node), hosts, days })
  }

  /** Creates or renews the certificate of a client, and returns its path. Throws the same errors as `issue`. */
  async issueToClient(client: string, days: number): Promise<string> {
    const path = join(this.#with.folder, `client-${encodeURIComponent(client)}.pem`)
    await this.#issue(path, { title: client, name: clientName(this.#with.cluster, client), hosts: [], days })
    return path
  }

  async #issue(path: string, request: Omit<CertificateRequest, 'authority'>): Promise<void> {
    const { cluster } = this.#with
    const authority = {
      certificate: read(this.authority, 'create it with "synod certificates authority"'),
      key: read(this.authorityKey, 'copy it back from where you keep it'),
    }
    const certificate = new X509Certificate(authority.certificate)
    const name = certificate.subjectAltName
    if (name !== `URI:${authorityName(cluster)}`)
      throw new CertificateError(
        `${this.authority} is the authority of ${name}, not of ${authorityName(cluster)}: move the old files away, and create a new authority`,
      )
    if (!certificate.checkPrivateKey(createPrivateKey(authority.key)))
      throw new CertificateError(`${this.authorityKey} is not the key of ${this.authority}: use the two files that were created together`)
    const { issueCertificate } = await loadIssuer()
    const issued = await issueCertificate({ ...request, authority })
    write(path, issued.certificate + issued.key, 0o600)
  }
}

/** Loaded only when a certificate is issued, because loading it would slow down the start of a node. */
const loadIssuer = () => import('./issue-certificate.ts')

/**
 * Replaces the file durably, and atomically because a node may be reading it. Keeps the owner, the group and the
 * group's permissions, so that the node can still read the file.
 */
function write(path: string, text: string, mode: number): void {
  const next = `${path}.new`
  // Remove any leftover file with this name first, because its permissions could be too broad.
  rmSync(next, { force: true })
  writeFileSync(next, text, { mode, flag: 'wx', flush: true })
  const former = statSync(path, { throwIfNoEntry: false })
  if (former !== undefined) {
    const { uid, gid } = statSync(next)
    const ofGroup = former.mode & 0o070
    if (former.uid !== uid || (ofGroup !== 0 && former.gid !== gid)) chownSync(next, former.uid, former.gid)
    chmodSync(next, mode | ofGroup)
    sync(next)
  }
  renameSync(next, path)
  sync(dirname(path))
}

/**
 * Syncs a file or folder, unless the system cannot do that or does not allow it. This package may not import
 * `@synod/log/durable-files`.
 */
function sync(path: string): void {
  if (process.platform === 'win32') return // Windows cannot sync what is only open for reading
  let descriptor: number | undefined
  try {
    descriptor = openSync(path, 'r')
    fsyncSync(descriptor)
  } catch (error) {
    if (!['EACCES', 'EPERM', 'EINVAL', 'ENOTSUP'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error
  } finally {
    if (descriptor !== undefined) closeSync(descriptor)
  }
}

function read(path: string, remedy: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException
    throw new CertificateError(`${path} cannot be read (${code}): ${remedy}`, { cause })
  }
}

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { CertificateFiles } from '../certificate-files.ts'
import { CertificateFolder } from '../certificate-folder.ts'

const cluster = '5e'.repeat(16)

/** The certificates of a cluster for tests, in a temporary folder. */
export class TestCertificates {
  readonly folder = mkdtempSync(join(tmpdir(), 'synod-certificates-'))
  readonly #files = new CertificateFolder({ folder: this.folder, cluster })

  static async create(...nodes: readonly string[]): Promise<TestCertificates> {
    const created = new TestCertificates()
    await created.#files.createAuthority(10)
    for (const node of nodes) await created.renew(node)
    return created
  }

  renew(node: string): Promise<void> {
    return this.#files.issue(node, 5, ['127.0.0.1', '::1', 'localhost'])
  }

  /** Issues a certificate to a client. Returns the path of the file that holds the certificate and its key. */
  issueToClient(client: string): Promise<string> {
    return this.#files.issueToClient(client, 5)
  }

  of(node: string, isRequired = true): CertificateFiles {
    const certificate = this.#files.pathOf(node)
    return new CertificateFiles({
      cluster,
      node,
      authority: this.#files.authority,
      certificate,
      key: certificate,
      isRequired,
      warn: () => {},
    })
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true })
  }
}

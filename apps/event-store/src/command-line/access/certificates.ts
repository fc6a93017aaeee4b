/**
 * The commands that create and renew the certificates with which nodes and clients prove who they are. The commands
 * need no running node.
 */
import { isMissing } from '@synod/durable-files'
import type { CertificateFolder } from '@synod/certificates'
import { readClusterConfig } from '../../config/read-node-config.ts'
import { certificateFolder } from '../../config/open-certificates.ts'
import { namePattern, nameRule } from '../../node/access/access-file.ts'
import { InputError } from '../command-errors.ts'
import { runLocalCommand } from '../run-command.ts'

const dayMilliseconds = 86_400_000

export interface CertificateOptions {
  readonly config: string
  readonly days: number
}

export function createAuthority({ config: configFile, days }: CertificateOptions): Promise<number> {
  return runLocalCommand(async () => {
    const config = readClusterConfig(configFile)
    const certificates = certificateFolder(config, configFile)
    // Never overwrite the authority's key. The check is here and not in `CertificateFolder`, because `synod start` does
    // have to overwrite the key if an earlier run crashed before it wrote the certificate.
    if (!certificates.hasAuthority && !isMissing(certificates.authorityKey))
      throw new InputError(
        `${certificates.authorityKey} already exists: copy ${certificates.authority} back from a node, or move the key away to create a new authority`,
      )
    await certificates.createAuthority(days)
    process.stdout.write(`created ${certificates.authority}, the authority of cluster ${config.cluster}\n`)
    process.stdout.write(
      `${certificates.authorityKey} is its key: whoever has it can pretend to be any node, so do not copy it to any other machine\n`,
    )
  })
}

/** Issues a certificate to each of the given nodes. If `nodes` is empty, every member in the config gets one. */
export function issueToNodes(nodes: readonly string[], { config: configFile, days }: CertificateOptions): Promise<number> {
  return runLocalCommand(async () => {
    const config = readClusterConfig(configFile)
    const certificates = certificateFolder(config, configFile)
    const unknown = nodes.find((node) => !Object.hasOwn(config.peers, node))
    if (unknown !== undefined)
      throw new InputError(
        `${unknown} is not in "peers" of ${configFile}: add it there first, because its certificate names the host of its URL`,
      )
    for (const node of nodes.length > 0 ? nodes : Object.keys(config.peers)) {
      await certificates.issue(node, days, hostsOf(config.peers[node]?.url, config.http.hosts))
      process.stdout.write(`created ${certificates.pathOf(node)}, which ${node} needs together with ${certificates.authority}\n`)
    }
    warnIfShortened(certificates, days)
  })
}

/** Issues a certificate to each client. Each client gets its own file, which contains its certificate and its key. */
export function issueToClients(clients: readonly string[], { config: configFile, days }: CertificateOptions): Promise<number> {
  return runLocalCommand(async () => {
    const config = readClusterConfig(configFile)
    const certificates = certificateFolder(config, configFile)
    if (!clients.every((client) => namePattern.test(client))) throw new InputError(nameRule)
    for (const client of clients) {
      process.stdout.write(
        `created ${await certificates.issueToClient(client, days)}, which ${client} uses to authenticate. Its rights are in the access file\n`,
      )
    }
    warnIfShortened(certificates, days)
  })
}

function warnIfShortened({ authorityExpiresAt }: CertificateFolder, days: number): void {
  const daysLeft = Math.ceil((authorityExpiresAt.getTime() - Date.now()) / dayMilliseconds)
  if (daysLeft >= days) return
  const date = authorityExpiresAt.toISOString().slice(0, 10)
  process.stderr.write(
    `warning: the authority expires on ${date}, and so do its certificates. To replace the authority, see docs/security.md\n`,
  )
}

/**
 * Returns the hosts at which clients reach a node over HTTPS, including clients on the node's own machine. `shared`
 * lists the host names that all nodes share, such as a load balancer's name.
 */
function hostsOf(url: string | undefined, shared: readonly string[] = []): readonly string[] {
  const host = URL.parse(url ?? '')?.hostname.replace(/^\[(.*)\]$/, '$1')
  return [...new Set([...(host === undefined ? [] : [host]), ...shared, 'localhost', '127.0.0.1'])]
}

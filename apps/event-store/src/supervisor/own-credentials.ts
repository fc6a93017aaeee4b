/**
 * Protects a cluster that `start` runs: creates certificates for its nodes, and an access file with an administrator's
 * token. `start` only needs these files if other machines can reach the nodes.
 */
import { readFileSync } from 'node:fs'
import { networkInterfaces } from 'node:os'
import { join } from 'node:path'
import { CertificateFolder } from '@synod/certificates'
import { isMissing, writeWhole } from '@synod/durable-files'
import { openCertificates } from '../config/open-certificates.ts'
import type { NodeConfig } from '../config/node-config.ts'
import { trustAuthority } from '../config/trust-authority.ts'
import { NodePasses } from '../node/access/node-passes.ts'
import { everything } from '../node/access/rights.ts'
import { createToken, hashOfToken } from '../node/access/token.ts'
import type { ClusterFile } from './cluster-file.ts'

export interface OwnCertificates {
  /** The path of the authority's certificate. */
  readonly authority: string
  /** Proves to the nodes that a request comes from the supervisor. */
  readonly passes: NodePasses
  /** Returns the `tls` section of a node's configuration. */
  tlsOf(node: string): NodeConfig['tls']
}

export interface OwnAccess {
  /** The path of the access file, which says who may do what. It can be edited while the cluster runs. */
  readonly file: string
  readonly tokenFile: string
}

const days = 3650

/**
 * Creates the certificates of the nodes that `start` runs, and renews them at every start. `hosts` are the addresses at
 * which clients reach the nodes. Also makes this process trust the cluster's certificate authority.
 */
export async function createOwnCertificates(
  { cluster, nodes }: Pick<ClusterFile, 'cluster' | 'nodes'>,
  data: string,
  hosts: readonly string[],
): Promise<OwnCertificates> {
  const certificates = new CertificateFolder({ folder: join(data, 'certificates'), cluster })
  if (!certificates.hasAuthority) await certificates.createAuthority(days)
  for (const { id } of nodes) await certificates.issue(id, days, [...new Set([...hosts, 'localhost', '127.0.0.1'])])
  const { authority } = certificates
  trustAuthority(readFileSync(authority, 'utf8'))
  const tlsOf = (node: string): NodeConfig['tls'] => ({ mode: 'require', authority, certificate: certificates.pathOf(node) })
  const [{ id }] = nodes as [ClusterFile['nodes'][number]]
  const own = openCertificates({ id, cluster, tls: tlsOf(id) }, join(data, 'cluster.json'), () => undefined)!
  return { authority, passes: new NodePasses(id, own), tlsOf }
}

/** Creates the access file if it does not exist yet. */
export async function createOwnAccess(data: string): Promise<OwnAccess> {
  const access = { file: join(data, 'access.json'), tokenFile: join(data, 'admin-token') }
  if (!isMissing(access.file)) return access
  const token = createToken()
  await writeWhole(access.tokenFile, token, { mode: 0o600 })
  const admin = { tokens: [hashOfToken(token)], ...everything }
  await writeWhole(access.file, `${JSON.stringify({ names: { admin } }, undefined, 2)}\n`, { mode: 0o600 })
  return access
}

/**
 * Returns the addresses at which other machines reach a server that listens on `host`. IPv4 addresses come first. On a
 * machine without a network, returns the loopback address.
 */
export function reachableHosts(host: string, listInterfaces = networkInterfaces): readonly string[] {
  if (host !== '0.0.0.0' && host !== '::') return [host]
  const all = Object.values(listInterfaces()).flatMap((addresses) => addresses ?? [])
  const listening = all.filter(({ family }) => family === 'IPv4' || host === '::')
  const reachable = listening.filter(({ internal, address }) => !internal && !address.startsWith('fe80:'))
  if (reachable.length === 0) return ['127.0.0.1']
  return reachable.toSorted((a, b) => a.family.localeCompare(b.family)).map(({ address }) => address)
}

/**
 * `<data>/cluster.json` describes the cluster in a data folder. The cluster is `founding` until every store has its
 * genesis record, and then becomes `founded`. Nodes run only in a `founded` cluster, and its stores are never founded
 * again. If a wiped store were founded again, its node could vote even though it has forgotten its promises.
 */
import { readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { isMissing, writeWhole } from '@synod/durable-files'
import { z } from 'zod'
import { counted } from '../counted.ts'
import { defaultJournalFolder } from '../config/node-config.ts'
import { parseJson } from '../config/parse-json.ts'
import { randomId } from '../config/random-id.ts'
import { StartError } from './start-error.ts'

const clusterSchema = z.strictObject({
  version: z.literal(1),
  state: z.enum(['founding', 'founded']),
  cluster: z.string(),
  /** The protocol that the cluster was founded with. `synod switch` may have changed it since; only the nodes know. */
  protocol: z.string(),
  protocolOptions: z.record(z.string(), z.unknown()),
  /** Packages that the cluster may be switched to, in addition to those that come with Synod. */
  allowed: z.array(z.string()).default([]),
  /** Where the streams are, if the cluster has ever used JetStream. For `own`, `start` has to run a NATS server. */
  jetstream: z.enum(['own', 'external']).optional(),
  nodes: z.array(z.strictObject({ id: z.string(), incarnation: z.string() })).min(1),
})

export type ClusterFile = z.infer<typeof clusterSchema>

export interface WantedCluster {
  /** The number of nodes. If undefined, an existing cluster keeps its size, and a new cluster gets three nodes. */
  readonly nodes: number | undefined
  readonly consensus: WantedConsensus
}

/**
 * The requested consensus settings. If a field is undefined, an existing cluster keeps its current value. A new cluster
 * defaults to Multi-Paxos.
 */
export interface WantedConsensus {
  readonly package?: string | undefined
  /** The mode of Paxos. */
  readonly mode?: string | undefined
  /** The options for a new cluster. */
  readonly options?: Readonly<Record<string, unknown>> | undefined
}

const nodesDefault = 3
export const paxosPackage = '@synod/consensus-paxos'

/**
 * Returns the existing cluster file, which must match `wanted`. If there is no file, returns a new one in state
 * `founding`, without writing it to disk.
 * @throws StartError
 */
export function openClusterFile(data: string, wanted: WantedCluster): ClusterFile {
  const path = join(data, 'cluster.json')
  if (!isMissing(path)) {
    const found = parse(path)
    refuseOther(data, found, wanted)
    return found
  }
  // Refuse to start if there is a database or a journal but no cluster.json. Founding a new cluster on top of them
  // could make the node forget what it has promised.
  const orphan = Array.from({ length: 15 }, (_, index) => `n${index + 1}`)
    .flatMap((id) => [join(data, id, 'postgres'), join(data, id, defaultJournalFolder(id))])
    .find((folder) => !isMissing(folder))
  if (orphan !== undefined) {
    throw new StartError(`${orphan} exists but ${path} does not: restore that file, or choose another folder with SYNOD_DATA`)
  }
  const { package: protocol = paxosPackage, mode = 'multi', options } = wanted.consensus
  const protocolOptions = options ?? (protocol === paxosPackage ? { mode } : {})
  const nodes = Array.from({ length: wanted.nodes ?? nodesDefault }, (_, index) => ({ id: `n${index + 1}`, incarnation: randomId() }))
  return { version: 1, state: 'founding', cluster: randomId(), protocol, protocolOptions, allowed: [], nodes }
}

/** Writes the file, and resolves when it is durable. */
export function writeClusterFile(data: string, file: ClusterFile): Promise<void> {
  return writeWhole(join(data, 'cluster.json'), `${JSON.stringify(file, undefined, 2)}\n`, { mode: 0o644 })
}

function parse(path: string): ClusterFile {
  const text = statSync(path).isDirectory() ? '' : readFileSync(path, 'utf8')
  try {
    return clusterSchema.parse(parseJson(path, text))
  } catch (cause) {
    throw new StartError(`${path} is damaged or belongs to another version: restore it, or choose another folder with SYNOD_DATA`, {
      cause,
    })
  }
}

function refuseOther(data: string, found: ClusterFile, wanted: WantedCluster): void {
  const { protocol, protocolOptions, nodes } = found
  if (wanted.nodes !== undefined && wanted.nodes !== nodes.length) {
    throw new StartError(
      `${data} holds a cluster of ${counted(nodes.length, 'node')} (${nodes.map(({ id }) => id).join(', ')}), not of ${wanted.nodes} (--nodes): ${help}`,
    )
  }
  // Check the protocol only while the cluster is being founded. After that, it may have been switched, and only the
  // running nodes know the current protocol.
  const { mode } = protocolOptions
  if (found.state === 'founding') refuseOtherConsensus(data, { protocol, mode: typeof mode === 'string' ? mode : '' }, wanted.consensus)
}

const help = 'leave the option out, or choose another folder with SYNOD_DATA'

/**
 * Checks the requested protocol against `running`, the one that the cluster uses now. Throws a StartError if they
 * differ.
 */
export function refuseOtherConsensus(
  data: string,
  running: { readonly protocol: string; readonly mode: string },
  { package: protocol = running.protocol, mode = running.mode }: WantedConsensus,
): void {
  if (protocol === running.protocol && mode === running.mode) return
  const text = (name: string, its: string): string => (name === paxosPackage ? `${name} ${JSON.stringify({ mode: its })}` : name)
  throw new StartError(
    `${data} holds a cluster with ${text(running.protocol, running.mode)}, not with ${text(protocol, protocol === running.protocol ? mode : '')} ` +
      `(--consensus, --paxos): ${help}; to change a running cluster, use synod switch`,
  )
}
